package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/paint"
)

// A server reports once a second. What it said last stays on the stage for one and a half, then fades within another.
const reportStays, reportFades = 1_500_000, 1_000_000

// reportRests is at which part of its way, near its server.
const reportRests = 0.25

// reports lets the last report of each server that the leading master acted on rest on its way, so that one sees who told
// what, and the registrations with any master. Taking a report in refreshes what the master keeps of the server; logs tell
// nothing of that.
func (s *scene) reports() {
	for i := range s.nodes[:s.masters] {
		leads := s.nodes[i].leads() && !s.nodes[i].stale
		for c := range query.Cells(s.trace, s.nodes[i].state, trace.Memory, vocab.Server) {
			if c.Source < 0 {
				continue
			}
			read := s.trace.Events[c.Source]
			n, left := s.member(read.Peer), float32(reportStays+reportFades+read.At-s.model.At)/reportFades
			if n == nil || read.Kind != trace.Receive || read.Cause < 0 || left <= 0 ||
				!leads && vocab.KindOf(s.trace, &s.trace.Events[read.Cause]) != vocab.Register {
				continue
			}
			if leads {
				n.told = read.Cause
			}
			cut := slices.ContainsFunc(s.faults, func(f query.LinkFault) bool { return f.Links(read.Node, read.Peer) })
			if s.layout.card.Y == cardHeight && !cut && s.fly(read.Cause, reportRests) { // smaller cards are many
				v := &s.moving[len(s.moving)-1]
				if v.left = min(left, 1); int(s.farthest[v.route]) != len(s.moving)-1 { // the next one is under way
					v.left = min(left, 0.5)
				}
			}
		}
	}
}

// rest draws a report that has arrived, or the mark of a link, moved along its way if words stand there.
func (v *moving) rest(p *paint.Pen) {
	for _, part := range []float32{0.15, 0.35, 0.45, 0.6} {
		if p.Free(v.area()) {
			break
		}
		v.at, _ = v.way.at(part * v.way.length())
	}
	if v.form == broken {
		v.gap(p)
		return
	}
	kudu.DrawReport(p, v.at, v.count, v.seen())
}

// seen is the opacity of a report.
func (v *moving) seen() float32 {
	if v.left > 0 {
		return v.left
	}
	return 1
}

// area is what the head of a message takes.
func (v *moving) area() draw.Rect {
	w, h := float32(heartbeatRadius), float32(heartbeatRadius)
	if v.form == sheet {
		w, h = kudu.ReportWidth/2-2, kudu.ReportHeight/2
	}
	return draw.Box(v.at.X-w, v.at.Y-h, 2*w, 2*h)
}
