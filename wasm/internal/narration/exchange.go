package narration

import (
	"slices"
	"sort"

	"tabletop/engine/trace"
)

// Exchange is a burst of messages that the narration follows, such as a campaign, a report or a user's request. It is
// played by a plan, like a step of a lesson.
type Exchange struct {
	First    trace.EventID // First is the first event of the step that sends its first message.
	Messages []trace.EventID
	Until    trace.Time // Until is when it ends, unless a further message follows by then.
	// Decides is true if a vote is refused or a leader is elected during the exchange.
	Decides bool

	began      trace.Time
	hasElected bool
}

const (
	// longestLull is the longest time between two messages of one exchange. It is enough for a disk's sync.
	longestLull trace.Time = 60_000
	// longestExchange limits how far the engine runs ahead of the picture.
	longestExchange = second
	// exchangesShown is how many exchanges of one purpose are played after a command, unless they serve a user's
	// request. A node without a majority campaigns for ever, and a leader keeps calling a follower that is down.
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
	if n.exchangeCounts[p] >= exchangesShown && !n.servesUser(send) {
		return
	}
	n.exchangeCounts[p]++
	begun := Exchange{First: n.step.first, Messages: []trace.EventID{send}, Until: n.step.at + longestLull, began: n.step.at}
	n.exchanges = append(n.exchanges, begun)
}

// markOutcome notes if an event decides a campaign of the exchange that is under way.
func (n *Narrator) markOutcome(id trace.EventID) {
	e, x := &n.trace.Events[id], n.openExchange()
	if x == nil || e.Kind != trace.Elected && e.Kind != trace.VoteDenied {
		return
	}
	isOfGroup := func(send trace.EventID) bool { return n.trace.Events[send].Group == e.Group }
	if !slices.ContainsFunc(x.Messages, isOfGroup) {
		return
	}
	x.Decides = true
	if e.Kind == trace.Elected && !x.hasElected {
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
