package inspect

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Change is the next thing that matters to a learner: something is sent, stored, committed or answered.
type Change struct {
	Event trace.EventID // that says most about it
	End   trace.EventID // the last of what the node did at that instant, when its messages are on the wire
}

// Changes says which changes count.
type Changes struct {
	Group trace.GroupID // the raft group that is shown
	// OutcomesOnly leaves out the steps on the way to a new leader or to an answer, as a lesson's stops do.
	OutcomesOnly bool
}

func (c Changes) has(t *trace.Trace, id trace.EventID) bool {
	e := &t.Events[id]
	if !c.OutcomesOnly || e.Group != 0 && e.Group != c.Group {
		return weight(t, c.Group, id) > 0
	}
	switch e.Kind {
	case trace.Ready:
		return true
	case trace.Elected: // a master serves only when it is ready
		return !vocab.TraitsOf(t).Catalog
	case trace.Truncate, trace.StepDown, trace.Invoke, trace.Return, trace.Start, trace.Resume, trace.Pause, trace.Crash, trace.Wipe, trace.Command:
		return weight(t, c.Group, id) > 0
	}
	return false
}

// Next returns the first change that ends behind an event.
func (c Changes) Next(t *trace.Trace, behind trace.EventID) (Change, bool) {
	for e := behind + 1; int(e) < len(t.Events); e++ {
		if c.has(t, e) {
			return changeAround(t, c.Group, e), true
		}
	}
	return Change{}, false
}

// Last returns the last change that ends at or before an event. It looks no further back than another one.
func (c Changes) Last(t *trace.Trace, by, behind trace.EventID) (Change, bool) {
	for e := by; e > behind; e-- {
		if !c.has(t, e) {
			continue
		}
		if change := changeAround(t, c.Group, e); change.End <= by {
			return change, true
		}
	}
	return Change{}, false
}

func changeAround(t *trace.Trace, group trace.GroupID, e trace.EventID) Change {
	together := func(other trace.EventID) bool {
		return other >= 0 && int(other) < len(t.Events) && t.Events[other].At == t.Events[e].At && t.Events[other].Node == t.Events[e].Node
	}
	first := e
	for together(first - 1) {
		first--
	}
	c, most := Change{Event: e}, 0
	for other := first; together(other); other++ {
		if w := weight(t, group, other); w > most {
			c.Event, most = other, w
		}
		c.End = other
	}
	return c
}

// weight says how much an event matters, 0 for not at all.
func weight(t *trace.Trace, group trace.GroupID, id trace.EventID) int {
	switch e := &t.Events[id]; {
	case e.Group != 0 && e.Group != group, e.At == 0 && (e.Kind == trace.Start || e.Kind == trace.Crash): // how the run begins is no change
		return 0
	case e.Kind == trace.Append && fromLeader(t, id) && vocab.TraitsOf(t).Disks: // it is told once it is synced, or if that takes long
		return 0
	case acknowledged(t, id) != trace.NoEvent:
		return 3
	case e.Kind.IsSend():
		if query.ProminenceOf(t, id, trace.NoEvent) == query.Shown {
			return 1
		}
		return 0
	case query.Noteworthy(t, id):
		if _, slow := query.SlowSync(t, id); slow { // it matters more than the entry that it is for
			return 4
		}
		return 2
	default:
		rank := slices.Index([]trace.Kind{trace.Commit, trace.Append, trace.Truncate, trace.Invoke, trace.VoteDenied, trace.Vote, trace.PreCampaign, trace.Campaign,
			trace.ElectionLost, trace.StepDown, trace.Elected, trace.Return, trace.Start, trace.Resume, trace.Pause, trace.Crash, trace.Wipe,
			trace.Command}, e.Kind)
		if rank < 0 {
			return 0
		}
		return 2 + rank
	}
}

// fromLeader reports whether a member does something because of an append that it has read.
func fromLeader(t *trace.Trace, id trace.EventID) bool {
	send := query.MessageOf(t, id)
	return send != trace.NoEvent && t.Events[send].Peer == t.Events[id].Node && vocab.KindOf(t, &t.Events[send]) == vocab.Append
}

// acknowledged returns the append that an event acknowledges behind a sync, else NoEvent.
func acknowledged(t *trace.Trace, id trace.EventID) trace.EventID {
	if t.Events[id].Kind != trace.Answer || !vocab.TraitsOf(t).Disks {
		return trace.NoEvent
	}
	if request := vocab.RequestOf(t, id); vocab.KindOf(t, &t.Events[request]) == vocab.Append {
		return request
	}
	return trace.NoEvent
}

func nameOf(t *trace.Trace, n trace.NodeID) string {
	if name := t.Node(n).Name; name != "client" {
		return name
	}
	return "Client"
}

