package election

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// RefuteLeaders takes the leader out of the lines that name one who cannot have led. etcd 3.1 follows the sender of any higher term,
// also of an answer, which a leader does not send. And a node that voted for another one in a term did not win it.
func RefuteLeaders(facts []timeline.Fact) {
	refuted := map[timeline.LeaderClaim]bool{}
	for i := range facts {
		if f := &facts[i]; f.Says(text.Votes) && f.Statement.Won && !f.Statement.Pre && f.Peer != roster.None && f.Peer != f.Node {
			refuted[timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}] = true
		}
	}
	for i := range facts { // its own word counts most: it may have lost its disk, and the vote with it
		if f := &facts[i]; f.Statement != nil {
			if w, ok := timeline.WinOf(f); ok && w.Node == f.Node {
				delete(refuted, timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: w.Term})
			}
		}
	}
	answered := map[roster.NodeIndex]timeline.LeaderClaim{} // by node: the last higher term, if an answer told of it
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Peer == roster.None {
			continue
		}
		claim := timeline.LeaderClaim{Node: f.Peer, Group: f.Statement.Group, Term: f.Statement.Term}
		switch {
		case f.Kind == text.HearsTerm && f.Statement.Reason == text.ReasonAnswer:
			answered[f.Node] = claim
		case f.Kind != text.LeaderIs:
		case refuted[claim], answered[f.Node] == claim && len(f.Statement.No) > 0:
			nobody := *f.Statement
			nobody.Peer = ""
			f.Statement, f.Peer = &nobody, roster.None
		}
		if f.Kind == text.LeaderIs {
			delete(answered, f.Node)
		}
	}
}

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
