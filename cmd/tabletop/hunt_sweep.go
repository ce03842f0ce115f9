package main

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"tabletop/assets/sorting"
	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// sweepAxis returns the parser of --sweep KEY=V1,V2,…, which appends to axes.
func sweepAxis(axes *[]scenes.Axis) func(string) error {
	return func(text string) error {
		key, values, _ := strings.Cut(text, "=")
		if key == "" || values == "" {
			return errors.New("KEY=V1,V2,… is expected, where KEY is variant or a setting")
		}
		*axes = append(*axes, scenes.Axis{Key: key, Values: strings.Split(values, ",")})
		return nil
	}
}

// sweep runs one hunt for each combination of the swept values, and prints the results.
func sweep(sc *scenes.Scene, f huntFlags, w io.Writer, status *statusLine) error {
	cells, err := sc.Cells(f.Options, f.axes)
	if err != nil {
		return asUsage(err)
	}
	var reports []scenes.HuntReport
	for _, f.Options = range cells {
		report, err := huntCell(sc, f.Job, status, fmt.Sprintf("hunt, row %d of %d", len(reports)+1, len(cells)))
		if err != nil {
			return err
		}
		reports = append(reports, report)
	}
	if f.asJSON {
		return printJSON(w, map[string]any{"cells": reports})
	}
	summarizeSweep(w, f, reports)
	return nil
}

// summarizeSweep prints a row for each combination, with its failures and its cost in leaderless time. The settings
// that all rows share follow the table.
func summarizeSweep(w io.Writer, f huntFlags, reports []scenes.HuntReport) {
	say(w, "%s, seeds %d to %d in each row\n\n", reports[0].Scene, f.From, f.From+f.Seeds-1)
	keys, shared := []string{}, []string{}
	for _, key := range sorting.Sorted(maps.Keys(reports[0].Settings)) {
		value := reports[0].Settings[key]
		swept := slices.ContainsFunc(f.axes, func(a scenes.Axis) bool { return a.Key == key })
		differs := slices.ContainsFunc(reports, func(r scenes.HuntReport) bool { return r.Settings[key] != value })
		if swept || differs {
			keys = append(keys, key)
		} else if value != "" {
			shared = append(shared, key+"="+value)
		}
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	row := func(cells ...string) {
		for i := range cells {
			cells[i] = escape.Text(cells[i])
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}
	var counted []string
	for _, r := range reports {
		for _, c := range r.Counts {
			if !slices.Contains(counted, c.Text) {
				counted = append(counted, c.Text)
			}
		}
	}
	measures := []string{"wrong answers", "timeouts", "no leader (median)", "new leaders a run"}
	row(slices.Concat([]string{"variant"}, keys, []string{"runs"}, counted, measures)...)
	for _, r := range reports {
		share := func(n int) string { return fmt.Sprintf("%d (%.1f %%)", n, 100*float64(n)/float64(r.Runs)) }
		cells, leaderless, leaders := []string{r.Variant}, "–", "–"
		for _, key := range keys {
			cells = append(cells, r.Settings[key])
		}
		if d := r.Measures.LeaderlessUS; d != nil {
			leaderless, leaders = trace.Duration(d.P50), fmt.Sprintf("%.1f", float64(r.Measures.NewLeaders)/float64(r.Runs))
		}
		cells = append(cells, fmt.Sprint(r.Runs))
		for _, text := range counted {
			cell := "–"
			if i := slices.IndexFunc(r.Counts, func(c scenes.Count) bool { return c.Text == text }); i >= 0 {
				cell = share(r.Counts[i].Runs)
			}
			cells = append(cells, cell)
		}
		timeouts := fmt.Sprintf("%s, %.1f a run", share(r.TimedOut), float64(r.TimedOutOperations)/float64(r.Runs))
		cells = append(cells, share(r.Anomalies), timeouts, leaderless, leaders)
		if r.Refusing > 0 {
			cells = append(cells, "! a command was refused in "+trace.Counted(r.Refusing, "run"))
		}
		row(cells...)
	}
	_ = table.Flush() // The function Main reports write errors.
	say(w, "\nWrong answers and timeouts count the runs that had one. A swept setting overrides a variant's own value.\n")
	showsFirstCount := func(r scenes.HuntReport) bool { return len(r.Counts) > 0 && r.Counts[0].Runs > 0 }
	if len(counted) > 0 && !slices.ContainsFunc(reports, showsFirstCount) {
		say(w, "No row shows %s, so draw no conclusion about cures.\n", counted[0])
	}
	if len(shared) > 0 {
		say(w, "In all rows: %s\n", strings.Join(shared, " "))
	}
	for _, r := range reports {
		for _, v := range r.Violations {
			say(w, "VIOLATED in %s, %s\n", r.Variant, v)
		}
	}
}
