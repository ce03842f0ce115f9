package analyze

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// viewInWarnings tells of a view in a log that does not say when the other node was back. It was so at a moment, if that is not the view's first.
func (j *pass) viewInWarnings(n roster.NodeIndex, v view, by corrected.Time) bool {
	if !j.roster.WarningsOnly(n) {
		return false
	}
	_, said := j.announced(n, v)
	until := "; until when"
	if by > v.from {
		until = " for at most " + format.Duration(by.Sub(v.from)) + "; when that ended"
	}
	j.add(draft{kind: check.PeerView, from: v.from, to: v.from, nodes: []roster.NodeIndex{n, v.observed}, refs: v.refs, routine: v.orderly || said,
		text: j.name(n) + " saw " + j.name(v.observed) + " as down" + until + " is not in its log, which has warnings only"})
	return true
}

// view is a time in which one node held another to be down.
type view struct {
	observed    roster.NodeIndex
	from        corrected.Time
	refs        []logfile.Ref  // none once it has ended
	orderly     bool           // the other one had said that it stops
	generations corrected.Time // when it was heard of as another process, 0 if it was not
	back        int64          // how long it was still held to be down after that
}

// ended returns the view as it was when it ended, or its log did.
func (v view) ended(at corrected.Time) view {
	if v.generations > 0 {
		v.back = at.Sub(v.generations)
	}
	return v
}

// views finds the times in which a node held others to be down: from the line that says so to the one that says that the
// other is up again. Repetitions are one: after a pause, Cassandra may print `is now UP` twenty times within 20 ms.
func (j *viewSearch) views(n roster.NodeIndex) {
	var all []view
	open := map[roster.NodeIndex]int{}  // by the observed: 1 + view
	left := map[roster.NodeIndex]bool{} // who is not of the ring any more: that such a node goes is no wonder
	lived := int64(0)                   // the beginning of the process whose views these are
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if l, _ := j.lifeAt(n, f.Raw); l.From != lived { // another process, which remembers nothing
			for _, v := range all {
				if v.refs != nil && !j.viewInWarnings(n, v, v.from) {
					j.viewed(n, v.ended(f.At), max(v.from, min(f.At, j.lifeEnd(n, lived))), " until "+j.name(n)+"'s own process ended")
				}
			}
			all, lived = all[:0], l.From
			clear(open)
		}
		if f.Peer == roster.None || f.Peer == n {
			continue
		}
		if f.Kind == text.Phase {
			left[f.Peer] = f.Statement.Reason == text.ReasonLeft || removed(f) || left[f.Peer] && !timeline.IsNewPeer(f) && f.Statement.Reason != text.ReasonNormal
		}
		at := open[f.Peer] - 1
		down, up := timeline.MarksPeer(f)
		switch {
		case down && at < 0 && left[f.Peer]:
		case down && at < 0:
			all = append(all, view{observed: f.Peer, from: f.At, refs: []logfile.Ref{f.Ref}, orderly: f.Statement.Reason == text.ReasonShutdown})
			open[f.Peer] = len(all)
		case f.Kind == text.PeerRestart && at >= 0:
			all[at].generations = f.At
		case down && f.Kind == text.Unreachable && j.roster.WarningsOnly(n): // etcd says so only of a peer that was back
			if v := all[at]; f.At.Sub(v.from) >= threshold.TooLate {
				v.refs = append(v.refs, f.Ref)
				j.viewInWarnings(n, v, f.At)
			}
			all[at] = view{observed: f.Peer, from: f.At, refs: []logfile.Ref{f.Ref}}
		case down, at >= 0 && f.Statement.Reason == text.ReasonShutdown:
			all[at].orderly = all[at].orderly || f.Statement.Reason == text.ReasonShutdown
		case at >= 0 && (up || removed(f)):
			v, until := all[at], ""
			all[at].refs = nil
			delete(open, f.Peer)
			v.refs = append(v.refs, f.Ref)
			if by, ok := j.replacement(f); ok {
				until = " until " + j.name(by) + " took its place"
			} else if !up {
				until = " until it removed " + j.name(f.Peer) + " from its ring"
			}
			if (f.At.Sub(v.from) >= threshold.TooLate || !j.profile(f.Ref).PeerStreams) && !j.viewInWarnings(n, v, f.At) {
				j.viewed(n, v.ended(f.At), f.At, until)
			}
		}
	}
	for _, v := range all {
		if end := j.Corrected(n, j.roster.Nodes[n].Last); len(v.refs) > 0 && (!j.profile(v.refs[0]).PeerStreams || end.Sub(v.from) >= threshold.TooLate) && !j.viewInWarnings(n, v, v.from) &&
			!j.expelled(v.observed, v.from) {
			j.viewed(n, v.ended(end), j.end(n), " until the end of the log")
		}
	}
}

