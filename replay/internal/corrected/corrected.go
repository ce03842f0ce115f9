// Package corrected has the type of times that can be compared across nodes. A raw stamp, by one node's own clock, and a duration are
// plain microseconds, as package text gives them; align.Clocks.Corrected turns a stamp into a Time.
package corrected

// Time is microseconds since 1970 by the reference clock of a cluster.
type Time int64

// Add returns the time so many microseconds later.
func (t Time) Add(us int64) Time { return t + Time(us) }

// Sub returns how many microseconds t lies behind u.
func (t Time) Sub(u Time) int64 { return int64(t - u) }

// Span lies between two times.
type Span struct{ From, To Time }
