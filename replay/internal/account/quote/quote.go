// Package quote cuts a log line's message to what a reader needs: it puts the names of nodes in place of their ids and
// addresses, marks the words that decide, and leaves out what lies far from those.
package quote

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/wording"
)

// Longest is how many bytes an excerpt has at most, without the signs for what is left out. That is one line on the page.
const Longest = 100

const ellipsis = "…"

// Excerpt returns the phrases of a message, which has the names of its nodes already.
func Excerpt(message string) []trace.Phrase {
	message = strings.Join(strings.Fields(trace.Visible(longID.ReplaceAllString(message, "$1"+ellipsis))), " ")
	marks := wording.Highlights(message)
	marks = fitting(marks)
	var phrases []trace.Phrase
	add := func(text string, isDeciding bool) {
		if text != "" {
			phrases = append(phrases, trace.Phrase{Text: text, Deciding: isDeciding})
		}
	}
	gaps := gapsBetween(message, marks)
	for i, room := range shares(gaps, Longest-length(marks)) {
		add(shortened(gaps[i], room, i == 0 && len(marks) > 0, i == len(marks) && len(marks) > 0), false)
		if i < len(marks) {
			add(message[marks[i][0]:marks[i][1]], true)
		}
	}
	return phrases
}

// longID is the id of a tablet or a table, or a ballot. Its beginning is enough to tell it from another.
var longID = regexp.MustCompile(`\b([0-9a-f]{4})[0-9a-f]{28}\b`)

// fitting returns the first few marks, as far as they leave room for the words around them.
func fitting(marks [][]int) [][]int {
	const most = 3
	for n := range marks {
		if n == most || length(marks[:n+1]) > Longest*3/4 {
			return marks[:n]
		}
	}
	return marks
}

func length(marks [][]int) (sum int) {
	for _, m := range marks {
		sum += m[1] - m[0]
	}
	return sum
}

// gapsBetween returns the text before each mark, and that after the last.
func gapsBetween(message string, marks [][]int) (gaps []string) {
	from := 0
	for _, m := range marks {
		gaps, from = append(gaps, message[from:m[0]]), m[1]
	}
	return append(gaps, message[from:])
}

// shares divides some room among texts. The short ones stay whole, and the long ones get equal parts of the rest.
func shares(texts []string, room int) []int {
	order := make([]int, len(texts))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return len(texts[a]) - len(texts[b]) })
	all := make([]int, len(texts))
	for n, i := range order {
		all[i] = min(len(texts[i]), room/(len(texts)-n))
		room -= all[i]
	}
	return all
}

// shortened cuts a text to some room, and keeps what stands next to a mark: its end if it is first, its beginning if it
// is last, and else both. Without any mark that keeps the reason, which stands at the end of a chain of errors.
func shortened(text string, room int, first, last bool) string {
	switch {
	case len(text) <= room+len(ellipsis):
		return text
	case first:
		return ellipsis + " " + tail(text, room)
	case last:
		return head(text, room) + " " + ellipsis
	}
	return head(text, room/2) + " " + ellipsis + " " + tail(text, room/2)
}

// head returns the beginning of a text, in whole words unless one fills most of the room.
func head(text string, room int) string {
	for room > 0 && !utf8.RuneStart(text[room]) {
		room--
	}
	if blank := strings.LastIndexByte(text[:room+1], ' '); blank >= room/3 {
		room = blank
	}
	return text[:room]
}

// tail is head for the end.
func tail(text string, room int) string {
	from := len(text) - room
	for from < len(text) && !utf8.RuneStart(text[from]) {
		from++
	}
	if blank := strings.IndexByte(text[from-1:], ' '); blank >= 0 && blank <= 2*room/3 {
		from += blank
	}
	return text[from:]
}
