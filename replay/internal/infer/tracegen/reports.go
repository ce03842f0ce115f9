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

// This file writes the registrations and tablet reports that Kudu's tablet servers send to the masters. A master keeps
// this information only in memory, so it must be sent again after a restart or an election (see KUDU-1353).

// registration is a tablet server's registration with a master, which both of them logged.
type registration struct {
	sent, read *timeline.Fact
	call       trace.EventID
}

// registrations pairs the line in which a tablet server registers with the master's line about that registration. Both
// facts are keys of the result. The server's line does not name the master, so we set its fact's Peer from an earlier
// line of the same thread:
//
//	Connected to a master server at 127.0.0.12:7051
//	Registering TS with master...
func registrations(facts []timeline.Fact) map[*timeline.Fact]*registration {
	type pair struct{ server, master roster.NodeIndex }
	// The master must log the registration before the next heartbeat, which is one second later.
	const longest = 1_000_000
	found := map[*timeline.Fact]*registration{}
	masters := map[timeline.Thread]roster.NodeIndex{}
	open := map[pair]*timeline.Fact{}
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

// emitRegistration writes the sending or the receipt of a registration, depending on which side logged the fact.
func (n *emitter) emitRegistration(f *timeline.Fact, r *registration) {
	e := trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Group: n.catalog(), Peer: n.ids[f.Peer]}
	if f == r.sent {
		r.call = n.emit(f, e, vocab.Register.String())
		return
	}
	e.Kind, e.Cause = trace.Receive, r.call
	n.emit(f, e, vocab.Register.String())
	n.hasServer(f, "registered")
}

// emitFullReport writes the full tablet report that a tablet server sends to a new leader after logging:
//
//	Master 127.0.0.12:7051 was elected leader, sending a full tablet report...
func (n *emitter) emitFullReport(f *timeline.Fact) {
	if f.Peer == roster.None || !n.runs(f.Peer) {
		return // The master is unknown, or has stopped without the tablet server noticing yet.
	}
	request := trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Group: n.catalog(), Peer: n.ids[f.Peer]}
	call := n.emit(f, request, vocab.FullReport.String())
	n.schedule(f.At+threshold.CallLatency, func() { n.receiveFullReport(f, call) })
}

// receiveFullReport writes a master's receipt of a full tablet report. Masters do not log this, so the event is
// inferred.
func (n *emitter) receiveFullReport(sent *timeline.Fact, call trace.EventID) {
	f := timeline.Fact{
		At: sent.At + threshold.CallLatency, Node: sent.Peer, Peer: sent.Node,
		Provenance: trace.Inferred, Ref: logfile.NoLine,
	}
	e := trace.Event{Kind: trace.Receive, Cause: call, Group: n.catalog(), Peer: n.ids[sent.Node]}
	if !n.runs(f.Node) {
		e.Kind = trace.Drop
	}
	n.emit(&f, e, vocab.FullReport.String())
	// Only the leading master processes tablet reports.
	if e.Kind == trace.Receive && n.leads(n.ids[f.Node], trace.SysCatalog) {
		n.hasServer(&f, vocab.ReportedAll)
	}
}

// runs reports whether a node's process is running. A process in an unknown state counts as running, unless it may have
// crashed.
func (n *emitter) runs(nodeIndex roster.NodeIndex) bool {
	process, ok := n.b.Node(n.ids[nodeIndex]).Process.Get()
	if !ok {
		return !n.mayHaveEnded[nodeIndex]
	}
	return trace.Process(process) == trace.Running
}
