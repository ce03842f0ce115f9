package content

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Rebuilding returns how far a leader's soft state has come, false once it is whole or where nothing says so.
func Rebuilding(t *trace.Trace, n *trace.NodeState) (vocab.Rebuilt, bool) {
	cell, _ := query.Find(t, n, trace.Memory, vocab.KeyRebuilt)
	r, ok := vocab.ParseRebuilt(cell.Text)
	return r, ok && r.Known < r.Of
}
