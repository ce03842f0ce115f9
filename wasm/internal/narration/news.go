package narration

import (
	"cmp"
	"reflect"
	"slices"

	"tabletop/engine/trace"
)

// answerTime is how long the answer to a user's own request comes before all troubles. The user was waiting for it.
const answerTime = 10 * second

// recentTime is how long an occurrence may be told.
const recentTime = 20 * second

// returnTime is how long a member's return may be told. Its sentences are in the present tense, and point at messages.
const returnTime = 8 * second

// news holds the facts that are true now, and chooses the headline among them.
type news struct {
	items     []*item
	headline  *item
	heldUntil trace.Time
	hasBegun  bool          // whether there has ever been a headline
	move      trace.EventID // the first event of the user's last action
	due       trace.Time    // when judge must run again, even if nothing in the cluster has changed
	// marked lists the recurring news at which Step has stopped since the user's last action, so that it stops only
	// once.
	marked []topic
}

// item is a fact with its status in the news. There are two sorts. A condition, such as a lost majority, lasts as long
// as each call of judge confirms it. An occurrence, such as an election, lasts while holds returns true, and usually
// ends with the user's next action.
type item struct {
	*fact
	holds     func() bool // nil for a condition
	confirmed bool
	since     trace.Time
	isNew     bool // whether the fact began in the current step
	awaits    bool // whether the fact waits for its turn as the headline
	isMinor   bool // whether the fact stays in the second line, although others of its kind make the headline
}

// bulletin is a snapshot of the news. It is valid from the event since until the next bulletin.
type bulletin struct {
	since         trace.EventID
	move          trace.EventID
	hasBegun      bool  // whether anything has happened since the script
	headline      *fact // the latest news; nil if none is recent
	isHeld        bool  // whether the time for reading the headline has yet to run out
	troubles      []trouble
	facts         []*fact // the most urgent first
	timer         timer
	hasManyTables bool
}

// lastRequest returns the last of the user's requests that passes a test, or nil. A wrong answer is found in this way. It
// is the point of the whole run, so it stays until the user's next move.
func (b *bulletin) lastRequest(passes func(*fact) bool) *fact {
	for _, f := range slices.Backward(b.facts) {
		if f.kind == request && passes(f) {
			return f
		}
	}
	return nil
}

func always() bool { return true }

func (w *news) find(t topic) *item {
	for _, it := range w.items {
		if it.topic == t {
			return it
		}
	}
	return nil
}

// isSpent reports whether a fact has been the headline, and is not worth repeating in the second line.
func (it *item) isSpent() bool {
	isOfOneMoment := it.holds != nil && it.kind != request || it.kind == presumedDead
	return isOfOneMoment && it.kind.makesHeadline() && !it.awaits && !it.isMinor
}

func (w *news) isInHeadline(it *item) bool {
	return w.headline != nil && shareSentence(it.fact, w.headline.fact)
}

func (w *news) drop(which func(*item) bool) { w.items = slices.DeleteFunc(w.items, which) }

// judgeAt schedules another call of judge for a time, if that time is in the future.
func (n *Narrator) judgeAt(at trace.Time) {
	if at > n.step.at {
		n.news.due = min(n.news.due, at)
	}
}

// until returns a predicate that is true until the given time.
func (n *Narrator) until(end trace.Time) func() bool {
	return func() bool {
		n.judgeAt(end)
		return n.step.at < end
	}
}

// announce adds something that has just happened to the news, in place of any earlier fact with the same topic. The
// fact stays only while holds returns true. Nothing is announced during the scene's script.
func (n *Narrator) announce(f fact, holds func() bool) {
	n.cluster.changed = true
	if n.isScripted() {
		return
	}
	it := n.news.find(f.topic)
	if it == nil {
		it = &item{}
		n.news.items = append(n.news.items, it)
	}
	f.event = cmp.Or(f.event, n.step.first)
	*it = item{fact: &f, holds: holds, since: n.step.at, isNew: true, awaits: f.kind.makesHeadline()}
}

// confirm adds an ongoing state, such as a lost majority, to the news, or updates its details there. Such a fact is
// dropped as soon as a call of judge does not confirm it.
func (n *Narrator) confirm(f fact) *item {
	it := n.news.find(f.topic)
	if it == nil {
		f.event = cmp.Or(f.event, n.step.first)
		isNew := !n.isScripted()
		it = &item{fact: &f, since: n.step.at, isNew: isNew, awaits: isNew && f.kind.makesHeadline()}
		n.news.items = append(n.news.items, it)
	}
	f.event, it.confirmed = it.event, true
	if !reflect.DeepEqual(&f, it.fact) {
		it.fact = &f
	}
	return it
}

