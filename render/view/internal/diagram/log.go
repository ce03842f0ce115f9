package diagram

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

// logs is the logs of a group's members, from one index on.
type logs struct {
	*Diagram
	group     trace.GroupID
	title     string
	hosts     []trace.NodeID
	logs      []query.Log
	leader    trace.NodeID
	from, to  uint64
	committed map[uint64]query.Entry // on any member
}

// readLogs takes the last entries, as many as there are rows.
func (d *Diagram) readLogs(rows int) logs {
	group, name := d.group()
	l := logs{Diagram: d, group: group, title: "Log of " + name, committed: map[uint64]query.Entry{}}
	if group == 0 {
		return l
	}
	l.hosts = d.Hosts(group)
	if len(l.hosts) == 0 && group == d.Main { // before they have started, their logs are empty
		l.hosts = slices.Concat(d.NodesOf(trace.Master), d.NodesOf(trace.Member))
	}
	l.leader, _ = d.Leader(group)
	compacted := ^uint64(0)
	for _, n := range l.hosts {
		log := d.Log(n, group)
		if l.logs, l.to = append(l.logs, log), max(l.to, log.Last); log.Last > 0 {
			compacted = min(compacted, log.Compacted)
		}
	}
	if l.from = 1; l.to > uint64(rows) || compacted > 0 && l.to > 0 { // the first row then stands for all that is earlier
		l.from = max(compacted+1, l.to+2-min(l.to, uint64(rows)))
	}
	for _, log := range l.logs {
		for _, e := range log.Entries(l.from) {
			if e.Committed {
				l.committed[e.Index] = e
			}
		}
	}
	return l
}

// nothing says why there are no entries to show, "" if there are.
func (l *logs) nothing() string {
	switch {
	case len(l.hosts) == 0 && l.Tablet != "":
		return "No server has a tablet of this name now. Tablets are named like orders #1."
	case len(l.hosts) == 0:
		return "No node here keeps a raft log."
	case l.to == 0 && !l.Logged():
		return "The logs are empty."
	case !slices.ContainsFunc(l.logs, func(log query.Log) bool { return log.Known }):
		return "The logs name no entries. They tell each member's role and term."
	}
	return ""
}

const (
	logHead, logFoot = 36, smallLine
	logGutter        = 24
	matchRoom        = 11 // behind a column
)

func (d *Diagram) drawLogs(area draw.Rect) (bottom float32) {
	room := area.Dy() - titleHeight - logHead - logFoot - 2*paint.LineHeight
	if area.Dy() < 280 {
		room += paint.LineHeight
	}
	l := d.readLogs(max(2, int((room-smallLine)/22))) // a dropped entry may need a row too
	body := d.title(area, l.title)
	rows := l.to + 1 - min(l.from, l.to+1)
	if l.from > 1 {
		rows++
	}
	if slices.ContainsFunc(l.logs, l.showsTruncation) {
		rows++
	}
	pitch := float32(int(min(30, room/float32(max(1, rows)))))
	gutter := max(logGutter, paint.Measure(paint.Code(draw.Muted), number(l.to))+gap)
	shown := min(len(l.hosts), int((body.Dx()-gutter)/34))
	wide := min(220, float32(int((body.Dx()-gutter)/float32(max(1, shown)))))
	top := body.Min.Y + logHead
	for i := range shown {
		column := draw.Box(body.Min.X+gutter+float32(i)*wide, body.Min.Y, wide-matchRoom, logHead)
		l.head(l.hosts[i], column)
		if l.logs[i].Known && l.nothing() == "" {
			l.column(i, draw.Box(column.Min.X, top, column.Dx(), pitch-3), pitch)
			l.foot(i, draw.Box(column.Min.X, top+float32(rows)*pitch, wide-2, smallLine))
		}
	}
	if words := l.nothing(); words != "" {
		body.Min.Y = d.pen.Paragraph(draw.Rect{Min: draw.Point{X: body.Min.X, Y: top + gap}, Max: body.Max}, paint.Strong(draw.Muted), words) + gap
		return d.drawTallies(body, l.group)
	}
	for index := l.from; index <= l.to; index++ {
		d.pen.Write(draw.Box(body.Min.X, top+l.row(index)*pitch, gutter, pitch-3), paint.Code(draw.Muted), number(index))
	}
	body.Min.Y = top + float32(rows)*pitch + smallLine + 2
	return d.drawTallies(body, l.group)
}

