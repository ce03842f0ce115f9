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

// Quote returns what a reader needs of a line, counted from 0, to check a sentence: the time of day as it stands there,
// and the words without the header. Both are empty if the line cannot be read.
func (l *Log) Quote(line int) (stamp, words string) {
	const longest = 240
	record := l.Record(line)
	first, _, _ := strings.Cut(record, "\n")
	if l.Dialect == nil { // a history has no header
		return "", string(text.WithoutMiddle([]byte(strings.TrimSpace(first)), longest))
	}
	words, _ = Message(record)
	if at := strings.Index(first, `{"`); at >= 0 && isJSONRecord(first[at:]) {
		words = words + string(text.Shorten([]byte(otherFields(first[at:])), longest))
	}
	return timeOfDay.FindString(first), words
}

// QuoteWarning returns the message of the warning in a line, counted from 0, with the error that it passes on.
// Lines of one template can differ in all that matters, so the text of one never stands for another.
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

// standardHeader is that of Go's own logger, by which older versions of raft write.
var standardHeader = regexp.MustCompile(`^raft\d{4}/\d\d/\d\d \d\d:\d\d:\d\d [A-Z]+: `)

// Words is Quote for a record that was read already, without a limit on the length.
func Words(record string) (stamp, words string) {
	first, _, _ := strings.Cut(record, "\n")
	words, _ = WholeMessage(record)
	words = standardHeader.ReplaceAllString(words, "")
	if at := strings.Index(first, `{"`); at >= 0 && isJSONRecord(first[at:]) {
		words += otherFields(first[at:])
	}
	return timeOfDay.FindString(first), words
}

// unquoted are the fields of a record in JSON that Message has, or that belong to the header.
var unquoted = []string{
	"level", "ts", "caller", "logger", "msg", "error", "stacktrace", "local-member-id",
	"@level", "@timestamp", "@caller", "@module", "@message",
}

// otherFields writes the other fields of a record as " key=value", as far as it can be read.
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
