package nodestate

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/legend"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
	"tabletop/render/view/internal/pictures/shared/depict"
	"tabletop/render/view/internal/text/eventtext"
)

// ViewedRing returns the Cassandra token ring as one node sees it.
func (p *Painter) ViewedRing() query.Ring {
	if p.ring.Nodes == nil {
		p.ring = p.Frame.Coordinated.Ring(p.State, p.Focus, p.Now)
		// The picture shows only what one node knows, and no node knows what the others have accepted. So hide the
		// quorums.
		if p.Frame.Lens {
			p.ring.Quorums = nil
		}
	}
	return p.ring
}

// DrawRing draws the layer under the nodes: the ring's line and the outlines of the quorums.
func (p *Painter) DrawRing() {
	r, n := p.ViewedRing(), float32(len(p.Plan.Members))
	var line []draw.Point
	if p.Plan.Compact {
		for _, s := range p.Plan.Spots[:len(p.Plan.Members)] {
			line = append(line, s.At)
		}
	} else {
		for i := range 72 {
			line = append(line, p.Plan.OnRing(float32(i)*n/72))
		}
	}
	// If members are left out, the line would join nodes that are not neighbours.
	if p.Plan.LeftOut == 0 && len(line) > 2 {
		line = append(line, line[0])
		p.Pen.Line(part.Link, part.Quiet, line...)
		p.Pen.Avoid(line...)
	}
	for i, q := range r.Quorums {
		var points []draw.Point
		for _, s := range p.Plan.Spots {
			if slices.Contains(q.Nodes, s.Node) {
				points = append(points, s.At)
			}
		}
		if points != nil {
			outline := paint.Outline(points, p.Plan.Spots[0].Radius+4+5*float32(i))
			p.Pen.Marks.Add(legend.Quorum)
			p.Pen.Loop(outline, depict.QuorumTone(q), q.Reached())
			p.Drew(query.Subject{Kind: query.QuorumsSubject}, part.Shape{Box: draw.Bounds(outline), Loud: true})
			p.Pen.Avoid(append(outline, outline[0])...)
		}
	}
}

// Seen returns the subject by which a stop points at one belief of node r.Viewer: whether node id is up.
func (p *Painter) Seen(r query.Ring, id trace.NodeID) query.Subject {
	return cell(r.Viewer, trace.Memory, vocab.Sees.Key(p.Trace().Node(id).Name))
}

// RingStatus describes node id as node r.Viewer sees it, such as "not a replica". It returns "" for an ordinary
// replica. The result short is an optional shorter wording, and alarm is true if the status is a problem.
func (p *Painter) RingStatus(r query.Ring, id trace.NodeID) (words, short string, alarm bool) {
	n := r.Nodes[slices.IndexFunc(r.Nodes, func(n query.RingNode) bool { return n.Node == id })]
	viewer := p.name(r.Viewer)
	showsLiveness := p.Diagram == query.BeliefsDiagram && r.Natural == nil || p.About(p.Seen(r, id))
	switch {
	case n.Opinion == query.Unaware || r.Natural != nil && n.Seen == "" && n.Opinion != query.PresumedDown:
		return "unknown to " + viewer, "", true
	case n.Seen == vocab.StatusLeft:
		return "has left the ring", "", false
	case n.Opinion == query.PresumedDown:
		return viewer + " counts it as down", viewer + " thinks: down", true
	case showsLiveness && n.Opinion == query.PresumedAlive && id != r.Viewer:
		return viewer + " counts it as up", "", false
	case slices.Contains(r.Pending, id):
		return "a pending replica", "", false
	case r.Natural != nil && !slices.Contains(r.Natural, id):
		return "not a replica", "", false
	}
	return "", "", false
}

