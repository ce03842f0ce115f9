package proc

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Executor identifies a thread pool that has its own FIFO queue. Executors are numbered from 1, in the order of
// Options.Executors.
type Executor uint8

// Router is a Program that handles its messages on executors. Its timers still run on the machine's threads.
type Router interface {
	// Route returns where a message is handled, and how long that takes.
	Route(m *netsim.Message) (Executor, sim.Table)
	// Filter is called just before a message would be handled. If it returns true, it has recorded the message as
	// dropped, and Receive is not called.
	Filter(m *netsim.Message) bool
}

// Submit queues a task on an executor. It takes effect at the end of its service time, and is lost in a crash.
func (p *Process) Submit(e Executor, service sim.Table, task func()) {
	p.queues[e-1] = append(p.queues[e-1], work{task: task, executor: e, service: service})
	if !p.finishing {
		p.serveExecutors()
	}
}

// Continue is like Submit, but puts the task at the front of the queue. It is for the remainder of the work that the
// executor is running now.
func (p *Process) Continue(e Executor, service sim.Table, task func()) {
	p.queues[e-1] = slices.Insert(p.queues[e-1], 0, work{task: task, executor: e, service: service})
}

func (p *Process) route(m *netsim.Message) {
	e, service := p.router.Route(m)
	p.queues[e-1] = append(p.queues[e-1], work{message: m, executor: e, service: service})
}

func (p *Process) serveExecutors() {
	for i, queue := range p.queues {
		if len(queue) == 0 {
			continue
		}
		idle := p.options.Executors[i]
		for k := range p.busy {
			if p.busy[k].executor == Executor(i+1) {
				idle--
			}
		}
		for ; idle > 0 && len(queue) > 0 && p.running(); idle-- {
			p.begin(queue[0], queue[0].service)
			queue = remove(queue, 0)
		}
		p.queues[i] = queue
	}
}

// execute runs a task, or handles a message, once its simulated processing time has passed. It keeps other work from
// starting meanwhile, so that a task which this one passes to Continue gets the same thread.
func (p *Process) execute(w work) {
	p.finishing = true
	first := trace.EventID(p.record.Len())
	if w.task != nil {
		w.task()
	} else if !p.router.Filter(w.message) {
		p.receive(w.message)
	}
	p.finishing = false
	if names := p.options.ThreadNames; int(w.executor) <= len(names) {
		p.record.RanOn(names[w.executor-1], first)
	}
}

// queued returns the work that waits for a thread.
func (p *Process) queued() []work {
	return slices.Concat(p.queue, p.setups, slices.Concat(p.queues...))
}
