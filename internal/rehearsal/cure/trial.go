package cure

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/internal/rehearsal/fit"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/internal/rehearsal/sample"
	"tabletop/internal/rehearsal/scenefile"
	"tabletop/scenes/impact"
)

// MostRuns limits how many times one change to the cluster is simulated. The limit is reached only if wrong answers are
// too rare to judge with fewer runs.
const MostRuns = 1000

// Trial simulates the changes that are relevant to an incident.
type Trial struct {
	// StopsEarly ends the runs of a change when the remaining ones cannot change its verdict.
	StopsEarly bool
	// OnRow, unless it is nil, receives the table whenever it has gained a row. A row does not change afterwards.
	OnRow func([]Cure)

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
	was := t.withoutCure(t.in, unchanged, judged)
	was.Why = comparison{in: t.in, was: was}.describeMainHarms()
	cures := t.addRow(nil, was)
	var others []*otherReading
	for _, reading := range t.readings {
		others = append(others, &otherReading{Reading: reading})
	}
	for _, change := range likeliestFirst(t.changes[1:]) {
		c, isJudged, err := t.compare(simulator, comparison{in: t.in, was: was}, change, runsOf(change, t.seeds))
		if err != nil {
			return nil, err
		}
		if !isJudged {
			continue
		}
		verdict := c.judge()
		c.now.Effect, c.now.Why = verdict.effect, c.explain(verdict)
		for _, other := range others {
			if err := t.confirm(&c, other, judged); err != nil {
				return nil, err
			}
		}
		cures = t.addRow(cures, c.now)
	}
	return cures, nil
}

// likeliestFirst returns the changes in the order in which they are tried. A change that removes the incident's cause or
// its consequence helps far more often than other settings of elections do.
func likeliestFirst(changes []remedy.Change) []remedy.Change {
	ofElections := []string{remedy.CheckQuorum, remedy.PreVote, remedy.LongerTimeout, remedy.ShorterTimeout}
	return sorting.SortedStableFunc(slices.Values(changes), func(a, b remedy.Change) int {
		return slices.Index(ofElections, a.ID) - slices.Index(ofElections, b.ID)
	})
}

// addRow returns the table with one more row. It is sorted by effect, and then by the order of the trial's changes.
func (t *Trial) addRow(cures []Cure, row Cure) []Cure {
	position := func(c Cure) int {
		return slices.IndexFunc(t.changes, func(change remedy.Change) bool { return change.ID == c.Variant })
	}
	cures = append(slices.Clone(cures), row)
	sorting.SortFunc(cures, func(a, b Cure) int { return cmp.Or(a.Effect.rank()-b.Effect.rank(), position(a)-position(b)) })
	if t.OnRow != nil {
		t.OnRow(cures)
	}
	return cures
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

// compare simulates a change, and adds its results to c, which has those of the unchanged cluster. It returns false if
// no run plays the change as it is meant.
func (t *Trial) compare(simulator sample.Simulator, c comparison, change remedy.Change, seeds int) (comparison, bool, error) {
	runs, err := simulator.RunsUntil(change, "", seeds, func(runs []sample.Run, left int) bool {
		return t.StopsEarly && c.isSettled(change, runsToJudge(change, runs), left)
	})
	runs = runsToJudge(change, runs)
	if err != nil || len(runs) == 0 {
		return c, false, err
	}
	c.now = newCure(c.in, change, runs)
	return c, true, nil
}

// runsToJudge returns the runs that play a change as it is meant. Clients move away from the members that failed in the
// recording, which says nothing in a run whose faults went by role to other members.
func runsToJudge(change remedy.Change, runs []sample.Run) []sample.Run {
	if change.ID != remedy.OtherMember {
		return runs
	}
	return slices.DeleteFunc(slices.Clone(runs), func(run sample.Run) bool { return run.Victims.OtherNames })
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

// otherReading is an alternative interpretation of the logs. Its unchanged cluster is simulated when it is first needed.
type otherReading struct {
	recorded.Reading
	simulator sample.Simulator
	was       Cure
	// isRelevant is false if the recording contradicts this interpretation, or it shows no harm.
	isRelevant bool
}

func (t *Trial) simulateUnchanged(other *otherReading, judged *fit.Judged) error {
	in := other.Incident
	scene, err := scenefile.Parse(in, judged.Choice)
	if err != nil {
		return err
	}
	other.simulator = sample.Simulator{Incident: in, Scene: scene, Progress: t.progress}
	runs, err := other.simulator.Runs(t.changes[0], judged.Goal, t.seedsOfReading())
	if err != nil {
		return err
	}
	other.was = t.withoutCure(in, runs, judged)
	isContradicted := !judged.ShowsHeadline(runs) || other.Kind.ChangesCause() && !judged.Admits(runs)
	other.isRelevant = !isContradicted && comparison{in: in, was: other.was}.shown() != 0
	return nil
}

// confirm simulates a helpful change again, under an alternative interpretation of the logs. If it does not help there,
// main.now gets the effect Depends.
func (t *Trial) confirm(main *comparison, other *otherReading, judged *fit.Judged) error {
	change, isOffered := remedy.Find(remedy.Of(other.Incident), main.now.Variant)
	if !isOffered || !main.now.Effect.helps() {
		return nil
	}
	if other.simulator.Scene == nil {
		if err := t.simulateUnchanged(other, judged); err != nil {
			return err
		}
	}
	if !other.isRelevant {
		return nil
	}
	c := comparison{in: other.Incident, was: other.was, hasFewRuns: true}
	c, isJudged, err := t.compare(other.simulator, c, change, t.seedsOfReading())
	if !isJudged {
		return err
	}
	if doubt := c.doubt(other.Reading, main.mainHarms()); doubt != "" {
		main.now.Effect, main.now.Why = Depends, main.now.Why+" "+doubt
	}
	return nil
}
