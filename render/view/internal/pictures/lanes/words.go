package lanes

import (
	"maps"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/legend"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
)

// labels prints the terms beside their colours and says what is not a mere role.
func (f *laneFrame) labels(row int) {
	if f.hidden(row) || f.pitch < part.LineHeight {
		return
	}
	y, last := f.middle(row), uint32(0)
	edge := f.left
	f.visible(row, func(v Interval, from, to float32, span trace.Time) {
		from, to = max(from, edge), min(to, f.right)
		lasted, to := f.lasted(v.From, span, to)
		crashed := v.HasProcess && v.Process == trace.Crashed
		if crashed {
			words := v.process()
			if v.ShutDown {
				words = trace.ShutDown
			} else if v.GuessedProcess {
				words += ", inferred"
			}
			if query.Absent(f.trace, v.Process, v.From) {
				words = paint.Unstarted
			}
			if known, ok := f.rows[row].forgot[v.From]; ok {
				words += ", lost the reports of " + trace.Counted(known.Known, "tablet")
			}
			f.remark(draw.Point{X: from + 12, Y: y}, to, words)
			last = 0
			return
		}
		if v.HasRole && v.HasTerm && v.Term != 0 && v.Term != last && to-from >= part.LineHeight {
			if t := termTag(v.Term); to-from >= t.Width()+10 {
				from = f.aside(from, t.Width(), to)
				f.pen.Tag(draw.Box(from, y-tagHeight/2, t.Width(), tagHeight), t)
				last, edge = v.Term, from+t.Width()+4
				from = edge
			}
		}
		switch {
		case v.HasProcess && v.Process == trace.Paused:
			words := v.process() + " " + lasted
			if v.Doubtful {
				words = "perhaps " + words
			} else if v.GuessedProcess {
				words += ", inferred"
			}
			f.plaque(from, to, y, words)
		case v.Stale && f.roomy():
			f.dimension(from, to, y, "stale "+lasted)
		}
	})
}

// lasted says how long a span is, and where its measure ends. A span that the cursor is in is measured up to the cursor, as on the
// stage, and one that goes on unseen up to what has been seen. Logs are read for the whole length, so there it stays and says so.
func (f *laneFrame) lasted(from, span trace.Time, to float32) (string, float32) {
	length, right, includesFuture := f.shownLength(from, span, to)
	if includesFuture {
		return paint.Elapsed(length) + " in all", right
	}
	return paint.Elapsed(length), right
}

// shownLength returns how much of an interval the lanes measure, and where that part ends on the screen.
func (f *laneFrame) shownLength(from, span trace.Time, to float32) (length trace.Time, right float32, includesFuture bool) {
	end, m := from+span, f.model
	inside := from <= m.At && m.At < end
	switch {
	case inside && m.Wall && m.Ahead == 0:
		return span, to, true
	case inside:
		end = m.At
	case m.Ahead > 0 && end > m.Ahead:
		end = max(from, m.Ahead-1)
	}
	return end - from, min(to, f.x(end)), false
}

func laneStyle(tone part.Tone) part.Text { return part.Label(tone).Sized(textSize) }

func timeText() part.Text { return part.Digits(part.Quiet).Sized(textSize) }

func termTag(term uint32) part.Tag { return part.Fact(paint.TermWords(uint64(term)), part.Data(term)) }

// remark writes muted words where they end before the given place.
func (f *laneFrame) remark(at draw.Point, to float32, words string) {
	s := laneStyle(part.Quiet)
	span := s.Width(words)
	if at.X = f.aside(at.X, span, f.right); at.X+span <= to {
		f.pen.Clear(draw.Box(at.X-2, at.Y-7.5, span+4, 15))
		f.pen.Put(draw.Point{X: at.X, Y: at.Y + 4}, s, words)
	}
}

// aside moves a span that the cursor's line would cross to its right, as far as there is room.
func (f *laneFrame) aside(left, span, to float32) float32 {
	const gap = 4
	if moved := f.cursor + gap; left < moved && left+span > f.cursor-gap && moved+span <= to {
		return moved
	}
	return left
}

// beside returns where the middle of words should stand in a bar: in its own, but not on the cursor's line.
func (f *laneFrame) beside(from, to, span float32) float32 {
	const gap = 3
	middle := (from + to) / 2
	if paint.Abs(middle-f.cursor) < span/2+gap {
		for _, m := range []float32{f.cursor - span/2 - gap, f.cursor + span/2 + gap} {
			if m-span/2 >= from && m+span/2 <= to {
				return paint.Round(m)
			}
		}
	}
	return paint.Round(middle)
}

// plaque writes words into the middle of a bar, on a ground of their own.
func (f *laneFrame) plaque(from, to, y float32, words string) {
	s := part.Strong(part.Plain).Sized(textSize).Centred()
	span := s.Width(words) + 10
	if to-from < span+16 {
		return
	}
	middle := f.beside(from, to, span)
	f.pen.Clear(draw.Box(middle-span/2, y-7.5, span, 15))
	f.pen.Put(draw.Point{X: middle, Y: y + 4}, s, words)
}

