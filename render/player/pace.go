package player

import "tabletop/engine/trace"

// Durations of a paced player, in microseconds of wall time.
const (
	// TravelMicros is how long a message is on screen at least.
	TravelMicros = 450_000
	// A step spends at most so long on messages. Where more follow each other than fit, they overlap on screen.
	busiestStep = 6_000_000
	// A step spends at most so long on the time in which nothing happens.
	idlestStep = 2_000_000
	// A frame that comes later than this does not catch up: the tab was hidden.
	longestFrame = 250_000
)

// SetPace makes time slow down while a message that matters is on the wire, and run on while none is. Nil gives the even speed back.
// Where the player arrives does not depend on its pace.
func (p *Player) SetPace(matters func(send trace.EventID) bool) { p.matters = matters }

// SetLingering says which of the messages that matter travel twice as long, so that their labels can be read. Nil means none.
func (p *Player) SetLingering(lingers func(send trace.EventID) bool) { p.lingers = lingers }

// Paced reports whether a message that matters makes time slow down.
func (p *Player) Paced() bool { return p.matters != nil }

// leg is a paced way to a place.
type leg struct {
	event  trace.EventID
	at     trace.Time
	idle   float64 // the speed while nothing happens
	travel float64 // the wall time that one message takes
}

// plan returns the way from here to a place.
func (p *Player) plan(event trace.EventID, at trace.Time) leg {
	t, hops, free := p.branch().Trace, 0, trace.Time(0)
	for e := p.cursor.Event() + 1; e <= event; e++ {
		if ev := &t.Events[e]; ev.Kind.IsSend() && ev.At >= free && p.matters(e) {
			hops, free = hops+1, due(t, e)
		}
	}
	l := leg{event: event, at: at, idle: max(1, float64(at-p.at)/idlestStep), travel: min(TravelMicros, busiestStep/float64(max(1, hops)))}
	if p.speed != 0 {
		l.idle = p.speed
	}
	return l
}

// due returns when a message arrives or is lost; its sending if the trace does not tell.
func due(t *trace.Trace, send trace.EventID) trace.Time {
	if end := t.Arrival(send); end != trace.NoEvent {
		return t.TimeOf(end)
	}
	m, _ := t.Message(send) // a live run ends at the present
	return max(m.Due, t.TimeOf(send))
}

// walk spends wall time on a leg, and reports whether its end is reached. A live run's engine is extended on the way.
func (p *Player) walk(l leg, elapsed int64) (arrived bool) {
	wall, slowest := float64(min(elapsed, longestFrame)), l.idle
	defer func() { p.tempo = slowest }()
	for p.showUpTo(l, p.at); wall > 0 && p.at < l.at; {
		speed, until := p.limit(l)
		slowest = min(slowest, speed)
		reach := min(p.exact+wall*speed, float64(until))
		to := trace.Time(reach)
		if b := p.branch(); to > p.end() && b.Extend != nil {
			events, end := len(b.Trace.Events), p.end()
			if b.Extend(to); len(p.branch().Trace.Events) == events && p.end() == end {
				return true // the run has reached its limit
			}
		}
		if next := p.nextSend(min(to, p.end())); next < to {
			to, reach = next, max(p.exact, float64(next))
		} else if reach < float64(until) {
			wall = 0
		}
		wall -= (reach - p.exact) / speed
		p.exact = reach
		p.showUpTo(l, to)
	}
	return p.at >= l.at
}

func (p *Player) showUpTo(l leg, at trace.Time) { p.show(min(p.branch().Trace.At(at), l.event), at) }

// limit returns the speed that the messages on the wire allow, and until when it holds.
func (p *Player) limit(l leg) (speed float64, until trace.Time) {
	t := p.branch().Trace
	speed, until = l.idle, l.at
	for _, f := range p.cursor.Flights() {
		if end := due(t, f.Send); f.Arrive == trace.NoEvent && end > p.at && p.matters(f.Send) {
			travel := l.travel
			if p.lingers != nil && p.lingers(f.Send) {
				travel *= 2
			}
			speed, until = min(speed, float64(end-t.TimeOf(f.Send))/travel), min(until, end)
		}
	}
	return speed, until
}

// nextSend returns when the next message that matters is sent, or a time before that.
func (p *Player) nextSend(by trace.Time) trace.Time {
	events := p.branch().Trace.Events
	for e := p.cursor.Event() + 1; int(e) < len(events) && events[e].At < by; e++ {
		if events[e].Kind.IsSend() && p.matters(e) {
			return events[e].At
		}
	}
	return by
}

// playPaced plays on to the next stop, or in a live run without end.
func (p *Player) playPaced(elapsed int64) {
	const never = 1 << 53 // which a float still holds exactly
	if p.branch().Extend != nil {
		p.playing = !p.walk(leg{event: 1<<31 - 1, at: never, idle: p.Speed(), travel: TravelMicros}, elapsed)
		return
	}
	event, at, ok := p.next(UnitStop)
	if !ok {
		event, at = trace.EventID(len(p.branch().Trace.Events)-1), p.end()
	}
	if p.leg.event != event || p.leg.at != at || p.leg.idle == 0 {
		p.leg = p.plan(event, at)
	}
	p.playing = !p.walk(p.leg, elapsed)
}
