// Package viewmodel is the first step of drawing a frame: it reads from a trace what is visible at one instant. That is
// the nodes, the clients' requests, the messages in flight and the faulty links. It decides no positions and no
// wording.
//
// A stop is an instant at which a lesson pauses and shows a caption. The stop's subjects are the things that it points
// at. The lens is the mode in which the picture shows only what the selected node believes.
package viewmodel

import (
	"slices"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/parts/paint"
)

// Request is the input for reading a Frame: the instant to show, and what the viewer has chosen to look at.
type Request struct {
	Attention
	Audience
	State   query.State
	History *History
	// At is the time shown. It may lie between the cursor's event and the next event.
	At      trace.Time
	Cluster int
	Group   trace.GroupID // Group is the raft group whose roles and terms are shown.

	// About is the event that the current or next stop describes, and Since is the event of the previous stop.
	// Inspected is the send event of the message that the viewer has clicked. Each is NoEvent if there is none.
	About, Since, Inspected trace.EventID
	Narrated                Narrated
	Coordinated             *Coordinated // Coordinated is nil unless a ring shows one request.
	// Lens says that only what the selected node believes is shown.
	Lens bool

	// Flights lists the messages whose animation lasts longer than their real flight.
	Flights []Flight
	// Playback is set between two stops, while a step is played. It then replaces Flights.
	Playback *Playback
	Illegal  map[trace.EventID]bool
	// Logged is true if the trace was imported from logs, and Begins is then its start, in microseconds since 1970.
	Logged bool
	Begins int64
	// Logs is set if the picture is drawn from the chronicle of those logs.
	Logs *Logs
	// Rerank lets a picture change how prominently a message is drawn, unless the stop is about that message. It may be
	// nil.
	Rerank func(r *Request, send trace.EventID, p query.Prominence) query.Prominence
}

// Shown returns the focus that the picture follows. The lens has a diagram of its own.
func (r *Request) Shown() query.Focus {
	if r.Lens {
		return query.Focus{Diagram: query.BeliefsDiagram, Nodes: []trace.NodeID{r.Selected}}
	}
	return r.Focus
}

// Clock formats a time of the trace, as the time of day if that is known.
func (r *Request) Clock(at trace.Time) string {
	if r.Logged {
		return time.UnixMicro(r.Begins + int64(at)).UTC().Format(time.TimeOnly)
	}
	return paint.Elapsed(at)
}

// Flight is a message being animated, with the fraction of its path that it has covered.
type Flight struct {
	Send     trace.EventID
	Progress float32
	Count    int // Count is how often the message has been sent by now, if it stands for its repetitions.
}

// Trace returns the trace that is shown.
func (r *Request) Trace() *trace.Trace { return r.State.Trace() }

// Now returns the time shown, which never passes the end of the trace. In a comparison, the shorter run therefore
// stands still while the longer one goes on.
func (r *Request) Now() trace.Time { return min(r.At, r.Trace().End()) }

// Unscripted reports whether there is no stop to say what to look at, as in a live run. The picture then chooses what
// to emphasize.
func (r *Request) Unscripted() bool { return r.About == trace.NoEvent }

// AsSandbox reports whether the picture follows the user's requests, and only sums up those of a workload.
func (r *Request) AsSandbox() bool { return r.Unscripted() || r.Focus.FollowsRequest() }

// Finding reports whether the nodes' state is hidden from the viewer, as it is in the questions of a drill.
func (r *Request) Finding() bool { return r.Focus.Omit&query.OmitState != 0 && !r.Lens }

// LeavesOut reports whether the picture omits node n. It does if the focus asks for only its listed nodes, and lists
// nodes of n's kind but not n itself.
func (r *Request) LeavesOut(n trace.NodeID) bool {
	t, named := r.Trace(), r.Focus.Nodes
	sameKind := func(other trace.NodeID) bool { return t.Node(other).Kind == t.Node(n).Kind }
	return r.Focus.Only && !slices.Contains(named, n) && slices.ContainsFunc(named, sameKind)
}

