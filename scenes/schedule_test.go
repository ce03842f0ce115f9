package scenes

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// faultKinds are the verbs that schedules draw.
func faultKinds() []string {
	return []string{"pause", "resume", "crash", "restart", "partition", "isolate", "heal", "drop", "delay", "duplicate",
		"clog", "cut", "split", "campaign", "transfer-leadership"}
}

// exercise is what schedules have done.
type exercise struct {
	Runs, Elections, Commits, Entries, Events, Operations int
	Anomalies, Leased, GaveUp                             int
	Faults                                                map[string]int
	Failures                                              []string
}

func (x *exercise) add(o exercise) {
	x.Runs, x.Elections = x.Runs+o.Runs, x.Elections+o.Elections
	x.Commits, x.Entries = x.Commits+o.Commits, x.Entries+o.Entries
	x.Events, x.Operations = x.Events+o.Events, x.Operations+o.Operations
	x.Anomalies, x.Leased, x.GaveUp = x.Anomalies+o.Anomalies, x.Leased+o.Leased, x.GaveUp+o.GaveUp
	for k, n := range o.Faults {
		x.Faults[k] += n
	}
	x.Failures = append(x.Failures, o.Failures...)
}

// count adds what a run did: the commands that were carried out, and what the cluster made of them.
func (x *exercise) count(s Schedule, r *Run) {
	x.Runs++
	x.Events += len(r.Trace.Events)
	for _, l := range s.lines() {
		verb, _, _ := strings.Cut(l, " ")
		x.Faults[verb]++
	}
	var last uint64
	for _, e := range r.Trace.Events {
		switch e.Kind {
		case trace.Elected:
			x.Elections++
		case trace.Commit:
			x.Commits++
			last = max(last, e.Index)
		case trace.Invoke:
			x.Operations++
		case trace.Note: // a command that was refused
			verb, _, _ := strings.Cut(strings.TrimSuffix(r.Trace.Text(e.Text), ":"), " ")
			x.Faults[verb]--
		}
	}
	x.Entries += int(last)
	if r.Linearizable == nil {
		x.GaveUp++
	}
	if r.Outcome == check.Anomaly {
		x.Anomalies++
		if r.setting("read") == "clock-lease" {
			x.Leased++
		}
	}
}

func (x *exercise) String() string {
	text := fmt.Sprintf("%d schedules, %d events, %d operations: %d elections, %d entries committed (%d commits at "+
		"nodes), %d anomalies (%d with clock-lease), %d given up;", x.Runs, x.Events, x.Operations, x.Elections,
		x.Entries, x.Commits, x.Anomalies, x.Leased, x.GaveUp)
	for _, k := range faultKinds() {
		text += fmt.Sprintf(" %s %d", k, x.Faults[k])
	}
	return text
}

// violation runs a schedule and names what it broke. A panic of the engine breaks something too.
func violation(s Schedule) (r *Run, broken string) {
	defer func() {
		if p := recover(); p != nil {
			broken = fmt.Sprint("panic: ", p)
		}
	}()
	scene, err := s.Scene()
	if err != nil {
		return nil, err.Error()
	}
	if r, err = scene.Run(Options{}); err != nil {
		return nil, err.Error()
	}
	return r, r.Violation()
}

func breaks(s Schedule) string {
	_, broken := violation(s)
	return broken
}

// exerciseSeeds runs the schedules of a range of seeds.
func exerciseSeeds(from, to uint64) exercise {
	x := exercise{Faults: map[string]int{}}
	for seed := from; seed < to; seed++ {
		s := NewSchedule(seed, ScheduleOptions{})
		r, broken := violation(s)
		if r != nil {
			x.count(s, r)
		}
		if broken != "" {
			if r != nil {
				s = s.Shrink(breaks)
			}
			x.Failures = append(x.Failures, fmt.Sprintf("seed %d: %s; tabletop run FILE shows it again, FILE being\n%s", seed,
				broken, s.Source()))
		}
		if r == nil && broken != "" || len(x.Failures) >= 5 {
			break // a panic leaves the engine in a state that no other run can use, not even to shrink this one
		}
	}
	return x
}

func TestRandomSchedules(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	n := testsize.Seeds[uint64](150)
	shares := make([]exercise, runtime.GOMAXPROCS(0))
	var running sync.WaitGroup
	for i := range shares {
		seed := func(share int) uint64 { return 1 + n*uint64(share)/uint64(len(shares)) }
		running.Go(func() { shares[i] = exerciseSeeds(seed(i), seed(i+1)) })
	}
	running.Wait()
	x := exercise{Faults: map[string]int{}}
	for _, share := range shares {
		x.add(share)
	}
	t.Log(x.String())
	for _, f := range x.Failures {
		t.Error(f)
	}
	require.Positive(t, x.Anomalies, "local reads are stale now and then")
	require.GreaterOrEqual(t, x.Elections, 2*x.Runs)
	require.GreaterOrEqual(t, x.Entries, 10*x.Runs)
	for _, k := range faultKinds() {
		require.GreaterOrEqual(t, x.Faults[k], x.Runs/2, k)
	}
}
