// Package activity declares what a user can be doing on the page, and has the parts that all activities share.
//
// Packages lesson, cure, drill and sandbox each implement Activity. Package navigator has two more: an incident, and a
// cover, which puts the front page or a title card over another one.
//
// An activity is a value. An intent gives a new one, which the navigator takes only if there is no error. So a method
// changes its own copy, and replaces maps and slices instead of modifying them.
//
// # Adding a screen
//
// A card after a lesson's last stop takes three files and a generated one. The screen Remember is an example.
//
//   - Declare its Kind in screen/screen.go. The state and the address then carry it.
//   - Put it in its place in the method screens of lesson/ending.go. Step, Back and the progress bar follow that list.
//   - Run "go test ./wasm/internal/protocol -rewrite", which updates the page's types.
//   - Give it a row in wasm/page/screens/table.js, with a title, the text below the stage, and its card.
//
// The card gets the styles of #closing in wasm/page/learn.css, and the last card gets the buttons that lead to the next
// lesson. If it needs data that the page lacks, add a field to protocol.View, and set it in the method View of
// lesson/ending.go. A screen with a run of its own is an Activity, as in package cure.
//
// Then update the tests that step through an ending, in package navigator and in cmd/tabletop/internal/e2e. A search for
// "remember" finds them. walk_test.go visits the new screen in every lesson, and reopens it from its address.
//
// # Adding an intent
//
// Declare its type in intent/intent.go, name it in the table of intent/decode.go, and give it a case in the method Handle
// of the activity that takes it. If it changes where the user is, write that into the activity's place, and add the
// intent to navigator/place_test.go.
package activity

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/scenes"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seedcache"
	"tabletop/wasm/internal/session"
	"tabletop/wasm/internal/syllabus"
	"tabletop/wasm/internal/talk"
)

// Activity is what the user is doing.
type Activity interface {
	// Next and Previous say what Step and Back would do, without doing it. An empty unit means the player's own.
	Next(unit string) Move
	Previous(unit string) Move
	// Handle carries out any other intent, and returns the activity that follows from it.
	Handle(intent.Request) (Activity, error)
	// Place returns where the user is. Navigator.openAt opens the activity there again.
	Place() place.Place
	Stage() Stage
	// State and View add what the activity knows to the page's description of its run.
	State(*protocol.State)
	View(*protocol.View)
	Work() Work
}

// Move is what a press of Step or Back does. The zero value says that the activity ends here, so that a talk or a slide
// deck goes on to its next part.
type Move struct {
	Do     func(animate bool) (Activity, error)
	Coming *protocol.Coming // nil unless the move leads to another screen
	Ahead  protocol.Ahead
	Exit   protocol.Exit
	Waits  bool // whether nothing happens, and a talk does not go on either
	// Endless says that the run has no last stop, so that a speaker's clicker skips it if another part follows.
	Endless bool
}

// Show returns the move to another screen.
func Show(to screen.Screen, show func(to screen.Screen, animate bool) (Activity, error)) Move {
	return Move{
		Do:     func(animate bool) (Activity, error) { return show(to, animate) },
		Coming: &protocol.Coming{Screen: to.Kind, Far: to.Far, Variant: to.Variant, Outcomes: to.Outcomes},
	}
}

// Stage is what an activity shows. It holds until the next intent.
type Stage struct {
	display.Cues
	Session *session.Session
	Screen  screen.Kind
	Part    talk.Part
	// Scripted says that the run is the one that the user has opened or decided on, and no improvisation.
	Scripted bool
}

// Work is what the page can compute while the user reads.
type Work struct {
	Counts seedcache.Demand
	// Prepare works on the runs that the next press may show, and reports whether they were lacking. It may be nil.
	Prepare func(hasTime func() bool) bool
}

// Page is what all activities share.
type Page struct {
	session.Shared
	Course   syllabus.Course
	Counter  seedcache.Counter
	Prepared runs.Prepared
	// Fixes has the variants to offer in scenes that were made from a search result or an incident, by the scene's text.
	Fixes map[string][]string
}

// Base is what every activity has. Its methods suit a run that is simply played.
type Base struct {
	*session.Session
	Page *Page
	Part talk.Part
}

