package rpc

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// peer is a program that answers every request, and notes how its own calls end.
type peer struct {
	*Endpoint
	endings              []string
	requests, handshakes int
}

func (p *peer) Start(trace.EventID) {}
func (p *peer) Crash()              { p.Forget() }

func (p *peer) Receive(m *netsim.Message, at trace.EventID) {
	if m.Handshake {
		p.handshakes++
	}
	if !p.Endpoint.Receive(m, at) {
		p.requests++
		p.Reply(m, trace.Answer, "ok", 0, nil, at)
	}
}

type pair struct {
	kernel         *sim.Kernel
	client, server *peer
}

// newPair starts two peers. Their negotiation takes two rounds and times out after 3 s, and connections expire after 10 s.
func newPair() pair {
	k, record := sim.New(1), trace.NewBuilder(trace.Header{})
	network := netsim.New(k, record, netsim.Options{Nodes: 2, Latency: sim.Constant(100)})
	start := func(id trace.NodeID) *peer {
		p, process := &peer{}, proc.New(k, network, record, id, proc.Options{Machine: proc.Idle()})
		p.Endpoint = New(process, Options{
			Negotiation: Negotiation{Rounds: 2, Timeout: 3e6, KeepAlive: 10e6},
			Answered:    func(*netsim.Message, trace.EventID) { p.endings = append(p.endings, "answered") },
			Failed: func(_ Call, timedOut bool) {
				p.endings = append(p.endings, map[bool]string{true: "timed out", false: "reset"}[timedOut])
			},
		})
		process.Run(p)
		return p
	}
	client, server := record.AddNode(trace.Node{ID: "client"}), record.AddNode(trace.Node{ID: "server"})
	return pair{k, start(client), start(server)}
}

// call makes one call with a timeout of 5 s, and then lets some time pass.
func (p pair) call(wait trace.Time) {
	p.client.Call(&netsim.Message{To: p.server.process.ID, Kind: trace.Request}, 0, 5e6, trace.NoEvent)
	p.wait(wait)
}

func (p pair) wait(d trace.Time) {
	until := p.kernel.Now() + d
	for next, ok := p.kernel.Next(); ok && next <= until; next, ok = p.kernel.Next() {
		p.kernel.Step()
	}
	p.kernel.Advance(until)
}

func TestAConnectionIsReusedUntilItHasBeenIdleForTooLong(t *testing.T) {
	p := newPair()
	p.call(9e6)
	p.call(11e6)
	assert.Equal(t, 2, p.server.handshakes)
	p.call(1e6)
	assert.Equal(t, 4, p.server.handshakes)
	assert.Equal(t, []string{"answered", "answered", "answered"}, p.client.endings)
}

func TestAFrozenServerGetsARequestOnlyOnAnOpenConnection(t *testing.T) {
	for isOpen, wantRequests := range map[bool]int{true: 1, false: 0} {
		p := newPair()
		if isOpen {
			p.call(1e6)
			p.client.endings, p.server.requests = nil, 0
		}
		p.server.process.Pause(trace.NoEvent)
		p.call(6e6)
		p.server.process.Resume(trace.NoEvent)
		p.wait(1e6)
		assert.Equal(t, wantRequests, p.server.requests)
		assert.Equal(t, []string{"timed out"}, p.client.endings, "a late answer is ignored")
	}
}

func TestACallToACrashedServerFailsWithoutWaitingForItsTimeout(t *testing.T) {
	p := newPair()
	p.server.process.Crash(trace.NoEvent)
	p.call(100_000)
	assert.Equal(t, []string{"reset"}, p.client.endings)
}
