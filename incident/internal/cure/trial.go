package cure

import (
	"slices"

	"tabletop/incident/internal/fit"
	"tabletop/incident/internal/recorded"
	"tabletop/incident/internal/remedy"
	"tabletop/incident/internal/sample"
	"tabletop/incident/internal/scenefile"
	"tabletop/scenes/impact"
)

// MostRuns limits how many times one change to the cluster is simulated. The limit is reached only if wrong answers are
// too rare to judge with fewer runs.
const MostRuns = 1000

// Trial simulates the changes that are relevant to an incident.
type Trial struct {
	in       *recorded.Incident
	seeds    int
	changes  []remedy.Change // The first one changes nothing, and is the baseline.
	readings []recorded.Reading
	progress *sample.Progress
}

// NewTrial prepares a trial with the seeds from 1 to seeds. It tells progress how many runs to expect, including those
// that measure the fit.
func NewTrial(in *recorded.Incident, seeds int, progress *sample.Progress) *Trial {
	t := &Trial{in: in, seeds: seeds, readings: in.Readings(), progress: progress}
	t.changes = slices.DeleteFunc(remedy.Of(in), func(c remedy.Change) bool { return !c.Bears })
	t.expectRuns()
	return t
}

// Changes returns the changes that the trial tries.
func (t *Trial) Changes() []remedy.Change { return t.changes }

func (t *Trial) expectRuns() {
	runs := 0
	for _, change := range t.changes {
		runs += runsOf(change, t.seeds) + len(t.readings)*t.seedsOfReading()
	}
	t.progress.Expect(runs)
}

func runsOf(change remedy.Change, seeds int) int {
	if change.ByChance {
		return 3 * seeds
	}
	return seeds
}

// seedsOfReading returns how many seeds are run for each alternative interpretation of the logs. It is about a third of
// the usual number, because these runs only have to confirm an effect that is already clear.
func (t *Trial) seedsOfReading() int {
	const least = 4
	return max(t.seeds/3, min(t.seeds, least))
}

