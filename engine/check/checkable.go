package check

import "tabletop/engine/trace"

// Checkable returns how many operations of a trace have a model. Where none has, nothing can be said for or against them.
func Checkable(t *trace.Trace) int { return countCheckable(histories(t)) }

func countCheckable(histories [][]trace.Operation) int {
	n := 0
	for _, history := range histories {
		for _, a := range parseAll(history) {
			if a.family != unchecked && !isStart(a) {
				n++
			}
		}
	}
	return n
}
