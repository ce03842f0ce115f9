package check

import (
	"slices"

	"tabletop/engine/trace"
)

// Answers follows the clients' operations in a trace that grows. The zero value has read nothing.
type Answers struct {
	log    trace.OperationLog
	parsed []action // what parse has made of each operation
	open   []int    // the places of the operations that had no answer at the last call
	used   usage
	// relevant has the places of the operations that can change the verdict. Most operations of a long run are writes of
	// rows, which cannot.
	relevant      []int
	contradictory bool

	// These copies of the relevant operations are kept only so that their memory is used again.
	operations []trace.Operation
	actions    []action
}

// Contradict reports whether OutcomeOfOperations would find an anomaly in a trace, which must extend the one of the last
// call. It parses only the operations that have begun or ended since then.
func (w *Answers) Contradict(t *trace.Trace) bool {
	history := w.log.Read(t)
	if !w.update(history) {
		return w.contradictory
	}
	w.operations, w.actions = w.operations[:0], w.actions[:0]
	for _, i := range w.relevant {
		w.operations, w.actions = append(w.operations, history[i]), append(w.actions, w.parsed[i])
	}
	w.contradictory = len(contradictionsOf(actionsOf(w.operations, inContext(w.operations, w.actions)))) > 0
	return w.contradictory
}

// update reads what is new in a history, and reports whether any of it is relevant.
func (w *Answers) update(history []trace.Operation) (changed bool) {
	if w.used.tables == nil {
		w.used = newUsage()
	}
	unsorted, names := len(w.parsed), w.used.size()
	w.open = slices.DeleteFunc(w.open, func(i int) bool {
		if history[i].Open() {
			return false
		}
		w.parsed[i] = parse(history[i])
		w.used.add(&history[i], &w.parsed[i])
		changed = changed || w.isRelevant(&history[i], w.parsed[i])
		return true
	})
	for i := len(w.parsed); i < len(history); i++ {
		w.parsed = append(w.parsed, parse(history[i]))
		w.used.add(&history[i], &w.parsed[i])
		if history[i].Open() {
			w.open = append(w.open, i)
		}
	}
	if w.used.size() != names { // A new key can give a meaning to earlier writes.
		unsorted, w.relevant, changed = 0, w.relevant[:0], true
	}
	for i := unsorted; i < len(history); i++ {
		if w.isRelevant(&history[i], w.parsed[i]) {
			w.relevant, changed = append(w.relevant, i), true
		}
	}
	return changed
}

// isRelevant reports whether an operation can change the verdict. One from a log always can, because it decides by which
// clock the others are ordered.
func (w *Answers) isRelevant(o *trace.Operation, a action) bool {
	w.used.reinterpret(o, &a)
	return o.Logged || !a.ignored
}
