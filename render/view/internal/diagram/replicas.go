package diagram

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// masters returns the masters whose replica maps are described: one master, or two that are compared.
func (d *Diagram) masters() []trace.NodeID {
	isOther := func(n trace.NodeID) bool { return n == 0 || d.Trace().Node(n).Kind != trace.Master }
	all := slices.Compact(slices.DeleteFunc(slices.Clone(d.Nodes), isOther))
	if len(all) == 0 {
		return slices.DeleteFunc([]trace.NodeID{d.DefaultSubject(d.Main)}, isOther)
	}
	return all[:min(len(all), 2)]
}

const (
	disk = iota
	memory
	servers
)

func versionIn(block int, t query.Tablet) string {
	switch v := [...]vocab.Version{disk: t.Disk, memory: t.Reported, servers: t.Highest}[block]; {
	case v == query.NoVersion:
		return "–"
	case block == servers && t.Lowest < v:
		return "≤" + v.String()
	default:
		return v.String()
	}
}
