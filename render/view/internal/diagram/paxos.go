package diagram

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

const noRing = "This is not a Cassandra ring."

func paxosCells(n query.RingNode) [3]query.PaxosCell {
	return [3]query.PaxosCell{n.Promised, n.Accepted, n.Committed}
}

func hasPaxosState(n query.RingNode) bool {
	return max(n.Promised.Source, n.Accepted.Source, n.Committed.Source) != trace.NoEvent
}

// drawAcceptors draws a row for each node, with what it has promised, accepted and committed. Where not all have room, those that
// have nothing to do with the key are left out.
func (d *Diagram) drawAcceptors(r query.Ring, area draw.Rect) {
	rows := int((area.Dy() - smallLine) / (paint.LineHeight + 1))
	nodes := r.Nodes
	if len(nodes) > rows {
		nodes = slices.DeleteFunc(slices.Clone(nodes), func(n query.RingNode) bool {
			return !hasPaxosState(n) && !slices.Contains(r.Natural, n.Node) && !slices.Contains(r.Pending, n.Node)
		})
	}
	if nodes = nodes[:max(0, min(len(nodes), rows))]; len(nodes) == 0 {
		return
	}
	names := paint.Round(min(64, area.Dx()*0.2))
	first := paint.Round(min(64, (area.Dx()-names)*0.29))
	wide := (area.Dx() - names - first) / 2
	lefts := [...]float32{area.Min.X + names, area.Min.X + names + first, paint.Round(area.Min.X + names + first + wide), area.Max.X}
	pitch := float32(int(min(44, (area.Dy()-smallLine)/float32(len(nodes)))))
	top := paint.Round(paint.Centre(area).Y - (smallLine+pitch*float32(len(nodes)))/2)
	for i, heading := range [][]string{{"promised", "prom."}, {"accepted", "acc."}, {"committed", "comm."}} {
		d.pen.Write(draw.Box(lefts[i], top, lefts[i+1]-lefts[i]-2, smallLine), paint.Small(draw.Muted), heading...)
	}
	for row, n := range nodes {
		line := draw.Box(area.Min.X, top+smallLine+1+float32(row)*pitch, area.Dx(), pitch)
		d.pen.List.Rect(draw.Box(line.Min.X, line.Min.Y, line.Dx(), 1), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
		d.pen.Write(draw.Box(line.Min.X, line.Min.Y, names-2, pitch), paint.Strong(draw.Text), d.name(n.Node), shortName(d.name(n.Node)))
		for i, cell := range paxosCells(n) {
			high := min(pitch-1, piece.ChipHigh)
			box := draw.Box(lefts[i], paint.Round(paint.Centre(line).Y-high/2), lefts[i+1]-lefts[i]-2, high)
			if piece.PaxosCell(d.pen, box, cell); d.changed(cell.Source) {
				d.pen.Changed(box.Min.Add(-1.5, -1.5))
			}
		}
		if d.probed(line) {
			d.found = d.ringNodeText(r, n)
		}
	}
}

// drawQuorumLines writes a line for each quorum and one on what they share, and returns where they end.
func (d *Diagram) drawQuorumLines(r query.Ring, area draw.Rect) float32 {
	line := draw.Box(area.Min.X, area.Min.Y, area.Dx(), paint.LineHeight)
	for _, q := range r.Quorums {
		d.pen.List.Rect(draw.Box(line.Min.X+1, line.Min.Y+3, 22, 12), 6, piece.QuorumStyle(q))
		d.pen.Write(draw.Rect{Min: line.Min.Add(30, 0), Max: line.Max}, paint.Strong(draw.Text), d.quorumText(q)...)
		line = draw.Box(line.Min.X, line.Max.Y, line.Dx(), paint.LineHeight)
	}
	if text, alarm := d.overlapText(r); text != "" {
		colour := draw.Muted
		if alarm {
			colour = draw.AlarmGlyph
		}
		d.pen.Write(line, paint.Strong(colour), text)
		return line.Max.Y
	}
	return line.Min.Y
}

func (d *Diagram) ringTitle(r query.Ring) (title string, remarks []string) {
	title = "The ring of " + d.name(r.Viewer)
	switch condition := d.condition(r.Viewer); {
	case !r.Tokens:
		return title, []string{"tokens and replicas are not logged", "tokens not logged"}
	case r.Natural == nil && condition != "":
		return title, []string{"not in memory while it is " + condition, condition}
	case r.Natural == nil:
		return title, []string{"it knows no replica of key " + r.Key, "no replicas"}
	}
	return title, []string{"key " + r.Key + " belongs to " + d.replicasText(r), "key " + r.Key + ": " + d.replicasText(r), "key " + r.Key}
}

func (d *Diagram) replicasText(r query.Ring) string {
	text := list(d.names(r.Natural))
	if len(r.Pending) > 0 {
		text += "; " + list(d.names(r.Pending)) + " pending"
	}
	return text
}

func (d *Diagram) keyText(r query.Ring) string {
	return "Key " + r.Key + " has the token " + strconv.FormatInt(r.Token, 10) + "."
}

// quorumText says how far a ballot has come: in full, and ever shorter.
func (d *Diagram) quorumText(q query.Quorum) []string {
	who, tag := d.name(q.Coordinator), ""
	if q.Ballot != 0 {
		tag = "b" + number(int(q.Ballot)) + " "
		who = tag + "of " + who
	}
	count, asked := "", "asks "+list(d.names(q.Asked))
	if q.Needed > 0 {
		count = " (needs " + number(q.Needed) + ")"
	}
	if len(q.Nodes) == 0 {
		return []string{who + ": " + asked + " to promise" + count, who + ": " + asked, tag + asked}
	}
	accepted := list(d.names(q.Accepted)) + " accepted"
	if q.Ballot != 0 {
		accepted += " " + q.Value
	}
	did, more := list(d.names(q.Promised))+" promised", ""
	switch {
	case slices.Equal(q.Nodes, q.Accepted):
		did = accepted
	case q.Accepted != nil:
		more = "; " + accepted
	case !q.Reached():
		more = "; asked " + list(d.names(q.Asked))
	}
	return []string{who + ": " + did + count + more, who + ": " + did + more, who + ": " + did + count, who + ": " + did, tag + did}
}

// overlapText says what the two quorums share. That they share nothing is an alarm once both are reached.
func (d *Diagram) overlapText(r query.Ring) (text string, alarm bool) {
	if len(r.Quorums) < 2 {
		return "", false
	}
	earlier, later := r.Quorums[0], r.Quorums[1]
	switch shared := earlier.Shares(later); {
	case len(shared) > 0:
		return "They share " + list(d.names(shared)) + ".", false
	case earlier.Reached() && later.Reached():
		return "The two quorums share no node.", true
	}
	return "They share no node so far.", false
}

func (d *Diagram) ringNodeText(r query.Ring, n query.RingNode) string {
	var parts []string
	switch {
	case slices.Contains(r.Natural, n.Node):
		parts = append(parts, "a replica")
	case slices.Contains(r.Pending, n.Node):
		parts = append(parts, "a pending replica")
	case outsideRing(r, n):
		parts = append(parts, "not in this ring")
	case r.Natural != nil:
		parts = append(parts, "not a replica")
	}
	if moving := movement(n); moving != "" {
		parts = append(parts, moving)
	}
	if n.Opinion == query.PresumedDown && n.Seen != vocab.StatusLeft {
		parts = append(parts, "counts as down")
	}
	for i, cell := range paxosCells(n) {
		if cell.Source == trace.NoEvent {
			continue
		}
		words := []string{[...]string{"promised", "accepted", "committed"}[i], cell.Value}
		if cell.Ballot != 0 {
			words = append(words, vocab.Promise{Ballot: cell.Ballot}.String())
		}
		if cell.Ballot != 0 && cell.Value != "" {
			words = slices.Insert(words, 2, "under")
		}
		parts = append(parts, strings.Join(strings.Fields(strings.Join(words, " ")), " "))
	}
	name := d.name(n.Node)
	if r.Tokens {
		name += ", at token " + strconv.FormatInt(n.Token, 10)
	}
	return name + ": " + cmp.Or(strings.Join(parts, "; "), "nothing for this key") + "."
}

func (d *Diagram) ringText() []string {
	if !d.HasRing() {
		return []string{"Ring. " + noRing}
	}
	r := d.ring()
	title, remarks := d.ringTitle(r)
	lines := []string{title + ": " + remarks[0] + "."}
	for _, n := range r.Nodes {
		lines = append(lines, d.ringNodeText(r, n))
	}
	for _, q := range r.Quorums {
		lines = append(lines, d.quorumText(q)[0]+".")
	}
	if text, _ := d.overlapText(r); text != "" {
		lines = append(lines, text)
	}
	return lines
}
