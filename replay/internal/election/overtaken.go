package election

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// endsOfOvertaken ends the leaderships of nodes that name another as leader of a higher term and have not said that they step down.
// Lines are missing then, as after grep, so each ends where it was last known to hold.
func endsOfOvertaken(facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence) (inferred []timeline.Fact) {
	type leading struct {
		term uint64
		last corrected.Time
	}
	open := map[Replica]leading{}
	for i := range facts {
		f := &facts[i]
		if f.InferredKind == trace.Crash {
			for r := range open {
				if r.Node == f.Node {
					delete(open, r)
				}
			}
		}
		if f.Statement == nil {
			continue
		}
		r := Replica{f.Node, f.Statement.Group}
		switch led := open[r]; {
		case f.Kind == text.RoleIs && f.Statement.Role == trace.Leader:
			open[r] = leading{max(led.term, f.Statement.Term), f.At}
		case f.Kind == text.RoleIs, f.Kind == text.StepsDown:
			delete(open, r)
		case f.Kind == text.LeaderIs && f.Peer != f.Node && led.term > 0 && f.Statement.Term > led.term:
			claim := timeline.LeaderClaim{Node: f.Node, Group: r.Group, Term: led.term}
			evidence := heard[claim]
			if evidence == nil {
				evidence = &timeline.LeaderEvidence{LeaderClaim: claim}
			}
			inferred = append(inferred, evidence.EndFact(min(max(led.last, evidence.Until(nil)), f.At-2)))
			delete(open, r)
		}
	}
	return inferred
}
