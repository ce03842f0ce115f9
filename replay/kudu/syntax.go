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

// known are the releases in whose source the messages were found, unless a row says otherwise.
const known = "1.17–1.18"

// syntax has the holes of Kudu's patterns.
var syntax = message.Syntax[*parser]{NoLength: -1, Holes: map[string]hole{
	"node":  {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Node = p.intern(b) }},
	"group": {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Group = p.intern(b) }},
	"peer":  {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Peer = p.intern(b) }, Gives: message.Peer},
	"id":    {Span: idSpan},
	"pre":   {Span: message.Optional("pre-"), Set: func(_ *parser, st *says, b []byte) { st.Pre = len(b) > 0 }},
	// address is host:port, and at is the same in parentheses behind a blank, or nothing.
	"address": {Span: addressSpan, Set: func(p *parser, st *says, b []byte) { st.PeerAddress = p.intern(bytes.TrimRight(b, ":")) }, Gives: message.Peer},
	"at":      {Span: atSpan, Set: func(p *parser, st *says, b []byte) { st.PeerAddress = p.intern(bytes.Trim(b, " ()")) }},
	"why":     {Set: (*parser).why, Gives: message.Why},
	"asked":   {Set: (*parser).asked},
	"voters":  {Set: (*parser).voters},
}}

// anywhere returns what reads the messages of a table.
func anywhere(t *table) func(*parser, cursor) {
	return func(p *parser, m cursor) { t.Read(p, m.b) }
}

// ofReplica returns what reads the messages of a table behind "T tablet P uuid".
func ofReplica(t *table) func(*parser, cursor) {
	return func(p *parser, m cursor) { _ = p.who(&m) && t.Read(p, m.b) }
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

// why makes the reason of a failed call out of its status, with how long was waited.
func (p *parser) why(st *says, status []byte) {
	status = bytes.TrimLeft(status, ".: ")
	switch timedOut := bytes.HasPrefix(status, []byte("Timed out: ")); {
	case timedOut && message.Contains(status, "received 0 of 4 requested bytes"):
		st.Text = text.Unanswered
	case timedOut:
		_, rest, _ := bytes.Cut(status, []byte("timed out after "))
		waited, state, _ := bytes.Cut(rest, []byte{' '})
		if st.Text, st.Length = "timed out", stamp.Duration(bytes.TrimRight(waited, ".,")); bytes.HasPrefix(state, []byte("(SENT")) {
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

// rest returns the value of a hole that reaches to the end of the message.
func (p *parser) rest(hole int) cursor { return cursor{p.Values[hole], p.Open} }

// cutShort counts a line that the reporter, or the end of the file, has cut.
func (p *parser) cutShort(says) { p.cut = true }