// expelled reports whether others had taken a node out of their ring before a moment, and it was not up again: who joins then hears of it as down,
// and for good.
func (j *pass) expelled(n roster.NodeIndex, at corrected.Time) bool {
	p := &j.indexes[n]
	before := len(p.expelled) - len(j.from(p.expelled, at))
	return before > 0 && len(j.from(p.ups, j.facts[p.expelled[before-1]].At)) == len(j.from(p.ups, at))
}

// lateViews finds pairs of Cassandra nodes of which one first saw the other up long after that one had seen it: each has its
// own picture of the ring until gossip has gone both ways. First sights further apart than a node takes to join are not of
// the same meeting: a log began between them.
func (j *pass) lateViews() {
	type pair struct{ observer, observed roster.NodeIndex }
	first := map[pair]*timeline.Fact{}
	for i := range j.facts {
		f := &j.facts[i]
		s := pair{f.Node, f.Peer}
		if !f.Says(text.PeerUp) || f.Peer == roster.None || first[s] != nil || j.profile(f.Ref).PeerStreams {
			continue
		}
		first[s] = f
		g := first[pair{f.Peer, f.Node}]
		if g == nil || g == f || f.At.Sub(g.At) < threshold.TooLate || f.At.Sub(g.At) > threshold.RejoinTime {
			continue
		}
		off, known := j.Apart(g.Node, g.At, f.Node, f.At)
		if known && off >= f.At.Sub(g.At) {
			continue
		}
		words := j.name(f.Node) + " saw " + j.name(g.Node) + " as up " + j.later(g.Node, g.At, f.Node, f.At) + " after " + j.name(g.Node) +
			" had seen " + j.name(f.Node) + " as up"
		if !known {
			words += ", if their clocks agree"
		}
		j.add(draft{kind: check.LateView, from: g.At, to: f.At, nodes: []roster.NodeIndex{f.Node, g.Node}, refs: []logfile.Ref{g.Ref, f.Ref}, text: words})
	}
}

// lostForGood finds the nodes that fell silent when others missed them and never wrote again. Kudu's leaders say that they
// cannot reach a peer, for each tablet anew, and no line says that they can again.
func (j *pass) lostForGood() {
	said := map[roster.NodeIndex]bool{}
	for i := range j.facts {
		f := &j.facts[i]
		if !f.Says(text.PeerSilent) || f.Statement.Length == 0 || f.Peer == roster.None || said[f.Peer] || removed(f) {
			continue
		}
		lost := &j.roster.Nodes[f.Peer]
		last := j.Corrected(f.Peer, lost.Last)
		if !lost.HasLines || last > f.At.Add(2*j.roster.Timeouts(f.Node).Heartbeat-f.Statement.Length) || j.startedSince(f.Peer, last, j.end(f.Peer)) {
			continue
		}
		said[f.Peer] = true
		j.add(draft{kind: check.PeerView, from: max(last, f.At.Add(-f.Statement.Length)), to: j.end(f.Peer), nodes: []roster.NodeIndex{f.Node, f.Peer}, refs: []logfile.Ref{f.Ref},
			text: fmt.Sprintf("%s was lost: it never wrote another line, and %s could not reach it for %s", j.name(f.Peer), j.name(f.Node),
				format.Duration(f.Statement.Length))})
	}
}

