package claim

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// Value is a part of a claim. A bare number is none, so each length and count must say how exact it is.
type Value interface{ value() }

// Bound says how a figure relates to the truth.
type Bound uint8

// The bounds.
const (
	Exact   Bound = iota // it is off by no more than it says
	About                // nothing tells by how much it is off
	Lower                // the truth is so much or more, so late or later
	Upper                // so much or less, so early or earlier
	Noticed              // of a moment: others noticed it then, so it was shortly before
	Unknown              // of a length: it may be anything
)

// Moment is a time by the corrected clocks.
type Moment struct {
	At    corrected.Time
	Off   int64 // microseconds
	Bound Bound
}

// Length is a duration in microseconds.
type Length struct {
	US, Off int64
	Bound   Bound
}

// Count is how often something was, or how many there were.
type Count struct {
	N     int
	Bound Bound
}

// Span is a time in which something held. If it is open the logs show no end, and To is the last moment at which it is known to have held.
type Span struct {
	From, To Moment
	Open     bool
}

// The other values.
type (
	Nodes  []roster.NodeIndex
	Number uint64             // a term, or a number that is a name
	Quote  string             // words of a log, or of the checker
	Flag   bool               // chooses between two wordings
	Causes []report.CauseKind // any of which fits
	Claims []Claim            // the clauses of a sentence
	List   []Value            // the items of an enumeration
	Brief  struct{ Claim }    // only the first sentence of a claim
)

func (Claim) value()  {}
func (Claims) value() {}
func (Moment) value() {}
func (Length) value() {}
func (Count) value()  {}
func (Nodes) value()  {}
func (Number) value() {}
func (Quote) value()  {}
func (Flag) value()   {}
func (Causes) value() {}
func (List) value()   {}

// If returns a value if a condition holds, and else none.
func If(holds bool, v Value) Value {
	if holds {
		return v
	}
	return nil
}

// At returns the moment of a line.
func At(at corrected.Time) Moment { return Moment{At: at} }

// Exactly returns a length that a line states, or that lies between two lines.
func Exactly(us int64) Length { return Length{US: us} }

// AtLeast returns a lower bound of a length.
func AtLeast(us int64) Length { return Length{US: us, Bound: Lower} }

// AtMost returns an upper bound of a length.
func AtMost(us int64) Length { return Length{US: us, Bound: Upper} }

// Counted returns an exact count.
func Counted(n int) Count { return Count{N: n} }

// Between returns the time between two lines.
func Between(from, to corrected.Time) Span { return Span{From: At(from), To: At(max(from, to))} }

// Unended returns a time whose end the logs do not show.
func Unended(from Moment, last corrected.Time) Span {
	return Span{From: from, To: Moment{At: max(from.At, last), Bound: Lower}, Open: true}
}

// Length returns how long it lasted, with the doubt of both ends.
func (s Span) Length() Length {
	l := Length{US: s.To.At.Sub(s.From.At), Off: s.From.Off + s.To.Off}
	switch longer, shorter := s.From.Bound == Upper || s.From.Bound == Noticed || s.To.Bound == Lower, s.From.Bound == Lower || s.To.Bound == Upper; {
	case longer && shorter:
		l.Bound = Unknown
	case longer:
		l.Bound = Lower
	case shorter:
		l.Bound = Upper
	case s.From.Bound == About || s.To.Bound == About:
		l.Bound = About
	}
	return l
}

// Overlaps reports whether the span shares a moment with a time.
func (s Span) Overlaps(from, to corrected.Time) bool { return s.From.At <= to && from <= s.To.At }
