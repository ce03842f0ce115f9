package quote

import (
	"encoding/json"
	"fmt"

	"tabletop/engine/trace"
)

// The fields of a client history's line that say what was asked, and how that ended.
var (
	asked    = []string{"node", "what", "key", "val"}
	answered = []string{"result", "error", "err"}
)

// Operation returns the phrases of a line of a client history. Of one in JSON these are the request and its outcome.
func Operation(line string) []trace.Phrase {
	var fields map[string]any
	if json.Unmarshal([]byte(line), &fields) != nil {
		return Excerpt(line)
	}
	if fields["kind"] == "op" { // only that form has the verb in a field of its own
		fields["what"] = fields["op"]
	}
	request, outcome := joined(fields, asked), joined(fields, answered)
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

// joined writes those of some fields that have a value, as the line has them.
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
