package history

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// jepsenReader builds a History by pairing each of Jepsen's invocations with its completion.
type jepsenReader struct {
	History
	file  string
	now   int64
	open  map[string]int // This maps a client process to the index in calls of its pending invocation.
	calls []jepsenCall
}

// jepsenCall is an invocation and its completion. The field end is zero until the completion has been read.
type jepsenCall struct{ call, end jepsenEvent }

// ReadJepsen reads the register history of a Jepsen test from history.edn, history.txt or jepsen.log. An operation that
// ended with :fail had no effect, and is kept as a Mark, like the actions of the nemesis. An operation that ended with
// :info has an unknown outcome, and stays open.
func ReadJepsen(file string, r io.Reader) (History, error) {
	events, lines, err := scanJepsen(r)
	j := &jepsenReader{History: History{Undated: true, Lines: lines}, file: file, open: map[string]int{}}
	for _, e := range events {
		j.addEvent(e)
	}
	if n := len(j.Unread); n > 0 && n < MaxErrors && events[len(events)-1].want != "" {
		// The file ends with an unreadable line, perhaps because it was truncated. Place that line after all
		// operations, so that it cannot excuse an earlier wrong answer.
		j.Unread[n-1].At, j.Unread[n-1].Timed = j.now+1, true
	}
	j.finish()
	if err != nil {
		return j.History, fmt.Errorf("read %s: %w", file, err)
	}
	return j.History, nil
}

func (j *jepsenReader) addEvent(e jepsenEvent) {
	if e.want != "" {
		j.recordUnreadable(e.place, e.what, e.want)
		return
	}
	// Jepsen's checker goes by the order of the lines, so make the times strictly increasing. An event without a time
	// comes a millisecond after the previous one.
	j.now++
	if e.at < 0 {
		j.now += 999
	}
	j.now, j.Undated = max(j.now, e.at), j.Undated && !e.dated
	e.at = j.now
	i, waiting := j.open[e.process]
	switch {
	case e.outcome == ":invoke" && e.ofClient():
		j.open[e.process] = len(j.calls)
		j.calls = append(j.calls, jepsenCall{call: e})
	case waiting && e.completes(j.calls[i].call):
		j.calls[i].end = e
		delete(j.open, e.process)
	case !e.ofClient():
		j.mark(e, strings.TrimPrefix(e.process, ":"))
		if e.process == ":nemesis" {
			k := &j.Marks[len(j.Marks)-1]
			k.Action, k.Result = strings.TrimPrefix(e.function, ":"), e.value
		}
	case e.outcome == ":fail", e.outcome == ":info" && e.function == ":read":
		// This completion has no matching invocation. That is harmless, because neither a failed operation nor a read
		// can have changed a register.
		j.mark(e, "failed:")
	default: // The invocation is missing, because the file begins in the middle of the test or has lost lines.
		what := oneLine(strings.Join([]string{e.process, e.outcome, e.function, e.value}, " "))
		j.recordUnreadable(e.place, sample([]byte(what)), "an :invoke of process "+sample([]byte(e.process))+" before it")
	}
}

// completes reports whether e can be the completion of an invocation by the same process.
func (e jepsenEvent) completes(invocation jepsenEvent) bool {
	return e.outcome == ":info" || e.function == invocation.function
}

func (j *jepsenReader) recordUnreadable(at place, what, want string) {
	if len(j.Errors) < MaxErrors {
		j.Errors = append(j.Errors, LineError{File: j.file, Line: at.line, What: what, Want: want})
		j.Unread = append(j.Unread, Unread{At: j.now, Line: at.line})
	}
}

func (j *jepsenReader) mark(e jepsenEvent, who string) {
	words := strings.Join([]string{who, strings.TrimPrefix(e.function, ":"), e.value}, " ")
	j.Marks = append(j.Marks, Mark{At: e.at, Timed: true, Text: oneLine(words), Line: e.line, Offset: e.offset})
}

