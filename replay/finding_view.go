package replay

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/text"
)

// view is a time in which one node held another to be down.
type view struct {
	observed int
	from     int64
	refs     []ref // none once it has ended
	orderly  bool  // the other one had said that it stops
	anew     int64 // when it was heard of as another process, 0 if it was not
	back     int64 // how long it was still held to be down after that
}

// ended returns the view as it was when it ended, or its log did.
func (v view) ended(at int64) view {
	if v.anew > 0 {
		v.back = at - v.anew
	}
	return v
}

// views finds the times in which a node held others to be down: from the line that says so to the one that says that the
// other is up again. Repetitions are one: after a pause, Cassandra may print `is now UP` twenty times within 20 ms.
func (j *judging) views(n int) {
	var all []view
	open := map[int]int{}  // by the observed: 1 + view
	left := map[int]bool{} // who is not of the ring any more: that such a node goes is no wonder
	lived := int64(0)      // the beginning of the process whose views these are
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if l, _ := j.lifeAt(n, f.raw); l.from != lived { // another process, which remembers nothing
			for _, v := range all {
				if v.refs != nil && !j.glimpsed(n, v, v.from) {
					j.viewed(n, v.ended(f.at), max(v.from, min(f.at, j.lifeEnd(n, lived))), " until "+j.name(n)+"'s own process ended")
				}
			}
			all, lived = all[:0], l.from
			clear(open)
		}
		if f.peer == none || f.peer == n {
			continue
		}
		if f.what == text.Phase {
			left[f.peer] = strings.HasPrefix(f.st.Text, "state left") || removed(f) || left[f.peer] && !becomesPart(f) && f.st.Text != "state jump to NORMAL"
		}
		at := open[f.peer] - 1
		down, up := marks(f)
		switch {
		case down && at < 0 && left[f.peer]:
		case down && at < 0:
			all = append(all, view{observed: f.peer, from: f.at, refs: []ref{f.ref}, orderly: f.st.Text == "shutdown"})
			open[f.peer] = len(all)
		case f.what == text.PeerRestart && at >= 0:
			all[at].anew = f.at
		case down && f.what == text.Unreachable && j.cast.curt(n): // etcd says so only of a peer that was back
			if v := all[at]; f.at-v.from >= tooLate {
				v.refs = append(v.refs, f.ref)
				j.glimpsed(n, v, f.at)
			}
			all[at] = view{observed: f.peer, from: f.at, refs: []ref{f.ref}}
		case down:
			all[at].orderly = all[at].orderly || f.st.Text == "shutdown"
		case at >= 0 && (up || removed(f)):
			v, until := all[at], ""
			all[at].refs = nil
			delete(open, f.peer)
			v.refs = append(v.refs, f.ref)
			if by, ok := j.replacement(f); ok {
				until = " until " + j.name(by) + " took its place"
			} else if !up {
				until = " until it removed " + j.name(f.peer) + " from its ring"
			}
			if (f.at-v.from >= tooLate || !j.profile(f.ref).PeerStreams) && !j.glimpsed(n, v, f.at) {
				j.viewed(n, v.ended(f.at), f.at, until)
			}
		}
	}
	for _, v := range all {
		if end := j.corrected(n, j.cast.players[n].last); len(v.refs) > 0 && (!j.profile(v.refs[0]).PeerStreams || end-v.from >= tooLate) && !j.glimpsed(n, v, v.from) &&
			!j.expelled(v.observed, v.from) {
			j.viewed(n, v.ended(end), j.end(n), " until the end of the log")
		}
	}
}

// expelled reports whether others had taken a node out of their ring before a moment, and it was not up again: who joins then hears of it as down,
// and for good.
func (j *judging) expelled(n int, at int64) bool {
	p := &j.pasts[n]
	before := len(p.expelled) - len(j.from(p.expelled, at))
	return before > 0 && len(j.from(p.ups, j.facts[p.expelled[before-1]].at)) == len(j.from(p.ups, at))
}

// meetings finds pairs of Cassandra nodes of which one first saw the other up long after that one had seen it: each has its
// own picture of the ring until gossip has gone both ways. First sights further apart than a node takes to join are not of
// the same meeting: a log began between them.
func (j *judging) meetings() {
	type pair struct{ observer, observed int }
	first := map[pair]*fact{}
	for i := range j.facts {
		f := &j.facts[i]
		s := pair{f.node, f.peer}
		if !f.says(text.PeerUp) || f.peer == none || first[s] != nil || j.profile(f.ref).PeerStreams {
			continue
		}
		first[s] = f
		g := first[pair{f.peer, f.node}]
		if g == nil || g == f || f.at-g.at < tooLate || f.at-g.at > rejoins {
			continue
		}
		off, known := j.apart(g.node, g.at, f.node, f.at)
		if known && off >= f.at-g.at {
			continue
		}
		words := j.name(f.node) + " saw " + j.name(g.node) + " as up " + j.later(g.node, g.at, f.node, f.at) + " after " + j.name(g.node) +
			" had seen " + j.name(f.node) + " as up"
		if !known {
			words += ", if their clocks agree"
		}
		j.add(verdict{kind: check.LateView, from: g.at, to: f.at, nodes: []int{f.node, g.node}, refs: []ref{g.ref, f.ref}, text: words})
	}
}

