package incident

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/scenes"
)

// Rehearsal is a scene file, and how well it fits its incident.
type Rehearsal struct {
	Text     string
	Variants []string
	Notes    []string
	Fit      Fit
}

// Seeds is how many a fit should rest on.
const Seeds = 1000

const (
	trialSeeds = 100 // for each choice that the logs leave open
	finalists  = 8   // seeds that are run in all variants
)

// Rehearse writes the scene and measures its fit with seeds from 1. It tells progress, if that is not nil, how many are done.
func (in *Incident) Rehearse(seeds int, progress func(done, all int)) (Rehearsal, error) {
	a, _, err := in.assessFit(seeds, &meter{all: seeds, tell: progress})
	if err != nil {
		return Rehearsal{}, err
	}
	return a.Rehearsal()
}

// Rehearsal writes the scene that was assessed, with a seed that tells the recorded story.
func (a *Assessment) Rehearsal() (Rehearsal, error) {
	in, c, samples := a.in, a.choice, slices.Clone(a.closest)
	byDeviation := func(a, b scenes.Sample) int { return in.deviation(a) - in.deviation(b) }
	slices.SortStableFunc(samples, func(a, b scenes.Sample) int { return cmp.Or(a.Failed-b.Failed, byDeviation(a, b)) })
	if in.hasLongRuns() { // what is observed of them says enough
		samples = samples[:1]
	} else {
		samples = samples[:min(len(samples), trialSeeds)]
		for i, s := range samples {
			var err error
			if samples[i], err = a.scene.Measure(scenes.Options{Seed: s.Seed}); err != nil {
				return Rehearsal{}, err
			}
		}
		slices.SortStableFunc(samples, byDeviation)
	}
	best := slices.DeleteFunc(slices.Clone(samples), func(s scenes.Sample) bool { return byDeviation(s, samples[0]) > 0 })
	if err := in.chooseSeed(&c, a.scene, best); err != nil {
		return Rehearsal{}, err
	}
	r := Rehearsal{Text: in.file(c), Fit: a.Fit, Notes: a.Notes}
	for _, v := range a.scene.Variants {
		r.Variants = append(r.Variants, v.ID)
	}
	return r, nil
}

// deviation is how far a run is from the recording. A fault that could not be repeated is worst, then a finding that does not show. The
// faults of a simulated run are known exactly, so there one that hits another node is not repeated either.
func (in *Incident) deviation(s scenes.Sample) int {
	if in.Simulated && !in.hitsLoggedNodes(s) {
		s.Refused++
	}
	if s.NewLeaders != len(in.Elections) {
		s.Missed++
	}
	return (s.Refused*2+s.Failed)*1000 + s.Missed
}

func (in *Incident) hitsLoggedNodes(s scenes.Sample) bool {
	var logged []string
	for _, c := range in.Causes {
		if c.Verb != "resume" && c.Verb != "restart" && c.Verb != "wipe" {
			logged = append(logged, c.Nodes...)
		}
	}
	return slices.Equal(s.Hit, logged)
}

// calibrate settles what the logs leave open. It takes the first choice with which some seed tells the whole story, else the nearest one.
func (in *Incident) calibrate() (best choice, scene *scenes.Scene, err error) {
	if in.hasLongRuns() {
		// A link or a disk belongs to its machine. Other faults follow the leader, if the recording shows that they did.
		best = choice{machine: "idle", byRole: !in.hasVerb("partition", slowDisk) &&
			slices.ContainsFunc(in.Causes, func(c Cause) bool { return c.hitsLeader() && c.Leads != in.Leader })}
		scene, err = in.parse(best)
		return best, scene, err
	}
	least := -1
	for _, byRole := range []bool{true, false} {
		for _, machine := range []string{"idle", "loaded", "slow-build"} {
			c := choice{byRole: byRole, machine: machine}
			sc, err := in.parse(c)
			if err != nil {
				return best, nil, err
			}
			for seed := range uint64(trialSeeds) {
				s, err := sc.Measure(scenes.Options{Seed: seed + 1})
				if err != nil {
					return best, nil, err
				}
				if d := in.deviation(s); least < 0 || d < least {
					best, scene, least = c, sc, d
				}
				if least == 0 {
					return best, scene, nil
				}
			}
		}
	}
	return best, scene, nil
}

// chooseSeed prefers seeds in which the faults hit the logged nodes. Of those it takes the one in which most variants show the finding
// too, so that a variant does not look like a cure by luck.
func (in *Incident) chooseSeed(c *choice, scene *scenes.Scene, samples []scenes.Sample) error {
	if same := slices.DeleteFunc(slices.Clone(samples), func(s scenes.Sample) bool { return !in.hitsLoggedNodes(s) }); len(same) > 0 {
		samples = same
	}
	most := -1
	for _, s := range samples[:min(len(samples), finalists)] {
		tried, showing, err := in.runVariants(*c, scene, s.Seed)
		if err != nil {
			return err
		}
		if showing > most {
			*c, most = tried, showing
		}
	}
	return nil
}

// runVariants notes how each variant ends with a seed, and counts those that show the finding. The default variant keeps all its claims:
// where the simulation departs from the recording, that is to be seen.
func (in *Incident) runVariants(c choice, scene *scenes.Scene, seed uint64) (tried choice, showing int, err error) {
	c.seed, c.endings, c.holdsIn = seed, map[string]string{}, map[int][]string{}
	for _, v := range scene.Variants {
		run, err := scene.Run(scenes.Options{Variant: v.ID, Seed: seed})
		if err != nil {
			return c, 0, err
		}
		c.endings[v.ID] = fmt.Sprintf("%-7s  linearizable    ", run.Outcome)
		if run.Linearizable != nil && !*run.Linearizable {
			c.endings[v.ID] = fmt.Sprintf("%-7s  not-linearizable", run.Outcome)
		}
		for claim, e := range run.Expectations {
			if e.OK || v.ID == scene.DefaultVariant {
				c.holdsIn[claim] = append(c.holdsIn[claim], v.ID)
			}
			if len(c.holdsIn[claim]) == len(scene.Variants) {
				delete(c.holdsIn, claim)
			}
		}
		if run.Expectations[len(run.Expectations)-1].OK {
			showing++
		}
	}
	return c, showing, nil
}
