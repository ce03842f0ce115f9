package session

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/motion"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// This file decides which parts of a live run are animated message by message, as the steps of a lesson are.

// advance moves the run on to a time of the wall clock, and reports whether the picture has changed.
func (s *Session) advance(now int64) bool {
	before, queued := motion.Of(s.player), s.motion
	if s.waitsForReader(now) {
		return false
	}
	if !s.motion.Busy() {
		changed := s.player.Tick(now)
		switch {
		case !changed || !s.player.Playing():
		case !s.mayGoOnTo(s.player.Cursor().Event(), now):
			before.MoveTo(s.player)
		default:
			s.followExchange(before)
		}
		return changed
	}
	shown := s.motion.Frame()
	// A leg may begin before the player's position, as that of an action does. Its sentence must not go back.
	if at := s.motion.Tick(now, s.Display.PlanOf); at.Event > before.Event || at.Event == before.Event && at.At > before.At {
		if !s.mayGoOnTo(at.Event, now) {
			s.motion = queued
			s.motion.Halt()
			return false
		}
		at.MoveTo(s.player)
	}
	rests := shown.Leg == nil && s.motion.Busy() && s.motion.Frame().Leg == nil
	return !rests || motion.Of(s.player) != before
}

// followExchange queues the rest of a narrated exchange of messages, if the running player has come into one.
func (s *Session) followExchange(from motion.Position) {
	narrator, here := s.run.Data().Narrator, motion.Of(s.player)
	if narrator == nil || !s.Display.Animates() {
		return
	}
	exchange, found := narrator.ExchangeAt(here.Event, from.At)
	if !found || len(exchange.Causes) == 0 && !s.Display.Follows(exchange.Messages) {
		return
	}
	s.grow(func(r *runs.Live) bool { return r.RunToEndOf(exchange) })
	s.review()
	exchange, _ = narrator.ExchangeAt(here.Event, from.At)
	t := s.Trace()
	until := min(exchange.Until, t.End())
	if until <= from.At { // The run has reached its limit.
		return
	}
	// What lies before the exchange has been shown in this very frame, and is routine. A cause is known to be one only
	// once it has had its effect, so its leg goes back a little.
	if from.Event < exchange.First || len(exchange.Messages) == 0 {
		from = motion.Position{Event: exchange.First - 1, At: t.TimeOf(exchange.First)}
	}
	to := motion.Position{Event: t.At(until), At: until}
	if until <= here.At {
		to = here
	}
	s.motion.Add(s.legBetween(from, to))
}

func (s *Session) legBetween(from, to motion.Position) motion.Leg {
	narrator := s.run.Data().Narrator
	messages, nodes := narrator.FollowedBetween(from.Event, to.Event)
	causes := narrator.CausesBetween(from.Event, to.Event)
	return motion.Leg{From: from, To: to, Messages: messages, Causes: causes, Nodes: nodes, IsBrisk: nodes != nil}
}

// stepTo sets out for an event of a live run, after any legs that are queued, and then rests there for some time.
func (s *Session) stepTo(event trace.EventID, restMicros int64) {
	from := motion.Of(s.player)
	if s.motion.Busy() {
		from = s.motion.End()
	}
	if !s.Display.Learning() {
		s.player.StepTo(event)
		return
	}
	s.player.Stop()
	if event <= from.Event {
		return
	}
	s.review()
	leg := s.legBetween(from, motion.Position{Event: event, At: s.Trace().TimeOf(event)})
	leg.RestMicros = restMicros
	s.motion.Add(leg)
	if restMicros == 0 && !s.Display.Animates() {
		s.endMotion()
	}
}

// isFault reports whether the action that has just been carried out did something to a process, a disk or a link.
func (s *Session) isFault(first trace.EventID) bool {
	kinds := []trace.Kind{trace.Command, trace.Start, trace.Pause, trace.Resume, trace.Crash, trace.Wipe}
	return slices.ContainsFunc(s.Trace().Events[first:], func(e trace.Event) bool { return slices.Contains(kinds, e.Kind) })
}

// showFault plays an action that has just been carried out, if it is a fault. A request needs no leg of its own, because
// its messages are an exchange.
func (s *Session) showFault(first trace.EventID) {
	if t := s.Trace(); s.Display.Animates() && s.isFault(first) {
		from := motion.Position{Event: first - 1, At: t.End()}
		s.motion.Add(motion.Leg{From: from, To: motion.Position{Event: protocol.EventID(len(t.Events)), At: t.End()}, IsBrisk: true})
	}
}

// endMotion drops the legs that are queued. A step is completed, whereas a run that is playing stays where it is shown.
func (s *Session) endMotion() {
	if s.motion.Busy() && !s.player.Playing() {
		s.motion.End().MoveTo(s.player)
	}
	s.motion = motion.Queue{}
}

// FinishMotion stops the run, at the end of any step that is under way.
func (s *Session) FinishMotion() {
	s.endMotion()
	s.player.Stop()
}
