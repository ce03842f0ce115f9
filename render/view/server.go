package view

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// Measures of the stage with tablet servers: a row of masters above rows of cards.
const (
	mostServers = 20
	fewServers  = 5   // which have large cards
	highPhone   = 380 // the least height of a phone's stage that has room for them

	cardWidth, cardHeight = 220, 78
	cardLeast, cardLow    = 106, 44 // the least width that has room for a state, and the height of small cards
	cardGap, cardRadius   = 10, 10
	cardPadding           = 14
	cardPaddingSmall      = 8
	cardPitch             = 260     // of large cards
	masterRow             = 158     // the height of masters with shelf rows in the reference, clear of the legend above
	masterRowMany         = 112     // and of those without
	belowMasters          = 100     // words below the masters end here, from their centres
	clientRoom            = 120     // from a client's centre to the cards: its words
	bubbleRoom            = 112     // from one master to the next, if both say something
	rowLeft, rowRight     = 218, 50 // from the stage's edges to the outer masters of a full row
	rowLift               = 10      // how much higher than elsewhere their shelf rows stand: messages pass under them
)

// tabletServer reports whether a node is drawn as a card.
func (p Place) tabletServer() bool { return p.Kind == trace.TabletServer }

// cards reports whether there are tablet servers on the stage.
func (l *Layout) cards() bool { return l.card.Y != 0 }

// row reports whether the masters stand beside each other, above the cards. On a phone they stand as without.
func (l *Layout) row() bool { return l.cards() && !l.Phone && l.plan == nil }

// rows places the masters beside each other, to the right of the clients, and the servers below them, in as few rows as their words allow.
func (l *Layout) rows(masters, servers []Place, clients int) {
	r, y, words := float32(radius), float32(masterRow), InRow
	if len(masters) > 3 {
		r, y, words = radiusMany, masterRowMany, Under
	}
	y += max(0, l.Size.Y-396) * 0.25
	left, right := max(rowLeft, l.Size.X*0.36), l.Size.X-84
	if clients == 0 {
		left = l.Size.X - right
	}
	if float32(len(masters)-1)*2*r > right-left {
		left, right = min(left, rowLeft), l.Size.X-rowRight
	}
	if float32(len(masters)-1)*bubbleRoom > right-left {
		words = Silent
	}
	for i := range masters {
		part := (float32(i) + 0.5) / float32(len(masters))
		if len(masters) > 2 {
			part = float32(i) / float32(len(masters)-1)
		}
		masters[i].At = draw.Point{X: paint.Round(left + (right-left)*part), Y: paint.Round(y)}
		masters[i].Radius, masters[i].Words = r, words
	}
	n, wide := len(servers), l.Size.X-2*paint.Margin+cardGap
	columns, height, widest := n, float32(cardHeight), cardPitch*max(1, l.Size.X/860)
	if n > fewServers {
		columns, height = min(n, max(1, int(wide/(cardLeast+cardGap)))), cardLow
		tall := l.Size.Y - paint.Margin - y - belowMasters
		lines := max(1, min((n+columns-1)/columns, int((tall+cardGap)/(cardLow+cardGap))))
		columns = (n + lines - 1) / lines
	}
	pitch := min(widest, wide/float32(columns))
	l.card = draw.Point{X: paint.Round(min(cardWidth, pitch-cardGap)), Y: height}
	lines := (n + columns - 1) / columns
	l.floor = l.Size.Y - paint.Margin - float32(lines)*(height+cardGap) + cardGap
	if len(masters) == 0 { // logs of servers alone
		l.floor = min(l.floor, max(l.floor/2, clientRoom+70))
	}
	for i := range servers {
		row, column := i/columns, i%columns
		inRow := min(columns, n-row*columns)
		servers[i].At = draw.Point{X: paint.Round(l.Size.X/2 + (float32(column)-float32(inRow-1)/2)*pitch),
			Y: paint.Round(l.floor + float32(row)*(height+cardGap) + height/2)}
	}
}

// serversShown is how many tablet servers there is room for: on a phone a few, if the stage is higher than without.
func (l *Layout) serversShown() int {
	switch {
	case !l.Phone:
		return mostServers
	case l.Size.Y < highPhone && l.arrangement == alone:
		return 0
	}
	return 4
}

