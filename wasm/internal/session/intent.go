package session

import (
	"cmp"
	"errors"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
)

// Handle carries out an intent that means the same in every activity, and refuses any other.
func (s *Session) Handle(r intent.Request) error {
	tr := s.Transport
	switch x := r.Intent.(type) {
	case intent.Step:
		return tr.stepToNumbered(x.Unit, r.Animate)
	case intent.Back:
		return tr.backToNumbered(x.Unit)
	case intent.Seek:
		return tr.Seek(x.Position())
	case intent.Leave:
		if x.Position() != nil {
			return tr.Seek(x.Position())
		}
	case intent.Again:
		return tr.again(r.Animate)
	case intent.Scrub:
		return tr.scrub(x.Share)
	case intent.Unit:
		return tr.setUnit(x.Unit)
	case intent.NextSend:
		tr.nextSend()
	case intent.Play:
		s.Player.Play()
	case intent.Stop:
		tr.Stop()
	case intent.Faster:
		s.Player.Faster()
	case intent.Slower:
		s.Player.Slower()
	case intent.Speed:
		if x.Slider != nil {
			s.Player.SetSlider(*x.Slider)
		} else if x.Speed != nil {
			s.Player.SetSpeed(*x.Speed)
		}
	case intent.Marks:
		s.Room.Marks = x.On
	case intent.Inspect:
		return s.inspect(x.Event)
	default:
		return s.changeRun(r)
	}
	return nil
}

func (s *Session) changeRun(r intent.Request) (err error) {
	switch x := r.Intent.(type) {
	case intent.Reset:
		s.reset()
		return s.Display.Look(intent.Zoom{})
	case intent.Undo:
		return s.undo()
	case intent.Branch:
		n, err := s.Tree.Find(string(x.ID))
		if err == nil {
			s.Enter(n)
		}
		return err
	case intent.Set:
		return s.Set(x.Key, string(x.Value))
	case intent.Seed:
		o := s.Tree.Options
		if o.Seed, err = x.Seed.Seed(); err != nil || o.Seed == 0 {
			return cmp.Or(err, errors.New("seed: a whole number is expected"))
		}
		return s.rerun(o)
	case intent.Variant:
		return s.SetVariant(x.Variant)
	case intent.Beside:
		return s.Compare(x.Variant)
	case intent.Act, intent.Command: // The activities of all other runs take these themselves.
		_, err = s.Run.Simulation()
		return err
	}
	if r.Home != "" {
		return fmt.Errorf("%s: this works only %s", r.Name, r.Home)
	}
	return s.Display.Look(r.Intent)
}

// inspect shows an event in the inspector and stops the clock.
func (s *Session) inspect(number *int) error {
	if events := len(s.Trace().Events); number != nil && (*number < 0 || *number > events) {
		return fmt.Errorf("inspect: there is no event %d; valid: 1 to %d", *number, events)
	}
	s.Transport.Stop()
	if number != nil {
		return s.Display.Look(intent.Inspect{Event: number})
	}
	captioned, stop := s.Player.Cursor().Event(), s.Player.StopReached()-1
	if stop >= 0 && !s.ShortState().Between {
		if captioned = s.Run.Subject(stop); captioned == trace.NoEvent {
			captioned = s.Data().Stops[stop].Event
		}
	}
	return s.Display.Look(intent.Inspect{Event: new(protocol.EventNumber(captioned))})
}
