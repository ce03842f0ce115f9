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

// withSimulatedAnswer adds to an action what only a simulated Cassandra client's result shows: the row that a refused
// write found, and whether an operation that ended in an exception may have taken effect.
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

// withoutUnobserved drops a register's unanswered writes of values that no operation reads or expects. Assuming that
// they were lost explains every history that assuming their success would, and each such write doubles the search.
func withoutUnobserved(part []action) []action {
	// A failed compare-and-set may have seen any value, and a version counts every write.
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
