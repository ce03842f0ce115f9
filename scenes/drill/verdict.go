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

// Judge compares the bad runs of a Trial's variants, each of as many seeds, by the rule of package impact.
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

// Sentence says what came of one of the changes.
func (e Effect) Sentence(change string) string {
	switch {
	case e == NotNeeded:
		return "No change was needed: no run is bad."
	case change == NoChange:
		return "Without a change, the trouble stays."
	}
	return map[Effect]string{Helps: "Your change helps.", Partly: "Your change helps in some runs only.", NoEffect: "Your change does not help.",
		Harms: "Your change makes it worse."}[e]
}

// Corrected returns the right answer to the same drill, with a change that is meant to help. Only its Trial proves that.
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

// Advice names the answer's change as one that helps.
func (a Answer) Advice() string { return "What helps: " + a.ChangeTitle() + "." }
