package unusual

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/format"
)

// Message returns a record without its header, and whether its level is error or above.
func Message(record string) (message string, isError bool) {
	const longestHeader = 700 // with a prefix
	record, more, _ := strings.Cut(record, "\n")
	if at := max(strings.Index(record, `{"level":`), strings.Index(record, `{"@`)); at >= 0 {
		var fields struct {
			Level, Msg, Error string
			AtLevel           string `json:"@level"`
			AtMessage         string `json:"@message"`
		}
		if json.NewDecoder(strings.NewReader(record[at:])).Decode(&fields) == nil {
			return format.ClipError(strings.TrimSuffix(fields.Msg+fields.AtMessage+": "+fields.Error, ": ")), isErrorLevel(fields.Level + fields.AtLevel)
		}
	}
	head, end := record[:min(len(record), longestHeader)], 0
	if at := sourcePlace.FindStringIndex(head); at != nil {
		end = at[1]
	}
	for _, mark := range []string{" | ", " - "} { // of capnslog, and of logback without the source
		if at := strings.Index(head, mark); end == 0 && at >= 0 {
			end = at + len(mark)
		}
	}
	message, isError = replicaPrefix.ReplaceAllString(record[end:], ""), slices.ContainsFunc(strings.Fields(record[:end]), isErrorLevel)
	if exception, _, _ := strings.Cut(more, "\n"); isError && strings.Contains(exception, ": ") {
		message += ": " + strings.TrimSpace(exception)
	}
	return format.ClipError(message), isError
}

var replicaPrefix = regexp.MustCompile(`^(?:T [0-9a-f]{32} )?P [0-9a-f]{32}[^:]*: `)

// sourcePlace is the place in the program that most headers end with, or else the level in brackets behind a time.
var sourcePlace = regexp.MustCompile(`\.(?:cc|h|go|java):\d+(?:\] | - |\t)|[\dZ] \[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR) ?\] +`)

func isErrorLevel(word string) bool {
	glog := len(word) >= 5 && strings.Trim(word[1:], "0123456789") == ""
	return slices.Contains([]string{"error", "fatal", "panic", "e", "c", "[err]", "[error]"}, strings.ToLower(word)) || glog && (word[0] == 'E' || word[0] == 'F')
}
