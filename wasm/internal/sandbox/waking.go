package sandbox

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
	"tabletop/wasm/internal/session"
)

// pacing is the state of a live run that the sandbox has stopped by itself. It does so when a request waits at
// a paused node, and to show one by one how a resumed node reads its waiting messages (a "waking"). At normal speed a
// waking would be missed, because it takes only a few milliseconds.
type pacing struct {
	held       bool
	asks       bool // whether the learner has asked to choose what a paused node reads first
	first      *int // which of two waiting messages the learner has put first; nil for no choice
	wasPlaying bool // whether the run was playing, so that the next action makes it play again
}

const (
	readingMicros = 900_000   // the rest after each message that the node reads, in wall time
	longestWaking = 1_000_000 // in simulated microseconds
)

// paceAction decides whether the run plays or stays stopped after the learner has acted. It stays stopped to show a
// resumed node reading its messages, or to let the learner choose their order. The parameter action is the first event
// of the learner's action.
func (s *Sandbox) paceAction(action trace.EventID, animate bool) {
	wasPlaying := s.Player.Playing() || s.pacing.wasPlaying
	asked, wantsRace := s.pacing.asks, s.wantsRace()
	s.pacing = pacing{}
	if !animate || !s.Learning() {
		return
	}
	s.Transport.ShowFault(action)
	wasPlaying = wasPlaying || s.Transport.IsFault(action) && s.faultsStartClock()
	switch w, wakes := lastWaking(s.Session); {
	case wakes && (wantsRace || w.First != 0):
		s.pacing = pacing{held: true, wasPlaying: wasPlaying}
		for _, read := range runWaking(s.Session, w) {
			s.Transport.StepTo(read, readingMicros)
		}
	case wantsRace && s.holdForRequest(action):
		s.pacing = pacing{held: true, asks: asked, wasPlaying: wasPlaying}
	case wasPlaying && !s.Player.Playing():
		s.Player.Play()
	}
}

// faultsStartClock reports whether a fault or a repair starts a stopped clock. It has no visible effect until time passes,
// and the viewer may not know that a rewind or a comparison has stopped the clock. In a challenge and in Details, people
// stop the clock in order to time several faults exactly.
func (s *Sandbox) faultsStartClock() bool { return s.Learning() && !s.InChallenge() }

// runWaking runs the engine until a resumed node has answered the request that waited for it or, if none waited, has
// read all its messages. It returns the events at which to pause the picture: one for each important message that the
// node reads, and the last event of the run.
func runWaking(s *session.Session, w inbox.Waking) (rests []trace.EventID) {
	s.Grow(func(r *runs.Live) bool {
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

// wakingOf returns how the node that an action resumed has read its waiting messages, up to the cursor. It returns
// false if the action was not a resume.
func wakingOf(s *session.Session, a scenes.Action) (inbox.Waking, bool) {
	if a.Before >= a.After || s.Trace().Events[a.Before].Kind != trace.Resume {
		return inbox.Waking{}, false
	}
	return inbox.Wake(s.Trace(), trace.EventID(a.Before), s.Player.Cursor().Event()), true
}

// lastWaking returns how the node that the learner's last action resumed has read its waiting messages. It returns true
// only if a client's request was among them, or the learner chose which to read first.
func lastWaking(s *session.Session) (inbox.Waking, bool) {
	r, isLive := s.Run.(*runs.Live)
	actions := s.Cursor().Before(s.Data().Journal)
	if !isLive || len(actions) <= len(r.Journal)-len(r.OwnActions()) {
		return inbox.Waking{}, false
	}
	w, wakes := wakingOf(s, actions[len(actions)-1])
	_, asked := w.Request()
	return w, wakes && (asked || w.First != 0)
}

// reorder repeats the last resume, and has the node read the messages of the sender first before any others. If first
// is 0, it uses the sender that Waking.Other returns. The run with the earlier order is kept as its own branch.
func (s *Sandbox) reorder(first trace.NodeID, animate bool) error {
	w, ok := lastWaking(s.Session)
	t := s.Trace()
	first = cmp.Or(first, w.Other())
	if !ok || first == 0 {
		return errors.New("reorder: the last action has woken no node that had two senders to choose from")
	}
	s.Transport.FinishMotion()
	return s.actAt(live.Cursor{Events: int(w.Resume), At: t.TimeOf(w.Resume)}, resumeCommand(t, w.Node, first), animate)
}

// lateRequest returns a hint for a learner who resumed a stale leader and only then sent it a request. The leader had
// already learned of the new term, so it gave no stale answer. In all other cases it returns "".
func lateRequest(s *session.Session) string {
	actions := s.Cursor().Before(s.Data().Journal)
	if len(actions) < 2 {
		return ""
	}
	w, wakes := wakingOf(s, actions[len(actions)-2])
	news, deposed := w.News()
	question, asked := w.Question()
	readAfterNews := deposed && asked && question.Event >= news.Event
	if !wakes || !readAfterNews || w.Invoke < w.Resume {
		return ""
	}
	return inspect.RaceSentence(s.Trace(), w) + " To be read first, your request must be sent while the node is still paused."
}