func (p *Painter) drawAcceptors() {
	r := p.ViewedRing()
	for _, n := range r.Nodes {
		s := p.Plan.Spot(n.Node)
		if s == nil || !p.Shows(n.Node) || s.Panel.Empty() {
			continue
		}
		holds := max(n.Promised.Source, n.Accepted.Source, n.Committed.Source) != trace.NoEvent
		isReplica := r.Natural == nil || slices.Contains(r.Natural, n.Node) || slices.Contains(r.Pending, n.Node)
		// If imported logs say nothing about a replica's state, draw none. Empty cells would claim that it has no
		// state.
		// A former replica's row would look like a stale one.
		isFormerReplica := p.Frame.Coordinated != nil && !p.Frame.Coordinated.Wrong && !isReplica && n.Seen != ""
		if holds && !isFormerReplica || isReplica && p.Frame.Node(n.Node).Contents == viewmodel.Known {
			p.drawAcceptor(*s, n, r.Key)
		}
	}
	p.drawVerdict()
	p.drawKey(r)
}

// drawKey labels the place on the ring where the key's token falls. An arrowhead points in the direction of the key's
// replicas.
func (p *Painter) drawKey(r query.Ring) {
	if !r.Tokens || r.Natural == nil || p.Plan.Compact || p.Omit&query.OmitRing != 0 {
		return
	}
	shown := slices.DeleteFunc(slices.Clone(r.Nodes), func(n query.RingNode) bool { return p.Plan.Spot(n.Node) == nil })
	place := float32(max(0, slices.IndexFunc(shown, func(n query.RingNode) bool { return n.Token >= r.Token }))) - 0.5
	at, words := p.Plan.OnRing(place), "key "+paint.Clip(r.Key, 8)
	tone := part.Plain
	if p.showsUsersKey() {
		words, tone = "your "+words, part.Accent
	}
	wide := part.Strong(part.Plain).Width(words) + 14
	box := draw.Box(paint.Round(at.X-wide/2), paint.Round(at.Y-part.ValueHeight/2), wide, part.ValueHeight)
	// Move the label inwards. The inside of the ring is free until a ballot begins.
	if !p.Pen.Free(box) && len(r.Quorums) == 0 {
		inward := paint.Direction(at, p.Plan.Middle)
		box = draw.Box(paint.Round(box.Min.X+14*inward.X), paint.Round(box.Min.Y+14*inward.Y), wide, part.ValueHeight)
	}
	if !p.Pen.Free(box) {
		return
	}
	p.Pen.Tag(box, part.Fact(words, tone))
	for ahead := place; ahead < place+0.4; ahead += 0.02 {
		if tip := p.Plan.OnRing(ahead); p.Pen.Free(draw.Box(tip.X-12, tip.Y-12, 24, 24)) {
			p.Pen.Head(tip, paint.Direction(p.Plan.OnRing(ahead-0.04), tip), part.Quiet)
			return
		}
	}
}

// showsUsersKey reports whether the cards have turned from a workload's key to that of the user's request. All their figures
// change then, so the key's name must catch the eye.
func (p *Painter) showsUsersKey() bool {
	f := p.Frame
	hasWorkload := func(c viewmodel.Client) bool { return c.HasWorkload() }
	return f.Coordinated != nil && f.Narrated.Object == f.Coordinated.Key && slices.ContainsFunc(f.Clients, hasWorkload)
}

// DrewAcceptor reports whether the box with a node's Paxos state was drawn in this frame.
func (p *Painter) DrewAcceptor(n trace.NodeID) bool {
	_, drawn := p.Place(canvas.Slot{Node: n, Kind: canvas.RowSlot})
	return drawn
}

