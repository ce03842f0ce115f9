package replay

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// evidenceOfTrace builds the index of evidence and the pauses from a trace. It is for traces that store no
// incidents, such as those of simulations, so that the later stages can report on them as they do on logs. The log line
// of event i is refs[i].
func evidenceOfTrace(
	t *trace.Trace, origin corrected.Time, logs []*logfile.Log, refs []logfile.Ref,
) (*evidence.Record, *pause.Result) {
	ro, end := &roster.Roster{Logs: logs}, int64(origin)+int64(t.End())
	for _, n := range t.Nodes() {
		ro.Nodes = append(ro.Nodes, roster.Node{
			Rank: len(ro.Nodes), ID: n.ID, Name: n.Name, Kind: n.Kind, Cluster: n.Cluster,
			HasLines: n.Kind != trace.Client, First: int64(origin), Last: end,
			Incarnations: []roster.Incarnation{{From: int64(origin), To: end}},
		})
	}
	var facts []timeline.Fact
	var pauses []pause.Pause
	paused, terms := map[roster.NodeIndex]int{}, map[election.Replica]uint64{}
	for i, e := range t.Events {
		at := origin.Add(int64(e.At))
		for _, c := range t.Changes(trace.EventID(i)) {
			n := roster.NodeIndex(c.Node) - 1
			f := timeline.Fact{At: at, Raw: int64(at), Node: n, Peer: roster.None, Ref: refs[i], Provenance: trace.Logged}
			replica := election.Replica{Node: n, Group: t.Group(c.Group)}
			switch c.Field {
			case trace.FieldTerm:
				terms[replica] = c.Value
			case trace.FieldRole:
				f.Kind = text.RoleIs
				f.Statement = &text.Statement{
					Kind: text.RoleIs, Group: replica.Group, Role: trace.Role(c.Value),
					Term: max(uint64(e.Term), terms[replica]), Now: e.Kind == trace.Elected,
				}
				if c.Forget {
					f.Statement, f.Ends, f.Detail = nil, true, &timeline.InferredDetail{Group: replica.Group}
				}
				facts = append(facts, f)
			case trace.FieldProcess:
				open := paused[n] - 1
				isPaused := !c.Forget && trace.Process(c.Value) == trace.Paused
				if isPaused && open < 0 {
					pauses = append(pauses, pause.Pause{
						Node: n, From: at, To: corrected.Time(end), Open: true,
						Evidence: report.ByStatement, Refs: refs[i : i+1],
					})
					paused[n] = len(pauses)
					if e.Prov != trace.Simulated {
						pauses[len(pauses)-1].Evidence, pauses[len(pauses)-1].Unbound = report.BySilence, true
					}
				} else if !isPaused && open >= 0 {
					pauses[open].To, pauses[open].Open, paused[n] = at, false, 0
				}
			}
		}
		if e.Node != 0 {
			applyProcessEvent(&ro.Nodes[e.Node-1], t, trace.EventID(i), int64(at), end)
		}
	}
	r := evidence.Gather(ro, align.Estimate(ro, nil, true), facts, make([][]election.VoteRead, len(ro.Nodes)))
	return r, pause.Given(r, pauses)
}

// applyProcessEvent records a start or a crash in the node's list of processes, n.Incarnations. Only a simulated crash
// sets Killed, because only its time is exact. A crash that was inferred from logs has the time of the last line.
func applyProcessEvent(n *roster.Node, t *trace.Trace, id trace.EventID, at, end int64) {
	last := &n.Incarnations[len(n.Incarnations)-1]
	switch e, ended := &t.Events[id], last.To < end; {
	case e.Kind == trace.Crash && !ended:
		last.To, last.Stopped, last.Killed = min(at, end-1), t.ShutDown(id), e.Prov == trace.Simulated
		n.End = &roster.ProcessEnd{At: corrected.Time(at), Stopped: last.Stopped}
	case e.Kind == trace.Start && ended:
		n.Incarnations, n.End = append(n.Incarnations, roster.Incarnation{From: at, To: end, Started: true}), nil
	case e.Kind == trace.Start && len(n.Incarnations) == 1:
		last.From, last.Started = at, true
	}
}
