// Package parallel runs independent jobs on all cores.
package parallel

import (
	"cmp"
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
