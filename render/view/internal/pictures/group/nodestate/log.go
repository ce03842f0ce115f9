package nodestate

import (
	"math"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/legend"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
	"tabletop/render/view/internal/pictures/shared/depict"
)

func (p *Painter) drawLogs() {
	group, spots := p.Main, slices.Clone(p.Plan.Spots[:len(p.Plan.Members)])
	if len(spots) == 0 || spots[0].Panel.Empty() {
		return
	}
	room, logs := draw.Point{X: spots[0].Panel.Dx(), Y: spots[0].Panel.Dy()}, make([]query.Log, len(spots))
	for i, s := range spots {
		room.Y = min(room.Y, s.Panel.Dy())
		if p.HasLog(s.Node) && !p.Roll.HasLeft(s.Node) {
			logs[i] = p.Log(s.Node, group)
		}
	}
	if p.showsApplied(room.Y) {
		room.Y -= rowHigh
		for i := range spots {
			spots[i].Panel.Max.Y -= rowHigh
			p.drawApplied(spots[i].Node, draw.Box(spots[i].Panel.Min.X, spots[i].Panel.Max.Y, room.X, part.ValueHeight))
		}
	}
	for _, log := range logs {
		p.committed = max(p.committed, log.Commit)
	}
	if leader, _ := p.Frame.State.Leader(group); leader != 0 {
		p.leaderCompacted = p.Log(leader, group).Compacted
	}
	p.termsInside = room.Y < twoLineEntry
	columns := p.fitting(p.columnsOf(logs, room.X), logs, room)
	p.markIndexes(spots, columns)
	for i, s := range spots {
		p.drawLog(s, logs[i], columns)
	}
}

// HasLog is false for a tablet server that has no data of the tablet, even if it had some before.
func (p *Painter) HasLog(n trace.NodeID) bool { return p.withoutReplica(n) == nil }

// withoutReplica returns the words that stand in place of the state of a server without a replica, and otherwise nil.
func (p *Painter) withoutReplica(n trace.NodeID) []string {
	if p.Trace().Node(n).Kind != trace.TabletServer {
		return nil
	}
	switch p.Frame.AttendanceOfReplica(n) {
	case viewmodel.Copying:
		return []string{"it is getting a copy of the tablet", "it gets a copy"}
	case viewmodel.NoReplica:
		return []string{"it has no replica of the tablet", "it has no replica"}
	}
	return nil
}

func (p *Painter) named(e query.Entry) query.Entry {
	if p.termsInside {
		return depict.WithTerm(e)
	}
	return e
}

// dropped returns the entries, from the given index on, that a node truncated from its log within the last ten seconds.
func (p *Painter) dropped(n trace.NodeID, log query.Log, from uint64) []query.Entry {
	const stays = 10_000_000
	if log.Truncated.To == 0 || p.Now-p.Trace().TimeOf(log.Truncated.Event) >= stays {
		return nil
	}
	entries := p.LogAt(log.Truncated.Event-1, n, p.Main).Entries(max(from, log.Truncated.From))
	for i := range entries {
		// A faulty Raft implementation can truncate a committed entry. Mark it as uncommitted here, or the other
		// members would be drawn as missing a committed entry.
		entries[i].Committed = false
	}
	return entries
}

// markIndexes draws a halo in every member's log at each index that the stop points at. A single one around all logs
// would cross the text between them.
func (p *Painter) markIndexes(spots []grouplayout.Spot, columns []column) {
	for _, c := range columns {
		index := query.Subject{Kind: query.IndexSubject, Index: c.first}
		if c.isRange || !p.About(index) {
			continue
		}
		var all draw.Rect
		for _, s := range spots {
			all = paint.Union(all, slotOf(s, c, columns))
			if p.AtStop {
				p.Pen.Emphasize(part.Region(slotOf(s, c, columns)))
			}
		}
		p.Drew(index, part.Shape{Box: all, Loud: true})
	}
}

