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

// caller is the owner of an endpoint. Its methods are called when one of its calls is answered or fails.
type caller interface {
	answered(m *netsim.Message, at trace.EventID)
	failed(c rpc.Call, timedOut bool)
}

// A connection in Kudu begins with two round trips: one negotiates features, and the other authenticates. Together they
// time out after 3 s (rpc_negotiation_timeout_ms). A connection that has been idle for 65 s is not reused
// (rpc_default_keepalive_time_ms).
const (
	negotiationRounds  = 2
	negotiationTimeout = 3_000_000
	keepAlive          = 65_000_000
)

func newEndpoint(p *proc.Process, record *trace.Builder, owner caller) endpoint {
	return endpoint{process: p, record: record, rpc: rpc.New(p, rpc.Options{Answered: owner.answered, Failed: owner.failed,
		Negotiation: rpc.Negotiation{Rounds: negotiationRounds, Timeout: negotiationTimeout, KeepAlive: keepAlive}})}
}
