package group

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
)

// drawMajorities draws a loop around each set of members that the stop points at. Two loops overlap at the member that
// both majorities share.
func (g *painter) drawMajorities() {
	g.loopEnds = nil
	for _, s := range g.Frame.Subjects() {
		switch s.Kind {
		case query.HoldersSubject:
			holders, term := g.holdersOf(s.Node, s.Name)
			g.drawLoop(s, holders, term, 7)
		case query.VotersSubject:
			_, term, _ := g.Frame.State.Role(s.Node, g.Frame.Group)
			g.drawLoop(s, g.votersFor(s.Node), term, 11)
		}
	}
}

// holdersOf finds the last entry in n's log whose name starts with name. It returns the members that have this entry,
// and the entry's term.
func (g *painter) holdersOf(n trace.NodeID, name string) (holders []trace.NodeID, term uint64) {
	const reach = 50 // Only this many entries at the end of the log are searched.
	state, group := g.Frame.State, g.Frame.Group
	log := state.Log(n, group)
	for _, e := range slices.Backward(log.Entries(log.Last - min(log.Last, reach))) {
		if !strings.HasPrefix(e.Name, name) {
			continue
		}
		isSame := func(other query.Entry) bool { return other.EntryID == e.EntryID }
		for _, member := range g.Plan.Members {
			if slices.ContainsFunc(state.Log(member, group).Entries(e.Index), isSame) {
				holders = append(holders, member)
			}
		}
		return holders, e.Term
	}
	return nil, 0
}

// votersFor returns n and the running voters that n can reach.
func (g *painter) votersFor(n trace.NodeID) (voters []trace.NodeID) {
	for _, member := range g.Frame.Nodes {
		votes := member.Role != trace.Learner && !g.isOutside(&member)
		if member.ID == n || votes && member.Runs() && !g.Frame.Severed(n, member.ID) {
			voters = append(voters, member.ID)
		}
	}
	return voters
}

// drawLoop draws a closed line around some members, at the given distance from them and in the colour of a term.
func (g *painter) drawLoop(s query.Subject, members []trace.NodeID, term uint64, distance float32) {
	if len(members) == 0 || g.Plan.Kind == grouplayout.Ring {
		return
	}
	byX := func(a, b trace.NodeID) int { return cmp.Compare(g.Plan.Spot(a).At.X, g.Plan.Spot(b).At.X) }
	leftmost := g.Plan.Spot(slices.MinFunc(members, byX))
	hull := paint.Outline(g.clockwise(members), leftmost.Radius+distance)
	var box draw.Rect
	for i, at := range hull {
		hull[i].Y = max(g.pen.Area.Min.Y, min(at.Y, g.pen.Area.Max.Y))
		hull[i].X = max(g.pen.Area.Min.X, at.X)
		box = paint.Union(box, paint.Around(hull[i], 1, 1))
	}
	isMinority := len(members) < g.Frame.State.LatestConfig(g.Frame.Group).Majority()
	g.pen.Loop(hull, part.Data(term), !isMinority)
	g.Board.Drew(s, part.Shape{Box: box, Loud: true})
	if g.loopEnds == nil {
		g.loopEnds = map[query.SubjectKind]draw.Point{}
	}
	g.loopEnds[s.Kind] = leftmost.At.Add(-leftmost.Radius-distance, 0)
}

// clockwise returns the positions of some members, sorted clockwise around their centre.
func (g *painter) clockwise(members []trace.NodeID) (places []draw.Point) {
	var middle draw.Point
	for _, n := range members {
		at, share := g.Plan.Spot(n).At, float32(len(members))
		places, middle = append(places, at), middle.Add(at.X/share, at.Y/share)
	}
	angle := func(at draw.Point) float64 { return math.Atan2(float64(at.Y-middle.Y), float64(at.X-middle.X)) }
	sorting.SortFunc(places, func(a, b draw.Point) int { return cmp.Compare(angle(a), angle(b)) })
	return places
}