// Sentence tells a change. The state is at it or behind it.
func (c Change) Sentence(s query.State, group trace.GroupID) string {
	t := s.Trace()
	e := t.Events[c.Event]
	if request := acknowledged(t, c.Event); request != trace.NoEvent {
		e.Kind, e.Index = trace.Append, t.Events[request].Index
	}
	switch {
	case e.Kind == trace.Invoke || e.Kind == trace.Return:
		return requestAt(t, c.Event).sentence(nil)
	case e.Kind.IsSend() && e.Peer != 0:
		return sent(s, c.Event)
	case e.Kind != trace.Append && e.Kind != trace.Commit:
		return happened(t, c.Event)
	}
	node, entry := t.Node(e.Node).Name, fmt.Sprintf("entry %d", e.Index)
	if all := s.LogAt(c.End, e.Node, group).Entries(uint64(e.Index)); len(all) > 0 && all[0].Name != "" {
		if entry = "“" + s.WithTabletNames(all[0].Name) + "”"; all[0].Name == vocab.NoOp {
			entry = "the empty entry (no-op) that begins the term"
		}
	}
	role, _, _ := s.Role(e.Node, group)
	switch leads := role == trace.Leader; {
	case e.Kind == trace.Append && leads:
		return fmt.Sprintf("%s appends %s to its log, and sends it to the others.", node, entry)
	case e.Kind == trace.Append:
		return fmt.Sprintf("%s stores %s, and acknowledges it.", node, entry)
	case leads:
		return fmt.Sprintf("A majority has %s, so %s commits it.", entry, node)
	}
	return fmt.Sprintf("%s learns that %s is committed.", node, entry)
}

// sent tells a message by what it is for, where its label would not say that to a learner.
func sent(s query.State, id trace.EventID) string {
	t := s.Trace()
	e := &t.Events[id]
	request := &t.Events[vocab.RequestOf(t, id)]
	from, to, asks := nameOf(t, e.Node), nameOf(t, e.Peer), e.Kind == trace.Request
	label := s.WithTabletNames(vocab.WithoutVerb(t.Text(e.Text)))
	switch kind := vocab.KindOf(t, request); {
	case t.Node(e.Peer).Kind == trace.Client: // "not found" is a refusal too, so only the result tells what it was
		return fmt.Sprintf("%s sends %s its answer.", from, to)
	case e.Kind == trace.Refusal:
		return fmt.Sprintf("%s says no to %s.", from, to)
	case (kind == vocab.PreVote || kind == vocab.Vote) && asks && campaignIsOver(s, e):
		return fmt.Sprintf("An old request of %s for a vote goes out to %s only now.", from, to)
	case kind == vocab.PreVote && asks:
		return fmt.Sprintf("%s asks whether %s would vote for it.", from, to)
	case kind == vocab.PreVote:
		return fmt.Sprintf("%s would vote for %s.", from, to)
	case kind == vocab.Vote && asks:
		return fmt.Sprintf("%s asks %s for its vote.", from, to)
	case kind == vocab.Vote:
		return fmt.Sprintf("%s votes for %s.", from, to)
	case kind == vocab.Append && asks:
		return fmt.Sprintf("%s sends %s entries of its log.", from, to)
	case kind == vocab.Append:
		return fmt.Sprintf("%s tells %s how far its log goes.", from, to)
	case kind == vocab.FullReport && asks:
		return fmt.Sprintf("%s sends %s a full report: all the tablets that it has.", from, to)
	case kind == vocab.Report && asks:
		return fmt.Sprintf("%s reports to %s what has changed on its tablets.", from, to)
	case kind == vocab.Register && asks:
		return fmt.Sprintf("%s introduces itself to %s.", from, to)
	case asks:
		return fmt.Sprintf("%s sends “%s” to %s.", from, label, to)
	}
	return fmt.Sprintf("%s answers %s: “%s”.", from, to, label)
}

// campaignIsOver reports whether the sender of a request for a vote leads by now. Such a request has waited for a connection.
func campaignIsOver(s query.State, request *trace.Event) bool {
	own := s.Node(request.Node).In(request.Group)
	return own != nil && trace.Role(own.Role.V) == trace.Leader && s.Trace().TimeOf(own.Role.Source) < request.At
}

// happened tells an event that is neither a message nor of a request.
func happened(t *trace.Trace, id trace.EventID) string {
	e := t.Events[id]
	_, slow := query.SlowSync(t, id)
	switch text := vocab.WithoutVerb(t.Text(e.Text)); {
	case slow:
	case e.Kind == trace.Note && t.Lookup(strings.Split(text, " ")[0]) == 0: // it begins with a verb
		return nameOf(t, e.Node) + " " + text + "."
	case e.Kind == trace.Truncate:
		return nameOf(t, e.Node) + " drops what was never committed from its log, and takes the leader's entries."
	case e.Kind == trace.VoteDenied:
		return fmt.Sprintf("%s will not vote for %s.", nameOf(t, e.Node), nameOf(t, e.Peer))
	}
	return Caption(t, id)
}
