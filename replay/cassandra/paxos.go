package cassandra

import (
	"bytes"

	"tabletop/replay/text"
)

// step is a line about a ballot, cut into what happened and with whom. A proposal is printed with its rows, so the line
// may go on below:
//
//	Proposal(140145338038390002:42b48cf2-e571-11f1-4a65-16fb18f2aabb, 1795241003839000:key=0
//	    Row: ck=1 | v1=1) to /127.0.0.2:7012
type step struct {
	what    []byte // all before " to " or " from "
	sent    bool   // to the peer, not from it
	peer    endpoint
	failure []byte // "TIMEOUT"
	ballot  []byte
}

// paxos reads the coordinator's side of Paxos: what it asks of replicas and what they answer. The first version logs answers alone.
//
// The text of a Ballot is what is asked or answered and the ballot's id; behind it that of a commit that goes along, of the replica's
// last commit, or of what is in the way; and behind a colon what the last ballot named changes:
//
//	prepare B                               promise B, committed C: KEY | ROW    refuse to promise B, superseded by C
//	prepare B, commit C: KEY | ROW
//	propose B: KEY | ROW                    accept B                             refuse to accept B, superseded by C
//	refresh B, commit C: KEY | ROW          refreshed                            refuse to refresh, superseded by C
//	                                        committed B: KEY | ROW
func (r *reader) paxos() bool {
	if !prefixed(r.head.file, "Paxos") && !paxosWord(r.msg) {
		return false
	}
	if violations.Read(r, r.msg) {
		return true
	}
	var s step
	if !s.cut(r.whole()) {
		return false
	}
	w := s.what
	switch {
	case s.sent:
		return r.asks(&s)
	case len(s.failure) > 0:
		return r.fails(&s)
	case prefixed(w, "Promise("):
		return r.promise(&s)
	case prefixed(w, "RejectPromise(supersededBy="):
		return r.ballot(&s, "refuse to promise ", lastBallot(w), supersededBy(firstBallot(w)))
	case prefixed(w, "Accept for "):
		return r.ballot(&s, "accept ", firstBallot(w), "")
	case prefixed(w, "RejectProposal(supersededBy="):
		return r.ballot(&s, "refuse to accept ", secondBallot(w), supersededBy(firstBallot(w)))
	case prefixed(w, "Refresh Success"):
		return r.refreshed(&s, "refreshed")
	case prefixed(w, "Refresh SupersededBy("):
		return r.refreshed(&s, "refuse to refresh"+supersededBy(firstBallot(w)))
	case bytes.HasSuffix(w, []byte(") Success")):
		return r.ballot(&s, "committed ", firstBallot(w), change(w, ") Success"))
	}
	return false
}

func supersededBy(ballot []byte) string { return ", superseded by " + string(ballot) }

// paxosWord reports whether a message begins as one of Paxos, for the layouts that do not name the source.
func paxosWord(b []byte) bool {
	for _, w := range [...]string{"Prepare(", "CommitAndPrepare(", "Promise(", "RejectPromise(", "Refresh ", "Proposal(",
		"Accept for ", "RejectProposal(", "Accepted(", "Committed(", "Linearizability violation"} {
		if prefixed(b, w) {
			return true
		}
	}
	return false
}

// asks reads a request.
func (r *reader) asks(s *step) bool {
	switch w := s.what; {
	case prefixed(w, "Prepare("):
		return r.ballot(s, "prepare ", firstBallot(w), "")
	case prefixed(w, "CommitAndPrepare("):
		return r.ballot(s, "prepare ", lastBallot(w), ", commit "+string(firstBallot(w))+change(w, "), "))
	case prefixed(w, "Refresh "):
		return r.ballot(s, "refresh ", lastBallot(w), ", commit "+string(firstBallot(w))+change(w, ") and Confirm "))
	case prefixed(w, "Proposal("), prefixed(w, "Accepted("):
		return r.ballot(s, "propose ", firstBallot(w), change(w, ")"))
	}
	return false
}

// fails reads an answer that did not come, or says no. A time-out means that it did not come in time; it may still
// have been acted upon.
func (r *reader) fails(s *step) bool {
	name := "commit "
	switch w := s.what; {
	case prefixed(w, "Prepare("), prefixed(w, "Promise("):
		name = "prepare "
		s.ballot = firstBallot(w)
	case prefixed(w, "CommitAndPrepare("):
		name = "prepare "
		s.ballot = lastBallot(w)
	case prefixed(w, "Proposal("):
		name = "propose "
		s.ballot = firstBallot(w)
	default:
		s.ballot = firstBallot(w)
	}
	if len(s.ballot) == 0 {
		return false
	}
	st := r.step(s)
	st.Kind = text.Unreachable
	st.Text = name + string(s.ballot) + ": " + clip(s.failure)
	r.State(st)
	return true
}

