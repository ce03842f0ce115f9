package condition

import (
	"fmt"
	"sort"
	"strings"

	"tabletop/engine/trace"
)

// eventQuery describes the event that a condition waits for, with the condition's roles resolved to nodes.
type eventQuery struct {
	kind       *Kind
	text, mark string
	node, peer trace.NodeID
	group      trace.GroupID // the raft group of an entry or a step-down; ignored for messages
}

// eventSearch is the progress of a search for an event: next is the first event not yet examined, and at is the match
// or NoEvent.
type eventSearch struct {
	next, at trace.EventID
}

func inGroup(kind trace.Kind) func(*eventQuery, *trace.Event, texts) bool {
	return func(s *eventQuery, e *trace.Event, _ texts) bool { return e.Kind == kind && e.Group == s.group }
}

func withText(kind trace.Kind) func(*eventQuery, *trace.Event, texts) bool {
	return func(s *eventQuery, e *trace.Event, text texts) bool {
		return e.Kind == kind && strings.HasPrefix(text(e.Text), s.text)
	}
}

func isSend(s *eventQuery, e *trace.Event, text texts) bool {
	return e.Kind.IsSend() && strings.HasPrefix(text(e.Text), s.text)
}

func newEventSearch(events []trace.Event, since trace.Time) *eventSearch {
	from := sort.Search(len(events), func(i int) bool { return events[i].At >= since })
	return &eventSearch{next: trace.EventID(from), at: trace.NoEvent}
}

// search continues through the events, and returns the first one that matches the query, or NoEvent.
func (seen *eventSearch) search(s *eventQuery, events []trace.Event, text texts) trace.EventID {
	for ; seen.at == trace.NoEvent && int(seen.next) < len(events); seen.next++ {
		e := &events[seen.next]
		if e.Node == s.node && (s.peer == 0 || e.Peer == s.peer) && s.kind.is(s, e, text) {
			seen.at = seen.next
		}
	}
	return seen.at
}

// FirstEvent returns the first event that the condition waits for, between a time and the cursor, or NoEvent. The
// arguments node and peer are the nodes to which the condition's roles resolve.
func (c *Condition) FirstEvent(
	at *trace.Cursor, since trace.Time, node, peer trace.NodeID, group trace.GroupID,
) trace.EventID {
	t := at.Trace()
	events := t.Events[:at.Event()+1]
	s := eventQuery{kind: c.Kind, text: c.Text, node: node, peer: peer, group: group}
	return newEventSearch(events, since).search(&s, events, t.Text)
}

// firstMatch returns the first event since the condition's mark that the condition waits for. It returns NoEvent if
// there is none yet, or if no node has a role that the condition names.
func (j *Judge) firstMatch(c *Condition) trace.EventID {
	node, err := j.nodeOf(c)
	if err != nil {
		return trace.NoEvent
	}
	group, _ := j.groupOf(c)
	s := eventQuery{kind: c.Kind, text: c.Text, mark: c.Mark, node: node, group: group}
	if c.Peer != "" {
		s.peer, err = j.Run.Resolve(c.Peer)
		if err != nil {
			return trace.NoEvent
		}
	}
	events := j.Run.Events()
	seen, known := j.eventSearches[s]
	if !known {
		if j.eventSearches == nil {
			j.eventSearches = map[eventQuery]*eventSearch{}
		}
		seen = newEventSearch(events, j.Run.Mark(c.Mark))
		j.eventSearches[s] = seen
	}
	if seen.at != trace.NoEvent || int(seen.next) >= len(events) {
		return seen.at
	}
	return seen.search(&s, events, j.Run.Text)
}

// ForgetMarks clears the cached results of conditions that wait for an event "since MARK". Call it after moving a mark
// (a named time in the script) that a condition has already used.
func (j *Judge) ForgetMarks() { clear(j.eventSearches) }

// matchedBy returns the event at which to show a condition that waits for an event. A node can step down, advance its
// term, vote and learn of a leader in one instant. Then matchedBy returns the last of those events, because a caption
// describes them together.
func (j *Judge) matchedBy(c *Condition) trace.EventID {
	if _, err := j.nodeOf(c); err != nil {
		return j.last()
	}
	at := j.firstMatch(c)
	if at == trace.NoEvent {
		return j.Reached
	}
	events := j.Run.Events()
	first := events[at]
	for _, e := range events[at+1:] {
		updatesRaftState := e.Kind == trace.TermAdvanced || e.Kind == trace.Vote || e.Kind == trace.LeaderKnown
		if e.Node != first.Node || e.At != first.At || !updatesRaftState {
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
