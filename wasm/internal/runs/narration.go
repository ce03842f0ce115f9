package runs

import (
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// This file is the only one that knows where the sentences of a live run come from.

// narrator is the state of a live run's narration.
type narrator struct {
	news      inspect.Reporter
	captioned int // how many highlights have become stops
}

func newNarrator(b *LiveBranch, running *live.Run) narrator {
	firstOwnEvent := trace.EventID(min(b.from.Events, len(b.script.Trace.Events)))
	return narrator{news: inspect.NewReporter(running.Group(), firstOwnEvent)}
}

// narrate adds a stop for each new highlight.
func (r *Live) narrate() {
	for _, h := range r.Engine.Highlights[r.captioned:] {
		if r.Scene.Sandbox || int(h.Event) >= r.Branch.from.Events {
			r.Stops = append(r.Stops, scenes.Stop{Event: h.End, Caption: inspect.Caption(r.Trace, h.Event), Occurred: true})
		}
	}
	r.captioned = len(r.Engine.Highlights)
}

// hasNewStop reports whether the engine has done something that narrate would add a stop for.
func (r *Live) hasNewStop() bool { return len(r.Engine.Highlights) > r.captioned }

// newsAt returns the sentences that stand below the picture at the player's place.
func (r *Live) newsAt(p *player.Player) *protocol.News {
	return r.news.At(r.Trace, r.alarms(), p.Cursor().Event())
}

func (r *Live) Subject(stop int) trace.EventID {
	if r.Stops[stop].Line != 0 {
		return trace.NoEvent
	}
	return r.Engine.Highlights[r.captioned-len(r.Stops)+stop].Event
}

// alarms returns the findings that tell what went wrong.
func (r *Live) alarms() (all []check.Finding) {
	for i, f := range r.Findings {
		if r.FindingList[i].Alarm && len(f.Events) > 0 {
			all = append(all, f)
		}
	}
	return all
}

// Moments returns what was narrated, without the stops of a lesson.
func (r *Live) Moments() (all []scenes.Moment) {
	for i, stop := range r.Stops {
		if stop.Line == 0 {
			all = append(all, scenes.Moment{Event: r.Subject(i), Caption: stop.Caption})
		}
	}
	return all
}
