package election

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// RefuteLeaders corrects the facts that name an impossible leader, so that they name no leader. There are two cases.
// First, a node that voted for another candidate has not won that term, unless its own log says so. Second, etcd 3.1
// calls the sender of any message with a higher term the leader, even of a response that no leader would send:
//
//	<node> … received a MsgAppResp message with higher term from <peer> …
//	raft.node: <node> changed leader from <old leader> to <peer> at term <term>
func RefuteLeaders(facts []timeline.Fact) {
	refuted := map[timeline.LeaderClaim]bool{}
	for i := range facts {
		f := &facts[i]
		grantsVote := f.Says(text.Votes) && f.Statement.Won && !f.Statement.Pre
		if grantsVote && f.Peer != roster.None && f.Peer != f.Node {
			refuted[timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}] = true
		}
	}
	// Believe a node that logs its own win. It may have lost its disk, and so forgotten its earlier vote.
	for i := range facts {
		if f := &facts[i]; f.Statement != nil {
			if w, ok := timeline.WinOf(f); ok && w.Node == f.Node {
				delete(refuted, timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: w.Term})
			}
		}
	}
	// answered remembers the last response from which each node learned of a higher term: who sent it, and the term.
	answered := map[roster.NodeIndex]timeline.LeaderClaim{}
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

// endsOfOvertaken ends the leaderships whose step-down line is missing, for example because the log went through grep.
// Such a log shows the node as leader, and next shows it following another node in a higher term. The leadership is
// taken to end at the last time when the node is known to have led.
func endsOfOvertaken(facts []timeline.Fact, heard evidenceByLeader) (inferred []timeline.Fact) {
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
		case statesLeaderRole(f):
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

// ledUntilStepDown infers a leadership whose only evidence is the step-down at its end. That line has no term, so the
// term comes from the next line:
//
//	<node> stepped down to follower since quorum is not active
//	<node> became follower at term <term>
func ledUntilStepDown(facts []timeline.Fact, heard evidenceByLeader) (inferred []timeline.Fact) {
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
		by := steppedDown[r]
		justSteppedDown := by != nil && f.At.Sub(by.At) <= threshold.TooLate
		if justSteppedDown && f.Statement.Role == trace.Follower && heard[claim] == nil {
			led := inferredLeaderFact(by, claim, by.At)
			led.First = true
			inferred = append(inferred, led)
		}
		hasRole[r] = f.Statement.Role == trace.Leader
		delete(steppedDown, r)
	}
	return inferred
}
