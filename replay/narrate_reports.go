package replay

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/text"
)

// What tablet servers tell the masters of Kudu: that they are there, and which tablets they have. A master keeps that in
// memory. When it was started anew, or elected, it has to be told once more: KUDU-1353.

// registration is a call of a tablet server that both sides have logged.
type registration struct {
	sent, read *fact
	call       trace.EventID
}

// registrations finds them, by each of the two facts. The server's line does not name the master: its thread serves one, and
// has said which when it connected.
func registrations(facts []fact) map[*fact]*registration {
	type pair struct{ server, master int }
	const longest = 1_000_000 // until the next heartbeat
	found, masters, open := map[*fact]*registration{}, map[thread]int{}, map[pair]*fact{}
	for i := range facts {
		f := &facts[i]
		switch {
		case f.st == nil || f.what != text.Note:
		case f.st.Text == text.FindsMaster:
			masters[f.thread()] = f.peer
		case f.st.Text == text.RegistersWith:
			if master, ok := masters[f.thread()]; ok && master != none {
				f.peer = master
				open[pair{f.node, master}] = f
			}
		case strings.HasPrefix(f.st.Text, text.Registers):
			p := pair{f.peer, f.node}
			if sent := open[p]; sent != nil && f.at-sent.at < longest {
				r := &registration{sent: sent, read: f, call: trace.NoEvent}
				found[sent], found[f] = r, r
			}
			delete(open, p)
		}
	}
	return found
}

// registers tells a registration from its two sides.
func (n *narrator) registers(f *fact, r *registration) {
	e := trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Group: n.catalog(), Peer: n.ids[f.peer]}
	if f == r.sent {
		r.call = n.emit(f, e, vocab.Register.String())
		return
	}
	e.Kind, e.Cause = trace.Receive, r.call
	n.emit(f, e, vocab.Register.String())
	n.hasServer(f, "registered")
}

// reportsAll sends a new leader all that a tablet server knows, behind the line that says so.
func (n *narrator) reportsAll(f *fact) {
	if f.peer == none || !n.runs(f.peer) {
		return // it has died, and the server does not know yet
	}
	call := n.emit(f, trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Group: n.catalog(), Peer: n.ids[f.peer]}, vocab.FullReport.String())
	n.expect(f.at+flies, func() { n.readsReport(f, call) })
}

// readsReport has a master read the report that a line tells of. No line tells when it did.
func (n *narrator) readsReport(sent *fact, call trace.EventID) {
	f := fact{at: sent.at + flies, node: sent.peer, peer: sent.node, prov: trace.Inferred, ref: ref{-1, 0}}
	e := trace.Event{Kind: trace.Receive, Cause: call, Group: n.catalog(), Peer: n.ids[sent.node]}
	if !n.runs(f.node) {
		e.Kind = trace.Drop
	}
	if n.emit(&f, e, vocab.FullReport.String()); e.Kind == trace.Receive && n.leads(n.ids[f.node], trace.SysCatalog) { // others do not read it
		n.hasServer(&f, "reported all")
	}
}

// runs reports whether a player's process is not known to be paused or gone.
func (n *narrator) runs(player int) bool {
	process, ok := n.b.Node(n.ids[player]).Process.Get()
	return !ok || trace.Process(process) == trace.Running
}

// placed shows a tablet on the servers that have it now, as far as they have no log of their own to tell that.
func (n *narrator) placed(f *fact, tablet string) {
	var now []int
	for _, id := range slices.Concat(f.st.Yes, f.st.No) {
		if i, ok := n.cast.index[id]; ok && !n.cast.players[i].spoken {
			now = append(now, i)
		}
	}
	before := n.holders[tablet]
	if len(now)+len(before) == 0 {
		return // and perhaps no group of those that are told apart
	}
	group, key := n.b.Group(tablet), vocab.Replica.Key(shortID(tablet))
	for _, i := range before {
		if !slices.Contains(now, i) {
			n.b.RemoveCell(n.ids[i], group, trace.Disk, key)
		}
	}
	for _, i := range now {
		n.b.SetCell(n.ids[i], group, trace.Disk, key, "as reported to "+n.name(f.node))
	}
	n.holders[tablet] = now
}
