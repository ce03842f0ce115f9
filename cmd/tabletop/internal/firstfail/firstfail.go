// Package firstfail spreads the runs of a search over all processors.
package firstfail

import (
	"context"
	"runtime"
	"runtime/debug"
	"sync"

	"tabletop/scenes/explore"
)

// Outcome is how far a search came.
type Outcome struct {
	Runs    uint64 // seeds from the first on that were all tried
	Found   bool   // the last of them failed
	Aborted uint64 // among them
}

// Find tries seeds on all processors until one fails, the seeds are used up, or the context ends. The lowest failing seed counts, so
// the outcome does not depend on how many processors there are. Progress is called with the runs so far, by one goroutine at a time.
func Find(ctx context.Context, try func(seed uint64) (explore.Result, error), from, seeds uint64, progress func(runs uint64)) (Outcome, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(800)) // runs leave garbage and nothing else
	type ended struct {
		result explore.Result
		err    error
	}
	var (
		lock    sync.Mutex
		outcome Outcome
		failure error
		begun   uint64
		ahead   = map[uint64]ended{} // runs that have overtaken an earlier one
	)
	// next takes the result of a run, if there was one, and hands out another.
	next := func(run uint64, e *ended) (uint64, bool) {
		lock.Lock()
		defer lock.Unlock()
		if e != nil {
			if ahead[run] = *e; e.err != nil || e.result == explore.Failed {
				seeds = min(seeds, run+1)
			}
		}
		for e, ok := ahead[outcome.Runs]; ok && outcome.Runs < seeds; e, ok = ahead[outcome.Runs] {
			delete(ahead, outcome.Runs)
			if outcome.Runs++; e.result == explore.Aborted {
				outcome.Aborted++
			}
			outcome.Found, failure = e.result == explore.Failed, e.err
		}
		progress(outcome.Runs)
		begun++
		return begun - 1, begun <= seeds && ctx.Err() == nil
	}
	var wait sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		wait.Go(func() {
			for run, more := next(0, nil); more; {
				result, err := try(from + run)
				run, more = next(run, &ended{result, err})
			}
		})
	}
	wait.Wait()
	return outcome, failure
}