// IsSubject reports whether the current or next stop points at the message with this send event.
func (r *Request) IsSubject(send trace.EventID) bool {
	for i := range r.Focus.Subjects {
		if r.Focus.Subjects[i].Sends(send) {
			return true
		}
	}
	return false
}

// Frame is what one picture shows.
type Frame struct {
	Request
	Traits *trace.Traits
	// Nodes lists the masters or raft members first, and then the tablet servers.
	Nodes    []Node
	Members  int // Members is the number of masters or raft members at the start of Nodes.
	Clients  []Client
	Messages []Message
	Faults   []Fault
	// Crowded is true if there are too many messages to give each a path and a label.
	Crowded bool

	lines    []Line
	links    []query.LinkFault
	index    []int // index maps a node's ID to the result of Index plus 1. It has 0 for a node that is not shown.
	current  trace.EventID
	featured []trace.EventID
	gliding  bool
}

// Read fills the frame for a request, and reuses the frame's slices. The argument stage lists the nodes to show, with
// the members first and the clients last. Gliding is true while the nodes are moving to new positions; AtStop is false
// until they arrive.
func (f *Frame) Read(r Request, stage []trace.NodeID, gliding bool) {
	t := r.Trace()
	*f = Frame{
		Request:  r,
		Traits:   vocab.TraitsOf(t),
		Nodes:    f.Nodes[:0],
		Clients:  f.Clients[:0],
		Messages: f.Messages[:0],
		Faults:   f.Faults[:0],
		index:    slices.Grow(f.index[:0], len(t.Nodes())+1)[:len(t.Nodes())+1],
		gliding:  gliding,
	}
	clear(f.index)
	f.lines = r.Lines()
	if !r.Lens {
		f.readFaults()
	}
	for i, id := range stage {
		f.index[id] = i + 1
		switch t.Node(id).Kind {
		case trace.Client:
			f.Clients = append(f.Clients, f.readClient(id))
		case trace.TabletServer:
			f.Nodes = append(f.Nodes, f.readNode(id))
		default:
			f.Nodes = append(f.Nodes, f.readNode(id))
			f.Members++
		}
	}
	f.current = f.currentMessage()
	f.readMessages()
	if r.Chronicled() {
		f.readLines()
	}
}

// Index returns a node's position in Nodes followed by Clients. It reports false if the node is not in the picture.
func (f *Frame) Index(id trace.NodeID) (int, bool) {
	if int(id) >= len(f.index) {
		return 0, false
	}
	return f.index[id] - 1, f.index[id] > 0
}

// OnStage reports whether a node is in the picture.
func (f *Frame) OnStage(id trace.NodeID) bool {
	_, found := f.Index(id)
	return found
}

// Node returns a member or a tablet server on the stage, and nil for any other node.
func (f *Frame) Node(id trace.NodeID) *Node {
	if i, found := f.Index(id); found && i < len(f.Nodes) {
		return &f.Nodes[i]
	}
	return nil
}

// AtStop reports whether playback has reached the lesson's stop at the event About, and the nodes have stopped moving.
func (f *Frame) AtStop() bool {
	moves := f.gliding || f.Playback != nil
	return f.About != trace.NoEvent && f.State.Event() == f.About && f.At == f.Trace().TimeOf(f.About) && !moves
}

// Subjects returns the things that the stop points at. It returns nil until playback reaches the stop, and while the
// picture shows only one node's beliefs.
func (f *Frame) Subjects() []query.Subject {
	if !f.AtStop() || f.Lens {
		return nil
	}
	return f.Focus.Subjects
}

// ValuesOnly reports whether the picture leaves out roles, terms and logs.
func (f *Frame) ValuesOnly() bool { return !f.Lens && f.Focus.Diagram == query.ValuesDiagram }
