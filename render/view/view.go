// Package view turns an instant of a trace into a display list: the nodes with their state and their messages on the
// stage, the space-time lanes, and the same content as text for screen readers. It also says what lies under a point.
//
// The packages below internal form five groups, and each imports only those before it:
//
//	parts     the look of every shape, and a record of where each was drawn
//	frame     what one instant shows, how certain that is, and the paths of its messages
//	text      the words for that, in labels and for screen readers
//	pictures  the layouts and the painters: Kudu's cluster, a raft group, a ring, a coordinator, a race and others
//	motion    what is played between two pictures
//
// It never changes a trace, keeps only caches between frames, reads no clock and knows no renderer: equal arguments give
// equal lists.
//
//	m := view.Model{Cursor: p.Cursor(), At: p.At(), Group: 1}
//	layout, scale := m.Fit(draw.Point{X: 860, Y: 396})
//	m.Stage(&list, layout)
//	list.Scale(0, scale)
//	m.Lanes(&list, view.NewLanes(t, 1, stops), draw.Box(0, 444, 1280, 172), view.Zoom{})
//	target := m.Hit(layout, draw.Point{X: 340, Y: 248})
package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/player"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures"
	"tabletop/render/view/internal/pictures/kudu"
)

// Model is what the stage is drawn from. Its zero value with a Cursor is complete.
type Model struct {
	Instant
	Attention
	Audience
	Findings

	// kept is memory for the next frame. A model and its copies are therefore used one at a time.
	kept *kept
}

type (
	// Attention is what the lesson and the viewer want to look at.
	Attention = viewmodel.Attention
	// Audience says who looks at the picture, and so how much it shows.
	Audience = viewmodel.Audience
	// Mode says whose view is drawn.
	Mode = viewmodel.Mode
)

// The modes. Belief shows what the selected node believes and nothing it cannot know.
const Omniscient, Belief = viewmodel.Omniscient, viewmodel.Belief

// Instant is the place in a trace that is shown, with the events that the viewer reads about there. A nil event is none.
type Instant struct {
	Cursor *trace.Cursor
	// At is the trace time shown; it may lie between the cursor's event and the next one.
	At trace.Time
	// Group is the raft group whose roles and terms are drawn; 0 means the first.
	Group trace.GroupID
	// Flights are messages to be shown longer than they were under way.
	Flights []player.Flight
	// Since is the event of the stop before: what changed after it is marked.
	Since *trace.EventID
	// About is the event that the viewer is told about. The picture shows its message, also one of upkeep.
	About *trace.EventID
	// Inspected is the send of the message that the viewer has picked.
	Inspected *trace.EventID
	// Narrated is the Invoke or Return event of the request that the viewer reads about, in a run without stops. Its
	// client is drawn with that request, and a change of a table is followed to the disks.
	Narrated *trace.EventID
	// NarratedAfter returns what Narrated is after an event, for the frames of a Step. If it is nil, all have the same.
	NarratedAfter func(trace.EventID) *trace.EventID

	// playback is set in the frames of a Step.
	playback *viewmodel.Playback
}

// Findings is what the checks and the reader of logs know about the whole trace.
type Findings struct {
	// Illegal holds the Return events of answers that a checker found illegal.
	Illegal map[trace.EventID]bool
	// GaveUp holds, by their Invoke, the open operations whose clients have stopped waiting.
	GaveUp map[trace.EventID]GaveUp
	// Marks is what somebody beside the logs says happened, in the order of time.
	Marks []HistoryMark
	// Warnings says when nodes logged warnings and errors.
	Warnings []Warnings
	// Wall says that the trace is of logs, and that the lanes tell the time of the day: Begins is when it began, in microseconds
	// since 1970 UTC.
	Wall   bool
	Begins int64
}

// kept is what a frame leaves to the next one: buffers, and an index of the trace. Neither changes what is drawn.
type kept struct {
	pictures.Drawing
	pictures []pictures.Picture
	kudu     kudu.Picture
	index    query.Index
	history  viewmodel.History
	pen      part.Pen
	logs     keptLogs
}

// memory returns the caches, which it makes on first use.
func (m *Model) memory() *kept {
	if m.kept == nil {
		m.kept = &kept{Frame: &viewmodel.Frame{}, Routes: &route.Routes{}, Board: &canvas.Board{}}
		m.kept.pictures = allPictures(m.kept)
	}
	return m.kept
}

// lens reports whether only what the selected node believes is drawn.
func (m *Model) lens() bool { return m.Mode == Belief && m.Selected != 0 }

// RoomLabel is the part of a screen's or a slide's height that a label needs to be read from the last row.
const RoomLabel = 0.0281

// State returns the trace at the cursor, to be asked about logs, members and beliefs.
func (m *Model) State() query.State { return m.memory().index.At(m.Cursor) }

// request returns what is to be shown, whichever picture shows it.
func (m *Model) request() *viewmodel.Request {
	t, history := m.Cursor.Trace(), &m.memory().history
	history.Follow(t)
	r := &viewmodel.Request{
		Attention: m.Attention,
		Audience:  m.Audience,
		State:     m.State(),
		History:   history,
		At:        m.At,
		Cluster:   m.cluster(),
		Group:     m.Group,
		About:     orNone(m.About),
		Since:     orNone(m.Since),
		Inspected: orNone(m.Inspected),
		Lens:      m.lens(),
		Playback:  m.playback,
		Illegal:   m.Illegal,
		Logged:    m.Wall || t.Header.Origin.Known,
		Begins:    m.Begins,
		Logs:      m.logs(),
	}
	if r.Group == 0 && len(t.Groups()) > 0 {
		r.Group = 1
	}
	if f := &r.Focus; r.Logs != nil { // The picture of logs keeps one arrangement at all stops.
		f.Diagram, f.Tablet, f.View, f.CloseUp = query.NoDiagram, "", "", false
	}
	r.Narrated = viewmodel.NarratedAt(r.State, orNone(m.Narrated))
	if r.Focus.FollowsRequest() && !r.Unscripted() {
		r.OneRequest, r.Narrated = true, viewmodel.NarratedAt(r.State, r.RequestOfStop())
	}
	if r.OneRequest && !r.Lens {
		r.Coordinated = r.ReadCoordinated()
	}
	return r
}

// cluster returns the number of the cluster to draw. That is the cluster of the selected node, else of the first
// focused node, else of the trace's first node.
func (m *Model) cluster() int {
	t := m.Cursor.Trace()
	for _, n := range slices.Concat([]trace.NodeID{m.Selected}, m.Focus.Nodes, []trace.NodeID{1}) {
		if n != 0 && int(n) <= len(t.Nodes()) {
			return t.Node(n).Cluster
		}
	}
	return 0
}

func orNone(e *trace.EventID) trace.EventID {
	if e == nil {
		return trace.NoEvent
	}
	return *e
}
