package main

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/hunt"
	"tabletop/cmd/tabletop/internal/outfile"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/explore"
)

type exploreFlags struct {
	explore.Options
	chosen     scenes.Options
	runs, from uint64
	out        string
	asJSON     bool
	force      bool
}

// exploreReport is what "explore --json" prints.
type exploreReport struct {
	Found      bool     `json:"found"`
	Runs       uint64   `json:"runs"`
	Commands   []string `json:"commands"`
	Reproduces struct {
		Seeds   int `json:"seeds"`
		Failing int `json:"failing"`
	} `json:"reproduces"`
	Find        string        `json:"find"`
	Faults      []string      `json:"faults"`
	Seed        uint64        `json:"seed,omitempty"` // The seed of the run that failed.
	Aborted     uint64        `json:"aborted"`        // The runs that a check of the raft library ended. They are not judged.
	Interrupted bool          `json:"interrupted"`
	Trials      []trialReport `json:"trials,omitempty"`
	Undrawn     string        `json:"undrawn,omitempty"`
	Why         string        `json:"why,omitempty"`
	Cause       string        `json:"cause,omitempty"`
	Resembles   string        `json:"resembles,omitempty"` // The id of a lesson with the same cause.
}

// trialReport says whether one changed setting prevents the failure that was found.
type trialReport struct {
	Setting        string `json:"setting"`
	Cures          bool   `json:"cures"`
	Seeds          int    `json:"seeds"`
	Failing        int    `json:"failing"`
	FailingWithout int    `json:"failing_without"`
	trial          explore.Trial
}

func (f *exploreFlags) define(set *pflag.FlagSet) {
	variantOptions(set, &f.chosen)
	set.StringVar(&f.Find, "find", explore.WrongAnswer,
		"look for `TARGET`: wrong-answer, no-leader, or a condition as a scene's stop has it")
	const faultsUsage = "inject only these faults, as `VERB,…`, each with its recovery " +
		"(default: the usual faults of the system)"
	set.Func("faults", faultsUsage, func(text string) error {
		for verb := range strings.SplitSeq(text, ",") {
			f.Faults = append(f.Faults, strings.TrimSpace(verb))
		}
		return nil
	})
	set.Uint64Var(&f.runs, "runs", 20_000, "give up after `N` runs")
	set.Uint64Var(&f.from, "from", 1, "give the first run this `SEED`, and each later run the next one")
	set.StringVar(&f.out, "out", "", "write what is found to `FILE`, as a scene")
	forceOption(set, &f.force)
	set.BoolVar(&f.asJSON, "json", false, "print the report as JSON")
}

func (f *exploreFlags) check() error {
	switch last := uint64(scenes.MaxSeed - maxSeeds); {
	case f.runs == 0 || f.runs > maxSeeds:
		return usagef("explore: --runs %d: a number from 1 to %d is expected", f.runs, maxSeeds)
	case f.from == 0 || f.from > last:
		return usagef("explore: --from %d: a seed from 1 to %d is expected", f.from, last)
	case strings.TrimSpace(f.Find) == "":
		return usagef("explore: --find: wrong-answer, no-leader or a condition is expected")
	case f.out == "-":
		return usagef("explore: --out -: a file is expected, because the report goes to standard output")
	}
	return nil
}

func (f *exploreFlags) execute(args []string, s streams) error {
	if err := f.check(); err != nil {
		return err
	}
	target := args[0]
	f.Variant, f.Settings, f.Cores = f.chosen.Variant, f.chosen.Settings, allCores()
	sc, _, err := sceneOf(target, s)
	switch {
	case err != nil:
		return err
	case sc == nil:
		return usagef("explore: %s is a trace: a scene is expected", target)
	}
	files := s.writer("--out", f.force, target)
	files.Origin = &outfile.Origin{Scene: sc.ID}
	if err := files.Check(f.out, outfile.Scene); err != nil {
		return err
	}
	status := newStatus(s.err)
	status.show("explore: running the scene")
	search, err := explore.New(sc, f.Options)
	status.clear()
	if err != nil {
		return usagef("explore: %s", err)
	}
	printGuarantee(s.err, search.Guarantee(), f.Find)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	report, story, err := runSearch(ctx, search, *f, s.err)
	if err != nil {
		return err
	}
	if f.asJSON {
		err = printJSON(s.out, report)
	} else {
		summarizeSearch(s.out, report, *f)
	}
	if err != nil || story == nil || f.out == "" {
		return err
	}
	return files.WriteBytes(f.out, outfile.Scene, []byte(story.Scene))
}

