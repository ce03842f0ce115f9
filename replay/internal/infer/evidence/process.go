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

// Stop is the time between the last line of a process and the start of its node's next one.
type Stop struct {
	Process    roster.Incarnation
	Last, Next corrected.Time // Next is Forever if none started
	Missed     *Contact       // where others first missed it, if they did not hear of it again
	// MayHaveStopped says that its last words may be among lines of which nothing tells whose they are, or that were filtered out.
	MayHaveStopped bool
	StartMissing   bool // the next process started at Next or before
	// Whole is set if all nodes with logs were down together: from the last line of any, to the first start.
	Whole *corrected.Span
}

// Gone returns from when on the process is known not to have run. A killed one may have been idle for long after its last line.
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

// StopBefore returns the last stop of a node whose last line is not later than a moment, nil if there is none.
func (r *Record) StopBefore(n roster.NodeIndex, at corrected.Time) *Stop {
	if all := within(r.Stops(n), Dawn, at, func(s *Stop) corrected.Time { return s.Last }); len(all) > 0 {
		return &all[len(all)-1]
	}
	return nil
}

// Down reports whether a node is known not to have run at a moment, or to have been sealed.
func (r *Record) Down(n roster.NodeIndex, at corrected.Time) bool {
	_, ok := r.nodes[n].down.Open(at, at)
	return ok || r.Sealed(n, at)
}

// Process returns the process of a node that wrote at a stamp of its own clock.
func (r *Record) Process(n roster.NodeIndex, raw int64) (roster.Incarnation, bool) {
	all := r.Node(n).Incarnations
	if i := sort.Search(len(all), func(i int) bool { return all[i].From > raw }); i > 0 {
		return all[i-1], true
	}
	return roster.Incarnation{}, false
}

// Start returns when a node's last process started that did so until a moment.
func (r *Record) Start(n roster.NodeIndex, until corrected.Time) (corrected.Time, bool) {
	all := r.Node(n).Incarnations
	if i := sort.Search(len(all), func(i int) bool { return r.Corrected(n, all[i].From) > until }); i > 0 && all[i-1].Started {
		return r.Corrected(n, all[i-1].From), true
	}
	return Dawn, false
}

// Started reports whether a process of a node started after one moment and until another.
func (r *Record) Started(n roster.NodeIndex, after, until corrected.Time) bool {
	at, ok := r.Start(n, until)
	return ok && at > after
}

// Restarted is Started for a process that was not its node's first.
func (r *Record) Restarted(n roster.NodeIndex, after, until corrected.Time) bool {
	return len(within(r.Stops(n), after+1, until, func(s *Stop) corrected.Time { return s.Next })) > 0
}

// Unstarted reports whether a moment lies before the start of a node's first process.
func (r *Record) Unstarted(n roster.NodeIndex, at corrected.Time) bool {
	all := r.Node(n).Incarnations
	return len(all) > 0 && all[0].Started && at < r.Corrected(n, all[0].From)
}

// Stopping selects the lines in which a node says that it stops.
var Stopping = Where(func(f *timeline.Fact) bool { return f.Says(text.Stop) && f.Statement.Group == "" })

