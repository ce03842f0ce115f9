package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/runprint"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

type scenesFlags struct{ asJSON, source bool }

func (f *scenesFlags) define(set *pflag.FlagSet) {
	set.BoolVar(&f.asJSON, "json", false, "print the list as JSON")
	set.BoolVar(&f.source, "source", false, "print the file of one scene, to start your own from")
}

func (f *scenesFlags) execute(ids []string, s streams) error {
	chosen := scenes.Catalogue()
	if len(ids) > 0 {
		chosen = nil
	}
	for _, id := range ids {
		sc, err := scenes.Find(id)
		if err != nil {
			return asUsage(err)
		}
		sayIfRetired(s.err, id, sc)
		chosen = append(chosen, sc)
	}

	switch {
	case f.source && (len(ids) != 1 || f.asJSON):
		return usagef("scenes: --source takes the id of one scene, and does not go with --json")
	case f.source:
		_, err := io.WriteString(s.out, chosen[0].Text)
		return err
	case f.asJSON:
		return printScenesJSON(s.out, chosen)
	case len(ids) > 0:
		for _, sc := range chosen {
			describeScene(s.out, sc)
		}
	default:
		printChapters(s.out, chosen)
	}
	return nil
}

// printChapters gives each scene one line, in the chapters of the front page.
func printChapters(w io.Writer, all []*scenes.Scene) {
	width := 0
	for _, sc := range all {
		width = max(width, len(sc.ID))
	}
	for i, sc := range all {
		if i == 0 || sc.Chapter != all[i-1].Chapter {
			fmt.Fprintln(w, sc.Chapter)
		}
		unlisted := ""
		if sc.Unlisted {
			unlisted = " (not on the front page)"
		}
		fmt.Fprintf(w, "  %-*s  %s%s\n", width, sc.ID, sc.Title, unlisted)
	}
	fmt.Fprintln(w, "\n\"tabletop scenes ID\" shows a lesson's variants, settings and stops.")
}

func printScenesJSON(w io.Writer, all []*scenes.Scene) error {
	list := make([]any, 0, len(all))
	for _, sc := range all {
		list = append(list, sc.Describe())
	}
	return printJSON(w, list)
}

func describeScene(w io.Writer, sc *scenes.Scene) {
	fmt.Fprintf(w, "%s  %s\n  %s, %s, seed %d, %d stops, from %s\n", sc.ID, sc.Title, sc.System, sc.Kind, sc.Seed,
		sc.AsTaught().Steps(), sc.Source)
	for _, v := range sc.Variants {
		mark := " "
		if v.ID == sc.DefaultVariant {
			mark = "*"
		}
		fmt.Fprintf(w, "  %s %-22s %-8s %s\n", mark, v.ID, v.Outcome, v.Text)
	}
	if sc.IsDrill() {
		fmt.Fprintln(w, "    --seed N  chooses the incident")
	}
	for _, set := range sc.Settings {
		fmt.Fprintf(w, "    --set %s=%s  %s\n", set.Key, set.Default, set.Help)
	}
	describeStops(w, sc)
	fmt.Fprintln(w)
}

// sayIfRetired tells a user who has typed the id of a retired lesson which lesson they get. That holds for the name of a
// ticket too, because a script may mean the lesson that once had it as its id.
func sayIfRetired(w io.Writer, typed string, sc *scenes.Scene) {
	if sc != nil && chapter.Opens(typed) == sc.ID {
		say(w, "tabletop: %s\n", chapter.Notice(typed))
	}
}

// describeStops lists the stops that the front page leads to. Of the skipped ones, it lists those that a name reaches.
func describeStops(w io.Writer, sc *scenes.Scene) {
	if sc.IsDrill() || sc.Steps() == 0 {
		return
	}
	lesson, err := material.Play(sc, scenes.Options{Variant: sc.AsTaught().DefaultVariant})
	if err != nil {
		fmt.Fprintf(w, "  Its stops cannot be listed: %v\n", err)
		return
	}
	run := lesson.Run
	fmt.Fprintf(w, "  The stops of the variant %s:\n", run.Variant.ID)
	fmt.Fprintf(w, "     0  %s (the opening)\n", cmp.Or(sc.Question, sc.Title))
	for i, stop := range run.Stops {
		if number := runprint.StopNumber(run, i+1); number != "" || stop.Name != "" {
			fmt.Fprintf(w, "    %2s  %s%s\n", number, stop.Caption, runprint.StopAside(run, i+1))
		}
	}
}

func printJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}
