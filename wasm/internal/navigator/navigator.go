package navigator

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"

	"tabletop/assets"
	"tabletop/internal/teaching/course"
	"tabletop/render/draw"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/cure"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/library"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seedcache"
	"tabletop/wasm/internal/session"
	"tabletop/wasm/internal/syllabus"
	"tabletop/wasm/internal/talk"
)

// Navigator carries out intents. One that fails changes nothing.
type Navigator struct {
	Page    activity.Page
	Palette assets.Palette
	current activity.Activity // nil until something is opened
	stage   activity.Stage    // what current shows
	talk    talk.Talk
	lessons []string // the ids of the lessons in a trainer's course
	hand    cure.Hand
	theme   string // the theme that the address has asked for

	// These are the places to which the user may return.
	sandboxes     map[sandboxKey]place.Place
	beforeDetails *place.Place // the screen that the switch to Details has closed, until the user moves on
	lastStop      *protocol.LastStop

	reply       protocol.Reply // the reply to the intent that is being carried out
	slowReply   protocol.Reply // the reply to the last intent of AskSlowly
	err         string         // the error of the last intent
	keptPicture bool
}

// New returns a navigator in the Learn layout, with nothing open.
func New() *Navigator {
	n := &Navigator{Palette: assets.Dark(), sandboxes: map[sandboxKey]place.Place{}}
	n.Page = activity.Page{Counter: seedcache.Counter{}, Prepared: runs.Prepared{}, Fixes: map[string][]string{}}
	n.Page.Library, n.Page.Room.Size = library.New(), draw.Point{X: 860, Y: 568}
	n.Page.Library.Slicer = new(live.Slicer)
	n.talk = talk.Talk{Layout: &n.Page.Layout, Left: map[int]place.Place{}}
	n.stage.Part.Talk = &n.talk
	return n
}

// Session returns the session of the current activity, or nil while nothing is open.
func (n *Navigator) Session() *session.Session { return n.stage.Session }

// Ask carries out an intent that is given as JSON.
func (n *Navigator) Ask(source []byte) protocol.Reply {
	r, err := intent.Decode(source)
	if err != nil {
		n.err = err.Error()
		return protocol.Reply{Error: n.err}
	}
	if x, isCount := r.Intent.(intent.Counted); isCount { // It is not the user's action, so it must not clear their last error.
		if err := n.Page.Counter.Add(x.Job); err != nil {
			return protocol.Reply{Error: err.Error()}
		}
		n.showCounts()
		return protocol.Reply{}
	}
	n.GiveUp()
	// Any intent ends a drag of the race's handle. Hovering over a word keeps the pictures that were prepared for the next.
	if _, onlyPoints := r.Intent.(intent.Point); n.hand.IsHeld() {
		n.show(n.hand.Release(n.current), false)
	} else if !onlyPoints {
		n.hand.Release(n.current)
	}
	n.do(r)
	n.err = n.reply.Error
	return n.reply
}

func (n *Navigator) do(r intent.Request) {
	n.reply, n.Page.Notice, n.keptPicture = protocol.Reply{}, "", false
	was, wasTalk, beforeDetails, restoreRun := n.Page.Shared, n.talk, n.beforeDetails, func() {}
	if n.current != nil {
		restoreRun = n.Session().Checkpoint()
	}
	next, err := n.dispatch(r)
	if was.Library.Slicer.IsGivenUp() {
		err = errGivenUp
	}
	if err != nil {
		n.Page.Library, n.Page.Layout, n.talk, n.beforeDetails = was.Library, was.Layout, wasTalk, beforeDetails
		restoreRun()
		n.show(n.current, true)
		n.reply = protocol.Reply{Error: err.Error(), Cancelled: errors.Is(err, errGivenUp)}
		return
	}
	if n.beforeDetails == beforeDetails && r.Effect != intent.KeepsScreen {
		n.beforeDetails = nil
	}
	isOtherRun := next != nil && next.Stage().Session != n.Session()
	n.show(next, r.Animate)
	n.noteLastStop(isOtherRun)
	n.reply.Notice = n.Page.Notice
}

// show makes an activity the current one, and brings its picture up to date.
func (n *Navigator) show(a activity.Activity, animate bool) {
	if a == nil {
		return
	}
	before := n.Session()
	n.current, n.stage = a, a.Stage()
	if n.Session() != before {
		n.Session().Return()
	}
	n.Session().Present(n.stage.Cues, animate)
}

