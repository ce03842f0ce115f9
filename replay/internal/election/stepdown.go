package election

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// ledUntilStepDown infers that a node led whose first line about a group says that it steps down, without a term, and whom nobody
// had named as leader. It becomes a follower in the same term with its next line.
func ledUntilStepDown(facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence) (inferred []timeline.Fact) {
	hasRole, steppedDown := map[Replica]bool{}, map[Replica]*timeline.Fact{}
	for i := range facts {
		f := &facts[i]
		if !f.Says(text.StepsDown) && !f.Says(text.RoleIs) {
			continue
		}
		r := Replica{f.Node, f.Statement.Group}
		if f.Kind == text.StepsDown {
			if f.Statement.Term == 0 && !hasRole[r] {
				steppedDown[r] = f
			}
			continue
		}
		claim := timeline.LeaderClaim{Node: f.Node, Group: r.Group, Term: f.Statement.Term}
		if by := steppedDown[r]; by != nil && f.Statement.Role == trace.Follower && f.At.Sub(by.At) <= threshold.TooLate && heard[claim] == nil {
			led := leads(by, claim, by.At)
			led.First = true
			inferred = append(inferred, led)
		}
		hasRole[r] = f.Statement.Role == trace.Leader
		delete(steppedDown, r)
	}
	return inferred
}
