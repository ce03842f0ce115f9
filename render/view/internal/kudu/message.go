package kudu

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

// payload returns the label of a message: a card if the message is about tablets, and otherwise plain text.
func (k *Picture) payload(m *viewmodel.Message) payload.Payload {
	c, isCard := k.cardOf(m)
	if !isCard {
		words := eventtext.AuthorsWords(k.Frame, m.Send, k.wordsOf(m))
		room := min(k.Layout.Space.Dx()-24, k.pen.Area.Dx()*0.45) // On a phone, two labels must fit side by side.
		return payload.Content{Words: words}.Payload(max(120, room))
	}
	words, quoted := eventtext.StopsWords(k.Frame, m.Send)
	if quoted {
		c = card{lines: []widget.Item{{Words: words}}}
	} else if words != "" {
		c.lines = append(c.lines, widget.Item{Words: words})
	}
	c.informs = m.Form == viewmodel.Report && (quoted || vocab.KindOf(k.Frame.Trace(), m.Event) != vocab.EmptyReport)
	carried := c.payload()
	if m.Form == viewmodel.Report {
		carried.Slot = canvas.Slot{Node: m.Event.Peer, Kind: canvas.ServerSlot, Server: k.Frame.Trace().Node(m.Event.Node).Name}
	}
	return carried
}

func (k *Picture) wordsOf(m *viewmodel.Message) string {
	t, said := k.Frame.Trace(), payload.Of(k.Board, m.Send, false)
	words := said.Words
	switch asked, refusal := m.Operation(), m.Refusal(); {
	case said.Entry != nil && k.Frame.Focus.CloseUp && entriesStored(t, m.Send) >= leastOfCatchUp:
		words = strconv.Itoa(entriesStored(t, m.Send)) + " log entries"
	case said.Entry != nil && said.Entry.Name == vocab.NoOp && k.Board.Diagram != query.LogDiagram:
		// A no-op entry only announces the new leader.
		words = "I lead " + paint.TermWords(said.Entry.Term)
	case said.Entry != nil: // Use plain text: a coloured entry would show its term, but Kudu's colours mean tablets.
		words = said.Entry.Name
	case asked.Verb == label.Open && m.Form == viewmodel.Call && m.OfClient:
		words = "Is there a " + paint.Clip(asked.Target(), 20) + "?"
	case refusal.Reason == label.HigherTerm:
		words = "the term is " + strconv.FormatUint(refusal.Term, 10)
	case m.Form == viewmodel.Heartbeat && m.Event.Term != 0 && t.Node(m.Event.Node).Kind == trace.Master:
		words = "I lead " + paint.TermWords(uint64(m.Event.Term))
	}
	isInbox := func(s query.Subject) bool { return s.Kind == query.InboxSubject && s.Node == m.Event.Peer }
	to := k.Frame.Node(m.Event.Peer)
	isUnread := to != nil && slices.Contains(to.Unread, m.Send)
	if isUnread && slices.ContainsFunc(k.Frame.Subjects(), isInbox) {
		return to.Name + " has not read yet: " + words
	}
	return words
}

// leastOfCatchUp is the number of entries from which an append is no longer named after its last one.
const leastOfCatchUp = 3

// entriesStored counts the entries that the receiver of an append stores soon after it has arrived.
func entriesStored(t *trace.Trace, send trace.EventID) (count int) {
	const lookAhead = 200
	arrival := max(send, t.Arrival(send))
	for id := arrival; id < min(arrival+lookAhead, trace.EventID(len(t.Events))); id++ {
		if t.Events[id].Kind == trace.Append && query.MessageOf(t, id) == send {
			count++
		}
	}
	return count
}

