// Package drill is the activity in which a learner diagnoses a hidden fault. They make checks, answer up to three
// questions, see their change tried, and then step through the same run with its fault revealed.
package drill

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
)

// Drill is one incident of a drill, which its seed chooses.
type Drill struct {
	activity.Base
	card   screen.Kind // the question or the closing screen that covers the run; empty for none
	checks []int       // the stops of the checks that were made, in that order
	// answer is filled in one question at a time. If nothing is wrong, it has no node, and its change is drill.NoChange.
	answer intent.Answer
	trials map[drill.Answer]*scenes.Scene // the scenes that test a complete answer and the recommended one
}

// At opens a drill at a place. It returns the activity even with an error.
func At(b activity.Base, p place.Place) (activity.Activity, error) {
	d := Drill{Base: b}
	err := d.take(p.Drill.Answer)
	for _, number := range p.Drill.Checks {
		err = errors.Join(err, d.noteCheck(number))
	}
	if err != nil {
		d, b.Notice = Drill{Base: b}, "the answers in this address are left out: "+err.Error()
	}
	if p.Screen.Kind != "" {
		shown, err := d.show(p.Screen, false)
		if err != nil {
			return d, err
		}
		d = shown.(Drill)
	}
	if p.Seek == nil || d.card != "" {
		return d, nil
	}
	return d, d.Transport.Seek(p.Seek)
}

func (d Drill) isRevealed() bool { return d.Run.(*runs.Drill).Revealed() }

func (d Drill) shown() screen.Kind {
	switch {
	case d.card != "":
		return d.card
	case d.isRevealed():
		return screen.Solution
	}
	return screen.Check
}

// questions returns the screens before the solution, up to the first question that is not answered.
func (d Drill) questions() []screen.Screen {
	all, a := []screen.Screen{{Kind: screen.DrillCause}}, d.answer
	if a.Cause != "" && (a.Node != "" || !d.isAnswered()) {
		all = append(all, screen.Screen{Kind: screen.DrillNode})
	}
	if a.Node != "" {
		all = append(all, screen.Screen{Kind: screen.DrillChange})
	}
	if d.isAnswered() {
		all = append(all, screen.Screen{Kind: screen.DrillTrial})
	}
	return all
}

func (d Drill) isAnswered() bool { return d.answer.Change != "" }

// closing returns the screens after the solution.
func (d Drill) closing() []screen.Screen {
	if d.incidentsLeft() > 0 {
		return []screen.Screen{{Kind: screen.Remember}}
	}
	return append([]screen.Screen{{Kind: screen.Remember}}, d.CourseEnd(d.card)...)
}

// screens returns all screens in the order of Step.
func (d Drill) screens() []screen.Screen {
	return slices.Concat([]screen.Screen{{Kind: screen.Check}}, d.questions(), []screen.Screen{{Kind: screen.Solution}}, d.closing())
}

// toNeighbour returns the move to the screen after (by = 1) or before (by = -1) the shown one.
func (d Drill) toNeighbour(by int) activity.Move {
	all := d.screens()
	if i := slices.Index(all, screen.Screen{Kind: d.shown()}) + by; i >= 0 && i < len(all) {
		return activity.Show(all[i], d.show)
	}
	return activity.Move{}
}

func (d Drill) Next(unit string) activity.Move {
	d.checks = d.made()
	order, reached := d.orderOfChecks()
	switch within, hasStop := d.NextStop(d, unit); {
	case d.card == "" && hasStop && (d.isRevealed() || !d.Learning()):
		return within
	case d.shown() == screen.Check && d.Learning() && reached < len(order):
		return d.toCheck(order[reached])
	}
	// Step waits for the learner's answer. In a presentation it goes on without one, because the audience answers aloud.
	m := d.toNeighbour(1)
	if m.Coming != nil && m.Coming.Screen == screen.Solution && !d.isAnswered() && !d.Layout.Present {
		return activity.Move{Waits: !d.Layout.HasAudience()}
	}
	return m
}

func (d Drill) Previous(unit string) activity.Move {
	d.checks = d.made()
	switch order, reached := d.orderOfChecks(); {
	case d.card != "" || d.isRevealed() && d.Learning() && d.Player.StopInSight() <= 1:
		return d.toNeighbour(-1)
	case !d.isRevealed() && d.Learning() && reached > 0:
		return d.toCheck(append([]int{0}, order...)[reached-1])
	}
	return d.Backward(d, unit)
}

// show switches to a screen, with the run and the stop that belong to it.
func (d Drill) show(to screen.Screen, _ bool) (activity.Activity, error) {
	isClosing := func(kind screen.Kind) bool { return slices.Contains(d.closing(), screen.Screen{Kind: kind}) }
	variant, stop := d.Scene().DefaultVariant, 0
	switch {
	case !slices.Contains(d.screens(), screen.Screen{Kind: to.Kind}):
		return nil, to.Kind.Missing()
	case isClosing(to.Kind) || to.Kind == screen.Solution && isClosing(d.card):
		variant, stop = drill.Revealed, -1
	case to.Kind == screen.Solution:
		variant, stop = drill.Revealed, 1
	case len(d.checks) > 0:
		stop = d.checks[len(d.checks)-1]
	}
	if err := d.stage(variant); err != nil {
		return nil, err
	}
	if stop < 0 {
		stop = d.Data().PathEnd()
	}
	d.card = to.Kind
	if to.Kind == screen.Check || to.Kind == screen.Solution {
		d.card = ""
	}
	return d, d.Transport.SeekPosition(stop)
}

