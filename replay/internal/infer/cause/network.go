package cause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

const (
	// noticed is how far apart the links that one cut breaks are first missed: by an election timeout at one end, by a stream's at another.
	noticed = 6_000_000
	// flaps is within which time a link that fails again is the same fault.
	flaps = 30_000_000
)

// cut is the failures that began together, with those of before that still held.
type cut struct {
	*finder
	fresh, all []*failure
	at         corrected.Time     // when all of them held
	absent     []timeline.Spans   // by node
	members    []roster.NodeIndex // who could have talked then
	missing    int                // members that did not run
	failed     map[pair]bool
}

// network explains the failures of links.
func (f *finder) network() {
	failures, absent := f.failures(), spansOf(f.absent)
	open := make([]*cut, len(f.Roster.Nodes))
	flush := func(cluster int) {
		if c := open[cluster]; c != nil {
			c.explain()
		}
	}
	for i := range failures {
		b, cluster := &failures[i], f.Node(failures[i].To).Cluster
		if c := open[cluster]; c == nil || !c.includes(b) {
			flush(cluster)
			open[cluster] = &cut{finder: f, absent: absent}
			if c != nil {
				open[cluster].all = slices.DeleteFunc(slices.Clone(c.all), func(o *failure) bool { return o.Until <= b.First || len(c.all) > threshold.MaxVoters })
			}
		}
		open[cluster].fresh, open[cluster].all = append(open[cluster].fresh, b), append(open[cluster].all, b)
	}
	for cluster := range open {
		flush(cluster)
	}
}

// includes reports whether a failure began with the others. One that is noticed late did too, unless its link is known to have worked since.
func (c *cut) includes(b *failure) bool {
	first := c.fresh[0]
	recent := c.fresh[max(0, len(c.fresh)-threshold.MaxVoters):]
	if !slices.ContainsFunc(recent, func(o *failure) bool { return b.Begun <= o.Until || o.Open && b.First.Sub(o.Last) < noticed }) {
		return false
	}
	if c.Talked(b.Link, corrected.Span{From: first.First + threshold.PromptRead, To: b.First - threshold.PromptRead}) ||
		c.works(pairOf(b.Link), corrected.Span{From: first.First + threshold.TooLate, To: b.Begun - threshold.TooLate}) {
		return false
	}
	within := [evidence.Signs]int64{evidence.UnreadCall: noticed, evidence.MissedLeader: noticed, evidence.BrokenStream: noticed,
		evidence.MissedQuorum: c.Patience(b.To), evidence.MarkedDown: threshold.LateReport, evidence.FailedCall: threshold.LateReport}
	return b.Begun.Sub(first.First) < within[b.Sign]
}

// works reports whether two nodes demonstrably talked within a time, or one followed the other when it began.
func (f *finder) works(p pair, within corrected.Span) bool {
	return within.From <= within.To && (f.Talked(evidence.Link{From: p[0], To: p[1]}, within) || f.follows(p, within.From))
}

// follows reports whether one of two nodes went on following the other after a moment.
func (f *finder) follows(p pair, at corrected.Time) bool {
	first := f.Follows(p[0], at)
	second := f.Follows(p[1], at)
	return first == p[1] || second == p[0]
}

// explain says what a cut was. If the failed links divide the members, it is a partition. If working links join the ends of a failed one,
// it is that link. Either needs nodes on both sides that demonstrably ran.
func (c *cut) explain() {
	c.gather()
	sure, lasting := slices.ContainsFunc(c.fresh, (*failure).sure), slices.ContainsFunc(c.fresh, (*failure).lasts)
	if c.unreached() {
		return
	}
	if !sure || len(c.members) > threshold.MaxVoters {
		if sure || lasting {
			c.unknown(c.fresh)
		}
		return
	}
	rest := c.fresh
	if sides := c.sides(); len(sides) > 1 {
		rest = c.partitions(sides)
	}
	joined := components(c.members, func(p pair) bool { return !c.failed[p] && c.works(p, c.window()) })
	var links, others []*failure
	for _, b := range rest {
		oneWay := b.lasts() && b.Until.Sub(b.First) > c.Patience(b.From) && c.follows(pairOf(b.Link), b.First)
		switch {
		case c.proven(b) && (oneWay || sideOf(joined, b.From) == sideOf(joined, b.To)):
			links = append(links, b)
		case b.sure() || b.lasts():
			others = append(others, b)
		}
	}
	if len(links) > 0 {
		fault := c.fault(report.CauseLink, claim.LinkFailed, links)
		for _, b := range links {
			fault.Links = append(fault.Links, pairOf(b.Link))
		}
		c.add(fault, ends(links)...)
	}
	if len(others) > 0 {
		c.unknown(others)
	}
}

