package pause

import (
	"cmp"
	"slices"
	"sync"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// lingered reports whether a node that had lost its place went on as leader after its silence: who wakes calls its followers
// at once, and is told within 45 ms where that was recorded; who was cut off tries again by and by.
func (p *detector) lingered(n roster.NodeIndex, lo, hi corrected.Time) bool {
	const told = 250_000
	return slices.ContainsFunc(p.lostBehind(n, hi+told, threshold.RetryTime-told), func(r election.Leadership) bool {
		_, ok := p.successor(r, lo, hi)
		return r.From < lo && ok
	})
}

// slept returns how long calls for a node's vote lay before it read them all when it woke, 0 if that is not what happened.
// Who was cut off gets them one by one, as each sender tries again; and a sender that was cut off reaches nobody, then some
// before others. So those who first missed the node must be among the senders.
func (p *detector) slept(n roster.NodeIndex, lo, hi, missed corrected.Time, found *Pause, start *window) (still int64) {
	const others = 500_000 // after the first to miss a leader
	if p.lingered(n, lo, hi) {
		return 0
	}
	first, earliest, deaf, overdue := hi, hi, p.heardNothing(n, lo, hi), p.overdue(n, lo, hi)
	off, bound := p.HalfWidth(n, found.last)
	owed := sync.OnceValue(func() bool { return p.owed(n, lo, hi) })
	for _, r := range p.readBetween(n, hi-threshold.ReorderWindow, hi+threshold.RetryTime) {
		heard := r.Heard || deaf || r.Refused && owed() || bound && r.Late() >= p.roster.Timeouts(n).LeaderFailure+off && (overdue || p.readAfterPause(n, r)) // its sender was not cut off
		switch {
		case r.Sent < lo, r.Sent > hi-threshold.WakeWindow, !heard, p.absent(n, r.Group, found.last):
		case r.Read > hi+threshold.PromptRead, r.Read > hi+threshold.WakeWindow && !p.roster.Nodes[n].Profile.TabletServers:
			return 0
		case r.Read > hi+threshold.WakeWindow: // a server with many tablets has many calls to read
		case r.Led && !p.roster.Nodes[n].Profile.VotersIgnoreCalls && !p.vacant(p.groupKey(n, r.Group), r.Sent, hi): // only its sender missed the leader, and was cut off
		default:
			first, earliest, still = min(first, r.Sent), min(earliest, max(lo, r.Since)), max(still, r.Late())
		}
	}
	if missed < hi && earliest > missed+others {
		return 0
	}
	if start.hi = min(start.hi, first); missed == election.Never && found.Evidence == "" && still > 0 {
		start.guess = first
	}
	return still
}

// CallFailed reports whether a leader of Kudu says that it cannot reach a follower.
func CallFailed(f *timeline.Fact) bool {
	return f.Statement != nil && f.Kind == text.Unreachable && f.Statement.Group != "" && f.Statement.Term == 0 && f.Peer != roster.None
}

// owed reports whether a leader that could not connect to a follower wrote no more of it when it was due, in a silence twice as long:
// it did not run. Where that follower is gone only one is left to call the leader, and cannot show by itself that it was not cut off.
func (p *detector) owed(n roster.NodeIndex, lo, hi corrected.Time) bool {
	last := hi
	for _, i := range p.byNode[n].since(lo.Add(-p.roster.Timeouts(n).FailureRepeat)) {
		f := &p.facts[i]
		if f.At > lo {
			break
		}
		if CallFailed(f) && (f.Statement.Reason == text.ReasonCallRefused || f.Statement.Reason == text.ReasonNotConnected) { // which it is told at once
			last = f.At
		}
	}
	return hi.Sub(last) >= 2*p.roster.Timeouts(n).FailureRepeat
}

// absent reports whether a process had not yet begun to take part in a group at a moment of its own clock: calls lie until it
// does. At their first start Kudu's masters wait for each other before.
func (p *detector) absent(n roster.NodeIndex, group string, raw int64) bool {
	i, _ := slices.BinarySearch(p.starts[n], raw)
	if i == 0 {
		return false
	}
	for _, k := range p.byNode[n].since(p.Corrected(n, p.starts[n][i-1]) - 1) {
		if f := &p.facts[k]; f.Raw >= raw {
			break
		} else if f.Kind == text.RoleIs && f.Statement.Group == group {
			return false
		}
	}
	return true
}

// readsLate reports whether a node reads a call behind a silence that had been sent an election timeout before.
func (p *detector) readsLate(n roster.NodeIndex, hi corrected.Time) bool {
	return slices.ContainsFunc(p.readBetween(n, hi-threshold.ReorderWindow, hi+threshold.RetryTime), func(r election.VoteRead) bool {
		return r.Late() >= p.roster.Timeouts(n).LeaderFailure
	})
}

// readAfterPause reports whether all others who were called with a node slept as well: that none of them got the call at once does not
// mean that its sender was cut off.
func (p *detector) readAfterPause(n roster.NodeIndex, r election.VoteRead) bool {
	return len(r.Called) > 1 && !slices.ContainsFunc(r.Called, func(m roster.NodeIndex) bool {
		return m != n && !slices.ContainsFunc(p.found[m], func(q Pause) bool { return q.From.Add(-q.FromBound) <= r.Sent && r.Sent < q.To })
	})
}

// cutOff reports whether a node that had been silent read a call of that time, which others had read at once, only long
// after it wrote again: the call was tried again and again, and the node ran.
func (p *detector) cutOff(n roster.NodeIndex, lo, hi corrected.Time) bool {
	return slices.ContainsFunc(p.readBetween(n, hi+threshold.WakeWindow+1, hi+threshold.RetryTime), func(r election.VoteRead) bool {
		return r.Heard && lo <= r.Sent && r.Sent <= hi-threshold.WakeWindow
	})
}

// overdue reports whether a node misses a leader only when it breaks its silence whom others had missed long before: its timers have not run
// either.
func (p *detector) overdue(n roster.NodeIndex, lo, hi corrected.Time) bool {
	other := roster.None
	for _, i := range p.byNode[n].since(hi - 1) {
		f := &p.facts[i]
		if f.At > hi+threshold.WakeWindow {
			break
		}
		if f.Kind != text.Stands || f.Peer == roster.None || f.Peer == other { // a server may have thousands of groups with one leader
			continue
		}
		if other != roster.None || p.missedBefore(f.Peer, n, lo, hi) { // two leaders are not lost in one moment
			return true
		}
		other = f.Peer
	}
	return false
}

// missedBefore reports whether another one than a node stood for somebody's place from a moment until a second before another.
func (p *detector) missedBefore(peer, but roster.NodeIndex, from, at corrected.Time) bool {
	for _, i := range p.about[peer].since(from) {
		f := &p.facts[i]
		if f.At > at-threshold.ShortestPause {
			break
		}
		if f.Kind == text.Stands && f.Node != but {
			return true
		}
	}
	return false
}

// vacant reports whether a group had lost its leader by more than one candidate's word: somebody got a vote within a time, or led.
func (p *detector) vacant(t election.GroupKey, from, to corrected.Time) bool {
	all := p.leaderships[t]
	i, _ := slices.BinarySearchFunc(all, from, func(r election.Leadership, at corrected.Time) int { return cmp.Compare(r.From, at) })
	return i < len(all) && all[i].From < to || numeric.AnyBetween(p.granted[t], from, to)
}

// missedButInactive reports whether a silent member of etcd was missed, and did none of what one that runs does then. Where a stream from it timed out its
// own do as well, and if that was to its leader, it stands before. It also stands where none of the others can reach it.
func (p *detector) missedButInactive(n roster.NodeIndex, lo, hi corrected.Time, start *window) bool {
	timers := p.roster.Timeouts(n)
	cluster := p.roster.Nodes[n].Cluster
	if !p.roster.Nodes[n].Profile.PeerStreams || len(p.logged[cluster]) > threshold.MaxVoters {
		return false
	}
	who, others := map[roster.NodeIndex]bool{}, len(p.logged[cluster])-1
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		if f.At > hi-threshold.WakeWindow { // the other one has slept too
			break
		}
		if f.Kind != text.Unreachable || HangsUp(f) {
			continue
		}
		if who[f.Node] = true; len(who) == others && others > 1 && hi.Sub(f.At) >= p.timeout(n)*21/10 {
			start.hi = min(start.hi, f.At)
			start.guess = start.hi
			return true
		}
		last := f.At.Add(f.Blur() - timers.Stream) // it ran then
		patience := timers.Stream + timers.StreamHeartbeat
		if p.leads(f.Node, f.Statement.Group, last) {
			patience = p.timeout(n) * 21 / 10
		}
		if streamTimedOut(f) && hi.Sub(last) >= patience && last >= lo.Add(-timers.StreamHeartbeat) {
			start.lo, start.hi = max(start.lo, last.Add(-f.Blur())-threshold.WakeWindow), min(start.hi, last.Add(timers.StreamHeartbeat)+threshold.WakeWindow)
			start.guess = last.Add(timers.StreamHeartbeat / 2)
			return true
		}
	}
	return false
}

