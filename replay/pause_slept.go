package replay

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// lingered reports whether a node that had lost its place went on as leader after its silence: who wakes calls its followers
// at once, and is told within 45 ms where that was recorded; who was cut off tries again by and by.
func (p *pausing) lingered(n int, lo, hi int64) bool {
	const told = 250_000
	return slices.ContainsFunc(p.lostBehind(n, hi+told, tries-told), func(r reign) bool {
		_, ok := p.successor(r, lo, hi)
		return r.from < lo && ok
	})
}

// slept returns how long calls for a node's vote lay before it read them all when it woke, 0 if that is not what happened.
// Who was cut off gets them one by one, as each sender tries again; and a sender that was cut off reaches nobody, then some
// before others. So those who first missed the node must be among the senders.
func (p *pausing) slept(n int, lo, hi, missed int64, found *pause, start *window) (still int64) {
	const others = 500_000 // after the first to miss a leader
	if p.lingered(n, lo, hi) {
		return 0
	}
	first, earliest, deaf, overdue := hi, hi, p.deaf(n, lo, hi), p.overdue(n, lo, hi)
	off, bound := p.halfWidth(n, found.last)
	owed := sync.OnceValue(func() bool { return p.owed(n, lo, hi) })
	for _, r := range readFrom(p.calls[n], hi-jumble, hi+tries) {
		heard := r.heard || deaf || r.refused && owed() || bound && r.late() >= detects+off && (overdue || p.slumber(n, r)) // its sender was not cut off
		switch {
		case r.sent < lo, r.sent > hi-wakes, !heard, p.absent(n, r.group, found.last):
		case r.read > hi+atOnce, r.read > hi+wakes && p.cast.players[n].kind == trace.Member:
			return 0
		case r.read > hi+wakes: // a server with many tablets has many calls to read
		case r.led && p.cast.players[n].kind != trace.Member && !p.vacant(p.throne(n, r.group), r.sent, hi): // only its sender missed the leader, and was cut off
		default:
			first, earliest, still = min(first, r.sent), min(earliest, max(lo, r.since)), max(still, r.late())
		}
	}
	if missed < hi && earliest > missed+others {
		return 0
	}
	if start.hi = min(start.hi, first); missed == never && found.evidence == "" && still > 0 {
		start.guess = first
	}
	return still
}

// repeats is how often a leader of Kudu writes that it cannot reach a follower: "This is attempt 6: this message will repeat every 5th
// retry", and it tries with each heartbeat, every 500 ms by default.
const repeats = 2_500_000

// failed reports whether a leader of Kudu says that it cannot reach a follower.
func (f *fact) failed() bool {
	return f.st != nil && f.what == text.Unreachable && f.st.Group != "" && f.st.Term == 0 && f.peer != none
}

// owed reports whether a leader that could not connect to a follower wrote no more of it when it was due, in a silence twice as long:
// it did not run. Where that follower is gone only one is left to call the leader, and cannot show by itself that it was not cut off.
func (p *pausing) owed(n int, lo, hi int64) bool {
	last := hi
	for _, i := range p.since(p.byNode[n], lo-repeats) {
		f := &p.facts[i]
		if f.at > lo {
			break
		}
		if f.failed() && (f.st.Text == text.Refused || strings.Contains(f.st.Text, "not connected")) { // which it is told at once
			last = f.at
		}
	}
	return hi-last >= 2*repeats
}

// absent reports whether a process had not yet begun to take part in a group at a moment of its own clock: calls lie until it
// does. At their first start Kudu's masters wait for each other before.
func (p *pausing) absent(n int, group string, raw int64) bool {
	i, _ := slices.BinarySearch(p.starts[n], raw)
	if i == 0 {
		return false
	}
	for _, k := range p.since(p.byNode[n], p.corrected(n, p.starts[n][i-1])-1) {
		if f := &p.facts[k]; f.raw >= raw {
			break
		} else if f.what == text.RoleIs && f.st.Group == group {
			return false
		}
	}
	return true
}

// slumber reports whether all others who were called with a node slept as well: that none of them got the call at once does not
// mean that its sender was cut off.
func (p *pausing) slumber(n int, r reading) bool {
	return len(r.called) > 1 && !slices.ContainsFunc(r.called, func(m int) bool {
		return m != n && !slices.ContainsFunc(p.found[m], func(q pause) bool { return q.from-q.fromBound <= r.sent && r.sent < q.to })
	})
}