// promise reads a replica's promise. It may carry the gossip of all nodes that the replica and the coordinator take for
// the electorate; releases 4.1 to 5.0 attach it to nearly every promise, so that alone is no mismatch. It is one if a
// node in it is new to the coordinator, which then prepares again, with a new ballot and without waiting.
func (r *reader) promise(s *step) bool {
	w := s.what
	i := bytes.LastIndex(w, []byte(") for "))
	if i < 0 {
		return false
	}
	committed := ""
	if at := bytes.Index(w, []byte("Committed(")); at >= 0 {
		committed = ", committed " + string(firstBallot(w[at:])) + change(w[at:i], "), true, ", "), false, ")
	}
	if !r.ballot(s, "promise ", firstBallot(w[i:]), committed) {
		return false
	}
	st := r.step(s)
	st.Kind, st.Text = text.Electorate, string(s.ballot)
	st.Yes = electorate(w[:i])
	if len(st.Yes) > 0 {
		r.State(st)
	}
	return true
}

// electorate returns the nodes whose gossip is attached: "{/127.0.0.4:7012=EndpointState: …, /127.0.0.1:7012=…}".
func electorate(w []byte) (nodes []string) {
	const most, mark = 1000, "=EndpointState: "
	for len(nodes) < most {
		i := bytes.Index(w, []byte(mark))
		if i < 0 {
			break
		}
		name := w[:i]
		name = name[bytes.LastIndexAny(name, " {")+1:]
		var e endpoint
		if e.parse(name) {
			nodes = append(nodes, e.id())
		}
		w = w[i+len(mark):]
	}
	return nodes
}

// ballot states a step, in the words of paxos.
func (r *reader) ballot(s *step, what string, ballot []byte, rest string) bool {
	if len(ballot) == 0 {
		return false
	}
	s.ballot = ballot
	st := r.step(s)
	st.Text = what + string(ballot) + rest
	r.State(st)
	if !s.sent && len(r.head.node) == 0 && prefixed(r.head.thread, "MutationStage-") {
		r.named(&s.peer) // its own answer, which has not come over the network: no other line may say whose log this is
	}
	return true
}

// refreshed states an answer that does not name its ballot.
func (r *reader) refreshed(s *step, words string) bool {
	st := r.step(s)
	st.Text = words
	r.State(st)
	return true
}

const (
	rowStart = "    Row: "
	// nothing is the timestamp of a proposal that changes nothing: of a write that was refused, or of a read.
	nothing = "1442880000000000"
)

// change says what a proposal changes, ": KEY | ROW": the partition as it is printed, key=0, and its first row, ck=2 | a=1, or what
// else becomes of it. The proposal ends before the last of some words.
//
//	Proposal(140173891519670002:62d066f2-ff69-11f1-ddc6-1bfa81e4ab51, 1798096351966999:key=plain
//	    Row: ck=2 | a=1, c=cc
//	    Row: ck=4 | b=<tombstone>)
func change(proposal []byte, ends ...string) string {
	_, rest, _ := bytes.Cut(proposal, []byte(", "))
	stamp, rest, ok := bytes.Cut(rest, []byte(":"))
	end := -1
	for _, words := range ends {
		end = max(end, bytes.LastIndex(rest, []byte(words)))
	}
	if !ok || end < 0 {
		return ""
	}
	rest = rest[:end]
	rows := append(bytes.Split(rest, []byte("\n"+rowStart)), nil)
	more := len(rows) - 3
	for i := range rows {
		if n := bytes.Index(rows[i], []byte("\n    Marker ")); n >= 0 { // a part of the partition is deleted
			rows[i], more = rows[i][:n], more+1
		}
	}
	key, first := rows[0], rows[1]
	what := "deletion"
	switch at, cells, _ := bytes.Cut(first, []byte(" | ")); {
	case first == nil && string(stamp) == nothing:
		what = "no change"
	case first == nil:
	case string(at) == "EMPTY", string(at) == "STATIC":
		what = trimmedText(cells)
	case len(bytes.TrimSpace(cells)) == 0:
		what = trimmedText(at) + " | a row"
	default:
		what = trimmedText(at) + " | " + trimmedText(cells)
	}
	if first != nil && more > 0 {
		what += " and more"
	}
	return ": " + trimmedText(key) + " | " + what
}

func trimmedText(b []byte) string { return clip(bytes.TrimSpace(b)) }

// step returns a statement of a step. Index orders ballots: it is the time in the ballot, in 100 ns since 1582.
func (r *reader) step(s *step) text.Statement {
	st := says{Kind: text.Ballot, Length: -1}
	st.Peer, st.PeerAddress, st.Index = s.peer.id(), s.peer.address(), ballotTime(s.ballot)
	return st
}

