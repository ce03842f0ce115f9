package group

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/depict"
	"tabletop/render/view/internal/nodestate"
	"tabletop/render/view/internal/part"
	"tabletop/render/view/internal/subject"
)

// mostOfAKind is how many values or log entries a summary shows.
const mostOfAKind = 2

// nodeSummary collects the annotations that summarize one node's state.
type nodeSummary struct {
	*nodestate.Painter
	node trace.NodeID
	room float32
	said []string
	all  []annotation.Annotation
}

// summarize returns short labels for those parts of a node's state that are listed in subjects. The simplified picture
// for comparing runs shows them instead of the node's full state. No label is wider than room. The subjects may come
// from another run of the same cluster.
func summarize(p *nodestate.Painter, subjects []query.Subject, node trace.NodeID, room float32) []annotation.Annotation {
	f := nodeSummary{Painter: p, node: node, room: room}
	if _, started := p.Process(node); !started {
		return nil
	}
	isEntry := func(s query.Subject) bool { return s.Kind == query.EntrySubject || s.Kind == query.DroppedSubject }
	isLog := func(s query.Subject) bool { return s.Kind == query.CellSubject && s.Name == vocab.KeyLastEntry }
	switch {
	case p.Diagram == query.ValuesDiagram:
		// Show every node's values, because the viewer can tell old from new only by comparing them.
		f.values()
		return f.all
	case p.Diagram == query.MembersDiagram && !slices.ContainsFunc(subjects, isLog):
		f.members()
		return f.all
	case p.Diagram == query.LogDiagram && slices.ContainsFunc(subjects, isEntry):
		// Show every node's last entries, because what matters is which nodes have an entry.
		f.lastEntries()
		return f.all
	}
	for _, s := range subjects {
		if s.Node == node && s.Kind == query.CellSubject {
			f.cell(s)
		} else if s.Node == node {
			for _, chip := range subject.Chips(p.State, p.Main, s) {
				f.chip(chip)
				p.DrewIn(s, p.Plan.Spot(node).Status)
			}
		}
	}
	return f.all
}

// isNew records a label's text, and reports whether this is its first occurrence. Duplicates arise when two compared
// runs highlight the same item.
func (f *nodeSummary) isNew(text string) bool {
	known := slices.Contains(f.said, text)
	f.said = append(f.said, text)
	return !known
}

func (f *nodeSummary) figure(wide, high float32, drawInto func(draw.Rect)) {
	f.all = append(f.all, annotation.Annotation{Figure: &annotation.Figure{
		Size: draw.Point{X: min(wide, f.room), Y: high},
		Draw: func(box draw.Rect) {
			drawInto(box)
			f.Pen.Take(box)
		},
	}})
}

// chip adds a framed text, wrapped as needed. The chip takes the full width, so that it is at the same height in both
// compared runs.
func (f *nodeSummary) chip(c part.Value) {
	const padding = 4
	if !f.isNew(c.Words) {
		return
	}
	remark := part.NewRemark(c.Words, c.Tone, f.room)
	f.figure(f.room, remark.Size().Y, func(box draw.Rect) {
		if f.Plan.Spot(f.node).Align == draw.Left {
			box.Max.X = min(box.Max.X, box.Min.X+remark.Size().X+padding)
		}
		if len(remark.Lines) == 1 {
			f.Pen.Value(box, c)
		} else {
			f.Pen.Remark(box, remark)
		}
	})
}

func (f *nodeSummary) has(text string) { f.chip(part.Kept(text)) }

func (f *nodeSummary) lacks(text string) { f.chip(part.Missing(text, part.Alarm)) }

func (f *nodeSummary) values() {
	values := f.Values(f.node, f.Main)
	for _, v := range values[:min(len(values), mostOfAKind)] {
		tile := depict.Stored(v)
		tile.Size = 18
		f.figure(tile.Width(), 34, func(box draw.Rect) { f.Pen.Value(box, tile) })
		if v.Outdated {
			f.all = append(f.all, alarming("outdated"))
		}
	}
}

func (f *nodeSummary) lastEntries() {
	log := f.Log(f.node, f.Main)
	for _, e := range log.Entries(log.Last + 1 - min(log.Last, mostOfAKind)) {
		// Skip the no-op that every log begins with.
		if e.Index > 1 || e.Name != vocab.NoOp {
			entry := depict.Entry(depict.WithTerm(e))
			f.figure(entry.Width(), 24, func(box draw.Rect) { f.Pen.Value(box, entry) })
		}
	}
}

// members adds the number of voters in the node's configuration, and a chip for each listed member that has no vote,
// lacks an id or was removed.
func (f *nodeSummary) members() {
	m := f.Membership(f.Main)
	i := slices.IndexFunc(m.Views, func(v query.View) bool { return v.Node == f.node })
	if i < 0 {
		return
	}
	if voters := m.Views[i].Config.Voters; len(voters) > 0 {
		f.has(trace.Counted(len(voters), "voter"))
	}
	for k, standing := range m.Views[i].Standings {
		chip, listed := depict.Member(f.MemberNames([]vocab.Member{m.Members[k].Member})[0], standing)
		if listed && standing != query.Voter && standing != query.UUIDKnown {
			f.chip(chip)
		}
	}
}

func (f *nodeSummary) cell(s query.Subject) {
	is := func(family vocab.Family) bool { return strings.HasPrefix(s.Name, family.Key("")) }
	_, name, _ := strings.Cut(s.Name, "/")
	switch {
	case is(vocab.Table) && !strings.HasSuffix(name, "*"):
		f.table(name, s.Shelf)
	case is(vocab.Value) && f.isNew("values"):
		f.values()
	case is(vocab.Value):
	case is(vocab.Committed), is(vocab.Accepted):
		f.paxosValue(name, is(vocab.Committed))
	case s.Name == vocab.KeyLastEntry:
		extent, _ := depict.LogExtent(f.Log(f.node, f.Main))
		f.has("Its log: " + extent)
	case s.Name == vocab.KeyConfig:
		f.has(trace.Counted(len(f.LatestConfig(f.Main).Voters), "voter"))
	case is(vocab.Owners):
		f.owners(name)
	default:
		f.has(subject.Tell(f.State, s))
	}
}

func (f *nodeSummary) table(name string, shelf trace.Shelf) {
	if slices.Contains(f.Tables(f.node, shelf), name) {
		f.has("has " + name)
	} else if !slices.Contains(f.Tables(f.node, trace.Disk), name) {
		// Check the disk too, because a follower keeps no tables in memory.
		f.lacks("lacks " + name)
	}
}

func (f *nodeSummary) paxosValue(key string, committed bool) {
	_, accepted, row := query.Acceptor(f.Trace(), f.Node(f.node), strings.TrimSuffix(key, "*"))
	words, value := "accepted", accepted.Value
	if committed {
		words, value = "its row", row.Value
	}
	if value != "" && f.isNew(words) {
		f.all = append(f.all, muted(words), valueAnnotation(value))
	}
}

func (f *nodeSummary) owners(key string) {
	ring := f.Ring(f.node, strings.TrimSuffix(key, "*"), f.Now)
	names := func(nodes []trace.NodeID) string {
		var all []string
		for _, n := range nodes {
			all = append(all, f.Trace().Node(n).Name)
		}
		return strings.Join(all, ", ")
	}
	f.has("key " + ring.Key + " is on " + names(ring.Natural))
	if len(ring.Pending) > 0 {
		f.has(names(ring.Pending) + " is pending")
	}
}
