package kudu

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/widget"
)

// This file draws the rows of a small Kudu table, both as one list and divided into tablets.

const (
	blockRadius, blockGap, blockPadding = 8, 6, 5
	blockHeading                        = 22
	leastRowPitch, mostRowPitch         = 17, 40
)

func (k *Picture) drawTable(listing content.Listing) {
	const width = 260
	area := k.Layout.Figure
	k.drawWholeTable(listing, paint.Around(paint.Centre(area), width, area.Dy()))
}

func (k *Picture) drawSplit(listing content.Listing) {
	const widest = 700
	area := paint.Around(paint.Centre(k.Layout.Figure), min(k.Layout.Figure.Dx(), widest), k.Layout.Figure.Dy())
	whole := draw.Box(area.Min.X, area.Min.Y, paint.Round(0.34*area.Dx()), area.Dy())
	parts := draw.Rect{Min: area.Min.Add(paint.Round(0.58*area.Dx()), 0), Max: area.Max}
	k.drawWholeTable(listing, whole)
	k.drawTablets(listing, parts)
	between := draw.Rect{Min: draw.Point{X: whole.Max.X, Y: area.Min.Y}, Max: draw.Point{X: parts.Min.X, Y: area.Max.Y}}
	k.drawStep(between, "stored", "as tablets")
}

func (k *Picture) drawTabletsBesideServers(listing content.Listing) {
	k.drawTablets(listing, k.Layout.Figure)
	if len(listing.Tablets) > 0 {
		k.drawStep(k.Layout.Space, trace.Counted(listing.Tablets[0].Replicas, "replica"), "of each")
	}
}

// drawStep draws an arrow from one picture of a table to the next, such as from the whole table to its tablets. The
// arguments first and second are the two halves of its label. They go above and below a horizontal arrow, or together
// beside a vertical one.
func (k *Picture) drawStep(room draw.Rect, first, second string) {
	const clear = 10
	middle, style := paint.Centre(room), paint.Centred(paint.Strong(draw.Muted))
	if room.Dx() > 3*room.Dy() {
		k.traffic.DrawArrow(route.Way{{X: middle.X, Y: room.Min.Y + 4}, {X: middle.X, Y: room.Max.Y - 2}}, draw.Muted)
		beside := draw.Rect{Min: draw.Point{X: middle.X + clear, Y: room.Min.Y}, Max: room.Max}
		k.pen.WriteAndTake(beside, paint.Strong(draw.Muted), first+" "+second)
		return
	}
	k.traffic.DrawArrow(route.Way{{X: room.Min.X + clear, Y: middle.Y}, {X: room.Max.X - clear, Y: middle.Y}}, draw.Muted)
	k.pen.WriteAndTake(paint.Around(middle.Add(0, -16), room.Dx(), paint.LineHeight), style, first)
	k.pen.WriteAndTake(paint.Around(middle.Add(0, 16), room.Dx(), paint.LineHeight), style, second)
}

func (k *Picture) drawWholeTable(listing content.Listing, box draw.Rect) {
	box = paint.Inset(box, 2)
	style := draw.Style{Fill: draw.Solid(draw.Rule), Stroke: draw.Solid(draw.Hair), Width: 1}
	title := "table " + paint.Quoted(listing.Name)
	if listing.Name == "" {
		style.Fill, style.Dash, title = draw.Solid(draw.Background), paint.Dashed, "no table yet"
	}
	k.pen.List.Rect(box, blockRadius, style)
	k.pen.Take(box)
	k.writeBlockHeading(box, draw.Text, title)
	k.drawRows(box, listing.Key, listing.Keys(), 0)
	k.Board.DrewShape(query.Subject{Kind: query.TabletSubject}, k.Board.Rounded(box, blockRadius))
}

func (k *Picture) drawTablets(listing content.Listing, area draw.Rect) {
	mostRows := 0
	for _, tablet := range listing.Tablets {
		mostRows = max(mostRows, len(tablet.Keys))
	}
	for i, box := range blocks(paint.Inset(area, 2), len(listing.Tablets)) {
		tablet := listing.Tablets[i]
		k.drawTabletBlock(box, tablet)
		k.drawRows(box, listing.Key, tablet.Keys, mostRows)
		k.pen.Take(box)
		if k.Frame.Playback != nil { // A step takes the tablet's replicas from here to their servers.
			k.Board.Drew(query.Subject{Kind: query.CellSubject, Name: vocab.Replica.Key(tablet.Tablet)}, box)
		}
		if k.Matrix == nil { // If the servers are drawn, a stop highlights the tablet's column in the matrix instead.
			k.Board.DrewShape(tabletSubject(tablet.Number), k.Board.Rounded(box, blockRadius))
		}
	}
}

func tabletSubject(number int) query.Subject {
	return query.Subject{Kind: query.TabletSubject, Index: uint64(number)}
}

