package master

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/engine/internal/catalog"
	"tabletop/engine/internal/kudu/wire"
	"tabletop/engine/netsim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

func (m *Master) refuse(in *netsim.Message, s catalog.Status, cause trace.EventID) {
	m.RPC.Reply(in, trace.Refusal, s.String(), 0, wire.Reply{Status: s}, cause)
}

// answer answers a request with its outcome.
func (m *Master) answer(in *netsim.Message, r wire.Reply, cause trace.EventID) {
	if r.Status != catalog.OK {
		refusal := wire.Reply{Status: r.Status, LiveServers: r.LiveServers, NeededServers: r.NeededServers}
		m.RPC.Reply(in, trace.Refusal, r.Status.String(), 0, refusal, cause)
		m.record.explainRefusal(in, r)
		return
	}
	name := "OK"
	if r.Pending {
		name = vocab.NotYetLabel
	}
	m.RPC.Reply(in, trace.Answer, name, 0, r, cause)
}

// connect answers who asks for the leader: one is named so only when it is ready to serve.
func (m *Master) connect(in *netsim.Message, at trace.EventID) {
	r := wire.Reply{Leader: m.Serves(), Masters: m.memory.raft.Config().Voters}
	name := vocab.FollowerLabel
	if r.Leader {
		name = vocab.LeaderLabel
	}
	m.RPC.Reply(in, trace.Answer, name, 0, r, at)
	m.record.explainRole()
}

// serve answers the requests that only a leader answers.
func (m *Master) serve(in *netsim.Message, at trace.EventID) {
	if !m.Serves() {
		m.refuse(in, catalog.NotTheLeader, at)
		m.record.explainRole()
		return
	}
	switch body := in.Body.(type) {
	case wire.CreateTable:
		m.createTable(in, body, at)
	case wire.AlterTable:
		m.alterTable(in, body, at)
	case wire.DeleteTable:
		m.deleteTable(in, body, at)
	case wire.OpenTable:
		m.read(in, func(at trace.EventID) { m.answerOpen(in, at) })
	case wire.CreateDone:
		m.read(in, func(at trace.EventID) {
			done, s := m.memory.leader.image.CreateDone(m.tableID(body.Table))
			m.answer(in, wire.Reply{Status: s, Pending: !done}, at)
		})
	case wire.AlterDone:
		m.read(in, func(at trace.EventID) {
			done, s := m.memory.leader.image.AlterDone(m.tableID(body.Table))
			m.answer(in, wire.Reply{Status: s, Pending: !done}, at)
		})
	case wire.ListTables:
		m.read(in, func(at trace.EventID) { m.listTables(in, at) })
	case wire.Locate:
		m.read(in, func(at trace.EventID) { m.locate(in, body.Name, at) })
	case wire.AddMaster:
		if !m.staticMasters(in, at) {
			m.addMaster(in, body, at)
		}
	case wire.RemoveMaster:
		if !m.staticMasters(in, at) {
			m.removeMaster(in, body, at)
		}
	case wire.MasterStatus:
		m.masterStatus(in, body, at)
	}
}

// conclude answers a request to change the catalog after its turn to be written. One that has changed nothing, because it
// was refused or asked for nothing new, has only read.
func (m *Master) conclude(in *netsim.Message, turn catalog.Status, w catalog.Write, r wire.Reply) {
	if turn == catalog.OK && w.Empty() {
		m.read(in, func(at trace.EventID) { m.answer(in, r, at) })
		return
	}
	m.answer(in, r, m.memory.raft.Cause())
	m.record.explainWrite(in, turn)
}

func (m *Master) listTables(in *netsim.Message, at trace.EventID) {
	var names []string
	for _, t := range m.memory.leader.image.Tables() {
		names = append(names, t.Name)
	}
	m.answer(in, wire.Reply{Text: strings.Join(names, " ")}, at)
}

// tableID returns the id of a table that a request names, which may be by its id already.
func (m *Master) tableID(name string) string {
	if t, ok := m.memory.leader.image.Find(name); ok {
		return t.ID
	}
	return name
}

