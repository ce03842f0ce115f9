package progress

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/internal/calls/callfile"
)

const millisecond = second / 1000

func TestTheGroupIsTheLargestSetOfConnectedServers(t *testing.T) {
	cut := func(from, to int) callfile.Event { return callfile.Event{Kind: callfile.Cut, Node: from, Peer: to} }
	crash := callfile.Event{Kind: callfile.Crash, Node: 0}
	for name, c := range map[string]struct {
		events []callfile.Event
		ahead  int // the server with the highest term
		want   []int
	}{
		"no fault":                     {nil, 0, []int{0, 1, 2}},
		"a crash":                      {[]callfile.Event{crash}, 0, []int{1, 2}},
		"a restart":                    {[]callfile.Event{crash, {Kind: callfile.Start}}, 0, []int{0, 1, 2}},
		"size comes before term":       {[]callfile.Event{cut(0, 1), cut(2, 0)}, 0, []int{1, 2}},
		"a one-way cut, with s0 ahead": {[]callfile.Event{cut(0, 1)}, 0, []int{0, 2}},
		"a one-way cut, with s1 ahead": {[]callfile.Event{cut(0, 1)}, 1, []int{1, 2}},
	} {
		w := window{history: &history{File: &callfile.File{Nodes: make([]string, 3)}, servers: make([]server, 3)}}
		w.servers[c.ahead].term.raise(0, 5, nil)
		w.findGroup(c.events)
		assert.Equal(t, c.want, w.group, name)
	}
}

func TestUsualHeartbeat(t *testing.T) {
	for name, c := range map[string]struct {
		gaps []int64 // in milliseconds
		want int64
	}{
		"a steady rate":         {[]int64{100, 100, 100, 100, 100}, 100},
		"too few calls":         {[]int64{100, 100, 100, 100}, 0},
		"a burst is outweighed": {[]int64{1, 1, 1, 1, 1, 1, 100, 100}, 100},
		"a silence is ignored":  {[]int64{50, 50, 5000, 50, 50, 50}, 50},
	} {
		calls := []*call{{Kind: callfile.Heartbeat, To: 1}}
		for i, gap := range c.gaps {
			calls = append(calls, &call{Kind: callfile.Heartbeat, To: 1, Sent: calls[i].Sent + gap*millisecond})
		}
		assert.Equal(t, c.want*millisecond, usualHeartbeat(&callfile.File{Calls: calls}), name)
	}
}

func TestALogIsResentOnlyIfTheLeaderHadTheAcknowledgement(t *testing.T) {
	for name, c := range map[string]struct {
		calls          int
		gap, roundTrip int64 // in milliseconds
		want           bool
	}{
		"ten repetitions":        {11, 100, 1, true},
		"nine repetitions":       {10, 100, 1, false},
		"within too little time": {40, 10, 1, false},
		"with late replies":      {20, 100, 200, false},
	} {
		f := &callfile.File{}
		for i := range int64(c.calls) {
			sent := i * c.gap * millisecond
			f.Calls = append(f.Calls, &call{
				Kind: callfile.Append, Outcome: callfile.Accepted, To: 1, Term: 1,
				Sent: sent, Handled: sent, Returned: sent + c.roundTrip*millisecond,
				Entries: []callfile.Entry{{EntryID: callfile.EntryID{Index: 1, Term: 1}}},
			})
		}
		_, found := (&history{File: f}).logResent()
		assert.Equal(t, c.want, found, name)
	}
}

func TestRisesKeepsWhenEachValueWasFirstReached(t *testing.T) {
	var r rises
	r.raise(10, 2, nil)
	r.raise(20, 1, nil)
	r.raise(30, 5, nil)
	for value, want := range map[int64]int64{1: 10, 2: 10, 3: 30, 5: 30, 6: callfile.Never} {
		assert.Equal(t, want, r.reaching(value).at, "value %d", value)
	}
}
