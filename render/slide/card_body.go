package slide

import (
	"image"
	"regexp"
	"strings"

	scaling "golang.org/x/image/draw"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
)

// CardBody is what a card has below its heading.
type CardBody struct {
	Lines []CardLine
	Image image.Image // Image is nil if the card has no image.
}

// CardLine is a paragraph, or an item of a list.
type CardLine struct {
	Depth  int    // Depth is the number of lists that contain the line.
	Marker string // Marker is the bullet or number of a list item.
	Spans  []CardSpan
}

// CardSpan is a run of text in one font.
type CardSpan struct {
	Text       string
	Bold, Code bool
}

func (s CardSpan) font() draw.Font {
	switch {
	case s.Code:
		return draw.MonoMedium
	case s.Bold:
		return draw.SansBold
	}
	return draw.Sans
}

// CardWithBody returns a slide with a heading at the top and the body below it. An image goes beside or below the
// text, which gets the largest font size that fits.
func CardWithBody(title, subtitle string, body CardBody, p assets.Palette) *image.RGBA {
	const margin, gap, titleSize, subtitleSize, lineHeight = 56, 28, 36, 22, 1.3
	var l draw.List
	top := float32(margin) / 2
	for _, line := range wrapped(title, titleSize, Width-2*margin) {
		top += titleSize * lineHeight
		l.Text(draw.Point{X: margin, Y: top}, line, style(draw.SansMedium, titleSize, draw.Text, draw.Left))
	}
	for _, line := range wrapped(subtitle, subtitleSize, Width-2*margin) {
		top += subtitleSize * lineHeight
		l.Text(draw.Point{X: margin, Y: top}, line, style(draw.SansMedium, subtitleSize, draw.Muted, draw.Left))
	}
	ofText := draw.Box(margin, top+gap, Width-2*margin, Height-margin/2-top-gap)
	ofImage := ofText
	if body.Image != nil && len(body.Lines) > 0 {
		ofText, ofImage = body.divide(ofText, gap)
	}
	size, _ := fitLines(body.Lines, ofText)
	writeLines(&l, body.Lines, ofText, size)
	picture := raster.Render(&l, p, Width, Height, scale)
	if body.Image != nil {
		bounds := body.Image.Bounds()
		scaling.CatmullRom.Scale(picture, pixelsFor(bounds, ofImage), body.Image, bounds, scaling.Over, nil)
	}
	return picture
}

// divide shares an area between the text and the image. The image goes below the text if it is larger there than beside
// it, and if the text stays easy to read.
func (b CardBody) divide(area draw.Rect, gap float32) (ofText, ofImage draw.Rect) {
	const readable = 20
	left, right, above, below := area, area, area, area
	left.Max.X = area.Min.X + (area.Dx()-gap)/2
	right.Min.X = left.Max.X + gap
	above.Max.Y = area.Min.Y + area.Dy()/2
	size, bottom := fitLines(b.Lines, above)
	below.Min.Y = bottom
	isLargerBelow := pixelsFor(b.Image.Bounds(), below).Dx() > pixelsFor(b.Image.Bounds(), right).Dx()
	if isLargerBelow && size >= readable {
		return above, below
	}
	return left, right
}

// fitLines returns the largest font size at which the lines fit into a box, and the y coordinate below the last one.
func fitLines(lines []CardLine, box draw.Rect) (size, bottom float32) {
	const largest, smallest = 28, 10
	for size = largest; ; size-- {
		bottom = writeLines(&draw.List{}, lines, box, size)
		if bottom <= box.Max.Y || size == smallest {
			return size, bottom
		}
	}
}

// pixelsFor returns the largest rectangle inside box that has the image's aspect ratio, in pixels of the slide.
func pixelsFor(of image.Rectangle, box draw.Rect) image.Rectangle {
	factor := min(box.Dx()/float32(of.Dx()), box.Dy()/float32(of.Dy()))
	width, height := factor*float32(of.Dx()), factor*float32(of.Dy())
	left := box.Min.X + (box.Dx()-width)/2
	return image.Rect(int(scale*left), int(scale*box.Min.Y), int(scale*(left+width)), int(scale*(box.Min.Y+height)))
}

// unbroken matches a word, a run of spaces, or a line break. It matches a very long word in pieces, so that the word
// can be wrapped.
var unbroken = regexp.MustCompile(`\n|[^\S\n]+|\S{1,24}`)

// writeLines draws the lines wrapped to the width of box, and returns the y coordinate below the last one.
func writeLines(l *draw.List, lines []CardLine, box draw.Rect, size float32) (bottom float32) {
	at := box.Min
	for _, line := range lines {
		left := box.Min.X + 1.3*size*float32(line.Depth)
		at = draw.Point{X: left, Y: at.Y + size}
		if line.Marker != "" {
			l.Text(at.Add(-0.35*size, 0), line.Marker, style(draw.Sans, size, draw.Muted, draw.Right))
		}
		for _, span := range line.Spans {
			for _, word := range unbroken.FindAllString(span.Text, -1) {
				width := assets.Width(int(span.font()), size, word)
				isBlank := strings.TrimSpace(word) == ""
				if word == "\n" || !isBlank && at.X > left && at.X+width > box.Max.X {
					at = draw.Point{X: left, Y: at.Y + 1.3*size}
				}
				if !isBlank {
					l.Text(at, word, style(span.font(), size, draw.Text, draw.Left))
				}
				if word != "\n" {
					at.X += width
				}
			}
		}
		at.Y += 0.7 * size
	}
	return at.Y
}
