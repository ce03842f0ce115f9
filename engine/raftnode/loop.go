package raftnode

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// loop is etcd's Ready loop (server/etcdserver/raft.go). A leader sends before it saves, any other member after. While the disk
// syncs no tick is taken and nothing leaves.
//
// In etcd raft goes on reading messages meanwhile. Here they wait, and are stepped together when the sync ends. That gives the
// same next Ready, because no tick comes between.
type loop struct {
	n    *Node
	host StreamHost

	inbox      []input
	requests   []input // of peers, stepped and not answered yet
	turn       input   // the input that last changed raft's term or role, else the last one
	pending    *batch  // waits for its sync
	missedTick bool    // a time.Ticker keeps one
	running    bool
}

// input is a peer's message, or something to do with raft.
type input struct {
	message *pb.Message
	do      func()
	cause   trace.EventID
	forced  bool
}

// batch is a Ready, and what of it is left for the end of its sync.
type batch struct {
	raft.Ready
	turn                    input
	observed, applied, sent bool
}

func (l *loop) blocked() bool { return l != nil && l.pending != nil }

// postpone keeps something for the end of the sync, if the loop waits for one.
func (l *loop) postpone(do func()) bool {
	if l.blocked() {
		l.take(input{do: do})
		return true
	}
	return false
}

func (l *loop) take(in input) {
	in.cause = l.n.cause
	l.inbox = append(l.inbox, in)
	if l.blocked() && in.message != nil && in.message.GetType() != pb.MsgHeartbeat && l.n.Record.Detailed() {
		l.n.Record.Explain(in.cause, []trace.EventID{l.n.disk.syncBegan}, "%s can send nothing until its disk has finished a sync.", l.n.name(l.n.me))
	}
	l.run()
}

func (l *loop) run() {
	if l.running {
		return
	}
	l.running = true
	l.turn = input{cause: l.n.cause, forced: l.n.evidence.forced}
	for !l.blocked() {
		l.drain()
		if l.n.raft.HasReady() {
			l.begin(&batch{Ready: l.n.raft.Ready(), turn: l.turn})
			continue
		}
		l.explainIgnored()
		if len(l.inbox) == 0 {
			break
		}
	}
	l.running = false
}

// drain gives raft the inputs that wait. It stops at a won election, which a later input might undo before it is recorded.
func (l *loop) drain() {
	n, turned := l.n, false
	for taken := 0; taken < len(l.inbox); taken++ {
		before := n.raft.BasicStatus()
		if before.RaftState == raft.StateLeader && n.role != trace.Leader {
			l.inbox = l.inbox[taken:]
			return
		}
		in := l.inbox[taken]
		if n.cause = in.cause; in.do != nil {
			in.do()
		} else {
			l.step(in)
		}
		after := n.raft.BasicStatus()
		if turns := after.RaftState != before.RaftState || after.HardState.GetTerm() != before.HardState.GetTerm(); turns || !turned {
			l.turn, turned = in, turns
		}
	}
	clear(l.inbox)
	l.inbox = l.inbox[:0]
}

func (l *loop) step(in input) {
	n, m := l.n, in.message
	if n.Record.Detailed() {
		n.countVote(m)
	}
	_ = n.raft.Step(m) // it only reports messages that raft ignores
	if n.Record.Detailed() {
		n.annotateMatch(m)
	}
	if !isUpdate(m) && !isVoteRequest(m) {
		return
	}
	l.requests = append(l.requests, in)
	switch now := n.raft.BasicStatus(); {
	case m.GetTerm() != now.HardState.GetTerm():
	case isUpdate(m):
		n.accepted(nodeOf(m.GetFrom()), m.GetTerm())
	case now.HardState.GetVote() == m.GetFrom():
		n.timing.granted(m)
	}
}

