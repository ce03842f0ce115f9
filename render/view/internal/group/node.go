package group

import (
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/clientcard"
	"tabletop/render/view/internal/depict"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/part"
	"tabletop/render/view/internal/viewmodel"
)

// drawNode draws a node's disc, without its annotations or its state.
func (g *Picture) drawNode(n *viewmodel.Node) {
	spot, disc := g.Plan.Spot(n.ID), depict.Node(n)
	timerHasBar := g.Frame.Focus.Diagram == query.ElectionDiagram && g.Plan.Kind == grouplayout.Rows && !g.Plan.Compact
	isHidden := g.Plan.Brief || g.Frame.Finding() || n.Stranger()
	disc.HasTimer, disc.TimeLeft = n.Timeout >= 0 && !n.Leads() && !timerHasBar && !isHidden, n.Timeout
	g.Board.Drew(query.Subject{Kind: query.NodeSubject, Node: n.ID}, g.pen.Node(spot.At, spot.Radius, disc))
}

func (g *Picture) drawClient(c *viewmodel.Client) {
	if g.Plan.Brief {
		c.AnticipateAnswer()
	}
	spot, rows := g.Plan.Spot(c.ID), clientcard.Latest(c)
	if !c.Stranger() && g.Frame.Unscripted() && c.HasWorkload() && !c.HasNews() {
		rows = []clientcard.Row{clientcard.Remark(g.workloadWords(c), part.Quiet)}
	}
	if g.Plan.Gliding {
		rows = nil
	}
	clientcard.Draw(g.Board, c, clientcard.Place{Box: spot.Box, Room: spot.Status, Crowd: g.Plan.Crowd}, rows)
}