// twoBeats is how long before its end a Kudu follower may have answered last: a leader writes to it every half second.
const twoBeats = 1_000_000

// lostForGood finds the nodes that fell silent when others missed them and never wrote again. Kudu's leaders say that they
// cannot reach a peer, for each tablet anew, and no line says that they can again.
func (j *judging) lostForGood() {
	said := map[int]bool{}
	for i := range j.facts {
		f := &j.facts[i]
		if !f.says(text.PeerSilent) || f.st.Length == 0 || f.peer == none || said[f.peer] || removed(f) {
			continue
		}
		lost := &j.cast.players[f.peer]
		last := j.corrected(f.peer, lost.last)
		if !lost.spoken || last > f.at-f.st.Length+twoBeats || j.startedSince(f.peer, last, j.end(f.peer)) {
			continue
		}
		said[f.peer] = true
		j.add(verdict{kind: check.PeerView, from: max(last, f.at-f.st.Length), to: j.end(f.peer), nodes: []int{f.node, f.peer}, refs: []ref{f.ref},
			text: fmt.Sprintf("%s was lost: it never wrote another line, and %s could not reach it for %s", j.name(f.peer), j.name(f.node),
				span(0, f.st.Length))})
	}
}

// marks reports whether a statement says that a peer is down or up. Cassandra's gossip says both; that it convicts a
// peer says nothing, for it convicts one that is down as well. An etcd member that loses its last stream to a peer states
// the stream's failure.
func marks(f *fact) (down, up bool) {
	switch f.what {
	case text.PeerDown:
		return f.st.Text != "convicting", false
	case text.PeerUp:
		return false, true
	case text.Unreachable:
		return strings.HasPrefix(f.st.Text, "failed to ") && strings.Contains(f.st.Text, " on stream "), false
	}
	return false, false
}

// removed reports whether a node forgets a peer: it left the ring, was removed or replaced, or was never in it.
func removed(f *fact) bool {
	switch f.st.Text {
	case "removed from gossip":
		return f.what == text.Phase || f.what == text.PeerSilent
	case "removing tokens", "replaced":
		return f.what == text.Phase
	}
	return false
}

// replacement returns the node that takes the place of another, if that is what a statement says.
func (j *judging) replacement(f *fact) (by int, ok bool) {
	if f.what != text.Phase || f.st.Text != "replaced" || len(f.st.Yes) == 0 {
		return 0, false
	}
	by, ok = j.cast.index[f.st.Yes[0]]
	return by, ok
}

func (j *judging) profile(r ref) *text.Profile { return j.cast.logs[r.log].profile() }

func (j *judging) viewed(n int, v view, to int64, until string) {
	words := j.name(n) + " saw " + j.name(v.observed)
	late, before := j.downLate(n, v)
	_, said := j.announced(n, v)
	_, muted := j.muted(n, v)
	if v.orderly = (v.orderly || said) && !muted; v.orderly && !strings.HasSuffix(late, announcedShutdown) {
		words += ", which had" + announcedShutdown + ","
	}
	words += " as down"
	if until == "" {
		words += " for " + span(v.from, to) + late + j.upLate(v, to)
	} else {
		words += until + late
	}
	stale := v.back > rejoins
	switch {
	case stale:
		words += ", although it had heard " + span(0, v.back) + " earlier that it had restarted"
	case v.anew > 0 && !j.cast.players[v.observed].spoken:
		words += ", and then heard that it had restarted"
	}
	words += before
	j.seenDown = append(j.seenDown, seenDown{seeing{n, v.observed}, late+before != "" || muted || v.orderly,
		verdict{kind: check.PeerView, from: v.from, to: to, nodes: []int{n, v.observed}, refs: v.refs, text: words, routine: v.orderly && !stale}})
}

const announcedShutdown = " announced its shutdown"

// rejoins is how long after the start of its process a node may be marked down for the one before: nobody knows of the
// new one until it takes part in gossip, up to 21 s later on a busy machine.
const rejoins = 30_000_000

