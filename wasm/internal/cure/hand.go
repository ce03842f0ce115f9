package cure

import (
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
)

// PositionsAhead is how many positions on each side of the handle are prepared.
const PositionsAhead = 3

// Hand keeps the page responsive while the viewer drags a race's handle. A run may take longer than a frame, and needs
// too much memory to keep one for each position. So runs are computed in slices, and only what the viewer has seen of
// them is kept. The run behind such a picture is computed again when the hand rests, or another intent needs it.
//
// Its positions are values of the intent "drag". Its methods take the current activity.
type Hand struct {
	wanted string // where the handle is held; "" if the run of that position is on the stage
	staged string // the position of the run on the stage; "" if it is not known to be that of a position

	run     *runs.Pending // nil if no run is under way
	running string        // the position of that run
	isAhead bool          // whether the hand has yet to reach that position

	seen     map[string]*Sight
	recalled *Sight
}

// Sight is what the viewer has seen at one position of the handle.
type Sight struct {
	Picture    *display.Still
	Race       *protocol.RaceDiagram
	References []protocol.Reference
	Knob       *protocol.Knob
	Cure       *protocol.Pair
	position   string
}

// withHandle returns the activity as a trial, or false if it has no handle.
func withHandle(a activity.Activity) (trial, bool) {
	if shown, ok := a.(interface{ asTrial() trial }); ok {
		t := shown.asTrial()
		return t, t.diagram != nil && t.diagram.Handle != nil
	}
	return trial{}, false
}

// IsHeld reports whether the stage has yet to show the run of the handle's position.
func (h *Hand) IsHeld() bool { return h.wanted != "" }

// Place returns the activity's place with the handle where it is held, even if that run is not finished yet.
func (h *Hand) Place(a activity.Activity) place.Place {
	p := a.Place()
	if t, ok := withHandle(a); ok && h.IsHeld() {
		p.Screen, p.Lesson.Handle = Dragged(t.Scene(), t.shown), h.wanted
	}
	return p
}

// Recalled returns what is shown in place of the run on the stage, or nil.
func (h *Hand) Recalled(room display.Room) *Sight { return fitting(h.recalled, room) }

func fitting(s *Sight, room display.Room) *Sight {
	if s != nil && s.Picture.Room == room {
		return s
	}
	return nil
}

// Move notes that the handle is held at a position, and shows that at once if it has been seen. Follow does the rest.
func (h *Hand) Move(a activity.Activity, position string) protocol.Hand {
	t, ok := withHandle(a)
	if !ok {
		return protocol.Hand{}
	}
	if h.staged == "" && t.shown == Dragged(t.Scene(), t.shown) {
		h.staged = t.Scene().Knob.Setting(t.diagram.Handle.Value).Value
	}
	seen, changed := fitting(h.seen[position], t.Room), false
	h.wanted = position
	switch {
	case position == h.staged:
		changed, h.recalled, h.wanted = h.Recalled(t.Room) != nil, nil, ""
	case seen != nil:
		h.remember(a, h.staged)
		changed, h.recalled = true, seen
	}
	// A run of a new position is finished first, so that the picture changes even while the hand keeps moving.
	isNeedless := !h.IsHeld() || h.running != position && (changed || fitting(h.seen[h.running], t.Room) != nil)
	if isNeedless && !h.isAhead {
		h.giveUp()
	}
	return h.describe(t.Room, changed)
}

// Follow works on the run of the handle's position while there is time. It returns the activity to show.
func (h *Hand) Follow(a activity.Activity, hasTime func() bool) (activity.Activity, protocol.Hand) {
	t, ok := withHandle(a)
	if !ok || !h.IsHeld() {
		return a, protocol.Hand{}
	}
	if h.run == nil || h.isAhead {
		h.begin(t, h.wanted)
	}
	h.isAhead = false
	if !h.run.Advance(hasTime) {
		return a, h.describe(t.Room, false)
	}
	h.remember(a, h.staged)
	next, err := h.drag(t)
	if err != nil {
		*h = Hand{}
		return a, protocol.Hand{Changed: true, Error: err.Error()}
	}
	h.run, h.staged, h.recalled = nil, h.running, nil
	if h.wanted == h.staged {
		h.wanted = ""
	}
	return next, h.describe(t.Room, true)
}

