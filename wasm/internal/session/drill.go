package session

import (
	"errors"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// drillRun is a run of the drill. It takes no commands: a run that went on from it would show the fault.
type drillRun struct{ runData }

func (r *drillRun) open() run { return r }

func (r *drillRun) simulation() (simulation, error) {
	return nil, errors.New("the drill takes no commands: make its checks, and then name the cause")
}

func (r *drillRun) revealed() bool { return r.Variant.ID == drill.Revealed }

func (r *drillRun) describePlace(out *protocol.State, p *player.Player) {
	r.runData.describePlace(out, p)
	for i, n := range r.Trace.Nodes() {
		if !r.revealed() && n.Kind != trace.Client { // the trace has only its start
			out.Nodes[i].Process = "unknown"
		}
	}
}

func (s *Session) openDrill(sc *scenes.Scene, o scenes.Options) error {
	script, err := runScript(sc, o)
	if err != nil {
		return err
	}
	r := &drillRun{runData: script.runData}
	if !r.revealed() {
		r.viewName = "Operator's view"
	}
	s.start(r, o)
	return nil
}
