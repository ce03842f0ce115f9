package course

import (
	"cmp"
	"path"
	"strconv"

	"tabletop/assets/prose"
)

// This file has what version 4 added, with which a trainer plans a course.

// Chapter is a group of parts that follow each other.
type Chapter struct {
	Title string // empty for the parts before the first line "chapter"
	Parts []Part
	First int // the number of its first part in the course, from 1
}

// Chapters returns all parts of the course, in their chapters.
func (c *Course) Chapters() (all []Chapter) {
	for i, p := range c.Parts {
		if i == 0 || p.Chapter != "" {
			all = append(all, Chapter{Title: p.Chapter, First: i + 1})
		}
		last := &all[len(all)-1]
		last.Parts = append(last.Parts, p)
	}
	return all
}

// Minutes returns how long the chapter takes.
func (c Chapter) Minutes() int { return minutesOf(c.Parts) }

// Minutes returns how long the whole course takes.
func (c *Course) Minutes() int { return minutesOf(c.Parts) }

func minutesOf(parts []Part) (sum int) {
	for _, p := range parts {
		sum += p.Minutes
	}
	return sum
}

// Heading returns the part's name in a list of the parts.
func (p Part) Heading() string {
	return cmp.Or(p.Titles[""], p.Card, p.LessonTitle, p.Lesson, path.Base(p.Logs))
}

// chapter reads a line "chapter", whose title the next part gets.
func (r *courseReader) chapter(title string) {
	r.endPart()
	r.checkChapterHasParts()
	r.nextChapter, r.nextChapterLine = title, r.at
}

func (r *courseReader) checkChapterHasParts() {
	if r.nextChapter != "" {
		at := r.at
		r.at = r.nextChapterLine
		r.addMistake("", "this chapter is empty: want a card, a lesson or logs below it")
		r.at = at
	}
}

// minutes reads a line "minutes", which replaces the estimate for the part above.
func (r *courseReader) minutes(value string) {
	const day = 24 * 60
	p := r.lastPart("line", "a card, a lesson or logs")
	minutes, err := strconv.Atoi(value)
	switch {
	case p == nil:
	case err != nil || minutes < 1 || minutes > day:
		r.addMistake("", "minutes %.40s: want a whole number from 1 to %d", value, day)
	default:
		p.Minutes = minutes
	}
}

// endPart completes the part that has been read, if there is one. Its minutes are estimated unless the author gave them.
func (r *courseReader) endPart() {
	const wordsOfIncidentStop = 25 // A stop's caption is not known here. Most have a sentence and a log line.
	p := r.part
	r.part = nil
	if p == nil {
		return
	}
	if r.isRenumbered {
		r.turnCaptionsIntoCards(p)
	}
	if r.scene != nil {
		p.LessonTitle = r.scene.Title
	}
	switch {
	case p.Minutes > 0:
	case r.scene != nil:
		p.Minutes = r.scene.MinutesOf(p.Stops, p.Cures)
	case p.Logs != "":
		pictures := len(p.Stops) + len(p.Leading)
		p.Minutes = prose.Minutes(wordsOfIncidentStop*pictures, pictures)
	default:
		p.Minutes = prose.Minutes(prose.Words(p.Card, p.Captions[""], p.Text), 1)
	}
}
