package tserver

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/internal/catalog"
	"tabletop/engine/internal/kudu/wire"
	"tabletop/engine/internal/rpc"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// beat is a heartbeat thread of a tablet server: of one master, or of whichever leads. One heartbeat is under way at a
// time.
type beat struct {
	server   *TabletServer
	slot     uint64
	master   trace.NodeID         // 0 where it has yet to find the leader
	number   uint64               // of the next report
	dirty    map[string]uint64    // tablets that changed, with the first report that tells
	last     wire.HeartbeatAnswer // of the last heartbeat that succeeded
	full     bool                 // the next report is full: the master has become leader
	failures int                  // in a row
	call     uint64               // the heartbeat under way, 0 for none
	sent     uint64               // its report's number
	asked    []uint64             // calls under way that look for the leader
	followed trace.NodeID         // the leader it found last
	soon     bool                 // something became dirty: no waiting for the interval
	sweep    trace.Time           // when tombstones are told of next
	cause    trace.EventID        // why the next heartbeat is sent before its time
}

// heartbeat_interval_ms, heartbeat_rpc_timeout_ms, heartbeat_max_failures_before_backoff.
const (
	beatInterval = 1_000_000
	beatTimeout  = 15_000_000
	beatFailures = 3
	// beatTimeoutOld is that of a thread that follows the leader: heartbeater.cc of 0.7 has it fixed.
	beatTimeoutOld = 10_000_000
)

// sweepInterval is how often tombstones are told of, as a master may order their deletion by then.
const sweepInterval = 1_800_000_000

// newBeat returns a thread that believes to have been asked for everything: so a process's first heartbeat carries its
// registration and a full report.
func newBeat(s *TabletServer, slot int, master trace.NodeID) *beat {
	b := &beat{server: s, slot: uint64(slot), master: master, dirty: map[string]uint64{},
		last: wire.HeartbeatAnswer{Reregister: true, Full: true}, sweep: s.Process.Local() + sweepInterval}
	b.server.record.showDirty(b)
	return b
}

// mark notes that the next report has to tell of a tablet, and has it sent at once (TriggerASAP).
func (b *beat) mark(tablet string, cause trace.EventID) {
	b.dirty[tablet] = b.number
	b.server.record.showDirty(b)
	if b.soon {
		return
	}
	b.soon = true
	if b.call == 0 && len(b.asked) == 0 {
		b.wake(0, cause)
	}
}

func (b *beat) wake(after trace.Time, cause trace.EventID) {
	b.cause = cause
	b.server.Process.Arm(proc.Timer{Kind: beatTimer, Arg: b.slot}, b.server.Process.Local()+after)
}

// begin starts a heartbeat, or the search for whom to send it to.
func (b *beat) begin(cause trace.EventID) {
	b.soon = false
	if b.master != 0 {
		b.send(cause)
		return
	}
	for _, m := range b.server.memory.masters {
		b.asked = append(b.asked, b.server.RPC.Call(&netsim.Message{To: m, Kind: trace.Request, Name: vocab.DiscoveryLabel,
			Body: wire.ConnectToMaster{}}, 0, beatTimeout, cause))
	}
}

func (b *beat) send(cause trace.EventID) {
	s := b.server
	h := wire.TSHeartbeat{Server: s.Name, Instance: s.instance, Registers: b.last.Reregister, Live: s.live(), Report: b.report()}
	b.sent = h.Report.Number
	kind, name := h.Describe(s.Env.Tablets)
	patience := trace.Time(beatTimeout)
	if !s.Options.HeartbeatAll {
		patience = beatTimeoutOld
	}
	b.call = s.RPC.Call(&netsim.Message{To: b.master, Kind: kind, Name: name, Body: h}, 0, patience, cause)
}

