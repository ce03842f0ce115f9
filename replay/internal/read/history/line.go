package history

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"tabletop/assets/sorting"
)

type place struct {
	line   int
	offset int64
}

// reading is one line while it is read. It ends as an operation, a mark or an error. An empty line or a comment is
// none of them.
type reading struct {
	place
	last      int64 // the time of the line before, then of this one
	fields    map[string]json.RawMessage
	operation *Operation
	mark      *Mark
	wrong     *LineError
}

func (l *reading) fail(what, want string) {
	if l.wrong == nil {
		l.wrong = &LineError{Line: l.line, What: what, Want: want}
	}
}

// trailingComma matches the comma that people leave after an object or its last field.
var trailingComma = regexp.MustCompile(`(,\s*)?},?$`)

func (l *reading) decode(line []byte) bool {
	err := json.Unmarshal(line, &l.fields)
	if err != nil {
		err = json.Unmarshal(trailingComma.ReplaceAll(line, []byte{'}'}), &l.fields)
	}
	return err == nil && l.fields != nil
}

// foldNames makes each field known by its name in lower case, because Go and C# write "Op" by default. A field that has
// that name already takes precedence.
func (l *reading) foldNames() {
	var others []string
	for name := range l.fields {
		if name != strings.ToLower(name) {
			others = append(others, name)
		}
	}
	sorting.Sort(others)
	for _, name := range others {
		if lower := strings.ToLower(name); l.fields[lower] == nil {
			l.fields[lower] = l.fields[name]
		}
	}
}

// has reports whether a field is there and not null.
func (l *reading) has(name string) bool {
	raw, ok := l.fields[name]
	return ok && string(raw) != "null"
}

// text returns a field that must be a string where it is there.
func (l *reading) text(name string) (s string) {
	if l.has(name) && json.Unmarshal(l.fields[name], &s) != nil {
		l.fail(name+" "+sample(l.fields[name]), "a string")
	}
	return s
}

// name returns a field that names a client or a node. Many drivers number them.
func (l *reading) name(field string) string {
	var number json.Number
	if json.Unmarshal(l.fields[field], &number) == nil {
		return number.String()
	}
	return l.text(field)
}

// scalar returns a field without its quotation marks. Histories that were put together in a shell or a spreadsheet have
// numbers and booleans as strings.
func (l *reading) scalar(name string) string {
	return strings.TrimSpace(cmp.Or(l.loose(name), string(l.fields[name])))
}

// flag returns a field that must be true or false where it is there.
func (l *reading) flag(name string) (yes, there bool) {
	if !l.has(name) {
		return false, false
	}
	switch strings.ToLower(l.scalar(name)) {
	case "true", "yes":
		return true, true
	case "false", "no":
	default: // A number is ambiguous, because 0 means success as an exit status.
		l.fail(name+" "+sample(l.fields[name]), "true or false")
	}
	return false, true
}

// stamp returns a field that must be a time, in µs since 1970 UTC.
func (l *reading) stamp(name string) int64 {
	s, want := l.scalar(name), "a time as in 2026-11-21T05:04:17.879670Z"
	if decimal.MatchString(s) {
		if us, ok := parseUnixTime(s); ok {
			return us
		}
		want += ", or a Unix time; the unit and the start of this number are unknown"
	} else if t, err := parseTime(s); err == nil {
		return t.UnixMicro()
	}
	l.fail(name+" "+sample(l.fields[name]), want)
	return 0
}

// span returns a field that must be a number of milliseconds, in µs.
func (l *reading) span(name string) int64 {
	const longest = 1e15 // beyond it fractions of a microsecond are lost, and any clock
	var ms float64
	if json.Unmarshal([]byte(l.scalar(name)), &ms) != nil || math.Abs(ms) > longest {
		l.fail(name+" "+sample(l.fields[name]), "a number of milliseconds")
		return 0
	}
	return int64(math.Round(ms * 1000))
}

// sample is the beginning of a value, for a message of one line.
func sample(raw []byte) string {
	const most = 40
	if len(raw) == 0 {
		return "missing"
	}
	s := strings.ToValidUTF8(string(raw[:min(len(raw), most)]), "\uFFFD")
	if len(raw) > most {
		s += "…"
	}
	return strings.Map(func(r rune) rune {
		if r < ' ' {
			return ' '
		}
		return r
	}, s)
}

// read takes a line apart.
func (l *reading) read(line []byte) {
	if line = trim(line); len(line) == 0 || isComment(line) {
		return
	}
	if !l.decode(line) {
		l.fail(sample(line), "a JSON object")
		l.fields = fieldsBeforeCut(line)
	}
	if l.foldNames(); l.wrong != nil {
		return
	}
	kind := ""
	switch {
	case l.has("kind"):
		kind = l.text("kind")
	case l.has("op"):
		if l.text("op") == "client" && l.has("what") && l.has("begin") {
			l.ours()
			return
		}
	}
	if kind == "op" && l.has("op") && l.has("key") {
		l.etcd()
		return
	}
	l.marked()
}

func isComment(line []byte) bool {
	return bytes.HasPrefix(line, []byte("#")) || bytes.HasPrefix(line, []byte("//"))
}

