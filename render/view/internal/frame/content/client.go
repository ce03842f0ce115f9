package content

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
)

// Client is a client with what it remembers, all of which comes from the answers that it has received.
type Client struct {
	*viewmodel.Client
	// HasOutcome is true if the state of the client's latest request is shown. Usually the request is still open, or
	// has ended since the previous stop.
	HasOutcome bool
	// Earlier has the client as it was at some answers before that outcome, in order.
	Earlier []*viewmodel.Client
	// Faded is true if the stop is not about this client's answers, which are then drawn muted.
	Faded     bool
	Locations []Locations
	Writers   []viewmodel.Writer
}

// Locations is where a client sends the rows of a table.
type Locations struct {
	Table   string
	Tablets []Tablet
}

// locationsKey is the key of the cache World.locations. It covers every input of a client's locations.
type locationsKey struct {
	trace              *trace.Trace
	client             trace.NodeID
	cells              int
	newest, lastChange trace.EventID
}

func (w *World) readClient(c *viewmodel.Client) Client {
	f, client := c.Frame, Client{Client: c}
	if c.Stranger() || f.Finding() {
		return client
	}
	c.AnticipateAnswer()
	waits := c.Return == trace.NoEvent
	client.HasOutcome = c.Invoke != trace.NoEvent && (waits || hasFreshAnswer(c))
	if f.Unscripted() && f.History.HasWriters() && !c.HasNews() {
		client.HasOutcome = false
	}
	client.Writers = WritersOf(c)
	// Omit the cached locations in a run with a write workload, whose arrows already show where each tablet is.
	if c.Process != trace.Crashed && !f.History.HasWriters() {
		client.Locations = w.locationsOf(c)
	}
	if client.Locations == nil && client.HasOutcome && about(f, c.ID, query.ShelfSubject) {
		client.Locations = client.lookedUp()
	}
	if c.Invoke != trace.NoEvent && about(f, c.ID, query.AnswerSubject) {
		client.HasOutcome = true
	}
	// An answer from before a step would be taken for the outcome of that step's request, unless the step is about it.
	isRecalled := func(s query.Subject) bool { return s.Includes(c.Answer()) && 0 <= s.Event && s.Event < c.Return }
	if f.Playback != nil && !waits && c.Return <= f.Since {
		client.HasOutcome = client.HasOutcome && slices.ContainsFunc(f.Focus.Subjects, isRecalled)
	}
	if c.Followed() && (c.Failed() || c.Waited() > 0) {
		client.HasOutcome = true
	}
	client.Earlier = w.earlierAnswers(client)
	client.Faded = isBystander(c) && !c.Wrong() && !slices.ContainsFunc(client.Earlier, w.IsContradicted)
	if c.Wrong() && client.Earlier != nil { // The card needs its room for the two answers that contradict each other.
		client.Locations = nil
	}
	return client
}

// WritersOf returns the threads of a running client's workload, each of which keeps writing to one tablet. It leaves
// out the threads whose tablets have been deleted.
func WritersOf(c *viewmodel.Client) []viewmodel.Writer {
	if c.Stranger() || c.Frame.Finding() || c.Process != trace.Running {
		return nil
	}
	return slices.DeleteFunc(c.Frame.Writers(c.ID), func(w viewmodel.Writer) bool {
		_, exists := statusOf(c.Frame, w.Tablet.Tablet)
		return w.Tablet.Tablet != "" && !exists
	})
}

// hasFreshAnswer reports whether a client's answer came after the previous stop, and nothing newer has superseded it.
func hasFreshAnswer(c *viewmodel.Client) bool {
	return c.Return > c.Frame.Since && !clusterChangedSinceAnswer(c) && !isBusyWithAnother(c)
}

// clusterChangedSinceAnswer reports whether a fault or a repair has happened since a client's answer, in a run without
// stops. The answer is then hidden, because it would look like a result of that change.
func clusterChangedSinceAnswer(c *viewmodel.Client) bool {
	f := c.Frame
	if f.About != trace.NoEvent {
		return false
	}
	commands := f.Trace().Commands()
	next, _ := slices.BinarySearch(commands, c.Return)
	changed := func(n viewmodel.Node) bool { return n.State.Process.Source > c.Return }
	hadCommand := next < len(commands) && commands[next] <= f.State.Event()
	return hadCommand || slices.ContainsFunc(f.Nodes, changed)
}

