package kudu

import (
	"cmp"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/clientcard"
	"tabletop/render/view/internal/text/eventtext"
)

// drawClient draws a client with what it remembers, and with the state of its latest request.
func (k *painter) drawClient(c content.Client) {
	place := k.Layout.Client(c.ID)
	rows := k.answersOf(c)
	switch {
	case c.Stranger():
	case k.Layout.Writing:
		if k.Layout.View == query.TimelineView { // The timeline shows the answers.
			rows = nil
		}
		const narrowCard = 80 // Its words wrap, so with a trouble and the progress it would grow into the paths below it.
		remarks := clientcard.OfWriters(c.Client, c.Writers)
		if place.Box.Dx() < narrowCard {
			remarks = remarks[max(0, len(remarks)-1):]
		}
		rows = append(remarks, rows...)
	case c.Invoke == trace.NoEvent && c.HasWorkload():
		rows = clientcard.OfWorkload(c.Client, eventtext.KeepsWorking)
	case c.Locations != nil:
		rows = k.withLocations(c, rows)
	}
	card := clientcard.Draw(k.Board, c.Client, clientcard.Place{Box: place.Box, Room: place.Room, Crowd: k.Layout.Crowd}, rows)
	if card.Box.Empty() {
		return
	}
	memory := query.Subject{Kind: query.ShelfSubject, Node: c.ID, Shelf: trace.Memory}
	for _, s := range []query.Subject{memory, c.Answer()} {
		if _, drawn := k.Board.Where(s); !drawn && (s == memory || !c.HasOutcome) {
			k.Board.Drew(s, card)
		}
	}
}

// answersOf returns a client's earlier answers and the outcome of its latest request, in the order in which it got them.
func (k *painter) answersOf(c content.Client) (rows []clientcard.Row) {
	for i, earlier := range c.Earlier {
		isLatest := earlier.Return == c.Return
		isContradicted := i+1 < len(c.Earlier) && c.Earlier[i+1].Wrong() || c.HasOutcome && c.Wrong()
		for _, row := range k.rowsOf(earlier) {
			row.Needed = isLatest || earlier.Wrong() || isContradicted || k.World.IsContradicted(earlier)
			if !isLatest {
				row.Subjects = nil
			}
			if !isLatest && !row.Needed {
				row.Tone = part.Quiet
			}
			rows = append(rows, row)
		}
	}
	if c.HasOutcome {
		rows = append(rows, k.rowsOf(c.Client)...)
		if last := &rows[len(rows)-1]; c.Return != trace.NoEvent && c.Earlier != nil {
			last.Needed = true // Without it, the card would end in an answer that has since been put right.
		}
	}
	for i := range rows {
		if c.Faded && rows[i].Tone != part.Alarm {
			rows[i].Tone = part.Quiet
		}
	}
	return clientcard.InOrder(rows...)
}

// rowsOf returns what a client waits for, or how its request ended.
func (k *painter) rowsOf(c *viewmodel.Client) (rows []clientcard.Row) {
	t := k.Frame.Trace()
	wordings, failed := eventtext.Outcome(t, c.Invoke, c.Return)
	if master := content.ToldThatItExists(c); master != 0 {
		refusal := part.Told{Heading: eventtext.Name(t, master) + " said", State: part.Held, Tone: part.Alarm, Sign: part.Cross}
		refusal.Wordings, refusal.Needed = eventtext.ExistsAlready(label.OperationOf(t, c.Invoke).Object), true
		rows = append(rows, clientcard.Row{Told: refusal})
	}
	switch {
	case c.Return == trace.NoEvent:
		return append(rows, clientcard.Awaited(wordings...))
	case rows != nil:
		guess := part.Told{Heading: "it guesses", Wordings: []string{paint.Quoted("It is mine.")}, State: part.Held}
		return append(rows, clientcard.Row{Told: guess, Subjects: []query.Subject{c.Answer()}})
	case k.World.IsConfirmation(c):
		wordings = []string{eventtext.Says(c)}
	}
	answer := clientcard.Answer(c, failed, wordings...)
	if tries, _ := c.FailedTries(); c.Followed() && c.Failed() && !c.Wrong() && answer.Heading != "" {
		answer.Heading = eventtext.Name(t, t.Events[c.Return].Peer) + " refused"
		if tries > 1 {
			answer.Heading += " ×" + strconv.Itoa(tries)
		}
	}
	return []clientcard.Row{answer}
}

// withLocations adds the locations of tablets that a client has cached.
func (k *painter) withLocations(c content.Client, rows []clientcard.Row) []clientcard.Row {
	memory := shelf{painter: k, node: c.ID, kind: trace.Memory}
	cache := clientcard.Row{Told: part.Told{Heading: "its cache", Tone: part.Soft, State: part.Held}}
	cache.Subjects = []query.Subject{memory.subject()}
	for _, l := range c.Locations {
		cache.Subjects = append(cache.Subjects, memory.cell(vocab.Locations.Key(l.Table)))
		cache.Wordings = []string{"where " + l.Table + " is"}
		for _, t := range l.Tablets {
			cache.Values = append(cache.Values, part.Value{About: k.mark(t.TabletName), Words: cmp.Or(t.Leader, "?")})
		}
	}
	if cache.Values != nil {
		cache.Wordings = nil
	}
	return append([]clientcard.Row{cache}, rows...)
}
