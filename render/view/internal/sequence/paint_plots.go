package sequence

import (
	"strings"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

func colorOf(kind SeriesKind) draw.Token {
	switch kind {
	case Harm:
		return draw.AlarmGlyph
	case Changed:
		return good
	}
	return draw.Text
}

// paintPlots draws each plot beside the lanes, and shades the part of it at the slider's current value.
func (p *painter) paintPlots() {
	if p.Handle == nil {
		return
	}
	positions := p.Handle.Positions
	first, last := p.alongOfValue(positions[0]), p.alongOfValue(positions[len(positions)-1])
	for i, plot := range p.Plots {
		b := p.plots[i]
		p.paintLegend(plot, b)
		p.line(p.stroke(draw.Hair, 0.08), p.point(first, b.low), p.point(last, b.low))
		p.list.Polyline(p.stroke(draw.Rule, 0.05), p.point(first, b.high), p.point(last, b.high))
		here := p.alongOfValue(p.Handle.Value)
		shade := p.box(here-p.size/3, here+p.size/3, (b.low+b.high)/2, paint.Abs(b.high-b.low))
		p.list.Rect(shade, 2, draw.Style{Fill: draw.Fade(draw.Text, 0.16)})
		var figures []note
		for _, series := range plot.Series {
			figures = append(p.paintSeries(series, b), figures...)
		}
		within := draw.Rect{Min: p.point(first-3*p.size, b.high-2*p.size), Max: p.point(p.end, b.low+p.size/3)}
		if p.down {
			within = draw.Rect{Min: p.point(first-p.size, b.low-p.size/2), Max: p.point(p.end, p.area.Max.X)}
		}
		for _, figure := range figures {
			p.placeFigure(figure, within)
		}
	}
}

// paintSeries draws a curve, and returns the labels of its points for the caller to place.
func (p *painter) paintSeries(s Series, b band) (figures []note) {
	color := colorOf(s.Kind)
	var before draw.Point
	for i, point := range s.Points {
		at := p.point(p.alongOfValue(point.Value), b.low+(b.high-b.low)*point.Height)
		if i > 0 && s.Kind != Measured && !point.AfterGap {
			p.line(p.stroke(color, 0.13), before, at)
		}
		p.paintSymbol(s.Kind, at)
		p.take(paint.Around(at, p.size/2, p.size/2))
		before = at
		repeats := i > 0 && point.Text == s.Points[i-1].Text
		if !repeats {
			figures = append(figures, note{text: point.Text, font: draw.SansMedium, color: inkOf(s.Kind), near: at})
		}
	}
	return figures
}

// inkOf returns the text colour for a series. Unlike colorOf it never returns green, which has too little contrast for
// text.
func inkOf(kind SeriesKind) draw.Token {
	if kind == Harm {
		return draw.AlarmGlyph
	}
	return draw.Text
}

func (p *painter) paintSymbol(kind SeriesKind, at draw.Point) {
	if kind != Measured {
		p.list.Circle(at, 0.22*p.size, draw.Style{Fill: draw.Solid(colorOf(kind))})
		return
	}
	r := 0.38 * p.size
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Text), Width: 2}
	p.list.Polygon(style, at.Add(0, -r), at.Add(r, 0), at.Add(0, r), at.Add(-r, 0))
}

// placeFigure writes a point's label directly beside the point, or not at all. Further away, the label would seem to
// belong to another point.
func (p *painter) placeFigure(n note, within draw.Rect) {
	b := p.wrapped(n.text, n.font, p.area.Dx())
	if !p.down {
		n.toward.Y = -1
	}
	box, cost := p.bestPlace(n, b, within, mostCostOfClose)
	if cost < mostCostOfClose {
		p.writeNote(n, b, box)
	}
}

// paintLegend writes a plot's title and the names of its series, in as many rows as there is room for.
func (p *painter) paintLegend(plot Plot, b band) {
	height := lineHeight * p.size
	area := draw.Rect{Min: draw.Point{X: p.area.Min.X + p.size, Y: b.high - 2.7*p.size}}
	area.Max = draw.Point{X: p.area.Max.X - p.size, Y: area.Min.Y + height}
	if p.down {
		area = p.legendArea
	}
	at := area.Min
	entry := func(text string, font draw.Font, color draw.Token, indent float32) (symbol draw.Point, written bool) {
		hasNextRow := at.Y+2*height <= area.Max.Y+1
		if at.X+indent+paint.Width(font, p.size, text) > area.Max.X && hasNextRow {
			at = draw.Point{X: area.Min.X, Y: at.Y + height}
		}
		text = p.shortened(text, font, area.Max.X-at.X-indent)
		if strings.TrimSpace(text) == "" {
			return symbol, false
		}
		line := p.wrapped(text, font, p.area.Dx())
		p.write(line, draw.Box(at.X+indent, at.Y, line.size.X, height), p.style(font, color))
		symbol = at.Add(indent/2, height/2)
		at.X += indent + line.size.X + p.size
		return symbol, true
	}
	entry(plot.Title, draw.SansBold, draw.Text, 0)
	for _, series := range plot.Series {
		if symbol, written := entry(series.Name, draw.SansMedium, draw.Muted, 1.2*p.size); written {
			p.paintSymbol(series.Kind, symbol)
		}
	}
}
