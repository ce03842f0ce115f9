// Package impact decides whether a change helps, by comparing the numbers of bad runs without and with the change, over
// equally many seeds. Lessons, the drill, searches and rehearsed incidents all use this rule.
package impact

// Impact is what a change does to the number of bad runs.
type Impact uint8

// The impacts.
const (
	Unclear   Impact = iota // the counts differ, but are too low to rule out chance
	NotNeeded               // no run is bad, without or with the change
	None                    // the counts differ by less than a fifth
	Harms
	Partly // the change leaves fewer bad runs, but more than a tenth of them
	Helps  // the change leaves at most a tenth of the bad runs
	Cures  // the change leaves no bad run
)

// EnoughBad is the value of the chi-squared statistic from which a difference counts as significant. Chance alone
// reaches it about twice in a thousand comparisons. It is also the number of bad runs that is always enough to show a
// cure, if the change leaves none.
const EnoughBad = 10

// Of compares the numbers of bad runs without and with a change. runs is the number of runs on each side.
func Of(without, with, runs int) Impact {
	higher := max(without, with)
	difference := higher - min(without, with)
	switch {
	case higher == 0:
		return NotNeeded
	case 5*difference < higher:
		return None
	case !significant(int64(difference), int64(without+with), 2*int64(runs)):
		return Unclear
	case with > without:
		return Harms
	case with == 0:
		return Cures
	case 10*with <= without:
		return Helps
	}
	return Partly
}

// significant is Pearson's chi-squared test for two samples of equal size, in integer arithmetic. The arguments bad and
// runs are totals over both samples.
func significant(difference, bad, runs int64) bool {
	return runs*difference*difference >= EnoughBad*bad*(runs-bad)
}
