package loglines

import (
	"regexp"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/wording"
)

// longestExcerpt is the maximum length of an excerpt in bytes, not counting ellipses. This much fits on one line of
// the page.
const longestExcerpt = 100

const ellipsis = "…"

// excerpt shortens a message and splits it into plain and highlighted phrases. It omits text that is far from the
// highlighted ones.
func excerpt(message string) []trace.Phrase {
	message = strings.Join(strings.Fields(trace.Visible(longID.ReplaceAllString(message, "$1"+ellipsis))), " ")
	marks := wording.Highlights(message)
	marks = fitting(marks)
	var phrases []trace.Phrase
	add := func(text string, isDeciding bool) {
		if text != "" {
			phrases = append(phrases, trace.Phrase{Text: text, Deciding: isDeciding})
		}
	}
	if len(marks) == 0 && !strings.ContainsAny(message[:min(len(message), longestExcerpt)], betweenWords) && len(message) > longestExcerpt {
		return []trace.Phrase{{Text: strings.ToValidUTF8(message[:longestExcerpt], "") + ellipsis}}
	}
	gaps := gapsBetween(message, marks)
	for i, room := range shares(gaps, longestExcerpt-length(marks)) {
		add(shortened(gaps[i], room, i == 0 && len(marks) > 0, i == len(marks) && len(marks) > 0), false)
		if i < len(marks) {
			add(message[marks[i][0]:marks[i][1]], true)
		}
	}
	return phrases
}

// longID matches a 32-digit hexadecimal id, such as that of a tablet. The first four digits are enough for a reader to
// distinguish ids.
var longID = regexp.MustCompile(`\b([0-9a-f]{4})[0-9a-f]{28}\b`)

// fitting keeps up to three highlighted ranges, or fewer if they would leave too little room for the surrounding words.
func fitting(marks [][]int) [][]int {
	const most = 3
	for n := range marks {
		if n == most || length(marks[:n+1]) > longestExcerpt*3/4 {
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

// gapsBetween returns the text before each highlighted range, followed by the text after the last range.
func gapsBetween(message string, marks [][]int) (gaps []string) {
	from := 0
	for _, m := range marks {
		gaps, from = append(gaps, message[from:m[0]]), m[1]
	}
	return append(gaps, message[from:])
}

// shares divides maxBytes among the texts, and returns how many bytes each may keep. Short texts get all that they need,
// and long texts share the rest equally.
func shares(texts []string, maxBytes int) []int {
	order := make([]int, len(texts))
	for i := range order {
		order[i] = i
	}
	sorting.SortStableFunc(order, func(a, b int) int { return len(texts[a]) - len(texts[b]) })
	all := make([]int, len(texts))
	for n, i := range order {
		all[i] = min(len(texts[i]), maxBytes/(len(texts)-n))
		maxBytes -= all[i]
	}
	return all
}

// shortened cuts a piece of a message that is not highlighted to about maxBytes, keeping the words next to the
// highlights. So the message's first piece keeps its end, the last piece keeps its start, and any other piece keeps
// both. A message without highlights counts as a first piece, since a chain of errors ends with its root cause.
func shortened(text string, maxBytes int, isFirst, isLast bool) string {
	switch {
	case len(text) <= maxBytes+len(ellipsis):
		return text
	case isFirst:
		return ellipsis + " " + tail(text, maxBytes)
	case isLast:
		return head(text, maxBytes) + " " + ellipsis
	}
	end := tail(text, maxBytes-len(head(text, maxBytes/2)))
	return head(text, maxBytes-len(end)) + " " + ellipsis + " " + end
}

// head returns the whole words at the start of a text, up to maxBytes long.
func head(text string, maxBytes int) string {
	return text[:max(0, strings.LastIndexAny(text[:maxBytes+1], betweenWords))]
}

// tail returns the whole words at the end of a text, up to maxBytes long.
func tail(text string, maxBytes int) string {
	text = text[len(text)-maxBytes-1:]
	if i := strings.IndexAny(text, betweenWords); i >= 0 {
		return text[i+1:]
	}
	return ""
}

// betweenWords has the characters at which a text may be cut. JSON has no blanks between its fields.
const betweenWords = " ,"
