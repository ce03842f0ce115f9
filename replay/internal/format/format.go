// Package format writes numbers, durations and cut lines for the texts of events and findings.
package format

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// Number writes a number.
func Number(v uint64) string { return strconv.FormatUint(v, 10) }

// Clip cuts what a log says to a length that can be shown in one line.
func Clip(s string) string {
	const most = 160
	s = strings.TrimSpace(s)
	if len(s) <= most {
		return s
	}
	return strings.ToValidUTF8(s[:most], "") + "…"
}

// ClipError is Clip for an error, whose reason stands at its end: it leaves out the middle.
func ClipError(s string) string {
	const most = 200
	return string(text.WithoutMiddle([]byte(strings.TrimSpace(s)), most))
}

// TabletID is as much of a tablet's id as the stage has.
func TabletID(tablet string) string { return tablet[:min(len(tablet), 4)] }

// Duration writes how long something lasted.
func Duration(us int64) string { return trace.Duration(trace.Time(max(0, us))) }

// BoundedDuration writes how long something lasted that is known up to a half-width.
func BoundedDuration(length, bound int64) string {
	if length <= bound {
		return "at most " + Duration(length+bound)
	}
	if bound < 1000 { // the unit of the stamps
		return Duration(length)
	}
	return Duration(length) + " (" + HalfWidth(bound) + ")"
}

// HalfWidth writes a half-width.
func HalfWidth(bound int64) string { return "± " + Duration(bound) }

// List joins words as people do, "A, B and C", and counts those beyond the first few.
func List(words []string, conjunction string) string {
	const most = 20
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	if n := len(words) - most; n > 1 {
		return strings.Join(words[:most], ", ") + " " + conjunction + " " + strconv.Itoa(n) + " others"
	}
	return strings.Join(words[:len(words)-1], ", ") + " " + conjunction + " " + words[len(words)-1]
}