var opinions = Where(func(f *timeline.Fact) bool {
	return f.Says(f.Kind) && (timeline.MissesPeer(f) || f.Kind == text.HangsUp || timeline.ShowsPeerRan(f))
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
			// The log of its next process is missing, and its peers do not say that it stopped.
			s.Next, s.StartMissing = back.At, true
		case !last && all[i+1].Started:
			next, s.Next, s.StartMissing = all[i+1].From, r.Corrected(n, all[i+1].From), all[i+1].StartMissing
			s.Last = min(s.Last, s.Next)
		case !last, r.Node(n).End == nil, !r.Node(n).HasLines:
			continue
		}
		sealed := r.Sealed(n, s.Last+1) // then it does not log a shutdown, and its peers have missed it before
		s.MayHaveStopped = sealed || r.Node(n).Profile.OmitsStops || lifecycle.MayHaveStopped(r.Node(n), unattributed, process.To, next)
		for _, f := range r.Reported(roster.None, n, opinions).From(s.Last).Before(s.Next) {
			if timeline.ShowsPeerRan(f) {
				s.Missed = nil
			} else if s.Missed == nil && !sealed {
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

// findEnd finds the end of a node's last process, if the logs tell: it said so and nobody heard of another, or others found it dead.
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
	switch ended, back := r.seenDeadAfter(n, from); {
	case !back && o.HasLines && (last.Stopped || last.Killed || last.Died != nil):
		o.End = &roster.ProcessEnd{At: from + 1, Stopped: last.Stopped, Drained: last.Drained, Died: last.Died}
	case ended != nil:
		o.End = &roster.ProcessEnd{At: max(ended.At, from+1)}
	}
}

// seenDeadAfter returns where others found a node dead after a moment: a connection to it ended or was refused, they missed it from then
// on, and did not hear of it again. Back says that they did hear of it after that moment. Who was not known to run cannot be missed. A
// Cassandra node that announces its shutdown may only be drained: then it refuses connections, and runs on.
func (r *Record) seenDeadAfter(n roster.NodeIndex, from corrected.Time) (ended *timeline.Fact, back bool) {
	var missed *timeline.Fact
	announced, runs := false, r.Node(n).HasLines
	for _, f := range r.About(n).After(from) {
		announced = announced || (f.Kind == text.PeerDown || f.Kind == text.Phase) && f.Statement.Reason == text.ReasonShutdown
		switch {
		case r.Filtered(f.Node): // it would not say that the node is back
		case r.ShowsUp(f):
			ended, missed, runs, back = nil, nil, true, back || f.At-text.MinGap > from
		case !runs, r.Sealed(n, f.At):
		case ended != nil:
			if timeline.MissesPeer(f) {
				missed = f
			}
		case f.Kind == text.HangsUp, HangsUp(f), Refused(f) && !announced:
			ended = f
		}
	}
	// Who repeats its failures does not say that the node is back: it only stops repeating them.
	if missed == nil {
		return nil, back
	}
	ceased := r.Node(missed.Node).Profile.RepeatsFailures && r.Last(missed.Node).Sub(missed.At) >= 3*r.Timers(n).FailureRepeat
	if ceased && !r.WouldShowRestart(n) {
		return nil, back
	}
	return ended, back
}

// HangsUp reports whether a node says that a peer, or its machine, has ended a connection or refuses one.
func HangsUp(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && (f.Statement.Reason == text.ReasonConnectionEnded || f.Statement.Reason == text.ReasonDialRefused)
}

// Refused reports whether a peer's machine refused a call, as its process was gone.
func Refused(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonCallRefused
}

// CallFailed reports whether a leader of Kudu says that it cannot reach a follower.
func CallFailed(f *timeline.Fact) bool {
	return f.Statement != nil && f.Kind == text.Unreachable && f.Statement.Group != "" && f.Statement.Term == 0 && f.Peer != roster.None
}

// Routine reports whether a node wrote some lines as its process started, or after it had said that it stops. Every start and stop has
// warnings; an error is routine at a start only if the process went on.
func (r *Record) Routine(n roster.NodeIndex, lines corrected.Span, isError bool) bool {
	boots := int64(threshold.StartBanner)
	if r.Node(n).Profile.AddressIsIdentity {
		boots = threshold.BootTime
	}
	if start, ok := r.Start(n, lines.From+threshold.TooLate); ok && lines.To.Sub(start) < boots {
		stop := r.StopBefore(n, lines.To+threshold.TooLate)
		return !isError || r.Last(n) > lines.To+threshold.TooLate && (stop == nil || stop.Last < lines.From)
	}
	said := r.Stated(n, Stopping).Until(lines.From).Last()
	return said != nil && lines.To.Sub(said.At) < threshold.ShutdownTime
}