// cutOff reports whether a node that had been silent read a call of that time, which others had read at once, only long
// after it wrote again: the call was tried again and again, and the node ran.
func (p *pausing) cutOff(n int, lo, hi int64) bool {
	return slices.ContainsFunc(readFrom(p.calls[n], hi+wakes+1, hi+tries), func(r reading) bool {
		return r.heard && lo <= r.sent && r.sent <= hi-wakes
	})
}

// overdue reports whether a node misses a leader only when it breaks its silence whom others had missed long before: its timers have not run
// either.
func (p *pausing) overdue(n int, lo, hi int64) bool {
	other := none
	for _, i := range p.since(p.byNode[n], hi-1) {
		f := &p.facts[i]
		if f.at > hi+wakes {
			break
		}
		if f.what != text.Stands || f.peer == none || f.peer == other { // a server may have thousands of groups with one leader
			continue
		}
		if other != none || p.missedBefore(f.peer, n, lo, hi) { // two leaders are not lost in one moment
			return true
		}
		other = f.peer
	}
	return false
}

// missedBefore reports whether another one than a node stood for somebody's place from a moment until a second before another.
func (p *pausing) missedBefore(peer, but int, from, at int64) bool {
	for _, i := range p.since(p.about[peer], from) {
		f := &p.facts[i]
		if f.at > at-shortestPause {
			break
		}
		if f.what == text.Stands && f.node != but {
			return true
		}
	}
	return false
}

// vacant reports whether a group had lost its leader by more than one candidate's word: somebody got a vote within a time, or led.
func (p *pausing) vacant(t throne, from, to int64) bool {
	all := p.thrones[t]
	i, _ := slices.BinarySearchFunc(all, from, func(r reign, at int64) int { return cmp.Compare(r.from, at) })
	return i < len(all) && all[i].from < to || some(p.granted[t], from, to)
}

// complains is after how long a leader of Kudu that runs has written that its followers do not answer: a call times out after 30 s.
const complains = 32_000_000

// mute reports whether a silent member of etcd was missed, and did none of what one that runs does then. Where a stream from it timed out its
// own do as well, and if that was to its leader, it stands before. It also stands where none of the others can reach it.
func (p *pausing) mute(n int, lo, hi int64, start *window) bool {
	cluster := p.cast.players[n].cluster
	if !p.cast.players[n].profile.PeerStreams || len(p.logged[cluster]) > maxVoters {
		return false
	}
	who, others := map[int]bool{}, len(p.logged[cluster])-1
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		if f.at > hi-wakes { // the other one has slept too
			break
		}
		if f.what != text.Unreachable || f.hangsUp() {
			continue
		}
		if who[f.node] = true; len(who) == others && others > 1 && hi-f.at >= p.timeout(n)*21/10 {
			start.hi = min(start.hi, f.at)
			start.guess = start.hi
			return true
		}
		last := f.at + f.blur() - streamTimeout // it ran then
		patience := int64(streamTimeout + streamBeats)
		if p.leads(f.node, f.st.Group, last) {
			patience = p.timeout(n) * 21 / 10
		}
		if f.timedOut() && hi-last >= patience && last >= lo-streamBeats {
			start.lo, start.hi = max(start.lo, last-f.blur()-wakes), min(start.hi, last+streamBeats+wakes)
			start.guess = last + streamBeats/2
			return true
		}
	}
	return false
}

// leads reports whether a node was the last to begin to lead a group before a moment.
func (p *pausing) leads(n int, group string, at int64) bool {
	all := p.thrones[p.throne(n, group)]
	i, _ := slices.BinarySearchFunc(all, at, func(r reign, at int64) int { return cmp.Compare(r.from, at) })
	return i > 0 && all[i-1].node == n
}

// negotiates is how long Kudu's servers wait for a word on a connection that they have made.
const negotiates = 3_000_000

// unanswered reports whether a server of Kudu waited in vain for a word on a connection that it had made. One that waited for much longer than
// that takes has slept itself, and may have read what was there too late.
func (f *fact) unanswered() bool {
	return f.what == text.Unreachable && f.st.Text == text.Unanswered && f.st.Length < negotiates+shortestPause
}

