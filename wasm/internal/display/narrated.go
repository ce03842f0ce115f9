package display

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
)

// narratedRequest returns the event of the request that a sandbox's narration is about, or nil.
func (p *Pane) narratedRequest() *trace.EventID {
	if p.run.Narrator == nil || !p.run.Scene.Sandbox {
		return nil
	}
	event := p.run.Narrator.RequestAt(p.player.Cursor().Event(), p.run.Illegal)
	if event == trace.NoEvent {
		return nil
	}
	return &event
}

// landingMicros is how long a value takes to reach a disk. The answer is hidden meanwhile, so this must be shorter than
// the answer's flight.
const landingMicros = player.TravelMicros / 2

// landing is a value of the narrated request on its way to a disk.
type landing struct {
	view.Landing
	beganAt int64   // the wall-clock time of its first frame; 0 before that
	done    float32 // from 0 to 1
}

// startLandings starts the motion of the values that have been stored since the picture was last composed.
func (p *picture) startLandings(size draw.Point) {
	since := p.landedUpTo
	p.landedUpTo = p.model.Cursor.Event()
	if p.model.Narrated == nil || p.model.ReducedMotion || p.landedUpTo < since {
		p.landings = nil
		return
	}
	for _, started := range p.model.Landings(since, size) {
		p.landings = append(slices.Clip(p.landings), landing{Landing: started})
	}
}

// advanceLandings moves the values on to a time of the wall clock.
func (p *picture) advanceLandings(now int64) {
	var underWay []landing
	for _, x := range p.landings {
		if x.beganAt == 0 {
			x.beganAt = now
		}
		x.done = float32(now-x.beganAt) / landingMicros
		if x.done < 1 {
			underWay = append(underWay, x)
		}
	}
	p.landings = underWay
}
