package scenes

import (
	"fmt"
	"slices"

	"tabletop/scenes/internal/condition"

	"tabletop/engine"
	"tabletop/engine/trace"
)

// startMark is the mark by which a sequel's goal refers to the end of the script, unless the script has its own mark of
// that name.
const startMark = "start"

// Sequel is a run that continues after the end of its scene's script, with commands that the caller chooses. The
// commands act like lines of the script. The run records only an outline of its trace, unless the script or the goal
// needs more.
type Sequel struct {
	runner *runner
	goal   []condition.Condition
}

// Sequels returns a function that runs the script with a given seed, and returns the run as a Sequel. That function is
// safe for concurrent use. The goal is either empty, or conditions in the syntax of a stop. They may use the script's
// names and marks, and the mark "start" for the end of the script.
func (s *Scene) Sequels(o Options, goal string) (func(seed uint64) (*Sequel, error), error) {
	if s.Kind == Recorded {
		return nil, usage("%s is recorded: it takes no commands", s.ID)
	}
	if s.IsDrill() {
		return nil, usage("the drill takes no commands")
	}
	r, _, err := s.runner(o, true)
	if err != nil {
		return nil, err
	}
	extended := *s
	p := &parser{scene: &extended, cluster: r.cluster, present: []string{r.variant.ID}}
	if !p.marked(startMark) {
		extended.script = append(slices.Clip(s.script), line{mark: startMark})
	}
	var conditions []condition.Condition
	if goal != "" {
		if conditions, err = p.conditions(goal); err != nil {
			return nil, &UsageError{err.Error()}
		}
	}
	// Add the goal to the script, so that the runner records a full trace if the goal's conditions need one.
	extended.script = append(slices.Clip(extended.script), line{count: &expect{conditions: conditions}})
	return func(seed uint64) (*Sequel, error) {
		o := o
		o.Seed = seed
		r, _, err := extended.runner(o, true)
		if err == nil {
			err = r.play()
		}
		if err != nil {
			return nil, fmt.Errorf("seed %d: %w", seed, err)
		}
		return &Sequel{runner: r, goal: conditions}, nil
	}, nil
}

// Cluster returns the run's cluster. The caller must not modify it.
func (q *Sequel) Cluster() *engine.Cluster { return q.runner.cluster }

// Do gives a command now, and reports whether the cluster accepted it.
func (q *Sequel) Do(c engine.Command) bool {
	before := len(q.runner.refused)
	return q.runner.line(line{command: &c}) == nil && len(q.runner.refused) == before
}

// Let returns the node that has a role now, or 0 if no node has it. Unless name is empty, Let also gives that node the
// name, as a line "let" does.
func (q *Sequel) Let(name, role string) trace.NodeID {
	id := q.runner.findOne(role)
	if name != "" {
		q.runner.names[name] = id
	}
	return id
}

// Until runs the cluster until the time limit, or until done returns true. It calls done at the start, and after each
// simulation step that records an event.
func (q *Sequel) Until(limit trace.Time, done func() bool) error { return q.runner.until(limit, done) }

// Met reports whether there is a goal, and it holds now.
func (q *Sequel) Met() bool { return len(q.goal) > 0 && q.runner.meets(q.goal) }

// Leaderless returns how long the cluster has had no working leader since the given time. It counts as the condition
// "leaderless" does.
func (q *Sequel) Leaderless(since trace.Time) trace.Time {
	return q.runner.judge.Leaderless(since)
}