// finish converts the calls into operations. This has to wait until all calls are read, because one call does not show
// whether a value such as [1 2] includes a key or a version.
func (j *jepsenReader) finish() {
	registers, misfit := registerCalls(j.calls)
	if registers == nil && len(j.calls) > 0 {
		j.OtherWorkload = j.calls[misfit].call.line
	}
	started := map[string]bool{}
	for i, c := range j.calls {
		o := Operation{
			Client: "p" + c.call.process, Call: c.call.at, Return: -1, Until: -1,
			Line: c.call.line, Offset: c.call.offset,
		}
		if registers == nil {
			o.Text, o.Result = c.unchecked()
		} else {
			o.Text, o.Result = registers[i].words()
		}
		if c.end.outcome == ":fail" {
			j.recordFailure(c, o)
			continue
		}
		if registers != nil {
			o.StartsRegister, started[registers[i].key] = !started[registers[i].key], true
		}
		switch c.end.outcome {
		case ":ok":
			o.Return, o.Until = c.end.at, c.end.at
		case "": // The history ends before the operation completes.
			o.Result = ""
		default:
			o.Result = ""
			o.Until, o.Error = c.end.at, cmp.Or(c.end.errorWords(), "outcome unknown")
		}
		j.Operations = append(j.Operations, o)
	}
}

// casMismatch matches the errors with which Jepsen tests report that a compare-and-set found a different value, or no
// value.
var casMismatch = regexp.MustCompile(
	`(?i)^$|not.found|does.not.exist|precondition.failed|compare.failed|cas.failed|mismatch`)

// recordFailure records a call that ended with :fail, and so had no effect. A compare-and-set whose comparison failed
// counts as an ordinary answer, not as an error.
func (j *jepsenReader) recordFailure(c jepsenCall, o Operation) {
	o.Result, o.Until, o.Error = "", c.end.at, c.end.errorWords()
	if c.call.function == ":cas" && casMismatch.MatchString(o.Error) {
		o.Result, o.Return, o.Error = "not applied", c.end.at, ""
		j.Refused = append(j.Refused, o)
	} else if o.Error != "" {
		j.Failed = append(j.Failed, o)
	}
	c.call.at = c.end.at
	j.mark(c.call, "failed:")
}

func (e jepsenEvent) errorWords() string {
	return strings.ReplaceAll(strings.TrimPrefix(e.failure, ":"), "timed-out", "timed out")
}

// unchecked returns the text and result of a call from a workload that is not a register test. The verb keeps its
// leading colon, so that our checker cannot mistake it for an operation that it knows.
func (c jepsenCall) unchecked() (text, result string) {
	verb := escape(":" + strings.TrimPrefix(c.call.function, ":"))
	result = "OK"
	if verb == ":read" {
		result = oneLine(cmp.Or(c.end.value, "nil"))
	}
	return verb + " " + jepsenRegister + " " + argument(oneLine(c.call.value)), result
}

// SameOperations reports whether two histories have the same operations and answers. It ignores times and order,
// because Jepsen's threads may write to jepsen.log in a different order than to the history.
func SameOperations(a, b *History) bool {
	words := func(h *History) (all []string) {
		for _, o := range h.Operations {
			all = append(all, o.Client+"\n"+o.Text+"\n"+o.Result)
		}
		sorting.Sort(all)
		return all
	}
	return len(a.Operations) == len(b.Operations) && slices.Equal(words(a), words(b))
}

// Qualify adds the test's name to every key and client in a Jepsen history, so that they cannot collide with those of
// another test.
func (h *History) Qualify(test string) {
	for o := range h.Calls {
		verb, rest, _ := strings.Cut(o.Text, " ")
		o.Text, o.Client = verb+" "+escape(test)+"/"+rest, o.Client+" of "+test
	}
}

// Calls yields every call in the history: first h.Operations, then h.Failed, and then h.Refused.
func (h *History) Calls(yield func(*Operation) bool) {
	for _, some := range [][]Operation{h.Operations, h.Failed, h.Refused} {
		for i := range some {
			if !yield(&some[i]) {
				return
			}
		}
	}
}
