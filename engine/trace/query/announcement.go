package query

import "tabletop/engine/trace"

// announcement follows one etcd member from each start until it serves clients. The model writes no entry for that, and so
// a trace has no event for it. This file applies the model's rule (engine/internal/etcd/announce.go) to the events.
type announcement struct {
	awaited uint64 // awaited is the index that the member must apply, or 0 while it has known no leader.
	done    history[bool]
}

// Announced reports whether a simulated etcd member has caught up with a leader since its last start. Until then it
// answers no client, not even one that asks for its status.
func (s State) Announced(n trace.NodeID) bool {
	done, _ := versionAt(s.index.announcements[n].done, s.Event())
	return done
}

// readAnnouncement needs the logs as they are after the event.
func (x *Index) readAnnouncement(id trace.EventID, e *trace.Event) {
	a := x.announcements[e.Node]
	if done, _ := lastVersion(a.done); done && e.Kind != trace.Start {
		return
	}
	logOf := func(n trace.NodeID) Log {
		l, _ := lastVersion(x.member(n, e.Group).log)
		return l
	}
	switch e.Kind {
	case trace.Start:
		x.announcements[e.Node] = announcement{done: append(a.done, version[bool]{since: id})}
		return
	case trace.LeaderKnown:
		a.awaited = logOf(e.Peer).Last
	case trace.Elected:
		own := logOf(e.Node)
		a.awaited = own.Last
		if own.tail == nil || own.tail.Term < uint64(e.Term) { // The first entry of its term follows the event.
			a.awaited++
		}
	case trace.Commit, trace.Apply:
	default:
		return
	}
	if a.awaited != 0 && logOf(e.Node).Applied >= a.awaited {
		setVersion(&a.done, id, true)
	}
	x.announcements[e.Node] = a
}
