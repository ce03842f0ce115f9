package inbox

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
)

// inboxOf returns an inbox with an item of each given kind, from the senders 1, 2 and so on.
func inboxOf(kinds ...Kind) (in Inbox) {
	for i, kind := range kinds {
		item := Item{Sender: trace.NodeID(i + 1), Kind: kind, Invoke: trace.NoEvent}
		if kind == Request {
			item.Invoke = trace.EventID(i + 1)
		}
		if kind == Leads {
			item.Term = 2
		}
		in.Items = append(in.Items, item)
	}
	return in
}

func TestRacersAreTheLatestRequestAndTheMostImportantOtherItem(t *testing.T) {
	for name, c := range map[string]struct {
		kinds []Kind
		want  []trace.NodeID
	}{
		"nothing waits":                   {},
		"a request comes first":           {[]Kind{Upkeep, Leads, Request}, []trace.NodeID{3, 2}},
		"the latest request comes first":  {[]Kind{Request, Request}, []trace.NodeID{2, 1}},
		"equal items keep their order":    {[]Kind{Upkeep, Message, Message}, []trace.NodeID{2, 3}},
		"a handshake is no rival":         {[]Kind{Handshake, Request}, []trace.NodeID{2}},
		"handshakes race with each other": {[]Kind{Handshake, Handshake}, []trace.NodeID{1, 2}},
	} {
		var senders []trace.NodeID
		for _, item := range inboxOf(c.kinds...).Racers() {
			senders = append(senders, item.Sender)
		}
		assert.Equal(t, c.want, senders, name)
	}
}

func TestAWakingIsDecidedByItsAnswerOrByReadingEverything(t *testing.T) {
	for name, c := range map[string]struct {
		kinds    []Kind
		read     int // how many of the items have been read
		answered bool
		want     bool
	}{
		"the request is read but not answered": {kinds: []Kind{Request, Leads}, read: 2},
		"the request is answered":              {kinds: []Kind{Request, Leads}, read: 1, answered: true, want: true},
		"an item is unread":                    {kinds: []Kind{Upkeep, Leads}, read: 1},
		"only a handshake is unread":           {kinds: []Kind{Upkeep, Handshake}, read: 1, want: true},
		"nothing is read":                      {kinds: []Kind{Handshake}},
	} {
		w := Waking{Inbox: inboxOf(c.kinds...), Answer: trace.NoEvent}
		for _, item := range w.Items[:c.read] {
			w.Read = append(w.Read, Reading{Item: item})
		}
		if c.answered {
			w.Answer = 9
		}
		assert.Equal(t, c.want, w.Decided(), name)
	}
}

func TestTheOtherOrderBeginsWithTheMostImportantLoser(t *testing.T) {
	in := inboxOf(Upkeep, Leads, Request)
	assert.EqualValues(t, 2, Waking{Inbox: in, First: 3}.Other())
	assert.EqualValues(t, 3, Waking{Inbox: in, Read: []Reading{{Item: in.Items[1]}}}.Other())
	assert.Zero(t, Waking{Inbox: inboxOf(Request, Handshake), First: 1}.Other())
}

func TestUpkeepMattersUnlessARequestRacesWithAHigherTerm(t *testing.T) {
	upkeep := inboxOf(Upkeep).Items[0]
	assert.True(t, Waking{Inbox: inboxOf(Upkeep, Request)}.Matters(upkeep))
	assert.False(t, Waking{Inbox: inboxOf(Upkeep, Leads, Request)}.Matters(upkeep))
	assert.True(t, Waking{Inbox: inboxOf(Upkeep, Leads, Request), First: upkeep.Sender}.Matters(upkeep))
}
