package logfile

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/jsonscan"
)

// Message returns a record without its header, and whether its level is error or above.
func Message(record string) (message string, isError bool) {
	message, isError = WholeMessage(record)
	return format.ClipError(message), isError
}

// WholeMessage is Message without shortening, which takes most of its time.
func WholeMessage(record string) (message string, isError bool) {
	const longestHeader = 700 // with a prefix
	record, more, _ := strings.Cut(record, "\n")
	head := record[:min(len(record), longestHeader)]
	if at := strings.Index(head, `{"`); at >= 0 && isJSONRecord(record[at:]) {
		object := []byte(record[at:])
		field := func(name string) string { return string(jsonscan.Field(object, name)) }
		message = strings.TrimSuffix(field("msg")+field("@message")+": "+field("error"), ": ")
		return message, isErrorLevel(field("level") + field("@level"))
	}
	end := headerEnd(head)
	message, isError = withoutReplica(record[end:]), slices.ContainsFunc(strings.Fields(record[:end]), isErrorLevel)
	if message == "" {
		return strings.TrimSpace(more), isError
	}
	if exception, _, _ := strings.Cut(more, "\n"); isError && strings.Contains(exception, ": ") && !hasOwnTime(exception) {
		message += ": " + strings.TrimSpace(exception)
	}
	return message, isError
}

// isJSONRecord reports whether a text begins as a record of zap or of hclog does.
func isJSONRecord(s string) bool {
	return strings.HasPrefix(s, `{"level":`) || strings.HasPrefix(s, `{"@`)
}

// hasOwnTime tells another program's line from the rest of a record.
func hasOwnTime(line string) bool { return timeOfDay.MatchString(line[:min(len(line), 40)]) }

// headerEnd returns where the message begins in the head of a line, 0 if that has no known header.
func headerEnd(head string) (end int) {
	if at := sourcePlace.FindStringIndex(head); at != nil {
		head, end = head[:at[1]], at[1]
	}
	at := bracketedLevel.FindStringIndex(head)
	if at != nil && at[0] > 0 && strings.Contains("0123456789Z", head[at[0]-1:at[0]]) { // behind a time
		end = at[1]
	}
	if end > 0 {
		return end
	}
	for _, header := range []*regexp.Regexp{managerPlace, separator, journalPrefix} {
		if at := header.FindStringIndex(head); at != nil {
			return at[1]
		}
	}
	return 0
}

// withoutReplica cuts "T 3af3… P ade1… [term 2 LEADER]: " off a message of Kudu.
func withoutReplica(message string) string {
	const tagged = len("P ") + 32
	prefix, rest, found := strings.Cut(message, ": ")
	if strings.HasPrefix(prefix, "T ") && len(prefix) > tagged {
		prefix = prefix[tagged+1:]
	}
	if found && strings.HasPrefix(prefix, "P ") && len(prefix) >= tagged && !strings.Contains(prefix[2:tagged], " ") {
		return rest
	}
	return message
}

// Most headers end with a place in the program, others with their level. One expression for both would have no literal to search for.
var (
	sourcePlace  = regexp.MustCompile(`\.(?:cc|h|go|java):\d+(?:\] | - |\t)`)
	managerPlace = regexp.MustCompile(`^.{0,24} [AP]M\s+[A-Z]+\s+\S+:\d+\s*`)
	// separator is that of capnslog, of docker compose, or of logback without the source. A message may have one too.
	separator      = regexp.MustCompile(`\d [A-Z] \| |^\S+ +\| |:\d\d,\d{3} +(?:\S+ )?- `)
	journalPrefix  = regexp.MustCompile(`^.{0,120}?\[\d+\]: |^\w{3} +\d+ [\d:]{8} \S+ [\w.-]+: `)
	bracketedLevel = regexp.MustCompile(` \[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR|FATAL) ?\] +`)
)

func isErrorLevel(word string) bool {
	glog := len(word) >= 5 && strings.Trim(word[1:], "0123456789") == ""
	return slices.Contains([]string{"error", "fatal", "panic", "e", "c", "[err]", "[error]"}, strings.ToLower(word)) || glog && (word[0] == 'E' || word[0] == 'F')
}
