package incident

import (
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

// Fit says how often the scene's default variant does what was logged.
type Fit struct {
	Finding   string // in words
	Shown     int    // seeds in which it is
	Seeds     int
	Elections int // that were logged
	AsMany    int // seeds with exactly as many
}

func (f Fit) String() string {
	text := fmt.Sprintf("in the recording %s. The simulation shows that in %d of %d seeds.", f.Finding, f.Shown, f.Seeds)
	return text + fmt.Sprintf(" In %d seeds it has as many new leaders as the recording (%d).", f.AsMany, f.Elections)
}

// Advice says what may be concluded from the variants.
func (f Fit) Advice() string {
	if f.Shown == 0 {
		return "none can be judged. The simulation never shows the finding, so draw no conclusion from its variants."
	}
	if f.Shown*50 < f.Seeds {
		return "the finding is so rare in the simulation that a variant may lack it by chance. A sweep needs many thousands of seeds to tell."
	}
	return "a variant's outcome here is that of one seed. Compare them over many seeds, with a sweep."
}

// Seeds is how many a fit should rest on.
const Seeds = 1000

const (
	trialSeeds = 100 // for each choice that the logs leave open
	finalists  = 8   // seeds that are run in all variants
)

// Rehearse writes the scene and measures its fit with seeds from 1. It tells progress, if that is not nil, how many are done.
func (in *Incident) Rehearse(seeds int, progress func(done, all int)) (Rehearsal, error) {
	c, scene, err := in.calibrate()
	if err != nil {
		return Rehearsal{}, err
	}
	_, finding := in.expectation()
	c.fit = &Fit{Finding: finding, Seeds: seeds, Elections: len(in.Elections)}
	var samples []scenes.Sample
	for seed := range uint64(max(1, seeds)) {
		s, err := scene.Measure(scenes.Options{Seed: seed + 1})
		if err != nil {
			return Rehearsal{}, err
		}
		if samples = append(samples, s); s.Failed == 0 {
			c.fit.Shown++
		}
		if s.NewLeaders == len(in.Elections) {
			c.fit.AsMany++
		}
		if progress != nil {
			progress(len(samples), seeds)
		}
	}
	slices.SortStableFunc(samples, func(a, b scenes.Sample) int { return in.deviation(a) - in.deviation(b) })
	best := slices.DeleteFunc(slices.Clone(samples), func(s scenes.Sample) bool { return in.deviation(s) > in.deviation(samples[0]) })
	if err := in.chooseSeed(&c, scene, best); err != nil {
		return Rehearsal{}, err
	}
	r := Rehearsal{Text: in.file(c), Fit: *c.fit, Notes: in.notes(c)}
	for _, v := range scene.Variants {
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
	least := -1
	for _, byRole := range []bool{true, false} {
		for _, machine := range []string{"idle", "loaded", "slow-build"} {
			c := choice{byRole: byRole, machine: machine}
			sc, err := scenes.Parse("incident.scene", []byte(in.file(c)))
			if err != nil {
				return best, nil, fmt.Errorf("the engine cannot run this incident: %w", err)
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