// blocks divides an area into count blocks: side by side if the area is wide, and otherwise stacked. It returns fewer
// blocks if they would be too small to read.
func blocks(area draw.Rect, count int) (all []draw.Rect) {
	const leastWidth, leastHeight = 90, 48
	step, size := draw.Point{}, draw.Point{X: area.Dx(), Y: area.Dy()}
	if area.Dx() > 2*area.Dy() {
		count = min(count, int(area.Dx()/leastWidth))
		step.X = (area.Dx() + blockGap) / float32(max(1, count))
		size.X = step.X - blockGap
	} else {
		count = min(count, int(area.Dy()/leastHeight))
		step.Y = (area.Dy() + blockGap) / float32(max(1, count))
		size.Y = step.Y - blockGap
	}
	for i := range count {
		at := area.Min.Add(float32(i)*step.X, float32(i)*step.Y)
		all = append(all, draw.Box(paint.Round(at.X), paint.Round(at.Y), paint.Round(size.X), paint.Round(size.Y)))
	}
	return all
}

func (k *Picture) drawTabletBlock(box draw.Rect, tablet content.ListedTablet) {
	fill, ink := k.mark(tablet.TabletName).Colors()
	k.pen.List.Rect(box, blockRadius, draw.Style{Fill: draw.Solid(fill)})
	name := "tablet " + strconv.Itoa(tablet.Number)
	if tablet.Range.Tablet == "" {
		k.writeBlockHeading(box, ink, name)
		return
	}
	keys := fmt.Sprintf("%d–%d", tablet.Range.From, tablet.Range.To-1)
	k.writeBlockHeading(box, ink, name+": keys "+keys, name+": "+keys, name)
}

func (k *Picture) writeBlockHeading(block draw.Rect, ink draw.Token, wordings ...string) {
	style := draw.TextStyle{Font: draw.SansSemi, Size: paint.SizeBubble, Color: draw.Solid(ink)}
	heading := draw.Box(block.Min.X+blockPadding+3, block.Min.Y+2, block.Dx()-2*blockPadding-3, blockHeading)
	k.pen.Write(heading, style, wordings...)
}

// blockBody returns the part of a block below its heading.
func blockBody(block draw.Rect) draw.Rect {
	return draw.Rect{Min: block.Min.Add(blockPadding, blockHeading+2), Max: block.Max.Add(-blockPadding, -blockPadding+2)}
}

// drawRows lists a table's rows below a block's heading, or writes their number if they do not fit. The argument room
// is the least number of rows to leave space for, so that neighbouring blocks can have rows of equal height.
func (k *Picture) drawRows(block draw.Rect, column string, keys []int64, room int) {
	body := blockBody(block)
	var lines []string
	for _, key := range keys {
		lines = append(lines, column+" "+strconv.FormatInt(key, 10))
	}
	room = max(1, room, len(lines))
	if float32(room)*leastRowPitch > body.Dy() {
		lines, room = []string{trace.Counted(len(keys), "row")}, 1
	}
	pitch := min(mostRowPitch, body.Dy()/float32(room))
	for i, line := range lines {
		row := draw.Box(body.Min.X, paint.Round(body.Min.Y+float32(i)*pitch), body.Dx(), paint.Round(pitch)-2)
		k.pen.List.Rect(row, 4, draw.Style{Fill: draw.Solid(draw.Background)})
		style := draw.TextStyle{Font: draw.SansMedium, Size: paint.SizeBubble, Color: draw.Solid(draw.Text)}
		k.pen.Write(draw.Rect{Min: row.Min.Add(8, 0), Max: row.Max}, style, line)
	}
}

// drawCatalog fills a master's disk with a block for each tablet. Each block lists the tablet's servers, to show that
// the catalog stores locations and no rows.
func (k *Picture) drawCatalog(m content.Master, area draw.Rect) {
	if len(m.Disk.Tables) == 0 {
		return
	}
	tablets := m.Disk.Tables[0].Tablets
	for i, box := range blocks(area, len(tablets)) {
		listed := content.ListedTablet{TabletName: tablets[i].TabletName}
		listed.Range, _ = k.Frame.State.KeyRange(listed.Tablet)
		k.drawTabletBlock(box, listed)
		k.drawPlacement(blockBody(box), tablets[i])
	}
}

// drawPlacement names a tablet's leader on one line, and its other replicas on the next.
func (k *Picture) drawPlacement(body draw.Rect, tablet content.Tablet) {
	followers := slices.DeleteFunc(tablet.Placement().Voters, func(server string) bool { return server == tablet.Leader })
	body.Max.Y -= 2
	k.pen.List.Rect(body, 4, draw.Style{Fill: draw.Solid(draw.Background)})
	line := min(22, body.Dy()/2)
	upper := draw.Box(body.Min.X+6, paint.Centre(body).Y-line, body.Dx()-8, line)
	leader := widget.Item{Crown: true, Words: paint.Fit(paint.Strong(0), upper.Dx()-16, tablet.Leader+" leads", tablet.Leader)}
	if tablet.Leader == "" {
		leader.Words = "?"
	}
	leader.Draw(k.pen, upper)
	others := strings.Join(followers, ", ")
	k.pen.Write(draw.Box(upper.Min.X, upper.Max.Y, upper.Dx(), line), paint.Small(draw.Muted), "also on "+others, others)
}