// announceMove makes an action of the user's the headline, and drops earlier occurrences except for open requests.
func (n *Narrator) announceMove(f fact, holds func() bool) {
	n.news.drop(func(it *item) bool { return it.holds != nil && !n.isOpenRequest(it.fact) })
	n.news.move, n.news.marked = n.step.first, nil
	n.announce(f, holds)
	n.news.headline = n.news.find(f.topic)
}

func (n *Narrator) isOpenRequest(f *fact) bool {
	return f.kind == request && n.trace.Events[f.event].Kind == trace.Invoke
}

// judgeIfDue works out which facts hold, and publishes them.
func (n *Narrator) judgeIfDue() {
	endsScript := n.step.first <= n.options.First && n.options.First <= n.step.last+1
	isDue := n.cluster.changed || n.step.at >= n.news.due || n.clients.hasBecomeSlow(n.step.at)
	if !isDue && !endsScript {
		return
	}
	n.news.due = never
	for _, it := range n.news.items {
		it.confirmed = false
	}
	n.judge()
	n.news.drop(func(it *item) bool { return !n.lasts(it) })
	slices.SortStableFunc(n.news.items, byUrgency)
	n.chooseHeadline()
	n.publish()
	n.markNews()
	n.cluster.changed = false
}

func (n *Narrator) lasts(it *item) bool {
	if it.holds == nil {
		return it.confirmed
	}
	if !it.holds() {
		return false
	}
	worth := recentTime
	// Drop these facts sooner, because they would leave no room in the second line for the cluster's present state.
	switch it.kind {
	case deposed:
		worth = recentTime / 4
	case truncated, rejoined:
		worth = returnTime
	case tookEffect:
		worth = recentTime * 3 / 5
	}
	// A user's action is kept, because a later check may find that the answer to a request was wrong.
	return n.news.isInHeadline(it) || it.kind.isMove() || n.until(it.since+worth)()
}

// byUrgency orders the items of the news. Those that wait to become the headline come first. Those that have had their
// turn as the headline come after all others.
func byUrgency(a, b *item) int {
	rank := func(it *item) int {
		switch {
		case it.awaits:
			return 0
		case it.isSpent():
			return 2
		}
		return 1
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.kind, b.kind))
}

// chooseHeadline decides which piece of news is the latest. It is the first sentence unless requests suffer.
func (n *Narrator) chooseHeadline() {
	w := &n.news
	if w.headline != nil && (!slices.Contains(w.items, w.headline) || !n.isRecent(w.headline)) {
		w.headline = nil
	}
	if w.headline != nil {
		n.holdHeadline()
	}
	next := slices.IndexFunc(w.items, func(it *item) bool {
		return it.awaits && n.isRecent(it) && !w.outranks(it) && !n.waitsForRebuild(it)
	})
	if next >= 0 {
		turn := w.turnOf(w.items[next])
		if n.step.at >= turn {
			// A return is over in an instant. If it has not had its time as the headline, the second line takes it.
			if h := w.headline; h != nil && n.step.at < w.heldUntil && h.kind.isOfReturn() {
				h.awaits = true
			}
			w.headline = w.items[next]
			n.holdHeadline()
			turn = w.heldUntil
		}
		n.judgeAt(turn)
	}
	w.hasBegun = w.hasBegun || w.headline != nil
}

// isRecent reports whether an item began a short while ago, or tells of something that still goes on.
func (n *Narrator) isRecent(it *item) bool {
	if it.kind.isOfReturn() {
		return n.until(it.since + returnTime)()
	}
	goesOn := it.kind == copying || it.kind == inTurn || it.lostWork || n.isOpenRequest(it.fact)
	return goesOn || n.until(it.since+recentTime)()
}