// report makes the next report: of all tablets where the master asked for that or has become leader, else of what
// changed since the last one that was acknowledged.
func (b *beat) report() *catalog.Report {
	s := b.server
	if now := s.Process.Local(); now >= b.sweep {
		b.sweep = now + sweepInterval
		b.markTombstones()
	}
	r := &catalog.Report{Server: s.Name, Number: b.number, Full: b.full || b.last.Full}
	b.number++
	if r.Full {
		for _, replica := range s.memory.replicas {
			if replica != nil {
				r.Tablets = append(r.Tablets, replica.Report())
			}
		}
		return r
	}
	for _, tablet := range sorting.Sorted(maps.Keys(b.dirty)) {
		if replica := s.memory.byTablet[tablet]; replica != nil {
			r.Tablets = append(r.Tablets, replica.Report())
		} else {
			r.Removed = append(r.Removed, tablet)
		}
	}
	return r
}

func (b *beat) markTombstones() {
	for _, d := range b.server.disk.tablets {
		if d.Tombstone {
			b.dirty[d.Tablet] = b.number
		}
	}
}

// owns reports whether a call is this thread's.
func (b *beat) owns(call uint64) bool { return b.call == call || slices.Contains(b.asked, call) }

// answered ends a call with its answer.
func (b *beat) answered(in *netsim.Message, at trace.EventID) {
	if in.Call != b.call {
		b.found(in, at)
		return
	}
	b.call = 0
	a, ok := in.Body.(wire.HeartbeatAnswer)
	if !ok || a.Status != catalog.OK { // a master that has not started yet knows no heartbeat
		b.fail(false, at)
		return
	}
	b.server.record.believe(in.From, belief(a.Leader))
	if !b.server.Options.HeartbeatAll && !a.Leader {
		b.fail(false, at) // "master is no longer the leader": what it was told does not count
		return
	}
	b.failures = 0
	b.full = b.server.Options.FullOnNewLeader && b.server.Options.HeartbeatAll &&
		!b.last.Leader && a.Leader
	b.last = a
	b.acknowledged()
	b.end(at)
}

// acknowledged cleans what the acknowledged report has told: not what became dirty while it was under way. A follower's
// OK acknowledges too, which is safe because of the full report that follows when it becomes leader.
func (b *beat) acknowledged() {
	had := len(b.dirty)
	maps.DeleteFunc(b.dirty, func(_ string, report uint64) bool { return report <= b.sent })
	if len(b.dirty) != had {
		b.server.record.showDirty(b)
	}
}

// found handles an answer of the search for the leader. The first that says it leads is believed.
func (b *beat) found(in *netsim.Message, at trace.EventID) {
	r, ok := in.Body.(wire.Reply)
	b.server.record.believe(in.From, belief(r.Leader))
	if !ok || !r.Leader {
		b.unfound(in.Call, at)
		return
	}
	b.asked, b.master = nil, in.From
	if b.followed != in.From {
		b.full = b.server.Options.FullOnNewLeader
		b.followed = in.From
	}
	b.send(at)
}

// unfound counts an answer without a leader. Kudu asks again at once; here a round that found none is a heartbeat that
// failed, and the next one comes a second later.
func (b *beat) unfound(call uint64, at trace.EventID) {
	b.asked = slices.DeleteFunc(b.asked, func(id uint64) bool { return id == call })
	if len(b.asked) == 0 {
		b.fail(false, at)
	}
}

// failed ends a call without an answer.
func (b *beat) failed(c rpc.Call, timedOut bool, at trace.EventID) {
	if timedOut {
		at = b.server.record.timedOut(c)
	}
	b.server.record.believe(c.Request.To, vocab.MasterSilent)
	if c.Request.Call != b.call {
		b.unfound(c.Request.Call, at)
		return
	}
	b.call = 0
	b.fail(timedOut, at)
}

// fail ends a heartbeat that was not acknowledged. What the master asked for before, it is taken to ask for still. A thread that
// follows the leader looks for another at once if this one refused, and after several heartbeats if it is silent.
func (b *beat) fail(silent bool, at trace.EventID) {
	b.failures++
	if !b.server.Options.HeartbeatAll && (!silent || b.failures%beatFailures == 0) {
		b.master = 0
	}
	b.end(at)
}

// end arms the next heartbeat: at once when something is dirty or asked for, the latter not after several failures.
func (b *beat) end(at trace.EventID) {
	switch {
	case b.soon, b.failures < beatFailures && (b.last.Reregister || b.last.Full):
		b.wake(0, at)
	default:
		b.wake(beatInterval, trace.NoEvent)
	}
}
