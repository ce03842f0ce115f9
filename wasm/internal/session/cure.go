package session

import (
	"cmp"
	"fmt"

	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
)

// cure shows the run of a variant beside that of the default one, with the lesson's seed unless the intent has another. With On, a
// stage that has room for one run shows the original.
func (s *Session) cure(x protocol.Intent) error {
	t, err := s.newTrial(x)
	if err != nil {
		return err
	}
	sc := s.tree.scene
	if v, err := sc.Variant(x.Variant); err != nil {
		return err
	} else if v.ID == sc.DefaultVariant {
		return fmt.Errorf("cure: %s is the original run: another variant is expected", v.ID)
	}
	options := [2]scenes.Options{t.options(sc.DefaultVariant), t.options(x.Variant)}
	var runs [2]*scriptedRun
	for i, o := range options {
		if runs[i], err = runScript(sc, o); err != nil {
			return err
		}
	}
	t.pair, t.original = compare.NewPair(runs[0].Run, runs[1].Run), New()
	own, left := &s.Display, &t.original.Display
	left.size, left.reducedMotion, left.picture.on, left.half = own.size, own.reducedMotion, true, half{paired: true}
	s.trial, own.half = t, half{paired: true, original: left, turned: x.On}
	animate := x.Animate && t.chosen == 0 // who picks a run among the dots is comparing pictures
	t.original.showTrial(runs[0], options[0], t.pair.Original.Stop, animate && (x.On || own.showsBoth()))
	s.showTrial(runs[1], options[1], t.pair.Changed.Stop, animate && (!x.On || own.showsBoth()))
	return nil
}

// options returns those of the lesson with another variant.
func (t *trial) options(variant string) scenes.Options {
	o := t.lesson.options
	o.Variant, o.Seed = variant, cmp.Or(t.chosen, o.Seed)
	return o
}

func (s *Session) describeCure() *protocol.Pair {
	t, sc := s.trial, s.tree.scene
	out := &protocol.Pair{Sentence: t.pair.Sentence(), Parts: t.pair.Parts, Parting: t.pair.Parting(), Shown: "both", Chosen: t.chosen != 0, Of: compare.PairRuns}
	if d := &s.Display; !d.showsBoth() {
		out.Shown = map[bool]string{true: "original", false: "changed"}[d.half.turned]
	}
	before, after := s.counts.of(sc, t.options(sc.DefaultVariant)), s.counts.of(sc, t.options(t.pair.Changed.Run.Variant.ID))
	side := func(of compare.Side, counts compare.Counts) protocol.Side {
		id := of.Run.Variant.ID
		side := protocol.Side{Variant: id, Title: of.Title(), Stop: of.Stop, Sentence: of.Sentence(), BadName: compare.BadName(sc, id, before, after),
			Share: counts.Share(), Bad: []bool{}, Costs: []protocol.Spent{}}
		for _, r := range counts {
			side.Bad = append(side.Bad, r.Bad)
		}
		return side
	}
	out.Original, out.Changed = side(t.pair.Original, before), side(t.pair.Changed, after)
	if s.rehearsal.madeScene(sc) { // its own title could be taken to mean the logs
		out.Original.Title = "Simulated without a change"
	}
	prices, sentence := t.pair.Prices(before, after)
	out.Price = sentence
	for _, p := range prices {
		spent := func(amount int64) protocol.Spent {
			return protocol.Spent{Label: p.Cost.Label(), Figure: p.Cost.Figure(amount), Part: float64(amount) / float64(p.Changed)}
		}
		out.Original.Costs, out.Changed.Costs = append(out.Original.Costs, spent(p.Original)), append(out.Changed.Costs, spent(p.Changed))
	}
	return out
}
