package etcd

import (
	"encoding/json"
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/netsim"
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Snapshot returns the member's keys.
func (m *member) Snapshot() []byte {
	state, err := json.Marshal(m.store) // JSON sorts the keys of a map, so the bytes are the same in every run.
	if err != nil {
		panic("etcd: snapshot: " + err.Error())
	}
	return state
}

// Restore replaces the member's keys with those of a snapshot.
func (m *member) Restore(state []byte, index uint64) {
	old := m.store.Values
	m.store = newStore()
	if err := json.Unmarshal(state, &m.store); err != nil {
		panic("etcd: snapshot: " + err.Error())
	}
	defer m.checkAnnounced(index)
	if m.record.Outline() {
		return
	}
	for _, key := range sorting.Sorted(maps.Keys(old)) {
		if _, kept := m.store.Values[key]; !kept {
			m.record.RemoveCell(m.process.ID, m.config.Group, trace.Memory, vocab.Value.Key(key))
		}
	}
	for _, key := range sorting.Sorted(maps.Keys(m.store.Values)) {
		m.record.SetCell(m.process.ID, m.config.Group, trace.Memory, vocab.Value.Key(key), m.store.Values[key])
	}
}

// transfer is a snapshot on its way, and the body of its message. In real etcd it is an HTTP request, whose response tells
// the sender that it has arrived. The model sends no response, and the sender looks at the transfer instead.
type transfer struct {
	packet          raftnode.Packet
	deadline        trace.Time
	arrived, broken bool
}

func (m *member) sendSnapshot(message *netsim.Message, p raftnode.Packet, cause trace.EventID) {
	t := &transfer{packet: p, deadline: m.Now() + m.options.SnapshotTransfer + readTimeout}
	m.transfers = append(m.transfers, t)
	message.Conn, message.Body, message.Hold = m.process.Connect(), t, m.options.SnapshotTransfer
	m.process.Send(message, cause)
	if m.record.Detailed() {
		var content vocab.SnapshotContent
		for _, key := range sorting.Sorted(maps.Keys(m.store.Values)) {
			content.Values = append(content.Values, key+" = "+m.store.Values[key])
		}
		m.record.Annotate(m.process.ID, m.config.Group, content)
		m.record.Explain(trace.EventID(m.record.Len()-1), nil,
			"%s has dropped entries that %s needs, so it sends all its keys instead.", m.name, m.record.Info(message.To).Name)
	}
}

// endTransfers tells raft of the snapshots that have arrived, and of those that no longer can.
func (m *member) endTransfers() {
	for i := 0; i < len(m.transfers); i++ {
		t := m.transfers[i]
		if !t.arrived && !t.broken && m.Now() < t.deadline {
			continue
		}
		m.transfers = slices.Delete(m.transfers, i, i+1)
		i--
		if !t.arrived {
			note := trace.Event{At: m.Now(), Kind: trace.Note, Node: m.process.ID, Peer: t.packet.To().Node(),
				Group: m.config.Group, Cause: trace.NoEvent}
			m.raft.Because(m.record.EmitText(note, vocab.SnapshotFailed))
		}
		m.raft.SnapshotSent(t.packet.To(), t.arrived)
	}
}

// interruptTransfers loses the snapshots that a crashed member was sending or receiving. Unlike a small message, a
// snapshot needs both processes for as long as it travels.
func (s *System) interruptTransfers(crashed *member) {
	for _, sender := range s.members {
		for _, t := range sender.transfers {
			to := t.packet.To().Node()
			if t.arrived || sender != crashed && to != crashed.process.ID {
				continue
			}
			t.broken = true
			for _, message := range s.network.Pending(sender.process.ID, to, nil) {
				if message.Body == any(t) {
					s.network.Withdraw(message)
					s.record.Explain(s.network.Drop(message), nil, "%s has crashed, which breaks off the snapshot.", crashed.name)
				}
			}
		}
	}
}
