package story

import (
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file chooses the lines of a client history that a chronicle keeps.

// citeClients cites an incident's first wrong answer, the write that it contradicts, and a few of the requests that got none.
func (w *writer) citeClients(n *incidents.Incident) {
	if i := slices.IndexFunc(n.Findings, func(i int) bool { return check.Contradicts(w.Findings[i].Kind) }); i >= 0 {
		answers := w.contradiction(&w.Findings[n.Findings[i]])
		w.citeAnswers(func(e trace.EventID) bool { return slices.Contains(answers, e) })
	}
	const mostFailures = 8
	next := trace.Time(0)
	// The calls are in the order of their beginnings, and a client waits for a limited time.
	first := sort.Search(len(w.Calls), func(i int) bool { return w.Calls[i].From >= w.covered.From-threshold.StartupTime })
	for _, call := range w.Calls[first:] {
		if call.From > w.covered.To {
			break
		}
		e := chronicle.Event{At: w.time(call.To), Kind: chronicle.NoAnswer, To: w.refs[call.Server], Result: "failed"}
		isWanted := e.At >= next || len(n.Failed) > 0 && call.Line == n.Failed[0].Line
		if call.Cluster != w.number || !call.GaveUp || !isWanted || e.At > w.End {
			continue
		}
		if call.TimedOut {
			e.Result = "timed out"
		}
		for id := w.Trace.At(trace.Time(call.From.Sub(w.Teller.Origin))); id >= 0 && w.timeOf(id) == w.time(call.From); id-- {
			if w.Refs[id] == call.Line {
				e.Words = w.Trace.Text(w.Trace.Events[id].Text)
			}
		}
		w.cited, next = append(w.cited, cited{Event: e, ref: call.Line}), e.At+w.End/mostFailures
	}
}

// contradiction returns the wrong answer of a finding, and the acknowledgement of the last write before its request.
func (w *writer) contradiction(f *analyze.Finding) (answers []trace.EventID) {
	for _, id := range slices.Backward(f.Events) {
		e := &w.Trace.Events[id]
		switch {
		case e.Kind != trace.Return || e.Cause == trace.NoEvent || f.Claim.Kind == claim.UndatedAnswer:
		case len(answers) == 0:
			answers = append(answers, id)
		case id < w.Trace.Events[answers[0]].Cause && w.Trace.Text(e.Text) == vocab.ResultOK:
			return append(answers, id)
		}
	}
	return answers
}

func (w *writer) timeOf(e trace.EventID) trace.Time {
	return w.time(w.Teller.Origin.Add(int64(w.Trace.TimeOf(e))))
}

// citeAnswers cites the chosen answers that clients got in the chronicle's time.
func (w *writer) citeAnswers(chosen func(trace.EventID) bool) {
	wrong := w.wrongAnswers()
	first := w.Trace.At(trace.Time(w.covered.From.Sub(w.Teller.Origin))-1) + 1
	for id := first; int(id) < len(w.Trace.Events) && w.timeOf(id) <= w.End; id++ {
		answer := &w.Trace.Events[id]
		isAnswer := answer.Kind == trace.Return && answer.Cause != trace.NoEvent
		if !isAnswer || w.Trace.Node(answer.Node).Cluster != w.number || !chosen(id) {
			continue
		}
		e := chronicle.Event{
			At:     w.timeOf(id),
			Kind:   chronicle.Answer,
			From:   w.refs[roster.NodeIndex(answer.Peer)-1],
			Words:  w.Trace.Text(w.Trace.Events[answer.Cause].Text),
			Result: w.Trace.Text(answer.Text),
		}
		if wrong[id] {
			e.Kind = chronicle.WrongAnswer
		}
		if e.Kind == chronicle.WrongAnswer && e.From == 0 {
			e.From = w.onlyStaleLeader(w.timeOf(answer.Cause), e.At)
			e.Inferred = e.From != 0
		}
		w.cited = append(w.cited, cited{Event: e, ref: w.Refs[id], client: new(roster.NodeIndex(answer.Node) - 1)})
	}
}

// wrongAnswers returns the answers that contradict an earlier, acknowledged write.
func (w *writer) wrongAnswers() map[trace.EventID]bool {
	if w.wrong != nil {
		return w.wrong
	}
	var findings []check.Finding
	for i := range w.Findings {
		if f := &w.Findings[i]; check.Contradicts(f.Kind) {
			findings = append(findings, check.Finding{Kind: f.Kind, Events: f.Events})
		}
	}
	w.wrong = check.Illegal(w.Trace, findings)
	return w.wrong
}

// onlyStaleLeader returns the node that believed, during a request, that it led a term that was over. Only a master that
// believes so answers from old data. It returns 0 unless there was exactly one.
func (w *writer) onlyStaleLeader(asked, answered trace.Time) chronicle.NodeRef {
	stale := w.Where(func(n chronicle.NodeRef) bool {
		isStale := func(p chronicle.Period) bool { return p.From <= answered && w.Moment(max(asked, p.From)).IsStale(n) }
		return slices.ContainsFunc(w.Node(n).Periods, isStale)
	})
	if len(stale) != 1 || w.System != chronicle.Catalog {
		return 0
	}
	return stale[0]
}
