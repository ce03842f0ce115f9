package view

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/remark"
)

// words draws all words of a node into the rooms that the layout gives it.
func (n *node) words(p *paint.Pen) {
	switch {
	case n.place.tabletServer(): // its card has them
		return
	case n.strange():
		n.heard(p)
		return
	case n.scene.layout.arrangement == band:
		n.wordsInBand(p)
		return
	case n.place.Words == Silent || n.scene.layout.Phone && n.scene.masters > 3: // the table has the words
		return
	}
	n.shelves(p)
	n.takeDart(p)
	says, waits := n.detailedRemarks(p)
	voice, door := n.scene.layout.rooms(n.place, says[0].Bubble != "")
	for _, r := range slices.Concat(n.set(p, voice, says), n.set(p, door, waits)) { // alone it may find room
		if r.Chip { // its first word will do: the nodes show their terms
			r.Words = r.Words[:1]
		}
		n.set(p, slices.Concat(voice, door), []remark.Remark{r})
	}
}

// takeDart keeps words off the dart that points to a follower's leader.
func (n *node) takeDart(p *paint.Pen) {
	const distance, half = 12, 5
	leader, _ := n.believed()
	if to, ok := n.scene.layout.place(leader); ok && leader != n.place.Node && n.process != trace.Crashed {
		d := paint.Direction(n.place.At, to.At)
		at := n.place.At.Add(d.X*(n.place.Radius+distance), d.Y*(n.place.Radius+distance))
		p.Take(draw.Box(at.X-half, at.Y-half, 2*half, 2*half))
	}
}

// set puts remarks into the first room that holds them whole, else into the one that holds most, and returns those left out.
func (n *node) set(p *paint.Pen, rooms []draw.Rect, all []remark.Remark) (rest []remark.Remark) {
	best, least := draw.Rect{}, float32(math.MaxFloat32)
	for i := 0; i < len(rooms) && len(all) > 0 && least > 0; i++ {
		room := vacant(p, rooms[i], n.place)
		if loss := remark.Loss(room, all); loss < least {
			best, least = room, loss
		}
	}
	return remark.SetNear(p, best, n.place.At, all)
}

// detailedRemarks returns what a node says, and what stands apart from that: its pile and its state. Of one that says nothing, the
// state takes the place.
func (n *node) detailedRemarks(p *paint.Pen) (says, waits []remark.Remark) {
	state := n.stateRemark()
	if len(n.pile) > 0 {
		pile := remark.Figure{Size: draw.Point{X: n.sliverWidth(), Y: n.pileHeight()}, Draw: func(box draw.Rect) { n.slivers(p, box.Min.X, box.Max.Y) }}
		waits = []remark.Remark{{Figure: &pile}, n.pileRemark(state.Words != nil)}
	}
	belief := n.belief()
	if belief == "" {
		return []remark.Remark{state}, waits
	}
	if says = []remark.Remark{{Bubble: belief, Backed: true}}; n.stale {
		less := paint.Say(draw.SansSemi, draw.Text, "<")
		less.Gap = paint.TagGap
		stale := less
		stale.Text = "STALE"
		says = append(says, remark.Remark{Words: []paint.Word{stale, paint.TermTag(n.term), less, paint.TermTag(n.later)}, Chip: true})
	}
	return says, append(waits, state)
}

// stateRemark is the one thing that matters most of a node's process, its machine and what it counts. It has no words for nothing.
func (n *node) stateRemark() remark.Remark {
	r := remark.Remark{Words: n.life(), Backed: true}
	if r.Words != nil {
		if time := strings.IndexAny(r.Words[0].Text, "0123456789"); time > 0 {
			r.Shorter = []string{r.Words[0].Text[:time-1]}
		}
	} else if r.Words = n.machine.Words(); r.Words == nil {
		r.Words = n.tallyWords()
	}
	return r
}

