// Package operator says what an operator's tool would print at one instant of a simulated run: `etcdctl endpoint status` for
// etcd, and `kudu cluster ksck` for Kudu. It reads only the trace, and leaves out the columns that the models lack, such
// as ids, versions and sizes.
//
// The tool runs on the machine of the run's first client. A real call takes seconds, and would rarely show a state that
// lasts for milliseconds.
//
// The tests compare the output with that of the real tools under the same faults, which is in testdata.
package operator

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Output is a command with its output.
type Output struct {
	Command  string    `json:"command"`
	Sections []Section `json:"sections"`
	Unseen   string    `json:"unseen"` // what the output does not show, in a sentence or two
}

// Section is a table of the output, or some lines, or both.
type Section struct {
	Title   string   `json:"title"`
	Columns []string `json:"columns,omitempty"`
	Rows    []Row    `json:"rows,omitempty"`
	Lines   []Row    `json:"lines,omitempty"` // each has one cell
}

// Row is a row of a table, or a line.
type Row struct {
	Cells []string `json:"cells"`
	Bad   bool     `json:"bad"` // whether it reports something wrong
}

func complaint(text string) Row { return Row{Cells: []string{text}, Bad: true} }

// Tool returns the name of the tool for a trace's system, or "" if there is none.
func Tool(t *trace.Trace) string {
	switch traits := vocab.TraitsOf(t); {
	case traits.Catalog:
		return "ksck"
	case traits.Raft:
		return "etcdctl"
	}
	return ""
}

// At returns what the tool of a simulated trace's system would print. The system must have a Tool.
func At(s query.State) Output {
	c := newCluster(s)
	if vocab.TraitsOf(s.Trace()).Catalog {
		return c.ksck()
	}
	serves := func(n trace.NodeID) bool { return c.answers(n) && c.Announced(n) }
	out := EndpointStatus(s, serves)
	out.Unseen += c.laterTerm(serves) // A drill must not tell more than the tool does.
	return out
}

// cluster is the state that the tool looks at.
type cluster struct {
	query.State
	group   trace.GroupID
	machine trace.NodeID // where the tool runs; 0 if the run has no client
	links   []query.LinkFault
}

func newCluster(s query.State) cluster {
	c := cluster{State: s, group: s.Trace().MainGroup(), links: query.LinkFaults(s.Trace(), s.Event())}
	if clients := s.NodesOf(trace.Client); len(clients) > 0 {
		c.machine = clients[0]
	}
	return c
}

func (c cluster) name(n trace.NodeID) string { return c.Trace().Node(n).Name }

func (c cluster) answers(server trace.NodeID) bool {
	process, _ := c.Process(server)
	return process == trace.Running && !c.isCut(c.machine, server)
}

// refuses reports whether a server's machine refuses the connection, as it does if the process does not run.
func (c cluster) refuses(server trace.NodeID) bool {
	process, _ := c.Process(server)
	return process == trace.Crashed && !c.isCut(c.machine, server)
}

// members returns the members of the main group. A spare node is none until it has been added.
func (c cluster) members() (all []trace.NodeID) {
	config := c.LatestConfig(c.group).Members()
	candidates := c.Hosts(c.group)
	if len(config) > 0 { // etcd adds a member before it has run.
		candidates = c.NodesOf(trace.Master, trace.Member)
	}
	for _, n := range candidates {
		isMember := len(config) == 0
		for _, m := range config {
			isMember = isMember || m.Node == c.Trace().Node(n).ID
		}
		if isMember {
			all = append(all, n)
		}
	}
	return all
}

// addresses returns some nodes' addresses as a command takes them.
func (c cluster) addresses(nodes []trace.NodeID, port string) string {
	var all []string
	for _, n := range nodes {
		all = append(all, c.name(n)+port)
	}
	return strings.Join(all, ",")
}
