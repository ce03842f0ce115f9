// Package corrected defines the type for times that have been corrected for clock offsets, and so can be compared
// across nodes. Durations, and raw timestamps by a node's own clock, are plain int64 microseconds.
// align.Clocks.Corrected converts a raw timestamp to a Time.
package corrected

// Time is a time in microseconds since 1970, by the reference clock to which a cluster's clocks were aligned.
type Time int64

// Add returns t plus the given number of microseconds.
func (t Time) Add(us int64) Time { return t + Time(us) }

// Sub returns t minus u, in microseconds.
func (t Time) Sub(u Time) int64 { return int64(t - u) }

// Span is the interval between two corrected times.
type Span struct{ From, To Time }
