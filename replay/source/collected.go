package source

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"tabletop/replay/internal/jsonscan"
)

// place is where a collected line comes from, as the collector names it.
type place struct {
	pod, container, host, program, process []byte
	// journaled is when the journal took the line, in microseconds since 1970: a program may leave it to the journal to note the time.
	journaled []byte
}

// ofCollector finds a line in an object of JSON that a collector of logs has made of it: journalctl -o json, Filebeat and what
// is exported from Elasticsearch, Fluent Bit, or Loki's logcli -o jsonl. It is none without a name of where it comes from, or a
// time of the journal's.
//
//	{"_HOSTNAME":"m1","SYSLOG_IDENTIFIER":"etcd","_PID":"812","MESSAGE":"{\"level\":\"info\",…"}
//	{"kubernetes":{"pod":{"name":"etcd-0"}},"message":"{\"level\":\"info\",…"}
//	{"labels":{"pod":"etcd-0"},"line":"{\"level\":\"info\",…"}
func ofCollector(line []byte) (w wrapping, ok bool) {
	if len(line) == 0 || line[0] != '{' {
		return w, false
	}
	w.escaped, w.output = true, stderr
	w.collect(line, nil, 0)
	return w, w.text != nil && (w.place.pod != nil || w.place.container != nil || w.place.host != nil || w.place.journaled != nil)
}

// collect takes the text and the place from an object, which is the value of the member within of another, and from those in it.
func (w *wrapping) collect(object, within []byte, depth int) {
	const deepest = 8
	f := jsonscan.Object(object)
	for f.Lenient = true; f.Next(); {
		if f.Value[0] == '{' && depth < deepest {
			w.collect(f.Value, f.Key, depth+1)
		}
		if f.Value[0] == '[' && depth < deepest {
			for element := range jsonscan.Objects(f.Value) {
				w.collect(element, f.Key, depth+1)
			}
		}
		if f.Value[0] == '[' && string(f.Key) == "MESSAGE" {
			w.text, w.escaped = journalBytes(f.Value), false
		}
		w.partial(string(f.Key), string(bytes.Trim(f.Value[:min(len(f.Value), 16)], `"`)))
		if f.Value[0] != '"' {
			continue
		}
		value := f.Value[1 : 1+quote(f.Value[1:])]
		switch string(f.Key) {
		case "MESSAGE", "message", "log", "line", "textPayload":
			if depth == 0 || string(within) == "_source" { // "error" has a message too
				w.text = bytes.TrimSuffix(value, []byte(`\n`))
			}
		case "pod", "pod_name":
			w.place.pod = value
		case "host", "hostname", "_HOSTNAME":
			w.place.host = value
		case "SYSLOG_IDENTIFIER":
			w.place.program = value
		case "container_name", "CONTAINER_NAME":
			w.place.container = bytes.TrimPrefix(value, []byte("/"))
		case "__REALTIME_TIMESTAMP":
			w.place.journaled = value
		case "_PID":
			w.place.process = value
		case "name":
			if string(within) == "pod" {
				w.place.pod = value
			} else if string(within) == "host" {
				w.place.host = value
			}
		}
	}
}

// partial takes in the fields by which a record says that its line goes on in the next one.
func (w *wrapping) partial(key, value string) {
	switch key {
	case "logtag", "_p": // Fluent Bit, of a line of Kubernetes
		w.goesOn = value == "P"
	case "_LINE_BREAK": // the journal
		w.goesOn = value == "line-max"
	case "partial_message", "CONTAINER_PARTIAL_MESSAGE": // Docker's drivers for Fluentd and for the journal
		w.goesOn = value == "true" && !w.last
	case "partial_last", "CONTAINER_PARTIAL_LAST":
		w.last = value == "true"
		w.goesOn = !w.last
	}
}

// journalBytes reads [27,91,…], as the journal writes a message with colours or other bytes that are not printed.
func journalBytes(array []byte) []byte {
	var message []byte
	if json.Unmarshal(array, &message) != nil {
		return nil
	}
	return bytes.ReplaceAll(bytes.TrimSuffix(message, []byte{'\n'}), []byte{'\n'}, []byte{' '})
}

// inFront writes a place in front of each line of what was logged at once, as an exception and its stack.
func (p *place) inFront(out []byte, logged string) (longer []byte, lines int) {
	for line := range strings.Lines(strings.TrimRight(logged, "\n") + "\n") {
		out = append(p.appendTo(out), line...)
		lines++
	}
	return out, lines
}

// appendTo writes a place in front of a line, in the way of syslog or of docker compose.
func (p *place) appendTo(out []byte) []byte {
	if us, err := strconv.ParseInt(string(p.journaled), 10, 64); err == nil {
		out = time.UnixMicro(us).UTC().AppendFormat(out, "2006-01-02T15:04:05.000000Z ")
	}
	return p.appendName(out)
}

func (p *place) appendName(out []byte) []byte {
	switch {
	case p.pod != nil:
		return append(append(out, p.pod...), " | "...)
	case p.host == nil && p.container != nil:
		return append(append(out, p.container...), " | "...)
	case p.host == nil && p.program == nil:
		return out
	case p.program == nil:
		return append(append(out, p.host...), " | "...)
	case p.host != nil:
		out = append(append(out, p.host...), ' ')
	}
	out = append(out, p.program...)
	if p.process != nil {
		out = append(append(append(out, '['), p.process...), ']')
	}
	return append(out, ": "...)
}
