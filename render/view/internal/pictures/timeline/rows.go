package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/lanes"
)

// tickWidth is the least width of a request's bar.
const tickWidth = 4

// placedRow is a row with its part of the plot.
type placedRow struct {
	row
	band    draw.Rect
	figures draw.Rect // the line below the band for what the troubles have cost; it is empty if they are labelled in the band
}

// arrangeRows positions the rows that fit, and reduces the text size if the rows are not tall enough for it.
func (f *frame) arrangeRows() (placed []placedRow) {
	rows := f.rowsThatFit()
	pitch, below := min(f.widestPitch(), f.plot.Dy()/float32(max(1, len(rows)))), float32(0)
	if pitch >= 2*figuresHeight {
		below = figuresHeight
	} else {
		pitch = min(pitch, mostPitch)
	}
	if f.compares() {
		pitch = f.plot.Dy() / 3
	}
	f.textSize = max(12, min(f.textSize, pitch-2))
	top := paint.Centre(f.plot).Y - pitch*float32(len(rows))/2
	for i, r := range rows {
		band := draw.Box(f.plot.Min.X, top+pitch*float32(i), f.plot.Dx(), pitch-below)
		placed = append(placed, placedRow{row: r, band: band, figures: draw.Box(band.Min.X, band.Max.Y, band.Dx(), 0.75*below)})
	}
	return placed
}

func (f *frame) drawRows(rows []placedRow) {
	if len(rows) == 0 {
		f.pen.Write(f.plot, part.Label(part.Quiet).Sized(f.textSize).Centred(),
			"Each request of a client will appear here.", "Requests will appear here.")
		return
	}
	for _, r := range rows {
		f.drawName(r.row, r.band)
		f.drawSuccesses(r.row, r.band)
		f.drawTroubles(r)
	}
	if f.compares() {
		f.pen.Write(draw.Box(2*paint.Edge, f.plot.Min.Y-6, f.size.X/2, 18), part.Label(part.Quiet), f.title)
	}
	if hidden := len(f.rows) - len(rows); hidden > 0 {
		f.drawHidden(hidden, rows)
	}
}

// drawHidden says how many rows have no room, and what their requests have suffered, so that the figures still add up.
func (f *frame) drawHidden(hidden int, shown []placedRow) {
	var cost service.Cost
	for _, r := range f.rows {
		if !slices.ContainsFunc(shown, func(p placedRow) bool { return p.Kind == r.Kind }) {
			cost = cost.Plus(r.cost())
		}
	}
	box, more := draw.Box(paint.Edge, f.plot.Max.Y, f.plot.Min.X-paint.Edge, clockHeight), fmt.Sprintf("%d more", hidden)
	figure := lengthOf(cost)
	if cost.Failed > 0 {
		figure = cost.Failures()
	}
	if figure == "" {
		f.pen.Write(box, part.Label(part.Quiet), "and "+more)
		return
	}
	f.pen.Write(box, part.Label(part.Alarm), more+": "+figure, "+ "+figure)
}

func (r row) cost() (sum service.Cost) {
	for _, trouble := range r.troubles {
		sum = sum.Plus(trouble.Cost)
	}
	return sum
}

// rowsThatFit returns as many rows as fit into the plot. It drops those first whose requests have suffered least, and among
// equals a workload's before the user's own.
func (f *frame) rowsThatFit() []row {
	rows, most := slices.Clone(f.rows), max(1, int(f.plot.Dy()/leastPitch))
	bySuffering := func(a, b row) int {
		ca, cb := a.cost(), b.cost()
		return cmp.Or(cmp.Compare(len(a.wrong), len(b.wrong)), cmp.Compare(ca.Failed, cb.Failed), cmp.Compare(ca.Waited, cb.Waited))
	}
	for len(rows) > most {
		least := 0
		for i, r := range rows {
			if order := bySuffering(r, rows[least]); order < 0 || order == 0 && r.Routine {
				least = i
			}
		}
		rows = slices.Delete(rows, least, least+1)
	}
	return rows
}

