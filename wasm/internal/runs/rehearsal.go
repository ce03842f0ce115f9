package runs

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/scenes"
)

// TheRecording is used in place of a variant's id to mean the real logs, when they are shown beside a simulation that
// was made from them.
const TheRecording = "recording"

// Rehearsal pairs a scene that was made from logs with those logs.
type Rehearsal struct {
	sceneText string
	Logs      *Content // the logs of one cluster
	Recording *Content // the part of the logs that the scene repeats, on the scene's clock
}

// NewRehearsal pairs a simulated run with the stretch of the logs that it imitates, which starts at the time begins.
// That stretch gets the run's list of nodes, so that each node is at the same place in both pictures. The map ids gives
// each simulated node's id in the logs.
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

// MadeScene reports whether sc is the scene of this rehearsal. It is false for a nil rehearsal.
func (r *Rehearsal) MadeScene(sc *scenes.Scene) bool { return r != nil && sc.Text == r.sceneText }
