package leadership

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Gap is a time in which a group had no leader that ran, or its leader no majority.
type Gap struct {
	claim.Claim
	Leader  roster.NodeIndex // who led before, or None
	Why     claim.Claims     // how it is known that there was no quorum; empty for the time that an election took
	Voters  claim.Nodes
	Routine bool // the cluster was being stopped
}

// Change is a new leader, or the old one in a new term.
type Change struct {
	claim.Claim // of the old and the new one, from when the old one was lost
	HandedOver  bool
}

// noticeable is the shortest time between two leaders that is a gap: a handover takes milliseconds.
const noticeable = 100_000

// stretch is a gap while it is put together.
type stretch struct {
	from, to claim.Moment
	open     bool
	paused   bool             // the leader was only paused
	since    corrected.Time   // the last sign of a leader, where it may have been gone since then
	clock    roster.NodeIndex // by which from is told
	nodes    claim.Nodes      // who noticed
	lines    []logfile.Ref
	ends     logfile.Ref
	lack     *lack
}

// findGaps joins the times between leaders with those without a quorum.
func (g *Group) findGaps() {
	all := append(g.withoutQuorum(), g.betweenLeaders()...)
	g.addChangesWithoutTerms()
	slices.SortStableFunc(all, func(a, b stretch) int { return cmp.Compare(a.from.At, b.from.At) })
	for len(all) > 0 {
		s := all[0]
		for all = all[1:]; len(all) > 0 && all[0].from.At < s.to.At; all = all[1:] {
			s.join(all[0])
		}
		g.Gaps = append(g.Gaps, g.gap(s))
	}
}

func (s *stretch) join(o stretch) {
	if o.to.At > s.to.At {
		s.to, s.open, s.ends = o.to, o.open, o.ends
	}
	if s.lack == nil {
		s.lack, s.nodes = o.lack, o.nodes
	} else if o.lack != nil {
		s.lack.join(o.lack)
		s.nodes = append(s.nodes, o.nodes...)
	}
	s.lines, s.since = append(s.lines, o.lines...), cmp.Or(s.since, o.since)
}

var urged = evidence.OfKind(text.Urged)

// betweenLeaders finds the changes of leader, and returns the times between them that are known.
func (g *Group) betweenLeaders() (all []stretch) {
	for i, highest := 1, 0; i < len(g.Leaders); i++ {
		old, next := &g.Leaders[highest], &g.Leaders[i]
		if next.Term <= old.Term {
			continue
		}
		highest = i
		elected, by := claim.At(next.From), next.First
		if w, ok := g.won[next.Term]; ok && w.At < next.From && w.At > old.From {
			elected.At = w.At
			if !next.Elected || next.From.Sub(w.At) > threshold.ReorderWindow { // else its own line says it best
				by = w.By
			}
		}
		if !next.Elected && !g.toldAtOnce(next) {
			elected.Bound = claim.Upper
		}
		s, terms := stretch{from: claim.Moment{At: elected.At, Bound: claim.Noticed}, to: elected, ends: by, clock: next.Node}, map[uint64]bool{next.Term: true}
		for _, k := range g.CampaignsWithin(old.From, elected.At) {
			if start := g.Start(k); k.Term > old.Term {
				if terms[k.Term] = true; old.Ended && !old.SteppedDown && old.To <= start.At && start.At < s.from.At {
					s.from.At, s.clock = start.At, k.Node
				}
			}
		}
		g.backdate(&s, old)
		handedOver := len(g.r.Reported(next.Node, old.Node, urged).Within(elected.At-together, elected.At+threshold.TooLate))+
			len(g.r.Reported(old.Node, next.Node, evidence.Transfers).Within(elected.At-together, elected.At+together)) > 0
		change := claim.New(claim.Replaced).Of(old.Node, next.Node).In(g.Group).Over(claim.Span{From: elected, To: elected}).By(by)
		if handedOver {
			change.Kind = claim.HandedOver
		} else if old.Node == next.Node {
			change.Kind = claim.ElectedAgain
		}
		if uint64(len(terms)) < next.Term-old.Term { // another may have led in a term of which nothing is known
			s.to.Bound = claim.Upper
		}
		if l := (claim.Span{From: s.from, To: s.to}).Length(); next.Elected && !handedOver && l.US >= noticeable && l.Bound != claim.Unknown {
			s.nodes, change.Spans[0].From = claim.Nodes{next.Node}, s.from
			all = append(all, s)
		}
		g.Changes = append(g.Changes, Change{change, handedOver})
	}
	return all
}

// together is how far apart lines of two nodes may be that tell of one moment.
const together = 2 * threshold.TooLate

