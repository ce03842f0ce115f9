package query

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// UnfinishedStep returns the step at which an operation timed out, given its Return event, and the tablet of that step.
// Only a simulated Kudu client records this.
func UnfinishedStep(t *trace.Trace, end trace.EventID) (vocab.ClientStep, vocab.TabletName) {
	all := t.Annotations()
	i := sort.Search(len(all), func(i int) bool { return all[i].Event > end }) - 1
	if i < 0 || all[i].Event != end {
		return vocab.UnknownStep, vocab.TabletName{}
	}
	unfinished, _ := all[i].Value.(vocab.Unfinished)
	for ; i >= 0 && unfinished.Tablet != ""; i-- {
		if name, ok := all[i].Value.(vocab.TabletName); ok && name.Tablet == unfinished.Tablet {
			return unfinished.Step, name
		}
	}
	return unfinished.Step, vocab.TabletName{Tablet: unfinished.Tablet}
}
