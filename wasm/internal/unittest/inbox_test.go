package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/inbox"
)

// inboxOf returns an inbox with an item of each given kind, from the senders 1, 2 and so on.
func inboxOf(kinds ...inbox.Kind) (in inbox.Inbox) {
	for i, kind := range kinds {
		item := inbox.Item{Sender: trace.NodeID(i + 1), Kind: kind, Invoke: trace.NoEvent}
		if kind == inbox.Request {
			item.Invoke = trace.EventID(i + 1)
		}
		if kind == inbox.Leads {
			item.Term = 2
		}
		in.Items = append(in.Items, item)
	}
	return in
}

func TestRacersAreTheLatestRequestAndTheMostImportantOtherItem(t *testing.T) {
	for name, c := range map[string]struct {
		kinds []inbox.Kind
		want  []trace.NodeID
	}{
		"nothing waits":                   {},
		"a request comes first":           {[]inbox.Kind{inbox.Upkeep, inbox.Leads, inbox.Request}, []trace.NodeID{3, 2}},
		"the latest request comes first":  {[]inbox.Kind{inbox.Request, inbox.Request}, []trace.NodeID{2, 1}},
		"equal items keep their order":    {[]inbox.Kind{inbox.Upkeep, inbox.Message, inbox.Message}, []trace.NodeID{2, 3}},
		"a handshake is no rival":         {[]inbox.Kind{inbox.Handshake, inbox.Request}, []trace.NodeID{2}},
		"handshakes race with each other": {[]inbox.Kind{inbox.Handshake, inbox.Handshake}, []trace.NodeID{1, 2}},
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
		kinds    []inbox.Kind
		read     int // how many of the items have been read
		answered bool
		want     bool
	}{
		"the request is read but not answered": {kinds: []inbox.Kind{inbox.Request, inbox.Leads}, read: 2},
		"the request is answered":              {kinds: []inbox.Kind{inbox.Request, inbox.Leads}, read: 1, answered: true, want: true},
		"an item is unread":                    {kinds: []inbox.Kind{inbox.Upkeep, inbox.Leads}, read: 1},
		"only a handshake is unread":           {kinds: []inbox.Kind{inbox.Upkeep, inbox.Handshake}, read: 1, want: true},
		"nothing is read":                      {kinds: []inbox.Kind{inbox.Handshake}},
	} {
		w := inbox.Waking{Inbox: inboxOf(c.kinds...), Answer: trace.NoEvent}
		for _, item := range w.Items[:c.read] {
			w.Read = append(w.Read, inbox.Reading{Item: item})
		}
		if c.answered {
			w.Answer = 9
		}
		assert.Equal(t, c.want, w.Decided(), name)
	}
}

func TestTheOtherOrderBeginsWithTheMostImportantLoser(t *testing.T) {
	in := inboxOf(inbox.Upkeep, inbox.Leads, inbox.Request)
	assert.EqualValues(t, 2, inbox.Waking{Inbox: in, First: 3}.Other())
	assert.EqualValues(t, 3, inbox.Waking{Inbox: in, Read: []inbox.Reading{{Item: in.Items[1]}}}.Other())
	assert.Zero(t, inbox.Waking{Inbox: inboxOf(inbox.Request, inbox.Handshake), First: 1}.Other())
}

func TestUpkeepMattersUnlessARequestRacesWithAHigherTerm(t *testing.T) {
	upkeep := inboxOf(inbox.Upkeep).Items[0]
	assert.True(t, inbox.Waking{Inbox: inboxOf(inbox.Upkeep, inbox.Request)}.Matters(upkeep))
	assert.False(t, inbox.Waking{Inbox: inboxOf(inbox.Upkeep, inbox.Leads, inbox.Request)}.Matters(upkeep))
	assert.True(t, inbox.Waking{Inbox: inboxOf(inbox.Upkeep, inbox.Leads, inbox.Request), First: upkeep.Sender}.Matters(upkeep))
}
