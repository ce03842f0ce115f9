package history

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// jepsenRegister is the key of a test that has but one.
const jepsenRegister = "register"

// jepsenReader pairs invocations with how they ended.
type jepsenReader struct {
	History
	file  string
	now   int64
	open  map[string]jepsenCall // by process
	calls []jepsenCall
}

// jepsenCall is an invocation, with its end once that is read.
type jepsenCall struct {
	place
	call, end jepsenEvent
}

// ReadJepsen reads the register history of a Jepsen test: history.edn, history.txt or the operations in jepsen.log. An operation
// that ended with :fail took no effect and is kept as a mark, as are those of the nemesis; one that ended with :info stays open.
func ReadJepsen(file string, r io.Reader) (History, error) {
	j := &jepsenReader{History: History{Undated: true}, file: file, open: map[string]jepsenCall{}}
	in := bufio.NewReaderSize(r, 64<<10)
	for offset := int64(0); ; {
		line, size, err := nextLine(in)
		if err != nil && size == 0 {
			if j.finish(); !errors.Is(err, io.EOF) {
				return j.History, fmt.Errorf("read %s: %w", file, err)
			}
			return j.History, nil
		}
		j.Lines++
		j.take(string(trim(line)), place{j.Lines, offset})
		offset += size
	}
}

func (j *jepsenReader) take(line string, at place) {
	e, ok := jepsenLine(line)
	if !ok {
		if strings.HasPrefix(line, "{") && strings.Contains(line, ":process") || jepsenColumns.MatchString(line) {
			j.faulty(line, at, "an operation with :process, :type, :f and :value on one line")
		}
		return
	}
	// Jepsen judges by the order of its lines, so that is what the times must keep.
	if j.now++; e.at < 0 {
		j.now += 999
	}
	j.now, j.Undated = max(j.now, e.at), j.Undated && !e.dated
	e.at = j.now
	before, waiting := j.open[e.process]
	switch {
	case strings.HasPrefix(e.process, ":"):
		j.mark(at, e, strings.TrimPrefix(e.process, ":"))
	case e.outcome == ":invoke":
		if waiting {
			j.calls = append(j.calls, before)
		}
		j.open[e.process] = jepsenCall{place: at, call: e}
	case waiting:
		before.end = e
		j.calls = append(j.calls, before)
		delete(j.open, e.process)
	case e.outcome != ":fail" && e.function != ":read": // the file begins in the middle, and this may have written
		j.faulty(line, at, "an :invoke of process "+e.process+" before it")
	}
}

func (j *jepsenReader) faulty(line string, at place, want string) {
	if len(j.Errors) < MaxErrors {
		j.Errors = append(j.Errors, LineError{File: j.file, Line: at.line, What: sample([]byte(line)), Want: want})
		j.Unread = append(j.Unread, Unread{At: j.now, Line: at.line})
	}
}

func (j *jepsenReader) mark(at place, e jepsenEvent, who string) {
	words := strings.Join([]string{who, strings.TrimPrefix(e.function, ":"), e.value}, " ")
	j.Marks = append(j.Marks, Mark{At: e.at, Timed: true, Text: strings.TrimSpace(words), Line: at.line, Offset: at.offset})
}

// finish makes operations of the calls. Only all of them together tell whether values come with keys.
func (j *jepsenReader) finish() {
	for _, c := range j.open {
		j.calls = append(j.calls, c)
	}
	slices.SortFunc(j.calls, func(a, b jepsenCall) int { return cmp.Compare(a.line, b.line) })
	keyed := !slices.ContainsFunc(j.calls, func(c jepsenCall) bool { return !c.hasKey() })
	if keyed {
		j.dropVersions()
	}
	for _, c := range j.calls {
		if c.end.outcome == ":fail" {
			c.call.at = c.end.at
			j.mark(c.place, c.call, "failed:")
			continue
		}
		j.Operations = append(j.Operations, c.operation(keyed))
	}
}

// dropVersions takes the versions out of values of the form [key [version value]], if all have it. No call knows its version.
func (j *jepsenReader) dropVersions() {
	split := func(keyed string) (version, without string) {
		key, rest, _ := pair(keyed)
		version, value, _ := pair(rest)
		return version, "[" + key + " " + value + "]"
	}
	writes := false
	for _, c := range j.calls {
		if version, _ := split(c.call.value); version != "nil" && c.call.function != ":read" {
			return
		}
		writes = writes || c.call.function == ":write"
	}
	for i := 0; writes && i < len(j.calls); i++ {
		c := &j.calls[i]
		_, c.call.value = split(c.call.value)
		if version, without := split(c.end.value); version != "" {
			c.end.value = without
		}
	}
}

// hasKey reports whether a call's value has the form of jepsen.independent: [key value].
func (c jepsenCall) hasKey() bool {
	_, value, ok := pair(c.call.value)
	if c.call.function == ":cas" {
		_, _, ok = pair(value)
	}
	return ok
}

func (c jepsenCall) operation(keyed bool) Operation {
	o := Operation{Client: "p" + c.call.process, Call: c.call.at, Return: -1, Until: -1, Line: c.line, Offset: c.offset}
	verb, key, value, answer := strings.TrimPrefix(c.call.function, ":"), jepsenRegister, c.call.value, c.end.value
	if keyed {
		key, value, _ = pair(value)
		_, answer, _ = pair(answer)
	}
	o.Text, o.Result = verb+" "+escape(key), "OK"
	switch old, next, ok := pair(value); {
	case verb == "read":
		o.Result = ednValue(answer)
	case verb == "write":
		o.Text += " " + argument(ednValue(value))
	case verb == "cas" && ok:
		o.Text, o.Result = o.Text+" "+argument(ednValue(old))+" "+argument(ednValue(next)), "applied"
	default: // not of a register, whatever its name means to the checker
		o.Text = c.call.function + " " + escape(key) + " " + argument(value)
	}
	if c.end.outcome == ":ok" {
		o.Return, o.Until = c.end.at, c.end.at
		return o
	}
	if o.Result = ""; c.end.outcome != "" {
		o.Until, o.Error = c.end.at, cmp.Or(strings.ReplaceAll(strings.TrimPrefix(c.end.failure, ":"), "timed-out", "timed out"), "outcome unknown")
	}
	return o
}

func ednValue(value string) string {
	if value == "nil" {
		return absent
	}
	return value
}

// SameOperations reports whether two histories have the same operations and answers, whatever their times. Threads may log in
// another order than the history has.
func SameOperations(a, b *History) bool {
	words := func(h *History) (all []string) {
		for _, o := range h.Operations {
			all = append(all, o.Client+"\n"+o.Text+"\n"+o.Result)
		}
		slices.Sort(all)
		return all
	}
	return len(a.Operations) == len(b.Operations) && slices.Equal(words(a), words(b))
}

// Qualify gives the keys and clients of a Jepsen history names that those of other tests do not have.
func (h *History) Qualify(test string) {
	for i := range h.Operations {
		o := &h.Operations[i]
		verb, rest, _ := strings.Cut(o.Text, " ")
		o.Text, o.Client = verb+" "+escape(test)+"/"+rest, o.Client+" of "+test
	}
}
