package logfile

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/jsonscan"
)

// Message returns the text of a log record without its header, shortened for display. It also reports whether the
// record's level is error or above.
func Message(record string) (message string, isError bool) {
	message, isError = WholeMessage(record)
	return format.ClipError(message), isError
}

// WholeMessage is like Message, but does not shorten the text, which makes it much faster.
func WholeMessage(record string) (message string, isError bool) {
	const longestHeader = 700 // This many bytes leave room for a prefix, such as the journal's, before the header.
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
	exception, _, _ := strings.Cut(more, "\n")
	if isError && strings.Contains(exception, ": ") && !hasOwnTime(exception) {
		message += ": " + strings.TrimSpace(exception)
	}
	return message, isError
}

// isJSONRecord reports whether s begins like a JSON record from zap (etcd's logger) or hclog (HashiCorp's logger).
func isJSONRecord(s string) bool {
	return strings.HasPrefix(s, `{"level":`) || strings.HasPrefix(s, `{"@`)
}

// hasOwnTime reports whether a line has a time of day near its start. Such a line comes from another program, and does
// not continue the record above it.
func hasOwnTime(line string) bool { return timeOfDay.MatchString(line[:min(len(line), 40)]) }

// headerEnd returns the offset in a log line at which the header ends and the message begins. It returns 0 if the line
// has no known header.
func headerEnd(head string) (end int) {
	if at := sourceLocation.FindStringIndex(head); at != nil {
		head, end = head[:at[1]], at[1]
	}
	at := bracketedLevel.FindStringIndex(head)
	// A level such as [WARN] ends the header only if it directly follows the timestamp.
	if at != nil && at[0] > 0 && strings.Contains("0123456789Z", head[at[0]-1:at[0]]) {
		end = at[1]
	}
	if end > 0 {
		return end
	}
	for _, header := range []*regexp.Regexp{clouderaHeader, separator, journalPrefix} {
		if at := header.FindStringIndex(head); at != nil {
			return at[1]
		}
	}
	return 0
}

// withoutReplica removes the replica's prefix, such as "T 3af3… P ade1… [term 2 LEADER]: ", from a Kudu message.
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

// These expressions find the end of a line's header. Most headers end with a source location, and others with the log
// level. One combined expression would be slower, because it would have no literal prefix to search for.
var (
	sourceLocation = regexp.MustCompile(`\.(?:cc|h|go|java):\d+(?:\] | - |\t)`)
	clouderaHeader = regexp.MustCompile(`^.{0,24} [AP]M\s+[A-Z]+\s+\S+:\d+\s*`)
	// separator matches the "|" or "-" that ends a header in capnslog, in docker compose, and in logback without source
	// locations. It is tried late, because a message may contain the same characters.
	separator      = regexp.MustCompile(`\d [A-Z] \| |^\S+ +\| |:\d\d,\d{3} +(?:\S+ )?- `)
	journalPrefix  = regexp.MustCompile(`^.{0,120}?\[\d+\]: |^\w{3} +\d+ [\d:]{8} \S+ [\w.-]+: `)
	bracketedLevel = regexp.MustCompile(` \[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR|FATAL) ?\] +`)
)

func isErrorLevel(word string) bool {
	glog := len(word) >= 5 && strings.Trim(word[1:], "0123456789") == ""
	if glog {
		return word[0] == 'E' || word[0] == 'F'
	}
	return slices.Contains([]string{"error", "fatal", "panic", "e", "c", "[err]", "[error]"}, strings.ToLower(word))
}