// dimension writes how long something was so above a bar, between two arrows, where nothing else stands.
func (f *laneFrame) dimension(from, to, y float32, words string) {
	s := part.Strong(part.Plain).Sized(textSize).Centred()
	w := s.Width(words) + 12
	y -= 11
	middle := f.beside(from, to, w)
	box, arrows := draw.Box(middle-w/2, y-6, w, 12), draw.Box(from, y-2, to-from, 4)
	if to-from < w+24 || !f.pen.Free(box) || !f.pen.Free(arrows) {
		return
	}
	f.pen.Take(box)
	f.pen.Take(arrows)
	for _, side := range []float32{-1, 1} {
		tip := (from+to)/2 + side*(to-from)/2
		f.pen.Line(part.Wire, part.Quiet, draw.Point{X: middle + side*w/2, Y: y}, draw.Point{X: tip, Y: y})
		at := draw.Point{X: tip, Y: y}
		f.pen.Line(part.Wire, part.Quiet, at.Add(-side*5, -3), at, at.Add(-side*5, 3))
	}
	f.pen.Clear(box)
	f.pen.Put(draw.Point{X: paint.Round(middle), Y: y + 4}, s, words)
}

// client draws the operations of a client, its verdict and its pauses.
func (f *laneFrame) client(row int) {
	if f.hidden(row) {
		return
	}
	y := f.middle(row)
	f.visible(row, func(v Interval, from, to float32, _ trace.Time) {
		switch {
		case v.HasProcess && v.Process == trace.Paused:
			f.paused(v, from, to, y, max(1, min(16, f.narrow-2)))
		case v.HasProcess && v.Process == trace.Crashed:
			f.pen.Badge(part.Cross, draw.Point{X: from, Y: y}, crashRadius, part.Alarm)
		}
	})
	f.verdict(row, y)
	ops, open := f.rows[row].ops, f.rows[row].open
	first := f.firstOp(ops)
	if open < len(ops) && f.x(ops[open].call) <= f.right {
		f.unanswered(f.x(ops[open].call), y)
	}
	for i := first; i < len(ops) && f.x(ops[i].call) <= f.right; {
		from := f.x(ops[i].call)
		to := f.operation(ops[i], from, y)
		i++
		if to-from < 1 && from >= f.left { // of the others in this pixel only the last can reach out of it
			next := f.axis.Time(float64(from) + 1)
			i += max(0, sort.Search(len(ops)-i, func(j int) bool { return ops[i+j].call >= next })-1)
		}
	}
	for _, o := range f.wrong(row) { // once more: nothing may cover them
		f.operation(o, f.x(o.call), y)
	}
}

// said writes what a client asked for and what it was told: above the bars, or beside them in a low row.
func (f *laneFrame) said(row int) {
	if f.hidden(row) || f.narrow < laneLeast {
		return
	}
	ops, y := f.rows[row].ops, f.middle(row)
	if f.low() {
		y += 14
	}
	f.pen.Take(draw.Box(f.cursor-2, y-22, 4, 15)) // words do not stand on the cursor's line
	for _, o := range f.wrong(row) {
		f.opWords(ops, o, y)
	}
	first := f.firstOp(ops)
	for _, o := range ops[first:min(len(ops), first+mostWords)] {
		if !f.model.Illegal[o.end] {
			f.opWords(ops, o, y)
		}
	}
}

// mostWords bounds for how many operations of a client a frame looks for room.
const mostWords = 100

// wrong returns the operations of a client whose answers contradict earlier ones.
func (f *laneFrame) wrong(row int) []operation {
	var found []operation
	for _, end := range sorting.Sorted(maps.Keys(f.model.Illegal)) { // in order: equal arguments give equal lists
		e := &f.trace.Events[end]
		if e.Cause >= 0 && f.rowOf(e.Cause) == row {
			found = append(found, operation{f.trace.Events[e.Cause].At, e.At, e.Cause, end})
		}
	}
	return found
}

// firstOp returns the first operation that may be in sight; of those that overlap, a few are looked back for.
func (f *laneFrame) firstOp(ops []operation) int {
	at := f.axis.Time(float64(f.left))
	i := sort.Search(len(ops), func(i int) bool { return ops[i].call >= at })
	return max(0, i-8)
}

// unanswered draws what begins with the first operation without an answer and never ends.
func (f *laneFrame) unanswered(from, y float32) {
	f.bar(from, f.right+laneOut, y, f.thin(), part.Plain, part.Absent)
}

// operation draws a bar from call to return, or only the call, and returns where it ends.
func (f *laneFrame) operation(o operation, from, y float32) float32 {
	if !f.covered(o.call) {
		f.pen.Marks.Add(legend.LaneOperation)
	}
	if o.end == trace.NoEvent {
		to := from
		if g, ok := f.model.GaveUp[o.invoke]; ok {
			to = f.x(g.At)
		}
		f.bar(from, max(to, from+1.5), y, f.thin(), part.Quiet, part.Loud)
		return to
	}
	tone, to := part.Quiet, f.x(o.done)
	if f.misled(o.end) {
		tone = part.Alarm
	}
	f.pen.Bar(RequestBar(from, to, y, f.thin(), 2), tone, part.Loud)
	return to
}

