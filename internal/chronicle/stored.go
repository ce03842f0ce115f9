package chronicle

import (
	"encoding/json"
	"slices"
	"time"

	"tabletop/engine/trace"
)

const version = 1

// StopPrefix and a number make the name by which a link reaches a stop of a story.
const StopPrefix = "story-"

// Encode returns the form in which chronicles are stored in a report or in the header of a trace.
func Encode(all ...*Chronicle) json.RawMessage {
	for _, c := range all {
		c.Version = version
	}
	text, _ := json.Marshal(all) // Marshalling plain data cannot fail.
	return text
}

// Decode returns the stored chronicles. It leaves out any that is damaged or of a later version, because a trace can be
// shown without it.
func Decode(text json.RawMessage) (all []*Chronicle) {
	if len(text) == 0 || json.Unmarshal(text, &all) != nil {
		return nil
	}
	return slices.DeleteFunc(all, func(c *Chronicle) bool { return c == nil || c.Version != version || !c.isValid() })
}

// Of returns the chronicle in a trace's header that is about the trace's nodes, or nil.
func Of(t *trace.Trace) *Chronicle {
	for _, c := range Decode(t.Header.Chronicles) {
		if t.Lookup(c.Nodes[0].ID) != 0 {
			return c
		}
	}
	return nil
}

// Began returns the chronicle's time 0 in microseconds since 1970.
func (c *Chronicle) Began() int64 {
	origin, _ := time.Parse(time.RFC3339Nano, c.Origin) // Decode has checked it.
	return origin.UnixMicro()
}

// Offset returns the time of a trace at which the chronicle begins.
func (c *Chronicle) Offset(t *trace.Trace) trace.Time {
	return trace.Time(c.Began() - t.Header.Origin.At)
}

// isValid checks every index, since users can edit a file.
func (c *Chronicle) isValid() bool {
	isBad := func(n NodeRef) bool { return n < 1 || int(n) > len(c.Nodes) }
	isBadOrNone := func(n NodeRef) bool { return n != 0 && isBad(n) }
	isBadLink := func(l Link) bool { return isBad(l.A) || isBad(l.B) }
	isBadEvent := func(i int) bool { return i < 0 || i >= len(c.Events) }
	_, err := time.Parse(time.RFC3339Nano, c.Origin)
	flaws := []bool{
		err != nil, c.End <= 0, len(c.Nodes) == 0,
		slices.ContainsFunc(c.Nodes, func(n Node) bool { return len(n.Periods) == 0 }),
		slices.ContainsFunc(c.Cuts, isBadLink),
		slices.ContainsFunc(c.Suspicions, isBadLink),
		slices.ContainsFunc(c.Outages, func(o Outage) bool { return slices.ContainsFunc(o.Nodes, isBad) }),
		slices.ContainsFunc(c.Memories, func(m Memory) bool { return isBad(m.Master) }),
		slices.ContainsFunc(c.Events, func(e Event) bool { return isBadOrNone(e.From) || isBadOrNone(e.To) }),
		slices.ContainsFunc(c.Stops, func(s Stop) bool {
			return slices.ContainsFunc(s.Nodes, isBad) || slices.ContainsFunc(s.Events, isBadEvent)
		}),
	}
	return !slices.Contains(flaws, true)
}
