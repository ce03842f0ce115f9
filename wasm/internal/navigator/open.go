package navigator

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/drill"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/lesson"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/sandbox"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
	"tabletop/wasm/internal/talk"
)

// This file opens activities at their places.

// Link reads an address. The page fetches the files that it names, and then sends the intent "address".
func Link(fragment string) protocol.Link {
	p, problems := place.Parse(fragment)
	isPlaced := p.Seek != nil || p.Screen != screen.Screen{} || p.Choice.Part > 0 && p.Open.Scene == ""
	const longRun = 120_000_000
	_, _, present, _ := live.ParseLink(p.Open.From, p.Open.Do, p.Open.Until) // Opening the link reports an error.
	at, _ := p.Seek.(intent.Instant)
	link := protocol.Link{Scene: p.Open.Scene, File: p.Open.File, Fresh: !isPlaced && !p.Open.HasActions(), Problems: problems}
	if end := max(present.At, trace.Time(at)); p.Open.Scene != "" && end >= longRun {
		link.LongRunUs = min(end, live.MaxTime)
	}
	return link
}

// Place returns where the user is. As text it is the page's address.
func (n *Navigator) Place() place.Place {
	p := n.hand.Place(n.current)
	p.Choice.Theme = n.theme
	return p
}

// begin returns the activity that suits a new session's run, at a place. What does not fit is left out, with a notice.
func (n *Navigator) begin(s *session.Session, p place.Place) activity.Activity {
	n.readCourse()
	n.Page.Prepared.GiveUpExcept()
	at, sc := lesson.At, s.Tree.Scene
	switch s.Run.(type) {
	case *runs.Drill:
		at = drill.At
	case *runs.Imported:
		at = incidentAt
	case *runs.Live:
		if sc.Sandbox {
			at = sandbox.At
		}
	}
	// Take the results of the lesson's cures that were computed when the course was packed. A scene from a file may differ
	// from the packed scene with the same id.
	for variant, results := range n.talk.Counts[sc.ID] {
		if o, _ := compare.Setup(sc, scenes.Options{Variant: variant}); n.Page.Library.FileOf(sc) == "" {
			n.Page.Counter.Put(sc, o, results)
		}
	}
	earlier := n.Page.Notice
	n.Page.Notice = ""
	a, err := at(activity.Base{Session: s, Page: &n.Page, Part: talk.Part{Talk: &n.talk, Scene: sc.ID, Choice: p.Choice}}, p)
	n.warn(earlier, err)
	return a
}

// warn adds to the notice for the user.
func (n *Navigator) warn(earlier string, err error) {
	all := []string{earlier, n.Page.Notice}
	if err != nil {
		all = append(all, err.Error())
	}
	n.Page.Notice = strings.Join(slices.DeleteFunc(all, func(text string) bool { return text == "" }), " · ")
}

// start opens the run of a place, and begins its activity there.
func (n *Navigator) start(p place.Place) (activity.Activity, error) {
	n.keepSandbox()
	s, err := session.Open(&n.Page.Shared, p.Open, n.Session())
	if err != nil {
		return nil, err
	}
	return n.begin(s, p), nil
}

func (n *Navigator) open(x intent.Open) (activity.Activity, error) {
	if x.Resumes {
		if part := n.talk.First(x.Scene); part > 0 && len(x.Settings) == 0 {
			x.Settings = intent.Words(n.talk.Parts[part-1].Settings)
		}
		p := place.Place{Open: x.Opening}
		if n.isSandbox(x.Scene) && n.isSandbox(n.stage.Part.Entry().Lesson) { // The switch does not leave the talk's slide.
			p.Choice.Part = n.stage.Part.Choice.Part
		}
		return n.resume(p, false)
	}
	a, err := n.start(place.Place{Open: x.Opening})
	if err != nil {
		return nil, err
	}
	if logs, ok := a.Stage().Session.Run.(*runs.Imported); ok && logs.HasReport() {
		n.reply.Unplaced = n.Page.Library.Edits.Carry(x.EditsOf, logs.Capture)
	}
	return a, nil
}

