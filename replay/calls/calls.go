// Package calls checks a Raft implementation against a file of its RPCs, whose format docs/own-raft.md describes. It
// finds the first broken rule, or the reason why the cluster makes no progress. It also makes a trace that plays the
// proof as a lesson.
//
//	result, err := calls.Read(text, nil)
//	result.Findings // the first violation of each rule, by time
//	result.Trace    // with a stop for each call that proves the first of them
package calls

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/infer"
	"tabletop/replay/internal/calls/progress"
	"tabletop/replay/internal/calls/rules"
)

// Result is what Read has found in a file of calls.
type Result struct {
	Trace *trace.Trace
	// EventLines gives, for each event of the trace, the line of the file that it comes from. Lines count from 1.
	EventLines []int32
	Findings   []Finding
	// Stalls are failures to make progress that break no rule, so their Kind is empty. A stall that began after the
	// first finding is left out.
	Stalls []Finding
	Test   *Test // Test is nil if the file does not say how its test ended.
	// Conclusion says what the calls prove when they have neither a finding nor a stall. Advice says where to look for
	// the mistake in that case.
	Conclusion, Advice string
	Remarks            []string // Remarks are observations that are not mistakes, but may explain one.
	Calls, Lines       int
	// CutLine is the number of the last line if that line was incomplete and was skipped. Otherwise it is 0.
	CutLine int

	file *callfile.File
}

// Finding is a broken rule or a stall.
type Finding struct {
	check.Finding
	Stall  StallKind // Stall is empty for a broken rule.
	Rule   string    // Rule states the rule in the words of the Raft paper.
	Advice string    // Advice gives the usual reasons for the finding. The calls do not prove them.
	Scene  string    // Scene is the id of the lesson that teaches the rule.
	Proof  []Step
	// Crash is the crash or restart of the server that broke the rule, if that happened between the two calls that
	// contradict each other. Otherwise it is nil.
	Crash *Step
}

// Reasons returns the advice with a prefix that marks it as a hint, or "" if there is no advice.
func (f Finding) Reasons() string {
	if f.Advice == "" {
		return ""
	}
	return "What to check: " + f.Advice
}

// Steps returns the steps of the proof and the crash, if there is one, in the order of their events.
func (f Finding) Steps() []Step {
	if f.Crash == nil {
		return f.Proof
	}
	return sorting.SortedStableFunc(slices.Values(append(slices.Clone(f.Proof), *f.Crash)), byEvent)
}

func byEvent(a, b Step) int { return cmp.Compare(a.Event, b.Event) }

// Step is one piece of evidence for a finding: a call, or the crash of a server.
type Step struct {
	Event trace.EventID
	Line  int
	Text  string
}

// Begins reports whether a text is the beginning of a file of calls.
func Begins(text []byte) bool { return callfile.Begins(text) }

// FieldName returns the proper spelling of the name of a field or an RPC. If the name is unknown, the error lists the
// valid names.
func FieldName(name string) (string, error) { return callfile.PaperName(name) }

// Read reads and checks a file of calls. The fields map overrides the automatic matching of names: it maps a name in
// the Raft paper to the name in the file, or to "" if the file has no such field. The error for a malformed line is a
// *trace.LineError.
func Read(text []byte, fields map[string]string) (*Result, error) {
	f, err := callfile.Read(text, fields)
	if err != nil {
		return nil, err
	}
	moments := f.Moments()
	judged := rules.Check(f, moments)
	violations := judged.Violations
	w := explainer{f, infer.Trace(f, moments, lossesIn(violations))}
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
		// A stall that began after the first violation may be only an effect of that violation.
		if first == nil || s.First != nil && s.Began() < first.At() {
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

// explainer turns violations and stalls into sentences, and finds the events of the trace that show them.
type explainer struct {
	*callfile.File
	infer.Traced
}

func (w explainer) step(c *callfile.Call, p callfile.Phase, text string) Step {
	return Step{w.Sends[c][p], [...]int{c.Line, c.ReplyLine}[p], text}
}

// finding completes f. It takes the events and the time span from f.Proof, and adds the given nodes as those involved.
func (w explainer) finding(f Finding, nodes ...int) Finding {
	sorting.SortStableFunc(f.Proof, byEvent)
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