func (l *logs) row(index uint64) float32 {
	if l.from > 1 {
		return float32(index-l.from) + 1
	}
	return float32(index - l.from)
}

func (l *logs) head(n trace.NodeID, box draw.Rect) {
	line := draw.Box(box.Min.X, box.Min.Y, box.Dx(), paint.LineHeight)
	span := l.pen.Write(line, draw.TextStyle{Font: draw.SansBold, Size: paint.SizeBubble, Color: draw.Solid(draw.Text)}, l.name(n))
	if l.focused(n) {
		l.pen.List.Rect(draw.Box(box.Min.X, line.Max.Y-1, span, 2), 0, draw.Style{Fill: draw.Solid(draw.Text)})
	}
	if in := l.Node(n).In(l.group); in != nil && in.Term.Known() {
		if tag := paint.TermTag(uint32(in.Term.V)); span+gap+tag.Width() <= box.Dx() {
			l.pen.Tag(box.Min.X+span+gap, box.Min.Y, tag)
		}
	}
	words, condition, ink := "", l.condition(n), draw.Muted
	if role, _, ok := l.Role(n, l.group); ok {
		if words = role.String(); role == trace.Leader && n != l.leader {
			words, ink = "stale leader", draw.AlarmGlyph
		} else if role == trace.Leader {
			ink = draw.Text
		}
	}
	if l.ListsFormer(l.leader, n, l.group) {
		words, ink = "new disk, no member", draw.AlarmGlyph
	}
	l.pen.Write(draw.Box(box.Min.X, line.Max.Y+1, box.Dx()+matchRoom-2, smallLine), paint.Small(ink), strings.Trim(words+", "+condition, ", "), cmp.Or(condition, words))
}

// column draws one member's entries. The box is that of the first row.
func (l *logs) column(i int, first draw.Rect, pitch float32) {
	n, log := l.hosts[i], l.logs[i]
	boxAt := func(row float32) draw.Rect {
		return draw.Rect{Min: first.Min.Add(0, row*pitch), Max: first.Max.Add(0, row*pitch)}
	}
	if l.from > 1 && log.Last > 0 {
		l.earlier(log, first)
	}
	before, entries := l.LogAt(l.Since, n, l.group), log.Entries(l.from)
	for index := l.from; index <= l.to; index++ {
		box := boxAt(l.row(index))
		switch committed, exists := l.committed[index]; {
		case len(entries) > 0 && entries[0].Index == index:
			e := entries[0]
			entries = entries[1:]
			piece.DetailedEntry(l.pen, box, e, l.Disk(n).Pending(index))
			conflicts := exists && committed.Term != e.Term
			if conflicts {
				l.pen.Mark(legend.Conflict, paint.Inset(box, -1), 0)
			}
			if l.changed(e.Source) || l.Since != trace.NoEvent && e.Committed && index > before.Commit {
				l.markChanged(box)
			}
			if l.probed(box) {
				l.found = l.name(n) + " has " + entryText(e) + map[bool]string{true: ". Another entry is committed at this index"}[conflicts] + "."
			}
		case index <= log.Last:
			piece.Unseen(l.pen, box, map[bool]string{true: "compacted", false: "not in the trace"}[index <= log.Compacted])
		case exists:
			role, _, _ := l.Role(n, l.group)
			piece.Lack(l.pen, box, committed, role == trace.Leader) // every follower lacks each entry for a moment
			if l.probed(box) {
				l.found = l.name(n) + " lacks " + entryText(committed) + " elsewhere."
			}
		}
	}
	if l.showsTruncation(log) {
		box := boxAt(l.row(l.to + 1)) // another entry has taken its place
		if piece.Dropped(l.pen, box, log.TruncatedEntry()); l.probed(box) {
			l.found = l.name(n) + " dropped its entry " + truncationText(log.Truncated) + "."
		}
	}
	if match, ok := l.match(n); ok && match > 0 {
		box := boxAt(0)
		if match >= l.from {
			box = boxAt(l.row(match))
		}
		l.pen.Mark(legend.Match, draw.Box(box.Max.X+1, box.Min.Y, matchRoom-2, box.Dy()), 0)
	}
}

