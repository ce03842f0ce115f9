package group

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/pictures"
	"tabletop/render/view/internal/pictures/group/grouplayout"
)

// Raft is the picture of any raft group: a store's members, Kudu's masters, or the replicas of a tablet.
type Raft struct{}

// Accepts is always true. For a tablet, it makes that tablet's group the request's.
func (Raft) Accepts(r *viewmodel.Request) bool {
	if isOfTablet(r) {
		r.Group, r.Rerank = viewmodel.GroupOfTablet(r.State, r.Focus.Tablet), hideOtherGroups
	}
	return true
}

func isOfTablet(r *viewmodel.Request) bool { return r.ShowsGroup() && r.Focus.Tablet != "" }

// hideOtherGroups hides what the servers say to each other about their other tablets.
func hideOtherGroups(r *viewmodel.Request, send trace.EventID, p query.Prominence) query.Prominence {
	if group := r.Trace().Events[send].Group; group != 0 && group != r.Group {
		return query.Hidden
	}
	return p
}

// members returns the nodes of the group. Those of a tablet are the servers that have a replica, are meant to have one,
// or are named by the stop.
func members(r *viewmodel.Request) []trace.NodeID {
	if !isOfTablet(r) {
		return r.NodesOf(trace.Master, trace.Member)
	} else if r.Group == 0 {
		return nil
	}
	all := r.State.Hosts(r.Group)
	for _, listed := range r.State.LatestConfig(r.Group).Members() {
		all = append(all, r.Trace().Lookup(listed.Node))
	}
	return slices.DeleteFunc(r.NodesOf(trace.TabletServer), func(n trace.NodeID) bool { return !slices.Contains(all, n) && !r.Names(n) })
}

// title says which group is shown, in a cluster that has several.
func title(r *viewmodel.Request) string {
	switch {
	case isOfTablet(r) && r.Group == 0:
		return "No tablet is known by the name " + r.Focus.Tablet
	case isOfTablet(r):
		return "The replicas of " + r.State.TabletName(r.Focus.Tablet).String()
	case r.ShowsGroup() && r.Has(trace.Master) && r.Focus.Omit&query.OmitCatalog == 0:
		return "The masters"
	}
	return ""
}

func (Raft) Scale(r *viewmodel.Request, stage pictures.Stage) float32 {
	return grouplayout.Scale(r, stage, len(members(r)))
}

func (p Raft) Arrange(r *viewmodel.Request, room pictures.Room) pictures.Layout {
	wanted, title := grouplayout.Request{Members: members(r)}, title(r)
	room.Footnote = room.Footnote || title != "" || r.Shown().Diagram == query.MembersDiagram // The count of voters stands there.
	switch f := r.Shown(); {
	case r.Logs != nil, r.Finding():
	case f.Diagram == query.ValuesDiagram || f.Diagram == query.NoDiagram && r.State.HasValues():
		wanted.Kind, wanted.Values = grouplayout.Rows, grouplayout.ValuesAlone
	case f.Diagram == query.LogDiagram && r.State.HasValues():
		wanted.Kind, wanted.Values, wanted.WideState = grouplayout.Rows, grouplayout.ValuesBeside, true
	case f.Diagram == query.ElectionDiagram:
		wanted.LargeNodes = true
	case f.Diagram == query.LogDiagram, f.Diagram == query.MembersDiagram, f.Diagram == query.ClocksDiagram:
		wanted.Kind, wanted.WideState = grouplayout.Rows, true
	case f.Diagram == query.BeliefsDiagram:
		wanted.Kind, wanted.TallState = grouplayout.Rows, f.Inbox || r.Lens
	}
	layout := grouplayout.Arrange(r, room, wanted, p)
	layout.Outline().Title = title
	return layout
}

// Paint implements grouplayout.Painter.
func (Raft) Paint(d *pictures.Drawing, plan *grouplayout.Plan) {
	g := &painter{Drawing: d, Plan: plan}
	g.paint()
	d.Highlight(g)
	g.states.DrawLegend() // It comes last, because it uses only the space that is still free.
}

// Ring is the picture of a Paxos ring. Its nodes, labels and messages are painted like those of a raft group.
type Ring struct{ Raft }

// Accepts leaves a check of a drill to Raft, because that draws no state and so needs no ring.
func (Ring) Accepts(r *viewmodel.Request) bool { return r.State.HasRing() && !r.Finding() }

func (p Ring) Arrange(r *viewmodel.Request, room pictures.Room) pictures.Layout {
	members := r.NodesOf(trace.Master, trace.Member)
	if r.Logs == nil { // A chronicle orders its nodes by name.
		members = inRingOrder(r, members)
	}
	return grouplayout.Arrange(r, room, grouplayout.Request{Kind: grouplayout.Ring, Members: members}, p)
}

func inRingOrder(r *viewmodel.Request, members []trace.NodeID) (ordered []trace.NodeID) {
	// A ring that starts with a workload hides its spare nodes, to make room for the labels of stored hints. Other runs
	// show them, because people click a spare node to start it.
	t := r.Trace()
	hidesSpares := r.OneRequest && len(t.Invokes()) > 0 && t.TimeOf(t.Invokes()[0]) == 0 && vocab.FromWorkload(t, t.Invokes()[0])
	for _, n := range r.State.Ring(0, r.Focus.Tablet, r.At).Nodes {
		isSpare := hidesSpares && (n.Own == vocab.StatusNew && !isNamedByCommand(r, n.Node) || n.Own == vocab.StatusLeft)
		if _, found := slices.BinarySearch(members, n.Node); found && !isSpare {
			ordered = append(ordered, n.Node)
		}
	}
	if ordered == nil { // Commands can make every node leave.
		return members
	}
	return ordered
}

// isNamedByCommand reports whether a fault has been aimed at a node, so that the sentences about that fault name it.
func isNamedByCommand(r *viewmodel.Request, n trace.NodeID) bool {
	t := r.Trace()
	return slices.ContainsFunc(t.Commands(), func(id trace.EventID) bool {
		return id <= r.State.Event() && slices.Contains(strings.Fields(t.Text(t.Events[id].Text)), t.Node(n).ID)
	})
}
