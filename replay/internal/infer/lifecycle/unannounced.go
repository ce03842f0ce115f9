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

// burst is when a node wrote lately.
type burst struct {
	first, before int64 // the first line behind its last silence, and the last one ahead of that
	ahead         int64 // the line before the last one
	last          int64
}

func (b *burst) touch(at int64) {
	if b.last == 0 || at-b.last >= text.MinGap {
		b.first, b.before = at, b.last
	}
	b.ahead, b.last = b.last, at
}

// unannounced notices a process of which no line says that it starts, because its head was cut off, or because nothing tells whose
// that line is: its raft begins anew.
func (l *tracker) unannounced(f *timeline.Fact) {
	p, r := &l.Nodes[f.Node], &l.runs[f.Node]
	begins := f.Kind == text.TermIs && f.Statement.Reason == text.ReasonFromDisk
	switch {
	case f.Kind == text.Start:
		r.announced = true
	case begins && r.announced, timeline.IsRaft(f.Kind) && f.Kind != text.RoleIs && f.Kind != text.Members && !begins:
		r.announced = false
	case begins && r.burst.before == 0 && len(p.Incarnations) == 1: // it is the first one that is there
		if !p.Incarnations[0].Started {
			fresh := l.former[f.Node]
			fresh.ahead = f.Raw - int64(f.At)
			r.fresh, p.Incarnations[0].Started = &fresh, true
		}
	case begins:
		at, last := r.burst.first, r.burst.before
		if f.Raw-at > threshold.StartBanner { // it was back at once
			at, last = r.burst.last, r.burst.ahead
		}
		if first := p.LastSilenceEnd(at); first > last { // by a line that states nothing
			at = first
		}
		l.headless(f.Node, at, last)
	}
	r.burst.touch(f.Raw)
}

// headless begins a node's next process, of which the first lines are missing.
func (l *tracker) headless(node roster.NodeIndex, at, last int64) {
	l.restarts(node, at, last)
	incarnations, r := l.Nodes[node].Incarnations, &l.runs[node]
	incarnations[len(incarnations)-1].StartMissing = true
	l.inferred = append(l.inferred, timeline.Fact{At: corrected.Time(at), Raw: at, Node: node, Peer: roster.None, InferredKind: trace.Start, First: true,
		Ref: logfile.Ref{Log: -1, Line: 0}, Provenance: trace.Inferred})
	r.begin()
}

// priorProcess is what others tell of a node before the first process that its log shows: a container that starts anew often leaves
// only the log of its last process.
type priorProcess struct {
	first  corrected.Time // when something came from it
	missed corrected.Time // when it was first missed behind the last that came, 0 if nobody did
	ahead  int64          // by how much its own clock shows more, when its log begins
	failed bool           // a call to it failed since, or it was silent: more than that somebody stood for its place
	reuses bool           // the process that its log begins with found its disk in use
}

// stamp returns what the node's own clock showed at a time.
func (o *priorProcess) stamp(at corrected.Time) int64 { return int64(at) + o.ahead }

// heard takes in what a statement shows of another node.
func (o *priorProcess) heard(f *timeline.Fact) {
	switch {
	case timeline.ShowsPeerRan(f):
		o.first = cmp.Or(o.first, f.At)
		o.missed, o.failed = 0, false
	case timeline.MissesPeer(f) && (o.first > 0 || wasKnown(f)):
		if o.failed = o.failed || f.Kind != text.Stands; o.missed == 0 {
			o.missed = f.At
		}
	}
}

// wasKnown reports whether a line misses a peer in a way that is only said of one that had run.
func wasKnown(f *timeline.Fact) bool {
	return f.Kind == text.PeerDown || etcd.StreamBroke(f.Statement) || ofTablet(f)
}

// ofTablet reports whether a fact is about a tablet of Kudu. Only a server that has run is given a replica.
func ofTablet(f *timeline.Fact) bool {
	return f.Statement.Group != "" && f.Statement.Group != trace.SysCatalog
}

// answered takes in whose votes a candidate counted. Kudu counts a call that failed as a no, but has said so before: "RPC error from
// VoteRequest() call to peer". All others were there, also where the candidate had taken one for dead because it had slept itself.
func (l *tracker) answered(f *timeline.Fact) {
	for _, votes := range [...][]string{f.Statement.Yes, f.Statement.No} {
		for _, id := range votes {
			if n, ok := l.Index[id]; ok && n != f.Node && !l.former[n].failed {
				l.former[n].missed = 0
			}
		}
	}
}