// dispatch carries out the intents that concern the whole page, and gives any other to the current activity.
func (n *Navigator) dispatch(r intent.Request) (activity.Activity, error) {
	switch x := r.Intent.(type) {
	case intent.Open:
		return n.open(x)
	case intent.Address:
		return n.follow(x)
	case intent.Learn:
		return n.chooseLearn(r, x.On)
	case intent.Layout:
		return n.chooseLayout(x)
	case intent.Motion:
		n.Page.Room.ReducedMotion = x.Reduced
		return n.current, nil
	case intent.Theme:
		if palette, known := assets.Theme(x.Name); known {
			n.Palette = palette
		}
		return n.current, nil
	case intent.Offer:
		return n.current, n.offer(x)
	case intent.Course:
		return n.current, n.chooseCourse(x)
	case intent.KeepLogs:
		return n.current, n.Page.Library.Keep(x.Scene, x.Logs)
	case intent.ListChanges:
		n.Page.Fixes[x.SceneText] = x.Variants
		return n.current, nil
	}
	if n.current == nil {
		return nil, fmt.Errorf("%s: no scene is open", r.Name)
	}
	switch x := r.Intent.(type) {
	case intent.Next:
		return n.press(1, x.Unit, r.Animate)
	case intent.Previous:
		return n.press(-1, x.Unit, false) // Going back does not play an animation again.
	case intent.Part:
		return n.enter(x.Number, place.Place{}, false)
	case intent.Rehearse:
		s, err := n.Session().Rehearse(x)
		if err != nil {
			return nil, err
		}
		return n.begin(s, place.Place{}), nil
	case intent.Screen:
		kind, err := screen.ParseKind(x.Name)
		if err != nil {
			return nil, err
		}
		if kind == screen.Front || kind == screen.Results {
			n.keepSandbox()
			return coverWithPage(n.current, kind)
		}
	}
	return n.current.Handle(r)
}

// move returns what Step (by = 1) or Back (by = -1) does. Where the activity ends, it leads to the neighbouring part of
// the talk or slide of the deck, so that a speaker with a clicker is never stuck. It reports whether it leads to a part.
func (n *Navigator) move(by int, unit string) (m activity.Move, crosses bool) {
	slide := protocol.NextSlide
	if by > 0 {
		m = n.current.Next(unit)
	} else {
		m, slide = n.current.Previous(unit), protocol.PreviousSlide
	}
	ends := m.Do == nil && m.Exit == "" && !m.Waits || m.Endless
	switch within := n.moveAmongCards(by); {
	case ends && within.Do != nil:
		return within, false
	case ends && n.stage.Part.HasNeighbour(by):
		return activity.Move{Do: func(bool) (activity.Activity, error) { return n.cross(by) }}, true
	case ends && n.Page.Layout.Deck:
		return activity.Move{Exit: slide}, false
	}
	return m, false
}

func (n *Navigator) press(by int, unit string, animate bool) (activity.Activity, error) {
	if s := n.Session(); s.Transport.Moving() && !s.Player.Playing() {
		// The player jumps to the stop that it was moving to. For an animated Step that is all, so that the viewer can read
		// the stop. Back, and a step without animation, move on from there.
		stopped, err := n.current.Handle(intent.Of(intent.Stop{}))
		if err != nil || animate {
			return stopped, err
		}
		n.current = stopped
	}
	m, _ := n.move(by, unit)
	n.reply.Exit = m.Exit
	if m.Do == nil {
		return n.current, nil
	}
	return m.Do(animate)
}

// chooseLearn applies the viewer's choice between Learn and Details. Learn returns to the screen that was shown before, even if
// Details does not have it.
func (n *Navigator) chooseLearn(r intent.Request, learn bool) (activity.Activity, error) {
	n.Page.Layout.Details = !learn
	switch {
	case learn && n.beforeDetails != nil:
		return n.openAt(*n.beforeDetails)
	case learn || n.current == nil:
		return n.current, nil
	}
	left := n.current.Place()
	next, err := n.current.Handle(r)
	if err == nil && n.stage.OnlyLearn && !next.Stage().OnlyLearn {
		n.beforeDetails = &left
	}
	return next, err
}

