package navigator

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/course"
	"tabletop/scenes"
	"tabletop/wasm/internal/address"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// This file moves through the parts of a trainer's course.

// partNumber returns the position of what is shown among the parts of a trainer's course, from 1, or 0 for none. If a
// lesson was opened directly, and the course has that whole lesson as a part, it returns that part's number.
func (n *Navigator) partNumber() int {
	if n.choice.Part > 0 || n.choice.Stops != nil || !n.isOpen() {
		return n.choice.Part
	}
	return 1 + slices.IndexFunc(n.packed.Parts, func(p course.Part) bool { return n.isOfOpenScene(p) && p.Stops == nil })
}

func (n *Navigator) isOfOpenScene(p course.Part) bool {
	return p.Lesson != "" && p.Lesson == n.scene().ID
}

// part returns the course's part that is shown, or the zero value for none.
func (n *Navigator) part() course.Part {
	if number := n.partNumber(); number > 0 {
		return n.packed.Parts[number-1]
	}
	return course.Part{}
}

// chosenStops returns the positions of the stops that the link or the course's part selects. It returns nil for the
// whole lesson.
func (n *Navigator) chosenStops() (positions []int) {
	run, lines := n.lessonRun(), n.chosenLines()
	if lines != nil && n.takesOtherWay() {
		return stopsOfWay(run, lines)
	}
	for _, line := range lines {
		if position := run.PositionOfLine(line); position > 0 || line == 0 { // Another variant may lack the stop.
			positions = append(positions, position)
		}
	}
	return positions
}

// chosenCures returns the fixes that the course lists to be shown after the current lesson. It returns nil if the link
// selects stops that end earlier than the course's own selection.
func (n *Navigator) chosenCures() []string {
	p := n.part()
	if p.Stops != nil && slices.Max(slices.Concat(n.chosenLines(), []int{0})) < slices.Max(p.Stops) {
		return nil
	}
	return p.Cures
}

func (n *Navigator) pathEnd() int {
	if stops := n.chosenStops(); stops != nil {
		return slices.Max(stops)
	}
	return n.session.Run().PathEnd()
}

// isEndless reports whether a presenter's clicker should skip a live run, because the run has no last stop. That holds
// for a sandbox. It holds for a lesson that the speaker has taken over only if the page is inside a slide deck.
func (n *Navigator) isEndless() bool {
	return n.shown.Kind == screen.Live && (n.scene().Sandbox || n.layout.Deck)
}

// returnsFromWhatIf reports whether Back returns from a speaker's improvised run to the lesson. A clicker has no other
// key for that.
func (n *Navigator) returnsFromWhatIf(unit string) bool {
	presents := n.layout.Present || n.layout.Deck
	byClicker := unit == "stop" || n.partNumber() > 0
	return presents && byClicker && n.shown.Kind == screen.Live && !n.scene().Sandbox
}

// returnToStop goes back to the stop at which the lesson was taken over.
func (n *Navigator) returnToStop() error {
	if err := n.changeRun(false, n.session.BackToLesson); err != nil {
		return err
	}
	if err := n.session.Display.SelectNode("", false); err != nil {
		return err
	}
	return n.playInto(n.session.Status().Stop, false)
}

func (n *Navigator) outlineOfPart() screen.Part {
	number := n.partNumber()
	talkLeads := n.packed.Talk && (n.choice.Part > 0 || !n.layout.Embed)
	presentsAlone := n.layout.Present && !n.layout.Deck
	confinedToPart := n.onlyPart && (n.layout.Embed || n.layout.Deck)
	walks := number > 0 && (talkLeads || presentsAlone) && !confinedToPart
	return screen.Part{
		Stops:       n.chosenStops(),
		Cures:       n.chosenCures(),
		InTalk:      walks,
		HasNext:     walks && number < len(n.packed.Parts),
		HasPrevious: walks && number > 1,
	}
}

