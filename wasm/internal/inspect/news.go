package inspect

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/kudu"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/protocol"
)

// Reporter chooses what a learner reads of a live run. A request keeps the main sentence until the next request or fault, and what
// the cluster does meanwhile goes beside it. It remembers how far it has read, so that a frame looks only at what is new.
type Reporter struct {
	group       trace.GroupID
	first, next trace.EventID // to be read

	main, aside trace.EventID
	turn        trace.EventID   // the last request or fault
	open        []trace.EventID // the requests that wait
	master      trace.NodeID    // that last took in a full report
	reported    []string        // the servers that it has one from
	down        []trace.NodeID  // the nodes of a ring that were last told to be down
}

// NewReporter returns a reporter on the raft group that is shown. It says nothing of the events before the first, which are a script's.
func NewReporter(group trace.GroupID, first trace.EventID) Reporter {
	return Reporter{group: group, first: first, next: first, main: trace.NoEvent, aside: trace.NoEvent, turn: trace.NoEvent}
}

// At returns the news at an event, nil for none. Alarms are the findings that tell what went wrong.
func (r *Reporter) At(t *trace.Trace, alarms []check.Finding, here trace.EventID) *protocol.News {
	if here+1 < r.next {
		*r = NewReporter(r.group, r.first)
	}
	for ; r.next <= here; r.next++ {
		r.read(t, r.next)
	}
	if r.main == trace.NoEvent {
		return nil
	}
	out := &protocol.News{Main: r.tell(t, alarms, r.main)}
	if r.aside != trace.NoEvent {
		out.Aside = new(r.tell(t, alarms, r.aside))
	} else if last := len(r.open) - 1; last >= 0 && r.open[last] != r.main {
		out.Aside = new(r.tell(t, alarms, r.open[last]))
	}
	for _, f := range alarms {
		e, text := f.Events[len(f.Events)-1], check.Caption(f.Kind, f.Text)
		if answers := answersIn(t, f); len(answers) > 0 {
			e = answers[len(answers)-1]
			text = requestAt(t, e).sentence(alarms)
		}
		if r.turn <= e && e <= here && e != r.main {
			out.Aside = &protocol.Sentence{Event: int(e) + 1, Text: text, Wrong: true}
		}
	}
	return out
}

func (r *Reporter) read(t *trace.Trace, id trace.EventID) {
	e := &t.Events[id]
	switch e.Kind {
	case trace.Invoke:
		if t.Node(e.Node).ID != kudu.WorkloadClient {
			r.main, r.turn, r.aside, r.open = id, id, trace.NoEvent, append(r.open, id)
		}
	case trace.Return:
		if t.Node(e.Node).ID == kudu.WorkloadClient {
			return
		}
		r.open = slices.DeleteFunc(r.open, func(invoke trace.EventID) bool { return invoke == e.Cause })
		if r.main != e.Cause && r.onRequest(t) { // a later request has the main sentence
			r.aside = id
		} else {
			r.main = id
		}
	case trace.Wipe:
		if e.Group == 0 { // the whole disk, and not one replica
			r.main, r.turn, r.aside = id, id, trace.NoEvent
		}
	case trace.Command, trace.Start, trace.Crash, trace.Pause, trace.Resume:
		r.main, r.turn, r.aside = id, id, trace.NoEvent
		if e.Kind == trace.Crash { // a client forgets what it has asked for
			r.open = slices.DeleteFunc(r.open, func(invoke trace.EventID) bool { return t.Events[invoke].Node == e.Node })
		}
	default:
		if !r.isNews(t, id) {
			return
		}
		if r.count(t, id); r.onRequest(t) {
			r.aside = id
		} else {
			r.main = id
		}
	}
}

func (r *Reporter) onRequest(t *trace.Trace) bool {
	return r.main != trace.NoEvent && (t.Events[r.main].Kind == trace.Invoke || t.Events[r.main].Kind == trace.Return)
}