// strip places the servers of a phone below everything else.
func (l *Layout) strip(servers []Place) {
	pitch := (l.Size.X - paint.Edge) / float32(len(servers))
	l.card = draw.Point{X: paint.Round(pitch - paint.Edge), Y: cardLow}
	l.floor = l.Size.Y - paint.Edge - cardLow
	for i := range servers {
		servers[i].At = draw.Point{X: paint.Round(paint.Edge/2 + (float32(i)+0.5)*pitch), Y: l.floor + cardLow/2}
	}
}

// area returns the rectangle of a client's pill or a server's card.
func (l *Layout) area(p Place) draw.Rect {
	if l.plan != nil {
		return l.plan.Spot(p.Node).Box
	}
	w, h := l.card.X, l.card.Y
	if p.Kind == trace.Client {
		w, h = l.pill()
	}
	return draw.Box(p.At.X-w/2, p.At.Y-h/2, w, h)
}

// inWay reports whether another node stands in a row with two and between them. Rings and triangles have no such three.
func (l *Layout) inWay(from, to Place) bool {
	return l.cards() && from.At.Y == to.At.Y && slices.ContainsFunc(l.Places, func(p Place) bool {
		return p.At.Y == from.At.Y && min(from.At.X, to.At.X) < p.At.X && p.At.X < max(from.At.X, to.At.X)
	})
}

// over leads a path above the nodes between two.
func (l *Layout) over(from, to Place) [mostCorners]draw.Point {
	lift, aside := l.card.Y/2+cardGap, l.card.X/4
	if from.Radius != 0 {
		lift, aside = from.Radius+plateOutset+rowLift, from.Radius
	}
	if to.At.X < from.At.X {
		aside = -aside
	}
	return [...]draw.Point{from.At, from.At.Add(aside, -lift), to.At.Add(-aside, -lift), to.At}
}

// cards draws the tablet servers.
func (s *scene) cards(p *paint.Pen) {
	for i := range s.nodes {
		if n := &s.nodes[i]; n.place.tabletServer() {
			n.card(p)
		}
	}
}

// frame draws a server's card without what is on it, and returns the colour of its name.
func (n *node) frame(p *paint.Pen, area draw.Rect) draw.Token {
	if n.place.Node == n.scene.model.Selected {
		p.List.Rect(paint.Inset(area, -3.5), cardRadius+3.5, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc})
	}
	s := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	ink := draw.Text
	switch {
	case n.strange():
		s, ink = n.strangerStyle()
	case !n.born:
		s.Fill, ink = draw.Solid(draw.Background), draw.Muted
	case n.process == trace.Crashed:
		s.Fill, s.Width, s.Dash, ink = draw.Solid(draw.Background), 2, draw.Dash{On: 5, Off: 4}, draw.Muted
		p.Marks.Add(legend.Crashed)
	case n.process == trace.Paused:
		s.Hatch = draw.Fade(draw.Muted, 0.2) // words stand on it
		p.Marks.Add(legend.Paused)
	}
	p.List.Rect(area, cardRadius, s)
	return ink
}

func (n *node) card(p *paint.Pen) {
	area := n.scene.layout.area(n.place)
	ink := n.frame(p, area)
	name := paint.Word{Text: n.id, Font: draw.SansSemi, Size: paint.SizeBubble, Color: ink, Gap: paint.WordGap}
	if area.Max.Y-area.Min.Y < cardLow {
		p.Line(area.Min.X+cardPaddingSmall, area.Min.Y+3, paint.Fitting([]paint.Word{name}, area.Max.X-area.Min.X-2*cardPaddingSmall))
		return
	}
	if area.Max.Y-area.Min.Y < cardHeight {
		room := area.Max.X - area.Min.X - 2*cardPaddingSmall
		p.Line(area.Min.X+cardPaddingSmall, area.Min.Y+4, paint.Fitting([]paint.Word{name}, room))
		state := n.stateWords()
		if paint.LineWidth(state) > room && n.process == trace.Running {
			state = n.signs(state)
		}
		p.Line(area.Min.X+cardPaddingSmall, area.Min.Y+4+paint.LineHeight, paint.Fitting(state, room))
		return
	}
	room := area.Max.X - area.Min.X - 2*cardPadding
	title := paint.Fitting([]paint.Word{name}, room)
	p.Line(area.Min.X+cardPadding, area.Min.Y+8, title)
	state := n.stateWords()
	if rest := room - paint.LineWidth(title) - paint.WordGap; len(state) > 0 && paint.LineWidth(state) > rest {
		state[0].Text, _, _ = strings.Cut(state[0].Text, " to ") // "nothing new to report", "reports 1 tablet to M2"
		state = paint.Fitting(state, rest)
	}
	p.Line(paint.Round(area.Max.X-cardPadding-paint.LineWidth(state)), area.Min.Y+8, state)
	if !n.strange() {
		n.server().DrawTablets(p, kudu.Card{Area: draw.Rect{Min: area.Min.Add(cardPadding, 0), Max: area.Max.Add(-cardPadding, 0)}, Heading: n.doing(),
			Name: n.scene.tabletName, Questioned: n.scene.questioned})
	}
}