func (f *frame) drawName(r row, band draw.Rect) {
	right := band.Min.X - 10
	if r.Tablet != 0 {
		side := band.Dy() - 2
		square := draw.Box(right-max(side, 18), band.Min.Y+1, max(side, 18), side)
		mark := f.markOf(r)
		mark.Blank = true
		f.pen.Replica(square, mark)
		f.pen.Write(square, f.text(mark.Tone()), strconv.Itoa(r.Tablet))
		right = square.Min.X - 5
	}
	text, name := part.Label(part.Quiet), f.nameOf(r)
	if f.compares() {
		text = part.Strong(part.Plain)
		name = text.Sized(f.textSize).Fit(right, name, "changed")
	}
	f.pen.Write(draw.Box(paint.Edge-2, band.Min.Y, right-paint.Edge+2, band.Dy()), text.Sized(f.textSize).Aligned(draw.Right), name)
}

// markOf returns the tablet that a row's requests go to. It has no number for a row that is about no tablet.
func (f *frame) markOf(r row) part.Replica {
	if r.Tablet == 0 {
		return part.Replica{}
	}
	return f.mark(vocab.TabletName{Table: r.Table, Number: r.Tablet})
}

// drawSuccesses draws a tick for each request that succeeded without delay. Ticks that touch become one bar. Requests
// that would fall under an earlier tick are skipped, so the work depends on the width and not on the length of the run.
func (f *frame) drawSuccesses(r row, band draw.Rect) {
	var bar draw.Rect
	tone := f.markOf(r).Tone()
	flush := func() {
		if !bar.Empty() {
			f.pen.Bar(bar, tone, part.Loud)
		}
	}
	for i := 0; i < len(r.requests); {
		request := r.requests[i]
		from := f.x(request.Call)
		pitch := float32(tickWidth / 2)
		// In compressed time, dense ticks would merge into a bar that looks like an outage.
		if f.isShortened(request.Call) {
			pitch = 2 * tickWidth
		}
		i = max(i+1, firstCalledFrom(r.requests, f.axis.Time(float64(from+pitch))))
		if request.OutcomeAt(f.present) != service.Succeeded {
			continue
		}
		tick := lanes.RequestBar(from, f.x(request.Return), paint.Centre(band).Y, 0.55*band.Dy(), tickWidth)
		if tick.Min.X > bar.Max.X {
			flush()
			bar = draw.Rect{}
		}
		bar = paint.Union(bar, tick)
	}
	flush()
}

func (f *frame) troubleBar(trouble service.Outage, band draw.Rect) draw.Rect {
	return lanes.RequestBar(f.x(trouble.From), f.x(trouble.To), paint.Centre(band).Y, max(leastPitch, band.Dy()-3), tickWidth)
}

// drawTroubles draws a bar for each outage of a row. The bar is solid if any request failed, and a tint otherwise. Each
// disturbance gets one label.
func (f *frame) drawTroubles(r placedRow) {
	for i, trouble := range r.troubles {
		var bar draw.Rect
		for _, outage := range trouble.Outages {
			bar = f.troubleBar(outage, r.band)
			f.pen.Bar(bar, part.Alarm, stateOf(outage.Cost))
		}
		f.drawLeftOvers(trouble, bar)
		if !r.figures.Empty() {
			continue
		}
		// A label goes after the bar. Before the bar, it would suggest that the wait preceded the fault.
		free := draw.Rect{Min: draw.Point{X: bar.Max.X + 1, Y: bar.Min.Y}, Max: draw.Point{X: f.x(f.present.At), Y: bar.Max.Y}}
		if i+1 < len(r.troubles) {
			free.Max.X = f.x(r.troubles[i+1].From)
		} else if f.fillsStage {
			free = f.roomForLastLabel(free, r.row)
		}
		if len(trouble.Outages) == 1 {
			f.labelOutage(trouble.Outages[0], bar, free)
			continue
		}
		f.labelDisturbance(trouble, r.band, free)
	}
}

// drawLeftOvers draws a line from a trouble's last bar for as long as some of its requests go on waiting. A wait can be
// much longer than the outage, and nothing else would show it.
func (f *frame) drawLeftOvers(trouble service.Disturbance, bar draw.Rect) {
	const thickness = 2
	if end := f.x(trouble.To); end > bar.Max.X+tickWidth && !f.isEven {
		f.pen.Bar(draw.Box(bar.Max.X, bar.Max.Y, end-bar.Max.X, thickness), part.Alarm, part.Loud)
	}
}

