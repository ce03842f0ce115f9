package navigator

import (
	"tabletop/internal/teaching/course"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/talk"
)

// cover is a screen that belongs to no run: the front page, the learner's results, or a talk's title card. It covers
// another activity, so that window.tabletop works at any address.
type cover struct {
	under activity.Activity
	kind  screen.Kind
	card  talk.Part // set only for a title card
	index int       // which of the part's title cards is shown
}

// coverWithPage covers an activity with the front page or the results.
func coverWithPage(under activity.Activity, kind screen.Kind) (activity.Activity, error) {
	if kind == screen.Front && under.Stage().Session.Layout.HasAudience() {
		return nil, kind.Missing()
	}
	return cover{kind: kind}.over(under)
}

// coverWithCard covers an activity with one of the title cards of a part of a talk.
func coverWithCard(under activity.Activity, part talk.Part, index int) (activity.Activity, error) {
	return cover{kind: screen.Card, card: part, index: index}.over(under)
}

func (c cover) over(a activity.Activity) (_ activity.Activity, err error) {
	if c.under, err = a.Handle(intent.Of(intent.Leave{})); err != nil {
		return nil, err
	}
	s := c.under.Stage().Session
	s.Transport.Stop()
	s.Notice = "" // It would speak of a run that nobody sees.
	return c, nil
}

// Next lets scripts step the run below the front page, which has no Step button.
func (c cover) Next(unit string) (m activity.Move) {
	if c.kind == screen.Front {
		m = c.under.Next(unit)
	}
	return activity.Move{Do: m.Do, Waits: m.Do == nil && c.kind != screen.Card}
}

func (c cover) Previous(string) activity.Move {
	if c.kind == screen.Results && !c.Stage().Session.Layout.HasAudience() {
		return activity.Move{Do: func(bool) (activity.Activity, error) { return coverWithPage(c.under, screen.Front) }}
	}
	return activity.Move{Waits: c.kind != screen.Card}
}

// Handle gives an intent to the activity below. That comes into view, unless the intent works on any screen.
func (c cover) Handle(r intent.Request) (_ activity.Activity, err error) {
	c.under, err = c.under.Handle(r)
	stays := r.Effect == intent.KeepsScreen
	switch r.Intent.(type) {
	case intent.Learn:
		stays = c.kind != screen.Results
	case intent.Select:
		stays = c.kind != screen.Front
	}
	if stays {
		return c, err
	}
	return c.under, err
}

func (c cover) Place() place.Place {
	return place.Place{Choice: c.card.Choice, Screen: screen.Screen{Kind: c.kind, Step: c.index}}
}

func (c cover) Stage() activity.Stage {
	stage := c.under.Stage()
	stage.Screen, stage.OnlyLearn, stage.RacersAt, stage.Scripted = c.kind, c.kind != screen.Front, 0, false
	if c.kind == screen.Card {
		stage.Part = c.card
	}
	return stage
}

func (c cover) State(out *protocol.State) {
	c.under.State(out)
	if c.kind == screen.Card {
		out.Caption, out.Turn = c.words().Heading, nil
	}
}

func (c cover) View(out *protocol.View) {
	c.under.View(out)
	out.Progress, out.Reached, out.Decision, out.Prompt, out.Waking = screen.Progress{After: []screen.Kind{}}, nil, nil, nil, nil
	out.Switchable, out.Talk.Note = out.Switchable && c.kind == screen.Front, ""
	if c.kind != screen.Card {
		return
	}
	out.Talk.Subtitle, out.Talk.Note = c.words().Caption, c.words().Note
	if card, has := c.card.Talk.Cards[c.card.Entry().Line]; has {
		out.Talk.Card = &card
	}
}

// words returns those of the title card. They are empty if the author has just removed it from the course.
func (c cover) words() (words course.TitleCard) {
	if cards := c.card.Entry().TitleCards(); c.index < len(cards) {
		words = cards[c.index]
	}
	return words
}

func (c cover) Work() activity.Work { return activity.Work{} }
