package proc

// With random-draws=separate, each subject has its own random numbers (see sim.Stream.For). These bits keep the subject
// numbers of timers and tasks apart from those of messages.
const (
	timerSubject = 1 << 63
	taskSubject  = 1 << 62
)

func (t Timer) subject() uint64 { return timerSubject | t.Arg<<8 | uint64(t.Kind) }

// subjectOf returns the subject whose random numbers decide the service time of a piece of work.
func (p *Process) subjectOf(w work) uint64 {
	switch {
	case w.message != nil:
		return w.message.Subject()
	case w.task != nil:
		return taskSubject | uint64(w.executor)
	}
	return p.timers[p.timer(w.timer)].subject()
}

func (p *Process) reactorOfSocket(s *socket) int {
	return p.waking.Assign(uint64(s.conn), uint64(s.peer), reactors)
}

func (p *Process) reactorOfTimer(t *armed) int { return p.waking.Assign(t.seq, t.subject(), reactors) }