// downLate says how long it took until a node marked another down, where a log shows why, and what was before if that takes
// a sentence of its own: the other one had started again.
func (j *judging) downLate(n int, v view) (late, before string) {
	p, name := &j.pasts[v.observed], j.name(v.observed)
	still, gone := p.still.begun(v.from)-1, p.gone.begun(v.from)-1
	stopped, said := j.announced(n, v)
	quiet, muted := j.muted(n, v)
	switch {
	case gone >= 0 && p.gone.reach[gone] > v.from && j.restartedWithin(n, p.gone.from[gone], v.from):
		return "", "" // it began to look behind that
	case still >= 0 && v.from-gossips <= p.still.reach[still]:
		was := p.pauses[still]
		return ", from " + give(v.from-was.from, was.fromBound) + " after " + name + " was paused", ""
	case muted && quiet <= v.from:
		return ", from " + span(quiet, v.from) + " after an operator had stopped the gossip of " + name, ""
	case said && stopped <= v.from:
		return ", from " + span(stopped, v.from) + " after " + name + announcedShutdown, ""
	case gone >= 0 && p.gone.reach[gone] > v.from:
		if since := j.sinceEnd(v, p.gone.from[gone], v.from); since != "" {
			return ", from " + since, ""
		}
	case gone >= 0 && (v.from-rejoins <= p.gone.reach[gone] || j.unaware(n, v, p.gone.reach[gone])):
		start := p.gone.reach[gone]
		noticed := ": " + j.name(n) + " noticed "
		if since := j.sinceEnd(v, p.gone.from[gone], start); since != "" {
			noticed += since + ", and "
		}
		return "", ". That was the previous process of " + name + noticed + span(start, v.from) + " after " + name + " had restarted"
	}
	return "", ""
}

// unaware reports whether a node marked another down that had started again, and said only after that that it had.
func (j *judging) unaware(n int, v view, start int64) bool {
	const latest = 5 * 60_000_000
	told := j.restarted[seeing{n, v.observed}]
	i, _ := slices.BinarySearch(told, start)
	return i < len(told) && v.from <= told[i] && told[i] <= start+latest && !some(j.pasts[v.observed].starts, start, told[i])
}

// announced returns when a node that a node marked down had said that it stops, if its process had.
func (j *judging) announced(n int, v view) (at int64, ok bool) {
	p := &j.pasts[v.observed]
	at, ok = j.latest(p.stops, n, v)
	gone := p.gone.begun(v.from) - 1
	return at, ok && (gone < 0 || at > p.gone.from[gone])
}

// muted returns when the gossip of a node that a node marked down had been stopped, if it had and was not started since.
func (j *judging) muted(n int, v view) (at int64, ok bool) {
	p := &j.pasts[v.observed]
	at, ok = j.latest(p.muted, n, v)
	return at, ok && !some(p.unmuted, at, v.from) && !some(p.starts, at, v.from)
}

// latest returns the last of some moments of a node at which another may have marked it down for it, as far as their clocks tell.
func (j *judging) latest(moments []int64, n int, v view) (at int64, ok bool) {
	until := v.from
	if off, known := j.apart(v.observed, v.from, n, v.from); known {
		until += off
	}
	i, _ := slices.BinarySearch(moments, until+1)
	if i == 0 {
		return 0, false
	}
	return moments[i-1], true
}

// upLate says how long it took until a node that was back was marked up.
func (j *judging) upLate(v view, to int64) string {
	p, name := &j.pasts[v.observed], j.name(v.observed)
	if i := p.still.ended(to) - 1; i >= 0 && p.still.reach[i] > v.from {
		return ", until " + give(to-p.still.reach[i], p.pauses[i].toBound) + " after " + name + " resumed"
	}
	if i := p.gone.ended(to) - 1; i >= 0 && p.gone.reach[i] > v.from {
		return ", until " + span(p.gone.reach[i], to) + " after " + name + " restarted"
	}
	return ""
}

// sinceEnd says how long after the end of its process a node was marked down. A killed one may have been silent before: that
// somebody could not connect to it before some moment tells better when it was gone. Nothing is said of one without a log of
// which nobody noticed more.
func (j *judging) sinceEnd(v view, end, before int64) string {
	if all := j.from(j.pasts[v.observed].refused, end); len(all) > 0 && j.facts[all[0]].at < before {
		f := &j.facts[all[0]]
		words := span(f.at, v.from) + " after " + j.name(f.node) + " first failed to reach it"
		if !j.profile(f.ref).PeerStreams && j.cast.players[v.observed].spoken && f.at-end > tooLate { // such a line is written once in half a minute
			words += " and " + span(end, v.from) + " after its last line"
		}
		return words
	}
	if lives := j.cast.players[v.observed].lives; lives[0].unheard && j.corrected(v.observed, lives[0].to) == end {
		return ""
	}
	return span(end, v.from) + " after " + j.name(v.observed) + "'s last line"
}
