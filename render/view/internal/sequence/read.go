package sequence

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// content is what a diagram shows, without its places. Times count from the beginning of the race.
type content struct {
	lanes    []lane
	homes    [2]lane // where each racer happens
	bars     []bar
	arrows   []arrow // the more important ones first
	marks    []mark
	outcomes []outcome
	length   trace.Time
	earlier  string // what the client had been told, empty if that does not matter
	expired  string // that a lease ran out before the race, empty if none did
	// grip is the lane of the handle, and gripOffset the time at which the handle has the value 0.
	grip       lane
	gripOffset trace.Time
}

// mark is a moment on a lane.
type mark struct {
	lane  lane
	at    trace.Time
	text  string
	event trace.EventID
	// racer is the index of the racer that it is, and noRacer for anything else.
	racer int
	order string // "1" or "2", or "?" while that is hidden
	// absent says that a racer does not happen on the axis, so only its text is shown.
	absent bool
}

const noRacer = -1

type outcome struct {
	query.RaceOutcome
	lane     lane
	at       trace.Time
	toClient bool // it is the end of a client's request
}

// reader takes the content of one run.
type reader struct {
	query.Race
	content
	index query.Index
	moved trace.EventID // by the handle, NoEvent for none
}

func read(d *Diagram) content {
	if !d.hasRacers() {
		return content{lanes: []lane{handleRow}, grip: handleRow, length: d.length()}
	}
	own := newReader(d, d.Race)
	if d.Undecided {
		own.readUndecided()
		own.lanes = own.orderLanes(nil)
		return own.content
	}
	own.readHandle(d.Handle)
	own.readRun()
	own.readExpiredLease()
	var others []content
	for _, race := range d.Alike {
		other := newReader(d, race)
		other.readRun()
		others = append(others, other.content)
	}
	own.lanes = own.orderLanes(others)
	for _, other := range others { // the line stays where this run's request lies beyond the axis
		own.earlier = cmp.Or(own.earlier, other.earlier)
	}
	if own.grip == handleRow {
		own.lanes = slices.Insert(own.lanes, 0, handleRow)
	}
	return own.content
}

func newReader(d *Diagram, race query.Race) *reader {
	r := &reader{Race: race, moved: trace.NoEvent}
	r.length = d.length()
	r.homes = homesOf(append([]query.Race{race}, d.Alike...))
	return r
}

func (r *reader) readRun() {
	r.readRacers()
	r.readStops()
	r.readDanger()
	r.readMessages()
	r.readElections()
	r.readEarlierAnswer()
	for _, o := range r.Outcomes {
		end := r.endOfRequest(o.Event)
		out := outcome{RaceOutcome: o, at: r.timeOf(o.Event), toClient: end != trace.NoEvent}
		if out.toClient {
			out.Event, out.lane = end, r.laneOf(end)
		}
		if out.toClient && len(r.outcomes) > 0 && r.outcomes[0].toClient {
			out.Text = "Second try: " + out.Text
		}
		r.outcomes = append(r.outcomes, out)
	}
}

// endOfRequest returns the event by which a client has got its result in the same step as another event, NoEvent for none.
func (r *reader) endOfRequest(last trace.EventID) trace.EventID {
	t := r.Trace
	for id := last; id >= 0 && t.TimeOf(id) == t.TimeOf(last); id-- {
		if t.Events[id].Kind == trace.Return {
			return id
		}
	}
	return trace.NoEvent
}

func (r *reader) timeOf(e trace.EventID) trace.Time { return r.Trace.TimeOf(e) - r.Began }

// firstEvent and lastEvent bound the events that lie on the axis.
func (r *reader) firstEvent() trace.EventID { return r.Trace.At(r.Began-1) + 1 }
func (r *reader) lastEvent() trace.EventID  { return r.Trace.At(r.Began + r.length) }

func (r *reader) readHandle(h *Handle) {
	if h == nil {
		return
	}
	r.grip = handleRow
	if h.Moves == trace.NoEvent {
		return
	}
	r.moved, r.gripOffset = h.Moves, r.timeOf(h.Moves)-h.Value
	r.grip = r.laneOf(h.Moves)
	if e := r.Trace.Events[h.Moves]; e.Kind == trace.Arrive { // a message that is held back waits at its sender
		r.grip = r.laneOf(e.Cause)
	}
}

func (r *reader) readRacers() {
	winner, _ := r.Winner()
	for i, racer := range r.Racers {
		m := mark{lane: r.homes[i], at: racer.At - r.Began, event: racer.Event, text: racer.Text, racer: i, order: "2"}
		if i == winner {
			m.order = "1"
		}
		switch {
		case !racer.Happens() && r.GoesOn:
			m.at, m.absent, m.text = r.length, true, "Not yet: "+racer.Text
		case !racer.Happens():
			m.at, m.absent, m.text = r.length, true, "Not in this run: "+racer.Text
		case m.at > r.length:
			m.at, m.absent, m.text = r.length, true, "Only at "+trace.Duration(m.at)+": "+racer.Text
		}
		r.marks = append(r.marks, m)
	}
}

// readElections marks who is elected meanwhile, since that is what makes an old leader's answer stale.
func (r *reader) readElections() {
	for id := r.firstEvent(); id <= r.lastEvent(); id++ {
		if e := &r.Trace.Events[id]; e.Kind == trace.Elected && e.Group == r.Trace.MainGroup() {
			text := r.Trace.Node(e.Node).Name + " is elected"
			r.marks = append(r.marks, mark{lane: r.laneOf(id), at: r.timeOf(id), event: id, text: text, racer: noRacer})
		}
	}
}

// readUndecided sets both racers at one moment, with the messages that lead straight to them. Its times are not the run's.
func (r *reader) readUndecided() {
	const length, sent, decided = 100, 38, 62
	r.length = length
	for i, racer := range r.Racers {
		r.marks = append(r.marks, mark{lane: r.homes[i], at: decided, text: racer.Text, racer: i, order: "?"})
		for _, e := range racer.Evidence {
			send := r.lastMessageBefore(e)
			if send == trace.NoEvent || r.Trace.Events[send].Peer != r.homes[i].node {
				continue
			}
			r.arrows = append(r.arrows, arrow{
				from: r.laneOf(send), to: r.homes[i], text: r.labelOf(send), role: ofRacer, racer: i,
				sent: sent, leaves: sent, arrived: decided, read: decided,
			})
		}
	}
	if r.Danger != "" {
		r.bars = append(r.bars, bar{lane: r.homes[1], kind: dangerBar, to: decided, open: true, text: r.Danger})
	}
}