// outranks reports whether the headline matters so much more than a newer fact that the newer fact stays in the second
// line. This keeps the end of an outage from being replaced at once by the end of a shorter one, or by a repair that
// affected no client.
func (w *news) outranks(next *item) bool {
	if w.headline == nil {
		return false
	}
	if !w.headline.kind.isFeltByClients() {
		consequences := map[kind]kind{healthy: deposed, masterJoined: rebuilt, copied: tombstoned}
		consequence, hasOne := consequences[w.headline.kind]
		return hasOne && next.kind == consequence
	}
	outage := w.headline.longestOutage()
	isRecovery := next.kind == copying || next.kind == copied || next.kind.isFeltByClients() && !next.isHarm()
	followsLongOutage := outage >= lastingTime && next.since < w.heldUntil
	return next.kind.isAftermath() || isRecovery && followsLongOutage && next.longestOutage() < outage
}

func (f *fact) longestOutage() (longest trace.Time) {
	for _, c := range f.costs {
		longest = max(longest, c.length)
	}
	return longest
}

// turnOf returns when a fact may take the headline's place. What clients feel, and what becomes of a node that has just
// returned, is told at once, because the picture shows it. The page stops the clock if the last sentence needs more time.
func (w *news) turnOf(next *item) trace.Time {
	switch {
	case w.headline == nil, next.kind == request && w.headline.kind != request:
		return 0
	case w.headline.kind == request && w.heldUntil != never && w.hasUntoldReturn():
		return w.heldUntil - answerTime + second
	case w.headline.kind == request:
		return w.heldUntil
	case next.kind.isFeltByClients() && next.longestOutage() >= w.headline.longestOutage():
		return 0
	case w.headline.kind == fault && next.kind.isOfReturn():
		return 0
	}
	return w.heldUntil
}

func (w *news) hasUntoldReturn() bool {
	return slices.ContainsFunc(w.items, func(it *item) bool { return it.awaits && it.kind.isOfReturn() })
}

// holdHeadline gives the viewer time to read what is new in the headline.
func (n *Narrator) holdHeadline() {
	w := &n.news
	for _, it := range w.items {
		if !it.awaits || !shareSentence(it.fact, w.headline.fact) {
			continue
		}
		it.awaits = false
		switch {
		case n.isOpenRequest(it.fact):
			w.heldUntil = never
		case it.kind == request:
			w.heldUntil = n.step.at + answerTime
		default:
			text := wording{trace: n.trace, plainRaft: n.options.PlainRaft}.sentence(story{it.fact})
			w.heldUntil = n.step.at + trace.Time(ReadingMicros(text))
		}
	}
}

// publish keeps the present news as a bulletin, unless it is the same as the last.
func (n *Narrator) publish() {
	b := bulletin{since: n.step.first, move: n.news.move, timer: n.nextTimer(), hasManyTables: n.cluster.hasManyTables()}
	b.hasBegun = n.news.hasBegun
	b.isHeld = n.news.headline != nil && n.until(n.news.heldUntil)()
	if n.step.at > 0 || n.step.action != nil { // The nodes of a new cluster start one after the other.
		b.troubles = n.troubles()
	}
	for _, it := range n.news.items {
		if it == n.news.headline {
			b.headline = it.fact
		}
		if !it.isSpent() && !n.waitsForRebuild(it) || n.news.isInHeadline(it) {
			b.facts = append(b.facts, it.fact)
		}
	}
	last := n.bulletinAt(b.since)
	sameFacts := b.headline == last.headline && slices.Equal(b.facts, last.facts) && reflect.DeepEqual(b.troubles, last.troubles)
	if !sameFacts || b.isHeld != last.isHeld || b.timer != last.timer || b.hasManyTables != last.hasManyTables {
		n.bulletins = append(n.bulletins, b)
	}
}

// shareSentence reports whether two facts are so alike that one sentence can list both.
func shareSentence(a, b *fact) bool {
	if a.topic == b.topic {
		return true
	}
	alike := a.kind == b.kind && a.group.isTablet() == b.group.isTablet() && a.obstacle == b.obstacle
	sameCauses, sameCount := slices.Equal(a.causes, b.causes), a.count == b.count && a.of == b.of
	switch a.kind {
	case noMajority, leaderless, presumedDead:
		return alike
	case elected, majorityBack, copying, served:
		return alike && sameCauses
	case hintsDelivered:
		return alike && a.replica == b.replica
	case healthy:
		return alike && sameCount
	case copied, outage, countedDown, countedUp:
		return alike && sameCount && a.peer == b.peer && a.referrer == b.referrer
	case givenUp, tombstoned, staleLeader, deposed, cannotWin, copyFailed, rejoined, placedOnDownServer:
		return alike && sameCauses && a.node == b.node
	}
	return false
}