// enter shows the first screen of a course's part, or with atEnd its last screen.
func (n *Navigator) enter(number int, atEnd bool) error {
	if number < 1 || number > len(n.packed.Parts) {
		return fmt.Errorf("there is no part %d: the course has %d", number, len(n.packed.Parts))
	}
	n.keepSandbox()
	p := n.packed.Parts[number-1]
	open := intent.Opening{Scene: p.Lesson, Settings: map[string]string{}}
	for _, set := range p.Settings {
		open.Settings[set.Key] = set.Value
	}
	// Entering a part at its start asks the lesson's decision again. Stepping back into it keeps the earlier choice.
	if !atEnd {
		delete(n.takenWays, number)
	}
	open.Variant = cmp.Or(n.takenWays[number], p.Variant)
	switch {
	case p.Card != "":
		n.returnToLesson()
		n.shown, n.aside = screen.Screen{Kind: screen.Card}, nil
		n.choice.Part, n.choice.Stops = number, nil
		return n.stop(false)
	case p.Logs != "":
		open.Files = []protocol.File{{Name: path.Base(p.Logs), Text: n.packed.Incidents[p.Line]}}
	case n.session.Library.LacksLogs(p.Lesson):
		n.reply.Follow = address.Address{Open: open, Choice: address.Choice{Part: number}}.String()
		return nil
	}
	if err := n.open(open); err != nil {
		return err
	}
	n.choice.Part = number
	n.takeCounts()
	switch stops := n.chosenStops(); {
	case n.shown.Kind == screen.Live:
		return n.enterSandboxSlide()
	case n.shown.Kind != screen.Stop:
	case atEnd:
		return n.showLastScreen()
	case stops != nil:
		return n.playInto(stops[0], false)
	}
	return nil
}

func (n *Navigator) showLastScreen() error {
	if err := n.playInto(n.pathEnd(), false); err != nil {
		return err
	}
	if last, found := n.outline().Last(); found {
		return n.show(last, false)
	}
	return nil
}

// takeChoice applies what an address selects from a course or a lesson: the number of a part, and a list of stops. It
// is called once the address's run is open. If the address names no position, it goes to the first selected stop.
func (n *Navigator) takeChoice(a *address.Address) error {
	number, parts := a.Choice.Part, n.packed.Parts
	n.choice = address.Choice{Theme: a.Choice.Theme, Stops: a.Choice.Stops}
	// Guess whether the link is meant to show just one part of the talk. It is if it selects stops, or names a part
	// after the first without a position. A whole talk opens at part 1, and the addresses that the page writes during a
	// talk have a position.
	selectsStops := number > 0 && a.Choice.Stops != nil
	namesLaterPart := number > 1 && a.Seek == nil && a.Screen.Kind == ""
	n.onlyPart = selectsStops || namesLaterPart
	namesRun := a.Open.Scene != "" || a.Open.File != ""
	presentsCourse := len(parts) > 0 && (n.layout.Present || n.layout.Embed)
	switch {
	case !namesRun && (number > 0 || presentsCourse):
		if err := n.enter(cmp.Or(number, 1), false); err != nil {
			return err
		}
		if n.shown.Kind != screen.Card {
			n.choice.Stops = a.Choice.Stops
		}
	case number > 0 && number <= len(parts) && n.isOfOpenScene(parts[number-1]):
		n.choice.Part = number
	case n.packed.Talk && a.Choice.Stops == nil && !n.layout.Embed:
		n.choice.Part = 1 + slices.IndexFunc(parts, n.isOfOpenScene)
	}
	n.takeCounts()
	last := len(n.session.Run().Path())
	if n.choice.Stops != nil && slices.Max(n.choice.Stops) > last && n.shown.Kind == screen.Stop {
		n.reply.Notice = fmt.Sprintf("stops: the last stop of this lesson is %d", last)
	}
	if stops := n.chosenStops(); stops != nil && a.Seek == nil && n.shown.Kind == screen.Stop {
		notice := n.reply.Notice
		defer func() { n.reply.Notice = notice }()
		if a.Screen.Kind != "" { // Back leads from that screen to the last stop.
			return n.playInto(n.pathEnd(), false)
		}
		return n.playInto(stops[0], false)
	}
	return nil
}

// takeCounts stores the results for the open lesson's cures that were computed when the course was packed.
func (n *Navigator) takeCounts() {
	sc := n.scene()
	if n.session.Opening().File != "" { // A scene from a file may differ from the packed scene with the same id.
		return
	}
	for variant, results := range n.packed.Counts[sc.ID] {
		o, _ := compare.Setup(sc, scenes.Options{Variant: variant})
		n.counter.Put(sc, o, results)
	}
}
