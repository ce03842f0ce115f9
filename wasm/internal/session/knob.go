package session

import (
	"cmp"
	"errors"

	"tabletop/engine/trace"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
)

// knob shows a run at a value of the lesson's knob, by default its first: a typical run, unless the intent has a seed.
func (s *Session) knob(x protocol.Intent) error {
	t, err := s.newTrial(x)
	if err != nil {
		return err
	}
	k := s.tree.scene.Knob
	if k == nil {
		return errors.New("knob: this lesson has none")
	}
	if t.value, err = k.Value(cmp.Or(text(x.Value), k.Values[0])); err != nil {
		return err
	}
	return s.showKnob(t)
}

func (s *Session) showKnob(t *trial) error {
	sc := s.tree.scene
	o := sc.Knob.Options(t.value)
	o.Seed, o.Details = cmp.Or(t.chosen, s.counts.of(sc, o).Typical()), true
	run, err := runScript(sc, o)
	if err != nil {
		return err
	}
	s.trial, s.Display.half = t, half{}
	s.showTrial(run, o, run.KnobStop(), false)
	return nil
}

// keepTypical shows another run when the counts no longer call this one typical.
func (s *Session) keepTypical() error {
	t, sc := s.trial, s.tree.scene
	if t == nil || t.value == "" || t.chosen != 0 || s.counts.of(sc, sc.Knob.Options(t.value)).Typical() == s.run.data().Seed {
		return nil
	}
	return s.showKnob(t)
}

func (s *Session) describeKnob() *protocol.Knob {
	sc, run, t := s.tree.scene, s.run.data().Run, s.trial
	k := sc.Knob
	out := &protocol.Knob{Key: k.Key, Value: t.value, Label: k.Label, Caption: k.Caption, Conditions: compare.Conditions(k), Of: compare.KnobRuns,
		Sentence: compare.Sentence(run, run.KnobStop()), Bad: run.Bad, Chosen: t.chosen != 0, Other: s.counts.of(sc, k.Options(t.value)).First(!run.Bad)}
	var all []compare.Counts
	for _, value := range k.Values {
		counts := s.counts.of(sc, k.Options(value))
		d, _ := trace.ParseDuration(value) // the parser wrote it
		bar := protocol.Bar{Value: value, Label: trace.Duration(d), Runs: len(counts), Bad: counts.Bad()}
		if real, ok := k.RealAt(value); ok {
			bar.Real = &protocol.Share{Runs: real.Runs, Bad: real.Bad}
		}
		out.Bars, all = append(out.Bars, bar), append(all, counts)
	}
	out.BadName = compare.BadName(sc, k.Variant, all...)
	return out
}
