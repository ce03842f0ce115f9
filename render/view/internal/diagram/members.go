package diagram

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

func (d *Diagram) membership() (m query.Membership, g trace.GroupID, title string) {
	g, name := d.group()
	if g != 0 {
		m = d.Membership(g)
	}
	return m, g, "Members of " + name
}

const noMembers = "Nothing here tells the members."

// memberName tells a master on a new disk from the one before it.
func (d *Diagram) memberName(m vocab.Identity) []string {
	name := d.MemberNames([]vocab.Member{{Node: m.Node}})[0]
	if m.Generation == 0 {
		return []string{name}
	}
	return []string{fmt.Sprintf("%s, disk %d", name, m.Generation+1), d.MemberNames([]vocab.Member{m.Member})[0]}
}

// drawMembers draws a row for what each node has on disk and a column for each member, as Kudu's ksck does.
func (d *Diagram) drawMembers(area draw.Rect) (bottom float32) {
	const head = 34
	m, group, title := d.membership()
	body := d.title(area, title, "as each has them on disk", "")
	if len(m.Members) == 0 {
		return d.drawTallies(draw.Rect{Min: body.Min.Add(0, d.pen.Paragraph(body, paint.Strong(draw.Muted), noMembers)-body.Min.Y+gap), Max: body.Max}, group)
	}
	names := min(124, paint.Round(body.Dx()*0.3))
	columns := min(len(m.Members), int((body.Dx()-names)/26))
	wide := float32(int(min(112, (body.Dx()-names)/float32(columns))))
	room := body.Dy() - head - 3*paint.LineHeight
	rows := max(0, min(len(m.Views), int(room/paint.LineHeight)))
	pitch := float32(int(min(50, room/float32(max(1, rows)))))
	for i, member := range m.Members[:columns] {
		box := draw.Box(body.Min.X+names+float32(i)*wide, body.Min.Y, wide-gap, paint.LineHeight)
		d.pen.Write(box, paint.Centred(draw.TextStyle{Font: draw.SansBold, Size: paint.SizeBubble, Color: draw.Solid(draw.Text)}), d.memberName(member)...)
		if member.UUID != "" {
			d.pen.Write(draw.Box(box.Min.X, box.Max.Y-1, box.Dx(), smallLine), paint.Centred(paint.Code(draw.Muted)), member.UUID, query.ShortID(member.UUID), "")
		}
	}
	for row, v := range m.Views[:rows] {
		top := body.Min.Y + head + float32(row)*pitch
		d.pen.List.Rect(draw.Box(body.Min.X, top, names+float32(columns)*wide-gap, 1), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
		d.viewName(v, draw.Box(body.Min.X, top, names-gap, pitch))
		for i, member := range m.Members[:columns] {
			high := min(28, pitch-4)
			box := draw.Box(body.Min.X+names+float32(i)*wide, paint.Round(top+(pitch-high)/2), wide-gap, high)
			if d.drawStanding(v.Standings[i], member, box); v.Standings[i] != query.Unlisted && d.changed(v.Sources[i]) {
				d.markChanged(box)
			}
			if d.probed(box) {
				d.found = d.name(v.Node) + " has " + d.standingText(v.Standings[i], member) + "."
			}
		}
	}
	body.Min.Y += head + float32(rows)*pitch + gap
	body.Max.Y -= paint.LineHeight // for the key
	return d.drawTallies(body, group)
}

// majority says what a node's configuration asks for, in full and in short.
func (d *Diagram) majority(v query.View) []string {
	switch {
	case len(v.Config.Voters) > 0:
		count := fmt.Sprintf("%d of %d", v.Config.Majority(), len(v.Config.Voters))
		return []string{"majority: " + count, count}
	case d.Logged():
		return []string{"no line tells"}
	case v.Self.Node == "" && len(d.Trace().Annotations()) > 0:
		return []string{"empty disk"}
	}
	return []string{"no configuration", "no config"}
}

func (d *Diagram) viewName(v query.View, box draw.Rect) {
	line := box
	if box.Dy() >= 34 {
		line = draw.Box(box.Min.X, paint.Centre(box).Y-paint.LineHeight+1, box.Dx(), paint.LineHeight)
		d.pen.Write(draw.Box(box.Min.X, line.Max.Y, box.Dx(), smallLine), paint.Small(draw.Muted), d.majority(v)...)
	}
	name := d.name(v.Node)
	words := []string{name + " has", name}
	if generation := d.Generation(v.Node, d.Main); generation > 0 {
		words = slices.Insert(words, 0, fmt.Sprintf("%s, disk %d, has", name, generation+1))
	}
	if condition := d.condition(v.Node); condition != "" {
		words[0] = name + ", " + condition
	}
	if d.pen.Write(line, paint.Strong(draw.Text), words...); d.focused(v.Node) {
		d.pen.List.Rect(draw.Box(line.Min.X, paint.Centre(line).Y+7, min(line.Dx(), paint.Measure(paint.Strong(draw.Text), name)), 2), 0, draw.Style{Fill: draw.Solid(draw.Text)})
	}
}

func (d *Diagram) drawStanding(s query.Standing, member vocab.Identity, box draw.Rect) {
	chip, listed := piece.Member(d.MemberNames([]vocab.Member{member.Member})[0], s)
	if !listed {
		chip = piece.Chip{Text: "–", Ink: draw.Muted}
	}
	_, chip.Short, _ = strings.Cut(chip.Text, ": ") // the column has the name
	chip.Draw(d.pen, box)
}

func (d *Diagram) standingText(s query.Standing, member vocab.Identity) string {
	name := d.memberName(member)[0]
	if member.UUID != "" && s != query.UUIDMissing {
		name += " (uuid " + member.UUID + ")"
	}
	return fmt.Sprintf([...]string{query.Unlisted: "nothing on %s", query.UUIDMissing: "no uuid for %s", query.UUIDKnown: "the uuid of %s",
		query.Voter: "%s as a voter", query.NonVoter: "%s as a non-voter", query.Removed: "%s as removed"}[s], name)
}

func (d *Diagram) membersText() []string {
	m, group, title := d.membership()
	lines := []string{title + "."}
	if len(m.Members) == 0 {
		return append(lines, noMembers)
	}
	for _, v := range m.Views {
		var parts []string
		for i, member := range m.Members {
			if v.Standings[i] != query.Unlisted {
				parts = append(parts, d.standingText(v.Standings[i], member))
			}
		}
		lines = append(lines, d.name(v.Node)+" has "+cmp.Or(strings.Join(parts, "; "), "no members")+" ("+d.majority(v)[0]+").")
	}
	return append(lines, d.talliesText(group)...)
}
