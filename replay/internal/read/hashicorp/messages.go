package hashicorp

import (
	"bytes"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

type says = text.Statement

var row = message.NewRow[*parser]

// The versions of the library, and the programs.
const (
	sentences      = "raft 0.1–1.1.1"
	keyed          = "raft 1.1.2+"
	every          = "raft 0.1+"
	preVotes       = "raft 1.7+"
	consulAndNomad = "Consul, Nomad"
	vault          = "Vault"
)

// These programs have one raft group. So until the logs are completed, a statement's Group is free to mark it.
const (
	ofAnyAgent    = "any agent"     // its peer may be a client
	ofAnyRegion   = "any region"    // Nomad names the servers of all its regions
	banner        = "banner"        // the log has Vault's standard output
	shuttingDown  = "shutting down" // that output says that the process will end
	uninitialized = "uninitialized" // Vault has nothing to unseal yet
)

// The texts of Vault's starts.
const (
	vaultStarts = "Vault"
	vaultJoins  = "Vault, to join its cluster" // it counts where a log has only the lines about raft
)

// replicationStarts is the text of the line for each peer of a new leader, and for one that is added later.
const replicationStarts = "replication starts"

var messages = syntax.Table(
	// Members.
	row(every, says{Kind: text.Members},
		"initial configuration | servers=<servers>",
		"Initial configuration<servers>").Then((*parser).raftStarts),
	row(keyed, says{Kind: text.Members}, "updating configuration | servers=<servers>").Then((*parser).updates),
	row(sentences, says{Kind: text.Members}, "Updating configuration with * to <servers>"),
	row(every, says{Text: replicationStarts},
		"added peer, starting replication | peer=<peer>",
		"Added peer <peer>, starting replication"),
	row(consulAndNomad, says{Reason: text.ReasonNameConflict, Text: "$0"}, "Node name conflicts with another node at *"),
	row(consulAndNomad, says{Kind: text.Members},
		"<F|f>ound expected number of peers, attempting bootstrap | peers=<servers>",
		"<F|f>ound expected number of peers<, attempting bootstrap:|> <servers>"),

	// Processes.
	row(vault, says{Kind: text.Start, Text: vaultStarts}, "proxy environment"),
	row(vault, says{Kind: text.Start, Text: vaultJoins}, "raft retry join initiated"),
	row(vault, says{Kind: text.Boot}, "creating Raft | config=<node>"),
	row(consulAndNomad, says{Kind: text.Boot},
		"<starting restore|restored|Restored> from snapshot*",
		"detected plugin",
		"bootstrap_expect *"),
	row(consulAndNomad, says{Kind: text.Stop, Reason: text.ReasonLeaving, Text: "$0"}, "server starting leave"),
	row(consulAndNomad, says{Kind: text.Stop, Text: "$0"}, "shutting down server", "<R|r>equesting shutdown"),
	row(every, says{Reason: text.ReasonLogWriteFailed, Text: "$1"},
		"failed to <commit|append to> logs | error=*",
		"Failed to <commit|append to> logs: *"),

	// Vault's seal.
	row(vault, says{Reason: text.ReasonSealed, Text: "is sealed"}, "marked as sealed"),
	row(vault, says{Reason: text.ReasonUnsealed, Text: unsealed}, "vault is unsealed"),
	row(vault, says{Group: uninitialized}, "security barrier not initialized"),

	// Roles and elections.
	row(keyed, says{Kind: text.RoleIs, Role: trace.Follower, Now: true},
		"entering follower state | follower=<node> | leader=<peer> | leader-address=<peer>"),
	row(sentences, says{Kind: text.RoleIs, Role: trace.Follower, Now: true},
		`<node> entering Follower state (Leader: "<peer>")`,
		"<node> entering Follower state"),
	row(every, says{Kind: text.Stands},
		"entering candidate state | node=<node> | term=<term>",
		"<node> entering Candidate state in term <term>",
		"<node> entering Candidate state"),
	row(every, says{Kind: text.RoleIs, Role: trace.Leader, Now: true},
		"entering leader state | leader=<node>",
		"<node> entering Leader state"),
	row(every, says{Reason: text.ReasonTimedOut},
		"heartbeat timeout reached, starting election | last-leader=<peer> | last-leader-addr=<peer>",
		`Heartbeat timeout from "<peer>" reached, starting election`,
		"Heartbeat timeout reached, starting election",
		"Election timeout reached, restarting election"),
	row(preVotes, says{Kind: text.Decided, Pre: true, Won: true}, "pre-vote successful, starting election | term=<term>"),
	row(preVotes, says{Kind: text.Decided, Pre: true}, "pre-vote campaign failed, waiting for election timeout"),
	row(keyed, says{Kind: text.Decided, Won: true}, "election won | term=<term>", "Election won. Tally: *"),
	row(keyed, says{Kind: text.StepsDown, Reason: text.ReasonNoQuorum, Text: "a majority did not answer"},
		"<f|F>ailed to contact quorum of nodes, stepping down"),
	row(keyed, says{Kind: text.HearsTerm},
		"peer has newer term, stopping replication | peer=<peer>",
		"peer <peer> has newer term, stopping replication"),

	// Votes that are denied.
	row(preVotes, says{Kind: text.Votes, Pre: true, Reason: text.ReasonHasLeader, Text: text.Led},
		"rejecting pre-vote request since we have a leader | from=<peer> | leader=<leader>"),
	row(keyed, says{Kind: text.Votes, Reason: text.ReasonHasLeader, Text: text.Led},
		"rejecting vote request since we have a leader | from=<peer> | leader=<leader>",
		"Rejecting vote request from <peer> since we have a leader: <leader>"),
	row(preVotes, says{Kind: text.Votes, Pre: true},
		"rejecting pre-vote request since <text> | candidate=<peer> | from=<peer>"),
	row(keyed, says{Kind: text.Votes},
		"rejecting vote request since <text> | candidate=<peer> | from=<peer>",
		"Rejecting vote request from <peer> since <text>"),

	// Replication. A rejection is all that a log of warnings has of a follower's answer.
	row(keyed, says{Kind: text.PeerUp, Reason: text.ReasonReplicates, Text: "replicates to it"},
		"pipelining replication | peer=<peer>",
		"pipelining replication to peer <peer>",
		"appendEntries rejected, sending older logs | peer=<peer>",
		"AppendEntries to <peer> rejected, sending older logs*"),
	row(keyed, says{Kind: text.Unreachable, Reason: text.ReasonReplyTimeout, Text: "no contact"},
		"failed to contact | server-id=<peer> | time=<ago>",
		"Failed to contact <peer> in <ago>"),
	row(keyed, says{Kind: text.Unreachable},
		"failed to <heartbeat|appendEntries> to | peer=<peer> | error=<why>",
		"failed to make requestVote RPC | target=<peer> | error=<why>"),
	row(sentences, says{Kind: text.Unreachable},
		"Failed to <heartbeat|AppendEntries|make RequestVote RPC> to <peer>: <why>"),

	// Gossip.
	row(consulAndNomad, says{Kind: text.Called},
		"<Adding LAN|Removing LAN|adding|removing> server | server=<server>",
		"<A|a>dding <LAN |>server <server>",
		"<R|r>emoving <LAN |>server <server>"),
	row(consulAndNomad, says{Kind: text.LeaderIs, Group: ofAnyAgent},
		"New leader elected | payload=<peer>",
		"New leader elected: <peer>"),
	row(consulAndNomad, says{Kind: text.PeerUp, Group: ofAnyAgent, Text: "gossip: alive"},
		"EventMemberJoin: <peer> *"),
	row(consulAndNomad, says{Kind: text.PeerDown, Group: ofAnyAgent, Text: "gossip: failed"},
		"EventMemberFailed: <peer> *"),
	row(consulAndNomad,
		says{Kind: text.PeerDown, Reason: text.ReasonShutdown, Group: ofAnyAgent, Text: text.LeftByGossip},
		"EventMemberLeave: <peer> *"),
	row(consulAndNomad,
		says{Kind: text.Unreachable, Reason: text.ReasonNotConnected, Group: ofAnyAgent, Text: "gossip: no acks"},
		"Suspect <peer> has failed, no acks received"),

	// Autopilot.
	row(consulAndNomad, says{Kind: text.Unreachable, Group: ofAnyAgent},
		"<e|E>rror <getting|retrieving> server health from server | server=<peer> | error=<why>",
		`error getting server health from "<peer>": <why>`),
	row("autopilot", says{Group: ofAnyAgent, Text: "autopilot: $0"},
		"Promoting server | address=<peer> | name=<peer>"),
	row("autopilot 0.1", says{Group: ofAnyAgent, Text: "autopilot: $0"},
		"Attempting removal of failed server node | address=<peer> | name=<peer>"),
	row("autopilot", says{Reason: text.ReasonMemberRemoved, Group: ofAnyAgent, Text: text.Removed},
		"removed server | id=<peer>"),
)

// raftStarts reads the line with which raft begins. Now says that this takes a new process, which it does not where
// Vault is initialized or joins.
func (p *parser) raftStarts(members says) {
	initializesVault := bytes.HasPrefix(p.module, []byte("storage")) && string(p.Field("index")) == "1"
	p.State(says{Kind: text.Start, Node: members.Node, Now: !initializesVault})
	p.State(members)
}

// updates reads a change of the configuration, and whom it admits.
func (p *parser) updates(members says) {
	p.State(members)
	admits := says{Kind: text.Admits, Peer: p.Keep(p.Field("server-id")), PeerAddress: p.Keep(p.Field("server-addr"))}
	switch string(p.Field("command")) {
	case "AddNonvoter":
		admits.Role = trace.Learner
		p.State(admits)
	case "AddVoter", "AddStaging":
		p.State(admits)
	}
}

// isRaftStart tells the start of raft from that of Vault's process, which comes earlier.
func isRaftStart(st *says) bool { return st.Kind == text.Start && st.Text == "" }

func isVaultStart(st *says) bool { return st.Kind == text.Start && st.Text != "" }
