package check

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// parseInsert reads "insert K V" of a simulation, which writes only if there is no row. In a history the same words may as well be
// an unconditional write.
func parseInsert(o trace.Operation) action {
	key, args := keyAndValues(o.Target)
	if o.Logged || len(args) != 1 {
		return action{}
	}
	o.Target = key + " " + notFound + " " + args[0]
	return withSimulatedAnswer(o, parseCAS(o))
}

// withSimulatedAnswer adds what only the results of a simulated Cassandra client tell: the row that a refused write found, and
// whether an exception leaves the effect open.
func withSimulatedAnswer(o trace.Operation, a action) action {
	if o.Logged || o.Open() || a.family != values {
		return a
	}
	if exception, ok := vocab.ParseException(o.Result); ok {
		if a.answer = unknown; exception.NoEffect() {
			a.answer = refused
		}
	} else if row, ok := vocab.ParseNotApplied(o.Result); ok && row != a.expected {
		a.verb, a.answer, a.value = "get", done, row
	} else if ok {
		a.answer = notApplied
	}
	return a
}

// withoutUnobserved drops the unanswered writes of a register whose value nothing reads or expects. That they never took effect
// explains all that their taking effect would, and each of them doubles the search.
func withoutUnobserved(part []action) []action {
	if part[0].family != values || slices.ContainsFunc(part, func(a action) bool { return a.answer == notApplied || a.verb == anyWrite || a.version.known }) {
		return part // a failed comparison may have met any value, and a version counts every write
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
