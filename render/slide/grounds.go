package slide

import (
	"slices"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// stageAboveGrounds is the height of the stage in a story whose stops quote lines. The Learn picture needs that much.
const stageAboveGrounds = 384

// How a user's own words are marked, in every form that a story takes.
const (
	RemarkMark   = "Author's note:"
	RewordedMark = "Reworded by the author."
)

func (s *Story) hasGrounds() bool {
	return slices.ContainsFunc(s.Grounds, func(g Grounds) bool { return len(g.Lines) > 0 || g.Remark != "" || g.Reworded })
}

// grounds sets a stop's lines and a user's note at the bottom of a box, and returns where they begin.
func (c *Camera) grounds(box draw.Rect, g Grounds) float32 {
	const size, height, mostLines = 12, 17, 2
	lines := g.Lines[:min(len(g.Lines), mostLines)]
	var own string
	if g.Reworded {
		own = RewordedMark + " "
	}
	if g.Remark != "" {
		own += RemarkMark + " " + trace.Visible(g.Remark)
	}
	top := box.Max.Y - float32(len(lines))*height
	if own != "" {
		top -= height
		style := draw.TextStyle{Font: draw.SansSemi, Size: size + 1, Color: draw.Solid(draw.Text)}
		c.list.Text(draw.Point{X: box.Min.X, Y: box.Max.Y - height + size}, fitted(own, style.Font, style.Size, box.Dx()), style)
	}
	muted := draw.TextStyle{Font: draw.SansMedium, Size: size, Color: draw.Solid(draw.Muted)}
	indent := float32(0)
	for _, line := range lines {
		indent = max(indent, min(box.Dx()/3, assets.Width(int(muted.Font), size, shortHeading(line))))
	}
	for i, line := range lines {
		at := draw.Point{X: box.Min.X, Y: top + float32(i)*height + size}
		c.list.Text(at, fitted(shortHeading(line), muted.Font, size, indent+1), muted)
		c.excerpt(at.Add(indent+10, 0), box.Max.X, size-1, line.Excerpt)
	}
	return top
}

// shortHeading is the heading of a line for which a frame has no row of its own.
func shortHeading(l trace.LogLine) string {
	heading := l.Writer
	if l.Side != "" {
		heading += " " + string(l.Side) + " the silence"
	}
	if heading == "" {
		heading = "a line"
	}
	if l.Stamp != "" {
		heading += ", " + l.Stamp[:min(len(l.Stamp), len("15:04:05.000"))]
	}
	return trace.Visible(heading)
}

// excerpt sets the phrases of a line up to a right edge.
func (c *Camera) excerpt(at draw.Point, edge, size float32, phrases []trace.Phrase) {
	for _, phrase := range phrases {
		style := draw.TextStyle{Font: draw.MonoMedium, Size: size, Color: draw.Solid(draw.Muted)}
		if phrase.Deciding {
			style.Font, style.Color = draw.MonoSemi, draw.Solid(draw.Text)
		}
		whole := trace.Visible(phrase.Text)
		text := fitted(whole, style.Font, size, edge-at.X)
		c.list.Text(at, text, style)
		if text != whole {
			return
		}
		at.X += assets.Width(int(style.Font), size, text)
	}
}
