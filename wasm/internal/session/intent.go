package session

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
)

// decoder reads the fields of one type of intent, and calls the method that carries it out.
type decoder func(*Session, protocol.Intent) error

// infallible is the decoder of an intent that cannot fail.
func infallible(do func(*Session, protocol.Intent)) decoder {
	return func(s *Session, x protocol.Intent) error {
		do(s, x)
		return nil
	}
}

var decoders = map[string]decoder{
	"open":     decodeOpen,
	"offer":    func(s *Session, x protocol.Intent) error { return s.offer(x.Files, x.On) },
	"rehearse": decodeRehearse,

	"edit-stop": func(s *Session, x protocol.Intent) error {
		return s.editStop(s.stopOf(x), x.Text, intent.Text(x.Value))
	},
	"drop-stop":     func(s *Session, x protocol.Intent) error { return s.dropStop(s.stopOf(x)) },
	"restore-stops": func(s *Session, x protocol.Intent) error { return s.restoreStops(s.stopOf(x)) },

	"step":      func(s *Session, x protocol.Intent) error { return s.stepToNumbered(x.Unit, x.Animate) },
	"back":      func(s *Session, x protocol.Intent) error { return s.backToNumbered(x.Unit) },
	"next-send": infallible(func(s *Session, _ protocol.Intent) { s.nextSend() }),
	"seek":      decodeSeek,
	"again":     func(s *Session, x protocol.Intent) error { return s.again(x.Animate) },
	"scrub":     decodeScrub,
	"reset":     infallible(func(s *Session, _ protocol.Intent) { s.reset() }),
	"unit":      func(s *Session, x protocol.Intent) error { return s.setUnit(x.Unit) },
	"speed":     infallible(decodeSpeed),
	"play":      infallible(func(s *Session, x protocol.Intent) { s.play(x.On) }),
	"hold":      func(s *Session, x protocol.Intent) error { return s.hold(x.Option) },
	"stop":      infallible(func(s *Session, _ protocol.Intent) { s.Stop() }),
	"faster":    infallible(func(s *Session, _ protocol.Intent) { s.player.Faster() }),
	"slower":    infallible(func(s *Session, _ protocol.Intent) { s.player.Slower() }),

	"command":    func(s *Session, x protocol.Intent) error { return s.command(x.Text, x.Animate) },
	"act":        func(s *Session, x protocol.Intent) error { return s.act(x.Text, x.Animate) },
	"reorder":    func(s *Session, x protocol.Intent) error { return s.reorder(s.Trace().Lookup(x.Node), x.Animate) },
	"branch":     func(s *Session, x protocol.Intent) error { return s.enterBranch(intent.Text(x.ID)) },
	"lesson":     func(s *Session, _ protocol.Intent) error { return s.BackToLesson() },
	"retry":      func(s *Session, x protocol.Intent) error { return s.retry(x.On) },
	"undo":       func(s *Session, _ protocol.Intent) error { return s.undo() },
	"add-node":   func(s *Session, _ protocol.Intent) error { return s.addNode(sim.AddNode) },
	"add-server": func(s *Session, _ protocol.Intent) error { return s.addNode(sim.AddServer) },

	"repair":      func(s *Session, x protocol.Intent) error { return s.repair(x.List, x.Animate) },
	"new-cluster": func(s *Session, _ protocol.Intent) error { return s.newCluster() },
	"what-if": func(s *Session, x protocol.Intent) error {
		if x.On {
			return s.watchChange()
		}
		return s.tryChange(trace.Setting{Key: x.Key, Value: intent.Text(x.Value)})
	},

	"set":     func(s *Session, x protocol.Intent) error { return s.set(x.Key, intent.Text(x.Value)) },
	"seed":    decodeSeed,
	"variant": func(s *Session, x protocol.Intent) error { return s.SetVariant(x.Variant) },
	"beside":  func(s *Session, x protocol.Intent) error { return s.compare(x.Variant) },

	"inspect": func(s *Session, x protocol.Intent) error { return s.inspect(x.Event) },
	"zoom":    decodeZoom,
	"hint":    func(s *Session, _ protocol.Intent) error { return s.Display.Hint() },
	"select":  func(s *Session, x protocol.Intent) error { return s.Display.SelectNode(x.Node, x.On) },
	"show":    func(s *Session, x protocol.Intent) error { return s.Display.ChooseDiagram(x.Text) },
	"learn":   infallible(func(s *Session, x protocol.Intent) { s.SetLearn(x.On) }),
	"point":   infallible(func(s *Session, x protocol.Intent) { s.Display.Point(x.Node, x.Text) }),
	"motion":  infallible(func(s *Session, x protocol.Intent) { s.Display.SetReducedMotion(x.Reduced) }),
	"belief":  infallible(func(s *Session, x protocol.Intent) { s.Display.ShowBelief(x.On) }),
	"marks":   infallible(func(s *Session, x protocol.Intent) { s.Display.ShowMarks(x.On) }),
}

