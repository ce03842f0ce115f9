package explore

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/impact"
	"tabletop/scenes/internal/search"
)

// Trial is the test of one setting as a cure for a failure that a search found. The failing script is run with Seeds
// seeds. It fails Failing times with the setting, and FailingWithout times without it.
type Trial struct {
	Setting                        trace.Setting
	Seeds, Failing, FailingWithout int
}

// mostSeeds limits the seeds that are tried in order to get enough failures to judge a cure.
const mostSeeds = 1000

// Cures reports whether the setting is shown to prevent the failure of this script. Another script may still fail with it.
func (t Trial) Cures() bool { return impact.Of(t.FailingWithout, t.Failing, t.Seeds) == impact.Cures }

func (t Trial) String() string {
	verdict := "no cure"
	if t.Cures() {
		verdict = "cures this script"
	} else if t.Failing == 0 {
		verdict = "too rare to tell"
	}
	return fmt.Sprintf("%s=%s: %s. It fails with %d of %d seeds, against %d without.",
		t.Setting.Key, t.Setting.Value, verdict, t.Failing, t.Seeds, t.FailingWithout)
}

// outcomes runs a script in one variant, with any seed.
type outcomes struct {
	*trier
	script search.Script
}

// aborted is the failure name for a run that ended because one of a node's assertions panicked.
const aborted = "aborted"

// failure returns the kind of failure in the run of a seed, or "" if the run passes.
func (o *outcomes) failure(seed uint64) string {
	script := o.script
	script.Seed = seed
	kind, wasAborted := o.try(script)
	if wasAborted {
		return aborted
	}
	return kind
}

// failing runs the given number of seeds, from 1 and without the seed own, and returns how many fail. A run that was
// aborted by a panic counts as a failure only if abortsCount is true.
func (o *outcomes) failing(seeds int, own uint64, abortsCount bool) (n int) {
	scripts := withSeeds(o.script, 1, seeds, own)
	o.Expect(slices.Values(scripts))
	for _, s := range scripts {
		if kind := o.failure(s.Seed); kind != "" && (abortsCount || kind != aborted) {
			n++
		}
	}
	return n
}

// tryCures tests each candidate setting, by counting the script's failures over many seeds with it and without it. A
// setting that is no cure must not look like one by luck in the written scene. So tryCures looks for a seed with which
// those settings fail too, and drops the variants of those that still pass.
func (t *storyWriter) tryCures(r *reducer) error {
	draft, err := t.draft()
	if err != nil {
		return err
	}
	found := &outcomes{r.runs, t.script}
	seeds, under := otherSeeds, map[string]*outcomes{}
	var useless []*outcomes
	for _, v := range t.variants {
		if v.cure.Key == "" {
			continue
		}
		start, err := draft.Sequels(scenes.Options{Variant: v.id}, t.goal())
		if err != nil {
			return err
		}
		for seeds < mostSeeds && r.err == nil && found.failing(seeds, t.script.Seed, false) < impact.EnoughBad {
			seeds += otherSeeds
		}
		under[v.id] = &outcomes{r.newTrier(start), t.script}
		if under[v.id].failing(seeds, t.script.Seed, true) > 0 {
			useless = append(useless, under[v.id])
		}
	}
	own := t.representativeSeed(found, useless, seeds)
	t.script.Seed, t.story.Seeds, t.story.Failing = own, otherSeeds, found.failing(otherSeeds, own, false)
	var kept []variant
	for _, v := range t.variants {
		if o := under[v.id]; o != nil {
			trial := Trial{v.cure, seeds, o.failing(seeds, own, true), found.failing(seeds, own, false)}
			// If the setting fails only with the seed that the written scene uses, count that seed too. Otherwise the
			// counts would show a cure.
			if o.failure(own) != "" && trial.Failing == 0 {
				trial = Trial{v.cure, seeds + 1, 1, trial.FailingWithout + 1}
			}
			t.story.Trials = append(t.story.Trials, trial)
			if !trial.Cures() && o.failure(own) == "" {
				continue
			}
		}
		kept = append(kept, v)
	}
	t.variants = kept
	return r.err
}

// representativeSeed chooses the seed for the written scene, so that as many as possible of the settings in useless
// also fail. The script must still fail in the same way with that seed, and need every command. If no seed is better
// than the script's own, it returns that one.
func (t *storyWriter) representativeSeed(found *outcomes, useless []*outcomes, seeds int) uint64 {
	alike := func(seed uint64) (n int) {
		for _, o := range useless {
			if kind := o.failure(seed); kind != "" && kind != aborted {
				n++
			}
		}
		return n
	}
	best := t.script.Seed
	for other := t.script; t.table.AnySeed && alike(best) < len(useless) && seeds > 0; seeds-- {
		other.Seed = uint64(seeds)
		if found.failure(other.Seed) != found.failure(t.script.Seed) || alike(other.Seed) <= alike(best) {
			continue
		}
		if _, spare := search.DropSpareCommand(other, found); !spare {
			best = other.Seed
		}
	}
	return best
}
