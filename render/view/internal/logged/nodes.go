package logged

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// This file paints the nodes, the client, and the harm at the place where it happens.

const padding = 8

func lifeOf(k chronicle.Condition) part.Life {
	switch {
	case k == chronicle.Paused:
		return part.Paused
	case k.HasEnded(), k == chronicle.Silent, k == chronicle.Removed, k == chronicle.Stopping:
		return part.Gone
	}
	return part.Runs
}

// card returns the box of a node's card, which includes a master's memory.
func (p *Picture) card(n chronicle.NodeRef) draw.Rect {
	box := p.Layout.Box(n)
	if !box.Empty() && p.Memory(n) != nil {
		box.Max.X += p.Layout.memoryWidth
	}
	return box
}

func (p *Picture) paintNode(spot Spot) {
	n, state := spot.Node, p.State(spot.Node)
	shape := p.Pen.Card(p.card(n), lifeOf(state.Condition))
	if state.Condition.IsAway() {
		shape.Tone = part.Alarm
	}
	p.Cards[n] = shape
	if state.Condition == chronicle.Unknown {
		p.Pen.Shade(p.card(n).Grow(-2), part.Quiet)
	}
	inside := draw.Rect{Min: spot.Box.Min.Add(padding, 2), Max: spot.Box.Max.Add(-4, -2)}
	if p.Node(n).TabletServer {
		inside.Min.X += widthOf(p.Layout.columns)
		inside.Max.X -= p.Pen.Write(paint.Inset(inside, 4), part.Name(part.Plain).Aligned(draw.Right), p.Node(n).Name) + padding
	} else {
		inside = p.paintDisc(n, inside)
		p.paintMemory(n)
	}
	p.paintTags(p.tagsOf(n), inside)
}

// paintDisc draws a member's disc and name, and returns the room that is left. A name that is too long for the disc, such
// as an address, stands beside it in full.
func (p *Picture) paintDisc(n chronicle.NodeRef, inside draw.Rect) draw.Rect {
	const longestInDisc = 4
	state, name := p.State(n), p.Node(n).Name
	radius := min(22, inside.Dy()/2)
	if p.Layout.narrow {
		radius = min(radius, 16)
	}
	disc := part.Node{
		Name:     name,
		Life:     lifeOf(state.Condition),
		Role:     trace.Follower,
		Stale:    p.IsStale(n),
		Crashed:  state.Condition == chronicle.Crashed || state.Condition == chronicle.Exited,
		SlowDisk: state.Condition == chronicle.SlowDisk,
	}
	if state.Leads {
		disc.Role = trace.Leader
	} else if e, _ := p.shown(func(e *chronicle.Event) bool { return e.Kind == chronicle.Campaign && e.From == n }); e != nil {
		disc.Role = trace.Candidate
	}
	isLong := len([]rune(name)) > longestInDisc
	if isLong {
		// The names of a cluster's nodes usually differ in the number at their end.
		number := name[len(strings.TrimRight(name, "0123456789")):]
		disc.Name, radius = number[max(0, len(number)-2):], min(radius, 15)
	}
	p.Pen.Node(draw.Point{X: inside.Min.X + radius - 2, Y: paint.Centre(inside).Y}, radius, disc)
	inside.Min.X += 2*radius + 4
	if isLong {
		line := draw.Box(inside.Min.X, paint.Centre(inside).Y-part.LineHeight/2, inside.Dx(), part.LineHeight)
		if len(p.tagsOf(n)) > 0 {
			line = draw.Box(inside.Min.X, max(inside.Min.Y, line.Min.Y-part.TagHeight/2-1), inside.Dx(), part.LineHeight)
		}
		p.Pen.Write(line, part.Name(part.Plain), name)
		inside.Min.Y = line.Max.Y - 1
	}
	return inside
}

// tagsOf returns what is written on a node's card, the gravest first.
func (p *Picture) tagsOf(n chronicle.NodeRef) (all []part.Tag) {
	state := p.State(n)
	words := state.Condition.Wording().Tag
	switch k := state.Condition; {
	case k == chronicle.Unknown && !p.Node(n).HasLog:
		all = append(all, part.Says("no log", part.Quiet))
	case k == chronicle.Unknown, k == chronicle.Removed, k == chronicle.Starting:
		all = append(all, part.Fact(words, part.Quiet))
	case k == chronicle.Paused:
		all = append(all, part.Trouble(words, part.Plain))
	case k != chronicle.Runs:
		all = append(all, part.Trouble(words, part.Alarm))
	}
	if state.Inferred && words != "" {
		all = append(all, part.Says("inferred", part.Quiet))
	}
	if p.IsStale(n) {
		all = append(all, part.Trouble("stale leader", part.Alarm))
	}
	if slices.Contains(p.Suffering(chronicle.AnswersNoReads), n) {
		all = append(all, part.Fact("answers no reads", part.Alarm))
	}
	if slices.Contains(p.Suffering(chronicle.KnowsNoLeader), n) {
		all = append(all, part.Fact("knows no leader", part.Alarm))
	}
	if tag, found := p.eventTag(n); found && tag.Words != words {
		all = append(all, tag)
	}
	if term := p.termOf(n); term > 0 {
		all = append(all, part.Fact(paint.TermWords(term), part.Quiet))
	}
	if state.Inferred && words == "" && state.Leads {
		all = append(all, part.Says("inferred", part.Quiet))
	}
	return all
}