// unreached explains a cut in which calls to one silent follower timed out, and it did not miss its leader: so it was not cut off.
// If its clients waited in vain too it was paused, as a node that runs warns of that.
func (c *cut) unreached() bool {
	b := c.fresh[0]
	n, at := b.From, b.Begun.Add(-c.Patience(b.From))
	other := func(o *failure) bool {
		return o.From != n || o.both || o.closedBy != roster.None || o.Counts[evidence.FailedCall] < o.count()
	}
	if c.Follows(n, at) == roster.None || slices.ContainsFunc(c.fresh, other) || c.Acted(n, corrected.Span{From: at, To: b.Last}) {
		return false
	}
	fault := c.fault(report.CauseUnknown, claim.Silent, c.fresh)
	fault.Candidates = claim.Causes{report.CausePause, report.CauseLink}
	if waited, ok := c.Unanswered(n, b.Begun); ok && !c.Wrote(n, corrected.Span{From: waited.From, To: waited.To - threshold.TooLate}) {
		fault.Cause, fault.Kind, fault.Candidates, fault.Spans, fault.recurs = report.CausePause, claim.Paused, nil, estimated(waited.From, waited.To, false), 0
	}
	c.add(fault, n)
	return true
}

// gather finds who took part: the voters that a candidate asked, or else all nodes of that kind.
func (c *cut) gather() {
	c.members, c.failed, c.at = ends(c.all), map[pair]bool{}, c.fresh[0].First
	for _, b := range c.all {
		if c.failed[pairOf(b.Link)] = true; b.First.Sub(c.fresh[0].First) < noticed {
			c.at = max(c.at, b.First)
		}
	}
	var others []roster.NodeIndex
	for _, b := range c.all[:min(len(c.all), threshold.MaxVoters)] {
		others = append(others, b.voters...)
	}
	if len(others) == 0 {
		others = slices.DeleteFunc(slices.Clone(c.Members(c.members[0])), func(n roster.NodeIndex) bool { return c.Node(n).Kind != c.Node(c.members[0]).Kind })
	}
	slices.Sort(others)
	for _, n := range slices.Compact(others) {
		if len(c.members) > threshold.MaxVoters || slices.Contains(c.members, n) {
			continue
		}
		if _, gone := c.absent[n].Open(c.at+threshold.TooLate, c.fresh[0].Begun); gone || c.Unstarted(n, c.at-threshold.TooLate) {
			c.missing++
		} else {
			c.members = append(c.members, n)
		}
	}
}

// window returns the time in which a working link tells what kind of cut it was. Later the links come back one by one, as TCP retries.
// It doubles its waits, so a cut may have been over since the middle of a failure.
func (c *cut) window() corrected.Span {
	within := corrected.Span{From: c.at, To: c.at.Add(max(noticed, c.Timers(c.fresh[0].To).Campaign))}
	for _, b := range c.fresh {
		if !b.Open {
			within.To = min(within.To, max(c.at, min(b.Until-threshold.TooLate, b.Begun.Add(b.Until.Sub(b.Begun)/2))))
		}
	}
	return corrected.Span{From: within.From - threshold.ReorderWindow, To: within.To + threshold.PromptRead}
}

// sides returns the sides of a partition, the largest first, or one side if the failures do not divide the members. Nothing need be
// known of some pairs, if most failed, every member lost somebody, and no working link crosses.
func (c *cut) sides() [][]roster.NodeIndex {
	sides := components(c.members, func(p pair) bool { return !c.failed[p] })
	if len(sides) > 1 {
		return sides
	}
	sides = components(c.members, func(p pair) bool { // both lost the same node
		return slices.ContainsFunc(c.members, func(n roster.NodeIndex) bool {
			return c.failed[pairOf(evidence.Link{From: p[0], To: n})] && c.failed[pairOf(evidence.Link{From: p[1], To: n})]
		})
	})
	if len(sides) != 2 || 2*len(c.failed) <= len(sides[0])*len(sides[1]) || len(ends(c.all)) < len(c.members) {
		return nil
	}
	for _, a := range sides[0] {
		for _, b := range sides[1] {
			if p := pairOf(evidence.Link{From: a, To: b}); !c.failed[p] && c.works(p, c.window()) {
				return nil
			}
		}
	}
	return sides
}

