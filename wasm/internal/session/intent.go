package session

import (
	"encoding/json"
	"fmt"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/wasm/internal/protocol"
)

// handlers is the table of intents.
func handlers() map[string]func(*Session, protocol.Intent) error {
	onPlayer := func(do func(*player.Player)) func(*Session, protocol.Intent) error {
		return func(s *Session, _ protocol.Intent) error { do(s.player); return nil }
	}
	return map[string]func(*Session, protocol.Intent) error{
		"open":     (*Session).open,
		"offer":    (*Session).offer,
		"rehearse": (*Session).rehearse,
		"watch":    (*Session).watch,

		"edit-stop":     (*Session).editStop,
		"drop-stop":     (*Session).dropStop,
		"restore-stops": (*Session).restoreStops,

		"step":      (*Session).step,
		"back":      (*Session).step,
		"next-send": (*Session).nextSend,
		"seek":      (*Session).seek,
		"scrub":     (*Session).scrub,
		"reset":     (*Session).reset,
		"unit":      (*Session).unit,
		"speed":     (*Session).speed,
		"play":      (*Session).play,
		"hold":      (*Session).hold,
		"stop":      (*Session).stop,
		"faster":    onPlayer((*player.Player).Faster),
		"slower":    onPlayer((*player.Player).Slower),

		"command": (*Session).command,
		"act":     (*Session).act,
		"reorder": (*Session).reorder,
		"branch":  (*Session).branch,
		"lesson":  (*Session).backToLesson,
		"retry":   (*Session).retry,
		"undo":    (*Session).undo,

		"add-node":   (*Session).addNode,
		"add-server": (*Session).addNode,
		"try":        (*Session).try,
		"learn":      (*Session).learn,
		"point":      (*Session).point,
		"hint":       (*Session).hint,

		"set":     (*Session).set,
		"seed":    (*Session).seed,
		"variant": (*Session).variant,
		"beside":  (*Session).compare,

		"inspect": (*Session).inspect,
		"motion":  (*Session).motion,
		"zoom":    func(s *Session, x protocol.Intent) error { return s.Display.magnify(x) },
		"select":  func(s *Session, x protocol.Intent) error { return s.Display.selectNode(x.Node, x.On) },
		"show":    func(s *Session, x protocol.Intent) error { return s.Display.chooseDiagram(x.Text) },
		"belief":  func(s *Session, x protocol.Intent) error { s.Display.showBelief(x.On); return nil },
		"marks":   func(s *Session, x protocol.Intent) error { s.Display.showMarks(x.On); return nil },
	}
}

// Ask does what a text in the form of the page's intents says.
func (s *Session) Ask(source []byte) error {
	x, err := ParseIntent(source)
	if err != nil {
		s.err = err.Error()
		return err
	}
	return s.Do(x)
}

// Do does what the page asks for. An error leaves everything as it was.
func (s *Session) Do(x protocol.Intent) error {
	s.notice = ""
	if err := s.attempt(x); err != nil {
		s.err = err.Error()
		return err
	}
	s.err = ""
	if !keepsPacing(x) {
		s.pacing = pacing{}
	}
	s.Display.asked = 0
	if s.pacing.asks {
		in, _ := s.shownInbox()
		s.Display.asked = in.Node
	}
	if s.isOpen() {
		s.review()
		if s.Display.follow(); !x.Animate {
			s.Display.picture.glided = 1
		}
	}
	return nil
}

func (s *Session) attempt(x protocol.Intent) error {
	handle, ok := handlers()[x.Type]
	if !ok {
		return unknownType(x.Type)
	}
	early := x.Type == "open" || x.Type == "offer" || x.Type == "motion" || x.Type == "learn"
	if !s.isOpen() && !early {
		return fmt.Errorf("%s: no scene is open", x.Type)
	}
	before := *s
	if err := handle(s, x); err != nil {
		return err
	}
	err := s.runComparison()
	switch {
	case err == nil:
	case x.Type == "beside" || x.Beside != "":
		*s = before
	default: // what was asked for is done, and the other run cannot follow
		s.notice = fmt.Sprintf("the comparison ends here: with %s, %v", s.compared, err)
		s.compared, err = "", nil
	}
	if s.isOpen() {
		s.player.Accompany(s.Display.beside.pace())
	}
	return err
}

// offer adds the server's scene files; with On they take the place of all that were offered before.
func (s *Session) offer(x protocol.Intent) error {
	if x.On {
		s.Library.withdraw()
	}
	if err := s.Library.offer(x.Files); err != nil {
		return err
	}
	s.version++
	s.revision++
	return nil
}

// inspect puts an event into the inspector and stops the clock. Without a number it is the one that the caption tells; 0 is none.
func (s *Session) inspect(x protocol.Intent) error {
	if x.Event != nil && (*x.Event < 0 || *x.Event > len(s.Trace().Events)) {
		return fmt.Errorf("inspect: there is no event %d; valid: 1 to %d", *x.Event, len(s.Trace().Events))
	}
	s.player.Stop()
	event := s.player.Cursor().Event()
	if stop := s.player.StopNumber() - 1; x.Event != nil {
		event = numbered(*x.Event)
	} else if stop >= 0 && !s.Place().Between {
		if event = s.run.subject(stop); event == trace.NoEvent {
			event = s.run.data().Stops[stop].Event
		}
	}
	if s.Display.model.Inspected = nil; event != trace.NoEvent {
		s.Display.model.Inspected = &event
	}
	return nil
}

func (s *Session) motion(x protocol.Intent) error {
	s.Display.reducedMotion, s.Display.model.ReducedMotion = x.Reduced, x.Reduced
	if s.isOpen() {
		s.player.SetReducedMotion(x.Reduced)
	}
	return nil
}

// SeedOf reads a seed from a number or from text. Scripts hold whole numbers exactly up to maxSafe only, so that a larger
// seed would silently become another one.
func SeedOf(v any) (uint64, error) {
	word := text(v)
	seed, err := strconv.ParseUint(word, 10, 64)
	if err != nil || seed < 1 || seed > maxSafe {
		return 0, fmt.Errorf("seed %s: a whole number from 1 to %d is expected", word, uint64(maxSafe))
	}
	return seed, nil
}

// text returns a JSON value as the command line would have it.
func text(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	word, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprint(v)
	}
	return string(word)
}