// isNews reports whether something that the cluster does by itself is worth a sentence. The steps of a write are not: they pass faster
// than anybody reads.
func (r *Reporter) isNews(t *trace.Trace, id trace.EventID) bool {
	switch e := &t.Events[id]; {
	case e.Group != 0 && e.Group != r.group:
		return false
	case e.Kind != trace.Note:
		return slices.Contains([]trace.Kind{trace.PreCampaign, trace.Campaign, trace.Elected, trace.StepDown, trace.Truncate}, e.Kind)
	case vocab.TraitsOf(t).Ring: // every node notes every change of every other, and only the first says something new
		down := slices.Contains(r.down, e.Peer)
		return notes(t, id, markedDown) && !down || notes(t, id, markedUp) && down || e.Peer == e.Node && notes(t, id, ownsRows)
	}
	_, slow := query.SlowSync(t, id)
	return slow || takesFullReport(t, id) || lacksLeader(t, id)
}

// How the notes end that a node of a ring makes about a node.
const (
	markedDown = " is down"
	markedUp   = " is up"
	ownsRows   = " as " + string(vocab.StatusNormal)
)

func notes(t *trace.Trace, id trace.EventID, end string) bool {
	e := &t.Events[id]
	return e.Kind == trace.Note && e.Peer != 0 && strings.HasSuffix(t.Text(e.Text), end)
}

// count keeps track of which nodes are down, and of whose full reports the latest leader has.
func (r *Reporter) count(t *trace.Trace, id trace.EventID) {
	e, full := &t.Events[id], takesFullReport(t, id)
	if notes(t, id, markedDown) {
		r.down = append(r.down, e.Peer)
	} else if notes(t, id, markedUp) {
		r.down = slices.DeleteFunc(r.down, func(n trace.NodeID) bool { return n == e.Peer })
	}
	if e.Kind == trace.Elected || full && e.Node != r.master {
		r.master, r.reported = e.Node, nil
	}
	if full && !slices.Contains(r.reported, nameOf(t, e.Peer)) {
		r.reported = append(r.reported, nameOf(t, e.Peer))
	}
}

func takesFullReport(t *trace.Trace, id trace.EventID) bool {
	if e := &t.Events[id]; e.Kind != trace.Note || e.Peer == 0 {
		return false
	}
	send := query.MessageOf(t, id)
	return send != trace.NoEvent && vocab.KindOf(t, &t.Events[send]) == vocab.FullReport
}

// lacksLeader reports whether a master notes that it has nobody to send a task to.
func lacksLeader(t *trace.Trace, id trace.EventID) bool {
	_, attempt, _ := strings.Cut(t.Text(t.Events[id].Text), ", ")
	a, ok := vocab.ParseAttempt(attempt)
	return ok && a.Obstacle == vocab.NoLeaderKnown
}

func (r *Reporter) tell(t *trace.Trace, alarms []check.Finding, id trace.EventID) protocol.Sentence {
	out, e := protocol.Sentence{Event: int(id) + 1}, &t.Events[id]
	switch last := len(r.reported) - 1; {
	case e.Kind == trace.Invoke || e.Kind == trace.Return:
		asked := requestAt(t, id)
		out.Text = asked.sentence(alarms)
		_, out.Wrong = asked.contradicted(alarms)
	case e.Kind == trace.PreCampaign || e.Kind == trace.Campaign: // one sentence for both rounds, which follow each other at once
		out.Text = nameOf(t, e.Node) + " asks the others to make it their leader."
	case e.Kind == trace.Elected:
		out.Text = fmt.Sprintf("%s is elected in term %d, and now leads.", nameOf(t, e.Node), e.Term)
	case takesFullReport(t, id) && last > 0:
		out.Text = fmt.Sprintf("%s has full reports from %s and %s, and now knows their tablets.", nameOf(t, e.Node),
			strings.Join(r.reported[:last], ", "), r.reported[last])
	case takesFullReport(t, id):
		out.Text = fmt.Sprintf("%s has a full report from %s, and now knows its tablets.", nameOf(t, e.Node), nameOf(t, e.Peer))
	case e.Kind == trace.Note && lacksLeader(t, id):
		out.Text = nameOf(t, e.Node) + " has work for a tablet, but does not know who leads it, and will try again."
	case notes(t, id, markedDown):
		out.Text = fmt.Sprintf("%s has stopped hearing from %s, and counts it as down.", nameOf(t, e.Node), nameOf(t, e.Peer))
	case notes(t, id, markedUp):
		out.Text = fmt.Sprintf("%s hears from %s again, and counts it as up.", nameOf(t, e.Node), nameOf(t, e.Peer))
	case notes(t, id, ownsRows):
		out.Text = nameOf(t, e.Node) + " is now a full member of the ring."
	default:
		out.Text = happened(t, id)
	}
	return out
}
