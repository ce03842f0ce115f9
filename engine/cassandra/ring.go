package cassandra

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// key is a partition key of CQL type int.
type key int32

// mostKey bounds keys, since each one in use has cells on every node. It is below 128, so the sign of Java's bytes plays no part.
const mostKey = 99

func (k key) String() string { return strconv.Itoa(int(k)) }

// token is Murmur3Partitioner's: the first half of MurmurHash3 x64 128 over the key's four big-endian bytes.
func (k key) token() int64 {
	const length = 4
	mix := func(h uint64) uint64 {
		h = (h ^ h>>33) * 0xff51afd7ed558ccd
		h = (h ^ h>>33) * 0xc4ceb9fe1a85ec53
		return h ^ h>>33
	}
	tail := uint64(bits.ReverseBytes32(uint32(k)))
	h1 := (bits.RotateLeft64(tail*0x87c37b91114253d5, 31)*0x4cf5ad432745937f ^ length) + length
	return int64(mix(h1) + mix(h1+length))
}

// EvenToken returns the token of the i-th of n nodes, counted from 0, as Cassandra's in-JVM tests spread them.
func EvenToken(i, n int) int64 { return math.MinInt64 + 1 + int64(i+1)*2*(math.MaxInt64/int64(n)) }

func sortByToken(ids []trace.NodeID, members []Member) {
	slices.SortFunc(ids, func(a, b trace.NodeID) int { return cmp.Compare(members[a-1].Token, members[b-1].Token) })
}

// ring is one node's token metadata: the status of every node by NodeID-1, "" for one that is not in it.
type ring []vocab.RingStatus

// electorate is the replicas of a key.
type electorate struct{ natural, pending []trace.NodeID }

func (e electorate) all() []trace.NodeID { return slices.Concat(e.natural, e.pending) }

func (e electorate) has(id trace.NodeID) bool {
	return slices.Contains(e.natural, id) || slices.Contains(e.pending, id)
}

// equal relies on both being in ring order from the same token.
func (e electorate) equal(o electorate) bool {
	return slices.Equal(e.natural, o.natural) && slices.Equal(e.pending, o.pending)
}

// replicas is SimpleStrategy: the owner of the key's token and the next nodes clockwise, among those that count.
func (s *System) replicas(k key, counts func(trace.NodeID) bool) []trace.NodeID {
	first, _ := slices.BinarySearchFunc(s.byToken, k.token(), func(id trace.NodeID, token int64) int {
		return cmp.Compare(s.options.Nodes[id-1].Token, token)
	})
	found := make([]trace.NodeID, 0, s.options.ReplicationFactor)
	for i := range s.byToken {
		if id := s.byToken[(first+i)%len(s.byToken)]; len(found) < cap(found) && counts(id) {
			found = append(found, id)
		}
	}
	return found
}

// electorate returns a key's replicas as the node sees them. Pending ones come from the ring as it was at the last calculation: who
// would be a replica once the leaving nodes are gone, and each joining node if it alone joined then.
func (n *node) electorate(k key) electorate {
	s := n.system
	e := electorate{natural: s.replicas(k, func(id trace.NodeID) bool { return n.ring[id-1].OwnsTokens() })}
	if !slices.Contains(n.calculated, vocab.StatusBoot) && !slices.Contains(n.calculated, vocab.StatusLeaving) {
		return e
	}
	stays := func(id trace.NodeID) bool { return n.calculated[id-1] == vocab.StatusNormal }
	future := s.replicas(k, stays)
	for _, joiner := range s.byToken {
		if n.calculated[joiner-1] == vocab.StatusBoot &&
			slices.Contains(s.replicas(k, func(id trace.NodeID) bool { return stays(id) || id == joiner }), joiner) {
			future = append(future, joiner)
		}
	}
	e.pending = without(future, e.natural)
	return e
}

func (s *System) electorateText(e electorate) string {
	if len(e.pending) == 0 {
		return s.list(e.natural)
	}
	return s.list(e.natural) + ", with " + s.list(e.pending) + " pending"
}