// begin writes a batch, and does all that need not wait for the sync. The trace shows a new term or vote only once it is safe,
// since nobody hears of it before, and a power cut would take it back.
func (l *loop) begin(b *batch) {
	n := l.n
	if !b.MustSync {
		n.persist(b.Ready)
		l.finish(b)
		return
	}
	newHardState := b.HardState != nil && (b.HardState.GetTerm() != n.term || b.HardState.GetVote() != n.vote)
	n.disk.keepUndo(b.Entries)
	n.persist(b.Ready)
	if !newHardState || n.AckBeforeSync {
		l.observe(b)
	}
	n.cause = b.turn.cause
	n.recordEntries(b.Ready)
	if b.observed && (len(b.Entries) == 0 || b.HardState.GetCommit() < b.Entries[0].GetIndex()) { // else it would apply what is not synced
		l.apply(b)
	}
	if b.observed && n.role == trace.Leader {
		l.send(b)
	}
	l.sync()
	if n.AckBeforeSync {
		l.finish(b)
	} else {
		l.pending = b
	}
}

// sync begins a sync, unless one is under way: under AckBeforeSync later writes join that.
func (l *loop) sync() {
	n, d := l.n, l.n.disk
	if len(d.unsynced) == 1 {
		d.syncTakes = l.host.Sync()
		d.syncEnds = l.host.Now() + d.syncTakes
	}
	if n.Record.Outline() {
		return
	}
	w := d.pendingWrite()
	d.syncBegan = n.emit(trace.Event{Kind: trace.Note, Text: n.Record.Intern(vocab.SyncBegins.Of(w))})
	n.Record.Explain(d.syncBegan, nil, "What %s has written is not safe from a power cut until its disk has synced it, which takes %s.",
		n.name(n.me), trace.Duration(w.Takes))
	n.Record.SetCell(n.ID, n.Group, trace.Memory, vocab.KeyPendingWrite, w.String())
}

func (l *loop) synced() {
	n, d := l.n, l.n.disk
	if n.cause = trace.NoEvent; !n.Record.Outline() {
		n.cause = d.syncBegan
		n.cause = n.emit(trace.Event{Kind: trace.Note, Text: n.Record.Intern(vocab.SyncEnds.Of(d.pendingWrite()))})
		n.Record.RemoveCell(n.ID, n.Group, trace.Memory, vocab.KeyPendingWrite)
	}
	d.unsynced = d.unsynced[:0]
	if !l.blocked() {
		return
	}
	end := n.cause
	l.finish(l.pending)
	l.pending = nil
	if l.missedTick {
		l.missedTick = false
		l.inbox = append(l.inbox, input{do: n.timing.(*etcdTiming).count, cause: trace.NoEvent})
	}
	n.cause = end
	l.run()
}

func (l *loop) finish(b *batch) {
	l.observe(b)
	l.apply(b)
	l.send(b)
	l.explainIgnored()
	l.n.raft.Advance(b.Ready)
}

func (l *loop) observe(b *batch) {
	n := l.n
	if !b.observed && (b.SoftState != nil || b.HardState != nil) {
		n.cause, n.evidence.stepping, n.evidence.forced = b.turn.cause, b.turn.message, b.turn.forced
		n.observe()
		n.evidence.stepping, n.evidence.forced = nil, false
	}
	b.observed = true
}

func (l *loop) apply(b *batch) {
	if b.applied {
		return
	}
	n := l.n
	b.applied, n.cause = true, b.turn.cause
	n.recordCommit(b.Ready)
	for _, e := range b.CommittedEntries {
		n.apply(e)
	}
	n.reads = append(n.reads, b.ReadStates...)
	n.serveReads()
}

func (l *loop) send(b *batch) {
	if b.sent {
		return
	}
	b.sent = true
	for _, m := range b.Messages {
		request := l.answered(m)
		if l.n.cause = b.turn.cause; request.message != nil {
			l.n.cause = request.cause
			l.explainAnswer(request.message, m)
		}
		l.host.Send(nodeOf(m.GetTo()), Packet{m, request.message}, l.n.cause)
	}
}
