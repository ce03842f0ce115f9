package drill

import "tabletop/scenes/impact"

// Runs is how many seeds, from 1, judge a change.
const Runs = 100

// Effect is what a change does to the number of bad runs.
type Effect string

// The effects.
const (
	Helps     Effect = "helps"
	Partly    Effect = "partly"
	NoEffect  Effect = "none"
	Harms     Effect = "harms"
	NotNeeded Effect = "not-needed"
)

// Judge compares the numbers of bad runs in a Trial's two variants, by the rule of package impact. Both variants must
// have the given number of runs.
func Judge(unchanged, changed, runs int) Effect {
	switch impact.Of(unchanged, changed, runs) {
	case impact.Cures, impact.Helps:
		return Helps
	case impact.Partly:
		return Partly
	case impact.Harms:
		return Harms
	case impact.NotNeeded:
		return NotNeeded
	}
	return NoEffect
}

// Sentence describes the effect of the learner's change.
func (e Effect) Sentence(change string) string {
	switch {
	case e == NotNeeded:
		return "No change was needed: no run is bad."
	case change == NoChange:
		return "Without a change, the trouble stays."
	}
	return map[Effect]string{
		Helps:    "Your change helps.",
		Partly:   "Your change helps in some runs only.",
		NoEffect: "Your change does not help.",
		Harms:    "Your change makes it worse.",
	}[e]
}

// Corrected returns the right answer to the same drill, with a change that is expected to help. Only running its Trial
// confirms that the change helps.
func (a Answer) Corrected() Answer {
	in := a.Incident()
	useful := map[Cause]string{
		Pause:         Restart,
		Crash:         Restart,
		Isolated:      Network,
		Link:          Network,
		SlowDisk:      Disk,
		Nothing:       NoChange,
		PausedLeader:  ReadIndex,
		CutOffLeader:  ReadIndex,
		MissingReport: FullReports,
		NoMajority:    Restart,
	}[in.Cause]
	return Answer{Set: a.Set, Seed: a.Seed, Cause: string(in.Cause), Node: in.Node, Change: useful}
}

// Advice returns a sentence that recommends the answer's change.
func (a Answer) Advice() string { return "What helps: " + a.ChangeTitle() + "." }
