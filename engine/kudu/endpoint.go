package kudu

import (
	"tabletop/engine/internal/rpc"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
)

// endpoint is what masters, tablet servers and clients have in common: a process that makes and answers calls.
type endpoint struct {
	process *proc.Process
	record  *trace.Builder
	rpc     *rpc.Endpoint
}

// caller is told how its calls end.
type caller interface {
	answered(m *netsim.Message, at trace.EventID)
	failed(c rpc.Call, timedOut bool)
}

// Kudu's client and server negotiate features, then authenticate (rpc_negotiation_timeout_ms 3 s); a connection that was not
// used for 65 s is not used again (rpc_default_keepalive_time_ms).
const (
	negotiationRounds  = 2
	negotiationTimeout = 3_000_000
	keepAlive          = 65_000_000
)

func newEndpoint(p *proc.Process, record *trace.Builder, owner caller) endpoint {
	return endpoint{process: p, record: record, rpc: rpc.New(p, rpc.Options{Answered: owner.answered, Failed: owner.failed,
		Negotiation: rpc.Negotiation{Rounds: negotiationRounds, Timeout: negotiationTimeout, KeepAlive: keepAlive}})}
}