// replacement returns the node that takes the place of another, if that is what a statement says.
func (j *pass) replacement(f *timeline.Fact) (by roster.NodeIndex, ok bool) {
	if f.Kind != text.Phase || f.Statement.Reason != text.ReasonReplaced || len(f.Statement.Yes) == 0 {
		return 0, false
	}
	by, ok = j.roster.Index[f.Statement.Yes[0]]
	return by, ok
}

func (j *pass) profile(r logfile.Ref) *text.Profile { return j.roster.Logs[r.Log].Profile() }

func (j *viewSearch) viewed(n roster.NodeIndex, v view, to corrected.Time, until string) {
	words := j.name(n) + " saw " + j.name(v.observed)
	late, before := j.downLate(n, v)
	_, said := j.announced(n, v)
	_, muted := j.muted(n, v)
	if v.orderly = (v.orderly || said) && !muted; v.orderly && !strings.HasSuffix(late, announcedShutdown) {
		words += ", which had" + announcedShutdown + ","
	}
	words += " as down"
	if until == "" {
		words += " for " + format.Duration(to.Sub(v.from)) + late + j.upLate(v, to)
	} else {
		words += until + late
	}
	stale := v.back > threshold.RejoinTime
	switch {
	case stale:
		words += ", although it had heard " + format.Duration(v.back) + " earlier that it had restarted"
	case v.generations > 0 && !j.roster.Nodes[v.observed].HasLines:
		words += ", and then heard that it had restarted"
	}
	words += before
	if j.profile(v.refs[0]).PeerStreams || !j.withinPartition(n, v.from, to) && !j.withinPartition(v.observed, v.from, to) {
		j.add(draft{kind: check.PeerView, from: v.from, to: to, nodes: []roster.NodeIndex{n, v.observed}, refs: v.refs, text: words, routine: v.orderly && !stale})
	}
}

// withinPartition reports whether a node was cut off for about all of a time.
func (j *viewSearch) withinPartition(n roster.NodeIndex, from, to corrected.Time) bool {
	_, ok := j.partitions[n].Open(from, max(from, to-threshold.RejoinTime))
	return ok
}

const announcedShutdown = " announced its shutdown"

// downLate says how long it took until a node marked another down, where a log shows why, and what was before if that takes
// a sentence of its own: the other one had started again.
func (j *pass) downLate(n roster.NodeIndex, v view) (late, before string) {
	p, name := &j.indexes[v.observed], j.name(v.observed)
	still, gone := p.still.Begun(v.from)-1, p.gone.Begun(v.from)-1
	stopped, said := j.announced(n, v)
	quiet, muted := j.muted(n, v)
	switch {
	case gone >= 0 && p.gone.Reach[gone] > v.from && j.restartedWithin(n, p.gone.From[gone], v.from):
		return "", "" // it began to look behind that
	case still >= 0 && v.from.Add(-j.roster.Timeouts(n).Gossip) <= p.still.Reach[still]:
		was := p.pauses[still]
		return ", from " + format.BoundedDuration(v.from.Sub(was.From), was.FromBound) + " after " + name + " was paused", ""
	case muted && quiet <= v.from:
		return ", from " + format.Duration(v.from.Sub(quiet)) + " after an operator had stopped the gossip of " + name, ""
	case said && stopped <= v.from:
		return ", from " + format.Duration(v.from.Sub(stopped)) + " after " + name + announcedShutdown, ""
	case gone >= 0 && p.gone.Reach[gone] > v.from:
		if since := j.sinceEnd(v, p.gone.From[gone], v.from); since != "" {
			return ", from " + since, ""
		}
	case gone >= 0 && (v.from-threshold.RejoinTime <= p.gone.Reach[gone] || j.unaware(n, v, p.gone.Reach[gone])):
		start := p.gone.Reach[gone]
		noticed := ": " + j.name(n) + " noticed "
		if since := j.sinceEnd(v, p.gone.From[gone], start); since != "" {
			noticed += since + ", and "
		}
		return "", ". That was the previous process of " + name + noticed + format.Duration(v.from.Sub(start)) + " after " + name + " had restarted"
	}
	return "", ""
}

