package kudu

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"tabletop/engine/catalog"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

func (m *Master) annotateIdentity() {
	if m.record.Detailed() {
		member := vocab.Member{Node: m.name, Generation: int(m.generation)}
		m.record.Annotate(m.id, m.group, vocab.Identity{Member: member, UUID: m.uuid()})
	}
}

// setReported notes whether a server has sent a full report.
func (m *Master) setReported(d *descriptor, server trace.NodeID, reported bool) {
	changes := d.reported != reported
	d.reported = reported
	if !changes || !m.options.Behaviour.StickyReport || !m.record.Detailed() {
		return
	}
	note := vocab.FullReportHad{Server: server}
	if reported {
		note.Term = m.raft.Term()
	}
	m.record.Annotate(m.id, m.group, note)
}

func (m *Master) annotateServers(w catalog.Write) {
	if len(w.Servers) > 0 && m.record.Detailed() {
		m.record.Annotate(m.id, m.group, vocab.StoredServers{Names: slices.Clone(m.rows.Servers)})
	}
}

// annotateTablets records the display names of the tablets that an applied write creates or renames. Only a leader does
// this, because a follower that is catching up would bring back old names.
func (m *Master) annotateTablets(w catalog.Write) {
	if !m.record.Detailed() || m.raft.Role() != trace.Leader {
		return
	}
	for _, t := range m.rows.Tablets {
		if slices.ContainsFunc(w.Tables, func(table catalog.Table) bool { return table.ID == t.Table }) ||
			slices.ContainsFunc(w.Tablets, func(written catalog.Tablet) bool { return written.ID == t.ID }) {
			if table, number := m.placeOf(t); table != "" {
				m.record.Annotate(m.id, m.group, vocab.TabletName{Tablet: m.names.of(t.ID), Table: table, Number: number})
				m.annotateRange(t)
			}
		}
	}
}

func (m *Master) annotateRange(t catalog.Tablet) {
	isHashed := func(table catalog.Table) bool { return table.ID == t.Table && table.Hash > 1 }
	if !t.Range.All() && !slices.ContainsFunc(m.rows.Tables, isHashed) {
		m.record.Annotate(m.id, m.group, vocab.KeyRange{Tablet: m.names.of(t.ID), From: t.Range.From, To: t.Range.To})
	}
}

// annotateRows records the keys of a replica's rows, so that they can be drawn. It records nothing once the replica has
// more than vocab.MostStoredRows, because listing them after every write would slow the run.
func (r *replica) annotateRows() {
	if r.server.record.Detailed() && len(r.rows) <= vocab.MostStoredRows {
		r.server.record.Annotate(r.server.id, r.group, vocab.StoredRows{Keys: slices.Sorted(maps.Keys(r.rows))})
	}
}

// annotateSilence records for the picture when a leader will consider a silent peer failed.
func (r *replica) annotateSilence(peer trace.NodeID) {
	silence := r.raft.SilenceOf(r.memberOn(peer))
	if silence > 0 && r.server.record.Detailed() {
		since := r.Now() - silence
		silent := vocab.SilentReplica{Server: peer, Since: since, Deadline: since + r.server.silence()}
		r.server.record.Annotate(r.server.id, r.group, silent)
	}
}

// placeOf returns the name of a tablet's table, and the tablet's number within that table. The name is empty until the
// table's row has been written.
func (m *Master) placeOf(t catalog.Tablet) (table string, number int) {
	if i := slices.IndexFunc(m.rows.Tables, func(table catalog.Table) bool { return table.ID == t.Table }); i >= 0 {
		table = m.rows.Tables[i].Name
	}
	for _, other := range m.rows.Tablets {
		if other.ID == t.ID {
			break
		}
		if other.Table == t.Table {
			number++
		}
	}
	return table, number + 1
}

