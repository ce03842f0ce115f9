// Package route says where a frame's messages and faulty links go. An arrangement gives the ways between its nodes, and
// this package puts each message on its way.
package route

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/viewmodel"
)

// Map is the ways of an arrangement.
type Map interface {
	// Way returns the path from the edge of one node to that of another. A reply may run beside its request.
	Way(from, to trace.NodeID, reply bool) Way
	// Shortcut returns the path of a message that keeps within a drawing, and false for all others. Such a message is
	// left out if its path is nil.
	Shortcut(m *viewmodel.Message) (Way, bool)
	// CutAt returns after which part of the way from its first node a fault stands, and whether it has a mark there.
	CutAt(fault viewmodel.Fault) (part float32, marked bool)
	// Walled reports whether a wall stands for a fault, which then needs no mark of its own.
	Walled(fault viewmodel.Fault) bool
}

// Trip is a message on its way.
type Trip struct {
	*viewmodel.Message
	Way      Way
	Route    int // the same for all trips on this way, and less than Routes.Count
	At       draw.Point
	Blocked  bool // its way ends at a cut
	Shortcut bool // it keeps within a drawing
}

// Cut is the mark of a faulty link.
type Cut struct {
	viewmodel.Fault
	Way        Way
	At, Toward draw.Point
}

// Routes is where the messages and faults of a frame are.
type Routes struct {
	Trips []Trip
	Cuts  []Cut

	ways    []Way
	lengths []float32
	known   []int32 // for each pair of nodes and each direction, where its way stands in ways, counted from 1
}

// Count returns how many ways the trips take.
func (r *Routes) Count() int { return len(r.ways) }

// Place finds the routes of a frame, and reuses the memory of the last one.
func (r *Routes) Place(f *viewmodel.Frame, m Map) {
	places := len(f.Nodes) + len(f.Clients)
	*r = Routes{Trips: r.Trips[:0], Cuts: r.Cuts[:0], ways: r.ways[:0], lengths: r.lengths[:0], known: r.known[:0]}
	r.known = slices.Grow(r.known, 2*places*places)[:2*places*places]
	clear(r.known)
	for _, fault := range f.Faults {
		if f.OnStage(fault.A) && f.OnStage(fault.B) && !f.Finding() && !m.Walled(fault) {
			r.placeCut(m, fault)
		}
	}
	for i := range f.Messages {
		r.placeTrip(f, m, &f.Messages[i])
	}
}

func (r *Routes) placeCut(m Map, fault viewmodel.Fault) {
	part, marked := m.CutAt(fault)
	if !marked {
		return
	}
	cut := Cut{Fault: fault, Way: m.Way(fault.A, fault.B, false)}
	cut.At, cut.Toward = cut.Way.At(cut.Way.Length() * part)
	r.Cuts = append(r.Cuts, cut)
}

func (r *Routes) placeTrip(f *viewmodel.Frame, m Map, message *viewmodel.Message) {
	const (
		clearOfCut  = 6
		clearOfNode = 9
	)
	trip := Trip{Message: message}
	way, shortcut := m.Shortcut(message)
	switch {
	case !shortcut:
		trip.Route = r.routeOf(f, m, message)
	case way == nil:
		return
	default:
		trip.Route, trip.Shortcut = r.add(way), true
	}
	trip.Way = r.ways[trip.Route]
	length := r.lengths[trip.Route]
	if fault := f.Blocking(message); fault != nil {
		part, _ := m.CutAt(*fault)
		if fault.A != message.Event.Node {
			part = 1 - part
		}
		length = max(1, length*part-clearOfCut)
		trip.Way, trip.Blocked = trip.Way.UpTo(length), true
	}
	end := float32(clearOfNode)
	if end > length/2 { // not min: WebAssembly has it as a call
		end = length / 2
	}
	trip.At, _ = trip.Way.At(end + (length-2*end)*message.Done)
	r.Trips = append(r.Trips, trip)
}

// routeOf lays each way once: a frame may have thousands of messages.
func (r *Routes) routeOf(f *viewmodel.Frame, m Map, message *viewmodel.Message) int {
	from, _ := f.Index(message.Event.Node)
	to, _ := f.Index(message.Event.Peer)
	pair := 2 * (from*(len(f.Nodes)+len(f.Clients)) + to)
	if message.IsReply() {
		pair++
	}
	if r.known[pair] == 0 {
		r.known[pair] = int32(r.add(m.Way(message.Event.Node, message.Event.Peer, message.IsReply())) + 1)
	}
	return int(r.known[pair] - 1)
}

func (r *Routes) add(w Way) int {
	r.ways, r.lengths = append(r.ways, w), append(r.lengths, w.Length())
	return len(r.ways) - 1
}
