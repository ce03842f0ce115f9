package session

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/view"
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

// newRehearsal cuts from logs what a run repeats, which begins at an instant of them. The part has the run's nodes, so that each
// stands at the same place on both sides; ids says what the logs call them.
func newRehearsal(logs *runData, run *scenes.Run, begins trace.Time, ids map[string]string) *rehearsal {
	nodes, taken := slices.Clone(run.Trace.Nodes()), map[string]bool{"": true}
	for i := range nodes {
		n := &nodes[i]
		if id := ids[n.ID]; !taken[id] {
			n.ID, taken[id] = id, true
		} else {
			n.ID, n.Name = "assumed "+n.ID, "not logged"
		}
	}
	part, was := logs.Trace.WindowOf(nodes, begins, begins+run.Trace.End())
	recording := &runData{illegal: map[trace.EventID]bool{}, Run: &scenes.Run{Trace: part,
		Scene: &scenes.Scene{Title: "Recording", Kind: scenes.Recorded}, Variant: scenes.Variant{ID: theRecording, Text: "Recording, from the logs"}}}
	recording.logs.gaveUp = map[trace.EventID]view.GaveUp{}
	for i, e := range was {
		if g, ok := logs.logs.gaveUp[e]; ok {
			recording.logs.gaveUp[trace.EventID(i)] = view.GaveUp{At: g.At - begins, Words: g.Words}
		}
		if logs.illegal[e] {
			recording.illegal[trace.EventID(i)] = true
		}
	}
	return &rehearsal{sceneText: run.Scene.Text, logs: logs, recording: recording}
}

// madeScene reports whether there has been a rehearsal and a scene is the one that it made.
func (r *rehearsal) madeScene(sc *scenes.Scene) bool { return r != nil && sc.Text == r.sceneText }
