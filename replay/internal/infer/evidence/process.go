package evidence

import (
	"math"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/lifecycle"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Stop is the interval between the last line of a process and the start of the node's next process.
type Stop struct {
	Process roster.Incarnation
	// Last is when the process last logged. Next is when the next process started, or Forever if none did.
	Last, Next corrected.Time
	// Missed is the first line in which a peer noticed that the process was gone, or nil. A line does not count if some
	// peer heard from the process afterwards.
	Missed *Contact
	// MayHaveStopped means that what looks like a crash may have been an orderly shutdown. For example, the system may
	// not log its shutdowns, or a merged log may have a shutdown line that names no node.
	MayHaveStopped bool
	// StartMissing means that the start of the next process is not logged. The real start may then be before Stop.Next.
	StartMissing bool
	// Whole is set if this stop was part of a stop of a whole Kudu cluster. The interval runs from the last line that
	// any of the restarted nodes wrote before stopping, to the first restart.
	Whole *corrected.Span
}

// Gone returns the time from which the process is known to have been down, or false if no line shows that. The last
// line alone is not enough, because a process may be idle for a long time before it is killed.
func (s *Stop) Gone() (corrected.Time, bool) {
	switch {
	case s.Process.Stopped || s.Process.Killed || s.Process.Died != nil:
		return s.Last, true
	case s.Missed != nil:
		return s.Missed.At, true
	}
	return s.Last, false
}

// Stops returns the known ends of a node's processes, in order.
func (r *Record) Stops(n roster.NodeIndex) []Stop { return r.nodes[n].stops }

// StopBefore returns a node's latest stop that began at or before the given time, or nil if there is none.
func (r *Record) StopBefore(n roster.NodeIndex, at corrected.Time) *Stop {
	if all := within(r.Stops(n), Dawn, at, func(s *Stop) corrected.Time { return s.Last }); len(all) > 0 {
		return &all[len(all)-1]
	}
	return nil
}

// Down reports whether a node is known to have been down at the given time. A sealed Vault server counts as down.
func (r *Record) Down(n roster.NodeIndex, at corrected.Time) bool {
	_, ok := r.nodes[n].down.Open(at, at)
	return ok || r.Sealed(n, at)
}

// Process returns the node's latest process that had begun by the given timestamp, which is on the node's own clock.
func (r *Record) Process(n roster.NodeIndex, raw int64) (roster.Incarnation, bool) {
	all := r.Node(n).Incarnations
	if i := sort.Search(len(all), func(i int) bool { return all[i].From > raw }); i > 0 {
		return all[i-1], true
	}
	return roster.Incarnation{}, false
}

// Start returns the start time of the node's latest process that had begun by the given time. It returns false if the
// log does not show that start.
func (r *Record) Start(n roster.NodeIndex, until corrected.Time) (corrected.Time, bool) {
	all := r.Node(n).Incarnations
	i := sort.Search(len(all), func(i int) bool { return r.Corrected(n, all[i].From) > until })
	if i > 0 && all[i-1].Started {
		return r.Corrected(n, all[i-1].From), true
	}
	return Dawn, false
}

// Started reports whether a process of the node started in the interval (after, until].
func (r *Record) Started(n roster.NodeIndex, after, until corrected.Time) bool {
	at, ok := r.Start(n, until)
	return ok && at > after
}

// Restarted reports whether the node started again, following an earlier stop, in the interval (after, until].
func (r *Record) Restarted(n roster.NodeIndex, after, until corrected.Time) bool {
	return len(within(r.Stops(n), after+1, until, func(s *Stop) corrected.Time { return s.Next })) > 0
}

// Unstarted reports whether the given time is before the logged start of the node's first process.
func (r *Record) Unstarted(n roster.NodeIndex, at corrected.Time) bool {
	all := r.Node(n).Incarnations
	return len(all) > 0 && all[0].Started && at < r.Corrected(n, all[0].From)
}

// NeverRan is like Unstarted, but is false if peers had heard from an earlier process, whose log is missing.
func (r *Record) NeverRan(n roster.NodeIndex, at corrected.Time) bool {
	return r.Unstarted(n, at) && r.Coverage(n).Reach.From != r.Coverage(n).Lines.From
}

// Stopping selects the lines in which a node says that its process is shutting down.
var Stopping = Where(func(f *timeline.Fact) bool { return f.Says(text.Stop) && f.Statement.Group == "" })

// livenessReports selects the lines that show whether their writer could reach a peer.
var livenessReports = Where(func(f *timeline.Fact) bool {
	if !f.Says(f.Kind) {
		return false
	}
	return timeline.MissesPeer(f) || f.Kind == text.HangsUp || timeline.ShowsPeerRan(f)
})

func (r *Record) findStops(n roster.NodeIndex, unattributed [][]int64) {
	p, all := &r.nodes[n], r.Node(n).Incarnations
	var down []corrected.Span
	for i, process := range all {
		s := Stop{Process: process, Last: r.Corrected(n, process.End()), Next: timeline.Forever}
		next := int64(math.MaxInt64)
		back := r.About(n).After(s.Last + text.MinGap).Find(r.ShowsUp)
		switch last := i == len(all)-1; {
		case last && process.Stopped && back != nil && r.Node(n).Profile.PeerStreams:
			// The node shut down and a peer heard from it later, so it restarted and the new process's log is missing.
			s.Next, s.StartMissing = back.At, true
		case !last && all[i+1].Started:
			next, s.Next, s.StartMissing = all[i+1].From, r.Corrected(n, all[i+1].From), all[i+1].StartMissing
			s.Last = min(s.Last, s.Next)
		case !last, r.Node(n).End == nil, !r.Node(n).HasLines:
			continue
		}
		// A sealed Vault server does not log its shutdown. It also refuses its peers while it is still running, so their
		// complaints do not show when the process ended.
		sealed := r.Sealed(n, s.Last+1)
		wouldNotLogStop := sealed || r.Node(n).Profile.OmitsStops
		s.MayHaveStopped = wouldNotLogStop || lifecycle.MayHaveStopped(r.Node(n), unattributed, process.To, next)
		for _, f := range r.Reported(roster.None, n, livenessReports).From(s.Last).Before(s.Next) {
			if timeline.ShowsPeerRan(f) {
				s.Missed = nil
			} else if s.Missed == nil && !sealed && !r.MayBeCutOff(f) {
				s.Missed = &Contact{f.At, f.Ref}
			}
		}
		if gone, ok := s.Gone(); ok {
			down = append(down, corrected.Span{From: gone, To: s.Next})
		}
		p.stops = append(p.stops, s)
	}
	p.down = timeline.NewSpans(down)
}

var timeouts = Where(func(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonReplyTimeout
})

// MayBeCutOff reports whether a node missed one peer just as its calls to another timed out. It is then no witness
// of its peer's end.
func (r *Record) MayBeCutOff(call *timeline.Fact) bool {
	toAnother := func(f *timeline.Fact) bool { return f.Peer != call.Peer && f.Peer != roster.None }
	around := r.Stated(call.Node, timeouts).Within(call.At-threshold.StartBanner, call.At+threshold.StartBanner)
	onlyHeardNothing := timeouts.keeps(call) || call.Kind == text.Stands
	return onlyHeardNothing && around.Find(toAnother) != nil
}

// findEnd records the end of a node's last process, if the logs show one. Either the node's log states the end and no
// peer heard from the node afterwards, or its peers found it dead.
func (r *Record) findEnd(n roster.NodeIndex) {
	o := r.Node(n)
	var last roster.Incarnation
	if len(o.Incarnations) > 0 {
		last = o.Incarnations[len(o.Incarnations)-1]
	}
	from := Dawn
	if o.HasLines {
		from = r.Corrected(n, last.End())
	}
	endIsLogged := last.Stopped || last.Killed || last.Died != nil
	switch ended, back := r.seenDeadAfter(n, from); {
	case !back && o.HasLines && endIsLogged:
		o.End = &roster.ProcessEnd{At: from + 1, Stopped: last.Stopped, Drained: last.Drained, Died: last.Died}
	case ended != nil:
		o.End = &roster.ProcessEnd{At: max(ended.At, from+1)}
	}
}

// seenDeadAfter returns the line in which a peer found that a node had died after the given time, or nil. The line must
// report a closed or refused connection, and the node must have stayed unreachable from then on:
//
//	Failed to create an outbound connection to <node> … Connection refused
//
// The second result reports whether any peer heard from the node after the given time.
//
// A failure is ignored if the node may not have started yet. A refused RPC is also ignored after a Cassandra node has
// announced its shutdown, because a drained node refuses connections but keeps running.
func (r *Record) seenDeadAfter(n roster.NodeIndex, from corrected.Time) (ended *timeline.Fact, back bool) {
	var missed *timeline.Fact
	announced, runs := false, r.Node(n).HasLines
	for _, f := range r.About(n).After(from) {
		announced = announced || peerAnnouncedShutdown(f)
		switch {
		case r.Filtered(f.Node): // A filtered log would not show that the node came back.
		case f.Kind == text.Accepts && r.InRing(n): // The connection may have waited since before the node's end.
		case r.ShowsUp(f):
			ended, missed, runs, back = nil, nil, true, back || f.At-text.MinGap > from
		case !runs, r.Sealed(n, f.At):
		case ended != nil:
			if timeline.MissesPeer(f) {
				missed = f
			}
		case f.Kind == text.HangsUp, HangsUp(f), Refused(f) && !announced:
			ended = f
		case f.Kind == text.PeerDown && r.InRing(n):
			// A ring logs a refused connection only once in 30 s, so this earlier line may be all that confirms it.
			missed = f
		}
	}
	if missed == nil || ended == nil {
		return nil, back
	}
	// Some systems, such as Kudu, never log that a peer is back. They only stop repeating that it is unreachable.
	ceased := r.Node(missed.Node).Profile.RepeatsFailures && r.Last(missed.Node).Sub(missed.At) >= 3*r.Timers(n).FailureRepeat
	if ceased && !r.WouldShowRestart(n) {
		return nil, back
	}
	return ended, back
}

// HangsUp reports whether a fact says that a peer, or the peer's machine, closed or refused a connection.
func HangsUp(f *timeline.Fact) bool {
	if f.Kind != text.Unreachable {
		return false
	}
	return f.Statement.Reason == text.ReasonConnectionEnded || f.Statement.Reason == text.ReasonDialRefused
}

// Refused reports whether an RPC failed with "connection refused", which suggests that the peer's process was gone.
func Refused(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonCallRefused
}

// CallFailed reports whether a fact says that a Kudu leader cannot reach a follower:
//
//	… -> Peer <follower>: Couldn't send request to peer …
func CallFailed(f *timeline.Fact) bool {
	if f.Statement == nil || f.Kind != text.Unreachable {
		return false
	}
	// A candidate's failed vote request has a term, but a leader's failed update has none.
	return f.Statement.Group != "" && f.Statement.Term == 0 && f.Peer != roster.None
}

// Routine reports whether a node wrote the lines of an interval while it was starting or shutting down, when warnings
// are normal. An error during a start counts as routine only if the process kept running afterwards.
func (r *Record) Routine(n roster.NodeIndex, lines corrected.Span, isError bool) bool {
	startupTime := int64(threshold.StartBanner)
	if r.InRing(n) {
		startupTime = threshold.BootTime
	}
	if start, ok := r.Start(n, lines.From+threshold.TooLate); ok && lines.To.Sub(start) < startupTime {
		stop := r.StopBefore(n, lines.To+threshold.TooLate)
		noStopFollows := stop == nil || stop.Last < lines.From
		keptRunning := r.Last(n) > lines.To+threshold.TooLate && noStopFollows
		return !isError || keptRunning
	}
	said := r.Stated(n, Stopping).Until(lines.From).Last()
	return said != nil && lines.To.Sub(said.At) < threshold.ShutdownTime
}
