package narration

import (
	"cmp"
	"reflect"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// news holds the facts that are true now, and chooses the headline among them.
type news struct {
	items     []*item
	headline  *item
	heldUntil trace.Time
	// answerUntil is when the last answer to a user's request stops holding other news back. That news does not age before.
	answerUntil trace.Time
	// recovers says that there have been troubles since wellSince, and that their end has not been the headline.
	recovers  bool
	wellSince trace.Time    // when the headline last said that all is well
	calmSince trace.Time    // when the list of troubles last became empty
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
	last          trace.EventID // the last event of the step that begins with since
	move          trace.EventID
	hasBegun      bool  // whether anything has happened since the script
	headline      *fact // the latest news; nil if none is recent
	isHeld        bool  // whether the time for reading the headline has yet to run out
	troubles      []trouble
	facts         []*fact // the most urgent first
	timer         timer
	hasManyTables bool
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
	n.news.move, n.news.marked, n.news.answerUntil = n.step.first, nil, 0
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
	var troubles []trouble
	if n.step.at > 0 || n.step.action != nil { // The nodes of a new cluster start one after the other.
		troubles = n.troubles()
	}
	n.judgeRecovery(troubles)
	sorting.SortStableFunc(n.news.items, byUrgency)
	n.chooseHeadline()
	n.publish(troubles)
	n.noteOccasions()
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
	// A user's action is kept, because a later check may find that the answer to a request was wrong.
	isKept := n.news.isInHeadline(it) || it.kind.isMove() || it.kind == allWell
	return isKept || n.isYoungerThan(cmp.Or(it.kind.rank().lasts, recentTime), it)
}

func (n *Narrator) isYoungerThan(age trace.Time, it *item) bool {
	if it.kind == request {
		return n.until(it.since + age)()
	}
	return n.until(max(it.since, n.news.answerUntil) + age)()
}

// waitsForCause reports whether a fact is held back, because one of its causes is still true, or has yet to be told.
func (n *Narrator) waitsForCause(it *item) bool {
	return it.awaits && slices.ContainsFunc(n.news.items, func(other *item) bool {
		if it.kind == allWell {
			return other.awaits && it.follows(other.fact) && n.isYoungerThan(returnTime, other)
		}
		return (other.awaits || other.holds == nil) && it.follows(other.fact) && n.isYoungerThan(causeTime, it)
	})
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
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(rows[a.kind], rows[b.kind]))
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
		return it.awaits && n.isRecent(it) && !w.outranks(it) && !n.waitsForCause(it)
	})
	if next >= 0 {
		turn := w.turnOf(w.items[next])
		if n.step.at >= turn {
			// A return is over in an instant. If it has not had its time as the headline, the second line takes it.
			if h := w.headline; h != nil && (n.step.at < w.heldUntil && h.kind.isOfReturn() || h.kind == allWell) {
				h.awaits = true
			}
			w.headline = w.items[next]
			n.holdHeadline()
			if w.headline.kind == allWell { // What is left in the second line would otherwise take the headline again.
				w.recovers, w.wellSince = false, n.step.at
				w.drop(func(it *item) bool { return it.holds != nil && it != w.headline && !n.isOpenRequest(it.fact) })
			}
			turn = w.heldUntil
		}
		n.judgeAt(turn)
	}
	w.hasBegun = w.hasBegun || w.headline != nil
}

// isRecent reports whether an item began a short while ago, or tells of something that still goes on.
func (n *Narrator) isRecent(it *item) bool {
	if it.kind.isOfReturn() {
		return n.isYoungerThan(returnTime, it)
	}
	goesOn := it.kind == copying || it.kind == inTurn || it.kind == allWell || it.lostWork || n.isOpenRequest(it.fact)
	return goesOn || n.isYoungerThan(recentTime, it)
}

// outranks reports whether the headline matters so much more than a newer fact that the newer fact stays in the second
// line. This keeps the end of an outage from being replaced at once by the end of a shorter one, or by a repair that
// affected no client.
func (w *news) outranks(next *item) bool {
	if w.headline == nil {
		return false
	}
	if slices.Contains(next.kind.rank().under, w.headline.kind) {
		return true
	}
	outage := w.headline.longestOutage()
	isRecovery := next.kind == copying || next.kind == copied || next.kind.isFeltByClients() && !next.isHarm()
	followsLongOutage := outage >= lastingTime && next.since < w.heldUntil
	return w.headline.kind.isFeltByClients() && isRecovery && followsLongOutage && next.longestOutage() < outage
}

func (f *fact) longestOutage() (longest trace.Time) {
	for _, c := range f.costs {
		longest = max(longest, c.Stopped)
	}
	return longest
}

// turnOf returns when a fact may take the headline's place. What clients feel, and what becomes of a node that has just
// returned, is told at once, because the picture shows it. The page stops the clock if the last sentence needs more time.
func (w *news) turnOf(next *item) trace.Time {
	switch {
	case w.headline == nil, w.headline.kind == allWell && next.kind.isFeltByClients(), next.kind == request && w.headline.kind != request:
		return 0
	case w.headline.kind == request:
		return w.heldUntil
	case next.kind.isFeltByClients() && next.longestOutage() >= w.headline.longestOutage():
		return 0
	case slices.Contains(next.kind.rank().interrupts, w.headline.kind):
		return 0
	}
	return w.heldUntil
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
			w.heldUntil, w.answerUntil = n.step.at+answerTime, n.step.at+answerTime
		default:
			text := wording{trace: n.trace, plainRaft: n.options.PlainRaft}.sentence(story{it.fact})
			w.heldUntil = n.step.at + trace.Time(ReadingMicros(text))
		}
	}
}

// publish keeps the present news as a bulletin, unless it is the same as the last.
func (n *Narrator) publish(troubles []trouble) {
	b := bulletin{since: n.step.first, last: n.step.last, move: n.news.move, timer: n.nextTimer(), troubles: troubles}
	b.hasBegun, b.hasManyTables = n.news.hasBegun, n.cluster.hasManyTables()
	b.isHeld = n.news.headline != nil && n.until(n.news.heldUntil)()
	for _, it := range n.news.items {
		if it == n.news.headline {
			b.headline = it.fact
		}
		if !it.isSpent() && !n.waitsForCause(it) && it.kind != allWell || n.news.isInHeadline(it) {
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