// signs says with signs and numbers what has no room in words: what a server has to report, or how many of its tablets lead
// and follow.
func (n *node) signs(words []paint.Word) []paint.Word {
	if n.strange() || n.group != nil && n.group.Role.Known() {
		return words
	}
	number := func(g paint.Glyph, count int) []paint.Word {
		w := paint.Say(draw.SansMedium, draw.Text, strconv.Itoa(count))
		return []paint.Word{{Glyph: g, Gap: 3}, w}
	}
	if _, most, _ := n.server().Dirty(); most > 0 {
		return number(paint.SheetGlyph, most)
	}
	all, led := n.server().Replicated()
	return append(number(paint.LeaderGlyph, led), number(paint.FollowerGlyph, all-led)...)
}

// doing says in short what a server has to tell, on a small card only if that is something; else what tablets it has.
func (n *node) doing() string {
	small := n.scene.layout.card.Y < cardHeight
	switch reports, tablets := n.server().Reports(n.told), n.server().Counted(); {
	case reports != "" && (!small || reports != kudu.Idle && tablets != ""):
		return reports
	case tablets != "":
		return tablets
	}
	return "runs"
}

// unborn is what is said of a node without a process. Logs do not tell what was before their first line, but those of masters
// may tell that it has registered.
func (n *node) unborn() string {
	if !n.scene.model.Wall {
		return paint.Unstarted
	}
	with, count := "", 0
	for i := range n.scene.nodes[:n.scene.masters] {
		m := &n.scene.nodes[i]
		if _, ok := query.Find(n.scene.trace, m.state, trace.Memory, vocab.Server.Key(n.id)); ok && n.place.tabletServer() {
			with, count = m.id, count+1
		}
	}
	switch count {
	case 0:
		return "nothing known yet"
	case 1:
		return "known to " + with
	}
	return "known to " + trace.Counted(count, "master")
}

// stateWords is the line of a card: what became of the process, else what the server is in the group shown, else what
// tablets it has.
func (n *node) stateWords() []paint.Word {
	life := n.life()
	switch {
	case n.strange():
		return n.opinionWords()
	case life != nil:
		return life
	case n.machine.ClockOff():
		return n.machine.Words()
	case n.group == nil || !n.group.Role.Known():
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, n.doing())}
	}
	w := paint.Say(draw.SansMedium, draw.Muted, n.role.String())
	w.Gap = paint.TagGap
	switch leader, ok := n.believed(); {
	case n.stale:
		w = paint.Say(draw.SansSemi, draw.Text, "STALE")
	case n.role == trace.Leader:
		w.Text, w.Font, w.Color = "leads", draw.SansSemi, draw.Text
	case n.role == trace.Follower && ok:
		w.Text = "follows " + n.scene.name(leader)
	}
	if !n.known {
		return []paint.Word{w}
	}
	return []paint.Word{w, paint.TermTag(n.term)}
}

func (n *node) server() kudu.TabletServer { return n.scene.server(n.place.Node) }

func (s *scene) server(id trace.NodeID) kudu.TabletServer {
	out := kudu.TabletServer{Cursor: s.model.Cursor, Node: id, Main: s.group}
	if n := s.member(id); n != nil {
		out.Process = n.process
	}
	return out
}

// tabletName returns a tablet's place in its table, as far as the trace has it.
func (s *scene) tabletName(id string) vocab.TabletName {
	if len(s.trace.Annotations()) == 0 {
		return vocab.TabletName{Tablet: id}
	}
	return s.model.State().TabletName(id)
}

func (s *scene) withTabletNames(text string) string {
	if len(s.trace.Annotations()) == 0 {
		return text
	}
	return s.model.State().WithTabletNames(text)
}