// NameEntry returns a short description of a write to the sys catalog. It compares the write with the master's rows, so
// the write must not have been applied yet.
func (m *Master) NameEntry(data []byte) string {
	w, err := m.decoder.Decode(data)
	switch {
	case err != nil:
		return ""
	case len(w.Tables) > 0:
		return m.tableChange(w.Tables[0])
	case len(w.Tablets) > 0:
		subject := trace.Counted(len(w.Tablets), "tablet")
		if table, number := m.placeOf(w.Tablets[0]); table != "" && len(w.Tablets) == 1 {
			subject = table + " #" + strconv.Itoa(number)
		}
		return [...]string{catalog.TabletPreparing: "add ", catalog.TabletCreating: "place ", catalog.TabletRunning: "update ",
			catalog.TabletReplaced: "replace ", catalog.TabletDeleted: "delete "}[w.Tablets[0].State] + subject
	case len(w.States) > 0:
		return stateChange(w.States[0])
	case len(w.Servers) > 0:
		return "register " + w.Servers[0]
	}
	return "cluster id"
}

func (m *Master) tableChange(t catalog.Table) string {
	i := slices.IndexFunc(m.rows.Tables, func(have catalog.Table) bool { return have.ID == t.ID })
	switch {
	case i < 0:
		return label.Operation{Verb: label.Create, Object: t.Name}.String()
	case t.State == catalog.TableRemoved:
		return "delete " + t.Name
	case t.Name != m.rows.Tables[i].Name:
		return "rename to " + t.Name
	case t.Version > m.rows.Tables[i].Version:
		return "alter " + t.Name
	}
	return t.Name + " altered"
}

// NameEntry returns a short description of an entry in a tablet's log.
func (r *replica) NameEntry(data []byte) string {
	var e entry
	switch {
	case json.Unmarshal(data, &e) != nil:
		return ""
	case e.Alter != nil:
		return "alter to " + vocab.Version(e.Alter.Version).String()
	}
	added := slices.DeleteFunc(slices.Clone(e.Rows), func(key int64) bool { return r.rows[key] })
	return vocab.WriteEntry(len(added), len(e.Rows)-len(added))
}

// annotateTimeout records where an operation was stuck when it timed out: finding the leading master, asking that
// master, or asking a tablet. A client that cannot reach a tablet keeps asking a master where the tablet is. That still
// counts as stuck at the tablet, as long as the client can find the master.
func (c *Client) annotateTimeout(o *operation) {
	if !c.record.Detailed() {
		return
	}
	unfinished := vocab.Unfinished{Step: vocab.AskingMaster}
	switch {
	case o.leader == 0 && o.step.server == "" && !o.found:
		unfinished.Step = vocab.FindingMaster
	case len(o.parts) > 0:
		unfinished = vocab.Unfinished{Step: vocab.AskingTablet, Tablet: c.tablets.peek(o.parts[0].location.Tablet)}
	}
	c.record.Annotate(c.id, 0, unfinished)
}

// annotateLeader records which server the client's cache now names as the leader of the operation's tablet, so that it
// can be drawn. It records nothing if that leader is unchanged.
func (c *Client) annotateLeader(o *operation) {
	if len(o.parts) == 0 || !c.record.Detailed() {
		return
	}
	if t := o.parts[0].location; t.Leader != t.annotated {
		t.annotated = t.Leader
		c.record.Annotate(c.id, 0, vocab.CachedLeader{Tablet: c.tablets.peek(t.Tablet), Leader: t.Leader})
	}
}

// annotateAttempt records for the picture where a workload's write has been sent.
func (c *Client) annotateAttempt(o *operation) {
	if o.tablet == 0 || !c.record.Detailed() {
		return
	}
	attempt := vocab.WriteAttempt{Invoke: o.invoke}
	if o.step.server != "" && len(o.parts) > 0 {
		attempt.Server, attempt.Tablet = c.servers[o.step.server], c.tablets.peek(o.parts[0].location.Tablet)
	}
	c.record.Annotate(c.id, 0, attempt)
}