// leads reports whether a node was the last to begin to lead a group before a moment.
func (p *detector) leads(n roster.NodeIndex, group string, at corrected.Time) bool {
	all := p.leaderships[p.groupKey(n, group)]
	i, _ := slices.BinarySearchFunc(all, at, func(r election.Leadership, at corrected.Time) int { return cmp.Compare(r.From, at) })
	return i > 0 && all[i-1].Node == n
}

// callUnanswered reports whether a server of Kudu waited in vain for a word on a connection that it had made. One that waited for much longer than
// that takes has slept itself, and may have read what was there too late.
func (p *detector) callUnanswered(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonSilentProcess && f.Statement.Length < p.roster.Timeouts(f.Node).Negotiation+threshold.ShortestPause
}

// hung reports whether others could connect to a silent node's machine, and its process did not answer.
func (p *detector) hung(n roster.NodeIndex, lo, hi corrected.Time, start *window) bool {
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		if f.At > hi {
			break
		}
		if p.callUnanswered(f) && f.At.Add(-p.roster.Timeouts(n).Negotiation) >= lo-threshold.WakeWindow {
			start.hi = min(start.hi, max(lo, f.At.Add(-p.roster.Timeouts(n).Negotiation)))
			return true
		}
	}
	return false
}

// calledAtOnce reports whether all followers that refuse a leader of an old term are called by it at the same moment: one that wakes calls them
// at once, within 24 ms where that was recorded. One that was cut off reaches them as its connections try again, up to 0.26 s apart, but
// sometimes together.
func (p *detector) calledAtOnce(n roster.NodeIndex, hi corrected.Time) bool {
	const apart = 50_000
	var first corrected.Time
	refusers := map[roster.NodeIndex]bool{}
	for _, i := range p.about[n].since(hi - threshold.WakeWindow) {
		f := &p.facts[i]
		if f.At > hi.Add(p.roster.Timeouts(n).Negotiation) {
			break
		}
		if f.Kind != text.RefusesOld || refusers[f.Node] {
			continue
		}
		refusers[f.Node] = true
		if first = cmp.Or(first, f.At); f.At > first+apart {
			return false
		}
	}
	return len(refusers) > 1
}

