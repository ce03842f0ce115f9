package kudu

import (
	"cmp"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/clientcard"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// drawClient draws a client with what it remembers, and with the state of its latest request.
func (k *Picture) drawClient(c content.Client) {
	place := k.Layout.Client(c.ID)
	rows := k.answersOf(c)
	switch {
	case c.Stranger():
	case k.Layout.Writing:
		if k.Layout.View == query.TimelineView { // The timeline shows the answers.
			rows = nil
		}
		rows = append(k.workloadOf(c), rows...)
	case c.Invoke == trace.NoEvent && c.HasWorkload():
		rows = []clientcard.Row{clientcard.Remark(eventtext.KeepsWorking, part.Quiet)}
	case c.Locations != nil && !c.ShowsTold():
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

// answersOf returns the last change of a table that a master confirmed to a client, if that still matters, and the
// outcome of the client's latest request.
func (k *Picture) answersOf(c content.Client) (rows []clientcard.Row) {
	if c.Told != nil && (c.ShowsTold() || k.Layout.Writing) {
		rows = []clientcard.Row{clientcard.Answer(c.Told, false, eventtext.Says(c.Told))}
		if c.Guesses() {
			rows[0].Told = part.Told{Heading: "only guesses", Wordings: []string{paint.Quoted("It is mine.")}, State: part.Held}
		}
	}
	isTold := rows != nil && c.Told.Return == c.Return && !c.Guesses()
	if outcome, shown := k.outcomeOf(c); shown && !isTold {
		if rows != nil {
			rows = clientcard.After(rows[0], outcome)
		} else {
			rows = []clientcard.Row{outcome}
		}
	}
	for i := range rows {
		if c.Faded {
			rows[i].Tone = part.Quiet
		}
	}
	return rows
}

// outcomeOf returns what a client waits for, or how its request ended. It reports false if that is not shown.
func (k *Picture) outcomeOf(c content.Client) (clientcard.Row, bool) {
	if !c.HasOutcome {
		return clientcard.Row{}, false
	}
	wordings, failed := eventtext.Outcome(k.Frame.Trace(), c.Invoke, c.Return)
	if c.Return == trace.NoEvent {
		return clientcard.Awaited(wordings...), true
	}
	return clientcard.Answer(c.Client, failed, wordings...), true
}

// withLocations adds the locations of tablets that a client has cached.
func (k *Picture) withLocations(c content.Client, rows []clientcard.Row) []clientcard.Row {
	memory := shelf{Picture: k, node: c.ID, kind: trace.Memory}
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

// workloadOf returns the progress and the problems of a client's workload.
func (k *Picture) workloadOf(c content.Client) (rows []clientcard.Row) {
	progress, trouble := eventtext.Writers(k.Frame.Trace(), c.Writers)
	if progress != "" {
		rows = append(rows, clientcard.Remark(progress, part.Quiet))
	}
	if trouble != "" {
		rows = append(rows, clientcard.Remark(trouble, part.Alarm))
	}
	return rows
}
