// Package calls judges a Raft by a file of its RPCs, which docs/own-raft.md describes. It finds the first broken rule, or what stalls,
// and makes a trace that plays the proof as a lesson.
//
//	result, err := calls.Read(text, nil)
//	result.Findings // the first violation of each rule, by time
//	result.Trace    // with a stop for each call that proves the first of them
package calls

import (
	"slices"

	"tabletop/engine/calls/internal/callfile"
	"tabletop/engine/calls/internal/infer"
	"tabletop/engine/calls/internal/rules"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Result is what a file of calls shows.
type Result struct {
	Trace *trace.Trace
	// EventLines has for each event the line that it comes from, counted from 1.
	EventLines []int32
	Findings   []Finding
	// Stalls are told only if there is no finding. They break no rule, and have no Kind.
	Stalls       []Finding
	Calls, Lines int
	// CutLine is a last line that was cut off and skipped, 0 for none.
	CutLine int

	file *callfile.File
}

// Finding is a broken rule or a stall.
type Finding struct {
	check.Finding
	Rule  string // in the paper's words, or what to look at
	Scene string // the lesson on it
	Proof []Step
}

// Step is a call that shows a part of a finding.
type Step struct {
	Event trace.EventID
	Line  int
	Text  string
}

// Begins reports whether a text is the beginning of a file of calls.
func Begins(text []byte) bool { return callfile.Begins(text) }

// FieldName returns the proper spelling of a field or an RPC that can be corrected, or an error that lists them.
func FieldName(name string) (string, error) { return callfile.PaperName(name) }

// Read reads and judges a file of calls. Fields corrects the matching of names: it has, for a name of the paper, that in the file, or
// nothing if the file has no such field. A line that is wrong is a *trace.LineError.
func Read(text []byte, fields map[string]string) (*Result, error) {
	f, err := callfile.Read(text, fields)
	if err != nil {
		return nil, err
	}
	moments := f.Moments()
	violations := rules.Check(f, moments)
	var lacking *callfile.Call
	if i := slices.IndexFunc(violations, func(v rules.Violation) bool { return v.Mismatch == rules.Forgotten }); i >= 0 {
		lacking = violations[i].Later.Call
	}
	w := teller{f, infer.Trace(f, moments, lacking)}
	r := &Result{Trace: w.Trace, EventLines: w.Traced.Lines, Calls: len(f.Calls), Lines: f.Lines, CutLine: f.CutLine, file: f}
	for i := range violations {
		r.Findings = append(r.Findings, w.violation(&violations[i]))
	}
	if len(violations) > 0 {
		r.Trace.Header.Lesson = w.proofLesson(r.Findings[0], &violations[0])
		return r, nil
	}
	for _, s := range rules.Stalls(f) {
		r.Stalls = append(r.Stalls, w.stall(s))
	}
	r.Trace.Header.Lesson = w.soundLesson(r)
	return r, nil
}

// teller puts what was found into words, and finds its places in the trace.
type teller struct {
	*callfile.File
	infer.Traced
}

func (w teller) step(c *callfile.Call, p callfile.Phase, text string) Step {
	return Step{w.Sends[c][p], [...]int{c.Line, c.ReplyLine}[p], text}
}

// finding completes one from its steps.
func (w teller) finding(f Finding, nodes ...int) Finding {
	slices.SortStableFunc(f.Proof, func(a, b Step) int { return int(a.Event - b.Event) })
	for _, s := range f.Proof {
		f.Events = append(f.Events, s.Event)
	}
	f.From, f.To, f.Exact = w.Trace.TimeOf(f.Events[0]), w.Trace.TimeOf(f.Events[len(f.Events)-1]), true
	for _, n := range nodes {
		if id := trace.NodeID(n + 1); !slices.Contains(f.Nodes, id) {
			f.Nodes = append(f.Nodes, id)
		}
	}
	return f
}
