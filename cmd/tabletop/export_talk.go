package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/engine/trace"
	"tabletop/render/postmortem"
	"tabletop/replay/source"
	"tabletop/scenes"
)

// slidesForm is the only export format that writes a folder instead of a file.
const slidesForm = "slides"

// exportTalk writes a course file as one page, as a handout or as slides.
func (f *exportFlags) exportTalk(file string, s streams) error {
	choosesRun := f.run.Variant != "" || f.run.Seed != 0 || len(f.run.Settings) > 0
	switch {
	case !slices.Contains([]string{"html", "handout", slidesForm}, f.to):
		return usagef("export: a course goes with --to html, handout or slides")
	case f.at != "" || len(f.ofLogs) > 0 || choosesRun:
		return usagef("export: a course says itself what it shows: it takes only --to, --out, --theme and --no-captions")
	}
	talk, problems, err := site.ReadTalk(file)
	if err := cmp.Or(err, spares("--out", f.out, []source.File{{Name: file}}, s.in)); err != nil {
		return err
	}
	for _, problem := range problems {
		say(s.err, "tabletop: %s\n", problem)
	}
	if len(problems) > 0 {
		return fmt.Errorf("export: nothing was written, as the course has %s", trace.Counted(len(problems), "mistake"))
	}
	warnBeforeShipping(s.err, talk)
	if f.to == "html" {
		return f.writeTalkPage(talk, s)
	}
	if len(talk.Course.Incidents) > 0 {
		say(s.err, "tabletop: this shows your nodes' names and the log lines of the chosen stops, so check it before you pass it on\n")
	}
	slides, err := material.SlidesOf(talk.Course, talk.Scenes)
	if err != nil {
		return err
	}
	defer warnOfLackingLetters(s.err, "html")
	if f.to == slidesForm {
		return f.writeSlides(slides, s)
	}
	return writeOut(f.out, s.out, func(w io.Writer) error { return material.WriteTalkHandout(w, talk.Course, slides) })
}

func (f *exportFlags) writeTalkPage(talk site.Talk, s streams) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	page, err := site.Load(ctx, s.err)
	if err != nil {
		return err
	}
	page, err = page.WithTalk(talk)
	if err != nil {
		return err
	}
	warnOfPrivateText(s.err, talk.Course)
	var open site.Opening
	if talk.Course.Talk {
		open = site.Opening{Heading: cmp.Or(talk.Course.Title, "A talk"), Text: talk.Course.Intro, Hash: "#part=1"}
		if f.themeGiven != "" {
			open.Hash += "&theme=" + f.themeGiven
		}
	}
	return writeOut(f.out, s.out, func(w io.Writer) error { return page.WriteSingle(w, open) })
}

// exportStops writes the slides of one lesson or incident.
func (f *exportFlags) exportStops(targets []string, s streams) error {
	x, err := f.read(targets, s)
	if err != nil {
		return err
	}
	if len(x.story.Stops) == 0 {
		return usagef("export: slides show stops: %s has none", x.story.Title)
	}
	defer warnOfLackingLetters(s.err, "svg")
	race, err := material.RaceSlides(x.scene, scenes.CoursePart{})
	if err != nil {
		return err
	}
	return f.writeSlides(append(material.StopSlides(x.story, x.scene, scenes.CoursePart{}), race...), s)
}

func (f *exportFlags) writeSlides(slides []material.Slide, s streams) error {
	if earlier, _ := os.ReadDir(f.out); len(earlier) > 0 { // A missing folder is no error: it is created below.
		say(s.err, "tabletop: %s is not empty: files with the same names are replaced, and all others stay\n", f.out)
	}
	say(s.err, "writing %s and notes.txt into %s\n", trace.Counted(len(slides), "slide"), f.out)
	return material.WriteSlides(f.out, slides, f.theme, !f.noCaptions)
}

// warnBeforeShipping runs every variant of the user's scenes before they are exported. It warns of each variant that
// cannot run, or that does not behave as its scene file says. It also warns of images that the course's cards (its text
// slides) will not show.
func warnBeforeShipping(w io.Writer, own site.Talk) {
	for _, warning := range material.CardWarnings(own.Course) {
		say(w, "tabletop: warning: %s\n", warning)
	}
	for _, sc := range own.Scenes {
		for _, v := range sc.Variants {
			lesson, err := material.Play(sc, scenes.Options{Variant: v.ID})
			if err != nil {
				say(w, "tabletop: warning: %s, variant %s, does not run: %s\n", sc.ID, v.ID, err.Error())
				continue
			}
			for _, why := range lesson.Run.Deviations() {
				say(w, "tabletop: warning: %s, variant %s, is not as documented: %s\n", sc.ID, v.ID, why)
			}
		}
	}
}

// warnOfPrivateText warns that the exported page of a course contains log lines or speaker notes, if it does.
func warnOfPrivateText(w io.Writer, c *scenes.PackedCourse) {
	if c == nil {
		return
	}
	if len(c.Incidents) > 0 {
		say(w, "tabletop: this talk has what a post-mortem has of your logs, so check it before you pass it on. %s\n", postmortem.Holds)
	}
	if slices.ContainsFunc(c.Parts, func(p scenes.CoursePart) bool { return len(p.Notes) > 0 }) {
		say(w, "tabletop: anyone with this page can read your notes in its presenter window. A handout leaves them out.\n")
	}
}
