package cassandra

import (
	"bytes"

	"tabletop/replay/text"
)

// ringMessages say how a node joins or leaves, the writing one or another, and who owns which part of the ring.
var ringMessages = syntax.Table(
	row(known, says{Kind: text.Phase, Reason: text.ReasonFinishesJoining, Text: "$0"}, "JOINING: Finish joining ring*"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonReplacing, Text: "$0"}, "JOINING: Replacing a node*"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonJoining, Text: "$0"}, "JOINING<: *|>"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonLeaving, Text: "$0"}, "LEAVING<: *|>"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonMoving, Text: "$0"}, "MOVING<: *|>"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonSettled, Text: "$0"}, "<NORMAL|DECOMMISSIONED><: *|>"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonDraining, Text: "$0"}, "DRAINING: *").Then((*reader).drains),
	row(known, says{Kind: text.Phase, Reason: text.ReasonDraining, Text: "$0"}, "DRAINING"),
	row(known, says{Kind: text.Phase, Text: "$0"}, "DRAINED").Then((*reader).drains),
	row(known, says{Kind: text.Phase, Text: "$0"}, "STARTING<: *|>", "DRAINED: *", "Bootstrap completed< for tokens|!> *",
		"Announcing that I have left the ring for <n>ms", "Detected previous bootstrap failure; *", "<repairing paxos|Retrying paxos repair|skipping paxos repair> for *",
		"paxos repair for * complete", "This node will not auto bootstrap *"),
	row(known, says{Kind: text.Phase, Text: text.LeavesNot}, "Error while decommissioning node*"), // it stays in the ring
	row(known, says{Kind: text.Phase, Reason: text.ReasonGossipStopped, Text: "gossip stopped"}, "Stopping gossip by operator request"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonGossipStarted, Text: "gossip started"}, "Starting gossip by operator request"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonReplaced, Text: "replaced"}, "Node <other> will complete replacement of <peer> for tokens *").Then((*reader).replaces),
	jumpsToShutdown,
	row(known, says{Kind: text.Phase, Reason: text.ReasonNormal, Text: "state jump to NORMAL"}, "Node <peer> state jump to NORMAL"),
	row(known, says{Kind: text.Phase, Text: "state jump to $2"}, "Node <peer> state jump to *"),
	row(known, says{Kind: text.Phase, Text: "state bootstrapping"}, "Node <peer> state bootstrapping, *"),
	row(known, says{Kind: text.Phase, Text: "state moving"}, "Node <peer> state moving, *"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonLeft, Text: "state left"}, "Node <peer> state left, *"),
	row(known, says{Kind: text.Phase, Text: "state $2"}, "Node <peer> state *, <token|tokens> *"),

	row(known, says{Text: "token metadata"}, "Token metadata: Normal Tokens:*").Then((*reader).tokens),
	row(known, says{Text: "$0"}, "New node <peer> at token *", "Nodes <peer> and <other> have the same token *", "Node <peer> is in state normal but *",
		"Ignoring state change for dead or unknown endpoint: <peer>", "Token * changing ownership from <peer> to <other>", "<Cassandra|DSE> version: *"),
	row(known, says{Kind: text.Reuses, Text: "$0"}, "Using saved tokens *"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonTokensRemoved, Text: "removing tokens"}, "Removing tokens * for <peer>"),
	row(known, says{Kind: text.NewIdentity}, "No host ID found, created <text> (Note: *"),
	row(known, says{Kind: text.Moved}, "Host ID collision for <text> between <other> and <other>; <peer> is the new owner").Then((*reader).moved),
	row(known, says{Kind: text.Stop, Text: "shutdown complete"}, "Cassandra shutdown complete"), // all that one writes that had left the ring
)

const shutdownThread = "StorageServiceShutdownHook"

// drains tells an operator's drain, behind which the process runs on, from that of a shutdown.
func (r *reader) drains(st says) {
	if string(r.head.thread) == shutdownThread {
		st.Kind, st.Reason = text.Note, text.NoReason
	}
	r.State(st)
}

// jumps reads a change of state. Gossip's threads write it of any node, the shutdown hook only of its own.
func (r *reader) jumps(st says) {
	if string(r.head.thread) == shutdownThread {
		r.named(new(endpointOf(r.Values[1])))
	}
	r.State(st)
}

func (r *reader) replaces(st says) {
	by := endpointOf(r.Values[1])
	st.Yes = []string{by.id()}
	r.State(st)
}

// moved reads that a node came back at another address: its host ID lies on its disk.
func (r *reader) moved(st says) {
	for _, b := range r.Values[2:4] {
		if e := endpointOf(b); e.id() != st.Peer {
			st.Yes = append(st.Yes, e.id())
		}
	}
	r.State(st)
}

// tokens reads the ring as a node remembers it when it starts, one line for each owner: "/127.0.0.1:7000:[-1]".
func (r *reader) tokens(st says) {
	const most = 1000 // owners
	for line := range bytes.Lines(r.body()) {
		_, line, _ = bytes.Cut(line, []byte{'/'})
		if owner, _, ok := bytes.Cut(line, []byte(":[")); ok && isEndpoint(owner) && len(st.Yes) < most {
			e := endpointOf(owner)
			st.Yes = append(st.Yes, e.id())
		}
	}
	if len(st.Yes) > 0 {
		r.State(st)
	}
}

// rangeMessages have the ranges that a node owns. They are the only lines in which it gives its own address when the log was cut to a test.
var rangeMessages = syntax.Table(row(known, says{Kind: text.Named}, "Got local ranges [Full(<self>,(*").Then((*reader).localRanges))

// localRanges calls a node of a test in one JVM by its number, also where it listens elsewhere than that says.
func (r *reader) localRanges(st says) {
	if own, numbered := endpointOf(r.Values[1]), nodeID(r.head.node); numbered != "" {
		if numbered != own.id() {
			r.State(says{Kind: text.Alias, Peer: own.id(), PeerAddress: own.address(), Length: -1})
		}
		r.State(says{Kind: text.Named, Text: string(r.head.node), Length: -1})
	}
	r.State(st)
}
