package runs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

// clusters names the clusters of an import by what runs in them, their servers, and when their logs begin. A log of a few hundred
// kilobytes may name thousands, so nothing here goes through all nodes for each of them.
func (c *Capture) clusters() []scenes.Variant {
	members := make([][]trace.Node, c.whole.Clusters())
	for _, n := range c.whole.Nodes() {
		members[n.Cluster] = append(members[n.Cluster], n)
	}
	out, systems := make([]scenes.Variant, len(members)), c.systems()
	for i, nodes := range members {
		text := systemOf(nodes, systems)
		if who := serversOf(nodes, 3); who != "" {
			text += ": " + who
		}
		if len(out) > 1 {
			o, at := c.whole.Header.Origin, c.begins[i]
			day, _, _ := strings.Cut(DateOf(o, at), ",")
			text += ", " + day + " " + trace.TimeOfDay(o.At + int64(at))[:len("15:04")]
		}
		out[i] = scenes.Variant{ID: fmt.Sprintf("cluster %d", i), Text: text}
	}
	return out
}

// systems names what runs on the nodes that wrote files, by their ids.
func (c *Capture) systems() map[string]string {
	names := map[string]string{"kudu-glog": "Kudu", "etcd-zap": "etcd", "etcd-capnslog": "etcd", "cassandra-logback": "Cassandra",
		"hashicorp-raft": "hashicorp/raft"}
	systems := map[string]string{}
	for _, f := range c.Files {
		for _, id := range f.Nodes {
			systems[id] = cmp.Or(systems[id], names[f.Dialect])
		}
	}
	return systems
}

// systemOf names what runs in a cluster, by the files of its nodes; of nodes that others mention, by what they are.
func systemOf(nodes []trace.Node, systems map[string]string) string {
	for _, n := range nodes {
		if system := systems[n.ID]; system != "" {
			return system
		}
	}
	switch {
	case hasKind(nodes, trace.Master), hasKind(nodes, trace.TabletServer):
		return "Kudu"
	case serversOf(nodes, 1) == "":
		return "Clients only"
	}
	return "Nodes"
}

// serversOf names the servers of a cluster, its masters alone where it has any; empty for none.
func serversOf(nodes []trace.Node, most int) string {
	var names []string
	masters := hasKind(nodes, trace.Master)
	for _, n := range nodes {
		if n.Kind != trace.Client && (!masters || n.Kind == trace.Master) {
			names = append(names, n.Name)
		}
	}
	if more := len(names) - most; more > 1 { // one more name is no longer than to say so
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), more)
	}
	return strings.Join(names, ", ")
}

func hasKind(nodes []trace.Node, kind trace.NodeKind) bool {
	return slices.ContainsFunc(nodes, func(n trace.Node) bool { return n.Kind == kind })
}
