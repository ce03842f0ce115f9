package view

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/narrate"
	"tabletop/render/view/internal/paint"
)

// client is one client with its last operation.
type client struct {
	scene  *scene
	place  Place
	name   string
	invoke trace.EventID // of the operation that began or ended last, NoEvent for none
	answer trace.EventID // its Return, NoEvent while it is open
	paused bool
	dead   bool
}

// lastClient returns the client that called or was answered last, 0 if none has lately.
func (m *Model) lastClient() trace.NodeID {
	events, now := m.Cursor.Trace().Events, m.Cursor.Event()
	for e := now; e >= max(0, now-lookBack); e-- {
		if k := events[e].Kind; k == trace.Invoke || k == trace.Return {
			return events[e].Node
		}
	}
	return 0
}

func (s *scene) client(p Place) client {
	if p.Node == 0 {
		return client{scene: s, place: p, name: strconv.Itoa(s.layout.crowd) + " clients", invoke: trace.NoEvent, answer: trace.NoEvent}
	}
	c := client{scene: s, place: p, name: paint.ClientName(s.trace.Node(p.Node).Name), invoke: trace.NoEvent,
		answer: trace.NoEvent}
	process := trace.Process(s.model.Cursor.Node(p.Node).Process.V)
	c.paused, c.dead = process == trace.Paused, process == trace.Crashed
	now := s.model.Cursor.Event()
	for e := now; e >= max(0, now-lookBack); e-- {
		switch ev := &s.trace.Events[e]; {
		case c.invoke != trace.NoEvent && ev.At < s.now():
			return c
		case ev.Node != p.Node:
		case ev.Kind == trace.Return && ev.Cause >= 0: // requests may overlap, so it need not answer the last one
			c.invoke, c.answer = ev.Cause, e
			return c
		case ev.Kind == trace.Invoke && c.invoke == trace.NoEvent: // an answer of this very instant still comes first
			c.invoke = e
		}
	}
	return c
}

func (l *Layout) pill() (w, h float32) {
	if l.arrangement == band {
		return bandPill, l.high
	}
	if l.Phone {
		clients := 0
		for _, p := range l.Places {
			if p.Kind == trace.Client {
				clients++
			}
		}
		return min(pillWidthPhone, (l.Size.X-2*paint.Edge)/float32(max(1, clients))-paint.Edge), l.high
	}
	if l.dense {
		return pillDense, l.high
	}
	return pillWidth, l.high
}

func (c *client) pill(p *paint.Pen) {
	at, area := c.place.At, c.scene.layout.area(c.place)
	w, h := area.Dx(), area.Dy()
	if c.place.Node != 0 && c.place.Node == c.scene.model.Selected {
		p.List.Rect(paint.Inset(area, -3.5), h/2+3.5, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc})
	}
	s := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	ink := draw.Text
	switch {
	case c.dead:
		s.Fill, s.Width, s.Dash, ink = draw.Solid(draw.Background), 2, draw.Dash{On: 5, Off: 4}, draw.Muted
	case c.paused:
		s.Hatch = draw.Fade(draw.Muted, 0.55)
	}
	p.List.Rect(area, h/2, s)
	size := float32(paint.SizePill)
	if c.scene.layout.Phone {
		size = paint.SizeBubble
	}
	switch name := paint.Clip(c.name, 14); {
	case c.scene.layout.dense:
		c.inside(p, area, ink)
	case c.scene.layout.Phone && paint.Width(draw.SansSemi, size, name) > w-6: // many clients: the table has their names
		if c.answer != trace.NoEvent && c.scene.model.Illegal[c.answer] {
			p.Cross(at, 4, 2, draw.AlarmGlyph)
		}
	default:
		p.List.Text(draw.Point{X: at.X, Y: at.Y + 5}, name, draw.TextStyle{Font: draw.SansSemi, Size: size,
			Align: draw.Center, Color: draw.Solid(ink)})
	}
	if c.paused {
		badge := draw.Point{X: at.X + w/2 - 8, Y: at.Y - h/2 + 2}
		p.List.Circle(badge, 11, draw.Style{Fill: draw.Solid(draw.Background)})
		p.List.Circle(badge, 9.3, draw.Style{Fill: draw.Solid(draw.Muted)})
		p.Pause(badge, draw.Background)
	}
}

// inside writes a client's name and its last answer into the pill, when there is no room for words under it.
func (c *client) inside(p *paint.Pen, area draw.Rect, ink draw.Token) {
	top := (area.Min.Y+area.Max.Y)/2 - paint.LineHeight/2
	p.Line(area.Min.X+pillPadding, top, []paint.Word{paint.Say(draw.SansSemi, ink, paint.Clip(c.name, 9))})
	var last []paint.Word
	switch {
	case c.strange():
		return
	case c.answer != trace.NoEvent:
		last = []paint.Word{paint.Say(draw.SansMedium, draw.Text, paint.Clip(c.scene.text(c.answer), 9))}
		if c.scene.model.Illegal[c.answer] {
			last = append([]paint.Word{{Glyph: paint.CrossGlyph, Gap: paint.RowGap / 2}}, last...)
		}
	case c.invoke != trace.NoEvent:
		last = []paint.Word{paint.Say(draw.SansMedium, draw.Muted, paint.Elapsed(c.scene.now()-c.scene.trace.TimeOf(c.invoke)))}
	default:
		return
	}
	p.Line(area.Max.X-pillPadding-paint.LineWidth(last), top, last)
}