// unaware reports whether a node marked another down that had started again, and said only after that that it had.
func (j *pass) unaware(n roster.NodeIndex, v view, start corrected.Time) bool {
	const latest = 5 * 60_000_000
	told := j.restarted[timeline.Observation{By: n, Of: v.observed}]
	i, _ := slices.BinarySearch(told, start)
	return i < len(told) && v.from <= told[i] && told[i] <= start+latest && !numeric.AnyBetween(j.indexes[v.observed].starts, start, told[i])
}

// announced returns when a node that a node marked down had said that it stops, if its process had.
func (j *pass) announced(n roster.NodeIndex, v view) (at corrected.Time, ok bool) {
	p := &j.indexes[v.observed]
	at, ok = j.latest(p.stops, n, v)
	gone := p.gone.Begun(v.from) - 1
	return at, ok && (gone < 0 || at > p.gone.From[gone])
}

// muted returns when the gossip of a node that a node marked down had been stopped, if it had and was not started since.
func (j *pass) muted(n roster.NodeIndex, v view) (at corrected.Time, ok bool) {
	p := &j.indexes[v.observed]
	at, ok = j.latest(p.muted, n, v)
	return at, ok && !numeric.AnyBetween(p.unmuted, at, v.from) && !numeric.AnyBetween(p.starts, at, v.from)
}

// latest returns the last of some moments of a node at which another may have marked it down for it, as far as their clocks tell.
func (j *pass) latest(moments []corrected.Time, n roster.NodeIndex, v view) (at corrected.Time, ok bool) {
	until := v.from
	if off, known := j.Apart(v.observed, v.from, n, v.from); known {
		until = until.Add(off)
	}
	i, _ := slices.BinarySearch(moments, until+1)
	if i == 0 {
		return 0, false
	}
	return moments[i-1], true
}

// upLate says how long it took until a node that was back was marked up.
func (j *pass) upLate(v view, to corrected.Time) string {
	p, name := &j.indexes[v.observed], j.name(v.observed)
	if i := p.still.Ended(to) - 1; i >= 0 && p.still.Reach[i] > v.from {
		return ", until " + format.BoundedDuration(to.Sub(p.still.Reach[i]), p.pauses[i].ToBound) + " after " + name + " resumed"
	}
	if i := p.gone.Ended(to) - 1; i >= 0 && p.gone.Reach[i] > v.from {
		return ", until " + format.Duration(to.Sub(p.gone.Reach[i])) + " after " + name + " restarted"
	}
	return ""
}

// sinceEnd says how long after the end of its process a node was marked down. A killed one may have been silent before: that
// somebody could not connect to it before some moment tells better when it was gone. Nothing is said of one without a log of
// which nobody noticed more.
func (j *pass) sinceEnd(v view, end, before corrected.Time) string {
	if all := j.from(j.indexes[v.observed].refused, end); len(all) > 0 && j.facts[all[0]].At < before {
		f := &j.facts[all[0]]
		words := format.Duration(v.from.Sub(f.At)) + " after " + j.name(f.Node) + " first failed to reach it"
		if !j.profile(f.Ref).PeerStreams && j.roster.Nodes[v.observed].HasLines && f.At.Sub(end) > threshold.TooLate { // such a line is written once in half a minute
			words += " and " + format.Duration(v.from.Sub(end)) + " after its last line"
		}
		return words
	}
	if incarnations := j.roster.Nodes[v.observed].Incarnations; incarnations[0].ReportedOnly && j.Corrected(v.observed, incarnations[0].To) == end {
		return ""
	}
	return format.Duration(v.from.Sub(end)) + " after " + j.name(v.observed) + "'s last line"
}

// viewSearch gathers the times in which nodes held others to be down.
type viewSearch struct {
	*pass
	partitions partitions
}

// removed reports whether a node forgets a peer: it left the ring, was removed or replaced, or was never in it.
func removed(f *timeline.Fact) bool {
	r := f.Statement.Reason
	return r == text.ReasonForgotten || r == text.ReasonTokensRemoved || r == text.ReasonReplaced
}
