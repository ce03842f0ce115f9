// Package impact decides whether a change helps, from the bad runs among as many seeds without and with it.
// Lessons, the drill, searches and rehearsed incidents all use this rule.
package impact

// Impact is what a change does to the number of bad runs.
type Impact uint8

// The impacts.
const (
	Unclear   Impact = iota // the counts differ, but are too low to rule out chance
	NotNeeded               // no run is bad, without or with the change
	None                    // the counts differ by less than a fifth
	Harms
	Partly // more than a tenth of the bad runs is left
	Helps  // at most a tenth is left
	Cures  // none is left
)

// EnoughBad is how many bad runs without a change rule out chance if there is none with it, whatever the number of
// seeds. It is the threshold of a chi-squared test, which chance passes about twice in a thousand comparisons.
const EnoughBad = 10

// Of compares the bad runs without and with a change, each among so many runs.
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

// significant is Pearson's test of two samples of equal size, in whole numbers. Bad and runs count both samples.
func significant(difference, bad, runs int64) bool {
	return runs*difference*difference >= EnoughBad*bad*(runs-bad)
}