// Scene returns the open scene.
func (b Base) Scene() *scenes.Scene { return b.Data().Scene }

// Setup returns the seed and the settings as text. A learner's answers hold only as long as it stays the same.
func (b Base) Setup() string { return fmt.Sprint(b.Tree.Options.Seed, b.Tree.Options.Settings) }

// Place returns the run, the part of the talk, and the position.
func (b Base) Place() place.Place {
	return place.Place{Open: b.Opening(), Choice: b.Part.Choice, Seek: b.Transport.Position()}
}

// GoTo moves to the position that a place names, or else to the first stop that the part selects.
func (b Base) GoTo(p place.Place) error {
	run := b.Data()
	if run.Growing() && p.Seek == nil {
		return nil
	}
	if last := len(run.Path()); p.Choice.Stops != nil && slices.Max(p.Choice.Stops) > last && !run.Growing() {
		b.Notice = fmt.Sprintf("stops: the last stop of this lesson is %d", last)
	}
	if p.Seek != nil {
		return b.Transport.Seek(p.Seek)
	}
	if stops := b.Part.Stops(run.Run); stops != nil {
		return b.Transport.SeekPosition(stops[0])
	}
	return nil
}

// StageOf returns the stage of a screen that shows the session's run.
func (b Base) StageOf(kind screen.Kind) Stage {
	cues := display.Cues{Hints: b.Layout.Present && !b.Part.AsksOnlyChosen()}
	return Stage{Cues: cues, Session: b.Session, Screen: kind, Part: b.Part}
}

// Work returns nothing to do.
func (b Base) Work() Work { return Work{} }

// State gives a stop the talk's caption, and leaves out a task that the talk does not set.
func (b Base) State(out *protocol.State) {
	run, stop := b.Data(), b.Player.StopReached()
	if caption := b.Part.Caption(run.Run, stop); caption != "" && !out.Between && !run.Growing() {
		out.Caption = caption
	}
	if out.Turn != nil && !b.Part.SetsTask(run.Run, stop) {
		out.Turn = nil
	}
}

// View describes the progress bar and the speaker's note.
func (b Base) View(out *protocol.View) {
	run, stop := b.Data().Run, b.Player.StopReached()
	positions := b.Path(run)
	numbered, events := run.Path(), run.StopEvents()
	out.Path, out.PathStops, out.Numbered = positions, make([]protocol.PathStop, len(positions)), len(numbered)
	for i, position := range positions {
		if before, isNumbered := slices.BinarySearch(numbered, position); isNumbered {
			out.PathStops[i].Number = before + 1
		} else if position > 0 && position <= len(events) {
			out.PathStops[i].Event = protocol.EventNumber(events[position-1])
		}
	}
	if !b.Data().Growing() && !b.IsRehearsal() {
		out.Progress.Stops = len(positions)
		out.Progress.At, _ = slices.BinarySearch(positions, b.Player.StopInSight()+1)
	}
	// A sandbox's one note stays, however far the run has come. A stop of an improvised run has no line, and no note.
	if line := run.LineOf(stop); run.Scene.Sandbox || stop == 0 {
		out.Talk.Note = b.Part.Entry().Notes["0"]
	} else if line > 0 {
		out.Talk.Note = b.Part.Entry().Notes[strconv.Itoa(line)]
	}
}

// Path returns the positions of the stops that Step leads through.
func (b Base) Path(run *scenes.Run) []int {
	if stops := b.Part.Stops(run); stops != nil {
		return stops
	}
	return run.Path()
}

// PathEnd returns the position of the last of those stops.
func (b Base) PathEnd(run *scenes.Run) int { return slices.Max(append(slices.Clip(b.Path(run)), 0)) }

// CourseEnd returns the screen with a learner's results if the scene is the course's last, and otherwise nothing.
func (b Base) CourseEnd(shown screen.Kind) []screen.Screen {
	isLast := !b.Layout.HasAudience() && b.Page.Course.After(b.Scene().ID).EndsCourse && !b.Part.HasNeighbour(1)
	if isLast || shown == screen.CourseEnd {
		return []screen.Screen{{Kind: screen.CourseEnd}}
	}
	return nil
}
