package scenes

import (
	"fmt"
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// wrongAnswer is the condition that package check judges.
const wrongAnswer = "wrong-answer"

func (p *parser) wrongAnswer(c *condition, words []string) error {
	if p.recorded() {
		return fmt.Errorf("%s: a recorded scene cannot ask for it: want answered", c.kind)
	}
	if len(words) > 0 {
		return c.malformed()
	}
	return nil
}

// answerCheck is what the checker last said. It reads the whole history, so it is asked only after another answer.
type answerCheck struct {
	answers int
	wrong   bool
	at      trace.EventID // the last answer that it had seen
}

// firstWrongAnswer returns the event in which a client was first misled, or where the checker blames no single answer, the last one.
func (r *runner) firstWrongAnswer() trace.EventID {
	t := r.cluster.Record().Snapshot(r.cluster.Now())
	return slices.Min(append(slices.Collect(maps.Keys(check.Illegal(t, check.Findings(t)))), r.answerCheck.at))
}

// misled reports whether two answers so far contradict each other.
func (r *runner) misled() bool {
	r.scan()
	if c := &r.answerCheck; !c.wrong && c.answers < r.returns {
		outcome := check.OutcomeOfOperations(trace.Operations(r.cluster.Record().Snapshot(r.cluster.Now())))
		*c = answerCheck{r.returns, outcome == check.Anomaly, r.lastReturn}
	}
	return r.answerCheck.wrong
}
