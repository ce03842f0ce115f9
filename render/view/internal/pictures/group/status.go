package group

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
	"tabletop/render/view/internal/pictures/shared/annotation"
	"tabletop/render/view/internal/pictures/shared/depict"
	"tabletop/render/view/internal/pictures/shared/traffic"
	"tabletop/render/view/internal/text/eventtext"
)

// writeStatuses writes the annotations beside every node.
func (g *painter) writeStatuses() {
	f := g.Frame
	var ring query.Ring
	var hints []coordination.Hints
	if g.Plan.Kind == grouplayout.Ring {
		ring = g.states.ViewedRing()
	}
	if f.Coordinated != nil {
		hints = coordination.HintsAt(f.Trace(), f.State.Event(), f.Now())
	}
	for i := range f.Nodes {
		n, spot := &f.Nodes[i], *g.Plan.Spot(f.Nodes[i].ID)
		var all []annotation.Annotation
		switch tags, isWritten := depict.Account(n); {
		case n.JoinsLater():
			continue
		case isWritten:
			all = accountAnnotations(n, tags)
		case g.Plan.Kind != grouplayout.Ring:
			all = g.raftAnnotations(n)
		default:
			all, spot.Status = g.ringAnnotations(n, ring, g.hintAnnotations(n, hints)), g.ringStatus(spot)
			g.Board.DrewIn(g.states.Seen(ring, n.ID), paint.Inset(spot.Status, 1))
		}
		all = append(g.sideAnnotation(n), all...)
		if f.Coordinated != nil && spot.Tie != (draw.Point{}) && g.states.DrewAcceptor(n.ID) && spot.Align != draw.Center {
			all = slices.Insert(all, 0, strong(n.Name+":")) // Its state is nearer to another node.
		}
		if n.Stranger() {
			all = []annotation.Annotation{muted(eventtext.Opinion(n))}
		}
		named := append([]annotation.Annotation{strong(n.Name)}, all...)
		if !annotation.Fit(spot.Status, named) { // Notes, such as whom a follower follows, give way first.
			named = slices.DeleteFunc(named, isNote)
		}
		isNameCut := g.Plan.Small && depict.IsLong(n.Name, spot.Radius)
		if isNameCut || g.namesCard(spot, named) {
			all = named
		}
		rest := annotation.Set(g.pen, spot.Status, spot.Align, all)
		if rest != nil && !spot.More.Empty() && g.pen.Free(paint.Inset(spot.More, 2)) {
			annotation.Set(g.pen, spot.More, draw.Left, rest)
		}
	}
	// Draw the stacks of unread messages last, so that they use only the space that the annotations leave.
	for i := range f.Nodes {
		spot := g.Plan.Spot(f.Nodes[i].ID)
		// A picture that shows only the stored values hides raft's messages, so it draws no stacks of unread ones.
		if f.AllMessages || !f.ValuesOnly() {
			g.traffic.DrawUnread(&f.Nodes[i], spot.At.Add(-spot.Radius-traffic.InboxWidth-4, 0), spot.Radius)
		}
	}
}

func isNote(a annotation.Annotation) bool { return a.State == part.Bare && a.Tone == part.Quiet }

// namesCard reports whether the tags in a member's card begin with its name. A narrow card stands right beside its node, and
// may need the room for the others.
func (g *painter) namesCard(spot grouplayout.Spot, named []annotation.Annotation) bool {
	const leastWidth = 250
	isInCard := !g.Plan.Compact && spot.Band.Contains(spot.Status.Min)
	return isInCard && (spot.Status.Dx() >= leastWidth || annotation.Fit(spot.Status, named))
}

// ringStatus returns the area for a ring node's annotations. If no Paxos state is drawn beside the node, the area moves
// closer to the node.
func (g *painter) ringStatus(spot grouplayout.Spot) draw.Rect {
	status := spot.Status
	if g.states.DrewAcceptor(spot.Node) || g.Plan.Compact || g.Plan.Small {
		return status
	}
	top := min(status.Min.Y, spot.Panel.Min.Y)
	bottom := max(status.Max.Y, min(spot.Panel.Max.Y, spot.Panel.Min.Y+grouplayout.AcceptorHigh))
	return draw.Box(status.Min.X, max(top, min(spot.At.Y-status.Dy()/2, bottom-status.Dy())), status.Dx(), status.Dy())
}

func (g *painter) ringAnnotations(n *viewmodel.Node, ring query.Ring, hints []annotation.Annotation) (all []annotation.Annotation) {
	words, short, alarm := g.states.RingStatus(ring, n.ID)
	// Other nodes' logs can mention a node before its own log begins.
	toldByOthers := n.Certainty == viewmodel.Unknown && !n.Started && alarm
	// The node's own icon still shows its process, and the line has no room for both.
	isAboutBelief := g.Frame.Focus.FollowsRequest() && words != "" && g.states.About(g.states.Seen(ring, n.ID))
	if process := processAnnotation(n); process != nil && !toldByOthers && !isAboutBelief {
		return append(process, hints...)
	}
	if last := len(ring.Quorums) - 1; last >= 0 && ring.Quorums[last].Coordinator == n.ID {
		all = append(all, strong("coordinator"))
		if value := proposes(n); value != "" {
			all = []annotation.Annotation{strong("must propose"), valueAnnotation(value)}
		}
	}
	if alarm {
		all = append(all, alarming(words, cmp.Or(short, words)))
	} else if words != "" && hints == nil { // Two muted labels in a row would read as one.
		return append(all, muted(words))
	}
	return append(all, hints...)
}

// proposes returns the value that a Paxos coordinator has just chosen, if it sends the proposal without any more time
// passing. Otherwise it returns "".
func proposes(n *viewmodel.Node) string {
	t, now := n.Frame.Trace(), n.Frame.State.Event()
	if now < 0 || t.Events[now].Kind != trace.Note {
		return ""
	}
	for _, e := range t.Events[now+1 : t.At(t.TimeOf(now))+1] {
		step, value := vocab.CarriedValue(vocab.WithoutVerb(t.Text(e.Text)))
		if e.Node == n.ID && step == vocab.ProposeLabel {
			return value
		}
	}
	return ""
}
