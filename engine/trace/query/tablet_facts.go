package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// tabletFacts indexes a Kudu simulation's annotations on rows, unresponsive replicas and create requests.
type tabletFacts struct {
	ranges   map[string]vocab.KeyRange // ranges is keyed by tablet.
	rows     map[memberKey]history[[]int64]
	silences map[memberKey]history[vocab.SilentReplica] // silences is keyed by the replica that does not answer.
	creators map[storedTable]history[string]
}

type storedTable struct {
	master trace.NodeID
	name   string
}

func (f *tabletFacts) read(a trace.Annotation) {
	switch v := a.Value.(type) {
	case vocab.KeyRange:
		if f.ranges == nil {
			f.ranges = map[string]vocab.KeyRange{}
		}
		f.ranges[v.Tablet] = v
	case vocab.StoredRows:
		setIn(&f.rows, memberKey{a.Node, a.Group}, a.Event, v.Keys)
	case vocab.SilentReplica:
		setIn(&f.silences, memberKey{v.Server, a.Group}, a.Event, v)
	case vocab.CreatedBy:
		setIn(&f.creators, storedTable{a.Node, v.Table}, a.Event, v.Request)
	}
}

// setIn adds a version to the history with the given key, and creates the map if needed.
func setIn[K comparable, T any](all *map[K]history[T], key K, e trace.EventID, value T) {
	if *all == nil {
		*all = map[K]history[T]{}
	}
	h := (*all)[key]
	setVersion(&h, e, value)
	(*all)[key] = h
}

// KeyRange returns the keys that a tablet holds, and false if they are not a range.
func (s State) KeyRange(tablet string) (vocab.KeyRange, bool) {
	keys, found := s.index.tabletFacts.ranges[tablet]
	return keys, found
}

// StoredRows returns the keys of the rows in a server's replica of a small tablet. The slice must not be changed.
func (s State) StoredRows(server trace.NodeID, tablet trace.GroupID) []int64 {
	keys, _ := versionAt(s.index.tabletFacts.rows[memberKey{server, tablet}], s.Event())
	return keys
}

// SilentReplica returns what a tablet's leader last noted about a server that did not answer. It also returns the event
// of that note, or NoEvent if there is none.
func (s State) SilentReplica(server trace.NodeID, tablet trace.GroupID) (vocab.SilentReplica, trace.EventID) {
	return versionAt(s.index.tabletFacts.silences[memberKey{server, tablet}], s.Event())
}

// CreatedBy returns the id of the client's request that created a table, as the master has stored it with the table. It
// returns "" if the master stores no such id.
func (s State) CreatedBy(master trace.NodeID, table string) string {
	request, _ := versionAt(s.index.tabletFacts.creators[storedTable{master, table}], s.Event())
	return request
}
