package raster

import (
	"bytes"
	"fmt"
	"html"
	"io"
	"math"
	"strconv"
	"strings"

	"tabletop/assets"
	"tabletop/assets/colors"
	"tabletop/render/draw"
)

// SVG writes a list of width × height CSS pixels as a picture of lines and text, which can be searched, copied and edited.
// It names the fonts and does not embed them: what shows pictures on slides and in READMEs passes over fonts in them. Every
// text says how wide it is, so that another font that takes their place stays within its frame.
func SVG(w io.Writer, l *draw.List, p assets.Palette, width, height int) error {
	s := svg{list: l, palette: p, screen: draw.Box(0, 0, float32(width), float32(height))}
	s.printf("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\">\n",
		width, height, width, height)
	s.patterns()
	s.printf("<rect width=\"100%%\" height=\"100%%\" fill=\"%s\"/>\n", assets.Hex(p[draw.Background]))
	for i := range l.Ops {
		s.op(&l.Ops[i])
	}
	s.unclip()
	s.printf("</svg>\n")
	if _, err := w.Write(s.out.Bytes()); err != nil {
		return fmt.Errorf("write SVG: %w", err)
	}
	return nil
}

// InlineSVG returns a list as an <svg> element for an HTML document. Its colours are the CSS custom properties of
// the page's style sheet, so it follows its theme. The ids in it begin with id, which must be unique in the document.
func InlineSVG(l *draw.List, id string, size draw.Point) string {
	// The document supplies the colours, so the palette serves only to skip transparent shapes. The light one skips
	// nothing that another theme shows.
	s := svg{list: l, palette: assets.Light(), screen: draw.Rect{Max: size}, inline: true, id: html.EscapeString(id)}
	s.printf("<svg viewBox=\"0 0 %s %s\">\n", s.number(size.X), s.number(size.Y))
	s.patterns()
	for i := range l.Ops {
		s.op(&l.Ops[i])
	}
	s.unclip()
	s.printf("</svg>")
	return s.out.String()
}

// color returns a token's colour as the value of an attribute.
func (s *svg) color(token draw.Token) string {
	if s.inline && token < colors.Count {
		return "var(--" + colors.Table[token].Name + ")"
	}
	return assets.Hex(s.palette.Of(uint8(token)))
}

// svg is a picture that is being written.
type svg struct {
	out     bytes.Buffer
	list    *draw.List
	palette assets.Palette
	screen  draw.Rect
	inline  bool
	id      string // the prefix of ids
	clips   int
	clipped bool
	points  []draw.Point
	dots    []draw.Point
}

func (s *svg) printf(format string, args ...any) { fmt.Fprintf(&s.out, format, args...) }

// number writes a length with at most three decimals. An inline picture has two, which makes its download smaller.
func (s *svg) number(v float32) string {
	scale := 1000.0
	if s.inline {
		scale = 100
	}
	return strconv.FormatFloat(math.Round(float64(v)*scale)/scale, 'f', -1, 64)
}

// paint returns the attributes that give a fill or stroke its colour.
func (s *svg) paint(attribute string, c draw.Color) string {
	if !visible(&s.palette, c) {
		return ""
	}
	text := fmt.Sprintf(" %s=\"%s\"", attribute, s.color(c.Token))
	if c.Opacity != 255 {
		text += fmt.Sprintf(" %s-opacity=\"%s\"", attribute, s.number(float32(c.Opacity)/255))
	}
	return text
}

// patterns defines a hatching for each colour that the list hatches with.
func (s *svg) patterns() {
	var seen [draw.Red + 1]bool
	for i := range s.list.Ops {
		c := s.list.Ops[i].Style.Hatch
		if seen[c.Token] || !visible(&s.palette, c) {
			continue
		}
		seen[c.Token] = true
		s.printf("<pattern id=\"%[5]shatch%[1]d\" width=\"%[2]d\" height=\"%[2]d\" patternUnits=\"userSpaceOnUse\" "+
			"patternTransform=\"rotate(45)\"><path d=\"M0 0V%[2]dM%[2]d 0V%[2]d\" stroke=\"%[3]s\" "+
			"stroke-width=\"%[4]d\"/></pattern>\n",
			c.Token, draw.HatchPitch, s.color(c.Token), draw.HatchWidth, s.id)
	}
}

// op writes one operation.
func (s *svg) op(op *draw.Op) {
	switch op.Kind {
	case draw.ClipOp:
		s.unclip()
		s.clips++
		s.printf("<clipPath id=\"%sclip%d\"><rect%s/></clipPath>\n<g clip-path=\"url(#%sclip%d)\">\n",
			s.id, s.clips, s.box(op.Rect), s.id, s.clips)
		s.clipped = true
	case draw.UnclipOp:
		s.unclip()
	case draw.TextOp:
		s.text(op)
	default:
		s.shape(op)
	}
}

// unclip ends a clip if there is one.
func (s *svg) unclip() {
	if s.clipped {
		s.printf("</g>\n")
		s.clipped = false
	}
}

