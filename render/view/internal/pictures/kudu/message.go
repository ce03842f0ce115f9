package kudu

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/kudu/layout"
	"tabletop/render/view/internal/pictures/shared/payload"
	"tabletop/render/view/internal/text/eventtext"
)

// mostTablets is the most tablets that a message shows one by one. For more it gives only their number.
const mostTablets = 4

// payload returns the label of a message. One about tablets draws them with their colours and numbers.
func (k *painter) payload(m *viewmodel.Message) (carried payload.Payload) {
	room := k.Layout.LabelRoom(m.Event.Node, m.Event.Peer)
	lines, aboutTablets := k.linesOf(m)
	words, quoted := eventtext.StopsWords(k.Frame, m.Send)
	switch {
	case k.standsForOtherServers(m) && (!quoted || strings.Contains(words, k.Frame.Node(m.Event.Node).Name)):
		lines = part.Words(eventtext.ReportName(k.Frame.Trace(), m.Send)+"s", room)
	case !aboutTablets || quoted:
		lines = part.Words(eventtext.AuthorsWords(k.Frame, m.Send, k.wordsOf(m)), room)
	case words != "":
		lines = append(lines, part.Value{Words: words})
	}
	if k.hasOneTablet() { // A message cannot be about any other tablet.
		for i := range lines {
			lines[i].About, lines[i].Tablets = nil, nil
		}
	}
	carried.Lines = lines
	isInbox := func(s query.Subject) bool { return s.Kind == query.InboxSubject && s.Node == m.Event.Peer }
	to := k.Frame.Node(m.Event.Peer)
	isUnread := to != nil && slices.Contains(to.Unread, m.Send)
	if isUnread && slices.ContainsFunc(k.Frame.Subjects(), isInbox) {
		carried.Note = part.Label(part.Accent).Fit(room, to.Name+" has not read it", "not read yet", "unread")
		if k.Layout.Upright && !m.OfClient { // Above the masters there is room for only one line.
			carried.Lines, carried.Note = part.Words(k.wordsOf(m)+": "+carried.Note, room), ""
		}
	}
	if m.Form == viewmodel.Report {
		carried.Slot = canvas.Slot{Node: m.Event.Peer, Kind: canvas.ServerSlot, Server: k.Frame.Trace().Node(m.Event.Node).Name}
	}
	return carried
}

// aimReports lets each report end at the value that it changes.
func (k *painter) aimReports() {
	for range 2 { // A path is not moved across another, so the first report may have to wait until the others have made way.
		for i := range k.Routes.Trips {
			trip := &k.Routes.Trips[i]
			if trip.Form == viewmodel.Report && trip.HasArrow() && trip.Line == nil && !k.Frame.Crowded {
				k.Routes.Aim(trip, draw.Rect{}, k.slotOf(trip.Message))
			}
		}
	}
}

// shareLabels leaves a label on only the first of the reports to which the same words of a stop refer, if a lesson's close-up
// leaves little space. The paths from the servers then lie so close together that the labels would hide them.
func (k *painter) shareLabels() {
	const roomy = 130
	if k.Layout.Space.Dx() >= roomy || !k.Frame.Focus.ListsOnlyTheme() || !k.Frame.AtStop() {
		return
	}
	labelled := map[string]query.Subject{}
	for _, s := range k.Frame.Subjects() {
		i := slices.IndexFunc(k.Routes.Trips, func(trip route.Trip) bool { return s.Sends(trip.Send) })
		if i < 0 || s.Phrase == "" || k.Routes.Trips[i].Form != viewmodel.Report {
			continue
		}
		if first, found := labelled[s.Phrase]; found {
			k.Routes.Trips[i].Wordless, k.shared = true, append(k.shared, sharedLabel{of: first, with: s})
		} else {
			labelled[s.Phrase] = s
		}
	}
}

// sharedLabel says that the label of one report also stands for another.
type sharedLabel struct{ of, with query.Subject }