// sandboxKey identifies a sandbox whose place is kept. Two slides of a talk have runs of their own.
type sandboxKey struct {
	scene string
	part  int
}

// isSandbox reports whether a scene is a sandbox, and no challenge.
func (n *Navigator) isSandbox(scene string) bool {
	sc, err := n.Page.Library.Find(scene)
	return err == nil && sc.Sandbox && sc.Challenge == nil
}

// keepSandbox remembers the place in a sandbox that is about to be left.
func (n *Navigator) keepSandbox() {
	if s, ok := n.current.(sandbox.Sandbox); ok && n.isSandbox(s.Scene().ID) {
		n.sandboxes[sandboxKey{s.Scene().ID, s.Part.Choice.Part}] = s.Place()
	}
}

// resume is like start, but plays a sandbox, from where it was left.
func (n *Navigator) resume(p place.Place, isSlide bool) (a activity.Activity, err error) {
	n.keepSandbox()
	left, wasLeft := n.sandboxes[sandboxKey{p.Open.Scene, p.Choice.Part}]
	if wasLeft {
		a, err = n.start(left)
	}
	if !wasLeft || err != nil { // The sandbox's file may have changed meanwhile.
		a, err = n.start(p)
	}
	if s, ok := a.(sandbox.Sandbox); ok && n.isSandbox(s.Scene().ID) {
		return s.Start(p.Open, isSlide && !wasLeft)
	}
	return a, err
}

func (n *Navigator) follow(x intent.Address) (activity.Activity, error) {
	p, _ := place.Parse(x.Fragment) // Link has already reported the problems.
	p.Open.Files, p.Open.Logs = x.Files, x.Logs
	// The front page's link to a sandbox does what the header's button does.
	if scene := p.Open.Scene; n.stage.Screen == screen.Front && x.Fragment == "#scene="+scene && n.isSandbox(scene) {
		p.Choice = n.talk.Locate(scene, p.Choice, n.isSandbox)
		return n.resume(p, false)
	}
	a, err := n.openAt(p)
	// The run itself is worth showing even if what the user has done in it no longer fits.
	if o, failure := &p.Open, err; err != nil && (o.HasActions() || o.Beside != "" || o.Show != "") {
		o.Acts, o.Do, o.Until, o.Beside, o.Show = nil, nil, "", "", ""
		if a, err = n.openAt(p); err == nil {
			n.warn(failure.Error(), nil)
		}
	}
	if err == nil {
		n.theme = p.Choice.Theme
	}
	return a, err
}

// openAt opens whatever a place names.
func (n *Navigator) openAt(p place.Place) (activity.Activity, error) {
	if p.Screen.Kind == screen.Front || p.Screen.Kind == screen.Results {
		under, err := n.underneath(p.Open)
		if err != nil {
			return nil, err
		}
		return coverWithPage(under, p.Screen.Kind)
	}
	if number := n.talk.Select(p); number > 0 {
		return n.enter(number, p, false)
	}
	// A cure is compared with the default variant, so a link that names its variant twice opens that. But the user's commands
	// belong to their variant's run, and so does a learner who has tried the variant by itself.
	if variant := p.Open.Variant; p.Screen.Kind == screen.Cure && p.Screen.Variant == variant && len(p.Open.Acts) == 0 {
		if sc, err := n.Page.Library.Find(p.Open.Scene); err != nil || sc.Opens == variant || !slices.Contains(p.Lesson.Tried, variant) {
			p.Open.Variant = ""
		}
	}
	p.Choice = n.talk.Locate(p.Open.Scene, p.Choice, n.isSandbox)
	a, err := n.start(p)
	if err == nil && p.Seek == nil && p.Open.Until == "" {
		sandbox.AwaitFirstLeader(a.Stage().Session)
	}
	return a, err
}

// underneath returns the activity that a screen without a run covers: the given files, or else what is open already.
func (n *Navigator) underneath(x intent.Opening) (activity.Activity, error) {
	n.keepSandbox()
	if n.current != nil && x.Files == nil && x.Logs == nil {
		return n.current, nil
	}
	return n.start(place.Place{Open: intent.Opening{Files: x.Files, Logs: x.Logs}})
}

