package course

import (
	"cmp"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/proofread"
)

// Part is one item of a course file: a lesson, an incident from logs, or a card (a slide of the author's own). Exactly
// one of Card, Lesson and Logs is set.
//
// A part identifies a stop by its line number in the scene's file (scenes.Stop.Line), and the opening by 0. The number on
// the page would not do, because it differs between variants, and a skipped stop has none.
type Part struct {
	Line        int
	Chapter     string // the title of the chapter that begins with this part, if one does
	Minutes     int
	Card        string // the card's heading
	Lesson      string // the id of a scene
	LessonTitle string
	Variant     string // the variant that the lesson opens with, if that is not its default
	Settings    []trace.Setting
	Logs        string // a path below the course's folder, with slashes
	Incident    int    // which incident in the logs to show, counted from 1; 0 means the worst
	// NamesStops says that the course file names stops of the logs by number.
	NamesStops bool `json:"-"`
	// Leading has the cards that come before the story of the logs. With OnlyCards, they take its place.
	Leading   []TitleCard `json:",omitempty"`
	OnlyCards bool        `json:",omitempty"`
	Stops     []int       // ascending; an empty list means the whole lesson
	Cures     []string
	// Captions and Notes are texts that the course's author wrote. The key is a stop's line, or an id from Cures for
	// the slide that shows that cure. A card's texts have the key "", and a sandbox's note has "0".
	Captions, Notes map[string]string
	// Titles holds the headings that the course's author wrote. The key "" has the heading of the whole Part. Each
	// variant in Cures gets a slide of its own, whose heading has the variant's id as its key.
	Titles map[string]string
	Asks   []int  // the stops at which the audience sees the question or decision
	Text   string // a card's text, in Markdown
	// Image is the path of a card's image, relative to the course's folder. ImageLine is the number of the line that
	// names the image.
	Image, ImageDescription string
	ImageLine               int
}

// TitleCard has the words of a card that are plain text.
type TitleCard struct{ Heading, Caption, Note string }

// TitleCards returns the cards with which a part begins. A part that is a card has that one.
func (p Part) TitleCards() []TitleCard {
	if p.Card != "" {
		return []TitleCard{{p.Card, p.Captions[""], p.Notes[""]}}
	}
	return p.Leading
}

// HasRun reports whether a part shows a lesson or the story of an incident.
func (p Part) HasRun() bool { return p.Card == "" && !p.OnlyCards }

// LogReader reads the incident of a part. It returns how many stops that has, and whether it is a saved post-mortem. Other
// logs need not be read for a part that has OnlyCards.
type LogReader func(Part) (stops int, isSaved bool, err error)

// begin adds a part to the course. It is called even for a line with a mistake, so that the captions below that line
// are not reported as mistakes too.
func (r *courseReader) begin(p Part) *Part {
	r.endPart()
	p.Line, p.Chapter = r.at, r.nextChapter
	r.course.Parts = append(r.course.Parts, p)
	r.part, r.scene, r.stops, r.cures, r.nextChapter = &r.course.Parts[len(r.course.Parts)-1], nil, stopList{}, nil, ""
	return r.part
}

// options returns the values of a line's options, by their names.
func (r *courseReader) options(text string, valid ...string) map[string]string {
	values := map[string]string{}
	for word := range strings.FieldsSeq(plainOptions(text)) {
		name, value, _ := strings.Cut(word, "=")
		name = strings.ToLower(name)
		switch _, isRepeated := values[name]; {
		case !slices.Contains(valid, name):
			r.addMistake(proofread.Nearest(name, valid), "unknown option %q: want %s=…", word, strings.Join(valid, "=… or "))
		case isRepeated:
			r.addMistake("", "%s= is given twice", name)
		default:
			values[name] = value
		}
	}
	return values
}

func (r *courseReader) chooseStops(p *Part, options map[string]string) {
	text, isGiven := options["stops"]
	if !isGiven {
		return
	}
	var err error
	if p.Stops, err = r.stops.choose(text); err != nil {
		r.addMistake("", "%v", err)
	}
}

