package check

import (
	"math"
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// NilRead is the result that a trace records when a read of a Jepsen register returns nil. Knossos, Jepsen's checker,
// accepts that answer whatever the register holds.
const NilRead = "nil <any value>"

// startNote and absentNote begin the Notes that state a register's initial value. Saved traces contain them, so they
// must not change. startVerb is the verb of the pseudo-operation that sets that value. It contains a space, so that no
// real operation can have it.
const (
	startNote  = "starts as nil or 0: "
	absentNote = "starts as nil: "
	startVerb  = "starts as"
)

// StartNote returns the text of a client's Note which marks an operation as the first on a register of a Jepsen test.
// An excerpt that begins later lacks the Note, so the checker then accepts any initial value.
func StartNote(operation string) string {
	key, _ := keyAndValues(trace.ParseOperation(operation).Target)
	return startNote + key
}

// AbsentNote is like StartNote, but says that the register starts as nil and cannot start as 0. That is so in the
// histories of Maelstrom.
func AbsentNote(operation string) string {
	return absentNote + strings.TrimPrefix(StartNote(operation), startNote)
}

// starts returns a pseudo-operation for each register that has a StartNote or an AbsentNote. It precedes all real
// operations, and sets the initial value.
func starts(t *trace.Trace) (all []trace.Operation) {
	for i := range t.Events {
		e := &t.Events[i]
		if e.Kind != trace.Note || e.Node == 0 || t.Node(e.Node).Kind != trace.Client {
			continue
		}
		key, ok := strings.CutPrefix(t.Text(e.Text), startNote)
		value := ""
		if !ok {
			key, ok = strings.CutPrefix(key, absentNote)
			value = notFound
		}
		if ok && len(strings.Fields(key)) == 1 {
			all = append(all, trace.Operation{Client: e.Node, Op: t.Text(e.Text), Verb: startVerb, Target: key, Value: value,
				Call: math.MinInt64, Return: math.MinInt64, Invoke: trace.EventID(i), End: trace.EventID(i), Logged: true})
		}
	}
	return all
}

// ofOtherWorkload reports whether an operation belongs to a Jepsen test that does not use registers. Only the verbs of
// such tests keep their leading colon.
func ofOtherWorkload(o trace.Operation) bool { return strings.HasPrefix(o.Verb, ":") }

func isStart(a action) bool { return a.verb == startVerb }

func withoutStart(part []action) []action {
	if isStart(part[0]) {
		return part[1:]
	}
	return part
}

// withoutNilReads drops the Jepsen reads that returned nil and no version. They are accepted whatever the register
// holds, so they would only make the search larger.
func withoutNilReads(part []action) []action {
	fitsAll := func(a action) bool { return a.nilRead && !a.version.known }
	if !slices.ContainsFunc(part, fitsAll) {
		return part
	}
	return slices.DeleteFunc(slices.Clone(part), fitsAll)
}

// lateNilReads returns the reads of nil that began when the register was known to have a value.
func lateNilReads(part []action) (late []action) {
	filled := int64(never)
	for _, a := range withoutStart(part) {
		if a.value != notFound {
			filled = min(filled, a.ret)
		}
	}
	for _, a := range part {
		if a.nilRead && a.call > filled {
			late = append(late, a)
		}
	}
	return late
}

func needsZero(a action) bool {
	return a.verb == "get" && a.value == "0" || a.verb == "cas" && a.expected == "0"
}

// passesFromNil reports whether the actions on a Jepsen register are known to be linearizable if the register starts as
// nil, and not as 0. The first action must be the pseudo-operation that sets the initial value.
func passesFromNil(part []action) bool {
	read := action{operation: -1, family: values, verb: "get", registers: part[0].registers, answer: done, value: notFound,
		call: math.MinInt64 + 1, ret: math.MinInt64 + 1}
	ok := search(slices.Concat(part[:1], []action{read}, withoutNilReads(part[1:])))
	return ok != nil && *ok
}

// explainedByAnotherStart takes a register's actions that are not linearizable from its stated initial value, and
// reports whether they would be from some other value. It also returns the first action whose answer depends on the
// register's state.
func explainedByAnotherStart(part []action) (action, bool) {
	rest := withoutNilReads(withoutStart(part))
	first := slices.IndexFunc(rest,
		func(a action) bool { return a.answer != unknown && (a.verb != "put" || a.version.known) })
	if !isStart(part[0]) || first < 0 {
		return action{}, false
	}
	ok := search(rest)
	return rest[first], ok != nil && *ok
}