// cardOf returns the card for a message that carries a report, rows, locations, a master's task or a request id. It
// reports false for any other message.
func (k *Picture) cardOf(m *viewmodel.Message) (card, bool) {
	if k.Matrix == nil && !m.OfClient {
		return card{}, false
	}
	t := k.Frame.Trace()
	said := vocab.ContentOf(t, m.Send)
	byHue := func(a, b vocab.TabletInfo) int { return k.markOf(a).Hue - k.markOf(b).Hue }
	tablets := slices.SortedFunc(slices.Values(said.Tablets), byHue)
	if m.Form == viewmodel.Report {
		return k.report(m, tablets), true
	}
	if said.Request != "" {
		return card{lines: []widget.Item{{Words: k.wordsOf(m)}, requestItem(said.Request)}}, true
	}
	if len(tablets) == 0 || k.Matrix == nil {
		return card{}, false
	}
	item := widget.Item{About: k.markOf(tablets[0]), Words: trace.Counted(said.Rows, "row")}
	switch sender, receiver := t.Node(m.Event.Node).Kind, t.Node(m.Event.Peer).Kind; {
	case sender == trace.Master && receiver == trace.Client:
		return k.locations(tablets), true
	case sender == trace.Master:
		task := m.Task(tablets[0].Tablet)
		item = widget.Item{Words: strings.TrimSpace(string(task.Verb) + " " + task.Part), About: item.About}
	case sender == trace.Client && len(said.Keys) == 1 && k.Layout.View.ListsRows():
		item.Words = content.ReadListing(k.Frame.State, k.Frame.Group).Key + " " + strconv.FormatInt(said.Keys[0], 10)
	case sender == trace.Client && said.Rows == 0:
		item.Words = "read"
	}
	return card{lines: []widget.Item{item}}, true
}

func (k *Picture) markOf(t vocab.TabletInfo) *widget.Tablet {
	return k.mark(k.Board.TabletName(t.Tablet))
}

func (k *Picture) locations(tablets []vocab.TabletInfo) (c card) {
	if len(tablets) > mostTablets {
		return card{lines: []widget.Item{{Words: trace.Counted(len(tablets), "location")}}}
	}
	for _, t := range tablets {
		item := widget.Item{About: k.markOf(t), Words: "ask " + t.Leader}
		if t.Leader == "" {
			item.Words = "no leader"
		}
		c.lines = append(c.lines, item)
	}
	return c
}

// report returns the card for a tablet server's report: a miniature of the server's row, with the reported tablets.
func (k *Picture) report(m *viewmodel.Message, tablets []vocab.TabletInfo) card {
	const leastWidth = 60 // The minimum width makes an empty report look like an empty row.
	t := k.Frame.Trace()
	kind, server := vocab.KindOf(t, m.Event), t.Node(m.Event.Node).Name
	item, caption := widget.Item{Words: server, MinWidth: leastWidth}, kind.String()
	_, described := t.Message(m.Send)
	hasTable := func(master content.Master) bool { return len(master.Disk.Tables)+len(master.Memory.Tables) > 0 }
	noTables := !k.Frame.Logged && !slices.ContainsFunc(k.World.Masters, hasTable)
	switch {
	case kind == vocab.EmptyReport && noTables:
		// An empty report is normally labelled "no news". Before any table exists there can be no news, so call it a
		// heartbeat.
		caption = "heartbeat"
	case kind == vocab.EmptyReport:
		caption = "no news"
	case !described: // The report's contents are unknown, so it must not look empty.
		return card{lines: []widget.Item{{Words: server + ": " + caption}}}
	case kind == vocab.Register && len(tablets) > 0:
		caption = vocab.FullReport.String()
	case kind == vocab.Report && len(tablets) == 1 && tablets[0].Leader == server:
		caption = "I lead it"
	case kind == vocab.Report && len(tablets) == 1 && tablets[0].Leader != "":
		caption = tablets[0].Leader + " leads it"
	}
	if k.World.Versions && len(tablets) == 1 {
		caption = kind.String() + ": " + tablets[0].Version.String()
	}
	if len(tablets) > mostTablets {
		item.Words += ": " + trace.Counted(len(tablets), "tablet")
		tablets = nil
	}
	for _, tablet := range tablets {
		item.Tablets = append(item.Tablets, *k.markOf(tablet))
	}
	rows := k.Layout.Servers
	reachesNextRow := len(rows) > 1 && rows[1].At.Y-rows[0].At.Y < 2*cardLine
	if reachesNextRow || k.Layout.Writing {
		item.MinWidth, item.Words = 0, server+": "+caption
		if item.Width() > k.Layout.Space.Dx()-30 || k.Layout.Writing {
			item.Tablets = nil
		}
		caption = ""
	}
	return card{lines: []widget.Item{item}, caption: caption}
}