// troubled reports whether nodes of Kudu missed others than a silent one meanwhile. A network that loses packets holds back a call for seconds.
func (p *detector) troubled(n roster.NodeIndex, lo, hi corrected.Time) bool {
	for _, i := range p.missing[p.roster.Nodes[n].Cluster].since(lo) {
		f := &p.facts[i]
		if f.At > hi-threshold.WakeWindow {
			break
		}
		if f.Node != n && f.Peer != n {
			return true
		}
	}
	return false
}

// called reports whether a node is known to have been called while it was silent: what became of that tells more than that
// it lost its place.
func (p *detector) called(n roster.NodeIndex, lo, hi corrected.Time) bool {
	return numeric.AnyBetween(p.sent[n], lo-1, hi)
}

// ignoresWinner reports whether a node that wakes ignores the call for its vote of one who has long won without it: a leader
// of etcd that was stopped still thinks that it leads when it reads it, and does not write for which term it was asked.
func (p *detector) ignoresWinner(n roster.NodeIndex, lo, hi corrected.Time) bool {
	for _, i := range p.byNode[n].since(hi - 1) {
		f := &p.facts[i]
		if f.At > hi+threshold.WakeWindow {
			break
		}
		if f.Kind != text.Votes || f.Statement.Term > 0 || f.Peer == roster.None {
			continue
		}
		all := p.leaderships[p.groupKey(n, f.Statement.Group)]
		from, _ := slices.BinarySearchFunc(all, lo+1, func(r election.Leadership, at corrected.Time) int { return cmp.Compare(r.From, at) })
		for _, r := range all[from:] {
			if r.From > hi-threshold.ShortestDelay {
				break
			}
			if r.Node == f.Peer {
				return true
			}
		}
	}
	return false
}

