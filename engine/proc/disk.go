package proc

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// disk is how long a machine's syncs take, beside the usual.
type disk struct{ every, next trace.Time }

// Syncer is a Program whose writes are pending until they are synced.
type Syncer interface {
	Program
	// LoseUnsynced is called behind Crash when the power went off.
	LoseUnsynced(cause trace.EventID)
}

// SlowDisk makes every sync that begins from now on take so long, also after a crash; 0 ends that.
func (p *Process) SlowDisk(d trace.Time) { p.disk.every = d }

// StallDisk makes the next sync take so long.
func (p *Process) StallDisk(d trace.Time) { p.disk.next = d }

// Sync begins a sync and returns how long it takes: the usual time, unless the disk is slow or stalls. The timer fires at its
// end, whatever the process's clock does.
func (p *Process) Sync(t Timer, usual trace.Time) trace.Time {
	d := max(usual, p.disk.every, p.disk.next)
	p.disk.next = 0
	p.arm(armed{Timer: t, due: p.Now() + d, trueTime: true})
	return d
}

// PowerOff is a Crash that also loses what was not synced. It reports whether the process was alive.
func (p *Process) PowerOff(cause trace.EventID) bool {
	at, ok := p.crash(vocab.PoweredOff, cause)
	if s, syncs := p.program.(Syncer); ok && syncs {
		s.LoseUnsynced(at)
	}
	return ok
}