// Run simulates each change. It returns the results of the unchanged cluster, followed by those of the changes from
// best to worst. Call it only if judged.Fit is good.
func (t *Trial) Run(judged *fit.Judged) ([]Cure, error) {
	simulator := sample.Simulator{Incident: t.in, Scene: judged.Scene, Progress: t.progress}
	unchanged, err := t.adaptToWrongAnswers(simulator, judged.Runs)
	if err != nil {
		return nil, err
	}
	unchanged, simulator.Skipped = withRecordedRoles(unchanged)
	cures := []Cure{t.withoutCure(t.in, unchanged, judged)}
	cures[0].Why = comparison{in: t.in, was: cures[0]}.describeMainHarms()
	for _, change := range t.changes[1:] {
		runs, err := runsToJudge(simulator, change, runsOf(change, t.seeds))
		if err != nil {
			return nil, err
		}
		if len(runs) == 0 {
			continue
		}
		c := comparison{in: t.in, was: cures[0], now: newCure(t.in, change, runs)}
		verdict := c.judge()
		c.now.Effect, c.now.Why = verdict.effect, c.explain(verdict)
		cures = append(cures, c.now)
	}
	for _, reading := range t.readings {
		err := t.confirm(cures, reading, judged)
		if err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(cures, func(a, b Cure) int { return a.Effect.rank() - b.Effect.rank() })
	return cures, nil
}

// withRecordedRoles returns the runs of the unchanged cluster whose faults hit members in their recorded roles, and the
// seeds of the others. Those seeds play another incident, so no change is judged on them. The runs of a change cannot
// be tested in this way, because a change may well keep or replace a leader.
func withRecordedRoles(runs []sample.Run) (kept []sample.Run, skipped []uint64) {
	for i, run := range runs {
		if run.Victims.OtherRoles {
			skipped = append(skipped, uint64(i+1))
		} else {
			kept = append(kept, run)
		}
	}
	return kept, skipped
}

// runsToJudge simulates a change, and returns the runs that play it as it is meant. Clients move away from the members
// that failed in the recording, which says nothing in a run whose faults went by role to other members.
func runsToJudge(simulator sample.Simulator, change remedy.Change, seeds int) ([]sample.Run, error) {
	runs, err := simulator.Runs(change, "", seeds)
	if change.ID == remedy.OtherMember {
		runs = slices.DeleteFunc(runs, func(run sample.Run) bool { return run.Victims.OtherNames })
	}
	return runs, err
}

// withoutCure returns the results of the unchanged cluster, which are the first row in the table of changes.
func (t *Trial) withoutCure(in *recorded.Incident, runs []sample.Run, judged *fit.Judged) Cure {
	was := newCure(in, t.changes[0], runs)
	was.Service = typicalService(judged.Closest(runs))
	return was
}

// adaptToWrongAnswers adjusts the trial to how often the unchanged cluster gives a wrong answer. If that is rare, it
// raises the number of seeds. If it never happens, it drops the changes that affect only reads. It returns the runs of
// the unchanged cluster.
func (t *Trial) adaptToWrongAnswers(simulator sample.Simulator, runs []sample.Run) ([]sample.Run, error) {
	wrong := sample.Count(runs, sample.Run.HasWrongAnswer)
	switch {
	case t.in.KeyValue: // etcd's runs are too slow to add more, and its wrong answers do not depend on a race.
	case wrong == 0 && !t.in.Recording.WrongAnswers && !t.in.ExpectsWrongAnswer():
		changesReads := func(c remedy.Change) bool { return c.ID == remedy.ReadIndex || c.ID == remedy.ClockLease }
		t.changes = slices.DeleteFunc(t.changes, changesReads)
	case wrong > 0 && wrong < impact.EnoughBad && t.seeds < MostRuns:
		t.seeds = min(MostRuns, (2*impact.EnoughBad+wrong-1)/wrong*t.seeds)
		t.expectRuns()
		return simulator.Runs(t.changes[0], "", t.seeds)
	}
	return runs, nil
}

// confirm simulates the helpful changes again, under an alternative interpretation of the logs. If a change does not
// help there, its entry in cures gets the effect Depends.
func (t *Trial) confirm(cures []Cure, reading recorded.Reading, judged *fit.Judged) error {
	if !slices.ContainsFunc(cures, func(c Cure) bool { return c.Effect.helps() }) {
		return nil
	}
	in := reading.Incident
	scene, err := scenefile.Parse(in, judged.Choice)
	if err != nil {
		return err
	}
	simulator := sample.Simulator{Incident: in, Scene: scene, Progress: t.progress}
	runs, err := simulator.Runs(t.changes[0], judged.Goal, t.seedsOfReading())
	if err != nil {
		return err
	}
	c := comparison{in: in, was: t.withoutCure(in, runs, judged)}
	if reading.Kind.ChangesCause() && !judged.Admits(runs) || c.shown() == 0 {
		return nil
	}
	offered, main := remedy.Of(in), comparison{in: t.in, was: cures[0]}.mainHarms()
	for i := range cures {
		change, isOffered := remedy.Find(offered, cures[i].Variant)
		if !isOffered || !cures[i].Effect.helps() {
			continue
		}
		runs, err := runsToJudge(simulator, change, t.seedsOfReading())
		if err != nil {
			return err
		}
		if len(runs) == 0 {
			continue
		}
		c.now = newCure(in, change, runs)
		v := c.judge()
		// Another harm may be the greatest under this reading, but the change still does what the table says.
		stillReduces := v.effect == MissesHeadline && v.reduced&main != 0
		if !v.effect.helps() && v.effect != TooRare && !stillReduces {
			cures[i].Effect, cures[i].Why = Depends, cures[i].Why+" "+doubt(reading)
		}
	}
	return nil
}
