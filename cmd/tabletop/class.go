package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/outfile"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/internal/teaching/class"
	"tabletop/internal/teaching/course"
	"tabletop/replay/decode"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

type classFlags struct {
	csv, scenes   string
	asJSON, force bool
}

func (f *classFlags) define(set *pflag.FlagSet) {
	set.BoolVar(&f.asJSON, "json", false, "print the table as JSON")
	set.StringVar(&f.csv, "csv", "", "also write the learners to `FILE` as CSV")
	set.StringVar(&f.scenes, "scenes", "", "the course also has the scene files in `DIR`")
	forceOption(set, &f.force)
}

func (f *classFlags) execute(files []string, s streams) error {
	if len(files) == 0 {
		return usagef("class: a file with result links is expected; - is the standard input")
	}
	own, err := site.OwnScenes(f.scenes)
	if err != nil {
		return err
	}
	out := s.writer("--csv", f.force, slices.Concat(files, own.Inputs)...)
	if err := out.Check(f.csv, outfile.CSV); err != nil {
		return err
	}
	taken := course.Course{Lessons: chapter.CorePath()}
	if own.Course != nil {
		taken = own.Course.Course
	}
	table := class.New(slices.Concat(own.Scenes, taken.Archived, scenes.Catalogue()))
	table.Path = taken.Lessons
	status := newStatus(s.err)
	defer status.clear()
	for i, name := range files {
		status.clear()
		if name != "-" || !isTerminal(s.in) { // The line would overwrite what the user pastes.
			status.show("class: checking the links in file %d of %d", i+1, len(files))
		}
		if err := readLinks(table, name, s.in); err != nil {
			return err
		}
	}
	report := table.Report()
	status.clear()
	for _, refusal := range report.Refused {
		say(s.err, "tabletop: %s\n", oneLine(refusal.String()))
	}
	if len(report.Learners) == 0 {
		return errors.New("class: no result link can be read; a learner copies one from the front page")
	}
	if f.csv != "" {
		write := func(w io.Writer) error {
			// Spreadsheets need a byte order mark to read UTF-8, but programs in a pipe do not expect one.
			if f.csv != "-" {
				if _, err := io.WriteString(w, "\ufeff"); err != nil {
					return err
				}
			}
			return report.WriteCSV(w)
		}
		if err := out.Write(f.csv, outfile.CSV, write); err != nil || f.csv == "-" {
			return err
		}
	}
	if f.asJSON {
		return printJSON(s.out, report)
	}
	printClass(s.out, report)
	return nil
}

func readLinks(table *class.Class, name string, stdin io.Reader) error {
	if name == "-" {
		return table.Read("standard input", decode.Reader(stdin))
	}
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	return table.Read(name, decode.Reader(file))
}

func printClass(w io.Writer, r class.Report) {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, row := range r.Rows() {
		// The cells are printed without escaping, because learners' names and lessons' titles have no control
		// characters.
		fmt.Fprintln(table, strings.Join(row[:len(row)-1], "\t"))
	}
	table.Flush()
	for i, row := range r.Rows()[1:] {
		for _, note := range r.Learners[i].Notes {
			say(w, "  %s: %s\n", row[0], note)
		}
	}
	if rows := r.QuestionRows()[1:]; len(rows) > 0 {
		say(w, "\nQuestions that the room got wrong\n")
		for _, row := range rows {
			say(w, "  %s  %s: %s\n      commonest wrong guess: %s\n      answer: %s\n", row[0], row[1], row[2], row[3], row[4])
			say(w, "      missed by: %s\n", row[5])
		}
	}
	say(w, "\n%s\n", r.Summary())
}
