package main

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/hunt"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// huntFlags are what a hunt can be told.
type huntFlags struct {
	hunt.Job
	axes   []scenes.Axis
	asJSON bool
	part   bool // print the raw tally, with progress in between
}

// maxSeeds bounds a hunt: more would not fit in memory, and no one would wait for it.
const maxSeeds = 10_000_000

func (f *huntFlags) define(set *pflag.FlagSet) {
	variantOptions(set, &f.Options)
	set.Func("sweep", "hunt once for each value in `KEY=V1,V2,…`, where KEY is a setting or the word variant; "+
		"several sweeps give every combination", sweepAxis(&f.axes))
	set.Uint64Var(&f.Seeds, "seeds", 1000, "run `N` seeds")
	set.Uint64Var(&f.From, "from", 1, "start at seed `N`")
	set.BoolVar(&f.Check, "check", false, "also check raft's safety invariants in every run")
	set.BoolVar(&f.asJSON, "json", false, "print the report as JSON")
	set.BoolVar(&f.part, "part", false, "run on one processor, and print raw counts")
	set.Lookup("part").Hidden = true
}

func (f *huntFlags) execute(args []string, s streams) error {
	if f.Seeds == 0 || f.Seeds > maxSeeds {
		return usagef("hunt: --seeds %d: a number from 1 to %d is expected", f.Seeds, maxSeeds)
	}
	if last := uint64(scenes.MaxSeed - maxSeeds); f.From == 0 || f.From > last {
		return usagef("hunt: --from %d: a seed from 1 to %d is expected", f.From, last)
	}
	target := args[0]
	sc, _, err := sceneOf(target, s)
	if err != nil {
		return err
	}
	switch {
	case sc == nil:
		return usagef("hunt: %s is a trace: a scene is expected", target)
	case sc.Kind == scenes.Recorded:
		return usagef("hunt: %s is recorded: it has no seeds", target)
	}
	status := newStatus(s.err)
	defer status.clear()
	status.show("hunt: the first run")
	if _, err := sc.Measure(f.Options); err != nil {
		return asUsage(err)
	}
	status.clear()
	if f.part {
		return hunt.Part(sc, f.Job, s.out)
	}
	if len(f.axes) > 0 {
		return sweep(sc, *f, s.out, status)
	}
	report, err := huntCell(sc, f.Job, status, "hunt")
	if err != nil {
		return err
	}
	if f.asJSON {
		return printJSON(s.out, report)
	}
	summarizeHunt(s.out, sc, report)
	return warnOfFirstSeed(s.out, status, sc, f.Job)
}

// warnOfFirstSeed runs one seed again with its whole trace, because the runs of a hunt keep too little for warnings.
func warnOfFirstSeed(w io.Writer, status *statusLine, sc *scenes.Scene, job hunt.Job) error {
	job.Options.Seed = job.From
	status.show("hunt: looking for warnings in the first run")
	run, err := sc.Run(job.Options)
	status.clear()
	if err != nil {
		return asUsage(err)
	}
	for _, warning := range run.Warnings {
		say(w, "  warning with seed %d, %s\n", job.From, warning.String())
	}
	return nil
}

// huntSeeds runs the seeds of a job, and counts them in the status line after a label.
func huntSeeds(sc *scenes.Scene, job hunt.Job, status *statusLine, label string) (scenes.Tally, error) {
	defer status.clear()
	count := func(runs uint64) { status.show("%s: %d of %d runs", label, runs, job.Seeds) }
	count(0)
	return hunt.All(sc, job, count)
}

func huntCell(sc *scenes.Scene, job hunt.Job, status *statusLine, label string) (scenes.HuntReport, error) {
	start := time.Now()
	tally, err := huntSeeds(sc, job, status, label)
	if err != nil {
		return scenes.HuntReport{}, err
	}
	report, err := tally.Report(sc, job.Options)
	report.WallUS = time.Since(start).Microseconds()
	return report, err
}

// summarizeHunt prints a hunt for people.
func summarizeHunt(w io.Writer, sc *scenes.Scene, r scenes.HuntReport) {
	share := func(n int) string { return fmt.Sprintf("%d (%.1f %%)", n, 100*float64(n)/float64(r.Runs)) }
	fmt.Fprintf(w, "%s  %s, %d runs in %s\n", r.Scene, r.Variant, r.Runs, time.Duration(r.WallUS)*time.Microsecond)
	fmt.Fprintf(w, "  anomalies %s, time-outs %s, clean %s\n", share(r.Anomalies), share(r.Timeouts), share(r.Clean))
	fmt.Fprintf(w, "  not linearizable %s, as documented %s, expectations failed %d\n", share(r.NotLinearizable),
		share(r.AsDocumented), r.ExpectationsFailed)
	for _, runs := range r.Deviations {
		fmt.Fprintf(w, "  %s\n", deviationLine(runs))
	}
	if r.Refusing > 0 {
		fmt.Fprintf(w, "  runs in which a command was refused: %s\n", share(r.Refusing))
	}
	for _, c := range r.Counts {
		say(w, "  %s: %s\n", c.Text, share(c.Runs))
	}
	m := r.Measures
	distribution(w, "failover", m.FailoverUS)
	distribution(w, "failover with failed elections", m.BurntFailoverUS)
	leaderless := "time without a working leader"
	if len(sc.Servers) > 0 { // Tablets have leaders too, which this does not count.
		leaderless += " among the masters"
	}
	distribution(w, leaderless, m.LeaderlessUS)
	distribution(w, "resume to step-down", m.StepDownUS)
	distribution(w, "resume to last stale answer", m.StaleWindowUS)
	system, _ := engine.FindSystem(sc.System) // it has run
	if m.Reads > 0 {
		fmt.Fprintf(w, "  reads after the resume %d, of them stale %d\n", m.Reads, m.StaleReads)
	}
	for _, measure := range system.Measures {
		distribution(w, measure.Label, r.Durations[measure.Key])
	}
	for _, v := range r.Violations {
		fmt.Fprintf(w, "  VIOLATED %s\n", v)
	}
}

// deviationLine says how some runs deviated, and names their first seeds.
func deviationLine(runs scenes.DeviatingRuns) string {
	const mostListed = 8
	what := map[scenes.DeviationKind]string{
		scenes.MissedStop:           fmt.Sprintf("stop %d did not occur", runs.Stop),
		scenes.BrokenExpectation:    "the expectation did not hold",
		scenes.OtherOutcome:         "the outcome was not the declared one",
		scenes.OtherLinearizability: "linearizability was not as declared",
		scenes.ViolatedSafety:       "Raft's safety was violated",
	}[runs.Kind]
	var seeds []string
	for _, seed := range runs.Seeds[:min(mostListed, len(runs.Seeds))] {
		seeds = append(seeds, strconv.FormatUint(seed, 10))
	}
	if runs.Runs > len(seeds) {
		seeds = append(seeds, "…")
	}
	noun := "seeds"
	if runs.Runs == 1 {
		noun = "seed"
	}
	return fmt.Sprintf("line %d: %s in %s (%s %s)", runs.Line, what, trace.Counted(runs.Runs, "run"), noun, strings.Join(seeds, ", "))
}

func distribution(w io.Writer, what string, d *scenes.Distribution) {
	if d == nil {
		return
	}
	ms := func(t trace.Time) string { return fmt.Sprintf("%.1f", float64(t)/1000) }
	fmt.Fprintf(w, "  %s: %s / %s / %s / %s ms (min, p50, p90, max; n = %d)\n", what, ms(d.Min), ms(d.P50), ms(d.P90),
		ms(d.Max), d.N)
}
