package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// operationReports tells what clients did, and notes the calls for the incidents. A trace has only servers that answered: whom others asked
// the history tells, as it calls them if no log shows them. Nor has it the calls that certainly had no effect.
func (m *inference) operationReports(done *Import) (all []report.Operation) {
	t, written := done.Trace, map[logfile.Ref]*history.Operation{}
	servers := map[logfile.Ref]roster.NodeIndex{}
	for _, o := range roster.Invocations(m.Roster.Logs, m.Roster) {
		line := logfile.Ref{Log: int32(o.Log), Line: int32(o.Line - 1)}
		written[line], servers[line] = o.Operation, o.ServerNode
	}
	add := func(r report.Operation, line logfile.Ref, server roster.NodeIndex, o *history.Operation) {
		call := incidents.Call{Cluster: r.Cluster, Server: server, Line: line, Answered: r.ReturnUS != nil, Checked: !r.NoEffect}
		call.From, call.To = m.origin.Add(int64(r.CallUS)), m.origin.Add(int64(*cmp.Or(r.ReturnUS, &r.CallUS)))
		if r.Call = done.stamp(r.CallUS); call.Answered {
			r.Return = new(done.stamp(*r.ReturnUS))
		}
		if o != nil {
			r.Server, r.Error = o.Server, format.Clip(o.Error)
		}
		if o != nil && !call.Answered && o.Until >= o.Call && o.Error != "" {
			r.GaveUp = &report.GaveUp{WaitedUS: trace.Time(o.Until - o.Call), Error: r.Error}
			call.To, call.GaveUp, call.TimedOut = call.From.Add(o.Until-o.Call), true, r.GaveUp.TimedOut()
		}
		if server != roster.None {
			r.Server = m.Node(server).ID
		}
		all, m.calls = append(all, r), append(m.calls, call)
	}
	for _, o := range trace.Operations(t) {
		r, line := report.Operation{Client: t.Node(o.Client).Name, Op: o.Verb, Target: o.Target, CallUS: o.Call, Result: o.Result, Cluster: t.Node(o.Client).Cluster}, done.refs[o.Invoke]
		server, asked := servers[line]
		if o.Server != 0 || !asked {
			server = roster.NodeIndex(o.Server) - 1
		}
		if !o.Open() {
			r.ReturnUS = &o.Return
		}
		add(r, line, server, written[line])
	}
	for i, l := range m.Roster.Logs[:len(m.Roster.Logs)*numeric.Bit(len(all) > 0)] {
		if l.History == nil {
			continue
		}
		for _, o := range slices.Concat(l.History.Failed, l.History.Refused) {
			op := trace.ParseOperation(o.Text)
			r := report.Operation{Client: o.Client, Op: op.Verb, Target: op.Target, CallUS: trace.Time(o.Call - int64(m.origin)), Result: o.Result, NoEffect: true, Cluster: m.Roster.Histories[i].Cluster}
			if o.Return >= 0 {
				r.ReturnUS = new(trace.Time(o.Return - int64(m.origin)))
			}
			add(r, logfile.Ref{Log: int32(i), Line: int32(o.Line - 1)}, roster.None, &o)
		}
	}
	slices.SortStableFunc(all, func(a, b report.Operation) int { return cmp.Compare(a.CallUS, b.CallUS) })
	slices.SortStableFunc(m.calls, func(a, b incidents.Call) int { return cmp.Compare(a.From, b.From) })
	return all
}
