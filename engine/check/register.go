package check

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// NoValue is what a trace records as the value of a read or write whose line in the history has none.
const NoValue = "<no value>"

// parseRead reads "get K" and "read K".
func parseRead(o trace.Operation, words []string) action {
	if len(words) == 0 {
		return action{}
	}
	a := action{family: values, verb: "get", registers: words[:1]}
	a.value, a.version = cutVersion(o.Result)
	if a.value == NilRead {
		a.value, a.nilRead = notFound, true
	}
	// Any other argument, such as a revision or a range, may change what the answer means.
	plain := len(words) == 1 || len(words) == 2 && (words[1] == "serializable" || words[1] == "linearizable")
	if plain && !o.Open() && !endless(o.Result) && o.Result != NoValue {
		a.answer = done
	}
	return a
}

// parseWrite reads "put K = V", "write K = V" and "write K V".
func parseWrite(o trace.Operation) action {
	key, args := keyAndValues(o.Target)
	a := action{family: values, verb: "put", registers: []string{key}, value: o.Value}
	switch {
	case key == "" || o.Value == NoValue, o.Verb == "write" && o.Value == "" && len(args) == 0:
		return action{}
	case len(args) == 1 && o.Value == "":
		a.value = args[0]
	case len(args) > 0:
		return action{}
	}
	o.Result, a.version = cutVersion(o.Result)
	// Some clients answer a write with the written value.
	if hasAnswer(o) && (succeeded(o.Result) || o.Result == a.value && nameAnswer(o) == unknown) {
		a.answer = done
	}
	return a
}

// succeeded reports whether the answer to a write or a cas says that it took effect.
func succeeded(result string) bool {
	return slices.Contains([]string{"ok", "applied", "true"}, strings.ToLower(result))
}

// parseCAS reads "cas K OLD NEW".
func parseCAS(o trace.Operation) action {
	key, args := keyAndValues(o.Target)
	if len(args) != 2 || o.Value != "" {
		return action{}
	}
	a := action{family: values, verb: "cas", registers: []string{key}, expected: args[0], value: args[1]}
	if o.Open() {
		return a
	}
	o.Result, a.version = cutVersion(o.Result)
	switch result := strings.ToLower(o.Result); {
	case succeeded(result):
		a.answer = applied
	case result == "not applied", result == "false":
		a.answer = notApplied
	case result == "notfound":
		a.verb, a.answer, a.value = "get", done, notFound
	}
	return a
}

// keyAndValues splits arguments at spaces. A value may be in double quotes.
func keyAndValues(target string) (key string, args []string) {
	key, rest, _ := strings.Cut(strings.TrimSpace(target), " ")
	for rest = strings.TrimSpace(rest); rest != ""; rest = strings.TrimSpace(rest) {
		var value string
		if quoted, err := strconv.QuotedPrefix(rest); err == nil && rest[0] == '"' {
			value, _ = strconv.Unquote(quoted) // QuotedPrefix has already validated the string.
			rest = rest[len(quoted):]
		} else if after, ok := strings.CutPrefix(rest, notFound); ok {
			value, rest = notFound, after
		} else {
			value, rest, _ = strings.Cut(rest, " ")
		}
		args = append(args, value)
	}
	return key, args
}

type keyValue struct{ key, value string }

// writtenValues returns every value that some operation tried to write.
func writtenValues(all []action) map[keyValue]bool {
	written := map[keyValue]bool{}
	for _, a := range all {
		if a.family == values && mayWrite(a) {
			written[keyValue{a.registers[0], a.value}] = true
		}
	}
	return written
}

