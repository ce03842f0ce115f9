package session

import (
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// theRecording is what is beside a rehearsal, in the place of another variant.
const theRecording = "recording"

// rehearsal is a scene that was made from logs, and those logs.
type rehearsal struct {
	sceneText string
	logs      *runData // of one cluster
	recording *runData // the part of them that the scene repeats, on the scene's clock
}

// newRehearsal cuts from logs what a run repeats, which begins at an instant of them.
func newRehearsal(logs *runData, run *scenes.Run, begins trace.Time) *rehearsal {
	part, was := logs.Trace.Window(begins, begins+run.Trace.End())
	recording := &runData{illegal: map[trace.EventID]bool{}, Run: &scenes.Run{Trace: part,
		Scene: &scenes.Scene{Title: "Recording", Kind: scenes.Recorded}, Variant: scenes.Variant{ID: theRecording, Text: "Recording, from the logs"}}}
	for i, e := range was {
		if logs.illegal[e] {
			recording.illegal[trace.EventID(i)] = true
		}
	}
	return &rehearsal{sceneText: run.Scene.Text, logs: logs, recording: recording}
}

// madeScene reports whether there has been a rehearsal and a scene is the one that it made.
func (r *rehearsal) madeScene(sc *scenes.Scene) bool { return r != nil && sc.Text == r.sceneText }
