package view

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

const delays, drops = "delays", "drops"

// cuts marks the faulty links. Of a node that is cut off from everybody those to the masters are enough.
func (s *scene) cuts() {
	for _, f := range s.faults {
		from, ok := s.layout.place(f.A)
		to, known := s.layout.place(f.B)
		crowded := f.Verb == vocab.Filter && s.layout.arrangement == band // in a row its mark would lie on a node
		if !ok || !known || crowded || s.cutInWords(f) ||
			f.Verb == vocab.Split || f.Verb == vocab.Isolate && to.Kind != trace.Master && to.Kind != trace.Member {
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

// cutInWords reports whether a cut is written at its two ends. Between a master in a row and a server its link would run through
// other nodes and their logs, and seem to be theirs.
func (s *scene) cutInWords(f query.LinkFault) bool {
	if layout := s.layout.plan; layout == nil || layout.Kind != plan.Rows || !f.Severed || f.A == 0 || f.B == 0 ||
		f.Verb == vocab.Split || f.Verb == vocab.Isolate {
		return false
	}
	a, b := s.trace.Node(f.A).Kind, s.trace.Node(f.B).Kind
	return a == trace.Master && b == trace.TabletServer || a == trace.TabletServer && b == trace.Master
}

// cutFrom names the other ends of a node's cuts that are written, "" for none.
func (n *node) cutFrom() string {
	s, whom := n.scene, map[bool]string{true: "master", false: "server"}[n.place.tabletServer()]
	var others []trace.NodeID
	for _, f := range s.faults {
		if other := f.A + f.B - n.place.Node; (f.A == n.place.Node || f.B == n.place.Node) && s.cutInWords(f) && !slices.Contains(others, other) {
			others = append(others, other)
		}
	}
	switch len(others) {
	case 0:
		return ""
	case 1:
		return s.name(others[0])
	}
	return trace.Counted(len(others), whom)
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
		first, _, more := strings.Cut(f.Value, ",")
		if more {
			first += " +" + strconv.Itoa(strings.Count(f.Value, ","))
		}
		return drops + " " + first
	case f.Verb == vocab.Delay:
		return delays + " " + f.Value
	case f.Verb == vocab.Drop:
		return "loses " + f.Value
	}
	return "clogged"
}
