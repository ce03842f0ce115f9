package check

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// parseDeclared reads an operation whose meaning the trace states in o.Model, such as a read or a compare-and-set. Its
// arguments and results mean exactly what trace.Effect documents, so nothing is guessed from their spelling.
func parseDeclared(o trace.Operation) action {
	words := strings.Fields(o.Target)
	if len(words) == 0 {
		return action{}
	}
	a := action{family: values, registers: words[:1], declared: true}
	definite := map[string]answer{}
	switch o.Model.Effect {
	case trace.Reads:
		a.verb, a.value = "get", valueOf(o.Result)
		definite[o.Result] = done
	case trace.Writes:
		a.verb, a.value = "put", valueOf(o.Value)
		definite[vocab.ResultOK] = done
	case trace.Swaps:
		if len(words) != 3 {
			return action{}
		}
		a.verb, a.expected, a.value = "cas", valueOf(words[1]), valueOf(words[2])
		definite[vocab.ResultApplied], definite[vocab.ResultNotApplied] = applied, notApplied
	case trace.Deletes:
		a.verb, a.value = "delete", notFound
		if o.Result == vocab.ResultNotFound {
			a.verb = "get"
		}
		definite[vocab.ResultOK], definite[vocab.ResultNotFound] = done, done
	default:
		return action{}
	}
	switch {
	case o.Open(), o.Result == vocab.ResultTimedOut, o.Result == vocab.ResultUnavailable:
	case slices.Contains(o.Model.Refusals, o.Result):
		a.answer = refused
	default:
		a.answer = definite[o.Result]
	}
	return a
}

func valueOf(word string) string {
	if word == vocab.ResultNotFound {
		return notFound
	}
	return word
}