// partitions takes up each smaller side that has newly lost the largest one, and returns the failures within sides.
func (c *cut) partitions(sides [][]roster.NodeIndex) (rest []*failure) {
	// Of equal sides either may be the smaller one, if there are more of them, or members that did not run.
	tie := len(sides[0]) == len(sides[1])
	if tie && (len(sides) > 2 || c.missing > 0) {
		c.unknown(c.fresh)
		return nil
	}
	if b := c.fresh[0]; tie && slices.Contains(sides[0], b.From) == (b.Sign == evidence.UnreadCall) { // the side that noticed first counts as cut off
		sides[0], sides[1] = sides[1], sides[0]
	}
	crossing := make([][]*failure, len(sides))
	for _, b := range c.fresh {
		if from, to := sideOf(sides, b.From), sideOf(sides, b.To); from == to {
			rest = append(rest, b)
		} else if min(from, to) == 0 {
			crossing[max(from, to)] = append(crossing[max(from, to)], b)
		}
	}
	for i, side := range sides {
		switch {
		case len(crossing[i]) == 0:
		case !slices.ContainsFunc(side, c.silent) && slices.ContainsFunc(crossing[i], c.proven) && !slices.ContainsFunc(crossing[i], c.coincidence):
			fault := c.fault(report.CausePartition, claim.CutOff, crossing[i])
			fault.Others = sides[0]
			c.add(fault, side...)
		default:
			c.unknown(crossing[i], side...)
		}
	}
	return rest
}

// proven reports whether a failure is the network's: both of its ends ran. A log of warnings does not tell one failure from the next.
func (c *cut) proven(b *failure) bool {
	// A start or a stop that is missing from any log may explain it.
	omitted := c.AnyOmits(b.To, corrected.Span{From: b.Begun - threshold.ShutdownTime, To: b.Until})
	filtered := c.Filtered(b.To) || c.Coverage(b.From).Level == coverage.SomeLines
	return b.sure() && !c.silent(b.From) && !c.silent(b.To) && !filtered && !omitted
}

// coincidence reports whether a failure may have a cause of its own. A leader that had lost one follower long before steps down as soon as
// the other one is slow, so that counts only where the logs show the beginning of the cut.
func (c *cut) coincidence(b *failure) bool {
	return b.Counts[evidence.MissedQuorum] == b.count() && c.silent(b.From) &&
		!slices.ContainsFunc(c.fresh, func(o *failure) bool { return o.Counts[evidence.MissedLeader] > 0 })
}

// silent reports whether nothing demonstrates that a node ran before the first of its links was back. A node ran if another one heard from
// it, and a leader ran if a follower that ran did not give it up.
func (c *cut) silent(n roster.NodeIndex) bool {
	var first *failure
	for _, b := range slices.Backward(c.all) {
		if first != nil && b.First < c.fresh[0].First { // that it ran in an older failure says nothing of this cut
			break
		}
		if (b.From == n || b.To == n) && (first == nil || !b.Open && (first.Open || b.Until < first.Until) || b.Open && first.Open && b.Until > first.Until) {
			first = b
		}
	}
	if first == nil || c.ran(n, first) {
		return false
	}
	within := corrected.Span{From: first.First.Add(c.Timeout(n)), To: first.Until - threshold.TooLate}
	return !slices.ContainsFunc(c.members, func(other roster.NodeIndex) bool {
		leader := c.Follows(other, first.First)
		heard, ok := c.Heard(evidence.Link{From: n, To: other}, within.From)
		return leader == n && c.Acted(other, within) || ok && heard.At < within.To && c.Acted(other, corrected.Span{From: first.First, To: heard.At - threshold.TooLate})
	})
}