// drawFigures writes the line below a close-up's row. Troubles that begin too close together for a label each share one, so
// that the counts still add up.
func (f *frame) drawFigures(r placedRow) {
	if r.figures.Empty() {
		return
	}
	all, least := r.troubles, f.troubleText().Width("00 "+service.FailedWords)+2*paint.Edge
	r.troubles = nil
	for _, trouble := range all {
		if last := len(r.troubles) - 1; last >= 0 && f.x(trouble.From)-f.x(r.troubles[last].From) < least {
			r.troubles[last].Cost = r.troubles[last].Plus(trouble.Cost)
		} else {
			r.troubles = append(r.troubles, trouble)
		}
	}
	for i := range r.troubles {
		f.labelBelow(r, i)
	}
}

// labelBelow writes what one of a row's troubles has cost below it, from where it begins. The last label may begin earlier,
// because a stop is often at the end of the trouble, and at the edge of the picture.
func (f *frame) labelBelow(r placedRow, i int) {
	style, box, wordings := f.troubleText().Aligned(draw.Left), r.figures, troubleWords(r.troubles[i].Cost)
	box.Min.X, box.Max.X = f.x(r.troubles[i].From), f.size.X-paint.Edge
	if i+1 < len(r.troubles) {
		box.Max.X = f.x(r.troubles[i+1].From) - paint.Edge
	} else if begin := box.Max.X - style.Width(wordings[0]) - 2; begin < box.Min.X {
		earliest := f.plot.Min.X
		if i > 0 {
			earliest = f.x(r.troubles[i-1].From) + style.Width(troubleWords(r.troubles[i-1].Cost)[0]) + 2*paint.Edge
		}
		box.Min.X = min(box.Min.X, max(begin, earliest))
	}
	if words := style.Fit(box.Dx(), append(wordings, "")...); words != "" {
		box.Max.X = min(box.Max.X, box.Min.X+style.Width(words)+2)
		f.pen.Cover(paint.Inset(box, 1))
		f.pen.Write(box, style, words)
	}
}

// roomForLastLabel returns where a stop labels a row's last trouble, given the room up to the clock's line. The label goes
// beyond that line if the trouble ends there. On an even axis it also does if it would hide the successes that show a recovery.
func (f *frame) roomForLastLabel(free draw.Rect, r row) draw.Rect {
	const successes = 6 * tickWidth
	if free.Dx() < 2*tickWidth || f.isEven && r.Routine && f.size.X-free.Max.X > 2*clockWidth {
		free.Min.X, free.Max.X = max(free.Min.X, free.Max.X+tickWidth), f.size.X
	} else if r.Routine {
		free.Max.X -= successes
	}
	return free
}

// labelDisturbance writes what several outages have cost together: in the free space after them, or in a bar that makes up
// much of them. Failing that, it covers the narrow bars before the first wide one, which only repeat a pattern.
func (f *frame) labelDisturbance(trouble service.Disturbance, band, after draw.Rect) {
	const uncovered, narrow = 40, 24
	over := after
	over.Min.X, over.Max.X = f.x(trouble.From)+uncovered, min(after.Max.X, f.x(trouble.To))
	var widest draw.Rect
	var state part.State
	for _, outage := range trouble.Outages {
		bar := f.troubleBar(outage, band)
		if bar.Dx() > widest.Dx() {
			widest, state = bar, stateOf(outage.Cost)
		}
		switch {
		case bar.Dx() <= narrow:
		case bar.Min.X < over.Min.X:
			over.Min.X = max(over.Min.X, bar.Max.X+1)
		default:
			over.Max.X = min(over.Max.X, bar.Min.X-1)
		}
	}
	style, wordings := f.troubleText(), troubleWords(trouble.Cost)
	isMain := 4*widest.Dx() >= f.x(trouble.To)-f.x(trouble.From)
	for _, words := range wordings[:len(wordings)-1] {
		if f.writeIfFits(after, draw.Left, words) {
			return
		}
		// Without these words the count would be taken for that of the one bar.
		words = strings.Replace(words, service.FailedWords, service.FailedWords+" in all", 1)
		if isMain && style.Width(words) <= widest.Dx()-4 {
			f.pen.Write(widest, style.On(part.Alarm, state), words)
			return
		}
	}
	f.writeIfFits(over, draw.Right, style.Fit(over.Dx()-8, wordings...))
}