// heardNothing reports whether a node says that it had not heard a peer for most of a silence of its own.
func (p *detector) heardNothing(n roster.NodeIndex, lo, hi corrected.Time) bool {
	for _, i := range p.byNode[n].since(hi - 1) {
		f := &p.facts[i]
		if f.At > hi+threshold.WakeWindow {
			break
		}
		if f.Kind == text.PeerSilent && f.Statement.Length >= threshold.ShortestPause && f.At.Add(-f.Statement.Length) < hi-threshold.ShortestPause {
			return true
		}
	}
	return false
}

// candidateKey is who stands for a group's place.
type candidateKey struct {
	node  roster.NodeIndex
	group string
	pre   bool
}

// abandoned returns for how long a member of etcd had no leader and did not stand, 0 if it may have run: one that ran would have stood within
// two election timeouts. When it wakes it still thinks that it has that leader, and ignores what that one has sent since as a candidate. Calls
// of one sender are read in their order, so the last of several tells how long ago it gave up, whatever the clocks say.
func (p *detector) abandoned(n roster.NodeIndex, lo, hi corrected.Time, start *window) int64 {
	first, read := p.ignored(n, hi)
	if read < 2 { // by the second call twice the time has passed after which a member stands, whatever that is set to
		return 0
	}
	patience := p.timeout(n) * 21 / 10
	for _, r := range p.lostBehind(first.Peer, lo, hi.Sub(lo)) {
		if r.Group != first.Statement.Group || r.Term != first.Statement.Index {
			continue
		}
		sent := p.stood[candidateKey{r.Node, r.Group, first.Statement.Pre}]
		from, _ := slices.BinarySearch(sent, r.To+1)
		to, _ := slices.BinarySearch(sent, hi+threshold.WakeWindow+1)
		if sent = sent[from:max(from, to)]; len(sent) >= read && min(sent[read-1].Sub(r.To), hi.Sub(lo)) >= patience {
			start.hi = min(start.hi, sent[len(sent)-read])
			start.guess = start.hi
			return sent[read-1].Sub(r.To)
		}
	}
	return 0
}

