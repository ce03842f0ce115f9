package source

import (
	"bytes"
	"strings"

	"tabletop/replay/internal/jsonscan"
)

// place is where a collected line comes from, as the collector names it.
type place struct{ pod, host, program, process []byte }

// ofCollector finds a line in an object of JSON that a collector of logs has made of it: journalctl -o json, Filebeat and what
// is exported from Elasticsearch, Fluent Bit, or Loki's logcli -o jsonl. It is none without a name of where it comes from.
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
	return w, w.text != nil && (w.place.pod != nil || w.place.host != nil)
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
	switch {
	case p.pod != nil:
		return append(append(out, p.pod...), " | "...)
	case p.host == nil:
		return out
	case p.program == nil:
		return append(append(out, p.host...), " | "...)
	}
	out = append(append(append(out, p.host...), ' '), p.program...)
	if p.process != nil {
		out = append(append(append(out, '['), p.process...), ']')
	}
	return append(out, ": "...)
}
