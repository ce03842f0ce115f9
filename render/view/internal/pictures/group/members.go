package group

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/annotation"
	"tabletop/render/view/internal/text/eventtext"
)

// This file says who belongs to the group, and whether enough of them run.

// memberAnnotations marks a node that has no vote, or that the leader can no longer bring up to date.
func (g *painter) memberAnnotations(n *viewmodel.Node) (all []annotation.Annotation) {
	roll := &g.states.Roll
	if len(roll.Config.Voters) == 0 || !n.Started && n.Kind != trace.Member {
		return nil
	}
	isNode := func(m vocab.Member) bool { return m.Node == g.Frame.Trace().Node(n.ID).ID }
	switch voter := slices.IndexFunc(roll.Config.Voters, isNode); {
	case slices.ContainsFunc(roll.Config.NonVoters, isNode):
		all = append(all, annotation.Of(part.Fact("learner, no vote", part.Accent), "learner"))
	case voter < 0:
		all = append(all, annotation.Of(part.Fact("not a member", part.Quiet), "no member"))
	case roll.Of(roll.Config.Voters[voter]) == viewmodel.NeverStarted:
		all = append(all, annotation.Of(part.Trouble("counts as a voter", part.Alarm), "a voter"))
	case roll.Of(roll.Config.Voters[voter]) == viewmodel.DiskLost:
		return []annotation.Annotation{annotation.Of(part.Trouble("disk lost, no vote", part.Alarm), "disk lost")}
	}
	const manyEntries = 5 // Fewer can be counted in the picture.
	switch behind, isStuck := g.Frame.Behind(n.ID); {
	case g.Frame.Focus.Diagram != query.LogDiagram || !g.states.HasLog(n.ID) || !n.Started || roll.HasLeft(n.ID):
	case isStuck && n.Kind == trace.Member:
		all = append(all, alarming("too far behind"))
	case isStuck:
		all = append(all, alarming("cannot catch up from the log", "too far behind"))
	case behind >= manyEntries:
		all = append(all, annotation.Of(part.Fact(fmt.Sprint(behind, " entries behind"), part.Plain), fmt.Sprint(behind, " behind")))
	}
	return all
}

// absenceAnnotation takes the place of the label for a process that has ended, if the node has left the group since, or has
// yet to start as a new member. Otherwise it is nil.
func (g *painter) absenceAnnotation(n *viewmodel.Node) []annotation.Annotation {
	roll := &g.states.Roll
	isAlive := n.Started && n.Process != trace.Crashed
	if n.Kind != trace.Member || isAlive || g.Frame.Absence() != viewmodel.Known || len(roll.Config.Voters) == 0 {
		return nil
	}
	members := roll.Config.Members()
	i := slices.IndexFunc(members, func(m vocab.Member) bool { return m.Node == g.Frame.Trace().Node(n.ID).ID })
	switch hasLog := g.Frame.State.Log(n.ID, g.Frame.Group).Last > 0; {
	case i < 0 && hasLog:
		return []annotation.Annotation{muted("removed")}
	case i < 0:
		return []annotation.Annotation{muted("spare, not a member")}
	case roll.Of(members[i]) == viewmodel.NeverStarted:
		return append([]annotation.Annotation{muted(paint.Unstarted)}, g.memberAnnotations(n)...)
	}
	return nil
}

// isOutside reports whether a store's node is not a member, so that it has no links to the members.
func (g *painter) isOutside(n *viewmodel.Node) bool {
	isNode := func(m vocab.Member) bool { return m.Node == g.Frame.Trace().Node(n.ID).ID }
	return g.membersVary() && !slices.ContainsFunc(g.states.Roll.Config.Members(), isNode)
}

// countVoters says how many voters run, and how many are needed.
func (g *painter) countVoters() {
	roll := &g.states.Roll
	if len(roll.Config.Voters) == 0 || g.membersVary() && g.drawSeats() {
		return
	}
	voters, tone := roll.Count(roll.Config.Voters), part.Plain
	if g.Frame.Focus.Diagram == query.LogDiagram && !g.countsBesideLogs(voters) {
		return
	} else if voters.AreTooFew() {
		tone = part.Alarm
	}
	const longestWordings = 3 // The shorter ones, for headings, leave out how many run.
	wordings := eventtext.Voters(voters)
	wordings = wordings[:min(len(wordings), longestWordings)]
	for i, words := range wordings {
		tag := part.Fact(words, tone)
		if box, found := g.placeForCount(tag.Width(), i == len(wordings)-1); found {
			g.pen.Tag(box, tag)
			return
		}
	}
}

// countsBesideLogs is true if the stop points at the voters without a label of its own. It is also true if they are too
// few, unless a lesson's stop is about something more specific than nodes and answers. A store whose members vary always has
// the count.
func (g *painter) countsBesideLogs(voters viewmodel.Voters) bool {
	isAboutVoters := func(s query.Subject) bool { return s.Kind == query.VotersSubject && s.Words == "" }
	isSpecific := func(s query.Subject) bool { return s.Kind != query.NodeSubject && s.Kind != query.AnswerSubject }
	subjects := g.Frame.Focus.Subjects
	return slices.ContainsFunc(subjects, isAboutVoters) || g.membersVary() ||
		voters.AreTooFew() && (g.Frame.Unscripted() || !slices.ContainsFunc(subjects, isSpecific))
}

// placeForCount returns the right end of the line below the picture or, if that is taken, the first free place at the left.
func (g *painter) placeForCount(width float32, mayCoverLines bool) (draw.Rect, bool) {
	const step = 4
	foot, area := g.Plan.Foot, g.Plan.Area
	box := draw.Box(foot.Max.X-width, foot.Max.Y-part.TagHeight, width, part.TagHeight)
	if width <= foot.Dx() && g.pen.Free(paint.Inset(box, 2)) {
		return box, true
	}
	var crossed draw.Rect
	for y := area.Min.Y; y+part.TagHeight <= area.Max.Y; y += step {
		switch box = draw.Box(area.Min.X, y, width, part.TagHeight); {
		case !g.pen.Free(box):
		case !g.pen.Crossed(box):
			return box, true
		case crossed.Empty() && mayCoverLines:
			crossed = box
		}
	}
	return crossed, !crossed.Empty()
}
