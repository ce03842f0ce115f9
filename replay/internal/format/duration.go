package format

import "tabletop/engine/trace"

// Duration formats a number of microseconds. It writes a negative duration as zero.
func Duration(us int64) string { return trace.Duration(trace.Time(max(0, us))) }

// HalfWidth formats the error bound of a time, as in "± 20 ms".
func HalfWidth(us int64) string { return "± " + Duration(us) }
