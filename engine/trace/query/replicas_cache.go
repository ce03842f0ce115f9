package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// mapCache keeps replica maps from frame to frame. With hundreds of tablets, building a map takes longer than a frame
// may, and nearly all events are heartbeats that do not change any map.
type mapCache struct {
	changes history[struct{}] // changes holds the events that may change a map.
	valid   trace.EventID     // valid was the latest event in changes when the cached maps were built.
	nodes   int
	maps    map[memberKey]ReplicaMap
}

func (x *Index) noteMapChanges(id trace.EventID) {
	for _, c := range x.trace.Changes(id) {
		if x.changesMaps(c) {
			setVersion(&x.cache.changes, id, struct{}{})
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
		families := []vocab.Family{vocab.Replica, vocab.Table, vocab.Tablet, vocab.Reported, vocab.Replicas}
		hasKey := func(f vocab.Family) bool {
			_, ok := f.Name(key)
			return ok
		}
		return key == vocab.KeyReady || slices.ContainsFunc(families, hasKey)
	}
	return false
}

// cachedMap returns a master's map without the servers' registrations. For master 0 it returns only what the servers
// actually have.
func (s State) cachedMap(master trace.NodeID, g trace.GroupID) ReplicaMap {
	cache, key := &s.index.cache, memberKey{master, g}
	_, last := versionAt(cache.changes, s.Event())
	if cache.maps == nil || last != cache.valid || cache.nodes != len(s.Trace().Nodes()) {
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
	b.Master = master
	if master != 0 {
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
