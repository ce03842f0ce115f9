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

// syntax has the holes of etcd's patterns.
var syntax = message.Syntax[*parser]{Holes: map[string]hole{
	"node": {Span: idSpan, Set: func(p *parser, st *says, b []byte) {
		if string(b) != "0" { // etcdctl's, which is no member
			st.Node = p.Keep(b)
		}
	}},
	"peer":  {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Peer = cmp.Or(p.Keep(b), st.Peer) }, Gives: message.Peer},
	"yes":   {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.Yes = []string{p.Keep(b)} }},
	"no":    {Span: idSpan, Set: func(p *parser, st *says, b []byte) { st.No = []string{p.Keep(b)} }},
	"pre":   {Span: message.Optional("Pre"), Set: func(_ *parser, st *says, b []byte) { st.Pre = len(b) > 0 }},
	"type":  {Span: func(b []byte) int { return bytes.IndexByte(b, ' ') }, Set: func(p *parser, st *says, b []byte) { st.Text = p.Keep(b) }},
	"log":   {Set: (*parser).ahead},
	"lease": {Set: (*parser).lease},
	// interval is between two heartbeats, and drift is a clock's difference in either direction.
	"interval": {Set: func(_ *parser, st *says, b []byte) { st.Index = uint64(max(0, stamp.Duration(b))) }},
	"drift":    {Set: func(_ *parser, st *says, b []byte) { st.Length = stamp.Duration(bytes.TrimPrefix(b, []byte{'-'})) }},
}}

// idSpan is that of a member's id: one to sixteen hexadecimal digits, without leading zeros as etcd prints it.
func idSpan(b []byte) int {
	n := 0
	for n < len(b) && n <= 16 && (b[n]-'0' <= 9 || b[n]-'a' <= 'f'-'a') {
		n++
	}
	if n == 0 || n > 16 {
		return -1
	}
	return n
}
