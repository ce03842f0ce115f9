package numeric

import "sort"

// Finger is where the last search in a sorted list ended. The stages go through time in order, so the next answer is nearly always
// a step or two away. The zero value is ready, and any value gives the right answer.
type Finger int

// Search is sort.Search in time logarithmic in the distance from the last answer.
func (f *Finger) Search(n int, reached func(int) bool) int {
	lo, hi := min(int(*f), n), min(int(*f), n) // the answer lies in [lo, hi] once both loops have ended
	for step := 1; hi < n && !reached(hi); step *= 2 {
		lo, hi = hi+1, min(hi+step, n)
	}
	if lo == hi && lo == min(int(*f), n) {
		for step := 1; lo > 0 && reached(lo-1); step *= 2 {
			lo, hi = max(lo-step, 0), lo-1
		}
	}
	*f = Finger(lo + sort.Search(hi-lo, func(i int) bool { return reached(lo + i) }))
	return int(*f)
}
