package group

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/clientcard"
	"tabletop/render/view/internal/pictures/shared/depict"
)

// drawNode draws a node's disc, without its annotations or its state.
func (g *painter) drawNode(n *viewmodel.Node) {
	if n.JoinsLater() {
		return
	}
	spot, disc := g.Plan.Spot(n.ID), depict.Node(n)
	disc.Crashed = disc.Crashed && !g.states.Roll.HasLeft(n.ID)
	if g.Plan.Small {
		disc.Name = depict.InDisc(n.Name, spot.Radius)
	}
	timed := query.Subject{Kind: query.TimeoutSubject, Node: n.ID}
	switch lease, holdsLease := leaseOf(n); {
	case g.Frame.Finding() || n.Stranger():
	case holdsLease:
		// A lease is safe only if it ends before any follower's timeout, so both rings have the same scale.
		scale := max(lease.Length, g.Frame.State.LongestTimeout(g.Frame.Group))
		disc.HasTimer, disc.TimeLeft, disc.Lease = true, float32(lease.Left)/float32(scale), part.Data(lease.Term)
		timed.Kind = query.LeaseSubject
	default:
		disc.HasTimer, disc.TimeLeft = n.Timeout >= 0 && !n.Leads(), n.Timeout
		disc.TimerIsSubject = g.Board.About(timed) && n.Role != trace.Candidate
	}
	shape := g.pen.Node(spot.At, spot.Radius, disc)
	g.Board.Drew(query.Subject{Kind: query.NodeSubject, Node: n.ID}, shape)
	if disc.HasTimer {
		shape.Loud = disc.TimerIsSubject
		g.Board.Drew(timed, shape)
	}
}

// leaseOf returns the lease that a leader has been granted in its present term, even if it has expired.
func leaseOf(n *viewmodel.Node) (query.Lease, bool) {
	lease, held := n.Frame.State.Lease(n.ID, n.Frame.Group, n.Frame.Now())
	return lease, held && n.Leads() && lease.Term == uint64(n.Term)
}

func (g *painter) drawClient(c *viewmodel.Client) {
	spot, rows := g.Plan.Spot(c.ID), clientcard.Latest(c)
	isOfOtherTablet := func(w viewmodel.Writer) bool {
		return isOfTablet(&g.Frame.Request) && viewmodel.GroupOfTablet(g.Frame.State, w.Tablet.Tablet) != g.Frame.Group
	}
	if writers := slices.DeleteFunc(content.WritersOf(c), isOfOtherTablet); len(writers) > 0 {
		if !c.HasNews() || c.Return != trace.NoEvent && c.Return <= g.Frame.Since { // An old success would hide that writes are stuck.
			rows = nil
		}
		rows = append(clientcard.OfWriters(c, writers), rows...)
	} else if !c.Stranger() && c.SumsUpWorkload() && !c.HasNews() {
		rows = clientcard.OfWorkload(c, g.workloadWords(c))
	}
	if g.Plan.Gliding {
		rows = nil
	}
	clientcard.Draw(g.Board, c, clientcard.Place{Box: spot.Box, Room: spot.Status, Crowd: g.Plan.Crowd}, rows)
}
