package leadership

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Gap is an interval in which a Raft group had no running leader, or its leader could not reach a majority.
type Gap struct {
	claim.Claim
	Leader  roster.NodeIndex // Leader is the last leader before the gap, or None.
	Why     claim.Claims     // Why is the evidence that there was no quorum. It is empty for a normal election.
	Voters  claim.Nodes
	Routine bool // Routine means that an operator was shutting the cluster down.
	// Contradicted means that other nodes logged that they had a leader.
	Contradicted bool
}

// Change records that a Raft group elected a new leader, or re-elected its leader in a new term.
type Change struct {
	// The claim names the old and the new leader. Its span ends at the election, and begins when the old leader was
	// lost if that is known.
	claim.Claim
	HandedOver bool
}

// minGap is the shortest time between two leaders that counts as a gap. It excludes leadership transfers, which take
// only milliseconds.
const minGap = 100_000

// draftGap is a leaderless interval that may still be extended or merged with others before it becomes a Gap.
type draftGap struct {
	from, to claim.Moment
	open     bool
	paused   bool // paused means that the gap began with a pause of the leader.
	// interrupted means that a leader was elected within the gap, and was deposed at once.
	interrupted bool
	// mayHideLeader means that the logs have no terms, which could rule out a leader that they do not show.
	mayHideLeader bool
	// lastLeaderSign is the last time at which the group is known to have had a leader before the gap, or 0.
	lastLeaderSign corrected.Time
	clock          roster.NodeIndex // clock is the node whose clock gave the start time.
	nodes          claim.Nodes      // nodes lists the nodes whose logs show the gap.
	lines          []logfile.Ref
	endLine        logfile.Ref
	noQuorum       *quorumLoss
}

// findGaps fills g.Gaps. It merges the intervals between two leaders with the intervals without a quorum wherever they
// overlap.
func (g *Group) findGaps() {
	all := slices.Concat(g.withoutQuorum(), g.betweenLeaders(), g.betweenLeadersWithoutTerms())
	g.addChangesWithoutTerms()
	sorting.SortStableFunc(all, func(a, b draftGap) int { return cmp.Compare(a.from.At, b.from.At) })
	for len(all) > 0 {
		s, parts := all[0], all
		// A leader that is deposed as soon as it is elected serves nobody, so it does not end the gap.
		for all = all[1:]; len(all) > 0 && all[0].from.At < s.to.At+threshold.ShortestReign; all = all[1:] {
			s.interrupted = s.interrupted || all[0].from.At >= s.to.At
			s.join(all[0])
		}
		g.addGap(s, parts[:len(parts)-len(all)])
	}
}

// addGap adds a gap that was merged from some parts. If it is only the view of a node that had lost touch, a change of
// leader at its end is a gap of its own.
func (g *Group) addGap(s draftGap, parts []draftGap) {
	gap := g.gap(s)
	change := slices.IndexFunc(parts, func(part draftGap) bool { return part.noQuorum == nil && part.to.At == s.to.At })
	if !gap.Contradicted || change <= 0 {
		g.Gaps = append(g.Gaps, gap)
		return
	}
	s.to, s.endLine = claim.Moment{At: parts[change].from.At - 1, Bound: claim.Lower}, s.lines[0]
	view := g.gap(s)
	view.Contradicted = true
	g.Gaps = append(g.Gaps, view, g.gap(parts[change]))
}

func (s *draftGap) join(o draftGap) {
	if o.to.At > s.to.At {
		s.to, s.open, s.endLine = o.to, o.open, o.endLine
	}
	if s.noQuorum == nil {
		s.noQuorum, s.nodes = o.noQuorum, o.nodes
	} else if o.noQuorum != nil {
		s.noQuorum.join(o.noQuorum)
		s.nodes = append(s.nodes, o.nodes...)
	}
	s.mayHideLeader = s.mayHideLeader || o.mayHideLeader
	s.lines, s.lastLeaderSign = append(s.lines, o.lines...), cmp.Or(s.lastLeaderSign, o.lastLeaderSign)
}

var timeoutNowLines = evidence.OfKind(text.Urged)