// resolveValues decides whether results such as "null" and "timeout" are real values. Such a word is a value if the
// history writes it to the same key.
func resolveValues(history []trace.Operation, parsed []action) {
	written := writtenValues(parsed)
	exact := map[string]bool{} // exact holds the keys of Jepsen registers. Their values are typed, so 1.0 is not 1.
	for _, a := range parsed {
		if isStart(a) {
			exact[a.registers[0]] = true
		}
	}
	resolve := func(key, value string) string {
		switch whole := strings.TrimSuffix(value, ".0"); {
		case exact[key], written[keyValue{key, value}]:
		case slices.Contains([]string{"NotFound", "null", "nil", "None"}, value):
			return notFound
		case whole == "" || strings.Trim(whole, "-0123456789") != "":
		case written[keyValue{key, whole + ".0"}]: // Some serializers write every number as a float.
			return whole + ".0"
		default:
			return whole
		}
		return value
	}
	for i := range parsed {
		a := &parsed[i]
		if a.family != values || a.declared {
			continue
		}
		key := a.registers[0]
		a.value, a.expected = resolve(key, a.value), resolve(key, a.expected)
		if a.verb == "get" && !history[i].Open() && endless(a.value) && written[keyValue{key, a.value}] {
			a.answer = done
		}
	}
}

// registerState is what is known of a register. The zero value allows any content.
type registerState struct {
	known bool
	value string
	// excluded lists the values that failed compare-and-sets have ruled out while the value is unknown. They are
	// quoted, sorted and joined by newlines into one string, because porcupine compares states with ==.
	excluded string
	// nilOrZero limits an unknown value to nil and 0, the initial values of a Jepsen register.
	nilOrZero bool
	version   version
	// reads counts the reads so far that have returned the register's current version.
	reads int
}

func (s registerState) mayHold(value string) bool {
	if s.known {
		return s.value == value
	}
	if s.nilOrZero && value != notFound && value != "0" {
		return false
	}
	return s.excluded == "" || !slices.Contains(strings.Split(s.excluded, "\n"), strconv.Quote(value))
}

func (s registerState) without(value string) (bool, registerState) {
	if s.known {
		return s.value != value, s
	}
	all := append(strings.Split(s.excluded, "\n"), strconv.Quote(value))
	sorting.Sort(all)
	s.excluded = strings.Join(slices.Compact(all), "\n")
	return !s.nilOrZero || s.mayHold(notFound) || s.mayHold("0"), s
}

// stepValue is the step function of porcupine's model of a register. It reports whether an action is possible in state
// s, and returns the state afterwards. An unanswered write is applied whenever it can be. The case that it was lost
// needs no code, because the search also tries that write after all other actions, where nothing sees it.
func stepValue(s registerState, a *action) (bool, registerState) {
	switch {
	case a.verb == anyWrite:
		return true, registerState{}
	case a.verb == startVerb && a.value == notFound:
		return true, registerState{known: true, value: notFound, version: a.version}
	case a.verb == startVerb:
		return true, registerState{nilOrZero: true, version: a.version}
	case a.verb == "get":
		return stepRead(s, a)
	case a.answer == notApplied:
		return s.without(a.expected)
	case (a.verb == "cas" || a.verb == "create") && !s.mayHold(a.expected):
		return a.answer == unknown && a.versions.allReached(s.version), s
	}
	next, ok := s.version.next().match(a.version)
	after := registerState{known: true, value: a.value, version: next}
	return ok && a.versions.allows(a, s, after), after
}

func stepRead(s registerState, a *action) (ok bool, after registerState) {
	after = registerState{known: true, value: a.value, reads: s.reads}
	if a.nilRead {
		after = s
	}
	if a.version.known {
		after.reads++
	}
	after.version, ok = s.version.match(a.version)
	return ok && (a.nilRead || s.mayHold(a.value)), after
}

// anyCount is the state of a counter whose value is unknown.
const anyCount int64 = -1

// stepCounter is the step function of porcupine's model of a counter. It is used instead of the function climbs when an
// unchecked operation may have reset the counter. It learns nothing from a failed update of an unknown value, so it may
// accept an impossible history. That does no harm, because only its rejections are used.
func stepCounter(n int64, a *action) (bool, int64) {
	switch {
	case a.verb == anyWrite:
		return true, anyCount
	case a.answer == done:
		return n == anyCount || n == a.number, a.number
	case a.answer == applied:
		return n == anyCount || n == a.number-1, a.number
	case n == anyCount:
		return true, n
	case a.answer == notApplied:
		return n != a.number-1, n
	}
	return true, n + 1
}
