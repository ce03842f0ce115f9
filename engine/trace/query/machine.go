package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// SlowSyncFrom is the least time of a sync that is worth showing. A healthy disk takes a millisecond or less.
const SlowSyncFrom trace.Time = 10_000

// Disk is what is wrong with a node's disk. The zero value is a healthy one, whose syncs are over too soon to be seen.
type Disk struct {
	Every trace.Time // how long each sync takes, 0 for the usual time
	Next  trace.Time // how long the next one will take, 0 for no stall ahead

	// Syncing says that a slow sync of Write has been under way from Since on.
	Syncing bool
	Stalled bool // that sync is one that was to stall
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
	Gains   int        // by how many percent it runs fast; negative if it runs slow
	Stopped bool       // the node is suspended
	Ahead   trace.Time // of true time; negative if it is behind
}

// machine is a node's disk and clock from an instant on.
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

// Disk returns what is wrong with a node's disk.
func (s State) Disk(n trace.NodeID) Disk {
	m, _ := s.index.machines[n].at(s.Event())
	return m.disk
}

// Clock returns how a node's clock differs from true time at an instant, which may lie behind the cursor's event.
func (s State) Clock(n trace.NodeID, now trace.Time) Clock {
	m, _ := s.index.machines[n].at(s.Event())
	return m.at(now).clock
}

func (x *Index) readMachine(id trace.EventID, e *trace.Event) {
	t, node := x.trace, e.Node
	var command vocab.MachineCommand
	switch e.Kind {
	case trace.Command:
		var ok bool
		if command, ok = vocab.ParseMachineCommand(t.Text(e.Text)); !ok {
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
	was, _ := h.last()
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
			m.disk.Syncing, m.disk.Stalled, m.disk.Write, m.disk.Since = true, was.disk.Stalled || was.disk.Next > was.disk.Every, w, e.At
		}
	case vocab.SyncEnds.Begins(text):
		m.disk = Disk{Every: m.disk.Every, Next: m.disk.Next}
	}
	if m != was {
		h.set(id, m)
		x.machines[node] = h
	}
}

// SlowSync returns the write whose sync an event begins, if that takes long enough to be worth showing.
func SlowSync(t *trace.Trace, id trace.EventID) (vocab.PendingWrite, bool) {
	for _, c := range t.Changes(id) {
		if c.Field == trace.FieldCell && !c.Forget && t.Text(c.Key) == vocab.KeyPendingWrite {
			w, ok := vocab.ParsePendingWrite(t.Text(trace.StringID(c.Value)))
			return w, ok && w.Takes >= SlowSyncFrom
		}
	}
	return vocab.PendingWrite{}, false
}

// Noteworthy reports whether an event is a note that a learner should be told. Beside raft, whose decisions are events of their own
// kinds, those are the notes of a slow sync and of a lost write. Other systems note their decisions.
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
	case vocab.SyncLost.Begins(text):
		return true
	}
	return !vocab.TraitsOf(t).Raft && t.Node(e.Node).Kind != trace.Client
}
