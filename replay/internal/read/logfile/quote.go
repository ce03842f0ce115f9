package logfile

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/text"
)

var timeOfDay = regexp.MustCompile(`\d\d:\d\d:\d\d(?:[.,]\d{1,6})?`)

// Quote returns a log line for quoting in a report: its time of day exactly as written, and its message without the
// header. Lines are counted from 0. Both results are empty if the line cannot be read.
func (l *Log) Quote(line int) (stamp, words string) {
	const longest = 240
	record := l.Record(line)
	first, _, _ := strings.Cut(record, "\n")
	if l.Dialect == nil { // The lines of a client history have no header to remove.
		return "", string(text.WithoutMiddle([]byte(strings.TrimSpace(first)), longest))
	}
	words, _ = Message(record)
	if at := strings.Index(first, `{"`); at >= 0 && isJSONRecord(first[at:]) {
		words = words + string(text.Shorten([]byte(otherFields(first[at:])), longest))
	}
	return timeOfDay.FindString(first), words
}

// QuoteWarning returns the message of the warning on a line, counted from 0, including any error that it reports. Only
// the first of several similar warnings is kept in memory. The others are read from the file again, because they can
// differ in important details.
func (l *Log) QuoteWarning(line int) string {
	byFirstLine := func(w text.Warning, line int) int { return w.Lines[0] - line }
	if i, kept := slices.BinarySearchFunc(l.Sink.Warnings, line, byFirstLine); kept {
		return l.Sink.Warnings[i].Sample
	}
	record := l.Record(line)
	sink := text.NewSink()
	sink.Brief = true
	l.Dialect.Parse(text.Region{Bytes: []byte(record + "\n"), Own: len(record) + 1, First: true, Last: true}, sink)
	if len(sink.Warnings) > 0 {
		return sink.Warnings[0].Sample
	}
	message, _ := Message(record)
	return message
}

// standardHeader matches the header of Go's standard logger, which older versions of etcd's raft library use.
var standardHeader = regexp.MustCompile(`^raft\d{4}/\d\d/\d\d \d\d:\d\d:\d\d [A-Z]+: `)

// Words returns a log record's time of day and its message without the header. Unlike Quote, it takes the record's text
// and does not shorten the message.
func Words(record string) (stamp, words string) {
	first, _, _ := strings.Cut(record, "\n")
	words, _ = WholeMessage(record)
	words = standardHeader.ReplaceAllString(words, "")
	if at := strings.Index(first, `{"`); at >= 0 && isJSONRecord(first[at:]) {
		words += otherFields(first[at:])
	}
	return timeOfDay.FindString(first), words
}

// unquoted lists the fields of a JSON log record that otherFields skips, because they are metadata or already part of
// the message.
var unquoted = []string{
	"level", "ts", "caller", "logger", "msg", "error", "stacktrace", "local-member-id",
	"@level", "@timestamp", "@caller", "@module", "@message",
}

// otherFields formats the fields of a JSON log record as " key=value", except for those in unquoted. It stops at the
// first syntax error.
func otherFields(object string) string {
	var out strings.Builder
	d := json.NewDecoder(strings.NewReader(object))
	if _, err := d.Token(); err != nil {
		return ""
	}
	for d.More() {
		var value json.RawMessage
		token, err := d.Token()
		if err != nil || d.Decode(&value) != nil {
			break
		}
		if key, _ := token.(string); !slices.Contains(unquoted, key) {
			out.WriteString(" " + key + "=" + string(bytes.Trim(value, `"`)))
		}
	}
	return out.String()
}
