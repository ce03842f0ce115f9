package navigator

import (
	"cmp"
	"errors"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/strip"
)

// describeRace returns the strip below the stage, nil where there is none.
func (n *Navigator) describeRace() *protocol.Race {
	switch {
	case n.shown.Kind == screen.Knob:
		return raceOfKnob(n.session.Run())
	case !n.learning():
		return nil
	case n.shown.Kind == screen.Stop:
		return n.raceOfDecision()
	case n.shown.Kind == screen.Live:
		return n.session.Race()
	}
	return nil
}

func lastEvent(run *scenes.Run) trace.EventID { return trace.EventID(len(run.Trace.Events) - 1) }

func raceOfKnob(run *scenes.Run) *protocol.Race {
	values := run.Scene.Knob.Durations()
	axis, out := strip.AxisOfKnob(values), strip.Empty("")
	if race, found := run.KnobRace(); found {
		out = strip.Timed(race, axis, lastEvent(run))
	}
	for _, value := range values {
		out.Values = append(out.Values, axis.Place(value))
	}
	return out
}

// racesOfCure returns the strips of two runs, on the same axis unless that would hide the order of one.
// They are nil unless both runs have a race.
func racesOfCure(original, changed compare.Side) (without, with *protocol.Race) {
	before, hadRace := original.Run.Race()
	after, hasRace := changed.Run.Race()
	if !hadRace || !hasRace {
		return nil, nil
	}
	const mostTimesLonger = 12
	lay := func(race scenes.Race, side compare.Side) *protocol.Race {
		axis, own := strip.AxisFor(before, after), strip.AxisFor(race)
		if axis > mostTimesLonger*own {
			axis, race.Origin = own, cmp.Or(race.Origin, "The race begins")+" (larger scale)"
		}
		out := strip.Timed(race, axis, lastEvent(side.Run))
		for i, outcome := range race.Outcomes {
			t := side.Run.Trace
			out.Outcomes[i].Later = side.Stop == 0 || t.TimeOf(outcome.Event) > t.TimeOf(side.Run.Stops[side.Stop-1].Event)
		}
		return out
	}
	return lay(before, original), lay(after, changed)
}

// raceOfDecision returns the strip of a decision about an order, from its stop until the race is decided.
func (n *Navigator) raceOfDecision() *protocol.Race {
	run, status := n.session.Run(), n.session.Status()
	d, stop := run.Decision()
	if d == nil || !d.Race || !n.mayAsk(stop) || status.Stop < stop || status.InSight > lastStopOfRace(run, stop) {
		return nil
	}
	ways := n.waysOfRace(d)
	first := 0
	if run.Variant.ID == ways.variants[1] {
		first = 1
	}
	var out *protocol.Race
	if race, found := run.Race(); found {
		now := n.session.Event()
		if status.InSight > stop { // a stop's picture has all that happens at its instant
			now = run.Trace.At(run.Trace.TimeOf(now))
		}
		out = strip.Timed(race, ways.axis, now)
		out.Handle = &protocol.Handle{First: &first}
	} else {
		out = strip.Untimed("", []string{d.Ways[0].Text, d.Ways[1].Text}, &first)
	}
	if status.InSight == stop {
		out.Question = d.Text
	}
	if ways.endAlike {
		out.Handle, out.Question = nil, ""
	}
	return out
}

// lastStopOfRace returns the first stop on a learner's path by which the race is decided.
func lastStopOfRace(run *scenes.Run, decision int) int {
	race, found := run.Race()
	for _, stop := range run.Path() {
		if stop > decision && (!found || run.Stops[stop-1].Event >= race.Decided()) {
			return stop
		}
	}
	return len(run.Stops)
}

// racingWays is the two ways of a decision about an order.
type racingWays struct {
	of       *scenes.Run // for which this holds
	variants [2]string   // by the lane that each is to put first
	axis     strip.Axis
	endAlike bool // with this seed and these settings, the same racer wins in both
}

// waysOfRace runs the way that was not taken too. Its times tell which way is which, and keep the axis the same in both.
func (n *Navigator) waysOfRace(d *scenes.Decision) racingWays {
	run := n.session.Run()
	if n.ways.of == run {
		return n.ways
	}
	n.ways = racingWays{of: run, variants: [2]string{d.Ways[0].Variant, d.Ways[1].Variant}}
	var races [2]scenes.Race
	var safeWins [2]bool
	for i, variant := range n.ways.variants {
		way := run
		if variant != run.Variant.ID {
			way, _ = run.Scene.Run(n.optionsWith(variant, 0)) // an error is told when the learner takes that way
		}
		if way != nil {
			races[i], _ = way.Race()
			winner, _ := races[i].Winner()
			safeWins[i] = winner == 1
		}
	}
	if safeWins[0] && !safeWins[1] {
		n.ways.variants[0], n.ways.variants[1] = n.ways.variants[1], n.ways.variants[0]
	}
	_, hasRacers := run.Race()
	n.ways.endAlike = hasRacers && safeWins[0] == safeWins[1]
	n.ways.axis = strip.AxisFor(races[:]...)
	return n.ways
}

// order is what the strip's handle sends: a lane, 0 or 1, is to come first.
func (n *Navigator) order(lane *int, animate bool) error {
	race := n.describeRace()
	switch {
	case race == nil || race.Handle == nil:
		return errors.New("order: there is no race here whose order can be set")
	case lane == nil || *lane != 0 && *lane != 1:
		return errors.New("order: option is expected, the lane that is to come first: 0 or 1")
	case n.shown.Kind == screen.Live:
		return n.changeRun(animate, func() error { return n.session.PutFirst(*lane, animate) })
	}
	d, _ := n.session.Run().Decision()
	hasBegun := race.Question == ""
	return n.decide(n.waysOfRace(d).variants[*lane], hasBegun, false)
}
