// Package calls judges a Raft by a file of its RPCs, which docs/own-raft.md describes. It finds the first broken rule, or what stalls,
// and makes a trace that plays the proof as a lesson.
//
//	result, err := calls.Read(text, nil)
//	result.Findings // the first violation of each rule, by time
//	result.Trace    // with a stop for each call that proves the first of them
package calls

import (
	"cmp"
	"slices"

	"tabletop/engine/calls/internal/callfile"
	"tabletop/engine/calls/internal/infer"
	"tabletop/engine/calls/internal/progress"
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
	// Stalls break no rule, and have no Kind. Those that began after the first finding are left out.
	Stalls []Finding
	Test   *Test // nil if the file does not say how its test ended
	// Conclusion is what the calls show if they have neither a finding nor a stall, and Advice is where to look then.
	Conclusion, Advice string
	Remarks            []string // what is no mistake, but may explain one
	Calls, Lines       int
	// CutLine is a last line that was cut off and skipped, 0 for none.
	CutLine int

	file *callfile.File
}

// Finding is a broken rule or a stall.
type Finding struct {
	check.Finding
	Stall  StallKind // empty for a broken rule
	Rule   string    // in the paper's words
	Advice string    // the usual reasons for it, which the calls do not prove
	Scene  string    // the lesson on it
	Proof  []Step
	Crash  *Step // of the accused server, between the calls of the proof
}

// Reasons returns the advice, marked as such.
func (f Finding) Reasons() string {
	if f.Advice == "" {
		return ""
	}
	return "What to check: " + f.Advice
}

// Steps returns the proof with the crash in its place.
func (f Finding) Steps() []Step {
	if f.Crash == nil {
		return f.Proof
	}
	return slices.SortedStableFunc(slices.Values(append(slices.Clone(f.Proof), *f.Crash)), byEvent)
}

func byEvent(a, b Step) int { return cmp.Compare(a.Event, b.Event) }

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
	judged := rules.Check(f, moments)
	violations := judged.Violations
	w := teller{f, infer.Trace(f, moments, lossesIn(violations))}
	r := &Result{Trace: w.Trace, EventLines: w.Traced.Lines, Calls: len(f.Calls), Lines: f.Lines, CutLine: f.CutLine,
		Test: f.Test, file: f}
	var first *rules.Violation
	for i := range violations {
		first = cmp.Or(first, &violations[i])
		r.Findings = append(r.Findings, w.violation(&violations[i]))
	}

	_, command := complaintOf(f.Test)
	followed := progress.Follow(f, moments, command)
	for _, s := range followed.Stalls {
		if first == nil || s.First != nil && s.Began() < first.At() { // a later one may be the finding's effect
			r.Stalls = append(r.Stalls, w.stall(s))
		}
	}
	if first == nil && len(r.Stalls) == 0 {
		r.Conclusion, r.Advice = w.conclusion(followed)
	}
	r.Remarks = w.rates(followed.Heartbeat)
	if len(r.Stalls) == 0 {
		r.Remarks = append(r.Remarks, w.whyTermChanged()...)
	}
	if judged.Everywhere != nil {
		r.Remarks = append(r.Remarks, w.committedEverywhere(judged.Everywhere))
	}
	r.Trace.Header.Lesson = w.lesson(r, first)
	return r, nil
}

func lossesIn(violations []rules.Violation) (losses infer.Losses) {
	for _, v := range slices.Backward(violations) {
		if v.Mismatch == rules.Forgotten {
			losses.Entry = v.Later.Call
		}
		if v.Rule == rules.TermNeverFalls {
			losses.Term, losses.Node = v.Later.Call, v.Later.Node()
		}
	}
	return losses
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
	slices.SortStableFunc(f.Proof, byEvent)
	for _, s := range f.Proof {
		f.Events = append(f.Events, s.Event)
	}
	if len(f.Events) == 0 {
		f.Events = []trace.EventID{w.lastEvent()}
	}
	f.From, f.To, f.Exact = w.Trace.TimeOf(f.Events[0]), w.Trace.TimeOf(f.Events[len(f.Events)-1]), true
	for _, n := range nodes {
		if id := trace.NodeID(n + 1); !slices.Contains(f.Nodes, id) {
			f.Nodes = append(f.Nodes, id)
		}
	}
	return f
}
