package navigator

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/scenes/drag"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// stageKnob puts the knob's run on the stage. A dragged knob shows the run at the handle's position. Otherwise it shows
// a typical run at to.Value, and the returned screen has that value in the knob's own spelling.
func (n *Navigator) stageKnob(to screen.Screen) (screen.Screen, error) {
	t, err := n.newTrial(to.Kind)
	if err != nil {
		return to, err
	}
	k := n.scene().Knob
	if k == nil {
		return to, errors.New("knob: this lesson has none")
	}
	var o scenes.Options
	if to.Dragged {
		o, err = n.draggedOptions(k.Variant, to)
	} else {
		to.Value, err = k.Value(cmp.Or(to.Value, k.Values[0]))
		if err != nil {
			return to, err
		}
		o = k.Options(to.Value)
		o.Seed = to.Seed
		if o.Seed == 0 {
			o.Seed = n.typicalSeed(to.Value, t.roles)
		}
	}
	if err != nil {
		return to, err
	}
	if err := n.session.ShowKnob(o); err != nil {
		return to, err
	}
	n.trial = t
	return to, nil
}

// draggedOptions returns the options of a variant's run at the position of the race's handle.
func (n *Navigator) draggedOptions(variant string, to screen.Screen) (scenes.Options, error) {
	race, err := n.dragged()
	if err != nil {
		return scenes.Options{}, err
	}
	at, err := n.positionOn(to, race)
	return race.Options(variant, at), err
}

func (n *Navigator) countsAt(value string) compare.Counts {
	return n.counter.AtKnob(n.scene(), n.scene().Knob.Options(value))
}

// typicalSeed returns the seed of a run that ends as most counted runs do, and whose nodes have the lesson's roles. If
// there is none yet, it counts a few more seeds, so that the nodes do not change roles when later counts arrive.
func (n *Navigator) typicalSeed(value string, lesson scenes.Roles) uint64 {
	const mostAtOnce = 30
	demand := n.knobDemand([]string{value})
	demand.Runs = mostAtOnce
	lacking := func() bool { return len(lesson) > 0 && n.countsAt(value).TypicalIn(lesson) == 0 }
	for lacking() {
		if !n.counter.Run(demand, lacking) {
			break
		}
	}
	counts := n.countsAt(value)
	return cmp.Or(counts.TypicalIn(lesson), counts.Typical())
}

// keepTypical shows another run if the shown run is no longer typical of the counts.
func (n *Navigator) keepTypical() error {
	showsTypical := n.shown.Kind == screen.Knob && n.shown.Seed == 0 && !n.shown.Dragged
	if showsTypical && n.typicalSeed(n.shown.Value, n.trial.roles) != n.session.Run().Seed {
		return n.show(n.shown, false)
	}
	return nil
}

func (n *Navigator) describeKnob() *protocol.Knob {
	run, k := n.session.Run(), n.scene().Knob
	value := k.Setting(drag.PositionOf(run)).Value
	out := &protocol.Knob{
		Key:        k.Key,
		Value:      value,
		Label:      k.Label,
		Caption:    k.Caption,
		Conditions: compare.Conditions(k),
		Of:         compare.KnobRuns,
		Sentence:   compare.Sentence(run, run.KnobStop()),
		Bad:        run.Bad,
		Chosen:     n.shown.Seed != 0,
		CostName:   k.FailoverText,
		RealName:   k.RealText,
		With:       k.WithText,
	}
	if slices.Contains(k.Values, value) {
		out.Other = n.countsAt(value).FirstIn(n.trial.roles, !run.Bad)
	}
	out.OtherRoles = compare.Side{Run: run, Stop: run.KnobStop()}.OtherRoles(n.trial.roles)
	out.Conditions = strings.TrimSpace(out.OtherRoles + " " + out.Conditions)
	var all []compare.Counts
	for i, d := range k.Durations() {
		value := k.Values[i]
		counts := n.countsAt(value)
		bar := protocol.Bar{Value: value, Label: trace.Duration(d), Runs: len(counts), Bad: counts.Bad()}
		if real, ok := k.RealAt(value); ok {
			bar.Real = &protocol.Share{Runs: real.Runs, Bad: real.Bad}
		}
		if k.FailoverText != "" {
			bar.CostUs = counts.Failover()
		}
		out.Bars = append(out.Bars, bar)
		all = append(all, counts)
	}
	out.BadName = compare.BadName(run.Scene, k.Variant, all...)
	return out
}
