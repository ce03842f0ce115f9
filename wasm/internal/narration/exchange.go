package narration

import (
	"slices"
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Exchange is a burst of messages that the narration follows, such as a campaign, a report or a user's request. It is
// played by a plan, like a step of a lesson.
type Exchange struct {
	First    trace.EventID // First is the first event of the step that sends its first message.
	Messages []trace.EventID
	Until    trace.Time // Until is when it ends, unless a further message follows by then.
	// Causes are messages that are played even if they are of a routine kind, because a sentence tells what they have done.
	Causes []trace.EventID

	began      trace.Time
	hasElected bool
}

const (
	// longestLull is the longest time between two messages of one exchange. It is enough for a disk's sync.
	longestLull trace.Time = 60_000
	// longestExchange limits how far the engine runs ahead of the picture.
	longestExchange = second
	// exchangesShown is how many exchanges of one purpose are played after a command, unless they serve a user's
	// request. A leader keeps calling a follower that is down, for example.
	exchangesShown = 4
)

// markExchange adds a message that slows time down to the exchange that is under way, or begins one with it.
func (n *Narrator) markExchange(send trace.EventID, p purpose) {
	if x := n.openExchange(); x != nil {
		x.Messages = append(x.Messages, send)
		if !x.hasElected && n.step.at < x.began+longestExchange {
			x.Until = n.step.at + longestLull
		}
		return
	}
	isRepeated := n.exchangeCounts[p] >= exchangesShown || p == informsLeader && n.exchangeCounts[p] > 0
	if isRepeated && !n.servesUser(send) {
		return
	}
	n.exchangeCounts[p]++
	begun := Exchange{First: n.step.first, Messages: []trace.EventID{send}, Until: n.step.at + longestLull, began: n.step.at}
	n.exchanges = append(n.exchanges, begun)
}

// showCause has a message played that has just turned out to matter, such as a heartbeat whose answer deposes a leader. It may
// have waited in an inbox since before the user's last action.
func (n *Narrator) showCause(send trace.EventID) {
	if send == 0 || n.isScripted() || n.examples[bringsBack] >= bringsBack.examplesShown() {
		return
	}
	n.examples[bringsBack]++
	x := n.openExchange()
	causes := slices.Compact([]trace.EventID{vocab.RequestOf(n.trace, send), send})
	if x == nil {
		first := max(causes[0], n.afterAction)
		if len(n.exchanges) > 0 {
			first = max(first, n.exchanges[len(n.exchanges)-1].First+1)
		}
		n.exchanges = append(n.exchanges, Exchange{First: min(first, n.step.first), began: n.step.at})
		x = &n.exchanges[len(n.exchanges)-1]
	}
	x.Causes, x.Until = appendNew(x.Causes, causes...), max(x.Until, n.step.at+longestLull)
}

// markOutcome ends the exchange that is under way, if an event is the election that it has led to.
func (n *Narrator) markOutcome(id trace.EventID) {
	e, x := &n.trace.Events[id], n.openExchange()
	isOfGroup := func(send trace.EventID) bool { return n.trace.Events[send].Group == e.Group }
	if x != nil && e.Kind == trace.Elected && !x.hasElected && slices.ContainsFunc(x.Messages, isOfGroup) {
		x.hasElected, x.Until = true, n.step.at+longestLull
	}
}

func (n *Narrator) openExchange() *Exchange {
	if last := len(n.exchanges) - 1; last >= 0 && n.step.at <= n.exchanges[last].Until {
		return &n.exchanges[last]
	}
	return nil
}

// ExchangeAt returns the exchange that has begun by an event, and is not over at a time.
func (n *Narrator) ExchangeAt(here trace.EventID, now trace.Time) (Exchange, bool) {
	i := sort.Search(len(n.exchanges), func(i int) bool { return n.exchanges[i].First > here })
	if i == 0 || now >= n.exchanges[i-1].Until {
		return Exchange{}, false
	}
	return n.exchanges[i-1], true
}

// CausesBetween returns the Causes of the exchanges that are under way between two events.
func (n *Narrator) CausesBetween(after, last trace.EventID) (all []trace.EventID) {
	for _, x := range slices.Backward(before(n.exchanges, last+1, func(x Exchange) trace.EventID { return x.First })) {
		isOver := after != trace.NoEvent && x.Until <= n.trace.TimeOf(after)
		if x.First <= after && isOver {
			break
		}
		all = append(all, x.Causes...)
	}
	return slices.DeleteFunc(all, func(send trace.EventID) bool { return send > last })
}

// FollowedBetween returns what the narration follows after one event and up to another: the latest of its messages, and
// the nodes that campaign in the main group.
func (n *Narrator) FollowedBetween(after, last trace.EventID) (messages []trace.EventID, candidates []trace.NodeID) {
	const mostMessages = 48
	first, _ := slices.BinarySearch(n.slowed, after+1)
	end, _ := slices.BinarySearch(n.slowed, last+1)
	for id := after + 1; id <= last; id++ {
		e := &n.trace.Events[id]
		campaigns := e.Kind == trace.PreCampaign || e.Kind == trace.Campaign || e.Kind == trace.Elected
		if campaigns && e.Group == n.cluster.main.name.id {
			candidates = appendNew(candidates, e.Node)
		}
	}
	return n.slowed[max(first, end-mostMessages):end:end], candidates
}
