package nodestate

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/depict"
)

// chipLine is a heading followed by small labels (chips). A stop that points at the subject in the field whole
// highlights the entire line.
type chipLine struct {
	heading string
	chips   []part.Value
	whole   query.Subject
	// each has the subjects that the chips represent, in order. It may be shorter than chips.
	each []query.Subject
}

func linesHigh(width float32, lines []chipLine) float32 {
	high := float32(-4) // Subtract the gap after the last line.
	for _, l := range lines {
		high += part.FlowHeight(width, l.heading, l.chips)
	}
	return high
}

// leastNeeded returns the index of the line to drop first if the lines do not fit. Lines that the stop points at are
// kept longest, then inboxes and lines that show a problem. Among equals, the last line is dropped.
func (p *Painter) leastNeeded(lines []chipLine) int {
	need := func(l chipLine) int {
		isSubject := p.About(l.whole) || slices.ContainsFunc(l.each, p.About)
		alarms := slices.ContainsFunc(l.chips, func(c part.Value) bool { return c.Tone == part.Alarm })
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

// drawLines draws lines of chips, centred vertically in area. It drops the least important lines until the rest fit.
func (p *Painter) drawLines(area draw.Rect, lines ...chipLine) {
	for len(lines) > 1 && linesHigh(area.Dx(), lines) > area.Dy() {
		i := p.leastNeeded(lines)
		lines = slices.Delete(lines, i, i+1)
	}
	area = middle(area, linesHigh(area.Dx(), lines))
	for _, l := range lines {
		shapes, bottom := p.Pen.Flow(area, l.heading, l.chips)
		for i, shape := range shapes[:min(len(shapes), len(l.each))] {
			p.Drew(l.each[i], shape)
		}
		for _, shape := range shapes {
			p.DrewIn(l.whole, paint.Union(shape.Box, draw.Box(area.Min.X, area.Min.Y, 1, part.ValueHeight)))
		}
		area.Min.Y = bottom
	}
}

// drawBeliefs draws each member's beliefs beside it. Whom it believes to be the voters is shown only if that is wrong.
// Whom it believes to be the leader is shown if that is wrong or the member is in focus. While an inbox is shown, both
// of these are left out.
func (p *Painter) drawBeliefs() {
	headings := map[query.Topic]string{
		query.TheLeader: "Its leader", query.TheVoters: "Its voters", query.LiveServers: "Live servers",
		query.TablesInMemory: "In its memory", query.TablesOnDisk: "On its disk", query.TheValues: "Its values",
	}
	for _, s := range p.members() {
		beliefs := slices.DeleteFunc(p.Beliefs(s.Node, p.Main, p.Now), func(b query.Belief) bool {
			right := len(b.Wrong)+len(b.Missing) == 0
			unremarkable := right && (b.Topic == query.TheVoters || !p.focused(s.Node))
			return headings[b.Topic] == "" || b.AboutNodes() && (p.Focus.Inbox || unremarkable)
		})
		// Reverse the order of the topics, so that the tables are kept if not all lines fit.
		sorting.SortStableFunc(beliefs, func(a, b query.Belief) int { return int(b.Topic) - int(a.Topic) })
		var lines []chipLine
		for _, b := range beliefs {
			l := chipLine{heading: headings[b.Topic], chips: depict.Belief(b), whole: shelf(s.Node, trace.Memory)}
			family := vocab.Table
			if b.Topic == query.TablesInMemory && p.Focus.Inbox && s.Panel.Dx() < 300 {
				l.heading = "Memory"
			}
			if b.Topic == query.TablesOnDisk {
				l.whole.Shelf = trace.Disk
			} else if b.Topic == query.LiveServers {
				family = vocab.Server
			}
			for _, name := range slices.Concat(b.Held, b.Missing) {
				// A stop cannot point at a single item of these beliefs, so their chips get no subjects.
				if b.Topic == query.TheLeader || b.Topic == query.TheVoters || b.Topic == query.TheValues {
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

// inbox returns up to two lines for the focused node after a pause: the latest messages that it has read, and the next
// ones that are waiting. It returns nil unless the focus asks for the inbox.
func (p *Painter) inbox(n trace.NodeID, room float32) (lines []chipLine) {
	if !p.Focus.Inbox || len(p.Nodes) == 0 || n != p.Nodes[0] {
		return nil
	}
	in, paused := p.State.Inbox(n)
	if !paused {
		return nil
	}
	t, whole := p.Trace(), query.Subject{Kind: query.InboxSubject, Node: n}
	add := func(l *chipLine, send trace.EventID, c part.Value) {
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
	read, waiting := chipLine{heading: "Has read", whole: whole}, chipLine{heading: "Unread", whole: whole}
	most := 1 + count(room > 400)
	for i := max(0, len(in.Read)-most); i < len(in.Read); i++ {
		add(&read, in.Read[i], part.Kept(words(in.Read[i])))
	}
	for _, send := range in.Waiting[:min(len(in.Waiting), most)] {
		add(&waiting, send, part.Value{Words: words(send), State: part.Pending})
	}
	if in.Handshakes > 0 && len(in.Read)+len(in.Waiting) == 0 {
		waiting.chips = []part.Value{part.Missing("attempts to connect", part.Plain)}
	} else if len(in.Read)+len(in.Waiting) == 0 {
		waiting.chips = []part.Value{part.Note("nothing")}
	}
	return slices.DeleteFunc([]chipLine{read, waiting}, func(l chipLine) bool { return l.chips == nil })
}