// betweenLeaders records each change of leader in g.Changes, and returns the leaderless intervals that the logs show
// before those changes.
func (g *Group) betweenLeaders() (all []draftGap) {
	for i, highest := 1, 0; i < len(g.Leaders); i++ {
		old, next := &g.Leaders[highest], &g.Leaders[i]
		if next.Term <= old.Term {
			continue
		}
		highest = i
		elected, by := claim.At(next.From), next.First
		if w, ok := g.won[next.Term]; ok && w.At < next.From && w.At > old.From {
			elected.At = w.At
			// Another line shows the win before the recorded start of the leadership. Cite that line, unless the leader
			// logged its own election at almost the same time.
			if !next.Elected || next.From.Sub(w.At) > threshold.ReorderWindow {
				by = w.By
			}
		}
		if !next.Elected { // Other nodes may hear of a leader long after its election.
			elected.Bound = claim.Upper
		}
		s := draftGap{from: claim.Moment{At: elected.At, Bound: claim.Noticed}, to: elected, endLine: by, clock: next.Node}
		terms := map[uint64]bool{next.Term: true}
		for _, k := range g.CampaignsWithin(old.From, elected.At) {
			if start := g.Start(k); k.Term > old.Term {
				terms[k.Term] = true
				if old.Ended && !old.SteppedDown && old.To <= start.At && start.At < s.from.At {
					s.from.At, s.clock = start.At, k.Node
				}
			}
		}
		g.backdate(&s, old)
		handedOver := g.transferred(old.Node, next.Node, elected.At)
		change := claim.New(claim.Replaced).Of(old.Node, next.Node).In(g.Group).
			Over(claim.Span{From: elected, To: elected}).By(by)
		if handedOver {
			change.Kind = claim.HandedOver
		} else if old.Node == next.Node {
			change.Kind = claim.ElectedAgain
		}
		// If the logs say nothing about some term in between, another node may have led in it.
		if uint64(len(terms)) < next.Term-old.Term {
			s.to.Bound = claim.Upper
		}
		length := claim.Span{From: s.from, To: s.to}.Length()
		if next.Elected && !handedOver && length.US >= minGap && length.Bound != claim.Unknown {
			s.nodes, change.Spans[0].From = claim.Nodes{next.Node}, s.from
			all = append(all, s)
		}
		g.Changes = append(g.Changes, Change{change, handedOver})
	}
	return all
}

// betweenLeadersWithoutTerms returns the long intervals from a leader's step-down to the next election, in logs that have
// no terms. It leaves out an interval in which a line names some third node as the leader.
func (g *Group) betweenLeadersWithoutTerms() (all []draftGap) {
	for i := 1; i < len(g.Leaders); i++ {
		old, next := &g.Leaders[i-1], &g.Leaders[i]
		endsAreStated := old.SteppedDown && next.Elected
		isLong := next.From.Sub(old.To) >= threshold.StartupTime
		if old.Term != 0 || next.Term != 0 || !endsAreStated || !isLong {
			continue
		}
		namesAnother := func(f *timeline.Fact) bool { return f.Peer != old.Node && f.Peer != next.Node }
		if g.termless.Within(old.To, next.From).Find(namesAnother) != nil {
			continue
		}
		all = append(all, draftGap{
			from: claim.At(old.To), to: claim.At(next.From), mayHideLeader: true,
			clock: old.Node, nodes: claim.Nodes{next.Node}, lines: []logfile.Ref{old.Last}, endLine: next.First,
		})
	}
	return all
}

// transferred reports whether the old leader handed its leadership over to the new one, at about the time of the
// election. Either node may have logged the transfer:
//
//	<next> … received MsgTimeoutNow from <old> …
//	leadership transfer finished
func (g *Group) transferred(old, next roster.NodeIndex, elected corrected.Time) bool {
	from := elected - sameEventWindow
	requested := g.r.Reported(next, old, timeoutNowLines).Within(from, elected+threshold.TooLate)
	ended := g.r.Reported(old, next, evidence.Transfers).Within(from, elected+sameEventWindow)
	return len(requested) > 0 || len(ended) > 0
}

// sameEventWindow is how far apart two nodes' lines about the same event may be.
const sameEventWindow = 2 * threshold.TooLate

// backdate moves the start of a leaderless interval back to when the given leader stepped down, was paused or stopped.
// Starting at the first campaign would make the interval too short, because followers wait for an election timeout
// before they campaign.
func (g *Group) backdate(s *draftGap, l *election.Leadership) {
	earlier := func(at claim.Moment, clock roster.NodeIndex, lines ...logfile.Ref) bool {
		if at.At > s.from.At || at.At < l.From {
			return false
		}
		s.from, s.clock, s.lines = at, clock, append(lines, s.lines...)
		return true
	}
	if l.SteppedDown {
		earlier(claim.At(l.To), l.Node, l.Last)
	} else if f := g.Raft.Within(l.From, s.from.At).Find(stepDownOf(l.Node)); f != nil {
		// Only its followers show this leadership, because the leader's log begins after its election.
		earlier(claim.At(f.At), l.Node, f.Ref)
	}
	// Also look for a pause of the leader that ended just before the gap. A leader that resumes and steps down at once
	// has served no client in between, so the gap really began with the pause.
	woke := s.from.At - threshold.PromptRead
	if stop := g.r.StopBefore(l.Node, s.from.At); stop != nil && stop.Last >= l.From {
		if gone, known := stop.Gone(); known && gone == stop.Last {
			earlier(claim.At(gone), l.Node)
		} else if known {
			earlier(claim.Moment{At: gone, Bound: claim.Noticed}, g.r.Writer(stop.Missed.Ref), stop.Missed.Ref)
		}
		if failed := g.failedHandover(l, stop); failed != nil {
			earlier(claim.At(failed.At), l.Node, failed.Ref)
		}
		woke = stop.Last
	} else if end := g.r.Node(l.Node).End; end != nil {
		earlier(claim.Moment{At: end.At, Bound: claim.Noticed}, s.clock)
	}
	if p := g.pauses.During(l.Node, s.from.At, woke); p != nil && !p.Doubtful() {
		s.paused = earlier(p.Span().From, l.Node)
	}
}

