package scenes

import (
	"errors"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/condition"
	"tabletop/scenes/internal/stopsubject"
)

// taskVerdict is a script line "solved" or "failed". When a lesson asks the learner to give a command (a task), these
// lines judge any command that differs from the script's own. They stand below the stop that follows the task.
type taskVerdict struct {
	stop     // holds the verdict's conditions and their timeout; the caption is the verdict's text
	variants []string
	solved   bool
}

// defaultGoalTimeout is how long a line "solved" waits for its conditions if it has no "within".
const defaultGoalTimeout trace.Time = 10e6

// unexplainedFailure is the caption for a learner's command that meets neither a line "solved" nor a line "failed".
const unexplainedFailure = "That does not have the effect that the task asks for."

// unexplainedFailures is the same for several commands.
const unexplainedFailures = "Together, your moves do not have the effect that the task asks for."

// restsOnRole reports whether a verdict has a condition on a node's role. After one fault, a leader that has not been
// replaced still has its majority. After several, there may be no majority left to replace it.
func (v taskVerdict) restsOnRole() bool {
	return slices.ContainsFunc(v.conditions, func(c condition.Condition) bool { return c.Name == "role" })
}

// taskVerdict parses the rest of a line "solved" or "failed", which is "CONDITION [within DURATION] : TEXT".
func (p *parser) taskVerdict(l line, key, text string) error {
	conditions, words := cutAtColon(text)
	if p.last == nil || words == "" {
		return errors.New("want CONDITION : TEXT below the stop that follows a line your-turn")
	}
	verdict := taskVerdict{stop: stop{at: l.at, caption: words}, variants: l.variants, solved: key == "solved"}
	if err := p.readAwaited(&verdict.stop, conditions); err != nil {
		return err
	}
	if !strings.Contains(conditions, " within ") {
		verdict.within = defaultGoalTimeout
	}
	p.last.verdicts = append(p.last.verdicts, verdict)
	return nil
}

// Attempt is the result of running a lesson with the learner's own command at a line "your-turn" (a task).
type Attempt struct {
	// Run has the lesson's stops up to the task, followed by one stop that reports the result.
	Run    *Run
	Solved bool
}

// Attempt runs the scene with the learner's move in place of the task's scripted command. The script then continues to
// its next line "stop", whose lines "solved" define the goal.
func (s *Scene) Attempt(o Options, task *Turn, move engine.Command) (Attempt, error) {
	return s.AttemptMoves(o, task, []engine.Command{move})
}

// AttemptMoves is Attempt for several moves, which are made in order and at the same instant.
func (s *Scene) AttemptMoves(o Options, task *Turn, moves []engine.Command) (Attempt, error) {
	r, seed, err := s.runner(o, false)
	if err != nil {
		return Attempt{}, err
	}
	solved, _, err := r.playToVerdict(task, moves)
	if err != nil {
		return Attempt{}, err
	}
	return Attempt{Run: r.finishRun(seed), Solved: solved}, nil
}

// playToVerdict plays the script with the learner's moves at a task, until they are judged. It also returns the lines
// that are left.
func (r *runner) playToVerdict(task *Turn, moves []engine.Command) (solved bool, left []*line, err error) {
	lines := r.scene.linesOf(r.variant.ID)
	taskLine := slices.IndexFunc(lines, func(l *line) bool { return l.at == task.line })
	if taskLine < 0 || !task.HasGoal {
		return false, nil, usage("%s has no goal for this task", r.scene.ID)
	}
	if err := r.playLines(lines[:taskLine]); err != nil {
		return false, nil, err
	}
	r.closeNamedStops(trace.EventID(r.cluster.Record().Len() - 1))
	for _, move := range moves {
		if err := r.give(move); err != nil {
			return false, nil, &UsageError{WithNearestVerb(err).Error()}
		}
	}

	// Drop the named stops before the next line "stop". Their captions describe the script's own command, which the
	// learner has replaced.
	rest := lines[taskLine+1:]
	next := slices.IndexFunc(rest, func(l *line) bool { return l.stop != nil })
	between := slices.DeleteFunc(slices.Clone(rest[:next]), func(l *line) bool { return l.named != nil })
	if err := r.playAfterMoves(between, moves); err != nil {
		return false, nil, err
	}
	solved, err = r.judgeMoves(rest[next].stop, moves)
	return solved, rest[next+1:], err
}