// pathAndOptions splits the value of a line "logs" into a path, which may contain blanks, and the trailing options.
var pathAndOptions = regexp.MustCompile(`^(.*?)((?: \w+ ?= ?[\w.]*(?: ?[-–—−,] ?\d+)*\S*)*)$`)

func (r *courseReader) logs(value string) {
	halves := pathAndOptions.FindStringSubmatch(value)
	p := r.begin(Part{Logs: plainPath(halves[1])})
	options := r.options(halves[2], "incident", "stops")
	if text, isGiven := options["incident"]; isGiven {
		if p.Incident, _ = strconv.Atoi(text); p.Incident < 1 {
			p.Incident = 0
			r.addMistake("", "incident=%.40s: want a number from 1", text)
		}
	}
	mistakes := len(r.mistakes)
	r.chooseStops(p, options)
	if !fs.ValidPath(p.Logs) {
		r.addMistake("", "%q is outside the course's folder: want a path below it", halves[1])
	}
	if r.readLogs == nil || len(r.mistakes) > mistakes {
		return
	}
	p.NamesStops = p.Stops != nil
	p.OnlyCards = p.NamesStops && r.version < planVersion
	stops, isSaved, err := r.readLogs(*p)
	if err != nil {
		r.addMistake("", "%v", err)
		return
	}
	if r.version < planVersion && !isSaved {
		r.isRenumbered, r.stopsOfStory = true, stops // The numbers in this part are those of stops that only earlier releases had.
		return
	}
	p.OnlyCards = false
	r.stops = stopsOfIncident(stops)
	options["stops"] = cmp.Or(options["stops"], fmt.Sprint("1-", stops)) // An incident has at least one stop.
	r.chooseStops(p, options)
}

// captionOrNote parses a caption or a note for the part above. Several notes on one stop become the paragraphs of one
// note.
func (r *courseReader) captionOrNote(key, value string) {
	p := r.lastPart(key, "a card, a lesson or logs")
	if p == nil {
		return
	}
	place, text, _ := strings.Cut(value, ":")
	if p.Card != "" {
		place, text = "", strings.TrimPrefix(value, ":")
	}
	place, text = asListed(strings.TrimSpace(place), p.Cures), strings.TrimSpace(text)
	if place == "" && key == "note" && r.stops.isEmpty() { // A sandbox has no stops, so its note belongs to its opening.
		place = "0"
	}
	if p.Notes == nil {
		p.Captions, p.Notes = map[string]string{}, map[string]string{}
	}
	isCure := slices.Contains(p.Cures, place)
	var notShown error
	if p.Card == "" && !isCure {
		var stop scenes.ListedStop
		stop, notShown = r.shownStop(p, place)
		place = strconv.Itoa(stop.Line)
		p.NamesStops = p.NamesStops || p.Logs != "" && stop.Line > 0
	}
	switch {
	case text == "":
		r.addMistake("", "this %s has no text: want %q", key, key+" STOP : TEXT")
	case isCure && key == "caption" && r.version < stageVersion:
		r.addMistake("", "the caption of a cure needs \"version %d\"", stageVersion)
	case notShown != nil:
		r.addMistake("", "%v", notShown)
	case key == "note":
		p.Notes[place] = addParagraph(p.Notes[place], text)
	case p.Captions[place] != "":
		r.addMistake("", "there is a caption for this already: want one")
	default:
		p.Captions[place] = text
	}
}

// shownStop returns the stop that has a number or a name, if the part shows it.
func (r *courseReader) shownStop(p *Part, word string) (scenes.ListedStop, error) {
	stop, err := r.stops.find(word)
	switch {
	case err != nil || p.Stops != nil && !slices.Contains(p.Stops, stop.Line):
		return stop, fmt.Errorf("line %d shows no stop %.40q", p.Line, word)
	case p.Stops == nil && slices.Contains(r.stops.skipped, stop.Line):
		return stop, fmt.Errorf("%s passes over stop %s: want it named in stops= on line %d", p.Lesson, word, p.Line)
	}
	return stop, nil
}
