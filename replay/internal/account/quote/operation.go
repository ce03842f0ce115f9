package quote

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/trace"
)

const jsonValue = `": ?("(\\.|[^"\\])+"|\[[^\]]*\]|true|false|-?[0-9.]+)`

// These match the JSON fields in a client history that describe a request and its outcome.
var (
	requestField = regexp.MustCompile(`"(node|what|key|val)` + jsonValue + `|"op": ?"(get|put|create|delete)"`)
	outcomeField = regexp.MustCompile(`"(result|error|err)` + jsonValue)
	successField = regexp.MustCompile(`"ok` + jsonValue)
)

// Operation returns an excerpt of one line of a client history. Of a JSON line, it keeps the fields of the request and
// highlights the outcome.
func Operation(line string) (phrases []trace.Phrase) {
	line = trace.Visible(line)
	outcome := outcomeField.FindStringIndex(line)
	if outcome == nil {
		outcome = successField.FindStringIndex(line)
	}
	if outcome == nil {
		return Excerpt(line)
	}

	const mostRequestFields = 3
	kept := append(requestField.FindAllStringIndex(line, mostRequestFields), outcome)
	slices.SortFunc(kept, slices.Compare)
	var fields []string
	for _, field := range kept {
		fields = append(fields, line[field[0]:field[1]])
	}
	for i, room := range shares(fields, Longest-len(fields)*len(ellipsis)) {
		if i > 0 && !strings.HasSuffix(phrases[len(phrases)-1].Text, ellipsis) {
			phrases = append(phrases, trace.Phrase{Text: " " + ellipsis + " "})
		}
		phrases = append(phrases, trace.Phrase{Text: shortened(fields[i], room, false, true), Deciding: kept[i][0] == outcome[0]})
	}
	return phrases
}
