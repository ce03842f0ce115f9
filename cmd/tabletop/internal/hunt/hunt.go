// Package hunt runs a scene with a range of seeds, on one processor or on all.
package hunt

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"tabletop/scenes"
)

// Job says which runs a hunt makes.
type Job struct {
	Options     scenes.Options
	From, Seeds uint64
	Check       bool // Whether to check raft's invariants too.
}

// All runs a hunt, and divides the seeds among the processors. Unless progress is nil, it is called after each run with
// the number of finished runs, from several goroutines.
func All(sc *scenes.Scene, f Job, progress func(runs uint64)) (scenes.Tally, error) {
	defer CollectRarely()()
	workers := uint64(runtime.GOMAXPROCS(0))
	parts := make([]scenes.Tally, workers)
	errs := make([]error, workers)
	var finished atomic.Uint64
	count := func(int) {
		if progress != nil {
			progress(finished.Add(1))
		}
	}
	var wait sync.WaitGroup
	from := f.From
	for w := range workers {
		part := f
		part.From, part.Seeds = from, (f.Seeds+w)/workers
		from += part.Seeds
		wait.Go(func() { parts[w], errs[w] = part.run(sc, count) })
	}
	wait.Wait()
	var tally scenes.Tally
	for _, p := range parts {
		tally.Merge(p)
	}
	return tally, cmp.Or(errs...)
}

// Part runs one worker's share of the seeds of a hunt, for the internal flag --part. It prints the number of finished
// runs after every hundred, and then the tally as JSON.
func Part(sc *scenes.Scene, f Job, out io.Writer) error {
	tally, err := InProcess(sc, f, func(runs int) {
		if runs%100 == 0 {
			fmt.Fprintln(out, runs)
		}
	})
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(tally)
}

// InProcess runs all seeds in the calling goroutine, and calls progress after each.
func InProcess(sc *scenes.Scene, f Job, progress func(runs int)) (scenes.Tally, error) {
	defer CollectRarely()()
	return f.run(sc, progress)
}

// CollectRarely makes garbage collection eight times rarer until restore is called. A run leaves a few hundred
// kilobytes of garbage and retains nothing, so this costs a few megabytes and saves a fifth of the time.
func CollectRarely() (restore func()) {
	before := debug.SetGCPercent(800)
	return func() { debug.SetGCPercent(before) }
}

func (f Job) run(sc *scenes.Scene, progress func(runs int)) (scenes.Tally, error) {
	var tally scenes.Tally
	for i := range f.Seeds {
		o := f.Options
		o.Seed = f.From + i
		if !f.Check {
			sample, err := sc.Measure(o)
			if err != nil {
				return tally, err
			}
			tally.Add(sample)
		} else {
			sample, violated, err := sc.Judge(o)
			if err != nil {
				return tally, err
			}
			tally.Add(sample)
			for _, v := range violated {
				tally.Violations = append(tally.Violations, fmt.Sprintf("seed %d: %s: %s", o.Seed, v.Kind, v.Text))
			}
		}
		progress(int(i + 1))
	}
	return tally, nil
}
