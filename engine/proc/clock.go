package proc

import (
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// clock is a machine's monotonic clock. It was last adjusted at the true time in the field since, when it showed the
// time in the field local. From then on it has run at the given percentage of the true rate, unless it is stopped.
type clock struct {
	since, local trace.Time
	percent      trace.Time
	stopped      bool
}

const normalRate = 100

// never is the due time of a timer whose clock is stopped.
const never = trace.Time(1) << 62

func (c clock) read(at trace.Time) trace.Time {
	switch {
	case c.stopped:
		return c.local
	case c.percent == normalRate:
		return c.local + at - c.since
	}
	return c.local + (at-c.since)*c.percent/normalRate
}

// when returns the first true time at which the clock reads local or more.
func (c clock) when(local trace.Time) trace.Time {
	switch ahead := local - c.local; {
	case c.stopped && ahead > 0:
		return never
	case c.percent == normalRate:
		return c.since + ahead
	default:
		return c.since + (ahead*normalRate+c.percent-1)/c.percent
	}
}

// Local returns the time on the process's own clock. It equals Now until SetClockRate or Suspend is called. Timers are
// set in local time, whereas events are stamped with Now.
func (p *Process) Local() trace.Time { return p.clock.read(p.Now()) }

// When returns the true time at which the process's clock will read local, if it keeps its rate.
func (p *Process) When(local trace.Time) trace.Time { return p.clock.when(local) }

// SetClockRate makes the clock run at a percentage of true time from now on, also after a crash.
func (p *Process) SetClockRate(percent int) {
	p.setClock(clock{percent: trace.Time(percent), stopped: p.clock.stopped})
}

// Suspend is a Pause in which the process's clock stands still, as when its virtual machine is frozen. Resume ends it.
func (p *Process) Suspend(cause trace.EventID) bool {
	if !p.pause(vocab.Suspended, cause) {
		return false
	}
	p.setClock(clock{percent: p.clock.percent, stopped: true})
	return true
}

// restartClock ends a suspension, if there is one.
func (p *Process) restartClock() {
	if p.clock.stopped {
		p.setClock(clock{percent: p.clock.percent})
	}
}

// setClock changes the rate of the clock or stops it, and reschedules the timers accordingly.
func (p *Process) setClock(c clock) {
	c.since, c.local = p.Now(), p.Local()
	p.clock = c
	for i := range p.timers {
		t := &p.timers[i]
		if t.overdue || t.trueTime {
			continue
		}
		t.due = c.when(t.local)
		if t.due != never {
			p.kernel.Schedule(sim.Event{At: t.due, Proc: p.proc, Kind: due, Arg: t.seq})
		}
	}
	if !c.stopped {
		p.recordDeadlines()
		p.recordedBy = c
	}
}

// recordDeadlines updates the election deadlines in the trace after the process's clock has changed. The trace holds
// them in true time, so each is converted to local time with the old clock, p.recordedBy, and back with the new one.
func (p *Process) recordDeadlines() {
	for _, g := range p.record.Node(p.ID).Groups {
		if at, known := g.Timer.Get(); known && at > 0 {
			if local := p.recordedBy.read(trace.Time(at)); local > p.clock.local {
				p.record.SetField(p.ID, g.Group, trace.FieldTimer, uint64(p.clock.when(local)))
			}
		}
	}
}