// standsForOtherServers reports whether a report's label is shared with that of another server.
func (k *painter) standsForOtherServers(m *viewmodel.Message) bool {
	return slices.ContainsFunc(k.shared, func(s sharedLabel) bool { return s.of.Sends(m.Send) && s.with.Node != m.Event.Node })
}

// registerSharedLabels tells the canvas where the reports without a label of their own are drawn.
func (k *painter) registerSharedLabels() {
	for _, s := range k.shared {
		if label, drawn := k.Board.Where(s.of); drawn {
			k.Board.Drew(s.with, label)
		}
	}
}

// slotOf returns the place in a master's memory that a report fills: the one that the stop points at, or else that of
// the report's server.
func (k *painter) slotOf(report *viewmodel.Message) draw.Rect {
	master := report.Event.Peer
	if k.Layout.Master(master).Size != layout.CloseUp {
		return draw.Rect{}
	}
	for _, s := range k.Frame.Focus.Subjects {
		isInMemory := s.Kind == query.CellSubject && s.Node == master && s.Shelf == trace.Memory
		if box := k.Board.Only(s); isInMemory && k.Frame.IsSubject(report.Send) && !box.Empty() {
			return box
		}
	}
	return k.slotOfServer(report.Event.Node, master)
}

// slotOfServer returns the place of a server in a master's memory, or an empty box if the picture has none.
func (k *painter) slotOfServer(server, master trace.NodeID) draw.Rect {
	memory := shelf{node: master, kind: trace.Memory}
	return k.Board.Only(memory.cell(vocab.Server.Key(k.Frame.Trace().Node(server).Name)))
}

func (k *painter) wordsOf(m *viewmodel.Message) string {
	t, said := k.Frame.Trace(), payload.Of(k.Board, m.Send, false)
	words := said.Words
	switch asked, refusal := m.Operation(), m.Refusal(); {
	case said.Entry != nil && k.Frame.Focus.CloseUp && entriesStored(t, m.Send) >= leastOfCatchUp:
		words = strconv.Itoa(entriesStored(t, m.Send)) + " missed entries"
	case said.Entry != nil && said.Entry.Name == vocab.NoOp && k.Board.Diagram != query.LogDiagram:
		// A no-op entry only announces the new leader.
		words = "I lead " + paint.TermWords(said.Entry.Term)
	case said.Entry != nil: // Use plain text: a coloured entry would show its term, but Kudu's colours mean tablets.
		words = said.Entry.Name
	case asked.Verb == label.Open && m.Form == viewmodel.Call && m.OfClient:
		words = "Is there a " + paint.Clip(asked.Target(), 20) + "?"
	case isPreVote(t, m.Send) && k.Frame.IsSubject(m.Send):
		words = preVoteWords(t, m.Send) + "?"
	case refusal.Reason == label.HigherTerm:
		words = "the term is " + strconv.FormatUint(refusal.Term, 10)
	case t.Text(m.Event.Text) == vocab.DeniedLeaderAlive && ledWhenSending(k.Frame, m):
		words = "No, I lead"
	case t.Text(m.Event.Text) == vocab.LeaderLabel:
		words = "I lead"
	case t.Text(m.Event.Text) == vocab.FollowerLabel:
		words = "not me"
	case t.Text(m.Event.Text) == vocab.DeniedLeaderAlive: // This is only the voter's belief. The leader may have crashed.
		words = "I trust the leader"
	case m.Form == viewmodel.Report:
		words = t.Node(m.Event.Node).Name + ": " + eventtext.ReportName(t, m.Send)
	case m.Form == viewmodel.Heartbeat && m.Event.Term != 0 && t.Node(m.Event.Node).Kind == trace.Master:
		words = "heartbeat (" + paint.TermWords(uint64(m.Event.Term)) + ")"
	}
	return words
}

func isPreVote(t *trace.Trace, send trace.EventID) bool {
	return t.Events[send].Kind == trace.Request && vocab.KindOf(t, &t.Events[send]) == vocab.PreVote
}

