package fit

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/internal/rehearsal/sample"
	"tabletop/internal/rehearsal/scenefile"
	"tabletop/scenes"
)

// faultlessRuns is how often the scene is run without its faults. A few runs suffice, because they hardly differ.
const faultlessRuns = 3

// Judged holds the scene of an incident, its fit, and the runs on which the fit was measured.
type Judged struct {
	Fit    Fit
	Choice scenefile.Choice
	Scene  *scenes.Scene
	Runs   []sample.Run // the runs of the unchanged cluster
	// Goal is the condition, in the syntax of scenes, that a run meets if it shows the logged problem.
	Goal string

	in      comparer
	samples []scenes.Sample // how far each of those runs is from the recording
}

// Judge writes the scene of an incident, runs it with the seeds from 1 to seeds, and compares the runs with the
// recording.
func Judge(incident *recorded.Incident, seeds int, progress *sample.Progress) (*Judged, error) {
	in := comparer{incident}
	choice, scene, err := in.calibrate()
	if err != nil {
		return nil, err
	}
	first, err := in.judgeScene(choice, scene, seeds, progress)
	if err != nil {
		return nil, err
	}
	// The simulation elects its own leaders, so a fault that goes by name may hit a member in another role.
	oftenMissesRoles := 4*first.Fit.Departures.OtherRoles > seeds
	if !oftenMissesRoles || choice.ByRole || in.Simulated || !in.canPickByRole() {
		return first, nil
	}
	choice.ByRole = true
	scene, err = scenefile.Parse(incident, choice)
	if err != nil {
		return nil, err
	}
	byRole, err := in.judgeScene(choice, scene, seeds, nil)
	if err != nil {
		return nil, err
	}
	if byRole.Fit.Departures.total() < first.Fit.Departures.total() {
		return byRole, nil
	}
	return first, nil
}

// judgeScene measures the fit of the scene that was written with one choice.
func (in comparer) judgeScene(
	choice scenefile.Choice, scene *scenes.Scene, seeds int, progress *sample.Progress,
) (*Judged, error) {
	incident := in.Incident
	asRecorded := remedy.Change{ID: remedy.AsRecorded}
	goal, finding := scenefile.Expectation(incident)
	if in.KeyValue && in.HasVerb("partition", "split") {
		// The added condition is always true. It is there because a run records its messages only if a condition
		// mentions messages, and Observed.Heard is counted from them.
		goal += " and not received " + in.Members[0].Name + " nothing since start"
	}
	runs, err := sample.Simulator{Incident: incident, Scene: scene, Progress: progress}.Runs(asRecorded, goal, seeds)
	if err != nil {
		return nil, err
	}
	healthy, err := scenefile.Parse(incident, scenefile.Choice{Machine: choice.Machine, Faultless: true})
	if err != nil {
		return nil, err
	}
	faultless, err := sample.Simulator{Incident: incident, Scene: healthy}.Runs(asRecorded, "", faultlessRuns)
	if err != nil {
		return nil, err
	}

	measures := in.measures(choice)
	j := &Judged{Choice: choice, Scene: scene, Runs: runs, Goal: goal, in: in}
	j.Fit = Fit{
		Finding:   finding,
		Shown:     sample.Count(runs, func(run sample.Run) bool { return run.Met }),
		Seeds:     seeds,
		Elections: len(in.Elections),
		AsMany:    sample.Count(runs, func(run sample.Run) bool { return run.Elections == len(in.Elections) }),
		Judged:    in.judge(measures, runs, faultless),

		Departures: in.departures(measures, runs),
	}
	j.Choice.Fit = j.Fit
	for i, run := range runs {
		s := scenes.Sample{Seed: uint64(i + 1), Measures: scenes.Measures{NewLeaders: run.Elections}}
		if !run.Met || hasOtherRoles(run) && !in.Simulated {
			s.Failed = 1
		}
		s.Missed = missedBy(run, measures)
		j.samples = append(j.samples, s)
	}
	return j, nil
}

// Closest returns the runs that agree with the recording in the most observations. It keeps at least a quarter of the
// runs. The others may have taken a different course, such as electing a leader that the fault does not affect, and
// then say little about what the real clients experienced. Observations that depend on a race are ignored, because the
// table reports those as a share of all runs.
func (j *Judged) Closest(runs []sample.Run) (closest []sample.Run) {
	measures := withoutRaces(j.in.measures(j.Choice))
	var missed []int
	for _, run := range runs {
		missed = append(missed, missedBy(run, measures))
	}
	most := sorting.Sorted(slices.Values(missed))[(len(missed)-1)/4]
	for i, run := range runs {
		if missed[i] <= most {
			closest = append(closest, run)
		}
	}
	return closest
}

// missedBy counts the comparisons in which a run differs too much from the recording.
func missedBy(run sample.Run, measures []measure) int {
	return len(slices.DeleteFunc(slices.Clone(measures), func(m measure) bool { return m.close(run) }))
}

// Admits reports whether runs that simulate an alternative interpretation of the logs are consistent with the
// recording. Unlike Fit.Good, it does not require any observation to match, because the runs of the main interpretation
// have already confirmed the scene.
func (j *Judged) Admits(runs []sample.Run) bool {
	return !Fit{Judged: j.in.judge(j.in.measures(j.Choice), runs, nil)}.isContradicted()
}