// drawAcceptor draws what a replica has on disk for the key.
func (p *Painter) drawAcceptor(s grouplayout.Spot, n query.RingNode, key string) {
	const row, label = part.ValueHeight, 74
	if p.Plan.Compact {
		p.drawLatest(s, n, key)
		return
	}
	box := s.Acceptor()
	if s.Tie != (draw.Point{}) {
		out := paint.Direction(s.At, s.Tie)
		p.Pen.Line(part.Tie, part.Quiet, s.At.Add(out.X*s.Radius, out.Y*s.Radius), s.Tie)
	}
	process, _ := p.Process(s.Node)
	p.Drew(shelf(s.Node, trace.Disk), p.Pen.Card(box, depict.Process(process)))
	for i, family := range []vocab.Family{vocab.Promised, vocab.Accepted, vocab.Committed} {
		line := draw.Box(box.Min.X+8, box.Min.Y+3+float32(i)*row, box.Dx()-10, row)
		p.DrewIn(cell(s.Node, trace.Disk, family.Key(key)), draw.Box(line.Min.X, line.Min.Y+2, line.Dx()-6, row-4))
		style := part.Label(part.Quiet)
		if family == vocab.Committed && p.showsUsersKey() {
			style = part.Strong(part.Accent)
		}
		named := p.Pen.Write(line, style, [...]string{"promised", "accepted", p.rowName()}[i])
		hasTwoRows := family == vocab.Committed && p.Frame.Coordinated != nil && p.Frame.Coordinated.UsersKey != ""
		if hasTwoRows {
			line.Min.X += named + 4
		} else {
			line.Min.X += label - 8
		}
		if i > 0 {
			p.AddSlot(canvas.Slot{Node: s.Node, Kind: canvas.AcceptedSlot + canvas.SlotKind(i-1)}, line.Min.Add(22, row/2))
		}
		PaxosCell(p.Pen, line, [...]query.PaxosCell{n.Promised, n.Accepted, p.row(n, key)}[i])
		if hasTwoRows {
			p.drawUsersRow(line, n, key)
		}
	}
}

// PaxosCell draws what a replica has promised, accepted or committed, on one line. It draws the value and then the
// ballot, or a dash if the cell is empty.
func PaxosCell(p *part.Pen, line draw.Rect, c query.PaxosCell) {
	if c.Source == trace.NoEvent {
		p.Write(line, part.Label(part.Quiet), "–")
		return
	}
	text := part.Strong(part.Plain)
	if value := depict.Proposed(c.Value); c.Value != "" {
		box := draw.Box(line.Min.X, line.Min.Y+1, min(line.Dx(), value.Width()), line.Dy()-2)
		p.Value(box, value)
		line.Min.X, text = box.Max.X+4, part.Label(part.Quiet)
	}
	if c.Ballot != 0 {
		p.Write(line, text, "ballot "+strconv.Itoa(int(c.Ballot)), "")
	}
}

// rowName labels a replica's row. A ring that follows requests changes between keys, so it names the key.
func (p *Painter) rowName() string {
	if p.Frame.Coordinated == nil {
		return "its row"
	}
	return "key " + p.Frame.Coordinated.Key
}

// drawUsersRow draws the row of the user's own key after that of the given key, if the line has room for both.
func (p *Painter) drawUsersRow(line draw.Rect, n query.RingNode, after string) {
	style, name, row := part.Label(part.Quiet), "key "+p.Frame.Coordinated.UsersKey, p.row(n, p.Frame.Coordinated.UsersKey)
	line.Min.X += max(depict.Proposed("00").Width(), depict.Proposed(p.row(n, after).Value).Width()) + 8
	if style.Width(name)+4+depict.Proposed("red").Width() <= line.Dx() {
		line.Min.X += p.Pen.Write(line, style, name) + 4
		PaxosCell(p.Pen, line, row)
	}
}

// row returns the value that a replica stores. A hint, a read repair or a write without Paxos changes it without a commit.
// Logs show only the commits.
func (p *Painter) row(n query.RingNode, key string) query.PaxosCell {
	if row, stored := query.Find(p.Trace(), p.Node(n.Node), trace.Disk, vocab.Row.Key(key)); stored {
		return query.PaxosCell{Value: p.Names.Value(row.Text), Source: row.Source}
	}
	if p.Frame.Node(n.Node).Contents == viewmodel.Known {
		return query.PaxosCell{Source: trace.NoEvent}
	}
	return query.PaxosCell{Value: n.Committed.Value, Source: n.Committed.Source}
}

