package kudu

import (
	"tabletop/engine/catalog"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// What a master has on disk and in memory, as cells: what is on screen.

// showDisk shows all rows that the master has on disk.
func (m *Master) showDisk() {
	rows := m.rows
	m.shelve(trace.Disk, catalog.Write{Tables: rows.Tables, Tablets: rows.Tablets, Cluster: rows.Cluster, States: rows.States})
}

// shelve shows the rows of a write on a shelf.
func (m *Master) shelve(s trace.Shelf, w catalog.Write) {
	if m.record.Outline() {
		return
	}
	for _, t := range w.Tables {
		key := vocab.Table.Key(t.Name)
		if was, ok := m.shelved[s][t.ID]; ok && was != key {
			m.record.RemoveCell(m.id, m.group, s, was)
		}
		m.shelved[s][t.ID] = key
		m.record.SetCell(m.id, m.group, s, key, tableText(t))
		if t.By != "" && s == trace.Disk {
			m.record.Annotate(m.id, m.group, vocab.CreatedBy{Table: t.Name, Request: t.By})
		}
	}
	for _, t := range w.Tablets {
		m.record.SetCell(m.id, m.group, s, vocab.Tablet.Key(m.names.of(t.ID)), tabletText(t))
	}
	if s == trace.Disk {
		m.showStates(w.States)
	}
	if w.Cluster != "" && s == trace.Disk {
		m.record.SetCell(m.id, m.group, s, vocab.KeyClusterID, w.Cluster[:8])
	}
}

// reshelve shows a newly loaded image in place of the one before.
func (m *Master) reshelve(before *catalog.Image) {
	if m.record.Outline() {
		return
	}
	if before != nil {
		for _, t := range before.Tables() {
			if _, ok := m.image.Table(t.ID); !ok {
				m.record.RemoveCell(m.id, m.group, trace.Memory, vocab.Table.Key(t.Name))
			}
		}
	}
	m.shelve(trace.Memory, catalog.Write{Tables: m.image.Tables()})
	for _, t := range m.image.Tables() {
		if m.record.Detailed() {
			m.record.Annotate(m.id, m.group, vocab.LoadedFromDisk{Key: vocab.Table.Key(t.Name)})
		}
		for _, tablet := range m.image.TabletsOf(t.ID) {
			m.shelve(trace.Memory, catalog.Write{Tablets: []catalog.Tablet{tablet}})
			m.showReported(tablet.ID)
		}
	}
	m.showRebuilt()
}

// showReported shows what only reports tell of a tablet.
func (m *Master) showReported(tablet string) {
	if m.record.Outline() {
		return
	}
	text := unknown
	if v, ok := m.image.Reported(tablet); ok {
		text = vocab.Version(v).String()
	}
	m.record.SetCell(m.id, m.group, trace.Memory, vocab.Reported.Key(m.names.of(tablet)), text)
	m.showReplicas(tablet)
}

func (m *Master) showReplicas(tablet string) {
	if m.options.Behaviour.ReplicaMap && !m.record.Outline() {
		m.record.SetCell(m.id, m.group, trace.Memory, vocab.Replicas.Key(m.names.of(tablet)), placement(m.replicas[tablet]).String())
	}
}

func (m *Master) showRebuilt() {
	if known, of := m.image.Rebuilt(); of > 0 && !m.record.Outline() {
		m.record.SetCell(m.id, m.group, trace.Memory, vocab.KeyRebuilt, vocab.Rebuilt{Known: known, Of: of}.String())
	}
}

const unknown = vocab.Unknown

func tableText(t catalog.Table) string {
	return vocab.TableRow{Schema: t.Schema.String(), Version: vocab.Version(t.Version), State: vocab.State(t.State.String())}.String()
}

func tabletText(t catalog.Tablet) string {
	return vocab.TabletRow{State: vocab.State(t.State.String()), Placement: placement(t.Consensus)}.String()
}

func placement(c catalog.Consensus) vocab.Placement {
	return vocab.Placement{Voters: c.Voters, NonVoters: c.NonVoters, Leader: c.Leader}
}
