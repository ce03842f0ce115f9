package election

import (
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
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