// whole returns the message with the lines that follow, but for a line that has no end: that of its address may be missing.
func (r *reader) whole() []byte {
	m := r.head.message
	if r.scan.Cut() {
		return nil
	}
	if _, _, _, ok := tail(m); ok {
		return m[:min(len(m), text.MaxBody)]
	}
	body := r.body()
	body = body[:bytes.LastIndexByte(body, '\n')+1]
	return append(append(m[:len(m):len(m)], '\n'), body...)[:min(len(m)+1+len(body), text.MaxBody)]
}

// cut finds the first line that ends with a peer, and what stands before it.
func (s *step) cut(b []byte) bool {
	for at := 0; at < len(b); {
		end := len(b)
		if n := bytes.IndexByte(b[at:], '\n'); n >= 0 {
			end = at + n
		}
		line := bytes.TrimSuffix(b[at:end], []byte("\r"))
		if peer, before, sent, ok := tail(line); ok {
			s.peer, s.sent = peer, sent
			s.what = b[:at+before]
			s.reason()
			return true
		}
		at = end + 1
	}
	return false
}

// tail cuts " to /127.0.0.2:7012" or " from …" from the end of a line. A line within a value may end so too, but for the bracket.
func tail(line []byte) (peer endpoint, before int, sent, ok bool) {
	i := bytes.LastIndexByte(line, ' ')
	if i < 0 || !peer.parse(line[i+1:]) {
		return peer, 0, false, false
	}
	switch {
	case bytes.HasSuffix(line[:i], []byte(") to")):
		return peer, i - len(" to"), true, true
	case bytes.HasSuffix(line[:i], []byte(" from")):
		return peer, i - len(" from"), false, true
	}
	return peer, 0, false, false
}

// reason cuts " TIMEOUT failure" or, of a commit, " TIMEOUT" from the end.
func (s *step) reason() {
	w := bytes.TrimSuffix(s.what, []byte(" failure"))
	i := bytes.LastIndexByte(w, ' ')
	if i < 1 || w[i-1] != ')' || i+1 == len(w) {
		return
	}
	for _, c := range w[i+1:] {
		if c != '_' && (c < 'A' || c > 'Z') {
			return
		}
	}
	s.failure, s.what = w[i+1:], w[:i]
}

// paxosMessages are the rest of Paxos: the first version, repairs, contention, and what a test drops.
var paxosMessages = syntax.Table(
	row(known, says{Kind: text.Electorate, Text: "$0"}, "<Remote|Local> electorate <peer> could not be found in Gossip"),
	row(known, says{Text: "v1 promise"}, "Prepare response PrepareResponse(true, *").Then((*reader).firstPromise),
	row(known, says{Text: "v1 refuse to promise"}, "Prepare response PrepareResponse(false, *").Then((*reader).firstPromise),
	row(known, says{Kind: text.Ballot, Text: "v1 accept"}, "Propose response true from <peer>"),
	row(known, says{Kind: text.Ballot, Text: "v1 refuse to accept"}, "Propose response false from <peer>"),
	row(known, says{Kind: text.Unreachable}, "Received paxos propose/prepare failure response from <peer> reason <text>"),
	row(known, says{Kind: text.Discards, Text: "prepare"}, "Dropping <PAXOS2_|PAXOS_|>PREPARE_REQ from <n> to <n>").Then((*reader).discards),
	row(known, says{Kind: text.Discards, Text: "propose"}, "Dropping <PAXOS2_|PAXOS_|>PROPOSE_REQ from <n> to <n>").Then((*reader).discards),
	row(known, says{Kind: text.Discards, Text: "commit"}, "Dropping <PAXOS2_|PAXOS_|>COMMIT_REQ from <n> to <n>").Then((*reader).discards),
	row(known, says{Text: "$0"}, "Dropping * from <n> to <n>", "Updating lower bound from * to *", "Failed to apply * locally*",
		"Receiving Paxos operation(s) for token(s) neither owned nor pending. Example: from <peer> for *",
		"Completing uncommitted paxos instances for *", "Completed <n> uncommitted paxos instances*", "Failing paxos cleanup session *",
		"PaxosRepair of * <completing *|submitting empty proposal|found incomplete promise or proposal; *>", "Tracing contended paxos *"),
)

// violations are the one message of the second version that is no step.
var violations = syntax.Table(row(known, says{Text: "$0"}, "Linearizability violation*"))

// firstPromise reads an answer to the first version of Paxos, which does not name its ballot.
func (r *reader) firstPromise(st says) {
	if s := new(step); s.cut(r.whole()) && !s.sent {
		r.refreshed(s, st.Text)
	}
}

// discards reads what a test in one JVM keeps from a node. The test writes it where the request would have been read.
func (r *reader) discards(st says) {
	st.Node, st.Peer = nodeID(append([]byte("node"), r.Values[2]...)), nodeID(append([]byte("node"), r.Values[1]...))
	r.sink.State(r.placed(st))
}

func prefixed(b []byte, s string) bool { return len(b) >= len(s) && string(b[:len(s)]) == s }
