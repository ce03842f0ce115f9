package compose

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/history"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// operationReports lists the client operations in the order in which they were invoked, and also stores them in m.calls.
// Most details come from the trace. The client histories add what the trace lacks: error messages, and the server to
// which an unanswered request was sent.
func (m *Composer) operationReports() (all []report.Operation) {
	written := map[logfile.Ref]*history.Operation{}
	servers := map[logfile.Ref]roster.NodeIndex{}
	for _, o := range roster.Invocations(m.Roster.Logs, m.Roster) {
		line := logfile.Ref{Log: int32(o.Log), Line: int32(o.Line - 1)}
		written[line], servers[line] = o.Operation, o.ServerNode
	}
	for _, o := range trace.Operations(m.Shown) {
		client, line := m.Shown.Node(o.Client), m.Refs[o.Invoke]
		r := report.Operation{
			Client:  client.Name,
			Op:      o.Verb,
			Target:  o.Target,
			CallUS:  o.Call,
			Result:  o.Result,
			Cluster: client.Cluster,
		}
		server, inHistory := servers[line]
		if o.Server != 0 || !inHistory {
			server = roster.NodeIndex(o.Server) - 1
		}
		if !o.Open() {
			r.ReturnUS = &o.Return
		}
		m.addCall(&r, line, server, written[line])
		all = append(all, r)
	}
	if len(all) > 0 {
		all = append(all, m.operationsWithoutEffect()...)
	}
	sorting.SortStableFunc(all, func(a, b report.Operation) int { return cmp.Compare(a.CallUS, b.CallUS) })
	sorting.SortStableFunc(m.calls, func(a, b incidents.Call) int { return cmp.Compare(a.From, b.From) })
	return all
}

// operationsWithoutEffect lists the operations that certainly failed or were refused. The trace leaves them out.
func (m *Composer) operationsWithoutEffect() (all []report.Operation) {
	for i, l := range m.Roster.Logs {
		if l.History == nil {
			continue
		}
		for _, o := range slices.Concat(l.History.Failed, l.History.Refused) {
			op := trace.ParseOperation(o.Text)
			r := report.Operation{
				Client:   o.Client,
				Op:       op.Verb,
				Target:   op.Target,
				CallUS:   trace.Time(o.Call - int64(m.Origin)),
				Result:   o.Result,
				NoEffect: true,
				Cluster:  m.Roster.Histories[i].Cluster,
			}
			if o.Return >= 0 {
				r.ReturnUS = new(trace.Time(o.Return - int64(m.Origin)))
			}
			m.addCall(&r, logfile.Ref{Log: int32(i), Line: int32(o.Line - 1)}, roster.None, &o)
			all = append(all, r)
		}
	}
	return all
}

// addCall completes an operation with its timestamps, server and error, and records it for the later stages.
// The argument o is the operation as the client history has it, or nil if it comes from no history.
func (m *Composer) addCall(r *report.Operation, line logfile.Ref, server roster.NodeIndex, o *history.Operation) {
	call := incidents.Call{Cluster: r.Cluster, Server: server, Line: line, Answered: r.ReturnUS != nil, Checked: !r.NoEffect}
	call.From, call.To = m.Origin.Add(int64(r.CallUS)), m.Origin.Add(int64(*cmp.Or(r.ReturnUS, &r.CallUS)))
	r.Call = m.eventStamp(r.CallUS)
	if call.Answered {
		r.Return = new(m.eventStamp(*r.ReturnUS))
	}
	if o != nil {
		r.Server, r.Error = o.Server, format.Clip(o.Error)
		call.GaveUp = !call.Answered && o.Until >= o.Call && o.Error != ""
		call.Missing = o.Missing
	}
	if call.GaveUp {
		r.GaveUp = &report.GaveUp{WaitedUS: trace.Time(o.Until - o.Call), Error: r.Error}
		call.To, call.TimedOut = call.From.Add(o.Until-o.Call), r.GaveUp.TimedOut()
	}
	if server != roster.None {
		r.Server = m.Node(server).ID
	}
	m.calls = append(m.calls, call)
}