// leased returns for how much longer a member of etcd had had no leader than it believed when it woke and ignored a call because it had just
// heard of one: that had stepped down for want of a majority, or been killed, and what it had sent before was read late.
func (p *detector) leased(n roster.NodeIndex, lo, hi corrected.Time, start *window) int64 {
	first, read := p.ignored(n, hi)
	if first == nil {
		return 0
	}
	heard, exact := p.heard(n, first)
	sent := p.stood[candidateKey{first.Peer, first.Statement.Group, first.Statement.Pre}]
	calls, _ := slices.BinarySearch(sent, hi+threshold.WakeWindow+1)
	if !exact && (calls < read || hi.Sub(sent[calls-read]) < threshold.WakeWindow) {
		return 0
	}
	all := p.leaderships[p.groupKey(n, first.Statement.Group)]
	last, _ := slices.BinarySearchFunc(all, hi, func(r election.Leadership, at corrected.Time) int { return cmp.Compare(r.From, at) })
	if last == 0 || all[last-1].Node == n || all[last-1].Term != first.Statement.Index {
		return 0
	}
	leader := &all[last-1]
	ended := leader.To
	if !leader.Resigned {
		ended = p.killedBefore(leader.Node, n, lo, hi)
	}
	still := hi.Sub(ended) - heard
	if ended < lo || still < threshold.ShortestDelay {
		return 0
	}
	if start.hi = min(start.hi, hi.Add(-still)); leader.Resigned { // for want of answers
		start.guess = ended.Add(-p.timeout(n))
		if memberCount(p.roster, n) <= 3 { // neither of the others had answered since
			start.hi = min(start.hi, start.guess)
		}
	}
	if off, bound := p.HalfWidth(n, first.Raw); !bound || still-off < threshold.ShortestDelay {
		return 0
	}
	return still
}

// killedBefore returns when connections to a member of etcd ended as its process did, by others than a silent node; never if that is not known. A
// connection alone may break as well: the member's log shows that it started again, or, where it has none, two others lose it at once and nobody
// hears of it until the silence ends.
func (p *detector) killedBefore(n, but roster.NodeIndex, lo, hi corrected.Time) corrected.Time {
	lost, by := election.Never, roster.None
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		switch {
		case f.At > hi:
			return election.Never
		case f.Node == but:
		case timeline.ShowsPeerRan(f):
			lost, by = election.Never, roster.None
		case !HangsUp(f):
		case p.roster.Nodes[n].HasLines:
			if p.between(n, f.At) {
				return f.At
			}
		case by != roster.None && by != f.Node && f.At.Sub(lost) <= threshold.WakeWindow && !p.heardOf(n, f.At, hi):
			return lost
		default:
			lost, by = f.At, f.Node
		}
	}
	return election.Never
}

// between reports whether a moment lies between two processes of a node.
func (p *detector) between(n roster.NodeIndex, at corrected.Time) bool {
	next, _ := slices.BinarySearch(p.starts[n], int64(at)-threshold.WakeWindow) // takes the node's clock to be about right
	if next == len(p.starts[n]) {
		return false
	}
	return p.Corrected(n, p.roster.Nodes[n].LastLineBefore(p.starts[n][next])) <= at+threshold.WakeWindow
}

// heardOf reports whether others show that a node ran behind a moment and until another.
func (p *detector) heardOf(n roster.NodeIndex, at, until corrected.Time) bool {
	for _, i := range p.about[n].since(at + threshold.WakeWindow) {
		if f := &p.facts[i]; f.At > until {
			break
		} else if timeline.ShowsPeerRan(f) {
			return true
		}
	}
	return false
}

// heard returns how long ago at most a member of etcd that ignores a call had heard of its leader, and whether its line tells: "lease is not
// expired (remaining ticks: 9)".
func (p *detector) heard(n roster.NodeIndex, ignores *timeline.Fact) (ago int64, exact bool) {
	beat := p.beats[p.roster.Nodes[n].Cluster]
	left := ignores.Statement.Ticks
	if beat == 0 || left == 0 {
		return p.timeout(n), false
	}
	return max(0, min(p.timeout(n)-int64(left-1)*beat, p.timeout(n))), true
}

// ignored returns the first call that a member of etcd ignored when it broke a silence, and how many it then did of that sender and kind.
func (p *detector) ignored(n roster.NodeIndex, hi corrected.Time) (first *timeline.Fact, read int) {
	for _, i := range p.byNode[n].since(hi - 1) {
		f := &p.facts[i]
		if f.At > hi+threshold.WakeWindow {
			break
		}
		if first == nil && election.IgnoresVoteRequest(f) {
			first = f
		}
		if election.IgnoresVoteRequest(f) && f.Peer == first.Peer && f.Statement.Pre == first.Statement.Pre {
			read++
		}
	}
	return first, read
}
