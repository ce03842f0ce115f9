package proc

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// disk holds the injected durations of a machine's syncs: one for every sync, and one for the next sync only. Zero
// means no fault.
type disk struct{ every, next trace.Time }

// Syncer is a Program whose writes are pending until they are synced.
type Syncer interface {
	Program
	// LoseUnsynced is called after Crash if the crash was a power cut.
	LoseUnsynced(cause trace.EventID)
}

// SlowDisk makes every sync that begins from now on take d, even after a crash. A duration of 0 ends the fault.
func (p *Process) SlowDisk(d trace.Time) { p.disk.every = d }

// StallDisk makes only the next sync take d.
func (p *Process) StallDisk(d trace.Time) { p.disk.next = d }

// Sync begins a sync and returns how long it will take. That is the usual time, unless the disk is slow or stalls. The
// timer t fires when the sync ends, regardless of the rate of the process's clock.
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
