// Package parallel runs independent jobs on all cores.
package parallel

import (
	"cmp"
	"iter"
	"runtime"
	"sync"
)

// Map calls job with each number below n, and returns the results in that order. If jobs fail, it returns the error of
// the first of them.
func Map[T any](n int, job func(i int) (T, error)) ([]T, error) {
	results, errs := make([]T, n), make([]error, n)
	busyCores := make(chan struct{}, runtime.GOMAXPROCS(0))
	var running sync.WaitGroup
	for i := range n {
		busyCores <- struct{}{}
		running.Go(func() {
			results[i], errs[i] = job(i)
			<-busyCores
		})
	}
	running.Wait()
	return results, cmp.Or(errs...)
}

// InOrder runs jobs on all cores while it takes further ones from the sequence. Each job returns a function that
// finishes it, and InOrder calls those on the caller's goroutine, in the order of the jobs. Only a few jobs per core are
// unfinished at a time, which bounds their memory. It takes no more jobs after an error, and waits for those that run.
func InOrder(jobs iter.Seq[func() (finish func() error)]) error {
	cores := runtime.GOMAXPROCS(0)
	busyCores := make(chan struct{}, cores)
	var running sync.WaitGroup
	defer running.Wait()
	var unfinished []chan func() error
	finishAllBut := func(n int) error {
		for ; len(unfinished) > n; unfinished = unfinished[1:] {
			if err := (<-unfinished[0])(); err != nil {
				return err
			}
		}
		return nil
	}
	for job := range jobs {
		result := make(chan func() error, 1)
		unfinished = append(unfinished, result)
		busyCores <- struct{}{}
		running.Go(func() {
			result <- job()
			<-busyCores
		})
		// With more jobs than cores, one slow job does not leave the other cores idle.
		if err := finishAllBut(2 * cores); err != nil {
			return err
		}
	}
	return finishAllBut(0)
}
