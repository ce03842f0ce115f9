package proc

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/trace"
)

// Unread returns the messages that have arrived and that the program has not seen yet.
func (p *Process) Unread() (all []*netsim.Message) {
	for _, s := range p.sockets {
		all = append(all, s.waiting...)
	}
	for _, w := range p.queued() {
		all = append(all, w.message)
	}
	for _, j := range p.busy {
		all = append(all, j.message)
	}
	return slices.DeleteFunc(all, func(m *netsim.Message) bool { return m == nil })
}

// Discard removes an unread message.
func (p *Process) Discard(m *netsim.Message) {
	for i := range p.sockets {
		p.sockets[i].waiting = slices.DeleteFunc(p.sockets[i].waiting, func(w *netsim.Message) bool { return w == m })
	}
	is := func(w work) bool { return w.message == m }
	p.queue, p.setups = slices.DeleteFunc(p.queue, is), slices.DeleteFunc(p.setups, is)
	for i := range p.queues {
		p.queues[i] = slices.DeleteFunc(p.queues[i], is)
	}
	p.busy = slices.DeleteFunc(p.busy, func(j job) bool { return is(j.work) })
	p.servedWithPriority(m)
	p.serve()
}

func (p *Process) explainDrop(drop trace.EventID) {
	if !p.record.Detailed() {
		return
	}
	rule := "The connections of %s were reset when it resumed."
	if p.state == trace.Crashed {
		rule = "%s has crashed, so nothing reads its sockets."
	}
	p.record.Explain(drop, []trace.EventID{p.record.Node(p.ID).Process.Source}, rule, p.record.Info(p.ID).Name)
}
