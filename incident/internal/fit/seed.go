package fit

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/incident/internal/recorded"
	"tabletop/incident/internal/scenefile"
	"tabletop/scenes"
)

const (
	trialSeeds = 100 // the seeds that are tried for each choice that the logs leave open
	finalists  = 8   // how many of the best seeds are run in all variants
)

// Text writes the scene, with a seed whose run comes closest to the recording.
func (j *Judged) Text() (string, error) {
	in, choice, samples := j.in, j.Choice, slices.Clone(j.samples)
	byDeviation := func(a, b scenes.Sample) int { return in.deviation(a) - in.deviation(b) }
	slices.SortStableFunc(samples, func(a, b scenes.Sample) int { return cmp.Or(a.Failed-b.Failed, byDeviation(a, b)) })
	// Long runs are too slow to repeat, and their observations are enough to pick a seed.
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
		slices.SortStableFunc(samples, byDeviation)
	}
	best := slices.DeleteFunc(slices.Clone(samples), func(s scenes.Sample) bool { return byDeviation(s, samples[0]) > 0 })
	err := in.chooseSeed(&choice, j.Scene, best)
	if err != nil {
		return "", err
	}
	return scenefile.Write(in.Incident, choice), nil
}

// deviation scores how far a run is from the recording. A fault that could not be repeated weighs most, and a missing
// finding next. If the incident comes from a simulated run, its faults are known exactly, so a fault that hits a
// different node also counts as not repeated.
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

// calibrate makes the choices that the logs leave open: the machine's speed, and whether faults follow roles or names.
// It takes the first choice for which some seed matches the recording completely, or else the closest one.
func (in comparer) calibrate() (best scenefile.Choice, scene *scenes.Scene, err error) {
	if scenefile.HasLongRuns(in.Incident) {
		// Faults of a link or a disk stay with their machine. Other faults follow the leader's role, if the recording
		// shows a fault that hit a later leader.
		best = scenefile.Choice{Machine: "idle", ByRole: !in.HasVerb("partition", recorded.SlowDisk) &&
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

// chooseSeed prefers the seeds in which the faults hit the logged nodes. Among those it takes the seed with which most
// variants still show the finding, so that no variant looks like a cure by luck.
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

// runVariants runs every variant with one seed. It returns the choice with each variant's outcome filled in, and the
// number of variants that show the finding. The default variant keeps all its claims, even those that fail, so that a
// reader sees where the simulation departs from the recording.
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
