package session

import (
	"cmp"
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// pacing is set while the session, and not the learner, has stopped a live run. The session does so for a request that
// waits at a paused node, and to show a waking step by step. A waking takes only a few milliseconds, mostly without a
// message in flight.
type pacing struct {
	held       bool
	asks       bool            // whether the learner has asked to choose what a paused node reads first
	first      *int            // the index of the racer that the learner has put first; nil for none
	wasPlaying bool            // whether the run was playing, so that the next action makes it play again
	ahead      []trace.EventID // the events at which the waking has yet to pause
	restsUntil int64           // the wall-clock time at which the current pause ends; 0 while the player moves
}

const (
	restMicros    = 900_000
	longestWaking = 1_000_000 // in simulated microseconds
)

// paceAction decides whether the run plays or holds after an action of the learner's. The parameter action is that
// action's first event.
func (s *Session) paceAction(action trace.EventID, animate bool) {
	wasPlaying := s.player.Playing() || s.pacing.wasPlaying
	asked, wantsRace := s.pacing.asks, s.wantsRace()
	s.pacing = pacing{}
	if !animate || !s.Display.Learning() {
		return
	}
	switch w, wakes := s.lastWaking(); {
	case wakes && (wantsRace || w.First != 0):
		s.player.Stop()
		s.pacing = pacing{held: true, wasPlaying: wasPlaying, ahead: s.runWaking(w)}
	case wantsRace && s.holdForRequest(action):
		s.pacing = pacing{held: true, asks: asked, wasPlaying: wasPlaying}
	case wasPlaying && !s.player.Playing():
		s.player.Play()
	}
}

// runWaking runs on until a waking is decided, and returns the events to pause at: each reading that matters, and the
// end.
func (s *Session) runWaking(w inbox.Waking) (rests []trace.EventID) {
	s.grow(func(r *runs.Live) bool {
		seen := len(r.Engine.Events())
		r.Engine.Until(engine.Position{At: r.Trace.End() + longestWaking}, func() bool {
			fresh := r.Engine.Events()[seen:]
			seen += len(fresh)
			if slices.ContainsFunc(fresh, w.ChangedBy) {
				w = inbox.Wake(r.Engine.Trace(), w.Resume, protocol.EventID(seen))
			}
			return w.Decided() || r.Engine.Solved != nil && r.Engine.Solved.Event > w.Resume
		})
		return true
	})
	t := s.Trace()
	for _, reading := range w.Read {
		if w.Matters(reading.Item) {
			// Include the events that the reading causes at the same instant.
			rests = append(rests, t.At(t.TimeOf(reading.Event)))
		}
	}
	return slices.Compact(append(rests, protocol.EventID(len(t.Events))))
}

// tickWaking steps to the next reading once the pause is over; now is the wall clock in microseconds.
func (s *Session) tickWaking(now int64) {
	switch p := &s.pacing; {
	case len(p.ahead) == 0 || s.player.Moving():
	case p.restsUntil == 0:
		p.restsUntil = now + restMicros
	case now >= p.restsUntil:
		s.player.StepTo(p.ahead[0])
		p.ahead, p.restsUntil = p.ahead[1:], 0
	}
}

// FinishWaking goes at once to where the waking that is being played is decided.
func (s *Session) FinishWaking() {
	s.player.Stop()
	if ahead := s.pacing.ahead; len(ahead) > 0 {
		s.player.SeekEvent(ahead[len(ahead)-1])
	}
	s.pacing.ahead, s.pacing.restsUntil = nil, 0
}

func (s *Session) actionsSoFar() []scenes.Action {
	return s.cursor().Before(s.run.Data().Journal)
}

// wakingOf returns the waking that an action has begun, up to the cursor. It returns false unless the action resumed a
// node.
func (s *Session) wakingOf(a scenes.Action) (inbox.Waking, bool) {
	if a.Before >= a.After || s.Trace().Events[a.Before].Kind != trace.Resume {
		return inbox.Waking{}, false
	}
	return inbox.Wake(s.Trace(), trace.EventID(a.Before), s.player.Cursor().Event()), true
}

// lastWaking returns the waking that the learner's last action has begun, if its order was chosen or a request waited.
func (s *Session) lastWaking() (inbox.Waking, bool) {
	r, isLive := s.run.(*runs.Live)
	actions := s.actionsSoFar()
	if !isLive || len(actions) <= len(r.Journal)-len(r.OwnActions()) {
		return inbox.Waking{}, false
	}
	w, wakes := s.wakingOf(actions[len(actions)-1])
	_, asked := w.Request()
	return w, wakes && (asked || w.First != 0)
}

// reorder repeats the last resume with another sender first. With 0 it picks the sender that Waking.Other returns. The
// earlier order is kept in its own branch.
func (s *Session) reorder(first trace.NodeID, animate bool) error {
	w, ok := s.lastWaking()
	t := s.Trace()
	first = cmp.Or(first, w.Other())
	if !ok || first == 0 {
		return errors.New("reorder: the last action has woken no node that had two senders to choose from")
	}
	s.player.Stop()
	return s.actAt(live.Cursor{Events: int(w.Resume), At: t.TimeOf(w.Resume)}, resumeCommand(t, w.Node, first), animate)
}

// lateRequest explains why a request failed to get a stale answer, if the learner sent it only after resuming the stale
// leader. It is empty in all other cases.
func (s *Session) lateRequest() string {
	actions := s.actionsSoFar()
	if len(actions) < 2 {
		return ""
	}
	w, wakes := s.wakingOf(actions[len(actions)-2])
	news, deposed := w.News()
	question, asked := w.Question()
	readAfterNews := deposed && asked && question.Event >= news.Event
	if !wakes || !readAfterNews || w.Invoke < w.Resume {
		return ""
	}
	return inspect.RaceSentence(s.Trace(), w) + " To be read first, your request must be sent while the node is still paused."
}
