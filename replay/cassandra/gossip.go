package cassandra

import "tabletop/replay/text"

// gossipMessages say what a node learns of its peers.
var gossipMessages = syntax.Table(
	row(known, says{Kind: text.PeerUp, Text: "is now UP"}, "<InetAddress|Node> <peer> is now UP"),
	row(known, says{Kind: text.PeerDown, Text: "is now DOWN"}, "<InetAddress|Node> <peer> is now DOWN"),
	row(known, says{Kind: text.PeerUp, Text: "marking as alive"}, "marking as alive <peer>"),
	row(known, says{Kind: text.PeerDown, Text: "marking as down"}, "marking as down <peer>", "marking <peer> as DOWN*"),
	row(known, says{Kind: text.PeerDown, Reason: text.ReasonShutdown, Text: "shutdown"}, "Convicting <peer> with status shutdown *"),
	row(known, says{Kind: text.PeerDown, Reason: text.ReasonConvicted, Text: "convicting"}, "Convicting <peer> with status *"),
	row(known, says{Kind: text.PeerDown, Reason: text.ReasonShutdown, Text: "shutdown"}, "Marked <peer> as shutdown"),
	jumpsToShutdown,
	row(known, says{Kind: text.PeerRestart, Text: "has restarted"}, "Node <peer> has restarted, now UP"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonNewPeer, Text: "is now part of the cluster"}, "Node <peer> is now part of the cluster"),
	row(known, says{Kind: text.Phase, Reason: text.ReasonForgotten, Text: "removed from gossip"}, "removing endpoint <peer>"),
	row(known, says{Kind: text.Stop, Text: "announces shutdown"}, "Announcing shutdown"),
	row(known, says{Kind: text.Stop, Text: "shutting down"}, "No local state*, not announcing shutdown").Then((*reader).exits),
	row(known, says{Kind: text.PeerSilent, Reason: text.ReasonForgotten, Text: "removed from gossip"}, "FatClient <peer> has been silent for <ms>ms, removing from gossip"),
	row(known, says{Reason: text.ReasonForcedRemoval, Text: "$0"}, "Assassinating <peer> via gossip"),
	row(known, says{Reason: text.ReasonGossipBacklog, Text: "$0"}, "Gossip stage has <n> pending tasks; *"),
	row(known, says{Text: "$0"}, "Sending ECHO_<REQ|RSP> to <peer>", "Not sending ECHO_RSP to <peer> - *", "evicting <peer> from gossip",
		"Not marking <peer> alive due to dead state*", "<n> elapsed, <peer> gossip quarantine over", "time is expiring for endpoint : <peer> (*)",
		"Clearing interval times for <peer> due to generation change", "received an invalid gossip generation for peer <peer>; *",
		"Advertising removal for <peer>", "Completing removal of <peer>", "ClusterName mismatch from <peer> *",
		"Ignoring gossip for <peer> because it is quarantined", "Removing host: *", "Waiting for gossip to settle*",
		"No gossip backlog; proceeding*", "Gossip settled*"),
)

var jumpsToShutdown = row(known, says{Kind: text.Phase, Reason: text.ReasonShutdown, Text: "state jump to shutdown"}, "Node <peer> state jump to shutdown").
	Then((*reader).jumps)

// detectorMessages are those of the failure detector. A start is followed by a pause that was none: the detector counts from
// the start of the process. What it says of a true one is up to one gossip round, a second, too long.
var detectorMessages = syntax.Table(
	row(known, says{Kind: text.Paused, Reason: text.ReasonFailureDetector, Text: "local pause"}, "Not marking nodes down due to local pause of <ns><ns|> > *"),
	row(known, says{Text: "$0"}, "Unknown endpoint: <peer>", "Node <peer> phi *", "Forcing conviction of <peer>"),
)

// exits reads the first line of a shutdown of a node that is no full member. Outside the shutdown hook the same line
// only means that gossip stops, as after a decommission.
func (r *reader) exits(st says) {
	if string(r.head.thread) == shutdownThread {
		r.State(st)
	}
}