// createTable writes the table's row and its tablets' through raft; the answer waits for their commit, without a limit of
// its own.
func (m *Master) createTable(in *netsim.Message, c wire.CreateTable, at trace.EventID) {
	if have, ok := m.memory.leader.image.Find(c.Name); ok {
		r := wire.Reply{Status: catalog.AlreadyPresent}
		if c.By != "" && have.By == c.By { // the what-if: the result of the first try is still known
			r = wire.Reply{Table: have.ID}
		}
		m.read(in, func(at trace.EventID) { m.answer(in, r, at) })
		return
	}
	if !m.memory.leader.image.Reserve(c.Name) {
		m.refuse(in, catalog.ServiceUnavailable, at)
		m.record.explainReserved(in, c)
		return
	}
	image, table, status := m.memory.leader.image, catalog.Table{}, catalog.OK
	var rest catalog.Write // 0.7 wrote the tablets first and then, in a write of its own, the table
	var liveServers int
	done := func(s catalog.Status, w catalog.Write) {
		r := wire.Reply{Status: cmp.Or(s, status)}
		switch {
		case r.Status != catalog.OK:
			image.Free(c.Name)
			if r.Status == catalog.NotEnoughServers {
				r.LiveServers, r.NeededServers = liveServers, c.Replicas
			}
		case m.options.HasServers:
			r.Table = table.ID
			m.wake()
		}
		m.conclude(in, s, w, r)
	}
	m.memory.writes.write(func() catalog.Write {
		var w catalog.Write
		liveServers = len(m.available())
		limits := catalog.Limits{Alive: liveServers, PerServer: m.options.PerServer, Whole: m.options.HasServers}
		w, table, status = m.memory.leader.image.Create(c.CreateTable, limits, m.newID)
		for i := range w.Tables {
			w.Tables[i].By = c.By
		}
		if m.options.TwoWrites && len(w.Tablets) > 0 {
			rest, w = catalog.Write{Tables: w.Tables}, catalog.Write{Tablets: w.Tablets}
		}
		return w
	}, func(s catalog.Status, w catalog.Write) {
		if s != catalog.OK || rest.Empty() {
			done(s, w)
			return
		}
		m.memory.writes.write(func() catalog.Write { return rest }, done)
	})
}

// alterTable writes the table's new row; the tablets' leaders are told when it is committed.
func (m *Master) alterTable(in *netsim.Message, a wire.AlterTable, _ trace.EventID) {
	status := catalog.OK
	m.memory.writes.write(func() catalog.Write {
		var w catalog.Write
		w, status = m.memory.leader.image.Alter(a.AlterTable, m.newID)
		return w
	}, func(s catalog.Status, w catalog.Write) {
		r := wire.Reply{Status: cmp.Or(s, status)}
		if t, ok := m.memory.leader.image.Find(a.Table); ok {
			r.Table = t.ID
		}
		for _, t := range w.Tables {
			r.Table = t.ID
		}
		m.conclude(in, s, w, r)
		m.deleted(w.Tablets)
		for _, t := range w.Tables {
			m.alterReplicas(t)
		}
		m.wake()
	})
}

// alterReplicas has the leader of every tablet of a table change its replicas' schema.
func (m *Master) alterReplicas(t catalog.Table) {
	if t.State != catalog.TableAltering {
		return
	}
	for _, tablet := range m.memory.leader.image.TabletsOf(t.ID) {
		if tablet.State == catalog.TabletRunning {
			m.memory.leader.tasks.start(catalog.Task{Kind: catalog.AlterReplica, Tablet: tablet.ID, Table: t})
		}
	}
}

func (m *Master) deleteTable(in *netsim.Message, d wire.DeleteTable, _ trace.EventID) {
	status := catalog.OK
	m.memory.writes.write(func() catalog.Write {
		var w catalog.Write
		w, status = m.memory.leader.image.Delete(d.Name)
		return w
	}, func(s catalog.Status, w catalog.Write) {
		m.conclude(in, s, w, wire.Reply{Status: cmp.Or(s, status)})
		m.deleted(w.Tablets)
	})
}

// answerOpen is GetTableSchema: it reads the image in memory, at once or when the leader is confirmed.
func (m *Master) answerOpen(in *netsim.Message, at trace.EventID) {
	if !m.Serves() {
		m.refuse(in, catalog.NotTheLeader, at)
		m.record.explainRole()
		return
	}
	table, ok := m.memory.leader.image.Find(in.Body.(wire.OpenTable).Name)
	if !ok {
		m.refuse(in, catalog.NotFound, at)
		return
	}
	schema := table.Schema
	if table.Applied != nil { // while it is altered, what every replica has
		schema = table.Applied
	}
	m.answer(in, wire.Reply{Table: table.ID, Text: schema.String()}, at)
}

// locate is GetTableLocations.
func (m *Master) locate(in *netsim.Message, name string, at trace.EventID) {
	table, ok := m.memory.leader.image.Table(m.tableID(name))
	if !ok {
		m.refuse(in, catalog.NotFound, at)
		return
	}
	locations, s := m.memory.leader.image.Locations(table.ID)
	if !m.options.LeaderFromRows {
		for i := range locations {
			locations[i].Leader = m.memory.replicas[locations[i].Tablet].Leader
		}
	}
	m.answer(in, wire.Reply{Status: s, Table: table.ID, Locations: locations}, at)
}

func (m *Master) newID() string {
	return fmt.Sprintf("%016x%016x", m.random.ids.Uint64(), m.random.ids.Uint64())
}
