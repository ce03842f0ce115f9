package proc_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

type idleProgram struct{}

func (idleProgram) Start(trace.EventID)                    {}
func (idleProgram) Receive(*netsim.Message, trace.EventID) {}
func (idleProgram) Fire(proc.Timer)                        {}
func (idleProgram) Crash()                                 {}

// withExecutors returns a process with two executors, which have one thread and two threads. The function task makes
// tasks that append their name and end time to ended.
func withExecutors() (k *sim.Kernel, p *proc.Process, task func(string) func(), ended *[]string) {
	k, record, ended := sim.New(1), trace.NewBuilder(trace.Header{}), new([]string)
	p = proc.New(k, netsim.New(k, record, netsim.Options{Nodes: 1}), record, record.AddNode(trace.Node{ID: "a"}),
		proc.Options{Machine: proc.Machine{Turn: sim.Constant(0), Wake: sim.Constant(0)}, Executors: []int{1, 2}})
	p.Run(idleProgram{})
	return k, p, func(name string) func() { return func() { *ended = append(*ended, fmt.Sprint(name, k.Now())) } }, ended
}

func TestAnExecutorIsFIFOAndAContinuationComesFirst(t *testing.T) {
	k, p, task, ended := withExecutors()
	p.Submit(1, sim.Constant(10), func() {
		p.Submit(2, sim.Constant(1), task("other"))
		p.Continue(1, sim.Constant(50), task("rest"))
	})
	p.Submit(1, sim.Constant(1), task("next"))
	for _, name := range []string{"a", "b", "c"} {
		p.Submit(2, sim.Constant(4), task(name))
	}
	for k.Step() {
	}
	assert.Equal(t, []string{"a4", "b4", "c8", "other11", "rest60", "next61"}, *ended)
}

func TestAPauseHoldsTasksAndACrashLosesThem(t *testing.T) {
	k, p, task, ended := withExecutors()
	for _, name := range []string{"first", "second", "lost", "lost"} {
		p.Submit(1, sim.Constant(10), task(name))
	}
	k.Advance(4)
	p.Pause(trace.NoEvent)
	for k.Step() {
	}
	k.Advance(100)
	p.Resume(trace.NoEvent)
	for len(*ended) < 2 && k.Step() {
	}
	p.Crash(trace.NoEvent)
	p.Restart(trace.NoEvent)
	for k.Step() {
	}
	assert.Equal(t, []string{"first106", "second116"}, *ended)
}
