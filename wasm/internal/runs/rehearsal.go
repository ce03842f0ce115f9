package runs

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/scenes"
)

// TheRecording is what is beside a rehearsal, in the place of another variant.
const TheRecording = "recording"

// Rehearsal is a scene that was made from logs, and those logs.
type Rehearsal struct {
	sceneText string
	Logs      *Content // of one cluster
	Recording *Content // the part of them that the scene repeats, on the scene's clock
}

// NewRehearsal cuts from logs what a run repeats, which begins at an instant of them. The part has the run's nodes, so that each
// stands at the same place on both sides; ids says what the logs call them.
func NewRehearsal(logs *Content, run *scenes.Run, begins trace.Time, ids map[string]string) *Rehearsal {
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
	recording := &Content{Illegal: map[trace.EventID]bool{}, Run: &scenes.Run{Trace: part,
		Scene:   &scenes.Scene{Title: "Recording", Kind: scenes.Recorded},
		Variant: scenes.Variant{ID: TheRecording, Text: "Recording, from the logs"}}}
	recording.Logs.GaveUp = map[trace.EventID]view.GaveUp{}
	for i, e := range was {
		if g, ok := logs.Logs.GaveUp[e]; ok {
			recording.Logs.GaveUp[trace.EventID(i)] = view.GaveUp{At: g.At - begins, Words: g.Words}
		}
		if logs.Illegal[e] {
			recording.Illegal[trace.EventID(i)] = true
		}
	}
	return &Rehearsal{sceneText: run.Scene.Text, Logs: logs, Recording: recording}
}

// MadeScene reports whether there has been a rehearsal and a scene is the one that it made.
func (r *Rehearsal) MadeScene(sc *scenes.Scene) bool { return r != nil && sc.Text == r.sceneText }
