package tracegen

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// What tablet servers tell the masters of Kudu: that they are there, and which tablets they have. A master keeps that in
// memory. When it was started anew, or elected, it has to be told once more: KUDU-1353.

// registration is a call of a tablet server that both sides have logged.
type registration struct {
	sent, read *timeline.Fact
	call       trace.EventID
}

// registrations finds them, by each of the two facts. The server's line does not name the master: its thread serves one, and
// has said which when it connected.
func registrations(facts []timeline.Fact) map[*timeline.Fact]*registration {
	type pair struct{ server, master roster.NodeIndex }
	const longest = 1_000_000 // until the next heartbeat
	found, masters, open := map[*timeline.Fact]*registration{}, map[timeline.Thread]roster.NodeIndex{}, map[pair]*timeline.Fact{}
	for i := range facts {
		f := &facts[i]
		switch {
		case f.Statement == nil || f.Kind != text.Note:
		case f.Statement.Reason == text.ReasonFindsMaster:
			masters[f.Thread()] = f.Peer
		case f.Statement.Reason == text.ReasonRegistersWith:
			if master, ok := masters[f.Thread()]; ok && master != roster.None {
				f.Peer = master
				open[pair{f.Node, master}] = f
			}
		case f.Statement.Reason == text.ReasonRegisters:
			p := pair{f.Peer, f.Node}
			if sent := open[p]; sent != nil && f.At.Sub(sent.At) < longest {
				r := &registration{sent: sent, read: f, call: trace.NoEvent}
				found[sent], found[f] = r, r
			}
			delete(open, p)
		}
	}
	return found
}

// registers tells a registration from its two sides.
func (n *emitter) registers(f *timeline.Fact, r *registration) {
	e := trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Group: n.catalog(), Peer: n.ids[f.Peer]}
	if f == r.sent {
		r.call = n.emit(f, e, vocab.Register.String())
		return
	}
	e.Kind, e.Cause = trace.Receive, r.call
	n.emit(f, e, vocab.Register.String())
	n.hasServer(f, "registered")
}

// reportsAll sends a new leader all that a tablet server knows, behind the line that says so.
func (n *emitter) reportsAll(f *timeline.Fact) {
	if f.Peer == roster.None || !n.runs(f.Peer) {
		return // it has died, and the server does not know yet
	}
	call := n.emit(f, trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Group: n.catalog(), Peer: n.ids[f.Peer]}, vocab.FullReport.String())
	n.expect(f.At+threshold.CallLatency, func() { n.readsReport(f, call) })
}

// readsReport has a master read the report that a line tells of. No line tells when it did.
func (n *emitter) readsReport(sent *timeline.Fact, call trace.EventID) {
	f := timeline.Fact{At: sent.At + threshold.CallLatency, Node: sent.Peer, Peer: sent.Node, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}}
	e := trace.Event{Kind: trace.Receive, Cause: call, Group: n.catalog(), Peer: n.ids[sent.Node]}
	if !n.runs(f.Node) {
		e.Kind = trace.Drop
	}
	if n.emit(&f, e, vocab.FullReport.String()); e.Kind == trace.Receive && n.leads(n.ids[f.Node], trace.SysCatalog) { // others do not read it
		n.hasServer(&f, vocab.ReportedAll)
	}
}

// runs reports whether a node's process is not known to be paused or gone.
func (n *emitter) runs(nodeIndex roster.NodeIndex) bool {
	process, ok := n.b.Node(n.ids[nodeIndex]).Process.Get()
	return !ok && !n.mayHaveEnded[nodeIndex] || ok && trace.Process(process) == trace.Running
}
