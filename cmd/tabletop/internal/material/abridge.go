package material

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/txtar"

	"tabletop/internal/teaching/course"
	"tabletop/internal/teaching/curestory"
	"tabletop/scenes"
	"tabletop/scenes/proofread"
)

// omittedCaption takes the place of the words of a stop that a course omits. The stop itself stays, because the script
// waits for it, and the later stops keep their numbers.
const omittedCaption = "The course leaves out this stop."

func isAbridged(sc *scenes.Scene) bool {
	return strings.Contains(sc.Text, "caption "+omittedCaption+"\n")
}

// Abridged returns the file of an author's lesson without the words that a course does not show: those of the omitted
// stops, of the closing card, and of the opening unless that is chosen. A caption that the course replaces gives way to
// the course's. Every run stays the same, and so do the numbers of the lines, by which the course names the stops.
func Abridged(c *course.Course, sc *scenes.Scene) (string, error) {
	a := abridger{shown: map[int]bool{}, numbered: map[int]bool{}, captions: map[int]string{}, variants: map[string]bool{}}
	for _, p := range c.Parts {
		if p.Lesson != sc.ID {
			continue
		}
		if p.Stops == nil {
			return sc.Text, nil
		}
		taught, err := c.Scene(p, []*scenes.Scene{sc})
		if err == nil {
			err = a.addShown(p, taught)
		}
		if err != nil {
			return "", err
		}
	}
	return a.abridge(sc.Text), nil
}

// abridger rewrites a scene file line by line.
type abridger struct {
	shown    map[int]bool // The stops by their lines, and the opening as 0.
	numbered map[int]bool // The stops at which Step halts in the whole lesson.
	// captions has the course's caption of each shown stop, or "" if the lesson's own is shown anywhere.
	captions map[int]string
	variants map[string]bool // The variants that are shown.
	// showsReasons says that a cure or a race is shown, which can quote the reason of any stop.
	showsReasons bool
	showsLoop    bool           // A shown stop can mark a line of the loop that an omitted one has written.
	explanations map[int]string // The lines note and watch of each stop, whose words a line point may quote.

	// These describe the lines above the current one.
	stop        int    // The line of the last stop.
	caption     string // The course's caption of the last stop, or "".
	isPlayed    bool   // The last stop is in a variant that is shown.
	isShown     bool   // The last stop is shown.
	setsTask    bool   // So is the last at which Step halts, where a task is set.
	hasTask     bool   // The last task was kept.
	judgesTask  bool   // So was the last above the last stop, which judges it.
	hasQuestion bool   // The last question was kept.
	isBelowKnob bool
}

// addShown adds the stops that a part can show: those that it chooses, those that the audience reaches by deciding
// otherwise, and those that its cures play.
func (a *abridger) addShown(p course.Part, sc *scenes.Scene) error {
	for _, line := range p.Stops {
		a.show(line, p.Captions[strconv.Itoa(line)])
	}
	a.variants[sc.DefaultVariant] = true
	add := func(run *scenes.Run, captions map[string]string, positions []int) {
		a.variants[run.Variant.ID] = true
		for _, position := range positions {
			if line := run.LineOf(position); position > 0 {
				a.show(line, captions[strconv.Itoa(line)])
			}
		}
	}
	o := scenes.Options{Settings: p.Settings}
	lesson, err := Play(sc, o)
	if err != nil {
		return err
	}
	for _, position := range lesson.Run.Path() {
		a.numbered[lesson.Run.LineOf(position)] = true
	}
	if d, stop := lesson.Run.Decision(); d != nil && slices.Contains(p.Stops, lesson.Run.LineOf(stop)) {
		a.showsReasons = a.showsReasons || d.Race
		for _, way := range d.Ways[1:] {
			run, err := sc.Run(scenes.Options{Variant: way.Variant, Settings: p.Settings})
			if err != nil {
				return err
			}
			add(run, p.Captions, course.StopsOfWay(run, p.Stops))
		}
	}
	for _, cure := range p.Cures {
		story, _, err := cureStory(sc, o, cure)
		if err != nil {
			return err
		}
		a.showsReasons = true
		if curestory.IsRace(sc, cure) {
			story.Stops = nil
		}
		add(story.Run, nil, story.Stops)
	}
	if a.showsReasons && sc.Knob != nil {
		a.variants[sc.Knob.Variant] = true
	}
	return nil
}

// show notes that a stop is shown with a caption of the course, or with its own if that is "".
func (a *abridger) show(line int, caption string) {
	if !a.shown[line] || caption == "" {
		a.captions[line] = caption
	}
	a.shown[line] = true
}

