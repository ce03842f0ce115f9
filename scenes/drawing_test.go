package scenes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// ScheduleOptions are the knobs of random schedules. The zero value draws what the fields say.
type ScheduleOptions struct {
	Steps   int        // moves of the search, before everything is healed; 0: 44
	Masters int        // 0: three, and five in one schedule of eight
	Clients int        // 0: one or two
	Calm    bool       // no faults
	Settle  trace.Time // wait behind the healing; 0: 45 s, which outlasts two vote calls of 20 s
	Read    string     // how leaders read; empty: local, read-index or clock-lease
}

// Schedule is a script that package search has drawn for a cluster with random settings. Closing heals everything, waits, and
// opens every table.
type Schedule struct {
	search.Script
	Notes   []string
	Masters []string
	Clients []string
	Setting []trace.Setting
	Closing []string
	table   search.Table
}

// NewSchedule draws the schedule of a seed. The same seed and options give the same schedule.
func NewSchedule(seed uint64, o ScheduleOptions) Schedule {
	random := sim.New(seed).Stream("schedule")
	one := func(of ...string) string { return of[random.Below(int64(len(of)))] }
	masters := min(5, cmp.Or(o.Masters, []int{3, 5}[random.Below(8)/7]))
	s := Schedule{Script: search.Script{Seed: seed}, Masters: []string{"A", "B", "C", "D", "E"}[:masters],
		Clients: []string{"client", "client-2", "client-3", "client-4"}[:min(4, cmp.Or(o.Clients, 1+int(random.Below(2))))],
		Notes:   []string{fmt.Sprintf("Drawn at random with seed %d.", seed)},
		Setting: []trace.Setting{
			{Key: "read", Value: cmp.Or(o.Read, one("local", "read-index", "read-index", "clock-lease"))},
			{Key: "machine", Value: one("idle", "loaded", "slow-build")},
			{Key: "client", Value: one("fresh", "fresh", "connected")},
			{Key: "sockets", Value: one("kept", "kept", "kept", "reset")},
			{Key: "prevote", Value: one("true", "true", "true", "false")},
			{Key: "check-quorum", Value: one("false", "false", "false", "true")},
		}}
	run := sure(sure(sure(s.Scene()).Sequels(Options{}, ""))(seed))
	s.table = sure(search.NewTable(run.Cluster(), faultKinds()))
	// Ten thousand of these are run, and their cost is that of the simulated time. The longest wait is still two timeouts.
	if s.table.Timeout /= 2; random.Below(4) > 0 {
		s.table.Idle = 0
	}
	if o.Calm {
		s.table.Faults = nil
	}
	s.Script = search.Draw(search.NewPlayer(run, search.WrongAnswer, s.table.Timeout), s.table, seed, search.Options{Moves: cmp.Or(o.Steps, 44), Clients: true})
	s.Seed, s.End = seed, s.Last()+2*s.table.Timeout
	s.close(cmp.Or(o.Settle, 45_000_000))
	return s
}

func sure[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// close heals everything. What is asked then must be answered.
func (s *Schedule) close(settle trace.Time) {
	s.Closing = []string{"heal"}
	for _, n := range slices.Concat(s.Masters, s.Clients) {
		s.Closing = append(s.Closing, "resume "+n, "restart "+n)
	}
	s.Closing = append(s.Closing, "wait "+search.FormatDuration(settle), "expect ready leader: "+settled)
	tables := []string{"table-0"} // which nobody creates
	for _, step := range s.Steps {
		if table := step.Command().Args; step.Kind == search.Request && !slices.Contains(tables, table[0]) {
			tables = append(tables, table[0])
		}
	}
	for _, table := range tables {
		s.Closing = append(s.Closing, "open-table "+table, "wait 100ms")
	}
	s.Closing = append(s.Closing, "wait 5s")
}

// settled is the claim of a schedule's closing.
const settled = "a master leads and serves once everything is healed"

// Shrink shortens a schedule as long as it fails in the same way, and says so in its notes. fails runs a schedule and names its
// failure, empty for none. The closing goes first, if the failure is not that of a cluster that does not settle.
func (s Schedule) Shrink(fails func(Schedule) string) Schedule {
	how, before := fails(s), len(s.lines())
	if how == "" {
		return s
	}
	open := s
	if open.Closing = nil; fails(open) == how {
		s = open
	}
	s.Script = search.Shrink(s.Script, s.table, 2*s.table.Timeout, search.OneByOne(func(script search.Script) string {
		other := s
		other.Script = script
		return fails(other)
	}))
	s.Notes = append(slices.Clone(s.Notes), fmt.Sprintf("Shortened from %d lines to %d, and it still fails: %s.", before, len(s.lines()), how))
	return s
}

// body returns the lines before the closing.
func (s Schedule) body() (lines []string) {
	var now trace.Time
	for _, step := range s.Steps {
		if step.At > now {
			lines = append(lines, "wait "+search.FormatDuration(step.At-now))
		}
		lines, now = append(lines, step.Command().String()), step.At
	}
	return append(lines, "wait "+search.FormatDuration(s.End-now))
}

func (s Schedule) lines() []string { return slices.Concat(s.body(), s.Closing) }

// Source returns the schedule as a scene file. It claims what holds for every correct run.
func (s Schedule) Source() []byte { return s.sourceOf(s.lines()) }

func (s Schedule) sourceOf(script []string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "-- scene --\nid      schedule-%[1]d\ntitle   Random schedule %[1]d\nsystem  kudu\nseed    %[1]d\n", s.Seed)
	fmt.Fprintf(&b, "\n-- cluster --\nmasters  %s\n", strings.Join(s.Masters, " "))
	fmt.Fprintf(&b, "clients  %s\n\n-- variants --\ndefault  clean  linearizable", strings.Join(s.Clients, " "))
	for _, k := range s.Setting {
		fmt.Fprintf(&b, "  %s=%s", k.Key, k.Value)
	}
	fmt.Fprintf(&b, "  Faults at random.\n\n-- script --\n%s\n\n-- notes --\n%s\n", strings.Join(script, "\n"), strings.Join(s.Notes, "\n"))
	return []byte(b.String())
}

// Scene returns the schedule as the scene that its source is.
func (s Schedule) Scene() (*Scene, error) {
	return Parse(fmt.Sprintf("schedule-%d.scene", s.Seed), s.Source())
}
