package lifecycle

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/etcd"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// burst holds the timestamps of a node's latest run of log lines without a silence between them.
type burst struct {
	first, before int64 // These are the times of this burst's first line and of the previous burst's last line.
	secondLast    int64
	last          int64
}

func (b *burst) touch(at int64) {
	if b.last == 0 || at-b.last >= text.MinGap {
		b.first, b.before = at, b.last
	}
	b.secondLast, b.last = b.last, at
}

// detectRaftRestart infers a new process from the line in which etcd loads its Raft state, which each process logs
// once. This finds a restart whose start-up banner was cut off, or could not be attributed to a node:
//
//	newRaft c361… [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
func (l *tracker) detectRaftRestart(f *timeline.Fact) {
	p, r := &l.Nodes[f.Node], &l.runs[f.Node]
	begins := f.Kind == text.TermIs && f.Statement.Reason == text.ReasonFromDisk
	raftIsRunning := timeline.IsRaft(f.Kind) && f.Kind != text.RoleIs && f.Kind != text.Members && !begins
	switch {
	case f.Kind == text.Start:
		r.announced = true
	case begins && r.announced, raftIsRunning:
		r.announced = false
	case begins && r.burst.before == 0 && len(p.Incarnations) == 1:
		// This is the first process in the log, so there is no earlier incarnation to end.
		if !p.Incarnations[0].Started {
			prior := l.former[f.Node]
			prior.clockOffset = f.Raw - int64(f.At)
			r.prior, p.Incarnations[0].Started = &prior, true
		}
	case begins:
		at, last := r.burst.first, r.burst.before
		// The node has been logging without a break for longer than a start takes. So the restart left no silence, and
		// the earlier of those lines belong to the old process.
		if f.Raw-at > threshold.StartBanner {
			at, last = r.burst.last, r.burst.secondLast
		}
		// The new process may have begun earlier, with a line that yielded no fact.
		if first := p.LastSilenceEnd(at); first > last {
			at = first
		}
		l.restartWithoutBanner(f.Node, at, last)
	}
	r.burst.touch(f.Raw)
}

// restartWithoutBanner begins a node's next incarnation when its first lines are missing, and adds an inferred Start
// fact.
func (l *tracker) restartWithoutBanner(node roster.NodeIndex, at, last int64) {
	l.restart(node, at, last)
	incarnations, r := l.Nodes[node].Incarnations, &l.runs[node]
	incarnations[len(incarnations)-1].StartMissing = true
	l.inferred = append(l.inferred, timeline.Fact{
		At: corrected.Time(at), Raw: at, Node: node, Peer: roster.None,
		InferredKind: trace.Start, First: true,
		Ref: logfile.NoLine, Provenance: trace.Inferred,
	})
	r.begin()
}

// priorProcess holds the peers' evidence that a node was running before its own log begins. A restarted container often
// keeps only the log of its last process.
type priorProcess struct {
	// first and last are when a peer first and last heard from the node.
	first, last corrected.Time
	// missed is when a peer first noticed that the node was gone. It is 0 if no peer did, or if the node was heard from
	// again afterwards.
	missed corrected.Time
	// clockOffset is how far the node's clock is ahead of the corrected time when its log begins.
	clockOffset int64
	// failed is true if the node was reported unreachable or silent since the last contact. That is stronger evidence
	// than a peer starting an election.
	failed bool
	// reuses is true if the node's first logged process found existing data on its disk.
	reuses bool
}

// stamp converts a corrected time to the node's own clock.
func (o *priorProcess) stamp(at corrected.Time) int64 { return int64(at) + o.clockOffset }

// observe updates the evidence about a node with a fact that one of its peers logged.
func (o *priorProcess) observe(f *timeline.Fact) {
	ranEarlier := func() bool { return o.first > 0 || wasKnown(f) }
	switch {
	case timeline.ShowsPeerRan(f):
		o.first, o.last = cmp.Or(o.first, f.At), f.At
		o.missed, o.failed = 0, false
	case timeline.MissesPeer(f) && ranEarlier():
		o.failed = o.failed || f.Kind != text.Stands
		if o.missed == 0 {
			o.missed = f.At
		}
	}
}

// wasKnown reports whether a line about an unreachable peer implies that the peer had been running, as a broken stream
// does.
func wasKnown(f *timeline.Fact) bool {
	return f.Kind == text.PeerDown || etcd.StreamBroke(f.Statement) || ofTablet(f)
}

// ofTablet reports whether a fact is about a Kudu tablet. A server that has a replica must have been running at some
// time.
func ofTablet(f *timeline.Fact) bool {
	return f.Statement.Group != "" && f.Statement.Group != trace.SysCatalog
}

// markVotersAlive clears the suspicion that a node was down, if a candidate counted that node's vote. For example, a
// candidate that resumes from a pause wrongly suspects its leader. A node that was reported unreachable stays suspect,
// because Kudu counts a failed RPC as a "no" vote after logging:
//
//	RPC error from VoteRequest() call to peer 57cd… (127.0.0.13:7051): Network error: …
func (l *tracker) markVotersAlive(f *timeline.Fact) {
	for _, votes := range [...][]string{f.Statement.Yes, f.Statement.No} {
		for _, id := range votes {
			if n, ok := l.Index[id]; ok && n != f.Node && !l.former[n].failed {
				l.former[n].missed = 0
			}
		}
	}
}

