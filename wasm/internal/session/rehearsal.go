package session

import (
	"errors"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// theRecording is what is beside a rehearsal, in the place of another variant.
const theRecording = "recording"

// recording is the part of some logs that a scene was made from, on that scene's clock.
type recording struct {
	logs    shownLogs
	scene   *scenes.Scene
	run     *scenes.Run
	illegal map[trace.EventID]bool
}

// shownLogs is one cluster's trace with its wrong answers.
type shownLogs struct {
	trace   *trace.Trace
	illegal map[trace.EventID]bool
}

// rehearse opens a scene that was made from the logs which are shown. It begins at AtUs of them, and with On they stay beside it.
func (s *Session) rehearse(x protocol.Intent) (err error) {
	logs := shownLogs{s.Trace(), s.model.Illegal}
	if s.rehearsed() { // its scene is replaced by a better one
		logs = s.recording.logs
	}
	if !s.captured && !s.rehearsed() || len(x.Files) != 1 || x.AtUs == nil {
		return errors.New("rehearse: logs must be open, and one scene file and at_us are expected")
	}
	if err := s.openIntent(protocol.Intent{Files: x.Files}); err != nil {
		return err
	}
	part, was := logs.trace.Window(*x.AtUs, *x.AtUs+s.Trace().End())
	s.recording = &recording{logs: logs, scene: s.scene, illegal: map[trace.EventID]bool{}, run: &scenes.Run{Trace: part,
		Scene: &scenes.Scene{Title: "Recording", Kind: scenes.Recorded}, Variant: scenes.Variant{ID: theRecording, Text: "Recording, from the logs"}}}
	for i, e := range was {
		if logs.illegal[e] {
			s.recording.illegal[trace.EventID(i)] = true
		}
	}
	if x.On {
		s.other = theRecording
	}
	return nil
}

// rehearsed reports whether the open scene was made from logs that the session still has.
func (s *Session) rehearsed() bool {
	return s.recording != nil && s.scene.Text == s.recording.scene.Text
}

// besideRecording reports whether the other run is that recording.
func (s *Session) besideRecording() bool { return s.other == theRecording && s.rehearsed() }

// SceneText returns the file of the open scene, or of a live run what would be saved. It is empty for what has no seeds.
func (s *Session) SceneText() string {
	if s.engine != nil || s.finished() != nil {
		return s.SceneFile()
	}
	return s.scene.Text
}
