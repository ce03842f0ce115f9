package course

import (
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

// This file parses the lines that version 3 added, with which a speaker controls what the audience sees.

// lastPart returns the part that the current line belongs to. If there is none, it records a mistake and returns nil.
func (r *courseReader) lastPart(key, want string) *Part {
	if r.part == nil {
		r.addMistake("", "this %s belongs to nothing: want it below %s", key, want)
	}
	return r.part
}

func (r *courseReader) lastCard(key string) *Part {
	p := r.lastPart(key, "a card")
	if p != nil && p.Card == "" {
		r.addMistake("", "line %d is no card: want this %s below one", p.Line, key)
		return nil
	}
	return p
}

// text adds a line to a card's Markdown. It keeps the line's indentation, because Markdown uses that to nest lists.
func (r *courseReader) text(raw string) {
	if p := r.lastCard("text"); p != nil {
		raw = strings.TrimPrefix(strings.TrimLeft(raw, " \t"), ":")
		p.Text += strings.TrimPrefix(raw, " ") + "\n"
	}
}

func (r *courseReader) image(value string) {
	p := r.lastCard("image")
	if p == nil {
		return
	}
	file, description, _ := strings.Cut(value, ":")
	switch name := plainPath(file); {
	case p.Image != "":
		r.addMistake("", "this card has an image already: want one")
	case !fs.ValidPath(name) || name == ".":
		r.addMistake("", "%q is outside the course's folder: want a path below it", strings.TrimSpace(file))
	default:
		p.Image, p.ImageLine, p.ImageDescription = name, r.at, strings.TrimSpace(description)
	}
}

// plainPath removes the quotation marks around a path, and converts backslashes to slashes.
func plainPath(typed string) string {
	return path.Clean(strings.ReplaceAll(strings.Trim(strings.TrimSpace(typed), `"“”„`), `\`, "/"))
}

// ask parses a line "ask", which lists the stops whose question or decision is shown while presenting.
func (r *courseReader) ask(value string) {
	p := r.lastPart("ask", "a lesson")
	if p == nil {
		return
	}
	stops, err := ParseStops(plainOptions(value))
	if err != nil {
		r.addMistake("", "ask %.40s: want the number of a stop", value)
	}
	for _, number := range stops {
		switch stop, err := r.shownStop(p, strconv.Itoa(number)); {
		case p.Lesson == "":
			r.addMistake("", "line %d is no lesson: want this ask below one", p.Line)
			return
		case err != nil:
			r.addMistake("", "line %d shows no stop %d", p.Line, number)
		case !stop.Asks:
			r.addMistake("", "stop %d of %s has no question or decision: %s", number, p.Lesson, r.stops.asking())
		case !slices.Contains(p.Asks, stop.Line):
			p.Asks = append(p.Asks, stop.Line)
		}
	}
}

// isPartTitle reports whether a line "title" belongs to the latest part or one of its cures, and not to the whole
// course.
func (r *courseReader) isPartTitle(l line) bool {
	if r.version < stageVersion || r.part == nil {
		return false
	}
	place, _, hasColon := strings.Cut(l.value, ":")
	cures := r.part.Cures
	place = asListed(strings.TrimSpace(place), cures)
	return l.indented || hasColon && (place == "" || slices.Contains(cures, place))
}

func (r *courseReader) partTitle(value string) {
	p := r.part
	place, text, _ := strings.Cut(value, ":")
	place = asListed(strings.TrimSpace(place), slices.Concat(p.Cures, r.cures))
	if place != "" && !slices.Contains(p.Cures, place) {
		if slices.Contains(r.cures, place) {
			r.addMistake("", "line %d shows no cure %s: want it named in cures=", p.Line, place)
			return
		}
		place, text = "", value // The colon is part of the title.
	}
	text = strings.TrimSpace(text)
	switch {
	case text == "":
		r.addMistake("", "this title has no text: want %q", "title : TEXT")
	case p.Titles[place] != "":
		r.addMistake("", "there is a title for this already: want one")
	case p.Titles == nil:
		p.Titles = map[string]string{place: text}
	default:
		p.Titles[place] = text
	}
}
