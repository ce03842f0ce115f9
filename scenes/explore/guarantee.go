package explore

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/internal/search"
)

// Guarantee says why the search is expected to find nothing, and which of the scene's settings would let it find a
// failure. It returns nil if the system makes no such claim, if the search is for a scene's condition, if it uses
// optional faults, or if the scene's own script may already have done harm.
func (s *Search) Guarantee() *sim.Guarantee {
	known := map[search.Target]*sim.Guarantee{
		search.WrongAnswer: s.hints.AnswersHold,
		search.NoLeader:    s.hints.LeaderHolds,
	}[s.target]
	isOptional := func(v search.Verb) bool { return v.Kind == sim.OptionalFault }
	if known == nil || !s.scriptIsHarmless || slices.ContainsFunc(s.table.Faults, isOptional) {
		return nil
	}
	isNotOffered := func(w sim.Weakening) bool { return slices.ContainsFunc(w.Settings, s.fixed) }
	return &sim.Guarantee{Because: known.Because, Weaker: slices.DeleteFunc(slices.Clone(known.Weaker), isNotOffered)}
}

// fixed reports whether the scene does not offer a setting. The page then has no field in which to change it back.
func (s *Search) fixed(set trace.Setting) bool {
	return !slices.ContainsFunc(s.scene.Settings, func(offered engine.Setting) bool { return offered.Key == set.Key })
}

// isHarmless reports whether a scene's own run ended clean, and its only commands chose a leader or wrote data.
func isHarmless(run *scenes.Run, c *engine.Cluster) bool {
	return run.Outcome == check.Clean && !slices.ContainsFunc(run.Journal, func(a scenes.Action) bool {
		return a.Command.Verb != "lead" && a.Command.Verb != "workload" && c.Use(a.Command.Verb).Kind != sim.WriteRequest
	})
}
