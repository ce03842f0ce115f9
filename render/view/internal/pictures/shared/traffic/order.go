package traffic

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/frame/route"
)

// numbers returns the place of each message in an order that the stop is about, counted from 1. The order is that of a
// node whose inbox the stop points at, or else that of the messages that the sentence refers to.
func (t *Painter) numbers(trips []*route.Trip) map[*route.Trip]int {
	groups := t.ofInbox(trips)
	if len(groups) < 2 {
		groups = t.ofPhrases(trips)
	}
	if len(groups) < 2 {
		return nil
	}
	node := busiest(groups)
	// Two messages that race are in the order in which their receiver reads them, whichever was sent first.
	handled := func(trip *route.Trip) trace.EventID {
		if trip.Event.Peer == node {
			return t.Frame.ReadAt(trip.Message)
		}
		return trip.Send
	}
	sorting.SortStableFunc(groups, func(a, b []*route.Trip) int { return cmp.Compare(handled(a[0]), handled(b[0])) })
	numbers := map[*route.Trip]int{}
	for i, group := range groups {
		for _, trip := range group {
			numbers[trip] = i + 1
		}
	}
	return numbers
}

// ofInbox returns a group for each message of the node whose inbox the stop points at. Their order matters only while
// one is still unread, so otherwise it returns nil.
func (t *Painter) ofInbox(trips []*route.Trip) (groups [][]*route.Trip) {
	subjects := t.Frame.Subjects()
	i := slices.IndexFunc(subjects, func(s query.Subject) bool { return s.Kind == query.InboxSubject })
	isOneUnread := false
	for _, trip := range trips {
		if i >= 0 && trip.Line == nil && involves(trip, subjects[i].Node) {
			groups, isOneUnread = append(groups, []*route.Trip{trip}), isOneUnread || t.travels(trip)
		}
	}
	if !isOneUnread {
		return nil
	}
	return groups
}

// ofPhrases returns the messages that the sentence refers to, in a group for each phrase.
func (t *Painter) ofPhrases(trips []*route.Trip) (groups [][]*route.Trip) {
	var phrases []string
	for _, s := range t.Frame.Subjects() {
		sent := slices.IndexFunc(trips, func(trip *route.Trip) bool { return s.Sends(trip.Send) })
		if s.Phrase == "" || sent < 0 {
			continue
		}
		if !slices.Contains(phrases, s.Phrase) {
			phrases, groups = append(phrases, s.Phrase), append(groups, nil)
		}
		i := slices.Index(phrases, s.Phrase)
		groups[i] = append(groups[i], trips[sent])
	}
	return groups
}

// busiest returns the node that sends or receives the most of some messages.
func busiest(groups [][]*route.Trip) (node trace.NodeID) {
	all, most := slices.Concat(groups...), 0
	for _, trip := range all {
		for _, end := range []trace.NodeID{trip.Event.Peer, trip.Event.Node} {
			others := slices.DeleteFunc(slices.Clone(all), func(other *route.Trip) bool { return !involves(other, end) })
			if len(others) > most {
				node, most = end, len(others)
			}
		}
	}
	return node
}

func involves(trip *route.Trip, node trace.NodeID) bool {
	return trip.Event.Node == node || trip.Event.Peer == node
}