// preVoteWords names the term that a pre-vote proposes, which is one more than its sender has.
func preVoteWords(t *trace.Trace, send trace.EventID) string {
	return "pre-vote for " + paint.TermWords(uint64(t.Events[send].Term))
}

// ledWhenSending reports whether the sender of a message leads, and has done so since before it sent the message.
func ledWhenSending(f *viewmodel.Frame, m *viewmodel.Message) bool {
	sender := f.Node(m.Event.Node)
	return sender != nil && sender.Leads() && sender.Raft.Role.Source < m.Send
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

// linesOf returns the lines of the label of a message that carries a report, rows, locations, a master's task or a request id. It
// reports false for any other message.
func (k *painter) linesOf(m *viewmodel.Message) ([]part.Value, bool) {
	if k.Matrix == nil && !m.OfClient {
		return nil, false
	}
	t := k.Frame.Trace()
	said := vocab.ContentOf(t, m.Send)
	byHue := func(a, b vocab.TabletInfo) int { return k.markOf(a).Hue - k.markOf(b).Hue }
	tablets := sorting.SortedFunc(slices.Values(said.Tablets), byHue)
	if m.Form == viewmodel.Report {
		return []part.Value{k.report(m, tablets)}, true
	}
	if said.Request != "" {
		return []part.Value{{Words: k.wordsOf(m)}, requestItem(said.Request)}, true
	}
	if len(tablets) == 0 || k.Matrix == nil {
		return nil, false
	}
	item := part.Value{About: k.markOf(tablets[0]), Words: trace.Counted(said.Rows, "row")}
	switch sender, receiver := t.Node(m.Event.Node).Kind, t.Node(m.Event.Peer).Kind; {
	case sender == trace.Master && receiver == trace.Client:
		return k.locations(tablets), true
	case sender == trace.Master:
		task := m.Task(tablets[0].Tablet)
		item = part.Value{Words: strings.TrimSpace(string(task.Verb) + " " + task.Part), About: item.About}
	case sender == trace.Client && len(said.Keys) == 1 && k.Layout.View.ListsRows():
		item.Words = content.ReadListing(k.Frame.State, k.Frame.Group).Key + " " + strconv.FormatInt(said.Keys[0], 10)
	case sender == trace.Client && said.Rows == 0:
		item.Words = "read"
	}
	return []part.Value{item}, true
}

func (k *painter) markOf(t vocab.TabletInfo) *part.Replica {
	return k.mark(k.Board.TabletName(t.Tablet))
}

func (k *painter) locations(tablets []vocab.TabletInfo) (lines []part.Value) {
	if len(tablets) > mostTablets {
		return []part.Value{{Words: trace.Counted(len(tablets), "location")}}
	}
	for _, t := range tablets {
		item := part.Value{About: k.markOf(t), Words: "ask " + t.Leader}
		if t.Leader == "" {
			item.Words = "no leader"
		}
		lines = append(lines, item)
	}
	return lines
}

// report returns the label of a tablet server's report, with the reported tablets if there is room for them.
func (k *painter) report(m *viewmodel.Message, tablets []vocab.TabletInfo) part.Value {
	t := k.Frame.Trace()
	server, what := t.Node(m.Event.Node).Name, eventtext.ReportName(t, m.Send)
	switch isOfOne := len(tablets) == 1; {
	case isOfOne && k.World.Versions:
		what += ", " + tablets[0].Version.String()
	case !isOfOne || vocab.KindOf(t, m.Event) != vocab.Report:
	case tablets[0].Leader == server:
		what = "I lead"
	case tablets[0].Leader != "":
		what = tablets[0].Leader + " leads"
	}
	line := part.Value{Words: server + ": " + what}
	for _, tablet := range tablets[:min(len(tablets), mostTablets+1)] {
		line.Tablets = append(line.Tablets, *k.markOf(tablet))
	}
	isTooWide := (part.Message{Lines: []part.Value{line}}).Size().X > k.Layout.LabelRoom(m.Event.Node, m.Event.Peer)
	if len(tablets) > mostTablets || k.Layout.Writing || isTooWide {
		line.Tablets = nil
	}
	return line
}
