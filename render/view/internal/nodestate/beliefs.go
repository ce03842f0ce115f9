package nodestate

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// chipLine is a heading and its chips, with the things that they stand for.
type chipLine struct {
	heading string
	chips   []widget.Chip
	whole   query.Subject
	each    []query.Subject // of the first chips
}

func linesHigh(width float32, lines []chipLine) float32 {
	high := float32(-4) // no gap follows the last
	for _, l := range lines {
		high += widget.FlowHigh(width, l.heading, l.chips)
	}
	return high
}

// leastNeeded returns the line that gives way first: the last one that has no subject and tells of nothing wrong.
func (p *Panels) leastNeeded(lines []chipLine) int {
	need := func(l chipLine) int {
		isSubject := p.About(l.whole) || slices.ContainsFunc(l.each, p.About)
		alarms := slices.ContainsFunc(l.chips, func(c widget.Chip) bool { return c.Ink == draw.AlarmGlyph })
		return 2*count(isSubject) + count(alarms || l.whole.Kind == query.InboxSubject)
	}
	least := 0
	for i, l := range lines {
		if need(l) <= need(lines[least]) {
			least = i
		}
	}
	return least
}

// drawLines sets lines of chips in the middle of an area, as many as have room.
func (p *Panels) drawLines(area draw.Rect, lines ...chipLine) {
	for len(lines) > 1 && linesHigh(area.Dx(), lines) > area.Dy() {
		i := p.leastNeeded(lines)
		lines = slices.Delete(lines, i, i+1)
	}
	area = middle(area, linesHigh(area.Dx(), lines))
	for _, l := range lines {
		boxes, bottom := widget.Flow(p.Pen, area, l.heading, l.chips)
		for i, box := range boxes[:min(len(boxes), len(l.each))] {
			p.Drew(l.each[i], box)
		}
		for _, box := range boxes {
			p.Drew(l.whole, paint.Union(box, draw.Box(area.Min.X, area.Min.Y, 1, widget.ChipHigh)))
		}
		area.Min.Y = bottom
	}
}

// drawBeliefs writes at each node what it holds to be true. The leader and the voters are left out while it is right about them,
// unless the stop is about this node. An inbox takes their room.
func (p *Panels) drawBeliefs() {
	headings := map[query.Topic]string{query.TheLeader: "Its leader", query.TheVoters: "Its voters", query.LiveServers: "Live servers",
		query.TablesInMemory: "In its memory", query.TablesOnDisk: "On its disk", query.TheValues: "Its values"}
	for _, s := range p.members() {
		beliefs := slices.DeleteFunc(p.Beliefs(s.Node, p.Main, p.Now), func(b query.Belief) bool {
			right := len(b.Wrong)+len(b.Missing) == 0
			return headings[b.Topic] == "" || b.AboutNodes() && (p.Focus.Inbox || right && (b.Topic == query.TheVoters || !p.focused(s.Node)))
		})
		slices.SortStableFunc(beliefs, func(a, b query.Belief) int { return int(b.Topic) - int(a.Topic) }) // tables first, if not all have room
		var lines []chipLine
		for _, b := range beliefs {
			l, family := chipLine{heading: headings[b.Topic], chips: widget.Belief(b), whole: shelf(s.Node, trace.Memory)}, vocab.Table
			if b.Topic == query.TablesInMemory && p.Focus.Inbox && s.Panel.Dx() < 300 {
				l.heading = "Memory"
			}
			if b.Topic == query.TablesOnDisk {
				l.whole.Shelf = trace.Disk
			} else if b.Topic == query.LiveServers {
				family = vocab.Server
			}
			for _, name := range slices.Concat(b.Held, b.Missing) {
				if b.Topic == query.TheLeader || b.Topic == query.TheVoters || b.Topic == query.TheValues { // no cell has that name
					break
				}
				l.each = append(l.each, cell(s.Node, l.whole.Shelf, family.Key(name)))
			}
			lines = append(lines, l)
		}
		if process, _ := p.Process(s.Node); process == trace.Crashed {
			lines = []chipLine{{heading: "Its memory is gone."}}
		}
		p.drawLines(s.Panel, append(lines, p.inbox(s.Node, s.Panel.Dx())...)...)
	}
}

// inbox returns what a node has read since its pause, numbered, and what still waits.
func (p *Panels) inbox(n trace.NodeID, room float32) (lines []chipLine) {
	if !p.Focus.Inbox || len(p.Nodes) == 0 || n != p.Nodes[0] {
		return nil
	}
	in, paused := p.State.Inbox(n)
	if !paused {
		return nil
	}
	t, whole := p.Trace(), query.Subject{Kind: query.InboxSubject, Node: n}
	add := func(l *chipLine, send trace.EventID, c widget.Chip) {
		l.chips = append(l.chips, c)
		l.each = append(l.each, query.Subject{Kind: query.MessageSubject, Node: t.Events[send].Node, Event: send})
	}
	words := func(send trace.EventID) string {
		text := paint.Clip(vocab.WithoutVerb(t.Text(t.Events[send].Text)), 16)
		if room > 300 {
			return p.name(t.Events[send].Node) + ": " + text
		}
		return text
	}
	read, waiting, most := chipLine{heading: "Has read", whole: whole}, chipLine{heading: "Unread", whole: whole}, 1+count(room > 400)
	for i := max(0, len(in.Read)-most); i < len(in.Read); i++ {
		add(&read, in.Read[i], widget.Filled(words(in.Read[i])))
	}
	for _, send := range in.Waiting[:min(len(in.Waiting), most)] {
		add(&waiting, send, widget.Dashed(words(send), draw.Text, draw.Text))
	}
	if in.Handshakes > 0 && len(in.Read)+len(in.Waiting) == 0 {
		waiting.chips = []widget.Chip{widget.Dashed("attempts to connect", draw.Hair, draw.Muted)}
	} else if len(in.Read)+len(in.Waiting) == 0 {
		waiting.chips = []widget.Chip{{Text: "nothing", Ink: draw.Muted}}
	}
	return slices.DeleteFunc([]chipLine{read, waiting}, func(l chipLine) bool { return l.chips == nil })
}
