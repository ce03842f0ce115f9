package check

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// parseInsert reads a simulation's "insert K V", which writes only if the row does not exist. The insert of a real
// client's history is not modelled, because it may be an unconditional write.
func parseInsert(o trace.Operation) action {
	key, args := keyAndValues(o.Target)
	if o.Logged || len(args) != 1 {
		return action{}
	}
	o.Target = key + " " + notFound + " " + args[0]
	return withSimulatedAnswer(o, parseCAS(o))
}

// withSimulatedAnswer refines an action with the details in the result of a simulated Cassandra client. A conditional
// write that found another value than it expected becomes a read of that value. An exception becomes a refusal if it
// rules out any effect, and otherwise an unknown outcome.
func withSimulatedAnswer(o trace.Operation, a action) action {
	if o.Logged || o.Open() || a.family != values {
		return a
	}
	if exception, ok := vocab.ParseException(o.Result); ok {
		a.answer = unknown
		if exception.NoEffect() {
			a.answer = refused
		}
	} else if row, ok := vocab.ParseNotApplied(o.Result); ok && row != a.expected {
		a.verb, a.answer, a.value = "get", done, row
	} else if ok {
		a.answer = notApplied
	}
	return a
}

// withoutUnobserved drops a register's unanswered writes whose values no operation reads or expects. That cannot change
// the verdict: a history that is linearizable if such a write took effect is also linearizable if it was lost. Keeping
// them would be costly, because each doubles the search.
func withoutUnobserved(part []action) []action {
	// Some actions can depend on a write without naming its value, and then no write may be dropped. A failed
	// compare-and-set or an unchecked operation may have seen any value, and a reported version counts every write.
	seesEveryWrite := func(a action) bool { return a.answer == notApplied || a.verb == anyWrite || a.version.known }
	if part[0].family != values || slices.ContainsFunc(part, seesEveryWrite) {
		return part
	}
	observed := map[string]bool{}
	for _, a := range part {
		if a.verb == "get" {
			observed[a.value] = true
		} else if a.verb == "cas" || a.verb == "create" {
			observed[a.expected] = true
		}
	}
	kept := slices.DeleteFunc(slices.Clone(part), func(a action) bool { return a.answer == unknown && !observed[a.value] })
	if len(kept) == 0 {
		return part[:1]
	}
	return kept
}
