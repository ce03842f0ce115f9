package fit

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/scenefile"
	"tabletop/scenes"
)

const (
	trialSeeds = 100 // trialSeeds is how many seeds are tried when searching for a run that matches the recording.
	finalists  = 8   // finalists is how many of the best-matching seeds are then run in every variant of the scene.
)

// Text writes the scene, with a seed whose run comes closest to the recording.
func (j *Judged) Text() (string, error) {
	in, choice, samples := j.in, j.Choice, slices.Clone(j.samples)
	byDeviation := func(a, b scenes.Sample) int { return in.deviation(a) - in.deviation(b) }
	sorting.SortStableFunc(samples, func(a, b scenes.Sample) int { return cmp.Or(a.Failed-b.Failed, byDeviation(a, b)) })
	// If runs are long, running the seeds again would be too slow. Take the seed that has matched best so far.
	if scenefile.HasLongRuns(in.Incident) {
		samples = samples[:1]
	} else {
		samples = samples[:min(len(samples), trialSeeds)]
		for i, s := range samples {
			var err error
			samples[i], err = j.Scene.Measure(scenes.Options{Seed: s.Seed})
			if err != nil {
				return "", err
			}
		}
		sorting.SortStableFunc(samples, byDeviation)
	}
	best := slices.DeleteFunc(slices.Clone(samples), func(s scenes.Sample) bool { return byDeviation(s, samples[0]) > 0 })
	err := in.chooseSeed(&choice, j.Scene, best)
	if err != nil {
		return "", err
	}
	return scenefile.Write(in.Incident, choice), nil
}

// deviation scores how far a run is from the recording, with 0 for a match. A command that the simulator refused weighs
// most, and a failed expectation next. If the incident itself comes from a simulated run, its faults are known exactly.
// A fault that hits a different node then weighs as much as a refused command.
func (in comparer) deviation(s scenes.Sample) int {
	if in.Simulated && !in.hitsLoggedNodes(s) {
		s.Refused++
	}
	if s.NewLeaders != len(in.Elections) {
		s.Missed++
	}
	return (s.Refused*2+s.Failed)*1000 + s.Missed
}

func (in comparer) hitsLoggedNodes(s scenes.Sample) bool {
	var logged []string
	for _, c := range in.Causes {
		if c.Verb != "resume" && c.Verb != "restart" && c.Verb != "wipe" {
			logged = append(logged, c.Nodes...)
		}
	}
	return slices.Equal(s.Hit, logged)
}

// canPickByRole reports whether the victims of the faults can be picked by role. A fault of a link or a disk belongs to
// one machine, so it goes by name.
func (in comparer) canPickByRole() bool { return !in.HasVerb("partition", recorded.SlowDisk) }

// calibrate chooses two things that the logs leave open: the machine's speed, and whether the scene picks the victim of
// a fault by its role or by its name. It takes the first combination for which some seed matches the recording
// completely, or else the closest one. If runs are long, it chooses by a rule instead of trying.
func (in comparer) calibrate() (best scenefile.Choice, scene *scenes.Scene, err error) {
	if scenefile.HasLongRuns(in.Incident) {
		// Pick the victims of faults by role if the recording shows a fault that hit a leader other than the first.
		best = scenefile.Choice{Machine: "idle", ByRole: in.canPickByRole() &&
			slices.ContainsFunc(in.Causes, func(c recorded.Cause) bool { return c.HitsLeader() && c.Leads != in.Leader })}
		scene, err = scenefile.Parse(in.Incident, best)
		return best, scene, err
	}
	least := -1
	for _, byRole := range []bool{true, false} {
		for _, machine := range []string{"idle", "loaded", "slow-build"} {
			c := scenefile.Choice{ByRole: byRole, Machine: machine}
			sc, err := scenefile.Parse(in.Incident, c)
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

// chooseSeed picks the scene's seed from the samples, and stores it in c. It prefers seeds in which the faults hit the
// same nodes as in the logs. Among those it takes the seed with which the most variants still show the logged problem,
// so that no change seems to help just by luck.
func (in comparer) chooseSeed(c *scenefile.Choice, scene *scenes.Scene, samples []scenes.Sample) error {
	same := slices.DeleteFunc(slices.Clone(samples), func(s scenes.Sample) bool { return !in.hitsLoggedNodes(s) })
	if len(same) > 0 {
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

// runVariants runs every variant of the scene with one seed. It returns a copy of c with each variant's outcome filled
// in, and the number of variants that show the logged problem. The default variant keeps all its stops and
// expectations, even those that fail, so that a reader sees where the simulation departs from the recording.
func (in comparer) runVariants(
	c scenefile.Choice, scene *scenes.Scene, seed uint64,
) (tried scenefile.Choice, showing int, err error) {
	c.Seed, c.Endings, c.HoldsIn = seed, map[string]string{}, map[int][]string{}
	for _, v := range scene.Variants {
		run, err := scene.Run(scenes.Options{Variant: v.ID, Seed: seed})
		if err != nil {
			return c, 0, err
		}
		c.Endings[v.ID] = fmt.Sprintf("%-7s  linearizable    ", run.Outcome)
		if run.Linearizable != nil && !*run.Linearizable {
			c.Endings[v.ID] = fmt.Sprintf("%-7s  not-linearizable", run.Outcome)
		}
		for claim, e := range run.Expectations {
			if e.OK || v.ID == scene.DefaultVariant {
				c.HoldsIn[claim] = append(c.HoldsIn[claim], v.ID)
			}
			if len(c.HoldsIn[claim]) == len(scene.Variants) {
				delete(c.HoldsIn, claim)
			}
		}
		if run.Expectations[len(run.Expectations)-1].OK {
			showing++
		}
	}
	return c, showing, nil
}
