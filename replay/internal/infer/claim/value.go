package claim

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// Value is something that can fill a placeholder in a claim's sentence. Plain integers are deliberately not Values, so
// that every duration and count must say how exact it is.
type Value interface{ value() }

// Bound says how a reported time, duration or count relates to the true value.
type Bound uint8

// A figure can be exact, approximate, or a limit on one side of the true value.
const (
	Exact   Bound = iota // The figure is accurate to within its stated error, Off.
	About                // The figure is an estimate with an unknown error.
	Lower                // The true value is at least this large, or at least this late.
	Upper                // The true value is at most this large, or at most this late.
	Noticed              // Other nodes noticed the event at this time, so it happened shortly before.
	Unknown              // The true duration may be either longer or shorter, by any amount.
)

// Moment is a point in corrected time, together with its uncertainty.
type Moment struct {
	At    corrected.Time
	Off   int64 // Off is the maximum error of At, in microseconds.
	Bound Bound
}

// Length is a duration with an uncertainty. The field US is the duration and the field Off is its maximum error, both
// in microseconds.
type Length struct {
	US, Off int64
	Bound   Bound
}

// Count is a number of things or events, which may be only a bound on the true number.
type Count struct {
	N     int
	Bound Bound
}

// Span is an interval in which a claim was true. If Open is set, the logs show no end, and To is the last time at which
// the claim is known to have been true.
type Span struct {
	From, To Moment
	Open     bool
}

// Unlike times, durations and counts, these types of Value need no qualifier such as "about" or "at least".
type (
	Nodes  []roster.NodeIndex
	Number uint64             // Number is an identifier, such as a Raft term, as opposed to a count.
	Quote  string             // Quote is text that is taken verbatim from a log or from package check.
	Flag   bool               // Flag chooses between two wordings in a sentence pattern.
	Causes []report.CauseKind // Causes lists alternative causes, each of which fits the evidence.
	Claims []Claim            // Claims is worded as consecutive clauses of one sentence.
	List   []Value            // List is worded as an enumeration of its items.
	Brief  struct{ Claim }    // Brief is worded as only the first sentence of its claim.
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

// If returns the value if the condition is true. Otherwise it returns nil, which leaves the value out of the claim.
func If(holds bool, v Value) Value {
	if holds {
		return v
	}
	return nil
}

// At returns an exactly known Moment, such as the time of a log line.
func At(at corrected.Time) Moment { return Moment{At: at} }

// Exactly returns an exactly known duration, such as one that a log line states.
func Exactly(us int64) Length { return Length{US: us} }

// AtLeast returns a duration that is known to be at least the given number of microseconds.
func AtLeast(us int64) Length { return Length{US: us, Bound: Lower} }

// AtMost returns a duration that is known to be at most the given number of microseconds.
func AtMost(us int64) Length { return Length{US: us, Bound: Upper} }

// Counted returns an exact count.
func Counted(n int) Count { return Count{N: n} }

// Between returns the interval between two exactly known times. If the end precedes the start, the interval has no
// length.
func Between(from, to corrected.Time) Span { return Span{From: At(from), To: At(max(from, to))} }

// Unended returns an interval whose end the logs do not show, but which lasted at least until the given last time.
func Unended(from Moment, last corrected.Time) Span {
	return Span{From: from, To: Moment{At: max(from.At, last), Bound: Lower}, Open: true}
}

// Length returns the duration of the span, combining the uncertainties of its start and its end.
func (s Span) Length() Length {
	l := Length{US: s.To.At.Sub(s.From.At), Off: s.From.Off + s.To.Off}
	mayBeLonger := s.From.Bound == Upper || s.From.Bound == Noticed || s.To.Bound == Lower
	mayBeShorter := s.From.Bound == Lower || s.To.Bound == Upper
	switch {
	case mayBeLonger && mayBeShorter:
		l.Bound = Unknown
	case mayBeLonger:
		l.Bound = Lower
	case mayBeShorter && s.From.Bound != About:
		l.Bound = Upper
	case s.From.Bound == About || s.To.Bound == About:
		l.Bound = About
	}
	return l
}

// Overlaps reports whether the span has any time in common with [from, to].
func (s Span) Overlaps(from, to corrected.Time) bool { return s.From.At <= to && from <= s.To.At }