func stateOf(c service.Cost) part.State {
	if c.Failed > 0 {
		return part.Loud
	}
	return part.Held
}

// labelOutage writes an outage's cost into its bar, and what has no room there into the free space after the bar.
func (f *frame) labelOutage(outage service.Outage, bar, free draw.Rect) {
	style, wordings := f.troubleText().On(part.Alarm, stateOf(outage.Cost)), troubleWords(outage.Cost)
	if x, isBroken := f.breakIn(outage); isBroken {
		f.drawBreak(bar, x, style, outage)
		return
	}
	words := style.Fit(bar.Dx()-4, wordings...)
	fits, length := style.Width(words) <= bar.Dx()-4, lengthOf(outage.Cost)
	if fits {
		f.pen.Write(bar, style, words)
	}
	// Outages are compared by their lengths, so a length that is not in the bar goes beside it. A request that is
	// refused at once has no length worth telling.
	if fits && strings.Contains(words, length) {
		return
	}
	// The label would hide the ticks of successful requests, and viewers compare even timelines by the gaps between those.
	if f.isEven {
		return
	}
	lacksCount := outage.Failed > 1 && length != "" && !(fits && strings.Contains(words, outage.Failures()))
	if !lacksCount || !f.writeIfFits(free, draw.Left, length+", "+outage.Failures()) {
		f.writeIfFits(free, draw.Left, cmp.Or(length, words))
	}
}

func (f *frame) troubleText() part.Text { return f.text(part.Alarm).Sized(max(12, f.textSize-1)) }

// breakIn returns the middle of a compressed stretch of the axis that lies within a trouble, if there is one.
func (f *frame) breakIn(trouble service.Outage) (x float32, found bool) {
	for _, s := range f.stretches {
		if s.displayed < s.length() && trouble.From <= s.from && s.to <= trouble.To {
			return (f.x(s.from) + f.x(s.to)) / 2, true
		}
	}
	return 0, false
}

// drawBreak cuts a trouble's bar in two, to show that it is not to scale. It writes the failures on the first piece, and
// the duration on the second.
func (f *frame) drawBreak(bar draw.Rect, x float32, style part.Text, trouble service.Outage) {
	const slant, half = 3, 4
	failed := trouble.Failures()
	if needed := bar.Min.X + style.Width(failed) + 2*(slant+half); needed < bar.Max.X-slant-half {
		x = max(x, needed)
	}
	f.pen.Gap(draw.Point{X: x, Y: paint.Centre(bar).Y}, bar.Dy()+4)
	before, after := bar, bar
	before.Max.X, after.Min.X = x-slant-half, x+slant+half
	if trouble.Failed > 0 {
		f.pen.Write(before, style, failed, "")
	}
	times := trouble.Cost
	times.Failed = 0
	f.pen.Write(after, style, append(troubleWords(times), "")...)
}

// drawWrongAnswers marks each wrong answer up to the time shown, and labels it if there is space. Of several that would
// overlap, only the first is marked.
func (f *frame) drawWrongAnswers(r row, band draw.Rect) {
	radius := max(9, band.Dy()/2)
	lastX := -radius
	for _, request := range r.wrong {
		at := draw.Point{X: f.x(request.Return), Y: paint.Centre(band).Y}
		if request.Return > f.at || at.X-lastX < radius {
			continue
		}
		disc := draw.Ring(at, radius)
		before, after := band, band
		before.Min.X, before.Max.X = max(band.Min.X, lastX+radius), min(disc.Min.X, f.x(request.Call))-2
		after.Min.X = disc.Max.X + 2
		written := f.writeIfFits(before, draw.Right, "wrong answer")
		if !written && len(r.wrong) == 1 {
			f.writeIfFits(after, draw.Left, "wrong answer")
		}
		f.pen.Number("!", at, radius, part.Alarm)
		lastX = at.X
	}
}

// writeIfFits writes a label at one end of a part of a row, covering the ticks there. It reports whether the label
// fitted.
func (f *frame) writeIfFits(free draw.Rect, end draw.Align, words string) bool {
	style := f.troubleText()
	spare := free.Dx() - style.Width(words) - 8
	switch {
	case spare < 0:
		return false
	case end == draw.Left:
		free.Max.X -= spare
	default:
		free.Min.X += spare
	}
	f.pen.Cover(free)
	f.pen.Write(free, style, words)
	return true
}
