// Package claim has the typed form of whatever an import says. A claim names its kind, its nodes, its lines and how it is known, and each
// of its times, lengths and counts has a bound. It has no words: package words alone writes those, so that no doubt is lost on the way.
package claim

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Claim is one thing that is said of the logs. A part of a sentence is a claim too, and may have only a kind and values.
type Claim struct {
	// ShownAt is the moment at which a picture shows it best, 0 if that is its beginning.
	ShownAt corrected.Time

	// Short asks for the few words that a headline has room for, where its kind has such a wording.
	Short bool

	Kind  Kind
	Basis Basis
	Nodes Nodes  // the one that it is about first
	Led   Nodes  // those of them that were leader, where that matters
	Group string // the key of a raft group
	Spans []Span // when it held, in order
	Lines []logfile.Ref

	values []named // never changed in place, so that copies of a claim are independent
}

// named is a value under the name by which the pattern of its claim's kind refers to it.
type named struct {
	name  string
	value Value
}

// Basis says how a claim is known.
type Basis uint8

// The bases.
const (
	Stated   Basis = iota // its lines say it
	Inferred              // it follows from them
	Absent                // it follows from what is missing in logs that cover the time
)

// Finding is a claim that a report lists.
type Finding struct {
	Claim
	Name    string // its kind, as package check names it
	Routine bool   // somebody meant it to be so
}

// New returns a claim.
func New(kind Kind) Claim { return Claim{Kind: kind} }

// As returns the claim with another kind.
func (c Claim) As(kind Kind) Claim {
	c.Kind = kind
	return c
}

// Shortened returns the claim, and those that it consists of, in their short wordings.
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

// Wrapped returns a claim of another kind about the same nodes, time and lines, with just one value.
func (c Claim) Wrapped(kind Kind, name string, v Value) Claim {
	c.Kind, c.values = kind, nil
	return c.With(name, v)
}

// With returns the claim with a value in place of any other of that name. A nil value is one that is not known.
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

// Value returns the value of a name, nil if it is not known.
func (c *Claim) Value(name string) Value {
	for _, v := range c.values {
		if v.name == name {
			return v.value
		}
	}
	return nil
}

// Values yields the known values with their names.
func (c *Claim) Values(yield func(string, Value) bool) {
	for _, v := range c.values {
		if !yield(v.name, v.value) {
			return
		}
	}
}

// Of returns the claim about some nodes.
func (c Claim) Of(nodes ...roster.NodeIndex) Claim {
	c.Nodes = nodes
	return c
}

// In returns the claim about a raft group.
func (c Claim) In(group string) Claim {
	c.Group = group
	return c
}

// Over returns the claim about a time.
func (c Claim) Over(s Span) Claim {
	c.Spans = []Span{s}
	return c
}

// During is Over for the time between two lines.
func (c Claim) During(from, to corrected.Time) Claim { return c.Over(Between(from, to)) }

// By returns the claim with more lines.
func (c Claim) By(lines ...logfile.Ref) Claim {
	c.Lines = append(slices.Clip(c.Lines), lines...)
	return c
}

// Known returns the claim with a basis.
func (c Claim) Known(b Basis) Claim {
	c.Basis = b
	return c
}

// Span returns the time from the beginning of the first span to the end of the last one.
func (c *Claim) Span() Span {
	if len(c.Spans) == 0 {
		return Span{}
	}
	s := c.Spans[len(c.Spans)-1]
	s.From = c.Spans[0].From
	return s
}

// From returns when it began.
func (c *Claim) From() corrected.Time { return c.Span().From.At }

// To returns when it ended, or was last known to hold.
func (c *Claim) To() corrected.Time { return c.Span().To.At }

// Shown returns the claim with the moment at which a picture shows it best.
func (c Claim) Shown(at corrected.Time) Claim {
	c.ShownAt = at
	return c
}
