package quote

import (
	"encoding/json"
	"fmt"

	"tabletop/engine/trace"
)

// These are the JSON fields in a client history that describe a request and its outcome.
var (
	requestFields = []string{"node", "what", "key", "val"}
	outcomeFields = []string{"result", "error", "err"}
)

// Operation returns an excerpt of one line of a client history. For a JSON line, it shows the request and highlights
// the outcome.
func Operation(line string) []trace.Phrase {
	var fields map[string]any
	if json.Unmarshal([]byte(line), &fields) != nil {
		return Excerpt(line)
	}
	// In the history format for etcd, which has "kind":"op", the verb is in the field "op" instead of "what".
	if fields["kind"] == "op" {
		fields["what"] = fields["op"]
	}
	request, outcome := joined(fields, requestFields), joined(fields, outcomeFields)
	if outcome == "" {
		outcome = joined(fields, []string{"ok"})
	}
	if request == "" || outcome == "" {
		return Excerpt(line)
	}
	return []trace.Phrase{
		{Text: shortened(request, Longest/3, false, false) + " "},
		{Text: shortened(outcome, 2*Longest/3, false, true), Deciding: true},
	}
}

// joined formats the named fields as name=value pairs, and skips empty fields.
func joined(fields map[string]any, names []string) (text string) {
	for _, name := range names {
		if value := fields[name]; value != nil && value != "" {
			if text != "" {
				text += " "
			}
			text += trace.Visible(fmt.Sprintf("%s=%v", name, value))
		}
	}
	return text
}
