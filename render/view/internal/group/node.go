package group

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/machinetext"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/viewmodel"
)

// drawNode draws a node's shape and name, without its annotations or its state.
func (g *Picture) drawNode(n *viewmodel.Node) {
	spot, m := g.Plan.Spot(n.ID), machinetext.Of(n)
	figure := &nodeicon.Figure{
		Name:     n.Name,
		At:       spot.At,
		Radius:   spot.Radius,
		Born:     n.Started,
		Process:  n.Process,
		Guessed:  n.Inferred,
		Ended:    n.ShutDown,
		PowerCut: n.PowerCut,
		SlowDisk: m.SlowDisk(),
		ClockOff: m.ClockOff(),
		Synced:   n.Disk.Progress(g.Frame.Now()),
		InGroup:  n.Raft != nil,
		Role:     n.Role,
		Term:     n.Term,
		Known:    n.TermKnown && !n.IsBallot,
		Timer:    n.Timeout,
	}
	timerHasBar := g.Frame.Focus.Diagram == query.ElectionDiagram && g.Plan.Kind == grouplayout.Rows && !g.Plan.Compact
	if g.Plan.Brief || timerHasBar {
		figure.Timer = -1
	}
	if n.Role == trace.Candidate {
		figure.Votes = votesOf(n)
	}
	if n.Stranger() {
		opinion, _ := n.Opinion()
		figure.DrawBelieved(g.pen, opinion, n.TakenForLeader())
	} else {
		figure.Draw(g.pen)
	}
	g.drewNode(spot)
}

func (g *Picture) drewNode(spot *grouplayout.Spot) {
	box := paint.Around(spot.At, 2*spot.Radius+2, 2*spot.Radius+2)
	g.pen.Take(box)
	g.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: spot.Node}, g.Board.Cornered(box))
}

// votesOf returns the state of each voter's vote for a candidate, in the order of the members. It reads the events
// since the campaign began.
func votesOf(candidate *viewmodel.Node) (votes []nodeicon.Vote) {
	f := candidate.Frame
	config, _ := f.State.Config(candidate.ID, f.Group)
	tally, _ := f.State.Votes(candidate.ID, f.Group)
	began := max(candidate.Raft.Role.Source, candidate.Raft.Term.Source) // A second campaign changes only the term.
	for _, voter := range f.Nodes {
		isVoter := func(m vocab.Member) bool { return m.Node == f.Trace().Node(voter.ID).ID }
		if len(f.Trace().Annotations()) > 0 && !slices.ContainsFunc(config.Voters, isVoter) {
			continue
		}
		vote := nodeicon.Awaited
		for _, id := range f.History.Between(voter.ID, viewmodel.Elections, began, f.State.Event()) {
			if e := &f.Trace().Events[id]; e.Peer == candidate.ID && e.Kind == trace.Vote {
				vote = nodeicon.Granted
			} else if e.Peer == candidate.ID && e.Kind == trace.VoteDenied {
				vote = nodeicon.Refused
			}
		}
		if voter.ID == candidate.ID || slices.Contains(tally.Have, voter.ID) {
			vote = nodeicon.Held
		}
		votes = append(votes, vote)
	}
	return votes
}