// hung reports whether others could connect to a silent node's machine, and its process did not answer.
func (p *pausing) hung(n int, lo, hi int64, start *window) bool {
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		if f.at > hi {
			break
		}
		if f.unanswered() && f.at-negotiates >= lo-wakes {
			start.hi = min(start.hi, max(lo, f.at-negotiates))
			return true
		}
	}
	return false
}

// calledAtOnce reports whether all followers that refuse a leader of an old term are called by it at the same moment: one that wakes calls them
// at once, within 24 ms where that was recorded. One that was cut off reaches them as its connections try again, up to 0.26 s apart, but
// sometimes together.
func (p *pausing) calledAtOnce(n int, hi int64) bool {
	const apart = 50_000
	var first int64
	refusers := map[int]bool{}
	for _, i := range p.since(p.about[n], hi-wakes) {
		f := &p.facts[i]
		if f.at > hi+negotiates {
			break
		}
		if f.what != text.RefusesOld || refusers[f.node] {
			continue
		}
		refusers[f.node] = true
		if first = cmp.Or(first, f.at); f.at > first+apart {
			return false
		}
	}
	return len(refusers) > 1
}

// troubled reports whether nodes of Kudu missed others than a silent one meanwhile. A network that loses packets holds back a call for seconds.
func (p *pausing) troubled(n int, lo, hi int64) bool {
	for _, i := range p.since(p.missing[p.cast.players[n].cluster], lo) {
		f := &p.facts[i]
		if f.at > hi-wakes {
			break
		}
		if f.node != n && f.peer != n {
			return true
		}
	}
	return false
}

// called reports whether a node is known to have been called while it was silent: what became of that tells more than that
// it lost its place.
func (p *pausing) called(n int, lo, hi int64) bool { return some(p.sent[n], lo-1, hi) }

// ignoresWinner reports whether a node that wakes ignores the call for its vote of one who has long won without it: a leader
// of etcd that was stopped still thinks that it leads when it reads it, and does not write for which term it was asked.
func (p *pausing) ignoresWinner(n int, lo, hi int64) bool {
	for _, i := range p.since(p.byNode[n], hi-1) {
		f := &p.facts[i]
		if f.at > hi+wakes {
			break
		}
		if f.what != text.Votes || f.st.Term > 0 || f.peer == none {
			continue
		}
		all := p.thrones[p.throne(n, f.st.Group)]
		from, _ := slices.BinarySearchFunc(all, lo+1, func(r reign, at int64) int { return cmp.Compare(r.from, at) })
		for _, r := range all[from:] {
			if r.from > hi-shortestLate {
				break
			}
			if r.node == f.peer {
				return true
			}
		}
	}
	return false
}

// deaf reports whether a node says that it had not heard a peer for most of a silence of its own.
func (p *pausing) deaf(n int, lo, hi int64) bool {
	for _, i := range p.since(p.byNode[n], hi-1) {
		f := &p.facts[i]
		if f.at > hi+wakes {
			break
		}
		if f.what == text.PeerSilent && f.st.Length >= shortestPause && f.at-f.st.Length < hi-shortestPause {
			return true
		}
	}
	return false
}

// stander is who stands for a group's place.
type stander struct {
	node  int
	group string
	pre   bool
}

// abandoned returns for how long a member of etcd had no leader and did not stand, 0 if it may have run: one that ran would have stood within
// two election timeouts. When it wakes it still thinks that it has that leader, and ignores what that one has sent since as a candidate. Calls
// of one sender are read in their order, so the last of several tells how long ago it gave up, whatever the clocks say.
func (p *pausing) abandoned(n int, lo, hi int64, start *window) int64 {
	first, read := p.ignored(n, hi)
	if read < 2 { // by the second call twice the time has passed after which a member stands, whatever that is set to
		return 0
	}
	patience := p.timeout(n) * 21 / 10
	for _, r := range p.lostBehind(first.peer, lo, hi-lo) {
		if r.group != first.st.Group || r.term != first.st.Index {
			continue
		}
		sent := p.stood[stander{r.node, r.group, first.st.Pre}]
		from, _ := slices.BinarySearch(sent, r.to+1)
		to, _ := slices.BinarySearch(sent, hi+wakes+1)
		if sent = sent[from:max(from, to)]; len(sent) >= read && min(sent[read-1]-r.to, hi-lo) >= patience {
			start.hi = min(start.hi, sent[len(sent)-read])
			start.guess = start.hi
			return sent[read-1] - r.to
		}
	}
	return 0
}

