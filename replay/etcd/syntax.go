package etcd

import (
	"bytes"
	"cmp"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

type (
	says = text.Statement
	hole = message.Hole[*parser]
)

var row = message.NewRow[*parser]

// syntax defines the placeholders, such as <peer>, that etcd's message patterns may use.
var syntax = message.Syntax[*parser]{Holes: map[string]hole{
	"node": {Span: idSpan, Set: func(p *parser, st *says, b []byte) {
		if string(b) != "0" { // The tool etcdctl logs with the ID 0, and is not a member.
			st.Node = p.Keep(b)
		}
	}},
	"peer": {Span: idSpan, Gives: message.Peer, Set: func(p *parser, st *says, b []byte) {
		st.Peer = cmp.Or(p.Keep(b), st.Peer)
	}},
	"yes": {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Yes = []string{p.Keep(b)} }},
	"no":  {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.No = []string{p.Keep(b)} }},
	"pre": {Span: message.Optional("Pre"), Set: func(_ *parser, st *says, b []byte) { st.Pre = len(b) > 0 }},
	"type": {
		Span: func(b []byte) int { return bytes.IndexByte(b, ' ') },
		Set:  func(p *parser, st *says, b []byte) { st.Text = p.Keep(b) },
	},
	"log":   {Set: (*parser).ahead},
	"lease": {Set: (*parser).lease},
	// <interval> matches the heartbeat interval.
	"interval": {Set: func(_ *parser, st *says, b []byte) { st.Index = uint64(max(0, stamp.Duration(b))) }},
	// <drift> matches the difference between two clocks, and drops its sign.
	"drift": {Set: func(_ *parser, st *says, b []byte) { st.Length = stamp.Duration(bytes.TrimPrefix(b, []byte{'-'})) }},
}}

func isLowerHex(c byte) bool { return c-'0' <= 9 || c-'a' <= 'f'-'a' }

// idSpan returns the length of the member ID at the start of b, or -1 if there is none. An ID has one to sixteen
// hexadecimal digits, because etcd omits leading zeros.
func idSpan(b []byte) int {
	n := 0
	for n < len(b) && n <= 16 && isLowerHex(b[n]) {
		n++
	}
	if n == 0 || n > 16 {
		return -1
	}
	return n
}
