package view

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

const delays = "delays"

// cuts marks the faulty links. Of a node that is cut off from everybody those to the masters are enough.
func (s *scene) cuts() {
	for _, f := range s.faults {
		from, ok := s.layout.place(f.A)
		to, known := s.layout.place(f.B)
		crowded := f.Verb == vocab.Filter && s.layout.arrangement == band // in a row its mark would lie on a node
		if !ok || !known || crowded || f.Verb == vocab.Split || f.Verb == vocab.Isolate && to.Kind != trace.Master && to.Kind != trace.Member {
			continue
		}
		v := moving{send: f.Since, event: trace.Event{Node: f.A, Peer: f.B}, text: s.faultWords(f), form: broken, left: 1, route: s.route(from, to, trace.Request)}
		v.way = s.ways[v.route]
		if v.at, v.toward = v.way.at(v.way.length() / 2); f.Verb == vocab.Filter { // where the messages are discarded
			v.at, v.toward = v.way.at(v.way.length() * 0.8)
		}
		s.moving = append(s.moving, v)
	}
}

// gap draws the mark of a faulty link.
func (v *moving) gap(p *paint.Pen) {
	p.Marks.Add(legend.FaultyLink)
	p.List.Circle(v.at, 11, draw.Style{Fill: draw.Solid(draw.Background)})
	p.Cross(v.at, 5.5, 2.6, draw.Text)
}

// faultWords says what is wrong with a link.
func (s *scene) faultWords(f query.LinkFault) string {
	switch {
	case f.Severed:
		return "cut"
	case f.Verb == vocab.Cut:
		return "cut from " + s.name(f.A) + " to " + s.name(f.B)
	case f.Verb == vocab.Filter:
		first, _, _ := strings.Cut(f.Value, ",")
		return "drops " + first + ifAny(first != f.Value, " +"+strconv.Itoa(strings.Count(f.Value, ",")))
	case f.Verb == vocab.Delay:
		return delays + " " + f.Value
	case f.Verb == vocab.Drop:
		return "loses " + f.Value
	}
	return "clogged"
}
