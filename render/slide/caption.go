package slide

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"tabletop/assets"
	"tabletop/render/draw"
)

// piece is what a line is not broken within: a word, of which a part may be a term's tag.
type piece struct {
	before, after string
	tag           bool
	term          uint32
}

// tagPadding is on both sides of the words of a tag, in ems.
const tagPadding = 0.28

// pieces cuts a text at its spaces, but for those between a number and its unit. As in the page, t4 becomes a tag, unless a node
// is called so.
func (c *Camera) pieces(text string) []piece {
	term := regexp.MustCompile(`^(\W*)t(\d{1,4})(\W.*)?$`)
	var all []piece
	text = regexp.MustCompile(`(\d) (µs|ms|s|min)\b`).ReplaceAllString(text, "$1\u00a0$2")
	for _, word := range strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }) {
		found := term.FindStringSubmatch(word)
		if found == nil || c.named("t"+found[2]) {
			all = append(all, piece{before: word})
			continue
		}
		n, _ := strconv.ParseUint(found[2], 10, 32)
		all = append(all, piece{before: found[1], after: found[3], tag: true, term: uint32(n)})
	}
	return all
}

func (c *Camera) named(name string) bool {
	for _, n := range c.story.Trace.Nodes() {
		if n.Name == name {
			return true
		}
	}
	return false
}

func (p piece) tagText() string { return "t" + strconv.FormatUint(uint64(p.term), 10) }

// width returns how wide a piece is at a size.
func (p piece) width(size float32) float32 {
	w := assets.Width(int(draw.SansMedium), size, p.before+p.after)
	if p.tag {
		w += assets.Width(int(draw.MonoSemi), 0.85*size, p.tagText()) + 2*tagPadding*size
	}
	return w
}

// say sets a text in a box, as large as it fits.
func (c *Camera) say(box draw.Rect, text string) {
	words := c.pieces(text)
	for _, size := range []float32{22, 18, 15, 13} {
		height := size * 1.35
		lines := broken(words, size, box.Max.X-box.Min.X)
		room := int((box.Max.Y - box.Min.Y) / height)
		if len(lines) > room && size > 13 {
			continue
		}
		lines = lines[:min(len(lines), max(room, 1))]
		top := box.Min.Y + (box.Max.Y-box.Min.Y-height*float32(len(lines)))/2
		for i, line := range lines {
			c.line(draw.Point{X: box.Min.X, Y: top + height*float32(i) + size}, size, line)
		}
		return
	}
}

// broken puts pieces in lines no wider than width.
func broken(words []piece, size, width float32) (lines [][]piece) {
	space := assets.Width(int(draw.SansMedium), size, " ")
	used := float32(0)
	for _, w := range words {
		need := w.width(size)
		if len(lines) == 0 || used+space+need > width {
			lines, used = append(lines, nil), -space
		}
		lines[len(lines)-1] = append(lines[len(lines)-1], w)
		used += space + need
	}
	return lines
}

// line sets one line. Words between tags are one text, so that they can be marked and copied as one.
func (c *Camera) line(at draw.Point, size float32, line []piece) {
	style := draw.TextStyle{Font: draw.SansMedium, Size: size, Color: draw.Solid(draw.Text)}
	run := ""
	flush := func() {
		if run != "" {
			c.list.Text(at, run, style)
			at.X += assets.Width(int(style.Font), size, run)
		}
		run = ""
	}
	for i, p := range line {
		if i > 0 {
			run += " "
		}
		run += p.before
		if !p.tag {
			continue
		}
		flush()
		width := piece{tag: true, term: p.term}.width(size)
		c.list.Rect(draw.Box(at.X, at.Y-0.88*size, width, 1.13*size), 0.18*size,
			draw.Style{Fill: draw.Solid(draw.Term(p.term)), Stroke: draw.Solid(draw.NodeLine), Width: 1})
		c.list.Text(at.Add(width/2, -0.05*size), p.tagText(),
			draw.TextStyle{Font: draw.MonoSemi, Size: 0.85 * size, Align: draw.Center, Color: draw.Solid(draw.TermInk(p.term))})
		at.X += width
		run = p.after
	}
	flush()
}

// fitted cuts a text that is wider than the room there is.
func fitted(text string, font draw.Font, size, width float32) string {
	if assets.Width(int(font), size, text) <= width {
		return text
	}
	const widest = 400 // letters of a frame; each one that is cut costs another measurement
	runes := []rune(text)
	runes = runes[:min(len(runes), widest)]
	for len(runes) > 0 && assets.Width(int(font), size, string(runes)+"…") > width {
		runes = runes[:len(runes)-1]
	}
	return strings.TrimRight(string(runes), " ") + "…"
}
