package session

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/motion"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// This file decides which parts of a live run are animated message by message, as the steps of a lesson are.

// Tick lets time pass and reports whether the picture changed; now is the wall clock in microseconds.
func (tr *Transport) Tick(now int64) bool {
	before, glided := tr.Player.Cursor().Event(), tr.Display.Glide(now)
	const eventsPerFrame = 3000 // They take about 30 ms in a browser.
	waitsForEngine := !tr.Replay(eventsPerFrame) && tr.Player.Playing()
	if waitsForEngine || !tr.advance(now) {
		return glided
	}
	solved := tr.Data().Solved
	justSolved := solved > 0 && before < solved && solved <= tr.Player.Cursor().Event()
	if justSolved && tr.Player.Playing() {
		tr.Stop()
		tr.Player.SeekEvent(solved)
	}
	if r, ok := tr.Run.(*runs.Live); ok && r.CheckIsDue(now, tr.Player.Playing()) {
		tr.review()
	}
	tr.draw()
	return true
}

// Moving reports whether the player is moving. The rest after a leg of a live run counts as moving.
func (tr *Transport) Moving() bool { return tr.Player.Moving() || tr.motion.Busy() }

// Frame returns the frame of a live run's motion that is shown.
func (tr *Transport) Frame() motion.Frame { return tr.motion.Frame() }

// advance moves the run on to a time of the wall clock, and reports whether the picture has changed.
func (tr *Transport) advance(now int64) bool {
	before, queued := motion.Of(tr.Player), tr.motion
	if tr.waitsForReader(now) {
		return false
	}
	if !tr.motion.Busy() {
		changed := tr.Player.Tick(now)
		switch {
		case !changed || !tr.Player.Playing():
		case !tr.mayGoOnTo(tr.Player.Cursor().Event(), now):
			before.MoveTo(tr.Player)
		default:
			tr.followExchange(before)
		}
		return changed
	}
	shown := tr.motion.Frame()
	// A motion may replay events that the player has passed, such as an action. The player waits meanwhile, so that the
	// sentence does not return to an earlier one.
	if at := tr.motion.Tick(now, tr.Display.PlanOf); at.Event > before.Event || at.Event == before.Event && at.At > before.At {
		if !tr.mayGoOnTo(at.Event, now) {
			tr.motion = queued
			tr.motion.Halt()
			return false
		}
		at.MoveTo(tr.Player)
	}
	rests := shown.Leg == nil && tr.motion.Busy() && tr.motion.Frame().Leg == nil
	return !rests || motion.Of(tr.Player) != before
}

// followExchange queues the rest of a narrated exchange of messages, if the running player has come into one.
func (tr *Transport) followExchange(from motion.Position) {
	narrator, here := tr.Data().Narrator, motion.Of(tr.Player)
	if narrator == nil || !tr.animates() {
		return
	}
	exchange, found := narrator.ExchangeAt(here.Event, from.At)
	if !found || len(exchange.Causes) == 0 && !tr.Display.Follows(exchange.Messages) {
		return
	}
	tr.Grow(func(r *runs.Live) bool { return r.RunToEndOf(exchange) })
	tr.review()
	exchange, _ = narrator.ExchangeAt(here.Event, from.At)
	t := tr.Trace()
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
	tr.motion.Add(tr.legBetween(from, to))
}

func (tr *Transport) legBetween(from, to motion.Position) motion.Leg {
	narrator := tr.Data().Narrator
	messages, nodes := narrator.FollowedBetween(from.Event, to.Event)
	causes := narrator.CausesBetween(from.Event, to.Event)
	return motion.Leg{From: from, To: to, Messages: messages, Causes: causes, Nodes: nodes, IsBrisk: nodes != nil}
}

// StepTo sets out for an event of a live run, after any legs that are queued, and then rests there for some time.
func (tr *Transport) StepTo(event trace.EventID, restMicros int64) {
	from := motion.Of(tr.Player)
	if tr.motion.Busy() {
		from = tr.motion.End()
	}
	if !tr.Learning() {
		tr.Player.StepTo(event)
		return
	}
	tr.Player.Stop()
	if event <= from.Event {
		return
	}
	tr.review()
	leg := tr.legBetween(from, motion.Position{Event: event, At: tr.Trace().TimeOf(event)})
	leg.RestMicros = restMicros
	tr.motion.Add(leg)
	if restMicros == 0 && !tr.animates() {
		tr.endMotion()
	}
}

// IsFault reports whether the action that has just been carried out did something to a process, a disk or a link.
func (tr *Transport) IsFault(first trace.EventID) bool {
	kinds := []trace.Kind{trace.Command, trace.Start, trace.Pause, trace.Resume, trace.Crash, trace.Wipe}
	return slices.ContainsFunc(tr.Trace().Events[first:], func(e trace.Event) bool { return slices.Contains(kinds, e.Kind) })
}

// ShowFault plays an action that has just been carried out, if it is a fault. A request needs no leg of its own, because
// its messages are an exchange.
func (tr *Transport) ShowFault(first trace.EventID) {
	if t := tr.Trace(); tr.animates() && tr.IsFault(first) {
		from := motion.Position{Event: first - 1, At: t.End()}
		tr.motion.Add(motion.Leg{From: from, To: motion.Position{Event: protocol.EventID(len(t.Events)), At: t.End()}, IsBrisk: true})
	}
}

// endMotion drops the legs that are queued. A step is completed, whereas a run that is playing stays where it is shown.
func (tr *Transport) endMotion() {
	if tr.motion.Busy() && !tr.Player.Playing() {
		tr.motion.End().MoveTo(tr.Player)
	}
	tr.motion = motion.Queue{}
}

// FinishMotion stops the run, at the end of any step that is under way.
func (tr *Transport) FinishMotion() {
	tr.endMotion()
	tr.Player.Stop()
}

// extend runs a live run's engine on to a time. It stops early at an event where the player will halt or go into slow
// motion. The user is likely to act there, and an action at the engine's current position needs no replay.
func (tr *Transport) extend(to trace.Time) {
	tr.Grow(func(r *runs.Live) bool {
		seen, unsolved := protocol.EventID(len(r.Engine.Events())), r.Engine.Solved == nil
		r.Engine.Until(engine.Position{At: to}, func() (slows bool) {
			if tr.Player.Paced() {
				r.Narrator.CatchUp()
				slows = r.Narrator.SlowsAfter(seen)
			}
			return slows || unsolved && r.Engine.Solved != nil
		})
		return true
	})
}

// animates reports whether the narrated parts of a live run are played by plans.
func (tr *Transport) animates() bool { return tr.Learning() && !tr.Room.ReducedMotion }