// drawLatest draws a replica's Paxos state in one line, for the compact arrangement. It shows only the most advanced of
// the promise, the accepted value and the row.
func (p *Painter) drawLatest(s grouplayout.Spot, n query.RingNode, key string) {
	words, family, latest := p.rowName(), vocab.Committed, p.row(n, key)
	if n.Accepted.Source > n.Committed.Source && n.Accepted.Value != vocab.NoChange {
		words, family, latest = "accepted", vocab.Accepted, n.Accepted
	} else if latest.Source == trace.NoEvent && n.Promised.Source != trace.NoEvent {
		words, family, latest = "promised", vocab.Promised, n.Promised
	}
	line := draw.Box(s.Panel.Min.X+4, s.Panel.Min.Y, s.Panel.Dx()-4, part.ValueHeight)
	p.DrewIn(cell(s.Node, trace.Disk, family.Key(key)), line)
	p.Pen.Take(line)
	line.Min.X += p.Pen.Write(line, part.Label(part.Quiet), words) + paint.WordGap
	PaxosCell(p.Pen, line, latest)
}

// drawVerdict writes a summary inside the ring. It names the key's replicas according to the viewing node, counts
// the answers to the request that is shown, or says whether two completed quorums share a node.
func (p *Painter) drawVerdict() {
	r := p.ViewedRing()
	var lines []part.Value
	if r.Tokens && r.Natural != nil && p.Omit&query.OmitRing == 0 {
		var names []string
		for _, n := range r.Natural {
			names = append(names, p.name(n))
		}
		lines = []part.Value{
			{Words: "For " + p.name(r.Viewer) + ", key " + r.Key + " is on", Tone: part.Quiet},
			{Words: strings.Join(names, ", "), Tone: part.Plain},
		}
	}
	if p.Frame.Coordinated.IsShown() && len(p.Nodes) == 0 {
		agreed, needed, failed := eventtext.Tally(p.Trace(), p.Frame.Coordinated)
		lines = []part.Value{{Words: needed, Tone: part.Quiet}, {Words: agreed, Tone: part.Plain}}
		if failed {
			lines[1].Tone = part.Alarm
		}
	}
	twoQuorums := len(r.Quorums) == 2 && r.Quorums[0].Reached() && r.Quorums[1].Reached()
	if twoQuorums && !p.About(cell(r.Viewer, trace.Memory, vocab.Owners.Key(r.Key))) {
		switch shared := r.Quorums[0].Shares(r.Quorums[1]); {
		case len(shared) == 1:
			lines = []part.Value{{Words: p.name(shared[0]) + " is in", Tone: part.Plain}, {Words: "both quorums", Tone: part.Plain}}
		case len(shared) == 0:
			lines = []part.Value{{Words: "The two quorums", Tone: part.Alarm}, {Words: "share no node", Tone: part.Alarm}}
		}
	}
	boxes := make([]draw.Rect, len(lines))
	// Try several heights, because on a small ring the nodes may occupy the centre.
	for _, up := range []float32{1, 2, 3} {
		for i, l := range lines {
			span := min(part.Strong(part.Plain).Width(l.Words)+8, max(1.7*p.Plan.Radii.X, 130))
			boxes[i] = draw.Box(p.Plan.Middle.X-span/2, p.Plan.Middle.Y+(float32(i)-up)*part.LineHeight, span, part.LineHeight)
		}
		if slices.ContainsFunc(boxes, func(box draw.Rect) bool { return !p.Pen.Free(paint.Inset(box, 1)) }) {
			continue
		}
		for i, l := range lines {
			p.Pen.WriteOver(boxes[i], part.Strong(l.Tone), l.Words)
			if lines[0].Tone == part.Quiet {
				p.DrewIn(cell(r.Viewer, trace.Memory, vocab.Owners.Key(r.Key)), boxes[i])
			}
		}
		return
	}
}