// printGuarantee warns that the search will probably find nothing, because the settings are meant to prevent the
// failure named by find. It also lists the flags that would weaken that protection. It prints nothing if g is nil.
func printGuarantee(w io.Writer, g *sim.Guarantee, find string) {
	if g == nil {
		return
	}
	say(w, "These settings are expected to hold against %s. %s\n", find, g.Because)
	for _, weaker := range g.Weaker {
		var sets string
		for _, set := range weaker.Settings {
			sets += "--set " + set.Key + "=" + set.Value + " "
		}
		say(w, "  To weaken them: %s--faults %s  %s\n", sets, strings.Join(weaker.Faults, ","), weaker.Text)
	}
}

// runSearch looks for a failing run, and shrinks it to the commands that the failure needs. The returned Story
// describes the shrunken run. It is nil if no run failed, if the user interrupted, or if there is an error.
func runSearch(
	ctx context.Context, search *explore.Search, f exploreFlags, progress io.Writer,
) (exploreReport, *explore.Story, error) {
	defer hunt.CollectRarely()()
	line := newStatus(progress)
	line.alsoInFiles = true
	defer line.clear()
	showRuns := func(runs uint64) { line.show("explore: %d of %d runs", runs, f.runs) }
	outcome, err := findFailingSeed(ctx, search.Try, f.from, f.runs, showRuns)
	report := exploreReport{Found: outcome.Found, Runs: outcome.Runs, Aborted: outcome.Aborted, Find: f.Find,
		Commands: []string{}, Undrawn: search.Undrawn()}
	for _, fault := range search.Faults() {
		report.Faults = append(report.Faults, fault.Verb)
	}
	if err != nil || !outcome.Found {
		report.Interrupted = outcome.Runs < f.runs
		return report, nil, err
	}
	report.Seed = f.from + outcome.Runs - 1
	steps := 0
	story, err := search.Tell(report.Seed, func() error {
		steps++
		line.show("explore: run %d fails; shrinking it, step %d", outcome.Runs, steps)
		return ctx.Err()
	})
	report.Interrupted = errors.Is(err, context.Canceled)
	if report.Interrupted {
		return report, nil, nil
	}
	if err != nil {
		return report, nil, err
	}
	report.Commands, report.Reproduces.Seeds, report.Reproduces.Failing = story.Commands, story.Seeds, story.Failing
	report.Why, report.Cause = story.Why, story.Cause
	if story.Resembles != nil {
		report.Resembles = story.Resembles.ID
	}
	for _, t := range story.Trials {
		report.Trials = append(report.Trials, trialReport{
			Setting: t.Setting.Key + "=" + t.Setting.Value, Cures: t.Cures(),
			Seeds: t.Seeds, Failing: t.Failing, FailingWithout: t.FailingWithout, trial: t,
		})
	}
	return report, story, nil
}

// summarizeSearch prints the result of a search as plain text.
func summarizeSearch(w io.Writer, r exploreReport, f exploreFlags) {
	runs, faults := trace.Counted(int(r.Runs), "run"), strings.Join(r.Faults, ", ")
	switch {
	case !r.Found && r.Interrupted:
		say(w, "Interrupted after %s with the faults %s. Not found so far: %s. --from %d goes on.\n", runs, faults, r.Find,
			f.from+r.Runs)
	case !r.Found:
		say(w, "Not found in %s with the faults %s: %s. This is no proof that it cannot happen.\n", runs, faults, r.Find)
	case r.Interrupted:
		say(w, "Found after %s: %s. Interrupted while shrinking it; --from %d finds it again.\n", runs, r.Find, r.Seed)
	case len(r.Commands) == 0:
		say(w, "Found after %s: %s. It needs no command beyond the scene's own.\n", runs, r.Find)
	default:
		say(w, "Found after %s: %s. No line can be removed:\n", runs, r.Find)
		for _, command := range r.Commands {
			say(w, "  %s\n", command)
		}
	}
	if r.Why != "" {
		say(w, "Why: %s\n", r.Why)
	}
	if r.Resembles != "" {
		say(w, "This is %s, as in the lesson %s.\n", r.Cause, r.Resembles)
	} else if r.Cause != "" {
		say(w, "This is %s.\n", r.Cause)
	}
	if r.Reproduces.Seeds > 0 {
		say(w, "It fails with %d of %d other seeds too.\n", r.Reproduces.Failing, r.Reproduces.Seeds)
		for _, t := range r.Trials {
			say(w, "  %s\n", t.trial.String())
		}
	}
	if r.Undrawn != "" && (!r.Found || slices.ContainsFunc(r.Trials, func(t trialReport) bool { return t.Cures })) {
		say(w, "%s\n", r.Undrawn)
	}
	if r.Reproduces.Seeds > 0 && f.out == "" {
		say(w, "--from %d --out FILE.scene saves it as a lesson, with its times.\n", r.Seed)
	}
	if r.Aborted > 0 {
		say(w, "Aborted by a failed check inside a node, and not judged: %s.\n", trace.Counted(int(r.Aborted), "run"))
	}
}
