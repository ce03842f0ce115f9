package runs

import (
	"errors"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// Drill is a run of the drill, the exercise in which a learner diagnoses a hidden fault. It takes no commands, because
// a live run that continued from it would reveal the fault.
type Drill struct{ Content }

func (r *Drill) Open() Run { return r }

func (r *Drill) Simulation() (Simulation, error) {
	return nil, errors.New("the drill takes no commands: make its checks, and then name the cause")
}

// Revealed reports whether the run shows its fault.
func (r *Drill) Revealed() bool { return r.Variant.ID == drill.Revealed }

func (r *Drill) DescribePlace(out *protocol.State, p *player.Player) {
	r.Content.DescribePlace(out, p)
	for i, n := range r.Trace.Nodes() {
		// Until the fault is revealed, the trace does not show a server's crashes or pauses, so its state is unknown.
		if !r.Revealed() && n.Kind != trace.Client {
			out.Nodes[i].Process = "unknown"
		}
	}
}

// NewDrill returns the drill whose script has been run.
func NewDrill(script *Scripted) *Drill {
	r := &Drill{Content: script.Content}
	if !r.Revealed() {
		r.ViewName = "Operator's view"
	}
	return r
}
