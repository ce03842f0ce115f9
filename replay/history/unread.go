package history

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"
)

// Unread is what is known of a line that may be an operation but could not be read as one.
type Unread struct {
	// Text is the operation, empty if that is not known either.
	Text string
	// At is when it was called if Timed is set, and otherwise the time of the line before.
	At    int64
	Timed bool
	Line  int // from 1
}

// unread keeps what can be trusted of a faulty line, so that it casts no doubt on other keys or on earlier answers. It returns
// false for a line that is sound, or is plainly no operation.
func (l *reading) unread(before int64) (Unread, bool) {
	kind, op := l.loose("kind"), l.loose("op")
	other := kind != "" && kind != "op" || kind == "" && op != "" && op != "client" && l.has("time")
	if incomplete := l.mark != nil && l.mark.Incomplete; !incomplete && (l.wrong == nil || other) {
		return Unread{}, false
	}
	u := Unread{At: before, Line: l.line}
	again := reading{fields: l.fields} // l holds only its first fault, which may not be about the times
	var call, until int64
	if kind == "op" {
		until = again.stamp("ts")
		call = until - again.span("t_ms") + again.span("start_ms")
		if op != "" && l.has("key") {
			u.Text = op + " " + escape(l.value("key"))
		}
	} else {
		call = again.stamp("begin")
		if until = call; l.has("time") {
			until = again.stamp("time")
		}
		if words := strings.Fields(l.loose("what")); len(words) > 0 {
			u.Text = l.operationText(words)
		}
	}
	if again.wrong == nil && call <= until {
		u.At, u.Timed = call, true
	}
	return u, true
}

// fieldsBeforeCut returns the whole fields of an object that breaks off, as the last line of a killed client does. A line that
// is broken in another way yields none: it may be parts of two.
func fieldsBeforeCut(line []byte) map[string]json.RawMessage {
	if err := json.NewDecoder(bytes.NewReader(line)).Decode(new(json.RawMessage)); !errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	in := json.NewDecoder(bytes.NewReader(line))
	if first, _ := in.Token(); first != json.Delim('{') {
		return nil
	}
	fields := map[string]json.RawMessage{}
	for {
		token, _ := in.Token() // nil on an error
		name, ok := token.(string)
		var value json.RawMessage
		if !ok || in.Decode(&value) != nil || in.InputOffset() == int64(len(line)) { // a number at the end may lack digits
			return fields
		}
		fields[name] = value
	}
}
