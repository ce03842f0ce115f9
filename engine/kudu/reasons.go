package kudu

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/netsim"
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
)

// explainReply records the rule behind the reply that was just sent.
func (e *endpoint) explainReply(request trace.EventID, format string, args ...any) {
	e.record.Explain(trace.EventID(e.record.Len()-1), []trace.EventID{request}, format, args...)
}

// explainRole explains a reply that depends on whether the master is a leader that is ready to serve.
func (m *Master) explainRole() {
	switch {
	case !m.record.Detailed():
	case m.serves():
		m.explainReply(trace.NoEvent,
			"%s believes that it leads term %d. A client takes the first master that says so.", m.name, m.raft.Term())
	case m.raft.Role() == trace.Leader:
		m.explainReply(trace.NoEvent, "%s leads term %d, but serves nothing until it has loaded the catalog.",
			m.name, m.raft.Term())
	default:
		m.explainReply(trace.NoEvent, "%s is a %s in term %d. Only a leader serves the catalog.",
			m.name, m.raft.Role(), m.raft.Term())
	}
}

func (m *Master) explainRead(request *netsim.Message) {
	if !m.record.Detailed() || !m.serves() {
		return
	}
	check := map[raftnode.ReadMode]string{
		raftnode.ReadLocal:      "With local reads it asks nobody whether it still leads.",
		raftnode.ReadIndex:      "With read-index, a majority first confirmed that it still leads.",
		raftnode.ReadClockLease: "With a clock lease, a majority has confirmed recently that it still leads.",
	}[m.options.Reads]
	if m.explainDone(request, check) || m.explainUnfinishedAlter(request) {
		return
	}
	var names []string
	for _, t := range m.image.Tables() {
		if _, ok := m.image.Find(t.Name); ok {
			names = append(names, t.Name)
		}
	}
	m.explainReply(request.Sent,
		"%s answers from its own memory as leader of term %d, with its log applied up to index %d (tables: %s). %s",
		m.name, m.raft.Term(), m.raft.Applied(), list(names), check)
}

// explainDone records why the master has told a polling client that its create or alter is done: a majority has stored
// the change. The parameter check is a sentence on how the master made sure that it still leads. It records nothing and
// reports false if the request got any other reply.
func (m *Master) explainDone(request *netsim.Message, check string) bool {
	var done bool
	var status catalog.Status
	var rule string
	switch body := request.Body.(type) {
	case createDone:
		done, status = m.image.CreateDone(m.tableID(body.table))
		rule = "A majority of the masters has stored the table on disk, and none of its tablets is still being created."
	case alterDone:
		done, status = m.image.AlterDone(m.tableID(body.table))
		rule = "A majority of the masters has stored the change on disk, and no tablet is still being altered."
	}
	if !done || status != catalog.OK {
		return false
	}
	rule += fmt.Sprintf(" So %s tells the client that it is done.", m.name)
	// With local reads, check says that the master asked nobody. Leave that out, because right after the sentence about
	// a majority it would seem to describe the write.
	if m.options.Reads != raftnode.ReadLocal {
		rule += " " + check
	}
	m.explainReply(request.Sent, "%s", rule)
	return true
}

// explainUnfinishedAlter records why the master has told a polling client that its alter is not done yet. It records
// nothing and reports false for any other reply.
func (m *Master) explainUnfinishedAlter(request *netsim.Message) bool {
	poll, isPoll := request.Body.(alterDone)
	if !isPoll {
		return false
	}
	table := m.tableID(poll.table)
	if done, status := m.image.AlterDone(table); done || status != catalog.OK {
		return false
	}
	why := "It has no task that sends the alter, and starts one only when a report shows an older version."
	for _, k := range m.tasks {
		if k.Kind != catalog.AlterReplica || k.Table.ID != table {
			continue
		}
		why = "It is still sending the alter to the tablet's leader."
		if m.tabletLeader(k.Tablet) == "" && !m.options.Behaviour.LeaderFromRows {
			why = "It cannot send the alter, because no report has told it who leads the tablet."
			break
		}
	}
	m.explainReply(request.Sent, "%s ends an alter only when each tablet has reported the new version. %s", m.name, why)
	return true
}

func (m *Master) explainWrite(request *netsim.Message, status catalog.Status) {
	switch {
	case !m.record.Detailed():
	case status == catalog.OK:
		m.explainReply(request.Sent,
			"A majority has stored the change, so %s has committed and applied it at index %d.", m.name, m.raft.Applied())
	default:
		m.explainReply(request.Sent, "%s could not commit the change. It is now a %s in term %d.",
			m.name, m.raft.Role(), m.raft.Term())
	}
}

func (c *Client) explainResult(end trace.EventID, o *operation, server trace.NodeID) {
	if !c.record.Detailed() {
		return
	}
	heard := []trace.EventID{o.heard}
	switch {
	case server != 0:
		c.record.Explain(end, heard, "The client takes the answer of %s as final.", c.record.Info(server).Name)
	case c.result == configurationError:
		c.record.Explain(end, heard, "None of the masters that the client was given leads, and it asks no others.")
	default:
		waited := "No master said that it leads."
		if o.attempts > 0 {
			waited = fmt.Sprintf("It sent “%s” and got no final answer.", o.step.name)
		}
		c.record.Explain(end, heard, "The client gives up after %s. %s",
			trace.Duration(cmp.Or(o.within, operationTimeout)), waited)
	}
}

// explainWait records what a request that the master has just read is waiting for. It does nothing if the request has
// been answered.
func (m *Master) explainWait(in *netsim.Message, at trace.EventID) {
	if !m.record.Detailed() {
		return
	}
	switch last := m.record.Events()[m.record.Len()-1]; {
	case slices.ContainsFunc(m.reads, func(r pendingRead) bool { return r.from == in }):
		m.record.Explain(at, nil, "%s holds the read until a majority confirms that it still leads term %d.",
			m.name, m.raft.Term())
	case len(m.writing) > 0 && !(last.Kind.IsSend() && last.Peer == in.From):
		m.record.Explain(at, nil, "%s cannot answer until a majority has stored the change.", m.name)
	}
}
