package etcd

import (
	"bytes"
	"math"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// raft states what a line of the raft library says, and reports whether it is one.
func (p *parser) raft(said []byte) bool {
	n := idSpan(said)
	if n < 0 || n == len(said) || said[n] != ' ' {
		return raftMessages.Read(p, said)
	}
	p.node, p.state, said = p.Keep(said[:n]), nil, said[n+1:]
	if len(said) > 0 && said[0] == '[' { // its own log or term: "term: 4", "term 4", "logterm: 3, index: 66, vote: 0", "quorum:2"
		p.state, said, _ = bytes.Cut(said[1:], []byte("] "))
	}
	known := memberMessages.Read(p, said)
	p.node = ""
	return known
}

// raftMessages are those of raft.go, node.go and log.go that do not begin with a member's id.
var raftMessages = syntax.Table(
	row("3.1+", says{Kind: text.TermIs, Reason: text.ReasonFromDisk, Text: "newRaft"}, "newRaft <node> [peers: [*], term: <term>, *").Then((*parser).newRaft),
	row("3.1+", says{Kind: text.LeaderIs}, "raft.node: <node> elected leader <peer> at term <term>", "raft.node: <node> lost leader <no> at term <term>",
		"raft.node: <node> changed leader from <no> to <peer> at term <term>"),
	row("3.1+", says{Text: "$0"}, "found conflict at index *"),
)

const lowerTerm = " message with lower term from <peer> [term: <term>]*"

// memberMessages are what stands behind the id and its brackets. One that ends in a number must end there: what goes on may be a line
// that was cut short, with another one written behind it.
var memberMessages = syntax.Table(
	row("3.1+", says{Kind: text.RoleIs, Role: trace.Follower, Now: true}, "became follower at term <term>"),
	row("3.1+", says{Kind: text.RoleIs, Role: trace.Learner, Now: true}, "became learner at term <term>"),
	row("3.1+", says{Kind: text.RoleIs, Role: trace.Leader, Now: true}, "became leader at term <term>"),
	row("3.1+", says{Kind: text.RoleIs, Role: trace.Candidate, Now: true}, "became candidate at term <term>").Then((*parser).campaigns),
	row("3.1+", says{Kind: text.RoleIs, Role: trace.PreCandidate, Now: true}, "became pre-candidate at term <term>").Then((*parser).campaigns),
	row("3.1+", says{Kind: text.AsksVotes}, "sent Msg<pre>Vote request to <yes> at term <term>").Then((*parser).ofCampaign),
	row("3.1+", says{Kind: text.HearsVote, Won: true}, "received Msg<pre>VoteResp from <peer> at term <term>").Then((*parser).ofCampaign),
	row("3.1+", says{Kind: text.HearsVote}, "received Msg<pre>VoteResp rejection from <peer> at term <term>").Then((*parser).ofCampaign),
	row("3.1+", says{Kind: text.Tally, Text: "$0"}, "has received <n> Msg<pre>VoteResp votes and <n> vote rejections"),
	row("3.1+", says{Kind: text.Votes, Won: true}, "cast Msg<pre>Vote for <peer> [<log>] at term <term>").Then((*parser).votes),
	row("3.1+", says{Kind: text.Votes}, "rejected Msg<pre>Vote from <peer> [<log>] at term <term>").Then((*parser).votes),
	row("3.1+", says{Kind: text.Votes}, "ignored Msg<pre>Vote from <peer> [<log>] at term <index>: <lease>"), // no answer is sent
	row("3.1+", says{Kind: text.StepsDown, Reason: text.ReasonNoQuorum, Text: "quorum is not active"}, "stepped down to follower since quorum is not active"),
	row("3.1+", says{Kind: text.HearsTerm}, "received a <type> message with higher term from <peer> [term: <term>]*").Then((*parser).otherTerm),
	row("3.1+", says{Kind: text.Note}, "ignored a <type>"+lowerTerm).Then((*parser).otherTerm),
	row("3.4+", says{Kind: text.Members}, "switched to configuration voters=*").Then((*parser).members),
	row("3.1+", says{Kind: text.Late, Length: -1, Text: "a tick missed to fire"}, "A tick missed to fire.*"),
	row("3.1+", says{Kind: text.Unreachable, Reason: text.ReasonNotConnected, Text: "raft: message not sent"}, "failed to send message to <peer> *"),
	row("3.1+", says{Text: "$0"}, "<sends|sent> MsgTimeoutNow to <peer> *", "no leader at term <term>; *", "restored snapshot [*"),
	row("3.1+", says{Kind: text.Urged, Text: "$0"}, "received MsgTimeoutNow from <peer>*").Then((*parser).inOwnTerm),
	row("3.1+", says{Text: "$0"}, "<starts to transfer|abort previous transferring> leadership to <peer>*").Then((*parser).handsOver),
)

// newRaft has no peers in a member that joins or starts for the first time.
func (p *parser) newRaft(st says) {
	if st.Term > 0 {
		p.State(st)
	}
	if voters := p.keepAll(ids(p.Values[2])); len(voters) > 0 {
		p.State(says{Kind: text.Members, Node: st.Node, Yes: voters})
	}
}

func (p *parser) campaigns(st says) {
	p.State(st)
	p.ofCampaign(says{Kind: text.Stands, Term: st.Term, Pre: st.Role == trace.PreCandidate})
}

// ofCampaign gives a pre-election the term that is stood for: the one behind the candidate's own.
func (p *parser) ofCampaign(st says) {
	if st.Pre && st.Term < math.MaxUint64 {
		st.Term++
	}
	p.State(st)
}

func (p *parser) votes(st says) {
	if st.Pre {
		st.Index = st.Term
	}
	if st.Pre && !st.Won {
		st.Term = 0
		p.State(st)
		return
	}
	p.ofCampaign(st)
}

// ownTerm returns the term in the brackets behind the node, 0 if they have none.
func (p *parser) ownTerm() uint64 {
	return message.Number(bytes.TrimLeft(bytes.TrimPrefix(p.state, []byte("term")), ": "))
}

func (p *parser) inOwnTerm(st says) {
	st.Term = p.ownTerm()
	p.State(st)
}

// handsOver states also that the node leads: no other does that.
func (p *parser) handsOver(st says) {
	p.inOwnTerm(says{Kind: text.RoleIs, Role: trace.Leader})
	p.inOwnTerm(st)
}

// otherTerm tells by a message's type what it was. What a node ignores is a call of somebody who is behind, a leader or a candidate, or an
// answer to what it sent in an earlier term: a leader that was stopped finds hundreds of MsgHeartbeatResp when it wakes.
func (p *parser) otherTerm(st says) {
	switch answer := strings.HasSuffix(st.Text, "Resp"); {
	case st.Kind == text.HearsTerm && answer:
		st.Reason = text.ReasonAnswer
	case st.Kind == text.HearsTerm:
	case answer:
		st.Kind = text.AckLate
	case st.Text == "MsgVote":
		st.Kind = text.Votes
	case st.Text == "MsgApp", st.Text == "MsgHeartbeat", st.Text == "MsgSnap":
		st.Kind = text.RefusesOld
	}
	st.Index = p.ownTerm()
	p.State(st)
}

// ahead compares a candidate's log with the voter's.
func (p *parser) ahead(st *says, theirs []byte) {
	ownTerm, own := logEnd(p.state)
	if term, index := logEnd(theirs); term > 0 && term == ownTerm && own > index {
		st.Ahead = uint8(min(own-index, math.MaxUint8))
	}
}

// logEnd reads "logterm: 3, index: 66", and returns zeros for anything else.
func logEnd(b []byte) (term, index uint64) {
	first, rest, _ := bytes.Cut(bytes.TrimPrefix(b, []byte("logterm: ")), []byte(", index: "))
	second, _, _ := bytes.Cut(rest, []byte{','})
	return message.Number(first), message.Number(second)
}

// lease reads "lease is not expired (remaining ticks: 1)".
func (p *parser) lease(st *says, why []byte) {
	if st.Text = p.Keep(why); strings.HasPrefix(st.Text, "lease ") {
		_, left, _ := strings.Cut(st.Text, "remaining ticks: ")
		ticks, _ := strconv.ParseInt(strings.TrimSuffix(left, ")"), 10, 32) // 0 where the line has none
		st.Reason, st.Ticks = text.ReasonLease, int32(ticks)
	}
}

// members reads "(1 2)&&(1 3) learners=(4) learners_next=(5) autoleave". In a joint configuration the voters of both halves count.
func (p *parser) members(st says) {
	whole := p.Values[1][:bytes.LastIndexByte(p.Values[1], ')')+1]
	first, rest, _ := bytes.Cut(whole, []byte(" learners"))
	voters, others := ids(first), ids(rest)
	hexadecimal([]byte(p.node), voters, others)
	if st.Yes, st.No = p.keepAll(voters), p.keepAll(others); len(voters) > 0 {
		p.State(st)
	}
}

// ids returns the numbers in a list, each once.
func ids(list []byte) (all [][]byte) {
	for word := range bytes.FieldsFuncSeq(list, func(c rune) bool { return strings.ContainsRune(" ,&()=", c) }) {
		if len(all) < maxMembers && len(bytes.Trim(word, "0123456789abcdef")) == 0 && !slices.ContainsFunc(all, func(id []byte) bool { return bytes.Equal(id, word) }) {
			all = append(all, word)
		}
	}
	return all
}

func (p *parser) keepAll(ids [][]byte) (all []string) {
	for _, id := range ids {
		all = append(all, p.Keep(id))
	}
	return all
}

// maxMembers is how many members of a group are kept. etcd itself advises against more than seven.
const maxMembers = 100

// hexadecimal rewrites ids in base 16. raft prints a configuration's ids in base 10 up to v3.6 and in base 16 from v3.7
// on, and everything else in base 16. Which one it is shows in a letter, in more digits than 16 bytes have, or in own,
// the id of the node that writes. Where nothing shows, small numbers are the same in both.
func hexadecimal(own []byte, sets ...[][]byte) {
	base10 := false
	self, err := strconv.ParseUint(string(own), 16, 64)
	for _, set := range sets {
		for _, id := range set {
			if bytes.Equal(id, own) || stamp.Digits(id) < 0 && len(id) <= 16 {
				return
			}
			n, bad := strconv.ParseUint(string(id), 10, 64)
			base10 = base10 || bad == nil && (len(id) > 16 || err == nil && n == self)
		}
	}
	if !base10 {
		return
	}
	for _, set := range sets {
		for i, id := range set {
			if n, err := strconv.ParseUint(string(id), 10, 64); err == nil {
				set[i] = strconv.AppendUint(nil, n, 16)
			}
		}
	}
}
