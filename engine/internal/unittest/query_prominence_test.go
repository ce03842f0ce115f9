package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

func TestUpkeepRecedesUnlessItIsTheSubject(t *testing.T) {
	b := trace.NewBuilder(trace.Header{})
	from, to, now := b.AddNode(trace.Node{ID: "A"}), b.AddNode(trace.Node{ID: "B"}), trace.Time(0)
	send := func(kind trace.Kind, text string) trace.EventID {
		now += 1_000_000
		return b.Emit(trace.Event{At: now, Kind: kind, Node: from, Peer: to, Term: 1,
			Text: b.Intern(text), Cause: trace.NoEvent})
	}
	reply := func(request trace.EventID, kind trace.Kind, term uint32, text string) trace.EventID {
		b.Emit(trace.Event{At: now, Kind: trace.Arrive, Node: to, Peer: from, Cause: request})
		read := b.Emit(trace.Event{At: now, Kind: trace.Receive, Node: to, Peer: from, Cause: request})
		return b.Emit(trace.Event{At: now, Kind: kind, Node: to, Peer: from, Term: term, Text: b.Intern(text), Cause: read})
	}
	cases := []struct {
		name           string
		send           trace.EventID
		routine        vocab.Routine
		alone, subject query.Prominence
	}{
		{"append", send(trace.Request, "append 1.2"), vocab.NotRoutine, query.Shown, query.Shown},
		{"heartbeat", send(trace.Heartbeat, ""), vocab.Keepalive, query.Faint, query.Shown},
		{"its answer", reply(send(trace.Heartbeat, ""), trace.Answer, 1, "ok"), vocab.Keepalive, query.Faint, query.Faint},
		{"a refusal that deposes", reply(send(trace.Heartbeat, ""), trace.Refusal, 2, "term is 2"),
			vocab.NotRoutine, query.Shown, query.Shown},
		{"handshake", send(trace.Request, vocab.HandshakeLabel), vocab.Handshake, query.Hidden, query.Shown},
		{"who are you?", send(trace.Request, vocab.IdentityLabel), vocab.Handshake, query.Hidden, query.Shown},
		{"a uuid", reply(send(trace.Request, vocab.IdentityLabel), trace.Answer, 0, "6f3f01aa"),
			vocab.Handshake, query.Hidden, query.Shown},
		{"discovery", reply(send(trace.Request, vocab.DiscoveryLabel), trace.Answer, 1, "me"),
			vocab.Discovery, query.Hidden, query.Shown},
		{"not yet", reply(send(trace.Request, "is orders created?"), trace.Answer, 1, vocab.NotYetLabel),
			vocab.Polling, query.Faint, query.Shown},
		{"done", reply(send(trace.Request, "is orders created?"), trace.Answer, 1, "OK"), vocab.NotRoutine, query.Shown, query.Shown},
		{"reset", send(trace.Refusal, "connection reset"), vocab.Closing, query.Hidden, query.Hidden},
	}
	later := send(trace.Heartbeat, "")
	for _, c := range cases {
		assert.Equal(t, c.routine, vocab.RoutineOf(b.Trace(), c.send), c.name)
		assert.Equal(t, c.alone, query.ProminenceOf(b.Trace(), c.send, trace.NoEvent), c.name)
		assert.Equal(t, c.alone, query.ProminenceOf(b.Trace(), c.send, later), c.name)
		assert.Equal(t, c.subject, query.ProminenceOf(b.Trace(), c.send, c.send), c.name)
	}
}