// eventTag returns the tag for a line of the frame that has no other symbol.
func (p *Picture) eventTag(n chronicle.NodeRef) (tag part.Tag, found bool) {
	e, _ := p.shown(func(e *chronicle.Event) bool { return e.From == n && hasTag(*e) })
	switch {
	case e == nil:
		return tag, false
	case e.Kind == chronicle.TimedOut:
		return part.Fact("request timed out", part.Alarm), true
	case e.Kind == chronicle.Dropped:
		return part.Fact("drops messages", part.Alarm), true
	}
	return part.Fact(e.Words, part.Accent), true
}

func hasTag(e chronicle.Event) bool {
	return e.Kind == chronicle.TimedOut || e.Kind == chronicle.Dropped || e.Kind == chronicle.Remark && e.Words != ""
}

// termOf returns the term that a member last logged, or 0 if that says nothing about the present.
func (p *Picture) termOf(n chronicle.NodeRef) uint64 {
	state, t := p.State(n), p.Trace.Trace()
	id := t.Lookup(p.Node(n).ID)
	isCurrent := state.Condition.TakesPart() || state.Condition == chronicle.CutOff
	switch {
	case state.Leads:
		return state.Term
	case !isCurrent || id == 0 || p.Node(n).TabletServer || p.System == chronicle.Ring:
		return 0
	}
	if g := p.Trace.Node(id).In(t.MainGroup()); g != nil && g.Term.Known() {
		return g.Term.V
	}
	return 0
}

// paintTags fills up to two lines with tags, and leaves out those that find no room.
func (p *Picture) paintTags(tags []part.Tag, room draw.Rect) {
	const between = 3
	mostLines := max(1, min(2, int(room.Dy()/(part.TagHeight+1))))
	var boxes []draw.Rect
	at, lines := room.Min, 1
	for i, tag := range tags {
		tags[i] = tag.Within(room.Dx(), tag.Words)
		width := min(tags[i].Width(), room.Dx())
		if at.X+width > room.Max.X {
			if lines == mostLines {
				break
			}
			at, lines = draw.Point{X: room.Min.X, Y: at.Y + part.TagHeight + 2}, lines+1
		}
		boxes = append(boxes, draw.Box(at.X, at.Y, width, part.TagHeight))
		at.X += width + between
	}
	down := (room.Dy() - float32(lines)*(part.TagHeight+2) + 2) / 2
	for i, box := range boxes {
		p.Pen.Tag(draw.Rect{Min: box.Min.Add(0, down), Max: box.Max.Add(0, down)}, tags[i])
	}
}

// paintHarm writes the heading of the members, and surrounds them if together they fail their clients.
func (p *Picture) paintHarm() {
	l, line := p.Layout, p.Layout.head
	if l.group.Empty() {
		return
	}
	titles := map[chronicle.System]string{chronicle.Catalog: "Masters", chronicle.Ring: "Ring"}
	title := titles[p.System]
	if title == "" {
		title = "Members"
	}
	if l.LeftOut > 0 && !l.inColumns {
		title += fmt.Sprintf(", and %d more", l.LeftOut)
	}
	line.Min.X += p.Pen.WriteAndTake(line, part.Label(part.Quiet), title) + paint.WordGap
	tags := p.harmTags()
	if len(tags) == 0 {
		return
	}
	group := l.group
	for _, n := range p.Members() {
		group = paint.Union(group, p.card(n))
	}
	p.Pen.LoopAroundCards(group.Grow(5), part.Alarm)
	for _, tag := range tags {
		if tag.Width() <= line.Dx() {
			p.refer(p.Pen.Tag(draw.Box(line.Min.X, line.Min.Y, tag.Width(), part.TagHeight), tag), tag.Words)
			line.Min.X += tag.Width() + 4
		}
	}
}

func (p *Picture) harmTags() (all []part.Tag) {
	switch {
	case p.Outage(chronicle.NoLeader) != nil:
		all = append(all, part.Trouble("no leader", part.Alarm))
	case p.Outage(chronicle.NoMajority) != nil, p.LacksMajority():
		all = append(all, part.Trouble("no majority", part.Alarm))
	case p.Outage(chronicle.WritesRefused) != nil:
		all = append(all, part.Trouble("refuses all writes", part.Alarm))
	}
	if p.LacksMajority() || p.SeveralAreAway() {
		all = append(all, part.Fact(p.AwayCount(), part.Alarm))
	}
	return all
}

// paintClient draws the client with the end of the request that the frame shows.
func (p *Picture) paintClient() {
	const tallest = 130
	box := p.Layout.client
	if box.Empty() {
		return
	}
	client := part.Client{Names: []string{"Client"}}
	e, shown := p.shown(func(e *chronicle.Event) bool { return e.Kind.IsOfClient() })
	if e != nil {
		told := part.Told{Wordings: []string{e.Words + ": " + e.Result, e.Result}, State: part.Held, Sign: part.Tick, Needed: true}
		if e.Words == "" {
			told.Wordings = told.Wordings[1:]
		}
		if e.Kind != chronicle.Answer {
			told.Tone, told.Sign = part.Alarm, part.Cross
		}
		if shown.Done < 1 {
			told = part.Told{Wordings: []string{e.Words}, State: part.Absent, Needed: true}
		}
		client.Told = append(client.Told, told)
	}
	_, answers := p.Pen.Client(box, draw.Box(box.Min.X, box.Min.Y, box.Dx(), tallest), client)
	if e == nil {
		return
	}
	if p.answer = answers[0]; e.Kind != chronicle.Answer {
		p.answer.Tone = part.Alarm
		p.refer(p.answer, "a wrong answer", "has timed out", "has failed")
	}
}