// detectEarlierProcess decides whether a node was restarted just as its log begins. It is given the first line that
// shows what the node found on its disk. A term above 1, or Cassandra's saved tokens, mean that the node ran before:
//
//	Using saved tokens [-4611686018427387905]
//
// An earlier incarnation is added only if the peers' logs show it too. A peer must have noticed the node's absence, or
// have heard from the node at least a minute before the start. The minute allows for differences between the clocks.
func (l *tracker) detectEarlierProcess(f *timeline.Fact) {
	r, prior := &l.runs[f.Node], l.runs[f.Node].prior
	hadReplica := ofTablet(f) && f.Statement.Term > 0 && prior.missed > 0
	prior.reuses = f.Kind == text.Reuses || hadReplica
	r.prior = nil
	if f.Statement.Term < 2 && !prior.reuses {
		return
	}
	heardLongBefore := prior.first > 0 &&
		l.Nodes[f.Node].Incarnations[0].From-prior.stamp(prior.first) >= threshold.StartupTime
	if prior.missed > 0 || heardLongBefore {
		l.addEarlierIncarnation(f.Node, prior)
	} else if prior.reuses {
		r.prior = prior // Keep the evidence, because a peer may still log that the node has restarted.
	}
}

// heardOfRestart infers that a Cassandra node ran before its log begins, if a peer calls the node's first logged start a
// restart:
//
//	Node /127.0.0.2:7000 has restarted, now UP
//
// A peer that has just restarted logs this about every node. So the line counts only if the peer was already running, or
// if the node found existing data on its disk.
func (l *tracker) heardOfRestart(f *timeline.Fact) {
	prior := l.runs[f.Peer].prior
	if prior == nil || f.Kind != text.PeerRestart || len(l.Nodes[f.Node].Incarnations) == 0 {
		return
	}
	// If a peer logs "has restarted" minutes after the node's start, the cause is that the peer's own gossip had
	// stopped.
	longAfterStart := prior.stamp(f.At)-l.Nodes[f.Peer].Incarnations[0].From > 2*threshold.StartupTime
	// If a peer logs "has restarted" long after the node's log ends, it means a later restart.
	longAfterLog := prior.stamp(f.At)-l.Nodes[f.Peer].Last > threshold.RejoinTime
	if longAfterStart || longAfterLog {
		return
	}
	began, incarnations := l.Nodes[f.Peer].Incarnations[0].From-prior.clockOffset, l.Nodes[f.Node].Incarnations
	observerWasRunning := incarnations[len(incarnations)-1].From < began
	// If the peer greeted the node as a new member after the node's first logged start, that start was no restart. The
	// peer must be reporting a later one.
	if observerWasRunning && l.met[timeline.Observation{By: f.Node, Of: f.Peer}] > corrected.Time(began) {
		return
	}
	if prior.reuses || observerWasRunning {
		l.runs[f.Peer].prior = nil
		l.addEarlierIncarnation(f.Peer, prior)
	}
}

// addEarlierIncarnation adds a process that ran before the node's log begins, and that is known only from its peers'
// logs. It adds none if no line dates that process.
func (l *tracker) addEarlierIncarnation(n roster.NodeIndex, prior *priorProcess) {
	p := &l.Nodes[n]
	// Unless a peer missed the process, it is known to have run only until a peer last heard from it.
	if prior.missed == 0 && prior.last == 0 {
		p.Incarnations[0].HadPredecessor = true
		return
	}
	ended := min(p.Incarnations[0].From-1, prior.stamp(cmp.Or(prior.missed, prior.last+2)))
	began := ended - 1
	if prior.first > 0 {
		began = min(began, prior.stamp(prior.first))
	}
	p.Incarnations = append([]roster.Incarnation{{From: began, To: ended - 1, ReportedOnly: true}}, p.Incarnations...)
	l.inferred = append(l.inferred, timeline.Fact{
		At: corrected.Time(ended), Raw: ended, Node: n, Peer: roster.None,
		InferredKind: trace.Crash, First: true, Detail: endedBy(false),
		Ref: logfile.NoLine, Provenance: trace.Inferred,
	})
}

// silentlyBack finds a new etcd process whose few lines state nothing, such as the last lines of a container that only
// compacts. They follow the shutdown of the previous process after a silence longer than any shutdown takes. It returns
// the time of the first such line.
func (l *tracker) silentlyBack(n roster.NodeIndex) (at int64, isBack bool) {
	p, r := &l.Nodes[n], &l.runs[n]
	if !r.stopped || r.drained || !p.Profile.PeerStreams {
		return 0, false
	}
	for _, silence := range p.Silences {
		if silence.From >= r.last && silence.To-silence.From > 2*threshold.ShutdownTime {
			return silence.To, true
		}
	}
	return 0, false
}

// backWithoutStart reports whether a line after a logged shutdown comes from a new process whose start-up lines were
// removed from the log.
func (l *tracker) backWithoutStart(f *timeline.Fact) bool {
	r, log := &l.runs[f.Node], l.Logs[f.Ref.Log]
	ofThatProcess := f.Kind == text.Stop || f.Kind == text.Dies || f.Kind == text.Start || f.Kind == text.Boot
	shutDown := r.stopped && !r.drained
	if !shutDown || r.bootAt > 0 || ofThatProcess || f.Raw-r.last < threshold.TooLate {
		return false
	}
	marked := slices.ContainsFunc(log.Sink.Omissions, func(mark int64) bool {
		return r.stoppedAt-threshold.TooLate <= log.Stamp(mark) && log.Stamp(mark) < f.Raw
	})
	takesPart := timeline.IsRaft(f.Kind) || f.Kind == text.PeerUp || f.Raw-r.stoppedAt > threshold.ShutdownTime
	// No shutdown of etcd takes this long, so the line cannot be from the stopping process.
	longAfter := f.Raw-r.stoppedAt > 2*threshold.ShutdownTime && l.Nodes[f.Node].Profile.PeerStreams
	if marked || longAfter {
		return true
	}
	if !takesPart {
		return false
	}
	return log.Filtered || log.WarningsOnly()
}