func stepDownOf(n roster.NodeIndex) func(*timeline.Fact) bool {
	return func(f *timeline.Fact) bool { return f.Node == n && f.Says(text.StepsDown) }
}

// failedHandover returns the line in which a leader gave up handing over during its shutdown, or nil if there is none.
// A member of etcd stops applying entries right after that line, even if its process takes much longer to exit.
func (g *Group) failedHandover(l *election.Leadership, stop *evidence.Stop) *timeline.Fact {
	notice := g.r.Stated(l.Node, evidence.Stopping).Within(l.From, stop.Last).First()
	if notice == nil {
		return nil
	}
	transfers := g.r.Stated(l.Node, evidence.Transfers).Within(notice.At, stop.Last)
	return transfers.Find(func(f *timeline.Fact) bool { return f.Peer == roster.None })
}

// gap turns a finished draft into a Gap, whose claim includes the uncertainty of its start and end.
func (g *Group) gap(s draftGap) Gap {
	gap, span := Gap{Leader: roster.None}, claim.Span{From: s.from, To: s.to, Open: s.open}
	if l := g.Latest(s.from.At); l != nil {
		gap.Leader = l.Node
	}
	if by := g.r.Writer(s.endLine); !s.open && by != roster.None && s.clock != roster.None {
		const coarse = 500_000 // A resolution of at least this much indicates a timestamp in whole seconds.
		apart := g.r.Elapsed(s.clock, s.from.At, by, s.to.At)
		span.To.Off = apart.Off
		if span.To.Bound == claim.Exact {
			span.To.Bound = apart.Bound
		}
		// A timestamp in whole seconds is rounded down. If the gap ends at such a timestamp but starts at a precise one,
		// the gap may be longer than measured.
		coarseEnd := g.r.Resolutions[timeline.Instant{Node: by, At: s.to.At}] >= coarse
		preciseStart := g.r.Resolutions[timeline.Instant{Node: s.clock, At: s.from.At}] < coarse && s.from.Off < coarse
		if coarseEnd && preciseStart && s.to.Bound == claim.Exact {
			span.To.Bound = claim.Lower
		}
	}
	mayBeginEarlier := s.lastLeaderSign != 0 && s.from.At.Sub(s.lastLeaderSign) > threshold.TooLate
	restartedUnseen := func(n roster.NodeIndex) bool {
		stop := g.r.StopBefore(n, s.to.At)
		return stop != nil && stop.Next >= s.lastLeaderSign && support.Judge{Record: g.r}.Unseen(n, stop)
	}
	hasBound := mayBeginEarlier && !s.open && !slices.ContainsFunc(s.nodes, restartedUnseen)
	atMost := claim.If(hasBound, claim.AtMost(s.to.At.Sub(s.lastLeaderSign)))
	gap.Claim = claim.New(claim.NoLeader).
		With("paused", claim.Flag(s.paused)).
		With("interrupted", claim.Flag(s.interrupted && !s.paused)).
		With("atMost", atMost).
		Of(s.nodes...).In(g.Group).Over(span).By(s.lines...).By(s.endLine)
	if s.noQuorum != nil {
		g.explain(&gap, s)
	}
	if s.mayHideLeader {
		gap.Kind = claim.NoLeaderSeen
	}
	return gap
}

// Outage reports whether a gap counts as an outage. Very short gaps and planned shutdowns of the cluster do not.
func (g *Gap) Outage() bool {
	if g.Routine || g.Contradicted {
		return false
	}
	return g.Span().Open || g.To().Sub(g.From()) >= minGap
}

// HandsOver reports whether a leadership transfer completed at about the given time.
func (g *Group) HandsOver(at corrected.Time) bool {
	i := sort.Search(len(g.Changes), func(i int) bool { return g.Changes[i].To() >= at-threshold.PromptRead })
	return i < len(g.Changes) && g.Changes[i].HandedOver && g.Changes[i].To() <= at+threshold.PromptRead
}

// GapAt returns the leaderless interval that contains the given time, or nil if there is none.
func (g *Group) GapAt(at corrected.Time) *Gap {
	if i := sort.Search(len(g.Gaps), func(i int) bool { return g.Gaps[i].From() > at }); i > 0 && g.Gaps[i-1].To() >= at {
		return &g.Gaps[i-1]
	}
	return nil
}
