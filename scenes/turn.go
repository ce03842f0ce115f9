package scenes

import (
	"errors"
	"fmt"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Turn is a command of the script that a stop asks the learner to give. The run is the same whether the learner gives
// the command or just steps on.
type Turn struct {
	Text    string         // the request to the learner, such as "Pause A."
	Command engine.Command // with node ids in place of roles
	Nodes   []trace.NodeID // the nodes that the command names
	// HasGoal is true if the scene can judge a move other than Command; see Scene.Attempt.
	HasGoal bool
	line    int // line number in the scene file
}

// turn reads "COMMAND : TEXT".
func (p *parser) turn(l *line, rest string) error {
	command, text := cutAtColon(rest)
	if text == "" {
		return errors.New("your-turn: want COMMAND : TEXT, as in: your-turn pause leader : Pause {leader}")
	}
	if p.last == nil {
		return errors.New("your-turn: there is no stop above it")
	}
	if err := p.placeholders(text); err != nil {
		return fmt.Errorf("your-turn: %w", err)
	}
	c, err := engine.ParseCommand(command)
	if err != nil {
		return err
	}
	l.command, l.turn = &c, text
	return p.validate(c)
}

// turn converts a line "your-turn" to the command that the last stop asks the learner to give. It returns nil for any
// other line, in a hunt, and if the last stop was missed or already asks for a command.
func (r *runner) turn(l line) *Turn {
	last := len(r.stops) - 1
	stopCanTakeTask := last >= 0 && r.stops[last].Occurred && r.stops[last].Turn == nil
	if l.turn == "" || r.hunted || !stopCanTakeTask {
		return nil
	}
	t := &Turn{Text: l.turn, Command: r.bound(*l.command), line: l.at}
	t.HasGoal = r.scene.hasGoalAfter(l.at, r.variant.ID)
	for i, word := range t.Command.Args {
		id, err := r.cluster.Resolve(word)
		if err != nil {
			continue
		}
		t.Nodes, t.Command.Args[i] = append(t.Nodes, id), r.cluster.Record().Info(id).ID
		replica, isReplica := vocab.ParseReplicaName(word)
		if isReplica {
			replica.Node = t.Command.Args[i]
			t.Command.Args[i] = replica.String()
		}
	}
	return t
}

// assignTask attaches the learner's task t to the last line "stop" above it. A named stop may stand between the two, but
// the run may never meet it. So the last named stop gets the task too. If Step halts there, allStops takes it from the other.
func (r *runner) assignTask(t Turn) {
	r.stops[len(r.stops)-1].Turn = new(t)
	if last := len(r.added) - 1; last >= 0 && r.added[last].after == len(r.stops) {
		r.added[last].Turn = new(t)
	}
}
