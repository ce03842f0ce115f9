// Package viewmodel is the first step of a frame: it reads from a trace what is to be seen at an instant. That is the nodes,
// the clients' requests, the messages under way and the faulty links. It knows no places and no words.
package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Request says which instant is to be shown, and what the viewer looks at.
type Request struct {
	State   query.State
	History *History
	// At may lie between the cursor's event and the next one.
	At    trace.Time
	Group trace.GroupID // of the masters or members
	Focus query.Focus
	// About is the event that the viewer is told about, and Since that of the stop before. Inspected sends the message
	// that the viewer has picked. Each is NoEvent for none.
	About, Since, Inspected trace.EventID
	Selected                trace.NodeID
	// Lens says that only what the selected node believes is shown.
	Lens bool
	// Flights are messages to be shown longer than they were under way.
	Flights []Flight
	Illegal map[trace.EventID]bool
	// Logged says that the trace is from logs.
	Logged        bool
	AllMessages   bool
	ReducedMotion bool
	// Rerank lets a system change the prominence of a message that is no subject. It may be nil.
	Rerank func(r *Request, send trace.EventID, p query.Prominence) query.Prominence
}

// Flight is a message and the part of its way that it is shown to have come.
type Flight struct {
	Send     trace.EventID
	Progress float32
}

// Trace returns the trace that is shown.
func (r *Request) Trace() *trace.Trace { return r.State.Trace() }

// Now is the instant shown. A run that has ended stands still, also where another one goes on beside it.
func (r *Request) Now() trace.Time { return min(r.At, r.Trace().End()) }

// Unscripted reports whether no stop says what to look at, as in a live run. The picture then finds its own subject.
func (r *Request) Unscripted() bool { return r.About == trace.NoEvent }

// Finding reports whether the nodes' state is kept from the viewer, as in a check of the drill.
func (r *Request) Finding() bool { return r.Focus.Omit&query.OmitState != 0 && !r.Lens }

// LeavesOut reports whether the focus is to be shown without a node, because it names only others of that kind.
func (r *Request) LeavesOut(n trace.NodeID) bool {
	t, named := r.Trace(), r.Focus.Nodes
	sameKind := func(other trace.NodeID) bool { return t.Node(other).Kind == t.Node(n).Kind }
	return r.Focus.Only && !slices.Contains(named, n) && slices.ContainsFunc(named, sameKind)
}

// IsSubject reports whether the stop in sight is about a message.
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
	// Nodes has the masters or members, and behind them the tablet servers.
	Nodes    []Node
	Members  int // how many of the nodes are masters or members
	Clients  []Client
	Messages []Message
	Faults   []Fault
	// Crowded says that there are too many messages for a way and a label each.
	Crowded bool

	links    []query.LinkFault
	index    []int // where each node stands among nodes and clients, counted from 1
	current  trace.EventID
	featured []trace.EventID
	gliding  bool
}

// Read fills a frame, and reuses its memory. The stage has the members first and the clients last. While they glide to
// their places, the stop is not reached.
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
}

// Index returns where a node stands among the nodes and the clients behind them, and false if it is not on the stage.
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

// AtStop reports whether the picture stands at the stop that it is about.
func (f *Frame) AtStop() bool {
	return f.About != trace.NoEvent && f.State.Event() == f.About && f.At == f.Trace().TimeOf(f.About) && !f.gliding
}

// Subjects returns what is to be pointed at. There is nothing until the stop is reached.
func (f *Frame) Subjects() []query.Subject {
	if !f.AtStop() || f.Lens {
		return nil
	}
	return f.Focus.Subjects
}

// ValuesOnly reports whether the picture leaves out roles, terms and logs.
func (f *Frame) ValuesOnly() bool { return !f.Lens && f.Focus.Diagram == query.ValuesDiagram }
