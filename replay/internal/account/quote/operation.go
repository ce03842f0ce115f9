package quote

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/wording"
)

// Operation returns an excerpt of one line of a client history. Of a JSON line, it keeps the fields of the request and
// highlights the outcome.
func Operation(line string) (phrases []trace.Phrase) {
	line = trace.Visible(line)
	request, outcome := wording.OperationFields(line)
	if outcome == nil {
		return Excerpt(line)
	}

	kept := append(request, outcome)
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
