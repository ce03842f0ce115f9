// Package format shortens and formats text from logs for use in trace events and reports.
package format

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/replay/text"
)

// Number formats v in decimal.
func Number(v uint64) string { return strconv.FormatUint(v, 10) }

// Clip truncates text from a log so that it fits on one line of a report.
func Clip(s string) string {
	const most = 160
	s = strings.TrimSpace(s)
	if len(s) <= most {
		return s
	}
	return strings.ToValidUTF8(s[:most], "") + "…"
}

// ClipError shortens an error message for display. Instead of cutting off the end as Clip does, it drops IDs and data
// dumps, so that the error's cause is kept.
func ClipError(s string) string {
	return string(text.Shorten([]byte(strings.TrimSpace(s)), text.MaxReason))
}

// TabletID abbreviates a Kudu tablet's ID to the four characters that the picture of the cluster shows.
func TabletID(tablet string) string { return tablet[:min(len(tablet), 4)] }

// MidSentence makes the first letter of s lower case, so that s can be used in the middle of a sentence.
func MidSentence(s string) string {
	first, size := utf8.DecodeRuneInString(s)
	if size == 0 {
		return s
	}
	return string(unicode.ToLower(first)) + s[size:]
}
