package roster

import "iter"

// NodeIndex is a node's index in Roster.Nodes, and in every other slice that has one element per node.
type NodeIndex int32

// None is the NodeIndex that means "no node".
const None NodeIndex = -1

// NoCluster is the cluster number of something that does not belong to any particular cluster.
const NoCluster = -1

// ByNode iterates over a slice that has one element per node, and yields each index as a NodeIndex.
func ByNode[T any](list []T) iter.Seq2[NodeIndex, T] {
	return func(yield func(NodeIndex, T) bool) {
		for n := range list {
			if !yield(NodeIndex(n), list[n]) {
				return
			}
		}
	}
}
