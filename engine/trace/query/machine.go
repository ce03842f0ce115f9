package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// SlowSyncFrom is the shortest sync time that is worth showing. A healthy disk takes a millisecond or less.
const SlowSyncFrom trace.Time = 10_000

// Disk describes the faults of a node's disk. The zero value is a healthy disk, whose syncs are too short to show.
type Disk struct {
	Every trace.Time // Every is how long each sync takes, or 0 for the usual time.
	Next  trace.Time // Next is how long the next sync will take, or 0 if no stall is pending.

	// Syncing is true while a slow sync is under way. Write is what it syncs, and Since is when it began.
	Syncing bool
	Stalled bool // Stalled is true if stall-disk caused the current sync to be slow.
	Write   vocab.PendingWrite
	Since   trace.Time
}

// Progress returns how much of the sync is done at an instant, from 0 to 1.
func (d Disk) Progress(now trace.Time) float32 {
	if !d.Syncing {
		return 0
	}
	return max(0, min(float32(now-d.Since)/float32(d.Write.Takes), 1))
}

// Pending reports whether a log entry is written and not yet synced.
func (d Disk) Pending(index uint64) bool {
	return d.Syncing && d.Write.First <= index && index <= d.Write.Last
}

// Clock is how a node's own clock differs from true time. The zero value is a true clock.
type Clock struct {
	Gains   int        // Gains is by how many percent the clock runs fast. It is negative if the clock runs slow.
	Stopped bool       // Stopped is true while the node is suspended.
	Ahead   trace.Time // Ahead is how far the clock is ahead of true time. It is negative if the clock is behind.
}

// machine is the state of a node's disk and clock. The field since is the time at which that state began.
type machine struct {
	disk  Disk
	clock Clock
	since trace.Time
}

func (m machine) at(now trace.Time) machine {
	if passed := max(0, now-m.since); m.clock.Stopped {
		m.clock.Ahead -= passed
	} else {
		m.clock.Ahead += passed * trace.Time(m.clock.Gains) / 100
	}
	m.since = now
	return m
}

// Disk returns the faults of a node's disk.
func (s State) Disk(n trace.NodeID) Disk {
	m, _ := versionAt(s.index.machines[n], s.Event())
	return m.disk
}

// Clock returns how a node's clock differs from true time at an instant, which may be later than the cursor's event.
func (s State) Clock(n trace.NodeID, now trace.Time) Clock {
	m, _ := versionAt(s.index.machines[n], s.Event())
	return m.at(now).clock
}

func (x *Index) readMachine(id trace.EventID, e *trace.Event) {
	t, node := x.trace, e.Node
	var command vocab.MachineCommand
	switch e.Kind {
	case trace.Command:
		var ok bool
		command, ok = vocab.ParseMachineCommand(t.Text(e.Text))
		if !ok {
			return
		}
		node = t.Lookup(command.Node)
	case trace.Pause, trace.Resume, trace.Crash:
	case trace.Note:
		if !vocab.TraitsOf(t).Disks {
			return
		}
	default:
		return
	}
	h := x.machines[node]
	was, _ := lastVersion(h)
	was = was.at(e.At)
	m := was
	switch text := t.Text(e.Text); {
	case command.Verb == vocab.SlowDisk:
		m.disk.Every = command.Duration
	case command.Verb == vocab.StallDisk:
		m.disk.Next = command.Duration
	case command.Verb == vocab.ClockRate:
		m.clock.Gains = command.Percent - 100
	case e.Kind == trace.Crash:
		m.clock.Stopped, m.disk = false, Disk{Every: m.disk.Every, Next: m.disk.Next}
	case e.Kind != trace.Note:
		m.clock.Stopped = e.Kind == trace.Pause && text == vocab.Suspended
	case vocab.SyncBegins.Begins(text):
		m.disk = Disk{Every: was.disk.Every}
		if w, slow := SlowSync(t, id); slow {
			m.disk.Syncing, m.disk.Write, m.disk.Since = true, w, e.At
			m.disk.Stalled = was.disk.Stalled || was.disk.Next > was.disk.Every
		}
	case vocab.SyncEnds.Begins(text):
		m.disk = Disk{Every: m.disk.Every, Next: m.disk.Next}
	}
	if m != was {
		setVersion(&h, id, m)
		x.machines[node] = h
	}
}

// SlowSync returns the write that an event begins to sync. It returns false unless that sync takes at least
// SlowSyncFrom.
func SlowSync(t *trace.Trace, id trace.EventID) (vocab.PendingWrite, bool) {
	for _, c := range t.Changes(id) {
		if c.Field == trace.FieldCell && !c.Forget && t.Text(c.Key) == vocab.KeyPendingWrite {
			w, ok := vocab.ParsePendingWrite(t.Text(trace.StringID(c.Value)))
			return w, ok && w.Takes >= SlowSyncFrom
		}
	}
	return vocab.PendingWrite{}, false
}

// Noteworthy reports whether an event is a Note that is worth showing to a learner. Notes of a slow sync, a lost
// write or a snapshot always are. A server's other notes are shown only in systems without raft, which record their decisions as
// notes. Raft's decisions have event kinds of their own.
func Noteworthy(t *trace.Trace, id trace.EventID) bool {
	e := &t.Events[id]
	if e.Kind != trace.Note || e.Node == 0 {
		return false
	}
	switch text := t.Text(e.Text); {
	case vocab.SyncBegins.Begins(text):
		_, slow := SlowSync(t, id)
		return slow
	case vocab.SyncEnds.Begins(text):
		for before := id - 1; before >= 0 && e.At-t.TimeOf(before) < SlowSyncFrom; before-- {
			if b := &t.Events[before]; b.Kind == trace.Note && b.Node == e.Node && vocab.SyncBegins.Begins(t.Text(b.Text)) {
				return false
			}
		}
		return true
	case vocab.SyncLost.Begins(text), text == vocab.SnapshotFailed, vocab.Restores(text):
		return true
	}
	return !vocab.TraitsOf(t).Raft && t.Node(e.Node).Kind != trace.Client
}