// playAfterMoves runs the script lines that follow the learner's moves. If one of the lines heals the network, the moves
// on the network are made again, because a fault has to last until its effect is judged.
func (r *runner) playAfterMoves(lines []*line, moves []engine.Command) error {
	onNetwork := slices.DeleteFunc(slices.Clone(moves), func(move engine.Command) bool {
		verb := fault.Named(move.Verb)
		return verb == nil || verb.Target != fault.Network
	})
	for i, l := range lines {
		if err := r.playLines(lines[i : i+1]); err != nil {
			return err
		}
		if l.command == nil || l.command.Verb != fault.Heal {
			continue
		}
		for _, move := range onNetwork {
			if err := r.do(move); err != nil {
				return err
			}
		}
	}
	return nil
}

// verdictsIn returns the stop's lines "solved" and "failed" that apply to a variant.
func (s *stop) verdictsIn(variant string) []taskVerdict {
	isForOthers := func(v taskVerdict) bool { return !(line{variants: v.variants}).in(variant) }
	return slices.DeleteFunc(slices.Clone(s.verdicts), isForOthers)
}

// hasGoalAfter reports whether the first line "stop" below the given line number has a line "solved".
func (s *Scene) hasGoalAfter(number int, variant string) bool {
	for _, l := range s.linesOf(variant) {
		if l.at > number && l.stop != nil {
			return slices.ContainsFunc(l.stop.verdictsIn(variant), func(v taskVerdict) bool { return v.solved })
		}
	}
	return false
}

// judgeMoves runs the cluster until a goal holds, all goals have failed, or the longest timeout expires. It then adds a
// stop that reports the result. Lines "failed" are checked only at that point, because a move that has not worked yet
// may still work later.
func (r *runner) judgeMoves(next *stop, moves []engine.Command) (solved bool, err error) {
	verdicts := next.verdictsIn(r.variant.ID)
	goals := slices.DeleteFunc(slices.Clone(verdicts), func(v taskVerdict) bool { return !v.solved })
	holds := func(v taskVerdict) bool { return r.meets(v.conditions) }
	isOpen := func(v taskVerdict) bool { return r.judge.VerdictOfAll(v.conditions) == condition.Pending }

	var timeout trace.Time
	for _, goal := range goals {
		timeout = max(timeout, goal.within)
	}
	isDecided := func() bool { return slices.ContainsFunc(goals, holds) || !slices.ContainsFunc(goals, isOpen) }
	if err := r.until(r.cluster.Now()+timeout, isDecided); err != nil {
		return false, err
	}

	verdict := taskVerdict{stop: stop{at: next.at, caption: unexplainedFailure}}
	if len(moves) > 1 {
		verdict.caption = unexplainedFailures
		verdicts = slices.DeleteFunc(verdicts, taskVerdict.restsOnRole)
	}
	candidates := slices.Concat(goals, verdicts)
	if i := slices.IndexFunc(candidates, holds); i >= 0 {
		verdict = candidates[i]
	}
	r.addVerdictStop(verdict, next, moves)
	return verdict.solved, nil
}

// addVerdictStop adds the last stop of an attempt. The stop uses the picture of the lesson's next stop, and points at
// the subjects of the verdict's conditions and at the nodes that the learner's moves name.
func (r *runner) addVerdictStop(verdict taskVerdict, next *stop, moves []engine.Command) {
	result := verdict.stop
	result.shows = next.shows
	out := r.describeStop(&result, trace.EventID(r.cluster.Record().Len()-1))
	out.Occurred = true
	points := result.resolvePoints(r.variant.ID, r.resolve)
	var words []string
	for _, move := range moves {
		words = append(words, move.Args...)
	}
	for _, word := range words {
		if id, err := r.resolve(word); err == nil {
			points = append(points, stopsubject.Resolved{Point: stopsubject.Point{Kind: query.NodeSubject, Node: word}, From: id})
		}
	}
	r.quiz.close(r.judge, out.Event, true)
	r.stops, r.points = append(r.stops, out), append(r.points, points)
}
