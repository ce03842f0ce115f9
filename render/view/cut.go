package view

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// fault is a link that does not carry all that is sent.
type fault struct {
	a, b  trace.NodeID
	verb  string // of the command that made it so
	words string
	since trace.EventID
}

// links reports whether the link is that between two nodes.
func (f fault) links(a, b trace.NodeID) bool { return f.a == a && f.b == b || f.a == b && f.b == a }

// severed is what is said of a link that carries nothing.
const severed = "cut"

// faults returns the faulty links behind an event. Simulations alone have the commands that tell of them.
func faults(t *trace.Trace, behind trace.EventID) []fault {
	var all []fault
	for _, id := range t.Commands() {
		if id > behind {
			break
		}
		args := append(strings.Fields(t.Text(t.Events[id].Text)), "", "", "", "")
		f := fault{a: t.Lookup(args[1]), b: t.Lookup(args[2]), verb: strings.TrimPrefix(args[0], "un"), words: severed, since: id}
		switch f.verb {
		case "heal":
			all = nil
			continue
		case "isolate":
			for i := range t.Nodes() {
				if f.b = trace.NodeID(i + 1); f.b != f.a {
					all = append(all, f)
				}
			}
			continue
		case "split":
			all = append(all, splitLinks(t, f, args[1:])...)
			continue
		case "heal-link":
			all = slices.DeleteFunc(all, func(o fault) bool { return o.links(f.a, f.b) })
			continue
		case "cut":
			f.words = "cut from " + args[1] + " to " + args[2]
			if slices.ContainsFunc(all, func(o fault) bool { return o.verb == f.verb && o.links(f.a, f.b) && o.words != f.words }) {
				f.words = severed
			}
		case "delay":
			if f.words = "delays " + args[3]; strings.Trim(args[3], "0.mµus") == "" {
				args[0] = "undelay"
			}
		case "partition":
		case "clog":
			f.words = "clogged"
		case "drop":
			f.words = "loses " + args[3]
		default:
			continue
		}
		all = slices.DeleteFunc(all, func(o fault) bool { return o.verb == f.verb && o.links(f.a, f.b) })
		if f.verb == args[0] && args[3] != "0%" {
			all = append(all, f)
		}
	}
	return all
}

// cutOff returns since when a node has reached no master but itself, false if it reaches one.
func cutOff(t *trace.Trace, all []fault, node trace.NodeID) (since trace.Time, ok bool) {
	for i, other := range t.Nodes() {
		id := trace.NodeID(i + 1)
		if id == node || other.Kind != trace.Master {
			continue
		}
		cut := slices.IndexFunc(all, func(f fault) bool { return f.words == severed && f.links(node, id) })
		if cut < 0 {
			return 0, false
		}
		since, ok = max(since, t.Events[all[cut].since].At), true
	}
	return since, ok
}

// cuts marks the faulty links. Of a node that is cut off from everybody those to the masters are enough.
func (s *scene) cuts() {
	for _, f := range s.faults {
		from, ok := s.layout.place(f.a)
		to, known := s.layout.place(f.b)
		if !ok || !known || f.verb == "split" || f.verb == "isolate" && to.Kind != trace.Master {
			continue
		}
		v := moving{send: f.since, event: trace.Event{Node: f.a, Peer: f.b}, text: f.words, form: broken, left: 1, route: s.route(from, to, trace.Request)}
		v.way = s.ways[v.route]
		v.at, v.toward = v.way.at(v.way.length() / 2)
		s.moving = append(s.moving, v)
	}
}

// cut notes from when to when each master was cut off.
func (b *laneBuilder) cut(id trace.EventID, at trace.Time) {
	t := b.lanes.trace
	all := faults(t, id)
	for i := range b.lanes.rows {
		r := &b.lanes.rows[i]
		if r.node == 0 || t.Node(r.node).Kind != trace.Master {
			continue
		}
		_, off := cutOff(t, all, r.node)
		switch open := len(r.cuts) > 0 && r.cuts[len(r.cuts)-1][1] == t.End(); {
		case off && !open:
			r.cuts = append(r.cuts, [2]trace.Time{at, t.End()})
		case !off && open:
			r.cuts[len(r.cuts)-1][1] = at
		}
	}
}

// cuts says above a master's bar when it was cut off.
func (f *laneFrame) cuts(row int) {
	const least = 26 // the height that words above a bar need
	if f.model.lens() || f.pitch < least {
		return
	}
	for _, c := range f.rows[row].cuts {
		f.dimension(max(f.x(c[0]), f.left), min(f.x(c[1]), f.right), f.middle(row), "cut off "+elapsed(c[1]-c[0]))
	}
}

// gap draws the mark of a faulty link.
func (v *moving) gap(p *pen) {
	p.l.Circle(v.at, 11, draw.Style{Fill: draw.Solid(draw.Background)})
	p.cross(v.at, 5.5, 2.6, draw.Text)
}
