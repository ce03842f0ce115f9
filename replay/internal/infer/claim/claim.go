// Package claim represents everything that a report says as typed values. A claim has a kind, the nodes that it is
// about and the log lines that support it. Each of its times, durations and counts says how exact it is. Only package
// words turns claims into text, so that no stage can drop an uncertainty.
package claim

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Claim is one assertion about the logs, such as "node A was paused for 3 s". Claims can be nested: a clause of a
// sentence is also a Claim, and may have only a kind and values.
type Claim struct {
	// ShownAt is the time at which the picture of the cluster illustrates the claim best. Zero means the claim's start.
	ShownAt corrected.Time

	// Short selects the short wording that fits in a headline, if the claim's kind has one.
	Short bool
	// Vague leaves the durations out of the wording, as suits a guess, or a claim whose time is already told.
	Vague bool
	// NoEndSeen means that the claim's span is open, but that lines are missing which could show its end.
	NoEndSeen bool

	Kind  Kind
	Basis Basis
	Nodes Nodes  // Nodes lists the nodes involved, starting with the claim's subject.
	Led   Nodes  // Led lists which of the Nodes were leaders, if the wording mentions that.
	Group string // Group is the name of the Raft group that the claim is about.
	Spans []Span // Spans holds the intervals in which the claim was true, in order of time.
	Lines []logfile.Ref

	values []named // values is never modified in place, so that copies of a claim are independent.
}

// named is one of a claim's values, with the name of its placeholder in the claim's sentence pattern.
type named struct {
	name  string
	value Value
}

// Basis says what kind of evidence supports a claim.
type Basis uint8

// These are the kinds of evidence for a claim.
const (
	Stated   Basis = iota // The cited lines state the claim directly.
	Inferred              // The claim follows from the cited lines.
	Absent                // The claim follows from the absence of lines in logs that cover its time.
)

// Finding is a claim that appears in the report's list of findings.
type Finding struct {
	Claim
	Name    string // Name is the kind of finding, as package check names it.
	Routine bool   // Routine means that the event was intended, such as a planned restart.
}

// New returns a claim of the given kind, to be filled in with methods such as Of, During and By.
func New(kind Kind) Claim { return Claim{Kind: kind} }

// As returns a copy of the claim with a different kind.
func (c Claim) As(kind Kind) Claim {
	c.Kind = kind
	return c
}

// Shortened returns a copy of the claim in which it and its nested claims use their short wordings.
func (c Claim) Shortened() Claim {
	c.Short = true
	for _, v := range c.values {
		switch part := v.value.(type) {
		case Claim:
			c = c.With(v.name, part.Shortened())
		case Brief:
			c = c.With(v.name, Brief{part.Shortened()})
		}
	}
	return c
}

// Wrapped returns a copy of the claim with a different kind. The copy keeps the nodes, times and lines, but all its
// placeholder values are replaced by the single given one.
func (c Claim) Wrapped(kind Kind, name string, v Value) Claim {
	c.Kind, c.values = kind, nil
	return c.With(name, v)
}

// With returns a copy of the claim with the named value set. A nil value means unknown, and removes the name.
func (c Claim) With(name string, v Value) Claim {
	values := make([]named, 0, len(c.values)+1)
	for _, old := range c.values {
		if old.name != name {
			values = append(values, old)
		}
	}
	if v != nil {
		values = append(values, named{name, v})
	}
	c.values = values
	return c
}

// Value returns the claim's value with the given name, or nil if it has none.
func (c *Claim) Value(name string) Value {
	for _, v := range c.values {
		if v.name == name {
			return v.value
		}
	}
	return nil
}

// Values iterates over the claim's values and their names.
func (c *Claim) Values(yield func(string, Value) bool) {
	for _, v := range c.values {
		if !yield(v.name, v.value) {
			return
		}
	}
}

// Of returns a copy of the claim that is about the given nodes.
func (c Claim) Of(nodes ...roster.NodeIndex) Claim {
	c.Nodes = nodes
	return c
}

// In returns a copy of the claim that is about the given Raft group.
func (c Claim) In(group string) Claim {
	c.Group = group
	return c
}

// Over returns a copy of the claim that applies to the given interval.
func (c Claim) Over(s Span) Claim {
	c.Spans = []Span{s}
	return c
}

// During returns a copy of the claim that applies to the interval between two exactly known times.
func (c Claim) During(from, to corrected.Time) Claim { return c.Over(Between(from, to)) }

// By returns a copy of the claim that also cites the given log lines as evidence.
func (c Claim) By(lines ...logfile.Ref) Claim {
	c.Lines = append(slices.Clip(c.Lines), lines...)
	return c
}

// Known returns a copy of the claim with its Basis set to b.
func (c Claim) Known(b Basis) Claim {
	c.Basis = b
	return c
}

// Span returns the interval from the start of the claim's first span to the end of its last.
func (c *Claim) Span() Span {
	if len(c.Spans) == 0 {
		return Span{}
	}
	s := c.Spans[len(c.Spans)-1]
	s.From = c.Spans[0].From
	return s
}

// From returns the start of the claim's first interval.
func (c *Claim) From() corrected.Time { return c.Span().From.At }

// To returns the end of the claim's last interval. If the logs show no end, it is the last time at which the claim is
// known to have been true.
func (c *Claim) To() corrected.Time { return c.Span().To.At }

// Shown returns a copy of the claim with ShownAt set. That is the moment of the run that best shows what is claimed.
func (c Claim) Shown(at corrected.Time) Claim {
	c.ShownAt = at
	return c
}
