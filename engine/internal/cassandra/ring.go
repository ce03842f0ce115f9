package cassandra

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// key is a partition key of CQL type int.
type key int32

// maxKey is the highest key that a client may use. Keys are few, because the trace records state for each key on every
// node. They stay below 128, so that Java's signed bytes make no difference to a key's token.
const maxKey = 99

func (k key) String() string { return strconv.Itoa(int(k)) }

// token returns the key's token under Murmur3Partitioner: the first half of MurmurHash3 x64 128 over the key's four
// big-endian bytes.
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
	sorting.SortFunc(ids, func(a, b trace.NodeID) int { return cmp.Compare(members[a-1].Token, members[b-1].Token) })
}

// ring is one node's token metadata. It holds the status of every node, indexed by NodeID-1. The status is empty for a
// node that is not in the ring.
type ring []vocab.RingStatus

// electorate lists the replicas of a key. The natural replicas own the key now, and the pending ones will own it once a
// join or a decommission ends.
type electorate struct{ natural, pending []trace.NodeID }

func (e electorate) all() []trace.NodeID { return slices.Concat(e.natural, e.pending) }

func (e electorate) has(id trace.NodeID) bool {
	return slices.Contains(e.natural, id) || slices.Contains(e.pending, id)
}

// equal compares the lists element by element. That is enough, because both are in ring order starting at the same
// token.
func (e electorate) equal(o electorate) bool {
	return slices.Equal(e.natural, o.natural) && slices.Equal(e.pending, o.pending)
}

// replicas implements SimpleStrategy. It returns the owner of the key's token and the next nodes clockwise, skipping
// the nodes for which counts is false.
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

// electorate returns a key's replicas as this node sees them. The pending replicas come from the ring as it was at the
// last range calculation. They are the nodes that become replicas once all leaving nodes are gone, and each joining
// node that would be a replica if it were the only one to join.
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