// text writes a line of text.
func (s *svg) text(op *draw.Op) {
	if !visible(&s.palette, op.Text.Color) || op.String == "" {
		return
	}
	face, anchor := int(op.Text.Font), [...]string{"start", "middle", "end"}[op.Text.Align]
	generic := "system-ui,sans-serif"
	if op.Text.Font >= draw.MonoMedium {
		generic = "ui-monospace,monospace"
	}
	s.printf("<text x=\"%s\" y=\"%s\" text-anchor=\"%s\"%s", s.number(op.At.X), s.number(op.At.Y), anchor,
		s.paint("fill", op.Text.Color))
	if width := assets.Width(face, op.Text.Size, op.String); width > 0 {
		s.printf(" textLength=\"%s\" lengthAdjust=\"spacingAndGlyphs\"", s.number(width))
	}
	s.printf(" font-family=\"%s,%s\" font-weight=\"%d\" font-size=\"%s\" xml:space=\"preserve\">",
		assets.Family(face), generic, assets.Weight(face), s.number(op.Text.Size))
	s.printf("%s</text>\n", html.EscapeString(strings.Map(allowed, assets.Composed(op.String))))
}

// allowed replaces what XML has no way to write: control characters, which names in logs may hold.
func allowed(r rune) rune {
	if r < ' ' && r != '\t' || r == 0xFFFE || r == 0xFFFF {
		return '\uFFFD'
	}
	return r
}

// shape writes a fill, its marks and its outline.
func (s *svg) shape(op *draw.Op) {
	style, outline := &op.Style, s.outline(op)
	line := ""
	if style.Width > 0 && visible(&s.palette, style.Stroke) {
		line = s.stroke(op)
	}
	closed := op.Kind == draw.RectOp || op.Kind == draw.CircleOp || op.Kind == draw.PolygonOp
	if !closed {
		if line != "" {
			s.printf("<%s fill=\"none\"%s/>\n", outline, line)
		}
		return
	}
	hatched, dotted := visible(&s.palette, style.Hatch), visible(&s.palette, style.Dots)
	fill := s.paint("fill", style.Fill)
	if fill == "" {
		fill = " fill=\"none\""
	}
	if !hatched && !dotted {
		s.printf("<%s%s%s/>\n", outline, fill, line)
		return
	}
	s.printf("<%s%s/>\n", outline, fill)
	if hatched {
		s.printf("<%s fill=\"url(#%shatch%d)\" fill-opacity=\"%s\"/>\n",
			outline, s.id, style.Hatch.Token, s.number(float32(style.Hatch.Opacity)/255))
	}
	if dotted {
		s.dotted(op)
	}
	if line != "" {
		s.printf("<%s fill=\"none\"%s/>\n", outline, line)
	}
}

// stroke returns the attributes of a stroke.
func (s *svg) stroke(op *draw.Op) string {
	style := &op.Style
	text := s.paint("stroke", style.Stroke) + " stroke-width=\"" + s.number(style.Width) + "\""
	if op.Kind != draw.RectOp && op.Kind != draw.CircleOp {
		text += " stroke-linejoin=\"round\""
	}
	if style.Round {
		text += " stroke-linecap=\"round\""
	}
	if style.Dash.On > 0 && style.Dash.Off > 0 {
		text += fmt.Sprintf(" stroke-dasharray=\"%s %s\"", s.number(style.Dash.On), s.number(style.Dash.Off))
	}
	return text
}

// outline returns the name and geometry of the element for a shape.
func (s *svg) outline(op *draw.Op) string {
	switch op.Kind {
	case draw.RectOp:
		text := "rect" + s.box(op.Rect)
		if op.Radius > 0 {
			text += " rx=\"" + s.number(op.Radius) + "\""
		}
		return text
	case draw.CircleOp:
		return fmt.Sprintf("circle cx=\"%s\" cy=\"%s\" r=\"%s\"", s.number(op.At.X), s.number(op.At.Y), s.number(op.Radius))
	case draw.ArcOp:
		return s.arc(op)
	}
	text := "polyline points=\""
	if op.Kind == draw.PolygonOp {
		text = "polygon points=\""
	}
	for i, p := range s.list.Points[op.First : op.First+op.Count] {
		if i > 0 {
			text += " "
		}
		text += s.number(p.X) + "," + s.number(p.Y)
	}
	return text + "\""
}

// arc returns the element of an arc; a whole turn is two halves, for one arc cannot end where it began.
func (s *svg) arc(op *draw.Op) string {
	from, to := min(op.From, op.To), max(op.From, op.To)
	to = min(to, from+1)
	place := func(turn float32) string {
		sin, cos := math.Sincos(float64(turn) * 2 * math.Pi)
		return s.number(op.At.X+op.Radius*float32(sin)) + " " + s.number(op.At.Y-op.Radius*float32(cos))
	}
	r := s.number(op.Radius)
	return fmt.Sprintf("path d=\"M%sA%s %s 0 0 1 %sA%s %s 0 0 1 %s\"",
		place(from), r, r, place((from+to)/2), r, r, place(to))
}

// box returns the attributes of a rectangle.
func (s *svg) box(r draw.Rect) string {
	return fmt.Sprintf(" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"", s.number(min(r.Min.X, r.Max.X)),
		s.number(min(r.Min.Y, r.Max.Y)), s.number(abs(r.Max.X-r.Min.X)), s.number(abs(r.Max.Y-r.Min.Y)))
}

func abs(v float32) float32 { return max(v, -v) }

// dotted writes the dots in a shape.
func (s *svg) dotted(op *draw.Op) {
	s.points, _ = s.list.AppendOutline(s.points[:0], op, 1)
	if len(s.points) < 3 {
		return
	}
	s.dots = draw.AppendDots(s.dots[:0], s.points, s.screen, 1)
	s.printf("<g%s>", s.paint("fill", op.Style.Dots))
	for _, at := range s.dots {
		s.printf("<circle cx=\"%s\" cy=\"%s\" r=\"%s\"/>", s.number(at.X), s.number(at.Y), s.number(draw.DotRadius))
	}
	s.printf("</g>\n")
}
