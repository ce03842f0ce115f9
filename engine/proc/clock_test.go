package proc_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// alarm notes the true times at which its timers fire.
type alarm struct {
	kernel *sim.Kernel
	fired  []trace.Time
}

func (*alarm) Start(trace.EventID)                    {}
func (*alarm) Receive(*netsim.Message, trace.EventID) {}
func (*alarm) Crash()                                 {}
func (a *alarm) Fire(proc.Timer)                      { a.fired = append(a.fired, a.kernel.Now()) }

func TestTimersRunByTheProcesssOwnClock(t *testing.T) {
	suspend := func(p *proc.Process) { p.Suspend(trace.NoEvent) }
	resume := func(p *proc.Process) { p.Resume(trace.NoEvent) }
	rate := func(percent int) func(*proc.Process) { return func(p *proc.Process) { p.SetClockRate(percent) } }
	for _, c := range []struct {
		name         string
		at400, at700 func(*proc.Process)
		timer, sync  trace.Time
	}{
		{"normal", rate(100), rate(100), 1000, 1000},
		{"slower", rate(50), rate(50), 1600, 1000},
		{"faster", rate(300), rate(300), 600, 1000},
		{"slower for a while", rate(10), rate(100), 1270, 1000},
		{"paused", func(p *proc.Process) { p.Pause(trace.NoEvent) }, resume, 1000, 1000},
		{"suspended", suspend, resume, 1300, 1000},
		{"another rate while suspended", suspend, func(p *proc.Process) { p.SetClockRate(200); resume(p) }, 1000, 1000},
	} {
		for _, syncs := range []bool{false, true} {
			k, record, none := sim.New(1), trace.NewBuilder(trace.Header{}), sim.Constant(0)
			id, a := record.AddNode(trace.Node{ID: "A"}), &alarm{kernel: k}
			p := proc.New(k, netsim.New(k, record, netsim.Options{Nodes: 1}), record, id,
				proc.Options{Machine: proc.Machine{Threads: 1, Timer: none, Turn: none, Wake: none}})
			p.Run(a)
			want := c.timer
			if syncs {
				want = c.sync
				p.Sync(proc.Timer{}, 1000)
			} else {
				p.Arm(proc.Timer{}, p.Local()+1000)
				record.SetField(id, record.Group(""), trace.FieldTimer, 1000)
			}
			until := func(at trace.Time) {
				for next, ok := k.Next(); ok && next <= at; next, ok = k.Next() {
					k.Step()
				}
				k.Advance(at)
			}
			until(400)
			c.at400(p)
			until(700)
			c.at700(p)
			until(5000)
			assert.Equal(t, []trace.Time{want}, a.fired, "%s, a sync: %t", c.name, syncs)
			if !syncs {
				assert.EqualValues(t, want, record.Node(id).Groups[0].Timer.V, "%s: the trace has the true deadline", c.name)
			}
		}
	}
}
