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

// known are the releases in whose source or logs the messages were found, unless a row says otherwise.
const known = "4.1–5.0"

// syntax has the holes of Cassandra's patterns. <peer> and <other> are endpoints, and <self> is that of the node that writes.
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
	"ms":      {Valid: isDecimal, Gives: message.Length, Set: func(_ *reader, st *says, b []byte) { st.Length = duration(b, "ms") }},
	"ns":      {Valid: isNumber, Gives: message.Length, Set: func(_ *reader, st *says, b []byte) { st.Length = duration(b, "ns") }},
	// count is of how many requests a line reports, and within is in how many milliseconds.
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

// duration reads a number of some unit as microseconds. What is out of range is -1, not stated.
func duration(number []byte, unit string) int64 { return stamp.Duration([]byte(string(number) + unit)) }

// count reads a number, 0 for one that no counter reaches between two reports.
func count(b []byte) int64 {
	n, err := strconv.ParseInt(string(b), 10, 32)
	if err != nil {
		return 0
	}
	return n
}
