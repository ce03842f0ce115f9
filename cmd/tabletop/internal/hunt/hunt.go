// Package hunt runs a scene with a range of seeds, in one process or several.
package hunt

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"time"

	"tabletop/scenes"
)

// Job says which runs a hunt makes.
type Job struct {
	Options     scenes.Options
	From, Seeds uint64
	Check       bool // judge raft's invariants too
}

// All runs a hunt: a short one here, a long one in as many processes as there are processors. Engines in one process
// must take turns, since raft has one source of randomness for all.
func All(sc *scenes.Scene, f Job, target string, terminal io.Writer) (scenes.Tally, error) {
	const short = 500
	workers := uint64(runtime.NumCPU())
	exe, err := os.Executable()
	if err != nil || workers == 1 || f.Seeds <= short || strings.HasSuffix(exe, ".test") {
		return InProcess(sc, f, func(int) {})
	}
	parts := make([]scenes.Tally, workers)
	errs := make([]error, workers)
	show := newProgress(terminal, f.Seeds)
	var wait sync.WaitGroup
	from := f.From
	for w := range workers {
		n := (f.Seeds + w) / workers
		args := []string{"hunt", target, "--part", "--from", strconv.FormatUint(from, 10), "--seeds", strconv.FormatUint(n, 10)}
		from += n
		wait.Go(func() {
			parts[w], errs[w] = huntProcess(exe, append(args, f.rest()...), func(runs int) { show.set(int(w), runs) })
		})
	}
	wait.Wait()
	show.end()
	var tally scenes.Tally
	for _, p := range parts {
		tally.Merge(p)
	}
	return tally, errors.Join(errs...)
}

// rest returns the flags that every part of a hunt gets.
func (f Job) rest() []string {
	var args []string
	if f.Options.Variant != "" {
		args = append(args, "--variant", f.Options.Variant)
	}
	for _, k := range f.Options.Settings {
		args = append(args, "--set", k.Key+"="+k.Value)
	}
	if f.Check {
		args = append(args, "--check")
	}
	return args
}

func huntProcess(exe string, args []string, progress func(runs int)) (scenes.Tally, error) {
	cmd := exec.Command(exe, args...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return scenes.Tally{}, fmt.Errorf("hunt: starting a process: %w", err)
	}
	var tally scenes.Tally
	lines := bufio.NewReader(out)
	for {
		line, err := lines.ReadBytes('\n')
		if n, convErr := strconv.Atoi(strings.TrimSpace(string(line))); convErr == nil {
			progress(n)
		} else if len(line) > 0 {
			if jsonErr := json.Unmarshal(line, &tally); jsonErr != nil {
				return tally, fmt.Errorf("hunt: a process answered %q", line)
			}
		}
		if err != nil {
			break
		}
	}
	if err := cmd.Wait(); err != nil {
		return tally, fmt.Errorf("hunt: a process failed: %s", strings.TrimSpace(stderr.String()))
	}
	return tally, nil
}

// progress shows how far the processes of a hunt have come.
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

func (p *progress) end() { fmt.Fprint(p.out, "\r\033[K") }

// Part runs some seeds of a hunt and prints a line for every hundred, then the tally.
func Part(sc *scenes.Scene, f Job, out io.Writer) error {
	tally, err := InProcess(sc, f, func(runs int) { fmt.Fprintln(out, runs) })
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(tally)
}

// InProcess runs all seeds in this process.
func InProcess(sc *scenes.Scene, f Job, progress func(runs int)) (scenes.Tally, error) {
	// A run leaves a few hundred kilobytes of garbage and nothing else: collecting it eight times less often costs a few
	// megabytes and saves a fifth of the time.
	defer debug.SetGCPercent(debug.SetGCPercent(800))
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
