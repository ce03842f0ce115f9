package kudu

import (
	"bytes"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

type (
	says  = text.Statement
	hole  = message.Hole[*parser]
	table = message.Table[*parser]
)

var row = message.NewRow[*parser]

// The constant known is the range of Kudu releases whose source code we checked. A row of a message table uses it to
// say that its message exists in those releases.
const known = "1.17–1.18"

// syntax defines the placeholders, such as <peer>, that Kudu's message patterns may use.
var syntax = message.Syntax[*parser]{NoLength: -1, Holes: map[string]hole{
	"node":  {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Node = p.intern(b) }},
	"group": {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Group = p.intern(b) }},
	"peer":  {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Peer = p.intern(b) }, Gives: message.Peer},
	"id":    {Span: idSpan},
	"pre":   {Span: message.Optional("pre-"), Set: func(_ *parser, st *says, b []byte) { st.Pre = len(b) > 0 }},
	// <address> matches the peer's host:port.
	"address": {Span: addressSpan, Gives: message.Peer, Set: func(p *parser, st *says, b []byte) {
		st.PeerAddress = p.intern(bytes.TrimRight(b, ":"))
	}},
	// The placeholder <at> matches an optional address in parentheses, " (host:port)".
	"at": {Span: atSpan, Set: func(p *parser, st *says, b []byte) {
		st.PeerAddress = p.intern(bytes.Trim(b, " ()"))
	}},
	"why":    {Set: (*parser).why, Gives: message.Why},
	"asked":  {Set: (*parser).asked},
	"voters": {Set: (*parser).voters},
}}

// anywhere returns a handler that matches a whole message against the given table of patterns. Unlike the function
// ofReplica, it does not expect the message to begin with "T tablet P uuid".
func anywhere(t *table) func(*parser, cursor) {
	return func(p *parser, m cursor) { t.Read(p, m.b) }
}

// ofReplica returns a handler for messages that begin with a replica's prefix, "T tablet P uuid". The handler parses
// the prefix, and matches the rest against the given table of patterns.
func ofReplica(t *table) func(*parser, cursor) {
	return func(p *parser, m cursor) {
		hasPrefix := p.who(&m)
		if hasPrefix {
			t.Read(p, m.b)
		}
	}
}

func idSpan(b []byte) int {
	if id, ok := (&cursor{b: b}).id(); ok {
		return len(id)
	}
	return -1
}

func addressSpan(b []byte) int {
	n := 0
	for n < len(b) && b[n] > ' ' && b[n] != ',' {
		n++
	}
	if bytes.IndexByte(bytes.TrimRight(b[:n], ":"), ':') <= 0 {
		return -1
	}
	return n
}

func atSpan(b []byte) int {
	if !bytes.HasPrefix(b, []byte(" (")) {
		return 0
	}
	return bytes.IndexByte(b, ')') + 1
}

// why records in st why an RPC failed, given Kudu's status text. For a timeout it also records how long the caller
// waited:
//
//	Timed out: RequestConsensusVote RPC to 127.0.0.12:7051 timed out after 2.227s (SENT)
func (p *parser) why(st *says, status []byte) {
	status = bytes.TrimLeft(status, ".: ")
	switch timedOut := bytes.HasPrefix(status, []byte("Timed out: ")); {
	case timedOut && message.Contains(status, "received 0 of 4 requested bytes"):
		st.Text = text.Unanswered
	case timedOut:
		_, rest, _ := bytes.Cut(status, []byte("timed out after "))
		waited, state, _ := bytes.Cut(rest, []byte{' '})
		st.Text, st.Length = "timed out", stamp.Duration(bytes.TrimRight(waited, ".,"))
		if bytes.HasPrefix(state, []byte("(SENT")) {
			st.Text = text.Unreplied
		} else if bytes.HasPrefix(state, []byte("(ON_OUTBOUND_QUEUE")) {
			st.Text = text.Unconnected
		}
	case message.Contains(status, "Connection refused"):
		st.Text = text.Refused
	default:
		status, _, _ = bytes.Cut(status, []byte(". This is attempt "))
		st.Text = p.Keep(text.WithoutMiddle(status, maxText))
		if message.Contains(status, "dropped due to backpressure") || message.Contains(status, "memory limit exceeded") {
			st.Reason = text.ReasonRefusesCalls
		} else if bytes.HasPrefix(status, []byte("Remote error: ")) && st.Reason == text.NoReason {
			st.Reason = text.ReasonRemoteError
		}
	}
}

// rest returns a cursor for parsing the end of the current message further. The argument is the index of the
// placeholder that matched this text, which must extend to the end of the message.
func (p *parser) rest(hole int) cursor { return cursor{p.Values[hole], p.Open} }

// cutShort marks the current line as truncated, either by the person who pasted it or by the end of the file.
func (p *parser) cutShort(says) { p.cut = true }