func (n *Navigator) chooseLayout(x intent.Layout) (activity.Activity, error) {
	if x.Name != "" && x.Name != "present" && x.Name != "embed" {
		return nil, fmt.Errorf("layout %.40q: present, embed or nothing is expected", x.Name)
	}
	layout := &n.Page.Layout
	layout.Present, layout.Embed, layout.Deck = x.Name == "present", x.Name == "embed", x.Name != "" && x.InDeck
	switch {
	case n.stage.Screen != screen.Front || !layout.HasAudience(): // An audience gets no front page.
		return n.current, nil
	case len(n.talk.Parts) > 0:
		return n.enter(1, place.Place{}, false)
	}
	return n.current.Handle(intent.Of(intent.Leave{}))
}

func (n *Navigator) offer(x intent.Offer) error {
	if x.Replaces {
		n.Page.Library.Withdraw()
	}
	if err := n.Page.Library.Offer(x.Files); err != nil {
		return err
	}
	n.readCourse()
	if n.current != nil {
		n.Session().Outdate()
	}
	return nil
}

func (n *Navigator) chooseCourse(x intent.Course) error {
	var packed course.Packed
	err := json.Unmarshal([]byte(cmp.Or(x.Packed, "{}")), &packed)
	if err == nil {
		err = n.Page.Library.UseArchived(packed.ArchivedTexts)
	}
	if err != nil {
		return fmt.Errorf("course: %w", err)
	}
	n.lessons, n.talk.Packed, n.talk.Left = x.Lessons, packed, map[int]place.Place{}
	clear(n.sandboxes)
	n.readCourse()
	return nil
}

func (n *Navigator) readCourse() { n.Page.Course = syllabus.New(n.Page.Library.Entries(), n.lessons) }

// Arrange gives the stage its size, and the lanes their place on the canvas. See display.Room.
func (n *Navigator) Arrange(size draw.Point, lanes draw.Rect, leastLabel float32) {
	room := &n.Page.Room
	room.Size, room.Lanes, room.LeastLabel = size, lanes, leastLabel
	n.show(n.current, false)
}

// Tick lets time pass and reports whether the picture changed; now is the wall clock in microseconds.
func (n *Navigator) Tick(now int64) bool {
	return n.current != nil && !n.Page.Library.Slicer.IsBusy() && n.Session().Transport.Tick(now)
}

// Draw appends the stage and the lanes to a display list.
func (n *Navigator) Draw(l *draw.List) {
	if seen := n.hand.Recalled(n.Page.Room); seen != nil {
		seen.Picture.Draw(l)
	} else if n.current != nil {
		n.Session().Display.Draw(l)
	}
}

// MoveHand notes that the race's handle is held at a position. FollowHand then works on its run while there is time.
func (n *Navigator) MoveHand(position string) protocol.Hand { return n.hand.Move(n.current, position) }

// FollowHand shows the run of the handle's position once that is finished.
func (n *Navigator) FollowHand(hasTime func() bool) protocol.Hand {
	next, hand := n.hand.Follow(n.current, hasTime)
	if hand.Changed {
		n.show(next, false)
		n.err = hand.Error
	}
	return hand
}

// LookAhead prepares what the learner's next move can show while there is time, and reports whether any was left.
func (n *Navigator) LookAhead(hasTime func() bool) bool {
	if n.current == nil || !n.Session().Learning() || n.Session().Transport.Moving() {
		return false
	}
	prepare := n.current.Work().Prepare
	return n.hand.LookAhead(n.current, hasTime) || prepare != nil && prepare(hasTime)
}

// NextJob returns the next range of seeds to simulate for the statistics on the screen. It returns nil if every seed
// that is needed is done, or belongs to one of the running jobs.
func (n *Navigator) NextJob(running ...*protocol.Job) *protocol.Job {
	return n.Page.Counter.NextJob(n.current.Work().Counts, running)
}

// Count runs seeds of the next job while there is time, and reports whether it ran any.
func (n *Navigator) Count(hasTime func() bool) bool {
	ran := n.Page.Counter.Run(n.current.Work().Counts, hasTime)
	n.showCounts()
	return ran
}

func (n *Navigator) showCounts() {
	n.keptPicture = true
	if n.current == nil {
		return
	}
	next, err := n.current.Handle(intent.Of(intent.Counted{}))
	if err == nil && (next.Stage().Session != n.Session() || next.Stage().Race != n.stage.Race) {
		n.keptPicture = false
		n.hand.Forget()
		n.show(next, false)
	}
}

// KeptPicture reports whether the last intent or batch of counted seeds left the stage unchanged, so that the page can
// skip repainting. Without a graphics card, painting takes a core from the workers that count seeds.
func (n *Navigator) KeptPicture() bool { return n.keptPicture }
