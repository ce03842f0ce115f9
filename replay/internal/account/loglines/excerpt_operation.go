package loglines

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/wording"
)

// excerptOfOperation returns an excerpt of one line of a client history. Of a JSON line, it keeps the fields of the
// request and highlights the outcome.
func excerptOfOperation(line string) (phrases []trace.Phrase) {
	line = trace.Visible(line)
	request, outcome := wording.OperationFields(line)
	if outcome == nil {
		return excerpt(line)
	}

	kept := append(request, outcome)
	sorting.SortFunc(kept, slices.Compare)
	var fields []string
	for _, field := range kept {
		fields = append(fields, line[field[0]:field[1]])
	}
	for i, room := range shares(fields, longestExcerpt-len(fields)*len(ellipsis)) {
		if i > 0 && !strings.HasSuffix(phrases[len(phrases)-1].Text, ellipsis) {
			phrases = append(phrases, trace.Phrase{Text: " " + ellipsis + " "})
		}
		phrases = append(phrases, trace.Phrase{Text: shortened(fields[i], room, false, true), Deciding: kept[i][0] == outcome[0]})
	}
	return phrases
}
