package kudu

import (
	"bytes"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// consensusQueue reads consensus_queue.cc, the leader's view of its peers.
func (p *parser) consensusQueue(m cursor) {
	if p.who(&m) && (m.lit(" [LEADER]: ") || m.lit(" [NON_LEADER]: ")) && len(m.b) > 0 && !queueMessages.Read(p, m.b) && !queueMessages.Begins(m.b[0]) {
		p.dull(m, 1)
	}
}

const tracked = `: Peer: permanent_uuid: "<peer>"*host: "*" port: <n>*`

// The role of a replica that does not lead is told elsewhere: as a learner it prints NON_LEADER too.
var queueMessages = syntax.Table(
	row(known, says{Kind: text.RoleIs, Role: trace.Leader}, "Queue going to LEADER mode.*Current term: <term>*").Then((*parser).queue),
	row(known, says{}, "Queue going to NON_LEADER mode.*").Then((*parser).queue),
	row(known, says{Kind: text.PeerSilent}, "Leader has been unable to successfully communicate with peer <peer>* (<length>*",
		"Leader has been unable to successfully communicate with peer <peer>*"),
	row(known, says{Reason: text.ReasonPeerAnswers, Text: "connected to new peer"},
		"Connected to new peer"+tracked).Then((*parser).tracked),
	row(known, says{Reason: text.ReasonPeerAnswers, Text: "peer's log does not match"},
		"Got LMP mismatch error from peer"+tracked).Then((*parser).tracked),
	row(known, says{Kind: text.HearsTerm}, "Peer responded invalid term"+tracked).Then((*parser).tracked),
	row(known, says{Text: "peer needs a copy of the tablet"}, "Peer needs tablet copy"+tracked).Then((*parser).tracked),
	row(known, says{}, "Peer <responded invalid term|needs tablet copy>: *").Skip(),
	row(known, says{Reason: text.ReasonPeerReplicaFailed, Text: "peer has failed"},
		"The tablet replica hosted on peer <peer> has failed*"),
	row(known, says{Reason: text.ReasonLogCollected, Text: "peer$2"}, "The logs necessary to catch up peer <peer>*"),
	row(known, says{Text: "peer$2"}, "<Peer|The tablet replica hosted on peer> <peer>*"),
)

func (p *parser) queue(st says) {
	if st.Kind == text.RoleIs {
		p.State(st)
	}
	if m := p.rest(0); m.skip("active raft config: ") {
		p.members(m, false)
	}
}

func (p *parser) tracked(st says) {
	st.PeerAddress = p.intern(slices.Concat(p.Values[3], []byte{':'}, p.Values[4]))
	p.State(st)
}

// consensusPeers reads consensus_peers.cc.
func (p *parser) consensusPeers(m cursor) {
	p.who(&m)
	peerMessages.Read(p, m.b)
}

const unsent = " -> Peer <peer><at>: Couldn't send request to peer "

var peerMessages = syntax.Table(
	row(known, says{Kind: text.Unreachable}, "Error getting permanent uuid from config peer <address><why>"),
	// The error code is that of the last answer, and stays when no more come.
	row(known, says{Kind: text.Unreachable}, unsent+"*Error code: *. Status: <Network error|Timed out>: *").Then(func(p *parser, st says) {
		_, status, _ := bytes.Cut(p.Values[0], []byte(". Status: "))
		p.why(&st, status)
		p.State(st)
	}),
	row(known, says{Kind: text.Unreachable, Reason: text.ReasonReplicaAbsent, Text: "error: TABLET_NOT_$4"},
		unsent+"*Error code: TABLET_NOT_<id>*"),
	row(known, says{Kind: text.Unreachable, Reason: text.ReasonReplicaAbsent, Text: "error: WRONG_SERVER_UUID"},
		unsent+"*Error code: WRONG_SERVER_UUID*"),
	row(known, says{Kind: text.Unreachable, Text: "error: $4"}, unsent+"*Error code: <id>*"),
	row(known, says{Kind: text.Unreachable}, unsent+"*Status: <why>", unsent+"<id><why>"),
	row(known, says{Text: "unable to start tablet copy on peer: $3"}, " -> Peer <peer>*: <u|U>nable to start Tablet Copy on peer: *"),
)

// roundMessages are those of pending_rounds.cc: operations that a leader accepted and that another leader's log replaces.
var roundMessages = syntax.Table(row(known, says{Text: "aborts uncommitted $1"}, ": Aborting <uncommitted|op> *"))