// whyIncomplete returns the error for a mark that looks like an operation. Such a line can make the verdict unknown, so
// the user needs to know which line it is and what to change.
func (l *reading) whyIncomplete() *LineError {
	what, want := "begin missing", "the time of the call, as in 2026-11-21T05:04:17.879670Z"
	switch {
	case l.loose("kind") == "op" && !l.has("op"):
		what, want = "op missing", "put, get, create or delete"
	case l.loose("kind") == "op":
		what, want = "key missing", "the key of the operation"
	case l.has("kind"):
		what, want = "kind "+sample(l.fields["kind"]), `no such field in an operation with "what" and "begin"`
	case l.loose("op") != "client":
		what, want = "op "+sample(l.fields["op"]), `"client" in an operation`
	case !l.has("what"):
		what, want = "what missing", "an operation as in open table-1"
	}
	return &LineError{Line: l.line, What: what, Want: want}
}

// marked keeps a line for the viewer: its kind and the first of its fields that says more.
func (l *reading) marked() {
	m := Mark{At: l.last, Node: l.loose("node"), Line: l.line, Offset: l.offset}
	m.Incomplete = l.has("begin") && (l.has("what") || l.has("ok")) || l.loose("kind") == "op" ||
		l.loose("op") == "client" && l.has("ok") && l.has("what")
	for _, name := range []string{"time", "ts"} {
		if l.has(name) {
			m.At, m.Timed = l.stamp(name), true
			break
		}
	}
	for _, name := range []string{"kind", "op"} {
		if m.Text = l.loose(name); m.Text != "" {
			break
		}
	}
	for _, name := range []string{"text", "what", "args", "name", "label", "load", "run", "msg"} {
		if s := l.loose(name); s != "" {
			m.Text = strings.TrimSpace(m.Text + " " + s)
			break
		}
	}
	l.mark, l.last = &m, m.At
}

// loose returns a field if it is a string, and empty otherwise.
func (l *reading) loose(name string) (s string) {
	if json.Unmarshal(l.fields[name], &s) != nil {
		return ""
	}
	return s
}

func (l *reading) keep(o Operation) {
	o.Line, o.Offset = l.line, l.offset
	if o.Until >= 0 && o.Until < o.Call {
		l.fail(fmt.Sprintf("an operation that returns %v before it is called", time.Duration(o.Call-o.Until)*time.Microsecond), "begin before time")
	}
	if o.Return >= 0 {
		o.Return = o.Until
	}
	l.operation, l.last = &o, max(o.Call, o.Until)
}

// ours reads {"op":"client","client","node","what","begin","time","ok","error","result"}.
func (l *reading) ours() {
	o := Operation{Client: l.name("client"), Server: l.name("node"), Call: l.stamp("begin"), Until: -1, Return: -1}
	if l.has("time") {
		o.Until = l.stamp("time")
	}
	words := strings.Fields(l.text("what"))
	if len(words) == 0 {
		l.fail("what is empty", "an operation as in open table-1")
		return
	}
	o.Text = l.operationText(words)
	if result, answered := l.answer(words, &o); answered && o.Until >= 0 {
		o.Result, o.Return = result, 0
	} else if o.Until < 0 && (answered || o.Missing != 0) {
		o.Missing |= missingTime
	}
	l.keep(o)
}

// recognized reports whether a result without ok is an answer.
func recognized(verb, result string) bool {
	switch verb {
	case "create", "open", "rename", "delete":
		return result == "OK" || result == "NotFound" || result == "AlreadyPresent"
	case "cas":
		return result == "applied" || result == "not applied"
	case "key":
		words := strings.Fields(result)
		if len(words) < 2 {
			return false
		}
		_, err := strconv.ParseUint(words[1], 10, 63)
		rest := strings.Join(words[2:], " ")
		return err == nil && (words[0] == "read" && rest == "" ||
			words[0] == "cas" && (rest == "applied" || rest == "not applied"))
	}
	return false
}

// absent is what a get answers for a key that is not there.
const absent = "<not found>"

// etcd reads {"kind":"op","op","key","val","start_ms","t_ms","ts","result","err","serializable"}.
func (l *reading) etcd() {
	o := Operation{Client: l.name("client"), Server: l.name("node"), Until: l.stamp("ts"), Return: -1, Error: l.text("err")}
	took := l.span("t_ms") - l.span("start_ms")
	o.Call = o.Until - took
	verb, key, result := l.text("op"), escape(l.text("key")), l.text("result")
	serializable, _ := l.flag("serializable")
	switch o.Text = verb + " " + key; verb {
	case "put", "write":
		o.Text += " = " + l.text("val")
		result = "OK"
	case "get", "read":
		if serializable {
			o.Text += " serializable"
		}
	case "create":
		o.Text += " = " + cmp.Or(l.text("val"), `""`) // a create without a value is one of a table
		if result = map[string]string{"succeeded=true": "OK", "succeeded=false": "AlreadyPresent"}[result]; result == "" {
			o.Error = "an answer that says neither that it succeeded nor that it did not"
		}
	case "delete":
		o.Text += " = " + absent
		result = "OK"
	}
	if result == "" && verb != "get" && verb != "read" {
		result = "OK" // an empty result would count as no answer
	}
	if o.Error == "" {
		o.Result, o.Return = result, 0
	}
	l.keep(o)
}