// toldAtOnce reports whether the first sign of a leader is of the time of its election: a node that has just come back learns of one that
// may be long past.
func (g *Group) toldAtOnce(l *election.Leadership) bool {
	f := g.Follows.Within(l.From-threshold.PromptRead, l.From+threshold.PromptRead).First()
	if f == nil || g.r.First(f.Node) >= f.At {
		return false
	}
	restarted := g.r.Started(f.Node, f.At-threshold.ClusterRestart, f.At)
	woke := g.pauses.During(f.Node, f.At, f.At-together) != nil
	// One that campaigned in vain, and was not asked by the winner, was out of touch.
	campaigned := len(g.r.Stated(f.Node, evidence.Campaigning).Within(f.At-threshold.StormWindow, f.At-together)) > 0
	asked := len(g.r.Reported(f.Node, l.Node, answers).Within(f.At-together, f.At)) > 0
	return !restarted && !woke && (asked || !campaigned)
}

// backdate moves the beginning of a stretch to when the leader before it stepped down, was paused or was gone. Candidates miss it an
// election timeout later.
func (g *Group) backdate(s *stretch, l *election.Leadership) {
	earlier := func(at claim.Moment, clock roster.NodeIndex, lines ...logfile.Ref) bool {
		if at.At > s.from.At || at.At < l.From {
			return false
		}
		s.from, s.clock, s.lines = at, clock, append(lines, s.lines...)
		return true
	}
	if l.SteppedDown {
		earlier(claim.At(l.To), l.Node, l.Last)
	}
	woke := s.from.At - threshold.PromptRead // a leader that wakes and steps down at once did not lead
	if stop := g.r.StopBefore(l.Node, s.from.At); stop != nil && stop.Last >= l.From {
		if gone, known := stop.Gone(); known && gone == stop.Last {
			earlier(claim.At(gone), l.Node)
		} else if known {
			earlier(claim.Moment{At: gone, Bound: claim.Noticed}, g.r.Writer(stop.Missed.Ref), stop.Missed.Ref)
		}
		woke = stop.Last
	} else if end := g.r.Node(l.Node).End; end != nil {
		earlier(claim.Moment{At: end.At, Bound: claim.Noticed}, s.clock)
	}
	if p := g.pauses.During(l.Node, s.from.At, woke); p != nil && !p.Doubtful() {
		s.paused = earlier(p.Span().From, l.Node)
	}
}

// gap makes the claim of a stretch.
func (g *Group) gap(s stretch) Gap {
	gap, span := Gap{Leader: roster.None}, claim.Span{From: s.from, To: s.to, Open: s.open}
	if l := g.Latest(s.from.At); l != nil {
		gap.Leader = l.Node
	}
	if by := g.r.Writer(s.ends); !s.open && by != roster.None && s.clock != roster.None {
		const coarse = 500_000 // a stamp in whole seconds is earlier than its line
		apart := g.r.Elapsed(s.clock, s.from.At, by, s.to.At)
		if span.To.Off = apart.Off; span.To.Bound == claim.Exact {
			span.To.Bound = apart.Bound
		}
		if g.r.Resolutions[timeline.Instant{Node: by, At: s.to.At}] >= coarse && g.r.Resolutions[timeline.Instant{Node: s.clock, At: s.from.At}] < coarse && s.to.Bound == claim.Exact && s.from.Off < coarse {
			span.To.Bound = claim.Lower
		}
	}
	atMost := claim.If(s.since != 0 && !s.open && s.from.At.Sub(s.since) > threshold.TooLate, claim.AtMost(s.to.At.Sub(s.since)))
	gap.Claim = claim.New(claim.NoLeader).
		With("paused", claim.Flag(s.paused)).
		With("atMost", atMost).
		Of(s.nodes...).In(g.Group).Over(span).By(s.lines...).By(s.ends)
	if s.lack != nil {
		g.explain(&gap, s)
	}
	return gap
}

// Outage reports whether a gap counts as time without a leader.
func (g *Gap) Outage() bool {
	return !g.Routine && (g.Span().Open || g.To().Sub(g.From()) >= noticeable)
}

// HandsOver reports whether a leader handed over at about a moment.
func (g *Group) HandsOver(at corrected.Time) bool {
	i := sort.Search(len(g.Changes), func(i int) bool { return g.Changes[i].To() >= at-threshold.PromptRead })
	return i < len(g.Changes) && g.Changes[i].HandedOver && g.Changes[i].To() <= at+threshold.PromptRead
}

// GapAt returns the gap that holds a moment, nil if there is none.
func (g *Group) GapAt(at corrected.Time) *Gap {
	if i := sort.Search(len(g.Gaps), func(i int) bool { return g.Gaps[i].From() > at }); i > 0 && g.Gaps[i-1].To() >= at {
		return &g.Gaps[i-1]
	}
	return nil
}
