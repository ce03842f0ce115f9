package view

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/paint"
)

// label is what the labels of a batch of messages have in common: it is written once.
type label struct {
	from trace.NodeID
	text string
	term uint32 // 0 for none
}

// mostMisses is how many labels of one rank may find no room before no more are tried: the stage is full.
const mostMisses = 16

// mostBesideDiagram is how many labels are written beside a diagram, from which more would draw the eye away.
const mostBesideDiagram = 2

// messageLabels names the messages where there is room; the same words from the same node are written once. Old terms
// come first, then what the selected node sends and is sent, then answers that refuse and what clients send and are sent;
// heartbeats give way.
func (s *scene) messageLabels(p *paint.Pen) {
	for i := range s.moving {
		v := &s.moving[i]
		if v.left > 0 {
			v.rest(p)
		}
		if v.form == sheet && p.Free(v.area()) {
			kudu.DrawReportCount(p, v.at, v.count, v.seen())
		}
		p.Take(v.area())
		v.rank = v.rankFor(s.model.Selected)
	}
	room := len(s.moving)
	if !s.layout.Diagram.Empty() {
		room = mostBesideDiagram
	}
	for rank := range ranks {
		misses := 0
		for i := range s.moving {
			v := &s.moving[i]
			if v.rank != rank || room == 0 {
				continue
			}
			l, ok := v.label()
			if !ok || s.written[l] {
				continue
			}
			named := l
			if !v.lane {
				named.text = s.withTabletNames(l.text)
			}
			if s.written[l] = v.placeLabel(p, named); s.written[l] {
				room--
				continue
			}
			if misses++; misses == mostMisses {
				break
			}
		}
	}
}

// ranks is how many ranks there are.
const ranks = 5

// rankFor returns how early a message is named, 0 being first, when a node is selected.
func (v *moving) rankFor(selected trace.NodeID) int {
	switch {
	case v.stale:
		return 0
	case selected != 0 && v.form != dot && (v.event.Node == selected || v.event.Peer == selected):
		return 1
	case v.form == refusal || v.lane:
		return 2
	case v.form == dot || v.form == sheet && v.count == 0:
		return 4
	}
	return 3
}

// label returns what is to be said of a message, false for nothing.
func (v *moving) label() (label, bool) {
	text := "heartbeat"
	if v.form != dot || v.text != "" && len(v.text) <= 12 {
		text = paint.Clip(v.text, 24)
	}
	if text == "" || v.form == answer && strings.EqualFold(text, "ok") || v.left > 0 && v.left < 1 {
		return label{}, false // that an answer is positive can be seen, and what fades is not new
	}
	l := label{from: v.event.Node, text: text, term: v.event.Term}
	if v.form == sheet && v.count == 0 {
		l.text = "report 0 tablets"
	}
	if v.left > 0 || v.form == sheet && v.count == 0 { // of all that say the same one is enough
		l.from = 0
	}
	if v.lane {
		l.term = 0
	}
	return l, true
}

// words appends a label's words.
func (v *moving) words(words []paint.Word, l label) []paint.Word {
	w := paint.Say(draw.SansMedium, draw.Text, l.text)
	switch {
	case v.form == arrow:
		w.Font = draw.MonoMedium
	case v.lane:
		w.Font = draw.SansSemi
	}
	w.Gap = paint.TagGap
	if l.term == 0 {
		return append(words, w)
	}
	return append(words, w, paint.NumberTag(l.term, v.event.Group))
}

// placeLabel tries places around the head, those of a client's message around the middle of its way.
func (v *moving) placeLabel(p *paint.Pen, l label) bool {
	var wordRoom [2]paint.Word
	var spotRoom [20]draw.Point
	words := v.words(wordRoom[:0], l)
	span := paint.LineWidth(words)
	spots := v.spots(spotRoom[:0], span)
	best, found := draw.Point{}, false
	for _, at := range spots {
		at = draw.Point{X: paint.Round(at.X), Y: paint.Round(at.Y)}
		area := draw.Box(at.X-4, at.Y, span+8, paint.LineHeight)
		if !p.Free(area) {
			continue
		}
		crossed := p.Crossed(area)
		if !crossed || !found { // at worst on a line
			best, found = at, true
		}
		if !crossed {
			break
		}
	}
	if found {
		p.Label(best.X, best.Y, words)
	}
	return found
}

// spots appends where the upper left corner of a message's label may stand, the best first.
func (v *moving) spots(out []draw.Point, span float32) []draw.Point {
	d := paint.Direction(v.way[0], end(v.way))
	anchor := v.at
	tops := []float32{-30, 12, -48, 30}
	if v.lane {
		const reach = 80 // from the head
		anchor, _ = v.way.at(max(v.gone-reach, min(v.way.length()/2, v.gone+reach)))
		tops = []float32{-24, -42}
		if v.form == answer || v.form == refusal {
			tops = []float32{10, 28, -30}
		}
	}
	if v.lane && paint.Abs(d.Y) > 0.8 { // outside of the two lanes
		side := float32(-14) - span
		if v.form == answer || v.form == refusal {
			side = 14
		}
		return append(out, anchor.Add(side, -paint.LineHeight/2), anchor.Add(side, -paint.LineHeight*1.5), anchor.Add(side, paint.LineHeight/2))
	}
	shifts := []float32{-0.5, -0.75, -0.25, -1, 0}
	if paint.Abs(d.Y) > 0.4 { // beside a steep way
		shifts = []float32{-1.1, 0.1, -1.3, 0.3}
	}
	for _, top := range tops {
		for _, shift := range shifts {
			out = append(out, anchor.Add(shift*span, top))
		}
	}
	return out
}
