package chronicle

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"tabletop/engine/trace"
)

// Version 1 had a copy of its chart, and other words for two kinds of outage.
const version = 2

// StopPrefix and a number make the name by which a link reaches a stop of a story.
const StopPrefix = "story-"

// Encode returns the form in which chronicles are stored in a report or in the header of a trace.
func Encode(all ...*Chronicle) json.RawMessage {
	if len(all) == 0 {
		return nil
	}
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
	return slices.DeleteFunc(all, func(c *Chronicle) bool { return c == nil || !c.upgrade() || !c.isValid() })
}

// upgrade converts a stored chronicle to the present version. It returns false if the version is unknown.
func (c *Chronicle) upgrade() bool {
	if c.Version == 1 {
		renamed := map[OutageKind]OutageKind{"knows-no-leader": KnowsNoLeader, "answers-no-reads": AnswersNoReads}
		for i, o := range c.Outages {
			c.Outages[i].Kind = cmp.Or(renamed[o.Kind], o.Kind)
		}
		c.Version = version
	}
	return c.Version == version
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

// TimeOf converts a timestamp of the report to a time of the chronicle.
func (c *Chronicle) TimeOf(stamp string) trace.Time {
	at, _ := time.Parse(time.RFC3339Nano, stamp) // The import has written or validated every timestamp.
	// Logs without a year have the year 0 on both sides of New Year.
	if from, to := c.Times(); at.Year() == 0 && to.Year() > 0 && at.Before(from.AddDate(0, 0, -1)) {
		at = at.AddDate(1, 0, 0)
	}
	return trace.Time(at.UnixMicro() - c.Began())
}

// SpanOf converts the ends of an interval of the report. Even an instant gets a length, so that it is drawn.
func (c *Chronicle) SpanOf(from, to string, isOpen bool) Span {
	if isOpen {
		return Span{From: c.TimeOf(from), To: Unended}
	}
	return Span{From: c.TimeOf(from), To: max(c.TimeOf(from)+1, c.TimeOf(to))}
}

// Times returns when the chronicle begins and ends.
func (c *Chronicle) Times() (from, to time.Time) {
	return time.UnixMicro(c.Began()).UTC(), time.UnixMicro(c.Began() + int64(c.End)).UTC()
}

// Stamp writes microseconds since 1970 as RFC 3339 with nanoseconds. Stamps with four-digit years sort like their times.
func Stamp(us int64) string {
	return time.UnixMicro(us).UTC().Format("2006-01-02T15:04:05.000000000Z")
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
		err != nil, c.End < 0, len(c.Nodes) == 0,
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
