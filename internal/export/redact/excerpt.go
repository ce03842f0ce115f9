package redact

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
)

// This file chooses the events that the pictures of a lesson's stops need.

// excerpt returns the part of a trace from shortly before its first stop to its last one.
func excerpt(t *trace.Trace) *trace.Trace {
	lesson := t.Header.Lesson
	from := beginning(t, lesson.Stops[0].Event)
	part, was := t.Between(from, t.TimeOf(lesson.Stops[len(lesson.Stops)-1].Event))
	places := map[trace.EventID]trace.EventID{}
	for place, e := range was {
		places[e] = trace.EventID(place)
	}
	part.Header.Lesson, part.Header.Chronicles = renumbered(*lesson, places), nil
	part.Header.Lesson.Excerpt = lesson.Excerpt || len(part.Events) < len(t.Events) || from > 0
	if c := chronicle.Of(t); c != nil {
		part.Header.Chronicles = chronicle.Encode(c)
	}
	return part
}

// renumbered returns a lesson for a copy of its trace. Places maps the events that were copied to their new ids.
func renumbered(lesson trace.Lesson, places map[trace.EventID]trace.EventID) *trace.Lesson {
	lesson.Stops = slices.Clone(lesson.Stops)
	for i := range lesson.Stops {
		lesson.Stops[i].Event = places[lesson.Stops[i].Event]
	}
	wrong := lesson.Wrong
	lesson.Wrong = nil
	for _, e := range wrong {
		if place, ok := places[e]; ok {
			lesson.Wrong = append(lesson.Wrong, place)
		}
	}
	return &lesson
}

// beginning returns the earliest time that an excerpt must include to draw the picture at event e. The picture needs
// the requests that are open at e, and the events at which nodes went down or links were cut.
func beginning(t *trace.Trace, e trace.EventID) trace.Time {
	const longestRequest = 10_000_000
	from := t.TimeOf(e) - longestRequest
	for _, f := range query.LinkFaults(t, e) {
		from = min(from, t.TimeOf(f.Since))
	}
	cursor := t.Cursor()
	cursor.Seek(e)
	for i := range t.Nodes() {
		if p := cursor.Node(trace.NodeID(i + 1)).Process; p.Known() && trace.Process(p.V) != trace.Running {
			from = min(from, t.TimeOf(p.Source))
		}
	}
	return max(0, from)
}

// mostEvents keeps a file small enough to send by mail. A longer excerpt keeps only the events around its stops.
const mostEvents = 100_000

// aroundStops says for each event whether a stop needs it. A stop needs the events just before it, the last change of each
// value, and the commands, which stay in force.
func aroundStops(t *trace.Trace) []bool {
	const beforeStop = 500
	needed, lastChanges, next := make([]bool, len(t.Events)), map[trace.Change]trace.EventID{}, trace.EventID(0)
	for _, stop := range t.Header.Lesson.Stops {
		for ; next <= stop.Event; next++ {
			needed[next] = next > stop.Event-beforeStop || t.Events[next].Kind == trace.Command
			for _, c := range t.Changes(next) {
				// The same cell is changed, whether it is written or removed.
				field := min(c.Field, trace.FieldCell)
				lastChanges[trace.Change{Node: c.Node, Group: c.Group, Field: field, Shelf: c.Shelf, Key: c.Key}] = next
			}
		}
		for _, e := range lastChanges {
			needed[e] = true
		}
	}
	keepBothEnds(t, needed)
	return needed
}

// keepBothEnds adds the other end of each message and request that is needed, so that none seems to be under way for ever.
func keepBothEnds(t *trace.Trace, needed []bool) {
	isEnd := func(e trace.Event) bool {
		return e.Cause != trace.NoEvent && slices.Contains([]trace.Kind{trace.Arrive, trace.Receive, trace.Drop, trace.Return}, e.Kind)
	}
	for id, e := range t.Events {
		if needed[id] && isEnd(e) {
			needed[e.Cause] = true
		}
	}
	for id, e := range t.Events {
		needed[id] = needed[id] || isEnd(e) && needed[e.Cause]
	}
}