// cross goes on to the next (by = 1) or the previous (by = -1) part of the talk.
func (n *Navigator) cross(by int) (activity.Activity, error) {
	number := n.stage.Part.Number()
	if by > 0 {
		n.talk.Left[number] = n.current.Place()
	}
	return n.enter(number+by, place.Place{}, by < 0)
}

// enter opens a part of the talk at a place, or with atEnd where Step has left it. Entering a lesson from its start asks
// its decision again, but a sandbox always goes on with its run.
func (n *Navigator) enter(number int, p place.Place, atEnd bool) (activity.Activity, error) {
	fresh, err := n.talk.Opening(number)
	if err != nil {
		return nil, err
	}
	left, wasLeft := n.talk.Left[number]
	if atEnd && wasLeft && !n.isSandbox(fresh.Scene) {
		p, atEnd = left, false
	}
	p.Choice.Part = number
	if p.Open.Scene == "" {
		fresh.Show = p.Open.Show
		p.Open = fresh
	}
	part := n.talk.Parts[number-1]
	cards, namesNoPlace := len(part.TitleCards()), p.Seek == nil && p.Screen.Kind == "" && p.Choice.Stops == nil
	switch {
	case !part.HasRun() && atEnd:
		return n.showCard(number, cards-1)
	case !part.HasRun(), cards > 0 && (p.Screen.Kind == screen.Card || namesNoPlace && !atEnd):
		return n.showCard(number, min(p.Screen.Step, cards-1))
	case n.Page.Library.LacksLogs(fresh.Scene):
		n.reply.Follow = p.String()
		return n.underneath(intent.Opening{})
	}
	a, err := n.resume(p, true)
	if ending, ok := a.(interface {
		ToEnd() (activity.Activity, error)
	}); ok && atEnd {
		return ending.ToEnd()
	}
	return a, err
}

func (n *Navigator) showCard(part, index int) (activity.Activity, error) {
	under, err := n.underneath(intent.Opening{})
	if err != nil {
		return nil, err
	}
	return coverWithCard(under, talk.Part{Talk: &n.talk, Choice: place.Choice{Part: part}}, index)
}

// moveAmongCards returns the move to the next (by = 1) or the previous (by = -1) title card of the current part, or from
// its last card to its run. The move is zero if there is none.
func (n *Navigator) moveAmongCards(by int) (m activity.Move) {
	number, part := n.stage.Part.Number(), n.stage.Part.Entry()
	cards := part.TitleCards()
	to := len(cards) + by // The run follows the last card.
	if n.stage.Screen == screen.Card {
		to = n.current.Place().Screen.Step + by
	}
	switch {
	case to < 0 || n.stage.Part.Choice.Stops != nil:
	case to < len(cards):
		m.Do, m.Ahead.Text = func(bool) (activity.Activity, error) { return n.showCard(number, to) }, cards[to].Heading
	case to == len(cards) && part.HasRun():
		story, _ := n.talk.Opening(number) // The current part exists.
		start := place.Place{Open: story, Choice: place.Choice{Part: number}}
		m.Do, m.Ahead.Text = func(bool) (activity.Activity, error) { return n.start(start) }, part.Heading()
	}
	return m
}

// noteLastStop remembers the stop that the user has stepped to, unless they are improvising. A run that has just been opened
// has no earlier stop to return to, so any position in it counts.
func (n *Navigator) noteLastStop(isOtherRun bool) {
	s := n.Session()
	if !n.stage.Scripted || len(s.Data().Stops) == 0 {
		return
	}
	stop := s.Player.StopInSight()
	link := session.LinkToStop(s.Data().Run, stop)
	if isOtherRun || !s.Player.Playing() && s.Transport.Position() == link {
		p := n.Place()
		p.Seek, p.Open.Show = link, ""
		title := cmp.Or(n.stage.Part.Entry().Titles[""], s.Tree.Scene.Title)
		n.lastStop = &protocol.LastStop{Address: p.String(), Step: s.Data().Reached(stop), Title: title}
	}
}
