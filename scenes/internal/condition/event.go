package condition

import (
	"fmt"
	"sort"
	"strings"

	"tabletop/engine/trace"
)

// sought is an event that a condition waits for, with the nodes that its roles stand for now.
type sought struct {
	kind       *Kind
	text, mark string
	node, peer trace.NodeID
	group      trace.GroupID // of an entry or a step-down; messages may be of any
}

// sighting is how far the search for an event has come.
type sighting struct {
	next, at trace.EventID
}

func inGroup(kind trace.Kind) func(*sought, *trace.Event, texts) bool {
	return func(s *sought, e *trace.Event, _ texts) bool { return e.Kind == kind && e.Group == s.group }
}

func withText(kind trace.Kind) func(*sought, *trace.Event, texts) bool {
	return func(s *sought, e *trace.Event, text texts) bool {
		return e.Kind == kind && strings.HasPrefix(text(e.Text), s.text)
	}
}

func isSend(s *sought, e *trace.Event, text texts) bool {
	return e.Kind.IsSend() && strings.HasPrefix(text(e.Text), s.text)
}

func newSighting(events []trace.Event, since trace.Time) *sighting {
	from := sort.Search(len(events), func(i int) bool { return events[i].At >= since })
	return &sighting{next: trace.EventID(from), at: trace.NoEvent}
}

// search goes on through the events, and returns the first that is sought, or NoEvent.
func (seen *sighting) search(s *sought, events []trace.Event, text texts) trace.EventID {
	for ; seen.at == trace.NoEvent && int(seen.next) < len(events); seen.next++ {
		e := &events[seen.next]
		if e.Node == s.node && (s.peer == 0 || e.Peer == s.peer) && s.kind.is(s, e, text) {
			seen.at = seen.next
		}
	}
	return seen.at
}

// FirstEvent returns the first event from a time until a cursor that a condition waits for, or NoEvent. Its roles stand
// for these nodes.
func (c *Condition) FirstEvent(
	at *trace.Cursor, since trace.Time, node, peer trace.NodeID, group trace.GroupID,
) trace.EventID {
	t := at.Trace()
	events := t.Events[:at.Event()+1]
	s := sought{kind: c.Kind, text: c.Text, node: node, peer: peer, group: group}
	return newSighting(events, since).search(&s, events, t.Text)
}

// saw returns the first event since its mark that a condition waits for. That is NoEvent if there is none yet, or nobody
// has a role that it names.
func (j *Judge) saw(c *Condition) trace.EventID {
	node, err := j.nodeOf(c)
	if err != nil {
		return trace.NoEvent
	}
	group, _ := j.groupOf(c)
	s := sought{kind: c.Kind, text: c.Text, mark: c.Mark, node: node, group: group}
	if c.Peer != "" {
		s.peer, err = j.Run.Resolve(c.Peer)
		if err != nil {
			return trace.NoEvent
		}
	}
	events := j.Run.Events()
	seen, known := j.sightings[s]
	if !known {
		if j.sightings == nil {
			j.sightings = map[sought]*sighting{}
		}
		seen = newSighting(events, j.Run.Mark(c.Mark))
		j.sightings[s] = seen
	}
	if seen.at != trace.NoEvent || int(seen.next) >= len(events) {
		return seen.at
	}
	return seen.search(&s, events, j.Run.Text)
}

// ForgetMarks must be called when a mark that conditions have used is set anew.
func (j *Judge) ForgetMarks() { clear(j.sightings) }

// seenBy returns the event that a condition waits for. Where a node changes its mind at one go (it steps down, advances
// its term, votes, knows a leader) that is the last of those events, since a caption speaks of the whole.
func (j *Judge) seenBy(c *Condition) trace.EventID {
	if _, err := j.nodeOf(c); err != nil {
		return j.last()
	}
	at := j.saw(c)
	if at == trace.NoEvent {
		return j.Reached
	}
	events := j.Run.Events()
	first := events[at]
	for _, e := range events[at+1:] {
		changesMind := e.Kind == trace.TermAdvanced || e.Kind == trace.Vote || e.Kind == trace.LeaderKnown
		if e.Node != first.Node || e.At != first.At || !changesMind {
			break
		}
		at++
	}
	return at
}

func (j *Judge) insteadOfMessage(c *Condition) string {
	node, _ := j.nodeOf(c)
	if c.Not {
		return fmt.Sprintf("%s %s %s", j.name(node), c.Name, c.Text)
	}
	return fmt.Sprintf("%s has not %s %s", j.name(node), c.Name, c.Text)
}

func (j *Judge) insteadOfEntry(c *Condition) string {
	node, _ := j.nodeOf(c)
	if c.Not {
		return fmt.Sprintf("%s has %s an entry", j.name(node), c.Name)
	}
	return fmt.Sprintf("%s has not %s anything", j.name(node), c.Name)
}
