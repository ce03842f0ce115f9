package main

import (
	"context"
	"runtime"
	"sync"

	"tabletop/cmd/tabletop/internal/parallel"
	"tabletop/scenes/explore"
)

// searchOutcome is the result of a search, which may have been interrupted.
type searchOutcome struct {
	Runs    uint64 // The number of consecutive seeds, from the first, that were tried.
	Found   bool   // Whether the last of those runs failed.
	Aborted uint64 // How many of those runs were aborted.
}

// allCores returns all processors, for shrinking what a search has found.
func allCores() explore.Cores {
	return explore.Cores{N: runtime.GOMAXPROCS(0), Each: func(n int, job func(i int)) {
		_, _ = parallel.Map(n, func(i int) (struct{}, error) { // These jobs return no errors.
			job(i)
			return struct{}{}, nil
		})
	}}
}

// findFailingSeed tries seeds on all processors until one fails, the seeds are used up, or the context ends. It reports the lowest
// failing seed, so the outcome does not depend on the number of processors. It calls progress with the number of
// finished runs, from one goroutine at a time.
func findFailingSeed(
	ctx context.Context, try func(seed uint64) (explore.Result, error), from, seeds uint64, progress func(runs uint64),
) (searchOutcome, error) {
	type ended struct {
		result explore.Result
		err    error
	}
	var (
		lock    sync.Mutex
		outcome searchOutcome
		failure error
		begun   uint64
		ahead   = map[uint64]ended{} // The results of runs that finished before an earlier run.
	)
	// next records the result of a run, if e is not nil. It returns the number of the next run, and whether to start
	// it.
	next := func(run uint64, e *ended) (uint64, bool) {
		lock.Lock()
		defer lock.Unlock()
		if e != nil {
			ahead[run] = *e
			if e.err != nil || e.result == explore.Failed {
				seeds = min(seeds, run+1)
			}
		}
		for e, ok := ahead[outcome.Runs]; ok && outcome.Runs < seeds; e, ok = ahead[outcome.Runs] {
			delete(ahead, outcome.Runs)
			outcome.Runs++
			if e.result == explore.Aborted {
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