// waiting returns the words of an open operation, nil if there is none.
func (c *client) waiting() []paint.Word {
	if c.invoke == trace.NoEvent || c.answer != trace.NoEvent {
		return nil
	}
	s := c.scene
	return []paint.Word{paint.Say(draw.MonoMedium, draw.Text, paint.Clip(paint.Asked(s.text(c.invoke)), 18)),
		paint.Say(draw.SansMedium, draw.Muted, paint.Elapsed(s.now()-s.trace.TimeOf(c.invoke)))}
}

func (s *scene) text(e trace.EventID) string {
	if s.model.Wall { // a logged result is shown as it was written
		return s.trace.Text(s.trace.Events[e].Text)
	}
	return vocab.ShortResult(s.trace.Text(s.trace.Events[e].Text))
}

// words draws under the pill what the client waits for or what it concluded; on a phone they stand beside it.
func (c *client) words(p *paint.Pen) {
	if c.strange() || c.scene.layout.dense {
		return
	}
	if c.scene.layout.arrangement == band {
		c.wordsInBand(p)
		return
	}
	w, h := c.scene.layout.pill()
	at := c.place.At
	top := at.Y + belowBubble
	if len(c.scene.clients) > 1 {
		top = at.Y + h/2 + 6
	}
	text, wait := c.says(), c.waiting()
	illegal := c.answer != trace.NoEvent && c.scene.model.Illegal[c.answer]
	alarm := []paint.Word{{Glyph: paint.CrossGlyph, Gap: paint.TagGap}, paint.Say(draw.SansSemi, draw.Text, "Wrong answer")}
	place := func(span float32) float32 { return p.Within(at.X-span/2, span) }
	if c.scene.layout.Phone {
		alarm[1].Text = paint.Clip(c.scene.text(max(c.answer, 0)), 12) + ": wrong answer"
		if illegal {
			text = ""
		}
		top = at.Y - paint.BubbleHeight/2
		if len(c.scene.clients) > 1 { // only an alarm finds room, above the pill
			wait, text, top = nil, "", at.Y-h/2-paint.ChipHeight-6
			alarm[1].Text = "Wrong answer"
			w = -w - 16
		}
		place = func(span float32) float32 { return p.Within(at.X+w/2+16, span) }
	}
	step := float32(belowMemory - belowBubble)
	if c.scene.layout.narrow && len(c.scene.clients) == 1 { // the row of the bubbles has no room beside A's
		top, step = at.Y+belowMemory-4, paint.BubbleHeight+4
		if c.scene.layout.cards() { // and the one below it none beside what stands under a bubble
			top = at.Y + h/2 + 6
		}
	}
	if wait != nil {
		p.Label(place(paint.LineWidth(wait)), top+4, wait)
	}
	if text != "" {
		p.Bubble(place(paint.BubbleWidth(text)), top, text)
		top += step
	}
	if illegal {
		p.Chip(place(paint.ChipWidth(alarm)), top+1, alarm, true)
	}
}

// strange reports whether the lens of another node is on.
func (c *client) strange() bool {
	m := c.scene.model
	return m.lens() && m.Selected != c.place.Node
}

// says returns what the client concludes from its last answer, empty while it waits.
func (c *client) says() string {
	if c.answer == trace.NoEvent {
		return ""
	}
	result := c.scene.text(c.answer)
	verb, what, _ := strings.Cut(c.scene.text(c.invoke), " ")
	table, _, _ := strings.Cut(what, " ")
	if told, ok := narrate.Conclusion(c.scene.traits, c.scene.text(c.invoke), result); ok {
		return told
	}
	switch traits := c.scene.traits; {
	case what == "" || !traits.Catalog && !traits.Ring && !c.scene.model.Wall: // the words below are those of tables and rows
		return paint.Clip(result, 24)
	case result == vocab.ResultNotFound:
		return "No " + paint.Clip(table, 14) + " here."
	case result == vocab.ResultAlreadyPresent:
		return paint.Clip(what, 14) + " exists."
	case result == vocab.ResultTimedOut:
		return "No answer in time."
	case result == vocab.ResultTooFewServers:
		return "Too few servers."
	case result == vocab.ResultConfigurationError:
		return "No leader there."
	case result == vocab.ResultOK && verb == "create":
		return paint.Clip(what, 12) + " is created."
	case result == vocab.ResultOK && verb == "open":
		return "I have " + paint.Clip(what, 14) + "."
	case traits.Ballots && result == vocab.ResultNoRow:
		return "There is no row."
	case verb == "add-master" && result == vocab.ResultUnrecoverable:
		return paint.Clip(table, 12) + " cannot catch up."
	case traits.Ballots && refusedFor(result) != "":
		return "Refused: already " + paint.Clip(refusedFor(result), 8)
	case result == vocab.ResultOK && traits.Catalog && doneWords[verb] != "":
		return paint.Clip(table, 12) + " " + doneWords[verb] + "."
	}
	const most = 24
	if len(verb)+len(": ")+len(result) > most || verb == "insert" || verb == "cas" { // what it was told matters more than what it asked for
		return paint.Clip(result, most)
	}
	return verb + ": " + result
}

// doneWords follow the name of a table or a master when an operation on it has succeeded.
var doneWords = map[string]string{
	"alter": "is altered", "rename": "is renamed", "delete": "is deleted", "write": "has the rows",
	"add-master": "is added", "remove-master": "is removed",
}

// refusedFor returns the row that made a conditional write fail, empty for any other result.
func refusedFor(result string) string {
	if _, refused := vocab.ParseNotApplied(result); !refused {
		return ""
	}
	_, row := vocab.CarriedValue(result)
	return row
}