func (p *Painter) drawLog(s grouplayout.Spot, log query.Log, columns []column) {
	line := middle(s.Panel, lowEntry)
	line.Max.Y = line.Min.Y + lowEntry
	switch _, started := p.Process(s.Node); {
	case !p.HasLog(s.Node):
		p.write(line, part.Label(part.Quiet), p.withoutReplica(s.Node)...)
		return
	case p.Roll.HasLeft(s.Node):
		p.write(line, part.Label(part.Quiet), "its old log is not used any more", "old log unused")
		p.DrewIn(shelf(s.Node, trace.Disk), line)
		return
	case !log.Known && p.Trace().Header.OfCalls():
		p.write(line, part.Label(part.Quiet), "no call shows an entry yet", "no entry seen")
		return
	case !log.Known:
		p.write(line, part.Label(part.Quiet), "its log file names no entries", "entries not logged")
		return
	case len(columns) == 0 || !started && p.Frame.Node(s.Node).Certainty == viewmodel.Known && log.Last == 0:
		p.write(line, part.Label(part.Quiet), "its log is empty")
		p.DrewIn(shelf(s.Node, trace.Disk), line)
		return
	}
	from := columns[max(0, slices.IndexFunc(columns, func(c column) bool { return !c.isRange }))].first
	entries, dropped := log.Entries(from), p.dropped(s.Node, log, from)
	defer p.drawCommitBar(s, log, columns) // In a low row the entries would cover it.
	p.drawBlocks(s, log, columns)
	const droppedGap, droppedWidth = 16, 140
	last := slotOf(s, columns[len(columns)-1], columns)
	behindLog := draw.Box(last.Max.X+2*droppedGap, last.Min.Y, droppedWidth, last.Dy())
	for _, c := range columns {
		box := slotOf(s, c, columns)
		if c.isRange {
			continue
		}
		nameAt := draw.Point{X: paint.Centre(box).X, Y: box.Max.Y - max(lowEntry, box.Dy()/2+2)/2}
		p.AddSlot(canvas.Slot{Node: s.Node, Kind: canvas.EntrySlot, Index: c.first}, nameAt)
		isHere := func(e query.Entry) bool { return e.Index == c.first }
		held, gone := slices.IndexFunc(entries, isHere), slices.IndexFunc(dropped, isHere)
		switch {
		case c.first <= log.Compacted:
			continue
		case held >= 0 && gone >= 0 && len(dropped) == 1 && behindLog.Max.X < s.Panel.Max.X-droppedGap:
			p.drawDropped(s.Node, behindLog, dropped[gone])
			p.Pen.Take(behindLog)
			p.drawEntry(s.Node, box, entries[held], c)
		case held >= 0 && gone >= 0 && !p.termsInside:
			// The dropped entry and its replacement share the slot, with the dropped one on top.
			upper, lower := splitSlot(box, s.Panel, columns)
			p.drawDropped(s.Node, upper, dropped[gone])
			p.drawEntry(s.Node, lower, entries[held], c)
			box = paint.Union(upper, lower)
		case held >= 0:
			p.drawEntry(s.Node, box, entries[held], c)
		case gone >= 0:
			p.drawDropped(s.Node, box, dropped[gone])
		case c.first <= log.Last:
			p.Pen.Value(box, unseen(indexRange(c.first, c.last)))
		case c.committed != nil:
			// Every follower briefly lacks each new entry, so only a leader's missing entry gets the alarm colour.
			tone := part.Plain
			if p.leadsIn(s.Node, p.Main) {
				tone = part.Alarm
			}
			p.drawValue(box, depict.Lacked(*c.committed, tone), entry(s.Node, *c.committed))
		default:
			continue
		}
		p.Pen.Take(box)
		p.DrewIn(shelf(s.Node, trace.Disk), box)
	}
}

// blockOf returns what a log has in a column, where that is not drawn as single entries: compacted entries, entries that
// have no room, or the committed ones that it lacks. It reports false if there is none of these.
func (p *Painter) blockOf(log query.Log, c column) (part.Value, bool) {
	labelled := func(label, indexes string, state part.State) part.Value {
		block := part.Value{Above: label, Words: indexes, Short: "…", Tone: part.Quiet, State: state, Tight: true}
		if p.termsInside {
			block.Above, block.Words, block.Short = "", label+" "+indexes, indexes
		}
		return block
	}
	switch {
	case c.last <= log.Compacted && log.Compacted == log.Restored:
		block := labelled("snapshot", indexRange(c.first, c.last), part.Held)
		block.Tone = part.Accent // It has the colour of the message that brought it.
		return block, true
	case c.last <= log.Compacted:
		return labelled("compacted", indexRange(c.first, c.last), part.Held), true
	case !c.isRange || !log.Known:
	case c.first <= log.Last:
		return keptBlock(log, c.first, min(c.last, log.Last)), true
	case c.first <= p.committed:
		return labelled("lacks", indexRange(c.first, min(c.last, p.committed)), part.Absent), true
	}
	return part.Value{}, false
}

