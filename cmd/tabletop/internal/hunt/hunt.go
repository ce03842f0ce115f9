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
	"time"

	"tabletop/scenes"
)

// Job says which runs a hunt makes.
type Job struct {
	Options     scenes.Options
	From, Seeds uint64
	Check       bool // Whether to check raft's invariants too.
}

// All runs a hunt, and divides the seeds among the processors. It shows its progress on the terminal.
func All(sc *scenes.Scene, f Job, terminal io.Writer) (scenes.Tally, error) {
	defer collectRarely()()
	workers := uint64(runtime.GOMAXPROCS(0))
	parts := make([]scenes.Tally, workers)
	errs := make([]error, workers)
	show := newProgress(terminal, f.Seeds)
	var wait sync.WaitGroup
	from := f.From
	for w := range workers {
		part := f
		part.From, part.Seeds = from, (f.Seeds+w)/workers
		from += part.Seeds
		wait.Go(func() { parts[w], errs[w] = part.run(sc, func(runs int) { show.set(int(w), runs) }) })
	}
	wait.Wait()
	show.end()
	var tally scenes.Tally
	for _, p := range parts {
		tally.Merge(p)
	}
	return tally, cmp.Or(errs...)
}

// progress shows how far the workers of a hunt have come.
type progress struct {
	lock  sync.Mutex
	out   io.Writer
	total uint64
	done  map[int]int
	shown time.Time
}

func newProgress(out io.Writer, total uint64) *progress {
	return &progress{out: out, total: total, done: map[int]int{}}
}

func (p *progress) set(worker, runs int) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.done[worker] = runs
	if time.Since(p.shown) < time.Second {
		return
	}
	p.shown = time.Now()
	sum := 0
	for _, n := range p.done {
		sum += n
	}
	fmt.Fprintf(p.out, "\rhunt: %d of %d runs", sum, p.total)
}

func (p *progress) end() {
	if !p.shown.IsZero() {
		fmt.Fprint(p.out, "\r\033[K")
	}
}

// Part runs one worker's share of the seeds of a hunt, for the internal flag --part. It prints the number of finished
// runs after every hundred, and then the tally as JSON.
func Part(sc *scenes.Scene, f Job, out io.Writer) error {
	tally, err := InProcess(sc, f, func(runs int) { fmt.Fprintln(out, runs) })
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(tally)
}

// InProcess runs all seeds in the calling goroutine.
func InProcess(sc *scenes.Scene, f Job, progress func(runs int)) (scenes.Tally, error) {
	defer collectRarely()()
	return f.run(sc, progress)
}

// collectRarely makes garbage collection eight times rarer until restore is called. A run leaves a few hundred
// kilobytes of garbage and retains nothing, so this costs a few megabytes and saves a fifth of the time.
func collectRarely() (restore func()) {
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
		if i%100 == 99 {
			progress(int(i + 1))
		}
	}
	return tally, nil
}