// opWords writes an operation and, once it is known, what became of it, where there is room and never above the bar before it.
// Words that reach over a later bar are tied to their own by a bracket.
func (f *laneFrame) opWords(ops []operation, o operation, y float32) {
	from := max(f.x(o.call), f.left)
	to := from // the words of an operation without an end stand at its call
	gaveUp, ended := f.model.GaveUp[o.invoke]
	if ended {
		to = f.x(gaveUp.At)
	} else if o.end != trace.NoEvent {
		to = f.x(o.done)
	}
	if to < f.left || from >= f.right {
		return
	}
	s := laneStyle(part.Plain)
	words, result := f.told(o)
	words = paint.Clip(words, 24)
	done := o.end != trace.NoEvent && o.done <= f.model.At
	if ended && gaveUp.At <= f.model.At {
		done, result = true, gaveUp.Words
	}
	switch {
	case done && result == vocab.ResultOK:
		words += " ✓"
	case done:
		words += ": " + paint.Clip(result, 20)
	default:
		s = laneStyle(part.Quiet)
	}
	wrong := done && f.model.Illegal[o.end]
	if wrong {
		s = part.Strong(part.Alarm).Sized(textSize)
	}
	span := s.Width(words)
	least, most := f.left, f.right-span
	i := sort.Search(len(ops), func(i int) bool { return ops[i].call >= o.call })
	if i > 0 {
		least = min(from, f.x(ops[i-1].done))
	}
	places := []float32{from, to - span - 9, (from + to - span) / 2}
	if i+1 < len(ops) && f.x(ops[i+1].call) < from+span && !f.covered(ops[i+1].call) { // rather end at its own bar than reach over the next
		places = []float32{min(to, f.x(ops[i+1].call)-6) - span, from}
	}
	if f.low() {
		places = []float32{from - span - 8}
		if i+1 < len(ops) {
			most = min(most, f.x(ops[i+1].call)-span-5)
		}
	}
	if done { // else what is behind it is not shown yet
		places = append(places, to+8)
	}
	for _, left := range places {
		if left = max(f.left, min(left, f.right-span)); left < least || left > most || !f.label(left, y, words, s) {
			continue
		}
		if !f.low() && i+1 < len(ops) && f.x(ops[i+1].call) < left+span && !f.covered(ops[i+1].call) {
			f.tie(from, left, y)
		}
		if after := max(to, left+span) + 12; wrong && f.label(after+14, y, "Wrong answer", s) {
			f.pen.Icon(part.Cross, draw.Point{X: after + 5, Y: y - 14}, textSize, part.Alarm)
		}
		return
	}
}

// tie draws a line from the beginning of a bar up to its words.
func (f *laneFrame) tie(bar, words, y float32) {
	top := draw.Point{X: paint.Round(words) - 3, Y: y - 19}
	f.pen.Line(part.Wire, part.Quiet, top, top.Add(0, 11), draw.Point{X: bar + 1, Y: y - f.thin()/2})
}

// label writes words at a bar if nothing stands there.
func (f *laneFrame) label(left, y float32, words string, s part.Text) bool {
	box := draw.Box(left-5, y-22, s.Width(words)+10, 15)
	if box.Max.X > f.right+6 || !f.pen.Free(box) {
		return false
	}
	f.pen.Take(box)
	if f.low() { // the client's line runs there
		f.pen.Clear(box)
	}
	f.pen.Put(draw.Point{X: paint.Round(left), Y: y - 10}, s, words)
	return true
}

// misled reports whether an answer is known to be illegal: a lesson does not tell how it ends, logs do.
func (f *laneFrame) misled(answer trace.EventID) bool {
	return f.model.Illegal[answer] && (f.model.Wall && !f.lesson || f.trace.Events[answer].At <= f.model.At)
}

// verdict draws the line that ties the operations of one client together. It turns red after an answer that was not
// legal.
func (f *laneFrame) verdict(row int, y float32) {
	r := &f.rows[row]
	if len(r.ops) == 0 {
		return
	}
	if f.narrow < 8 || r.node == 0 { // the bars alone tell it
		return
	}
	first, wrong := f.x(r.ops[0].call), f.right
	for e := range f.model.Illegal {
		if f.trace.Events[e].Node == r.node && f.misled(e) {
			wrong = min(wrong, f.x(f.trace.Events[e].At))
		}
	}
	f.pen.Line(part.Link, part.Quiet, draw.Point{X: first, Y: y}, draw.Point{X: max(first, wrong), Y: y})
	end := min(f.right, f.cursor)
	if f.model.Wall && !f.lesson { // logs are judged whole
		end = f.right
	}
	if end > wrong {
		f.bar(wrong, end, y, 3, part.Alarm, part.Loud)
	}
}

// GaveUp is when and how the client of an open operation stopped waiting.
type GaveUp struct {
	At    trace.Time
	Words string // "timed out"
}

// textSize is that of most words in the lanes, whose rows are lower than a line on the stage.
const textSize = 12

const tagHeight, crashRadius = 17, 6.5