// isBusyWithAnother reports whether the picture shows a message from a later operation of the client, as during a
// workload. The earlier outcome is then hidden, because it would look like the result of that message.
func isBusyWithAnother(c *viewmodel.Client) bool {
	return slices.ContainsFunc(c.Frame.Messages, func(m viewmodel.Message) bool {
		isOwn := m.Event.Node == c.ID || m.Event.Peer == c.ID
		return m.Send > c.Return && isOwn && (!c.Frame.Unscripted() || !isRoutine(c.Frame.Trace(), m.Send))
	})
}

func (c Client) usesRows() bool {
	if c.Invoke == trace.NoEvent {
		return false
	}
	verb := label.OperationOf(c.Frame.Trace(), c.Invoke).Verb
	return verb == label.Write || verb == label.Scan
}

// mayOwn reports whether a message between the client and a tablet server can belong to the client's latest operation.
// If that operation names a tablet, the message must be about the same tablet, because a workload has one operation
// open for each tablet.
func (c Client) mayOwn(send trace.EventID) bool {
	t := c.Frame.Trace()
	tablet := t.Events[c.Invoke].Tablet()
	if tablet == 0 {
		return c.usesRows()
	}
	isThatTablet := func(info vocab.TabletInfo) bool { return c.Frame.State.TabletName(info.Tablet).Number == tablet }
	return slices.ContainsFunc(vocab.ContentOf(t, send).Tablets, isThatTablet)
}

// isBystander reports whether the current stop points only at things that do not involve the client. It returns false
// if the stop points at nothing.
func isBystander(c *viewmodel.Client) bool {
	involves := func(s query.Subject) bool { return s.Node == c.ID || s.Peer == c.ID }
	subjects := c.Frame.Subjects()
	return len(subjects) > 0 && !slices.ContainsFunc(subjects, involves)
}

// HasAnswers reports whether the client's card shows a request or an answer.
func (c Client) HasAnswers() bool { return c.HasOutcome || c.Earlier != nil }

func (w *World) locationsOf(c *viewmodel.Client) []Locations {
	const mostKept = 8
	f := c.Frame
	var cells []query.Cell
	key := locationsKey{trace: f.Trace(), client: c.ID, lastChange: f.State.LastCacheChange()}
	for cell := range query.Cells(f.Trace(), f.State.Node(c.ID), trace.Memory, vocab.Locations) {
		if f.Now()-f.Trace().TimeOf(cell.Source) < vocab.LocationsLast {
			cells, key.cells, key.newest = append(cells, cell), key.cells+1, max(key.newest, cell.Source)
		}
	}
	if len(cells) == 0 {
		return nil
	}
	all, kept := w.locations[key] // The result is cached, because decoding messages is slow.
	if kept {
		return all
	}
	for _, cell := range cells {
		all = append(all, readLocations(c, cell))
	}
	if w.locations == nil || len(w.locations) >= mostKept {
		w.locations = map[locationsKey][]Locations{}
	}
	w.locations[key] = all
	return all
}

// lookedUp returns the tablet locations that the client fetched from a master for its latest operation. The picture
// shows these if the client has no cache of locations.
func (c Client) lookedUp() []Locations {
	f, t := c.Frame, c.Frame.Trace()
	requests := f.History.Between(c.ID, viewmodel.RowCalls, c.Invoke, f.State.Event())
	if len(requests) == 0 {
		return nil
	}
	table := label.OperationOf(t, c.Invoke).Object
	answer := query.Cell{Name: table, Source: t.Events[requests[0]].Cause}
	if l := readLocations(c.Client, answer); l.Tablets != nil {
		return []Locations{l}
	}
	return nil
}

// readLocations reads a table's locations from the master's answer that filled a cell of the client's memory. If the
// client has since dropped a cached leader or guessed another, the newer value replaces the master's.
func readLocations(c *viewmodel.Client, cell query.Cell) Locations {
	f, t := c.Frame, c.Frame.Trace()
	l := Locations{Table: cell.Name}
	for _, info := range vocab.ContentOf(t, query.MessageOf(t, cell.Source)).Tablets {
		l.Tablets = append(l.Tablets, Tablet{TabletName: f.State.TabletName(info.Tablet), Leader: info.Leader})
	}
	sorting.SortFunc(l.Tablets, func(a, b Tablet) int { return a.Number - b.Number })
	for i, tablet := range l.Tablets {
		leader, since := f.State.CachedLeader(c.ID, tablet.Tablet)
		if since >= cell.Source {
			l.Tablets[i].Leader = leader
		}
	}
	return l
}
