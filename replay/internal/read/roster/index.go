package roster

import "iter"

// NodeIndex is a node's place in Roster.Nodes, and in every list that is kept by node.
type NodeIndex int32

// None is the node that is nobody.
const None NodeIndex = -1

// NoCluster stands for the cluster of what belongs to none in particular.
const NoCluster = -1

// ByNode ranges over a list that is kept by node.
func ByNode[T any](list []T) iter.Seq2[NodeIndex, T] {
	return func(yield func(NodeIndex, T) bool) {
		for n := range list {
			if !yield(NodeIndex(n), list[n]) {
				return
			}
		}
	}
}