// Release ends the drag. It returns the activity at the handle's position, however long its run takes.
func (h *Hand) Release(a activity.Activity) activity.Activity {
	if h.running != h.wanted {
		h.giveUp()
	}
	a, _ = h.Follow(a, func() bool { return true })
	h.giveUp()
	*h = Hand{}
	return a
}

// Forget drops the pictures that were seen, when new counts have changed their plots.
func (h *Hand) Forget() { clear(h.seen) }

// LookAhead works on the picture of a position beside the handle, and reports whether one was lacking.
func (h *Hand) LookAhead(a activity.Activity, hasTime func() bool) bool {
	t, ok := withHandle(a)
	awaitsCounts := t.hasPlots() && t.Page.Counter.NextJob(a.Work().Counts, nil) != nil // They would spoil the pictures.
	if !ok || awaitsCounts || h.run != nil && !h.isAhead {
		return false
	}
	position := h.unseenNeighbour(t)
	if position == "" {
		return false
	}
	h.begin(t, position)
	h.isAhead = true
	if !h.run.Advance(hasTime) {
		return true
	}
	shown := t.lesson.Cache.last
	neighbour, err := h.drag(t)
	t.lesson.Cache.last = shown
	h.giveUp()
	if err == nil {
		stage := neighbour.Stage()
		stage.Session.Present(stage.Cues, false)
		h.remember(neighbour, position)
	}
	return err == nil
}

// unseenNeighbour returns the nearest position beside the handle that has no picture yet, or "" if there is none.
func (h *Hand) unseenNeighbour(t trial) string {
	race := t.Display.DescribeRace()
	if s := h.Recalled(t.Room); s != nil {
		race = s.Race
	}
	for distance := 1; race != nil && distance <= PositionsAhead; distance++ {
		for _, i := range []int{race.Handle.Position + distance, race.Handle.Position - distance} {
			values := race.Handle.Values
			if 0 <= i && i < len(values) && values[i] != h.staged && fitting(h.seen[values[i]], t.Room) == nil {
				return values[i]
			}
		}
	}
	return ""
}

// begin starts the runs that the screen shows at a position, unless they are under way. If there is no such position it
// starts none, and drag then reports that.
func (h *Hand) begin(t trial, position string) {
	if h.run != nil && h.running == position {
		return
	}
	variants := []string{t.Scene().Knob.Variant}
	if to := Dragged(t.Scene(), t.shown); to.Kind == screen.Cure {
		variants = []string{t.Scene().DefaultVariant, to.Variant}
	}
	var all []scenes.Options
	for _, variant := range variants {
		if o, err := t.lesson.draggedOptions(variant, position); err == nil {
			all = append(all, o)
		}
	}
	h.giveUp()
	h.run, h.running = runs.NewPending(t.Scene(), all...), position
}

// drag returns the activity that shows the finished runs.
func (h *Hand) drag(t trial) (activity.Activity, error) {
	t.lesson.Cache.dragged = h.run
	defer func() { t.lesson.Cache.dragged = nil }()
	return t.ending().Handle(intent.Of(intent.Drag{Value: intent.Word(h.running)}))
}

func (h *Hand) giveUp() {
	if h.run != nil {
		h.run.GiveUp()
	}
	h.run, h.isAhead = nil, false
}

// remember keeps what an activity shows, which is the run of a position.
func (h *Hand) remember(a activity.Activity, position string) {
	t, _ := withHandle(a)
	if position == "" || fitting(h.seen[position], t.Room) != nil {
		return
	}
	var state protocol.State
	a.State(&state)
	view := protocol.View{Race: t.Display.DescribeRace(), References: t.Display.References(), Talk: &protocol.Talk{}}
	a.View(&view)
	if h.seen == nil {
		h.seen = map[string]*Sight{}
	}
	h.seen[position] = &Sight{t.Display.Still(), view.Race, view.References, state.Knob, state.Cure, position}
}

func (h *Hand) describe(room display.Room, changed bool) protocol.Hand {
	s := h.Recalled(room)
	isRecalled := s != nil && s.position == h.wanted
	return protocol.Hand{Changed: changed, Behind: h.IsHeld() && !isRecalled, Recalled: isRecalled}
}
