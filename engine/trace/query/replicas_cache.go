package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// mapCache keeps replica maps from frame to frame. With hundreds of tablets one takes longer than a frame may, and nearly all events
// are heartbeats that change none.
type mapCache struct {
	changes history[struct{}] // the events that may change a map
	valid   trace.EventID     // the last of them when the maps were made
	nodes   int
	maps    map[memberKey]ReplicaMap
}

func (x *Index) noteMapChanges(id trace.EventID) {
	for _, c := range x.trace.Changes(id) {
		if x.changesMaps(c) {
			x.cache.changes.set(id, struct{}{})
			return
		}
	}
}

func (x *Index) changesMaps(c trace.Change) bool {
	switch c.Field {
	case trace.FieldProcess, trace.FieldRole, trace.FieldTerm:
		return true
	case trace.FieldCell, trace.FieldCellGone:
		key := x.trace.Text(c.Key)
		return key == vocab.KeyReady || slices.ContainsFunc([]vocab.Family{vocab.Replica, vocab.Table, vocab.Tablet, vocab.Reported, vocab.Replicas},
			func(f vocab.Family) bool { _, ok := f.Name(key); return ok })
	}
	return false
}

// cachedMap returns a master's map without its registrations; for master 0, the servers' part alone.
func (s State) cachedMap(master trace.NodeID, g trace.GroupID) ReplicaMap {
	cache, key := &s.index.cache, memberKey{master, g}
	if _, last := cache.changes.at(s.Event()); cache.maps == nil || last != cache.valid || cache.nodes != len(s.Trace().Nodes()) {
		cache.valid, cache.nodes, cache.maps = last, len(s.Trace().Nodes()), map[memberKey]ReplicaMap{}
	}
	m, ok := cache.maps[key]
	if !ok {
		m = s.newMap(master, g)
		m.BeforeCrash = s.mapBeforeCrash(master, g)
		cache.maps[key] = m
	}
	return m
}

func (s State) newMap(master trace.NodeID, g trace.GroupID) ReplicaMap {
	b := s.newMapBuilder()
	if b.Master = master; master != 0 {
		b.readDisk()
		b.readMemory(g)
	}
	return b.sorted()
}

func (s State) mapBeforeCrash(master trace.NodeID, g trace.GroupID) *ReplicaMap {
	if master == 0 {
		return nil
	}
	if process, started := s.Process(master); !started || process != trace.Crashed {
		return nil
	}
	before := State{s.Trace().Cursor(), s.index}
	before.Seek(s.Node(master).Process.Source - 1)
	return new(before.withServers(before.newMap(master, g), g))
}