// stage shows the run in the variant that hides or reveals its fault.
func (d Drill) stage(variant string) error {
	if d.Data().Variant.ID == variant {
		return nil
	}
	return d.SetVariant(variant)
}

func (d Drill) Handle(r intent.Request) (activity.Activity, error) {
	d.checks = d.made()
	switch x := r.Intent.(type) {
	case intent.Screen:
		return d.show(screen.Screen{Kind: screen.Kind(x.Name)}, false)
	case intent.Reveal:
		return d.show(screen.Screen{Kind: screen.Solution}, false)
	case intent.Check:
		if err := d.noteCheck(x.Number); err != nil {
			return nil, err
		}
		return d.toCheck(x.Number).Do(false)
	case intent.Choose:
		return d.choose(x.Option)
	case intent.Answer:
		return d.answerAll(x)
	case intent.Leave: // The stops of the progress bar are the checks.
		if x.Position() != nil {
			if err := d.stage(d.Scene().DefaultVariant); err != nil {
				return nil, err
			}
		}
	}
	setup := d.Setup()
	err := d.Session.Handle(r)
	if d.Setup() != setup {
		return Drill{Base: d.Base}, err
	}
	if r.Effect != intent.KeepsScreen {
		d.card = ""
	}
	return d, err
}

// toCheck returns the move that makes a check, without playing the run in between. Stop 0 is the opening complaint.
func (d Drill) toCheck(stop int) activity.Move {
	return activity.Move{Ahead: protocol.Ahead{Stop: stop}, Do: func(bool) (activity.Activity, error) {
		d.card = ""
		if stop > 0 && !slices.Contains(d.checks, stop) {
			d.checks = append(slices.Clip(d.checks), stop)
		}
		if err := d.stage(d.Scene().DefaultVariant); err != nil {
			return nil, err
		}
		return d, d.Transport.SeekPosition(stop)
	}}
}

func (d *Drill) noteCheck(stop int) error {
	if checks := d.Scene().Steps(); stop < 1 || stop > checks {
		return fmt.Errorf("there is no check %d; valid: 1 to %d", stop, checks)
	}
	if !slices.Contains(d.checks, stop) {
		d.checks = append(slices.Clip(d.checks), stop)
	}
	return nil
}

// made returns the checks that were made. Details, a script or a link can reach one without picking it, by moving through
// the run in time order. All checks up to that one then count as made.
func (d Drill) made() []int {
	if stop := d.Player.StopReached(); d.shown() == screen.Check && stop > 0 && !slices.Contains(d.checks, stop) {
		return withOthers(d.checks, stop)
	}
	return d.checks
}

// orderOfChecks returns all checks in the order of Step, which has those that were made first. It also returns the
// position of the shown check in that order, from 1, or 0 at the opening.
func (d Drill) orderOfChecks() (order []int, reached int) {
	order = withOthers(d.made(), d.Scene().Steps())
	return order, slices.Index(order, d.Player.StopInSight()) + 1
}

func withOthers(made []int, last int) []int {
	order := slices.Clone(made)
	for stop := 1; stop <= last; stop++ {
		if !slices.Contains(order, stop) {
			order = append(order, stop)
		}
	}
	return order
}

// incidentsLeft returns how many incidents of the drill follow this one in the course.
func (d Drill) incidentsLeft() int {
	last := d.Scene().DrillSet().CourseSeeds()
	return int(last - min(last, d.Data().Seed))
}

func (d Drill) Place() place.Place {
	p := d.Base.Place()
	p.Drill = place.Drill{Checks: d.made(), Answer: d.answer}
	if d.card != "" {
		p.Screen.Kind, p.Seek = d.card, nil
	}
	return p
}

func (d Drill) Stage() activity.Stage {
	stage := d.StageOf(d.shown())
	stage.OnlyLearn, stage.Scripted = d.card != "", d.card == ""
	return stage
}

func (d Drill) View(out *protocol.View) {
	d.Base.View(out)
	order, reached := d.orderOfChecks()
	titles, made := d.Scene().DrillSet().CheckTitles(), d.made()
	out.Path, out.PathStops, out.Numbered = withOthers(nil, len(order)), nil, len(order)
	for i, stop := range order {
		out.PathStops = append(out.PathStops, protocol.PathStop{Number: i + 1})
		out.Checks = append(out.Checks, protocol.DrillCheck{Stop: stop, Title: titles[stop-1], Made: slices.Contains(made, stop)})
	}
	out.Progress.Stops, out.Progress.At = len(order), reached
	for _, s := range d.screens()[1:] {
		part := s.Kind
		if part.FollowsAnswer() { // The questions share a segment, so that the answers do not change the bar.
			part = screen.DrillCause
		}
		out.Progress.Add(part, s.Kind == d.shown())
	}
	if d.card == screen.Remember {
		out.Closing = &protocol.Closing{}
	}
	out.Question = d.describeQuestion()
	if len(made) > 0 || d.isAnswered() {
		out.Reached = &protocol.Reached{}
	}
}