// IntentTypes lists the intents that a session carries out.
func IntentTypes() []string { return slices.Sorted(maps.Keys(decoders)) }

// Ask carries out an intent that is given as JSON.
func (s *Session) Ask(source []byte) error {
	x, err := intent.Parse(source, IntentTypes())
	if err != nil {
		s.err = err.Error()
		return err
	}
	return s.Do(x)
}

// Do carries out an intent of the page. An error leaves everything as it was.
func (s *Session) Do(x protocol.Intent) error {
	s.err = ""
	err := s.Apply(x.Animate, func() error { return s.decode(x) })
	if err != nil {
		s.err = err.Error()
	}
	return err
}

func (s *Session) decode(x protocol.Intent) error {
	decode, known := decoders[x.Type]
	if !known {
		return intent.UnknownType(x.Type, IntentTypes())
	}
	needsRun := !slices.Contains([]string{"open", "offer", "motion", "learn"}, x.Type)
	if needsRun && !s.isOpen() {
		return fmt.Errorf("%s: no scene is open", x.Type)
	}
	return decode(s, x)
}

// stopOf returns the position of the stop that an intent names, or of the one that is shown if it names none. It returns
// 0 if no stop has that number.
func (s *Session) stopOf(x protocol.Intent) int {
	if x.Step == nil {
		return max(1, s.player.StopReached())
	}
	position, _ := s.run.Data().Position(*x.Step)
	return position
}

func decodeOpen(s *Session, x protocol.Intent) error {
	opening, err := intent.OpeningOf(x)
	if err != nil {
		return err
	}
	return s.Open(opening)
}

func decodeRehearse(s *Session, x protocol.Intent) error {
	if len(x.Files) != 1 || x.AtUs == nil {
		return errRehearsal
	}
	return s.rehearse(intent.Opening{Files: x.Files, Variant: x.Variant}, *x.AtUs, x.IDs, x.On)
}

func decodeSeek(s *Session, x protocol.Intent) error {
	place, err := intent.PlaceOf(x)
	if err != nil {
		return err
	}
	return s.Seek(place)
}

func decodeScrub(s *Session, x protocol.Intent) error {
	if x.Slider == nil {
		return errors.New("scrub: slider is missing: a share of the step from 0 to 1 is expected")
	}
	return s.scrub(*x.Slider)
}

func decodeSpeed(s *Session, x protocol.Intent) {
	switch {
	case x.Slider != nil:
		s.player.SetSlider(*x.Slider)
	case x.Speed != nil:
		s.player.SetSpeed(*x.Speed)
	}
}

func decodeSeed(s *Session, x protocol.Intent) error {
	seed, err := intent.Seed(x.Seed)
	if err != nil {
		return err
	}
	return s.setSeed(seed)
}

func decodeZoom(s *Session, x protocol.Intent) error {
	switch {
	case x.Factor != nil && *x.Factor <= 0:
		return errors.New("zoom: factor: a number above 0 is expected")
	case x.Factor != nil && x.AtUs != nil:
		s.Display.Zoom(*x.Factor, *x.AtUs)
	case x.Factor != nil:
		s.Display.Zoom(*x.Factor, s.player.At())
	case x.By != nil:
		s.Display.Pan(*x.By)
	default:
		s.Display.ResetZoom()
	}
	return nil
}