// match returns the leader's match index of a follower. That of a disk which it has lost is not its own.
func (l *logs) match(n trace.NodeID) (uint64, bool) {
	index, known := l.Match(l.leader, n, l.group)
	return index, known && n != l.leader && !l.ListsFormer(l.leader, n, l.group)
}

func (l *logs) showsTruncation(log query.Log) bool {
	return log.Truncated.To > 0 && log.Truncated.From >= l.from
}

// earlier draws the row that stands for the entries before the first one shown.
func (l *logs) earlier(log query.Log, box draw.Rect) {
	last := min(log.Last, l.from-1)
	if words := "1–" + number(last); log.Compacted > 0 {
		piece.Unseen(l.pen, box, "1–"+number(min(log.Compacted, last))+" compacted", "compacted", words)
	} else {
		piece.Unseen(l.pen, box, words)
	}
}

func (l *logs) foot(i int, box draw.Rect) {
	n, log := l.hosts[i], l.logs[i]
	commit := "commit " + number(log.Commit)
	if match, ok := l.match(n); ok {
		l.pen.Write(box, paint.Small(draw.Muted), commit+" · match "+number(match), "match "+number(match), number(match))
	} else {
		l.pen.Write(box, paint.Small(draw.Muted), commit, "")
	}
}

func truncationText(t query.Truncation) string {
	if t.To == t.From {
		return fmt.Sprintf("%d of term %d", t.From, t.Term)
	}
	return fmt.Sprintf("%d–%d", t.From, t.To)
}

func entryText(e query.Entry) string {
	state := "uncommitted"
	if e.Applied {
		state = "applied"
	} else if e.Committed {
		state = "committed"
	}
	name := ""
	if e.Name != "" {
		name = " (" + e.Name + ")"
	}
	return fmt.Sprintf("entry %d of term %d%s, %s", e.Index, e.Term, name, state)
}

func (d *Diagram) logText() []string {
	l := d.readLogs(10)
	lines := []string{strings.TrimSpace(l.title + ". " + l.nothing())}
	for i, n := range l.hosts {
		log := l.logs[i]
		parts := []string{cmp.Or(d.standing(n, l.group), "running")}
		if log.Compacted > 0 {
			parts = append(parts, "compacted up to entry "+number(log.Compacted))
		}
		if log.Known && log.Last < l.from {
			parts = append(parts, "its log ends at index "+number(log.Last))
		}
		for _, e := range log.Entries(l.from) {
			parts = append(parts, entryText(e)+map[bool]string{true: ", not yet on disk"}[d.Disk(n).Pending(e.Index)])
		}
		for index := max(l.from, log.Last+1); index <= l.to; index++ {
			if e, ok := l.committed[index]; ok {
				parts = append(parts, "lacks "+entryText(e)+" elsewhere")
			}
		}
		if l.showsTruncation(log) {
			parts = append(parts, "dropped its entry "+truncationText(log.Truncated))
		}
		if match, ok := l.match(n); ok {
			parts = append(parts, "match index "+number(match)+" at "+d.name(l.leader))
		}
		lines = append(lines, d.name(n)+": "+strings.Join(parts, "; ")+".")
	}
	return append(lines, d.talliesText(l.group)...)
}