// returns takes in a node's first word about what it found on its disk behind the start of its first process in the log. One that is in
// a later term than the first, or in its old place in the ring, ran before, and others may know when. What they tell of the last minute
// alone may be of this process, by other clocks, unless they missed it since.
func (l *tracker) returns(f *timeline.Fact) {
	r, fresh := &l.runs[f.Node], l.runs[f.Node].fresh
	fresh.reuses = f.Kind == text.Reuses || ofTablet(f) && f.Statement.Term > 0 && fresh.missed > 0
	if r.fresh = nil; f.Statement.Term < 2 && !fresh.reuses {
		return
	}
	if fresh.missed > 0 || fresh.first > 0 && l.Nodes[f.Node].Incarnations[0].From-fresh.stamp(fresh.first) >= threshold.StartupTime {
		l.ranBefore(f.Node, fresh)
	} else if fresh.reuses {
		r.fresh = fresh // others may yet say that it has restarted
	}
}

// heardOfRestart takes in that a node says of another that it has restarted. It knows that if it has run since before the first process
// that the other's log shows. Else it may say so because it has restarted itself, and only the other's disk tells.
func (l *tracker) heardOfRestart(f *timeline.Fact) {
	fresh := l.runs[f.Peer].fresh
	if fresh == nil || f.Kind != text.PeerRestart || len(l.Nodes[f.Node].Incarnations) == 0 ||
		fresh.stamp(f.At)-l.Nodes[f.Peer].Incarnations[0].From > 2*threshold.StartupTime || // so late it is the observer whose gossip had stopped
		fresh.stamp(f.At)-l.Nodes[f.Peer].Last > threshold.RejoinTime { // or a later process, behind the end of the other's log
		return
	}
	began, incarnations := l.Nodes[f.Peer].Incarnations[0].From-fresh.ahead, l.Nodes[f.Node].Incarnations
	ranBefore := incarnations[len(incarnations)-1].From < began
	if ranBefore && l.met[timeline.Observation{By: f.Node, Of: f.Peer}] > corrected.Time(began) { // it had not known the one before, so it speaks of a later process
		return
	}
	if fresh.reuses || ranBefore {
		l.runs[f.Peer].fresh = nil
		l.ranBefore(f.Peer, fresh)
	}
}

// ranBefore gives a node the process that it had before the first one in its log, of which others tell.
func (l *tracker) ranBefore(n roster.NodeIndex, fresh *priorProcess) {
	p := &l.Nodes[n]
	ended := p.Incarnations[0].From - 1 // nobody missed it: it was soon back
	if fresh.missed > 0 {
		ended = min(ended, fresh.stamp(fresh.missed))
	}
	began := ended - 1
	if fresh.first > 0 {
		began = min(began, fresh.stamp(fresh.first))
	}
	p.Incarnations = append([]roster.Incarnation{{From: began, To: ended - 1, ReportedOnly: true}}, p.Incarnations...)
	l.inferred = append(l.inferred, timeline.Fact{At: corrected.Time(ended), Raw: ended, Node: n, Peer: roster.None, InferredKind: trace.Crash, First: true, Detail: endedBy(false),
		Ref: logfile.Ref{Log: -1, Line: 0}, Provenance: trace.Inferred})
}

// backWithoutStart reports whether a node writes again after it said that it stops, in a log from which the lines of its
// start may have been taken out.
func (l *tracker) backWithoutStart(f *timeline.Fact) bool {
	r, log := &l.runs[f.Node], l.Logs[f.Ref.Log]
	ofThatProcess := f.Kind == text.Stop || f.Kind == text.Dies || f.Kind == text.Start || f.Kind == text.Boot
	if !r.stopped || r.drained || r.boots > 0 || ofThatProcess || f.Raw-r.last < threshold.TooLate {
		return false
	}
	marked := slices.ContainsFunc(log.Sink.Omissions, func(mark int64) bool {
		return r.stoppedAt-threshold.TooLate <= log.Stamp(mark) && log.Stamp(mark) < f.Raw
	})
	takesPart := timeline.IsRaft(f.Kind) || f.Kind == text.PeerUp || f.Raw-r.stoppedAt > threshold.ShutdownTime
	longAfter := f.Raw-r.stoppedAt > 2*threshold.ShutdownTime && l.Nodes[f.Node].Profile.PeerStreams // no stop takes so long
	return marked || longAfter || takesPart && (log.Filtered || log.WarningsOnly())
}