// unknown takes up failures that several causes fit. Unless they are given, its nodes are the ends of the links.
func (c *cut) unknown(failures []*failure, nodes ...roster.NodeIndex) {
	woke := func(n roster.NodeIndex, at corrected.Time) bool {
		_, ok := c.absent[n].Open(at, at-threshold.PromptRead)
		return ok
	}
	// One that ended as a node resumed shows that its pause was longer than is known.
	if !slices.ContainsFunc(failures, func(b *failure) bool { return b.Open || !woke(b.From, b.Until) && !woke(b.To, b.Until) }) {
		return
	}
	fault, all := c.fault(report.CauseUnknown, claim.MessagesLost, failures), ends(failures)
	if len(nodes) == 0 && len(all) > 2 {
		nodes = commonEnd(failures)
	}
	if len(nodes) == 0 || len(c.members) == 2 { // of two, nothing tells whose fault it is
		if nodes, fault.Candidates = all, (claim.Causes{report.CauseLink}); len(all) == 2 {
			fault.Kind = claim.MessagesLostBetween
		}
	}
	fault.Candidates = append(fault.Candidates, report.CausePartition)
	if len(all) > threshold.MaxVoters || slices.ContainsFunc(all, c.silent) {
		fault.Candidates = append(fault.Candidates, report.CausePause)
	}
	if lacking, _ := c.Uncovered(all, corrected.Span{From: fault.From(), To: fault.To()}); len(lacking) > 0 {
		fault.Candidates = slices.Compact(append(fault.Candidates, report.CausePause, report.CauseCrash, report.CauseShutdown))
	}
	c.add(fault, nodes...)
}

// fault makes a fault of failures. It ends when the first link is back; the others follow as TCP retries.
func (c *cut) fault(kind report.CauseKind, says claim.Kind, failures []*failure) Fault {
	fault := Fault{Claim: claim.New(says), Cause: kind, recurs: flaps}
	from, last, back := failures[0].Begun, corrected.Time(0), corrected.Time(timeline.Forever)
	for _, b := range failures {
		from, last = min(from, b.Begun), max(last, b.Until)
		if len(fault.Details) < threshold.MaxNames {
			fault.Details, fault.Lines = append(fault.Details, b.claim()), append(fault.Lines, b.Refs...)
		}
		if !b.Open && (b.sure() || kind != report.CausePartition) {
			back = min(back, b.Until)
		}
	}
	if kind != report.CausePartition && back < last {
		back = last
	}
	fault.Spans, fault.Basis = estimated(from, min(back, last), back == timeline.Forever), claim.Inferred
	if slices.ContainsFunc(failures, func(b *failure) bool { return c.Filtered(b.To) }) { // it may have ended in between
		fault.Spans[0].From.Bound, fault.Spans[0].To.Bound = claim.Noticed, claim.Upper
	}
	if b := failures[0]; b.Sign == evidence.FailedCall && b.First.Sub(b.Begun) >= threshold.LateReport { // its line may tell of much longer
		fault.Spans[0].From.Bound = claim.Upper
	}
	return fault
}

// components divides nodes into those that a relation joins, the largest first.
func components(nodes []roster.NodeIndex, joins func(pair) bool) (all [][]roster.NodeIndex) {
	left := slices.Sorted(slices.Values(nodes))
	for len(left) > 0 {
		side := []roster.NodeIndex{left[0]}
		left = left[1:]
		for i := 0; i < len(side); i++ {
			left = slices.DeleteFunc(left, func(n roster.NodeIndex) bool {
				joined := joins(pair{min(side[i], n), max(side[i], n)})
				if joined {
					side = append(side, n)
				}
				return joined
			})
		}
		all = append(all, side)
	}
	slices.SortStableFunc(all, func(a, b []roster.NodeIndex) int { return len(b) - len(a) })
	return all
}

func sideOf(sides [][]roster.NodeIndex, n roster.NodeIndex) int {
	return slices.IndexFunc(sides, func(side []roster.NodeIndex) bool { return slices.Contains(side, n) })
}

// ends returns the nodes of some failures, sorted.
func ends(failures []*failure) (all []roster.NodeIndex) {
	for _, b := range failures {
		all = append(all, b.From, b.To)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// commonEnd returns the node that is at one end of all of some failures, nobody if none is. Nothing shows that the others
// lost each other.
func commonEnd(failures []*failure) []roster.NodeIndex {
	for _, n := range pairOf(failures[0].Link) {
		if !slices.ContainsFunc(failures, func(b *failure) bool { return b.From != n && b.To != n }) {
			return []roster.NodeIndex{n}
		}
	}
	return nil
}

// estimated returns the time of a fault whose beginning only timeouts tell.
func estimated(from, to corrected.Time, open bool) []claim.Span {
	began := claim.Moment{At: from, Bound: claim.About}
	if open {
		return []claim.Span{claim.Unended(began, to)}
	}
	return []claim.Span{{From: began, To: claim.At(max(from, to))}}
}