// isForShownVariant reports whether a line with a prefix such as "[one,two] " applies to any variant that is shown.
func (a *abridger) isForShownVariant(prefix string) bool {
	variants := strings.Split(strings.Trim(prefix, "[] "), ",")
	return prefix == "" || slices.ContainsFunc(variants, func(id string) bool { return a.variants[id] })
}

// scriptLine splits a line into its variants with the blank behind them, its keyword, and the rest.
var scriptLine = regexp.MustCompile(`^(\[\S*\] +|)(\S*) *(.*)$`)

func (a *abridger) abridge(scene string) string {
	lines := strings.Split(string(proofread.PlainLines([]byte(scene))), "\n")
	a.lookAhead(lines)
	section := ""
	for i, line := range lines {
		if heading := txtar.Parse([]byte(line + "\n")).Files; len(heading) > 0 {
			section = heading[0].Name
			continue
		}
		words := scriptLine.FindStringSubmatch(strings.TrimSpace(line))
		switch {
		case section == "scene" && !a.keepsOfHeader(words[2]):
			lines[i] = ""
		case section == "scene" && words[2] == "question" && a.captions[0] != "":
			lines[i] = "question " + a.captions[0]
		case section == "script" && words[2] != "":
			if kept := a.scriptLine(i+1, a.isForShownVariant(words[1]), words[2], words[3]); kept == "" {
				lines[i] = ""
			} else {
				lines[i] = words[1] + kept
			}
		}
	}
	return strings.Join(lines, "\n")
}

// lookAhead sets showsLoop and explanations, which decide about lines above their own.
func (a *abridger) lookAhead(lines []string) {
	a.explanations = map[int]string{}
	stop := -1
	for i, line := range lines {
		switch words := scriptLine.FindStringSubmatch(strings.TrimSpace(line)); words[2] {
		case "stop", "named-stop":
			stop = i + 1
		case "loop":
			a.showsLoop = a.showsLoop || a.shown[stop]
		case "note", "watch":
			a.explanations[stop] += words[3] + "\n"
		}
	}
}

func (a *abridger) keepsOfHeader(key string) bool {
	switch key {
	case "question", "story":
		return a.shown[0]
	case "remember", "happened", "today", "at-work", "next", "leads-to":
		return false
	}
	return true
}

// scriptLine returns what stays of a line of the script, without its variants. That is "" if nothing does.
func (a *abridger) scriptLine(number int, applies bool, key, rest string) string {
	whole := strings.TrimSpace(key + " " + rest)
	keptIf := func(isKept bool) string {
		if isKept && applies {
			return whole
		}
		return ""
	}
	belongsToKnob := slices.Contains([]string{"with", "real", "cost", "caption", "since", "seed", "drag"}, key)
	if a.isBelowKnob = key == "knob" || a.isBelowKnob && belongsToKnob; a.isBelowKnob {
		return whole
	}
	switch key {
	case "stop", "named-stop":
		a.stop, a.caption = number, a.captions[number]
		a.isShown, a.isPlayed, a.judgesTask = a.shown[number], applies, a.hasTask
		a.setsTask = a.isShown || a.setsTask && !a.numbered[number]
	case "your-turn":
		if a.hasTask = a.setsTask; !a.hasTask {
			return beforeText(rest)
		}
	case "solved", "failed":
		return keptIf(a.judgesTask)
	case "reason", "instead":
		return keptIf(a.isShown || a.showsReasons && a.isPlayed)
	case "loop":
		if !a.showsLoop {
			return ""
		}
	case "option", "because": // They belong to the question above, whichever variants they name.
		if !a.hasQuestion {
			return ""
		}
	case "ask":
		a.hasQuestion = a.isShown && applies
		return keptIf(a.isShown)
	case "note", "watch", "quote", "decide", "way":
		return keptIf(a.isShown)
	case "preview":
		return keptIf(a.isShown || a.shown[0])
	case "caption":
		if !a.isShown {
			return "caption " + omittedCaption
		}
		if a.caption != "" {
			return "caption " + strings.ReplaceAll(a.caption, "{", "{{")
		}
	case "point": // What any stop points at decides what the pictures of the others leave room for.
		phrase := quotedWords.FindString(rest)
		if !a.isShown || !applies {
			return "point " + beforeText(rest[len(phrase):])
		}
		if a.caption != "" && !strings.Contains(a.caption+"\n"+a.explanations[a.stop], strings.Trim(phrase, `"`)) {
			return "point " + strings.TrimSpace(rest[len(phrase):])
		}
	}
	return whole
}

var quotedWords = regexp.MustCompile(`^"[^"]*"`)

// beforeText returns the first half of "COMMAND : TEXT". As in the parser, the blanks around the colon are optional.
func beforeText(line string) string {
	before, _, found := strings.Cut(line, " : ")
	if !found {
		before, _, _ = strings.Cut(line, ":")
	}
	return strings.TrimSpace(before)
}
