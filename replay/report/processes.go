package report

import (
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// Pauses reads the pauses off a trace, which may begin within one. An inferred one ends with the first sign of life, which
// is told a microsecond later.
func Pauses(t *trace.Trace) []Pause {
	all := []Pause{}
	open := make([]int, len(t.Nodes())+1) // by node: 1 + its pause
	for i := range t.Events {
		e := &t.Events[i]
		for _, c := range t.Changes(trace.EventID(i)) {
			k := open[c.Node] - 1
			switch paused := !c.Forget && trace.Process(c.Value) == trace.Paused; {
			case c.Field != trace.FieldProcess, paused == (k >= 0):
			case paused:
				all = append(all, still(t, e, c.Node))
				open[c.Node] = len(all)
			default:
				at := e.At
				if e.Prov == trace.Inferred {
					at++
				}
				to := wall(t, at)
				all[k].To, open[c.Node] = &to, 0
			}
		}
	}
	return all
}

// still is a pause that begins with an event. A run states its own to the microsecond; of one that was inferred from logs
// a trace tells neither how exactly it is known nor on what it rests beside the silence.
func still(t *trace.Trace, e *trace.Event, n trace.NodeID) Pause {
	p := Pause{Node: t.Node(n).ID, From: wall(t, e.At), FromKnown: e.Kind == trace.Pause, Evidence: BySilence}
	if e.Prov == trace.Simulated {
		exact := int64(0)
		p.Evidence, p.FromBoundUS, p.ToBoundUS = ByStatement, &exact, &exact
	}
	return p
}

// Ends reads off a trace which nodes their clusters went on without for some time at least.
func Ends(t *trace.Trace, least trace.Time) []End {
	all := []End{}
	last := map[int]trace.Time{} // by cluster
	over := make([]trace.EventID, len(t.Nodes())+1)
	for i := range t.Events {
		e := &t.Events[i]
		if e.Node == 0 {
			continue
		}
		last[t.Node(e.Node).Cluster] = e.At
		switch e.Kind {
		case trace.Crash:
			over[e.Node] = trace.EventID(i)
		case trace.Start:
			over[e.Node] = 0
		}
	}
	for n, id := range over {
		if id == 0 { // who crashed at the very beginning was not there
			continue
		}
		if node, at := t.Node(trace.NodeID(n)), t.Events[id].At; last[node.Cluster]-at >= least {
			all = append(all, End{Node: node.ID, At: wall(t, at), Abrupt: !t.ShutDown(id)})
		}
	}
	sorting.SortStableFunc(all, func(a, b End) int { return strings.Compare(a.At, b.At) })
	return all
}

// Restarts reads off a trace which processes were not their node's first.
func Restarts(t *trace.Trace) []Restart {
	all := []Restart{}
	before, abrupt := make([]bool, len(t.Nodes())+1), make([]bool, len(t.Nodes())+1) // the node had a process, which ended without a word
	for i := range t.Events {
		switch e := &t.Events[i]; e.Kind {
		case trace.Start:
			if before[e.Node] {
				all = append(all, Restart{Node: t.Node(e.Node).ID, At: wall(t, e.At), Abrupt: abrupt[e.Node], Earlier: e.Prov == trace.Inferred})
			}
			before[e.Node], abrupt[e.Node] = true, true
		case trace.Crash:
			before[e.Node], abrupt[e.Node] = true, !t.ShutDown(trace.EventID(i))
		}
	}
	return all
}

// Downtimes reads off a trace how long nodes were down before they restarted. A crash that was inferred lies at the last line.
func Downtimes(t *trace.Trace) []Downtime {
	all, crashed := []Downtime{}, map[trace.NodeID]trace.EventID{}
	for i := range t.Events {
		e := &t.Events[i]
		if e.Kind == trace.Crash {
			crashed[e.Node] = trace.EventID(i)
		}
		if id, ok := crashed[e.Node]; ok && e.Kind == trace.Start {
			crash := &t.Events[id]
			d := Downtime{Node: t.Node(e.Node).ID, From: wall(t, crash.At), To: wall(t, e.At), AtMostUS: e.At - crash.At}
			if crash.Prov == trace.Simulated || t.ShutDown(id) {
				d.AtLeastUS = d.AtMostUS
			}
			all = append(all, d)
			delete(crashed, e.Node)
		}
	}
	return all
}
