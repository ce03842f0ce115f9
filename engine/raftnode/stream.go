package raftnode

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// StreamHost is the host of a member that works as in etcd. Messages are one-way and not remote calls, followers
// forward proposals, and a write is pending until the disk has synced it. The methods without comments are as in Host.
type StreamHost interface {
	EntryNamer
	Now() trace.Time
	Arm(t Timer, at trace.Time)
	Disarm(t Timer)
	Apply(e Entry)
	Changed()
	ReadReady(read uint64)
	// Send sends a packet to a peer, whose host passes it to Receive. The packet may be lost.
	Send(to trace.NodeID, p Packet, cause trace.EventID)
	// Sync begins a sync and returns how long it will take. The host calls Node.Synced when the sync ends.
	Sync() trace.Time
}

// NewStream is like Start, but for a member with etcd's timing and Ready loop. The host's state machine must start
// empty, and ReplayLog fills it.
func NewStream(disk *Disk, o Options, h StreamHost, cause trace.EventID) *Node {
	o.Etcd = true
	disk.applied, disk.unsynced = 0, nil
	n := &Node{Options: o, disk: disk, cause: cause}
	n.loop = &loop{n: n, host: h}
	n.host = oneWay{h, n}
	return start(n)
}

// ReplayLog applies the committed entries of the disk that NewStream was given.
func (n *Node) ReplayLog() { n.advance() }

// oneWay adapts a StreamHost to the interface Host. It sends each call as a one-way packet, which gets no answer.
type oneWay struct {
	StreamHost
	n *Node
}

func (h oneWay) Call(to trace.NodeID, r Request, _ trace.Time) uint64 {
	h.Send(to, Packet{message: r.Message}, h.n.cause)
	return 0
}

// Receive handles a peer's packet. While the disk syncs, the packet waits like every other input.
func (n *Node) Receive(p Packet) { n.loop.take(input{message: p.message}) }

// Submit proposes data at a member that was made by NewStream. A follower forwards the proposal to its leader. If raft
// rejects the proposal, for example because no leader is known, dropped is called. A proposal that is lost later is not
// reported.
func (n *Node) Submit(data []byte, dropped func()) {
	n.loop.take(input{do: func() {
		if n.raft.Propose(data) != nil {
			dropped()
		}
	}})
}

// HandingOver reports whether the member is a leader that is transferring its leadership. Raft drops proposals
// meanwhile.
func (n *Node) HandingOver() bool { return n.raft.BasicStatus().LeadTransferee != 0 }

// Synced ends the sync that the StreamHost began.
func (n *Node) Synced() { n.loop.synced() }

// Packet is a one-way raft message between two members that were made by NewStream.
type Packet struct {
	message *pb.Message
	request *pb.Message // the request that this packet answers, or nil
}

// Describe returns how a packet is drawn: its kind, its name, the term and the last log index it carries.
func (p Packet) Describe(namer EntryNamer) (kind trace.Kind, name string, term uint32, index uint64) {
	m := p.message
	term = uint32(m.GetTerm())
	switch {
	case p.request != nil:
		kind, name, term = Answer{Message: m}.Describe(Request{p.request})
		return kind, name, term, 0
	case m.GetType() == pb.MsgProp:
		return trace.Request, vocab.ForwardLabel + namer.NameEntry(m.Entries[0].GetData()), term, 0
	case m.GetType() == pb.MsgReadIndex:
		return trace.Request, vocab.ReadIndexLabel, term, 0
	case m.GetType() == pb.MsgReadIndexResp:
		return trace.Answer, vocab.ReadIndexAnswer + utoa(m.GetIndex()), term, m.GetIndex()
	case m.GetType() == pb.MsgHeartbeat && len(m.GetContext()) > 0:
		return trace.Request, vocab.StillLeaderLabel, term, m.GetCommit()
	}
	return Request{m}.Describe()
}

// Details returns a packet's fields for the inspector.
func (p Packet) Details(namer EntryNamer) trace.Message {
	switch m := p.message; {
	case p.request != nil:
		return Answer{Message: m}.Details()
	case m.GetType() == pb.MsgProp:
		return details(m, "entry", namer.NameEntry(m.Entries[0].GetData()))
	case m.GetType() == pb.MsgReadIndexResp:
		return details(m, "read index", utoa(m.GetIndex()))
	}
	return Request{p.message}.Details(namer.NameEntry)
}
