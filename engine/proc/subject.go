package proc

// With random-draws=separate, each kind of message, timer and task has its own random stream, which a number called its
// subject selects (see sim.Stream.For). These bits keep the numbers of timers and tasks apart from those of messages.
const (
	timerSubject = 1 << 63
	taskSubject  = 1 << 62
)

func (t Timer) subject() uint64 { return timerSubject | t.Arg<<8 | uint64(t.Kind) }

// subjectOf returns the number that selects the random stream for the processing time of a message, task or timer (see
// sim.Stream.For).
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
