package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/format"
	"tabletop/replay/report"
)

// withFailedCalls adds to the operations of a trace those that ended with an error and certainly had no effect. The checker has no use
// for them, but their clients suffered as much as from any other error.
func (m *inference) withFailedCalls(all []report.Operation, done *Import) []report.Operation {
	checked := len(all)
	for i, l := range m.roster.Logs {
		if l.History == nil {
			continue
		}
		for _, o := range l.History.Failed {
			op, call, why := trace.ParseOperation(o.Text), trace.Time(o.Call-int64(m.origin)), format.Clip(o.Error)
			all = append(all, report.Operation{Client: o.Client, Op: op.Verb, Target: op.Target, Call: done.stamp(call), CallUS: call, NoEffect: true,
				GaveUp: &report.GaveUp{WaitedUS: trace.Time(o.Until - o.Call), Error: why}, Error: why, Cluster: m.roster.Histories[i].Cluster})
		}
	}
	if len(all) > checked {
		slices.SortStableFunc(all, func(a, b report.Operation) int { return cmp.Compare(a.CallUS, b.CallUS) })
	}
	return all
}
