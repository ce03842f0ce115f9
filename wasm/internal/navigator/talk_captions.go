package navigator

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// talkCaption returns the caption that a talk's author has written for a stop, or "". The author wrote it for the
// default variant, so it is not used where it might be false: at a missed stop, or in another variant. The exception is
// a variant chosen at the lesson's decision, for the stops that it shares with the default one.
func (n *Navigator) talkCaption(stop int) string {
	caption, run := n.part().Captions[strconv.Itoa(n.lessonRun().LineOf(stop))], n.session.Run()
	if caption == "" || stop > len(run.Stops) || stop > 0 && n.lessonRun().LineOf(stop) == 0 || n.session.Attempt() != nil {
		return ""
	}
	isOther := n.part().Logs == "" && run.Variant.ID != run.Scene.DefaultVariant && !n.takesOtherWay()
	if isOther || stop > 0 && !run.Stops[stop-1].Occurred {
		return ""
	}
	return caption
}

// Lesson describes the open run, with the captions of the talk that shows it.
func (n *Navigator) Lesson() protocol.Lesson {
	out := n.session.Lesson()
	out.Title = cmp.Or(n.part().Titles[""], out.Title)
	out.Question = cmp.Or(n.talkCaption(0), out.Question)
	for i := range out.Stops {
		out.Stops[i].Caption = cmp.Or(n.talkCaption(i+1), out.Stops[i].Caption)
	}
	return out
}

func (n *Navigator) withTalkCaptions(out *protocol.State) {
	run, stop := n.lessonRun(), n.session.Status().Stop
	switch {
	case n.shown.Kind == screen.Card:
		out.Caption, out.Turn = n.part().Card, nil
	case n.shown.Kind == screen.Stop && !out.Between:
		out.Caption = cmp.Or(n.talkCaption(stop), out.Caption)
	}
	if n.showsOnlyChosen() {
		out.Turn = nil
	}
	if stops := n.chosenStops(); stops != nil && !showsResult(run, stops, stop) {
		out.Turn = nil // The talk leaves out the stop that would show the task's result.
	}
}

// showsResult reports whether the chosen stops show what follows from a task. That is told at the latest by the next stop
// that the script waits for.
func showsResult(run *scenes.Run, chosen []int, task int) bool {
	for position := task + 1; position <= len(run.Stops); position++ {
		if isChosen := slices.Contains(chosen, position); isChosen || run.Stops[position-1].Name == "" {
			return isChosen
		}
	}
	return false
}

// withTalkCureCaptions gives a cure the talk's own title. It also uses the talk's caption, unless the viewer has picked or
// dragged another run.
func (n *Navigator) withTalkCureCaptions(out *protocol.Pair) {
	p := n.part()
	out.Changed.Title = cmp.Or(p.Titles[n.shown.Variant], out.Changed.Title)
	if !out.Chosen && n.trial.cure.choice.handle == "" {
		out.Sentence = cmp.Or(p.Captions[n.shown.Variant], out.Sentence)
	}
}

// describeTalk describes the position in a trainer's course, or returns nil if there is no such course.
func (n *Navigator) describeTalk(step screen.Move) *protocol.Talk {
	if len(n.packed.Parts) == 0 {
		return nil
	}
	p := n.part()
	out := &protocol.Talk{Title: n.packed.Title, Part: n.partNumber(), NotesLeftOut: n.packed.NotesLeftOut}
	out.Crosses = step.Action == screen.CrossToPart || n.isEndless() && n.outlineOfPart().HasNext
	for _, part := range n.packed.Parts {
		out.Outline, out.Chapters = append(out.Outline, part.Heading()), append(out.Chapters, part.Chapter)
		out.IsCard = append(out.IsCard, part.Card != "")
	}
	for _, v := range n.scene().Variants {
		if slices.Contains(p.Cures, v.ID) {
			title := cmp.Or(p.Titles[v.ID], compare.Side{Run: &scenes.Run{Variant: v}}.Title())
			out.Cures = append(out.Cures, protocol.Offer{Variant: v.ID, Text: title, Chosen: v.ID == n.shown.Variant})
		}
	}
	slices.SortFunc(out.Cures, func(a, b protocol.Offer) int {
		return slices.Index(p.Cures, a.Variant) - slices.Index(p.Cures, b.Variant)
	})
	switch n.shown.Kind {
	case screen.Card:
		out.Subtitle, out.Note = p.Captions[""], p.Notes[""]
		if card, has := n.packed.Cards[p.Line]; has {
			out.Card = &card
		}
	case screen.Cure:
		out.Note = p.Notes[n.shown.Variant]
	case screen.Stop, screen.Live:
		line := n.lessonRun().LineOf(n.session.Status().Stop)
		if n.scene().Sandbox { // Its one note stays, however far the run has come.
			out.Note = p.Notes["0"]
		} else if line > 0 || n.session.Status().Stop == 0 { // A stop of an improvised run has no line.
			out.Note = p.Notes[strconv.Itoa(line)]
		}
	}
	return out
}