// drawBlocks draws the blocks of a log. Neighbours that say the same become one block, with their whole range.
func (p *Painter) drawBlocks(s grouplayout.Spot, log query.Log, columns []column) {
	for i := 0; i < len(columns); i++ {
		whole, box := columns[i], slotOf(s, columns[i], columns)
		continues := func(next column) bool {
			isCompacted, isLacked := whole.last <= log.Compacted, whole.first > log.Last
			isAlike := next.isRange && whole.isRange && isLacked == (next.first > log.Last) &&
				(!isLacked || whole.last != p.leaderCompacted)
			return next.box.Min.Y == whole.box.Min.Y && (next.last <= log.Compacted || !isCompacted && isAlike)
		}
		for ; i+1 < len(columns) && continues(columns[i+1]); i++ {
			whole.last, box = columns[i+1].last, paint.Union(box, slotOf(s, columns[i+1], columns))
		}
		if block, isDrawn := p.blockOf(log, whole); isDrawn {
			if _, isStuck := p.Frame.Behind(s.Node); isStuck && block.State == part.Absent && whole.last <= p.leaderCompacted {
				block.Tone, block.Words, block.Short = part.Alarm, block.Words+": too far behind", indexRange(whole.first, whole.last)
			}
			p.markIndexesIn(p.Pen.Value(box, block), whole)
			p.DrewIn(shelf(s.Node, trace.Disk), box)
		}
	}
}

// markIndexesIn marks a block if the stop points at one of its indexes.
func (p *Painter) markIndexesIn(block part.Shape, indexes column) {
	for _, s := range p.Subjects {
		if indexes.isRange && s.Kind == query.IndexSubject && indexes.first <= s.Index && s.Index <= indexes.last {
			if p.AtStop {
				p.Pen.Emphasize(block)
			}
			p.Drew(s, part.Shape{Box: block.Box, Loud: true})
		}
	}
}

// drawCommitBar underlines the entries that a member knows to be committed, with one bar for each line of its log.
func (p *Painter) drawCommitBar(s grouplayout.Spot, log query.Log, columns []column) {
	var bar draw.Rect
	for _, c := range columns {
		if c.first > log.Last || min(c.last, log.Last) > max(log.Commit, log.Compacted) {
			break
		}
		slot := slotOf(s, c, columns)
		slot.Max.Y = min(slot.Max.Y, s.Band.Max.Y-part.CommitBarHeight) // In a low row the bar touches its entries.
		if !bar.Empty() && slot.Min.Y != bar.Min.Y {
			p.Pen.CommitBar(bar)
			bar = draw.Rect{}
		}
		bar = paint.Union(bar, slot)
	}
	if !bar.Empty() {
		p.Pen.CommitBar(bar)
	}
}

// unseen returns the place of entries that are not drawn one by one.
func unseen(words string) part.Value {
	return part.Value{Words: words, Short: "…", Tone: part.Quiet, State: part.Held, Tight: true}
}

// keptBlock returns the place of entries that a log has, but that have no room. In grey they could be taken for dropped
// ones, so a few of one term get that term's colour.
func keptBlock(log query.Log, first, last uint64) part.Value {
	block := unseen(indexRange(first, last))
	if log.Last-first > mostEntries {
		return block
	}
	if entries := log.Entries(first); len(entries) > int(last-first) && entries[0].Term == entries[last-first].Term {
		block.Tone = part.Data(entries[0].Term)
	}
	return block
}

func indexRange(first, last uint64) string {
	if first == last {
		return strconv.FormatUint(first, 10)
	}
	return strconv.FormatUint(first, 10) + "–" + strconv.FormatUint(last, 10)
}

func (p *Painter) drawEntry(n trace.NodeID, box draw.Rect, e query.Entry, c column) {
	v := depict.Entry(p.named(e))
	if box.Dy() >= twoLineEntry {
		v = depict.Entry(e)
		v.Above = paint.TermWords(e.Term)
	}
	v.Tight = true
	switch {
	case p.Disk(n).Pending(e.Index):
		p.Pen.Marks.Add(legend.Unsynced)
		v.Icon, v.State = part.Disk, part.Absent
	case !e.Committed:
		p.Pen.Marks.Add(legend.Uncommitted)
	}
	if v.Wrong = c.committed != nil && c.committed.Term != e.Term; v.Wrong {
		p.Pen.Marks.Add(legend.Conflict)
	}
	p.drawValue(box, v, entry(n, e))
}

func (p *Painter) drawDropped(n trace.NodeID, box draw.Rect, e query.Entry) {
	shape := p.Pen.Value(box, depict.Dropped(e))
	p.Drew(query.Subject{Kind: query.DroppedSubject, Node: n}, shape)
	p.Drew(query.Subject{Kind: query.EntrySubject, Node: n, Index: math.MaxUint64, Name: e.Name}, shape)
}
