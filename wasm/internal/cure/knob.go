package cure

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/drag"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// Knob is the screen on which the learner varies one setting.
type Knob struct{ trial }

// openKnob shows the run at the handle's position if to.Dragged is set. Otherwise the run uses to.Value, with to.Seed or
// a typical seed.
func (l Lesson) openKnob(to screen.Screen) (activity.Activity, error) {
	k := l.Scene().Knob
	if k == nil {
		return nil, errors.New("knob: this lesson has none")
	}
	var o scenes.Options
	var err error
	if race, raceErr := l.race(); to.Far && raceErr == nil {
		o = race.Options(k.Variant, race.Far)
	} else if to.Dragged {
		o, err = l.draggedOptions(k.Variant, l.Handle)
	} else if to.Value, err = k.Value(cmp.Or(to.Value, k.Values[0])); err == nil {
		o = k.Options(to.Value)
		if to.Seed == 0 {
			o.Seed = l.typicalSeed(to.Value)
		}
		o.Seed = cmp.Or(to.Seed, o.Seed)
	}
	if err != nil {
		return nil, err
	}
	o.Details = true
	run, err := l.Cache.dragged.RunScript(l.Scene(), o)
	if err != nil {
		return nil, err
	}
	knob := Knob{l.newTrial(to, session.New(l.Shared, run, o, cues))}
	knob.diagram = knob.drawRace()
	return knob, knob.Transport.SeekPosition(run.KnobStop())
}

func (knob *Knob) drawRace() *view.RaceDiagram {
	race, err := knob.lesson.race()
	if err != nil {
		return nil
	}
	run := knob.Data().Run
	d := race.Diagram(run)
	if knob.shown.Often || len(d.Race.Racers) == 0 {
		d.Plots = drag.Plots(run.Scene, knob.lesson.curveOf(run.Variant.ID))
	}
	return &d
}

func (knob Knob) Next(unit string) activity.Move { return knob.ending().Next(unit) }

func (knob Knob) Previous(unit string) activity.Move { return knob.ending().Previous(unit) }

func (knob Knob) Handle(r intent.Request) (activity.Activity, error) {
	_, hasNewCounts := r.Intent.(intent.Counted)
	showsTypical := knob.shown.Seed == 0 && !knob.shown.Dragged
	if hasNewCounts && showsTypical && knob.lesson.typicalSeed(knob.shown.Value) != knob.Data().Seed {
		return knob.lesson.openKnob(knob.shown)
	}
	other, err := knob.handle(r, knob.drawRace)
	if other == nil {
		return knob, err
	}
	return other, err
}

func (knob Knob) State(out *protocol.State) {
	knob.trial.State(out)
	out.Knob = knob.describe()
}

func (knob Knob) Work() activity.Work {
	w, values := knob.ending().Work(), knob.Scene().Knob.Values
	if !knob.shown.Dragged {
		values = append([]string{knob.shown.Value}, values...)
	}
	w.Counts = knob.lesson.KnobCounts(values)
	return w
}

func (l Lesson) countsAt(value string) compare.Counts {
	return l.Page.Counter.AtKnob(l.Scene(), l.Scene().Knob.Options(value))
}

// typicalSeed returns the seed of a run that ends as most runs at this value of the knob do. It prefers a run in which
// the same nodes have the same roles as in the lesson. If none is known yet, it first runs a few more seeds, so that
// the picture does not swap nodes when later results arrive.
func (l Lesson) typicalSeed(value string) uint64 {
	const mostAtOnce = 30
	lesson, demand := l.roles(), l.KnobCounts([]string{value})
	demand.Runs = mostAtOnce
	lacking := func() bool { return len(lesson) > 0 && l.countsAt(value).TypicalIn(lesson) == 0 }
	for lacking() {
		if !l.Page.Counter.Run(demand, lacking) {
			break
		}
	}
	counts := l.countsAt(value)
	return cmp.Or(counts.TypicalIn(lesson), counts.Typical())
}

func (knob Knob) describe() *protocol.Knob {
	run, k := knob.Data().Run, knob.Scene().Knob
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
		Chosen:     knob.shown.Seed != 0,
		CostName:   k.FailoverText,
		RealName:   k.RealText,
		With:       k.WithText,
	}
	if slices.Contains(k.Values, value) {
		out.Other = knob.lesson.countsAt(value).FirstIn(knob.lesson.roles(), !run.Bad)
	}
	out.OtherRoles = compare.Side{Run: run, Stop: run.KnobStop()}.OtherRoles(knob.lesson.roles())
	out.Conditions = strings.TrimSpace(out.OtherRoles + " " + out.Conditions)
	var all []compare.Counts
	for i, d := range k.Durations() {
		value := k.Values[i]
		counts := knob.lesson.countsAt(value)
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
