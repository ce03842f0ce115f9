package scenes

import (
	"fmt"
	"slices"

	"tabletop/scenes/internal/condition"

	"tabletop/engine"
	"tabletop/engine/trace"
)

// startMark stands for the end of the script in a sequel's goal, unless the script has a mark of that name.
const startMark = "start"

// Sequel is a run that goes on behind the end of its scene's script, with commands that its caller chooses. They act as lines of the
// script would. It keeps an outline only, unless the script or the goal asks for more.
type Sequel struct {
	runner *runner
	goal   []condition.Condition
}

// Sequels returns a function that runs the script with a seed, and may be called from several goroutines. The goal is empty, or
// conditions as a stop has them. They may use the script's names and marks, and the mark start.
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
	// As a line of the script, the goal decides with the others whether an outline is enough.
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

// Cluster returns the cluster, to be read only.
func (q *Sequel) Cluster() *engine.Cluster { return q.runner.cluster }

// Do gives a command now, and reports whether the cluster took it.
func (q *Sequel) Do(c engine.Command) bool {
	before := len(q.runner.refused)
	return q.runner.line(line{command: &c}) == nil && len(q.runner.refused) == before
}

// Let returns the node that has a role now, 0 for none, as a line "let" finds it. It gives that node the name, unless that is empty.
func (q *Sequel) Let(name, role string) trace.NodeID {
	id := q.runner.findOne(role)
	if name != "" {
		q.runner.names[name] = id
	}
	return id
}

// Until runs the cluster to a time, or until done reports true. That is asked at once, and behind each step that records an event.
func (q *Sequel) Until(limit trace.Time, done func() bool) error { return q.runner.until(limit, done) }

// Met reports whether there is a goal, and it holds now.
func (q *Sequel) Met() bool { return len(q.goal) > 0 && q.runner.meets(q.goal) }

// Leaderless returns how long there was no working leader since a time, as the condition of that name counts it.
func (q *Sequel) Leaderless(since trace.Time) trace.Time {
	return q.runner.judge.Leaderless(since)
}