// life says since when a node has been paused or dead, nil if it runs.
func (n *node) life() []paint.Word {
	paused, crashed, when := "Paused", "Crashed", " now"
	if n.perhaps {
		paused = "Perhaps paused"
	}
	if n.machine.Clock.Stopped {
		paused = "Suspended"
	}
	if n.ended {
		crashed = "Shut down"
	} else if n.powerCut {
		crashed = "Power cut"
	}
	if span := n.scene.now() - n.since; n.scene.layout.plan != nil && span < 1e6 { // to a learner milliseconds say nothing
		when = ""
	} else if span > 0 {
		paused, when = paused+" "+paint.Elapsed(span), " "+paint.Elapsed(span)+" ago"
	}
	if crashed += when; n.guessed && !n.ended && !n.perhaps {
		paused, crashed = paused+", inferred", crashed+", inferred"
	}
	since, cut := query.CutOff(n.scene.trace, n.scene.faults, n.place.Node)
	switch {
	case !n.born:
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, n.unborn())}
	case n.process == trace.Paused:
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, paused)}
	case n.process == trace.Crashed:
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, crashed)}
	case cut && slices.ContainsFunc(n.scene.faults, n.scene.isInferred):
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, "Cut off, inferred")}
	case cut && n.scene.layout.plan != nil && n.scene.now()-since < 1e6:
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, "Cut off")}
	case cut:
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, "Cut off "+paint.Elapsed(n.scene.now()-since))}
	}
	return nil
}

// pileRemark counts the unread messages and, where there is room, names the one with the highest term.
func (n *node) pileRemark(brief bool) remark.Remark {
	count, top := strconv.Itoa(len(n.pile)), trace.Event{}
	for _, id := range n.pile {
		if e := n.scene.trace.Events[id]; e.Term > top.Term {
			top = e
		}
	}
	w := paint.Say(draw.SansMedium, draw.Muted, count+" unread")
	if n.process == trace.Paused {
		w.Text, brief = count+" waiting", true
	}
	if brief || top.Term == 0 || n.scene.layout.Phone || n.scene.layout.row() {
		return remark.Remark{Words: []paint.Word{w}, Shorter: []string{count}, Backed: true}
	}
	text := vocab.WithoutVerb(n.scene.trace.Text(top.Text))
	if text == "" || top.Kind == trace.Heartbeat {
		text = top.Kind.String()
	}
	if w.Gap = paint.TagGap; len(text) <= 12 {
		w.Text += ": " + text
	}
	return remark.Remark{Words: []paint.Word{w, paint.NumberTag(top.Term, top.Group)}, Backed: true}
}

// slivers draws the pile with its lower edge at a height.
func (n *node) slivers(p *paint.Pen, left, bottom float32) {
	p.Marks.Add(legend.Unread)
	shown := n.pile[:n.shown()]
	wide := n.sliverWidth()
	top := bottom - float32(len(shown))*(sliverHeight+sliverGap) + sliverGap
	p.Take(draw.Box(left, top, wide, bottom-top))
	for i, id := range shown {
		e := n.scene.trace.Events[id]
		s := draw.Style{Fill: draw.Solid(draw.Muted), Stroke: draw.Solid(draw.NodeLine), Width: 1}
		if e.Term != 0 {
			s.Fill = draw.Solid(draw.Term(e.Term))
		}
		box := draw.Box(left, top+float32(i)*(sliverHeight+sliverGap), wide, sliverHeight)
		p.List.Rect(box, 1, s)
		n.scene.queued = append(n.scene.queued, queued{id, box})
	}
}

// shown is how many messages of a pile are drawn.
func (n *node) shown() int {
	if n.scene.layout.Phone {
		return min(len(n.pile), 3)
	}
	return min(len(n.pile), sliversMost)
}

func (n *node) sliverWidth() float32 {
	if n.scene.layout.Phone {
		return 18
	}
	return sliverWidth
}

func (n *node) pileHeight() float32 {
	count := float32(n.shown())
	return count*(sliverHeight+sliverGap) - sliverGap
}
