package navigator

import (
	"cmp"
	"errors"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// knob shows a run at a value of the lesson's knob, by default its first: a typical run, unless the intent has a seed.
func (n *Navigator) knob(x protocol.Intent) error {
	seed, err := pickedSeed(x)
	if err != nil {
		return err
	}
	to := screen.Screen{Kind: screen.Knob, Seed: seed}
	if x.Value != nil {
		to.Value = fmt.Sprint(x.Value)
	}
	return n.show(to, false)
}

// stageKnob returns the screen with its value written as the knob has it.
func (n *Navigator) stageKnob(to screen.Screen) (screen.Screen, error) {
	t, err := n.newTrial(to.Kind)
	if err != nil {
		return to, err
	}
	k := n.scene().Knob
	if k == nil {
		return to, errors.New("knob: this lesson has none")
	}
	if to.Value, err = k.Value(cmp.Or(to.Value, k.Values[0])); err != nil {
		return to, err
	}
	o := k.Options(to.Value)
	o.Seed = cmp.Or(to.Seed, n.countsAt(to.Value).Typical())
	if err := n.session.ShowKnob(o); err != nil {
		return to, err
	}
	n.trial = t
	return to, nil
}

func (n *Navigator) countsAt(value string) compare.Counts {
	return n.counter.Of(n.scene(), n.scene().Knob.Options(value), compare.KnobRuns)
}

// keepTypical shows another run when the counts no longer call this one typical.
func (n *Navigator) keepTypical() error {
	showsTypical := n.shown.Kind == screen.Knob && n.shown.Seed == 0
	if showsTypical && n.countsAt(n.shown.Value).Typical() != n.session.Run().Seed {
		return n.show(n.shown, false)
	}
	return nil
}

func (n *Navigator) describeKnob() *protocol.Knob {
	run, k := n.session.Run(), n.scene().Knob
	out := &protocol.Knob{
		Key:        k.Key,
		Value:      n.shown.Value,
		Label:      k.Label,
		Caption:    k.Caption,
		Conditions: compare.Conditions(k),
		Of:         compare.KnobRuns,
		Sentence:   compare.Sentence(run, run.KnobStop()),
		Bad:        run.Bad,
		Chosen:     n.shown.Seed != 0,
		Other:      n.countsAt(n.shown.Value).First(!run.Bad),
	}
	var all []compare.Counts
	for _, value := range k.Values {
		counts := n.countsAt(value)
		d, _ := trace.ParseDuration(value) // the parser wrote it
		bar := protocol.Bar{Value: value, Label: trace.Duration(d), Runs: len(counts), Bad: counts.Bad()}
		if real, ok := k.RealAt(value); ok {
			bar.Real = &protocol.Share{Runs: real.Runs, Bad: real.Bad}
		}
		out.Bars = append(out.Bars, bar)
		all = append(all, counts)
	}
	out.BadName = compare.BadName(run.Scene, k.Variant, all...)
	return out
}