// leased returns for how much longer a member of etcd had had no leader than it believed when it woke and ignored a call because it had just
// heard of one: that had stepped down for want of a majority, or been killed, and what it had sent before was read late.
func (p *pausing) leased(n int, lo, hi int64, start *window) int64 {
	first, read := p.ignored(n, hi)
	if first == nil {
		return 0
	}
	heard, exact := p.heard(n, first)
	sent := p.stood[stander{first.peer, first.st.Group, first.st.Pre}]
	calls, _ := slices.BinarySearch(sent, hi+wakes+1)
	if !exact && (calls < read || hi-sent[calls-read] < wakes) {
		return 0
	}
	all := p.thrones[p.throne(n, first.st.Group)]
	last, _ := slices.BinarySearchFunc(all, hi, func(r reign, at int64) int { return cmp.Compare(r.from, at) })
	if last == 0 || all[last-1].node == n || all[last-1].term != first.st.Index {
		return 0
	}
	leader := &all[last-1]
	ended := leader.to
	if !leader.resigned {
		ended = p.killedBefore(leader.node, n, lo, hi)
	}
	still := hi - ended - heard
	if ended < lo || still < shortestLate {
		return 0
	}
	if start.hi = min(start.hi, hi-still); leader.resigned { // for want of answers
		start.guess = ended - p.timeout(n)
		if p.cast.members(n) <= 3 { // neither of the others had answered since
			start.hi = min(start.hi, start.guess)
		}
	}
	if off, bound := p.halfWidth(n, first.raw); !bound || still-off < shortestLate {
		return 0
	}
	return still
}

// killedBefore returns when connections to a member of etcd ended as its process did, by others than a silent node; never if that is not known. A
// connection alone may break as well: the member's log shows that it started again, or, where it has none, two others lose it at once and nobody
// hears of it until the silence ends.
func (p *pausing) killedBefore(n, but int, lo, hi int64) int64 {
	lost, by := never, none
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		switch {
		case f.at > hi:
			return never
		case f.node == but:
		case cameFrom(f):
			lost, by = never, none
		case !f.hangsUp():
		case p.cast.players[n].spoken:
			if p.between(n, f.at) {
				return f.at
			}
		case by != none && by != f.node && f.at-lost <= wakes && !p.heardOf(n, f.at, hi):
			return lost
		default:
			lost, by = f.at, f.node
		}
	}
	return never
}

// between reports whether a moment lies between two processes of a node.
func (p *pausing) between(n int, at int64) bool {
	next, _ := slices.BinarySearch(p.starts[n], at-wakes)
	if next == len(p.starts[n]) {
		return false
	}
	return p.corrected(n, p.cast.players[n].lastLineBefore(p.starts[n][next])) <= at+wakes
}

// heardOf reports whether others show that a node ran behind a moment and until another.
func (p *pausing) heardOf(n int, at, until int64) bool {
	for _, i := range p.since(p.about[n], at+wakes) {
		if f := &p.facts[i]; f.at > until {
			break
		} else if cameFrom(f) {
			return true
		}
	}
	return false
}

// heard returns how long ago at most a member of etcd that ignores a call had heard of its leader, and whether its line tells: "lease is not
// expired (remaining ticks: 9)".
func (p *pausing) heard(n int, ignores *fact) (ago int64, exact bool) {
	beat := p.beats[p.cast.players[n].cluster]
	_, words, _ := strings.Cut(ignores.st.Text, "remaining ticks: ")
	left, err := strconv.Atoi(strings.TrimSuffix(words, ")"))
	if beat == 0 || err != nil {
		return p.timeout(n), false
	}
	return max(0, min(p.timeout(n)-int64(left-1)*beat, p.timeout(n))), true
}

// ignored returns the first call that a member of etcd ignored when it broke a silence, and how many it then did of that sender and kind.
func (p *pausing) ignored(n int, hi int64) (first *fact, read int) {
	for _, i := range p.since(p.byNode[n], hi-1) {
		f := &p.facts[i]
		if f.at > hi+wakes {
			break
		}
		if first == nil && f.ignores() {
			first = f
		}
		if f.ignores() && f.peer == first.peer && f.st.Pre == first.st.Pre {
			read++
		}
	}
	return first, read
}
