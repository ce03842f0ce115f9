package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// act carries out a command at the cursor, in a new live branch. A script stops there.
func (s *Session) act(text string) error {
	if err := s.finished(); err != nil {
		return err
	}
	command, err := engine.ParseCommand(text)
	if err != nil {
		return err
	}
	if !s.player.Playing() {
		s.player.Stop() // completes a step under way
	}
	event, at := s.player.Position()
	cursor := live.Cursor{Events: ordinal(event), At: at}
	if err := s.breaksChallenge(cursor, command); err != nil {
		return err
	}
	next, running := continuing(s.run(), cursor), s.engine
	if b := s.liveBranch(); b != nil {
		next.script, next.scripted = b.script, min(next.scripted, b.scripted)
		if cmp.Or(cmp.Compare(b.from.At, at), cmp.Compare(b.from.Events, cursor.Events)) < 0 {
			next.from = b.from
		}
	}
	if running == nil || !running.IsPresent(cursor) {
		running = next.replay()
		running.ReachEvents(cursor.Events)
		running.Reach(engine.Position{At: at})
	}
	if err := running.Do(command); err != nil {
		return err
	}
	s.load(s.addLive(s.current, next, running, event), running)
	s.player.SeekTime(s.end())
	return nil
}

// addLive adds the branch that the last action of an engine has begun, and returns its index.
func (s *Session) addLive(parent int, b *liveBranch, running *live.Run, from trace.EventID) int {
	b.journal, b.present = slices.Clip(running.Journal), running.Present()
	a := b.journal[len(b.journal)-1]
	s.branches = append(s.branches, branch{id: strconv.Itoa(len(s.branches)), name: actName(engine.Act{Command: a.Command}, a.At),
		parent: parent, from: from, at: a.At, acts: s.branches[parent].acts, live: b})
	return len(s.branches) - 1
}

// redoLive repeats actions on the run that is open, each in a branch of its own so that undo works, and runs on to a present.
func (s *Session) redoLive(from live.Cursor, actions []scenes.Action, present engine.Position) {
	script := s.run()
	if b := s.liveBranch(); b != nil {
		script = b.script
	}
	if from.At > script.End.At || from.Events > len(script.Trace.Events) {
		from = live.Cursor{Events: len(script.Trace.Events), At: min(from.At, script.End.At)}
	}
	start, n := continuing(script, from), s.current
	running := start.replay()
	if !s.scene.Sandbox {
		running.ReachEvents(from.Events) // the stops that are kept lie before it
	}
	running.Refused = nil // those were the script's
	for _, a := range actions {
		had := len(running.Journal)
		if running.Redo(a); len(running.Journal) == had {
			continue
		}
		done := running.Journal[had]
		if parent := s.branches[n].live; parent != nil && parent.present.At <= done.At {
			parent.present = done.Position
		}
		n = s.addLive(n, new(*start), running, numbered(done.Before))
	}
	if len(running.Refused) > 0 {
		s.notice = fmt.Sprintf("%s could not be repeated in this run. %s", trace.Counted(len(running.Refused), "action"), running.Refused[0])
	}
	if s.branches[n].live != nil {
		running.Reach(present)
		s.load(n, running)
		s.player.SeekTime(s.end())
	}
}

// followLink repeats the actions that a link holds.
func (s *Session) followLink(x protocol.Intent) error {
	if err := s.redo(x.Acts); err != nil || len(x.Do) == 0 && x.Until == "" {
		return err
	}
	if err := s.finished(); err != nil {
		return err
	}
	from, actions, present, err := live.ParseLink(x.From, x.Do, x.Until)
	if err != nil {
		return err
	}
	if err := s.breaksChallenge(from); err != nil {
		return err
	}
	for _, a := range actions {
		if err := s.breaksChallenge(live.Cursor{Events: from.Events, At: a.At}, a.Command); err != nil {
			return err
		}
	}
	s.redoLive(from, actions, present)
	return nil
}

// redoInSandbox gives commands that are placed by event numbers.
func (s *Session) redoInSandbox(acts []protocol.Act) error {
	for _, a := range acts {
		err := s.seek(protocol.Intent{Event: &a.After})
		if err == nil {
			err = s.act(a.Text)
		}
		if err != nil {
			return fmt.Errorf("acts: %w", err)
		}
	}
	return nil
}

// backToLesson returns to where the script was left. The live branches are kept.
func (s *Session) backToLesson(protocol.Intent) error {
	b := s.liveBranch()
	if b == nil || s.scene.Sandbox {
		return errors.New("no lesson was taken over")
	}
	s.player.Stop()
	s.load(slices.IndexFunc(s.branches, func(other branch) bool { return other.run == b.script }), nil)
	s.seekCursor(numbered(b.from.Events), b.from.At)
	return nil
}

// seekCursor goes to an instant, and within it to an event.
func (s *Session) seekCursor(event trace.EventID, at trace.Time) {
	if s.player.SeekTime(at); s.player.Cursor().Event() != event {
		s.player.SeekEvent(event)
	}
}

// SceneFile returns the run that is shown as a scene file.
func (s *Session) SceneFile() string {
	if s.finished() != nil {
		return ""
	}
	s.review()
	return live.Scene(s.run())
}
