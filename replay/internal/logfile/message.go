package logfile

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/format"
	"tabletop/replay/internal/jsonscan"
)

// Message returns a record without its header, and whether its level is error or above.
func Message(record string) (message string, isError bool) {
	message, isError = wholeMessage(record)
	return format.ClipError(message), isError
}

func wholeMessage(record string) (message string, isError bool) {
	const longestHeader = 700 // with a prefix
	record, more, _ := strings.Cut(record, "\n")
	head := record[:min(len(record), longestHeader)]
	if at := strings.Index(head, `{"`); at >= 0 && isJSONRecord(record[at:]) {
		object := []byte(record[at:])
		field := func(name string) string { return string(jsonscan.Field(object, name)) }
		message = strings.TrimSuffix(field("msg")+field("@message")+": "+field("error"), ": ")
		return message, isErrorLevel(field("level") + field("@level"))
	}
	end := 0
	if at := sourcePlace.FindStringIndex(head); at != nil {
		head, end = head[:at[1]], at[1]
	}
	if at := bracketedLevel.FindStringIndex(head); at != nil && at[0] > 0 && strings.Contains("0123456789Z", head[at[0]-1:at[0]]) { // behind a time
		end = at[1]
	}
	for _, mark := range []string{" | ", " - "} { // of capnslog, and of logback without the source
		if at := strings.Index(head, mark); end == 0 && at >= 0 {
			end = at + len(mark)
		}
	}
	if at := journalPrefix.FindStringIndex(head); end == 0 && at != nil {
		end = at[1]
	}
	message, isError = replicaPrefix.ReplaceAllString(record[end:], ""), slices.ContainsFunc(strings.Fields(record[:end]), isErrorLevel)
	if exception, _, _ := strings.Cut(more, "\n"); isError && strings.Contains(exception, ": ") {
		message += ": " + strings.TrimSpace(exception)
	}
	return message, isError
}

// isJSONRecord reports whether a text begins as a record of zap or of hclog does.
func isJSONRecord(s string) bool {
	return strings.HasPrefix(s, `{"level":`) || strings.HasPrefix(s, `{"@`)
}

var replicaPrefix = regexp.MustCompile(`^(?:T [0-9a-f]{32} )?P [0-9a-f]{32}[^:]*: `)

// Most headers end with a place in the program, others with their level. One expression for both would have no literal to search for.
var (
	sourcePlace    = regexp.MustCompile(`\.(?:cc|h|go|java):\d+(?:\] | - |\t)`)
	journalPrefix  = regexp.MustCompile(`^.{0,120}?\[\d+\]: `)
	bracketedLevel = regexp.MustCompile(` \[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR) ?\] +`)
)

func isErrorLevel(word string) bool {
	glog := len(word) >= 5 && strings.Trim(word[1:], "0123456789") == ""
	return slices.Contains([]string{"error", "fatal", "panic", "e", "c", "[err]", "[error]"}, strings.ToLower(word)) || glog && (word[0] == 'E' || word[0] == 'F')
}
