package navigator

import (
	"tabletop/scenes"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// This file keeps the page responsive while the viewer drags a race's handle. A run may take longer than a frame, and
// needs too much memory to keep one for each position. So runs are computed in slices, and only what the viewer has seen
// of them is kept. The run behind such a picture is computed again when the hand rests, or another intent needs it.

// hand is the state of a drag. Its positions are values of the intent "drag".
type hand struct {
	wanted string // where the handle is held; "" if the run of that position is on the stage
	staged string // the position of the run on the stage; "" if the hand has not put it there

	run     *runs.Pending // nil if no run is under way
	running string        // the position of that run

	seen     map[string]*sight
	recalled *sight // what is shown in place of the run on the stage; nil for nothing
}

// sight is what the viewer has seen at one position of the handle.
type sight struct {
	position   string
	picture    *display.Still
	race       *protocol.RaceDiagram
	references []protocol.Reference
	knob       *protocol.Knob
	cure       *protocol.Pair
}

// MoveHand notes that the handle is held at a position, and shows that at once if it has been seen. FollowHand does the
// rest.
func (n *Navigator) MoveHand(position string) protocol.Hand {
	h := &n.hand
	if n.diagram == nil || n.diagram.Handle == nil {
		return protocol.Hand{}
	}
	if position == h.staged {
		changed := n.recalled() != nil
		n.showRecalled(nil)
		h.giveUp()
		h.wanted = ""
		return n.describeHand(changed)
	}
	h.wanted = position
	changed := n.recall(position)
	// A run of a new position is finished first, so that the picture changes even while the hand keeps moving.
	if h.running != position && (changed || n.sightAt(h.running) != nil) {
		h.giveUp()
	}
	return n.describeHand(changed)
}

// FollowHand works on the run of the handle's position while there is time, and shows it when it is finished.
func (n *Navigator) FollowHand(hasTime func() bool) protocol.Hand {
	h := &n.hand
	if h.wanted == "" {
		return protocol.Hand{}
	}
	if h.run == nil {
		h.run, h.running = runs.NewPending(n.scene(), n.optionsAt(h.wanted)...), h.wanted
	}
	if !h.run.Advance(hasTime) {
		return n.describeHand(false)
	}
	n.rememberSight()
	n.showRecalled(nil)
	reply := n.do(protocol.Intent{Type: "drag", Value: h.running})
	h.run, h.staged = nil, h.running
	if reply.Error != "" {
		*h = hand{}
	}
	if h.wanted == h.staged {
		h.wanted = ""
	}
	out := n.describeHand(true)
	out.Error = reply.Error
	return out
}

// releaseHand puts the run of the handle's position on the stage, however long that takes, and ends the drag.
func (n *Navigator) releaseHand() {
	h := &n.hand
	if h.running != h.wanted {
		h.giveUp()
	}
	n.FollowHand(func() bool { return true })
	*h = hand{}
}

func (h *hand) giveUp() {
	if h.run != nil {
		h.run.GiveUp()
	}
	h.run = nil
}

// optionsAt returns the options of the runs that the screen shows at a position. If there is no such position it returns
// none, and the intent "drag" then reports that.
func (n *Navigator) optionsAt(position string) []scenes.Options {
	race, err := n.dragged()
	if err != nil {
		return nil
	}
	at, err := race.Scene.Knob.Position(position)
	switch {
	case err != nil:
		return nil
	case n.dragsCure():
		return []scenes.Options{race.Options(race.Scene.DefaultVariant, at), race.Options(n.shown.Variant, at)}
	}
	return []scenes.Options{race.Options(race.Scene.Knob.Variant, at)}
}

// rememberSight keeps what the stage shows of the run that the hand has put there.
func (n *Navigator) rememberSight() {
	h := &n.hand
	if h.staged == "" || h.recalled != nil || n.sightAt(h.staged) != nil {
		return
	}
	d := &n.session.Display
	s := &sight{position: h.staged, picture: d.Still(), race: n.describeRace(), references: d.References()}
	s.knob, s.cure = n.describeTrial()
	if h.seen == nil {
		h.seen = map[string]*sight{}
	}
	h.seen[h.staged] = s
}

// sightAt returns what was seen at a position, or nil if nothing was, or the stage has another size now.
func (n *Navigator) sightAt(position string) *sight {
	if s := n.hand.seen[position]; s != nil && n.session.Display.Fits(s.picture) {
		return s
	}
	return nil
}

// recall shows what was seen at a position, and reports whether there is such a sight.
func (n *Navigator) recall(position string) bool {
	s := n.sightAt(position)
	if s == nil {
		return false
	}
	n.rememberSight()
	n.showRecalled(s)
	return true
}

func (n *Navigator) showRecalled(s *sight) {
	n.hand.recalled = s
	if s == nil {
		n.session.Display.ShowStill(nil)
		return
	}
	n.session.Display.ShowStill(s.picture)
}

// recalled returns what the stage shows in place of its run, or nil.
func (n *Navigator) recalled() *sight {
	if s := n.hand.recalled; s != nil && n.session.Display.Fits(s.picture) {
		return s
	}
	return nil
}

func (n *Navigator) describeHand(changed bool) protocol.Hand {
	h, s := &n.hand, n.recalled()
	isRecalled := s != nil && s.position == h.wanted
	return protocol.Hand{Changed: changed, Behind: h.wanted != "" && !isRecalled, Recalled: isRecalled}
}
