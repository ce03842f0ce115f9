package scenes

import (
	"fmt"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// wrongAnswer is the condition that the checker of linearizability judges.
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

// misled reports whether the answers so far fit no order of the operations.
func (r *runner) misled() bool {
	r.scan()
	if c := &r.answerCheck; !c.wrong && c.answers < r.returns {
		linearizable := check.Linearizable(trace.Operations(r.cluster.Record().Snapshot(r.cluster.Now())))
		*c = answerCheck{r.returns, linearizable != nil && !*linearizable, r.lastReturn}
	}
	return r.answerCheck.wrong
}
