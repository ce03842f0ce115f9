package cassandra

import (
	"bytes"
	"cmp"
	"strconv"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

type (
	says = text.Statement
	hole = message.Hole[*reader]
)

var row = message.NewRow[*reader]

// known is the range of Cassandra releases in whose source code or logs we found a message. Most rows of the message
// tables use it.
const known = "4.1–5.0"

// syntax defines the placeholders that Cassandra's message patterns may use. <self>, <peer> and <other> match the
// addresses of the logging node, of its peer, and of any other node.
var syntax = message.Syntax[*reader]{NoLength: -1, Holes: map[string]hole{
	"peer": {Valid: isEndpoint, Gives: message.Peer, Set: func(_ *reader, st *says, b []byte) {
		e := endpointOf(b)
		st.Peer, st.PeerAddress = e.id(), e.address()
	}},
	"self": {Valid: isEndpoint, Set: func(r *reader, st *says, b []byte) {
		e := endpointOf(b)
		st.Node, st.Text = cmp.Or(nodeID(r.head.node), e.id()), e.address()
	}},
	"other":   {Valid: isEndpoint},
	"n":       {Valid: isNumber},
	"decimal": {Valid: isDecimal},
	"ms": {Valid: isDecimal, Gives: message.Length, Set: func(_ *reader, st *says, b []byte) {
		st.Length = duration(b, "ms")
	}},
	"ns": {Valid: isNumber, Gives: message.Length, Set: func(_ *reader, st *says, b []byte) {
		st.Length = duration(b, "ns")
	}},
	// <count> matches the number of requests that a line reports. <within> and <seconds> match the period that the line
	// covers, in milliseconds and in seconds.
	"count":   {Valid: isNumber, Set: func(_ *reader, st *says, b []byte) { st.Count += count(b) }},
	"within":  {Valid: isNumber, Set: func(_ *reader, st *says, b []byte) { st.Index = uint64(1000 * count(b)) }},
	"seconds": {Valid: isNumber, Set: func(_ *reader, st *says, b []byte) { st.Index = 1e6 * uint64(count(b)) }},
}}

func isEndpoint(b []byte) bool { return bytes.IndexByte(b, ' ') < 0 && new(endpoint).parse(b) }
func isNumber(b []byte) bool   { return len(b) > 0 && len(bytes.Trim(b, "0123456789")) == 0 }
func isDecimal(b []byte) bool  { return len(b) > 0 && len(bytes.Trim(b, "0123456789.")) == 0 }

func endpointOf(b []byte) (e endpoint) {
	e.parse(b)
	return e
}

// duration converts a number in the given unit, such as "ms", to microseconds. It returns -1, which means "unknown", if
// the number is out of range.
func duration(number []byte, unit string) int64 { return stamp.Duration([]byte(string(number) + unit)) }

// count parses a decimal number. It returns 0 if the number does not fit into 32 bits, because no real count is that
// large.
func count(b []byte) int64 {
	n, err := strconv.ParseInt(string(b), 10, 32)
	if err != nil {
		return 0
	}
	return n
}
