package query

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Log is one member's raft log. The log is on disk, so a crash does not change it.
type Log struct {
	Known           bool   // Known is false if the trace says nothing about this log.
	Compacted       uint64 // Compacted is the index up to which entries have been dropped.
	Restored        uint64 // Restored is the last index of the latest snapshot that came from a leader, or 0.
	Last            uint64
	Commit, Applied uint64
	AppliedTerm     uint64     // AppliedTerm is the term of the entry that was applied last.
	Truncated       Truncation // Truncated is the latest truncation.

	tail          *link
	group         trace.GroupID
	names         map[entryKey]string
	truncatedName string
}

// Truncation is the removal of entries that conflicted with a leader's. To is 0 if there has been no truncation.
type Truncation struct {
	From, To, Term uint64 // Term is the term of the first removed entry.
	Event          trace.EventID
}

// Entry is an entry of a log.
type Entry struct {
	vocab.EntryID
	Name               string // Name is empty if the trace does not say what the entry does.
	Committed, Applied bool   // Committed and Applied reflect this member's own knowledge.
	Source             trace.EventID
}

// link is a node in a linked list of entries, from the newest to the oldest. The versions of a log share their links.
type link struct {
	vocab.EntryID
	source   trace.EventID
	previous *link
	// name describes what the entry does. It is stored here, and not looked up by term and index, because in a buggy
	// Raft two different entries may have the same term and index.
	name string
}

// upTo returns the newest link whose index is at most the given one.
func (l *link) upTo(index uint64) *link {
	for l != nil && l.Index > index {
		l = l.previous
	}
	return l
}

// Entries returns the entries from an index on. A trace that was read from a file lacks the entries that came with a
// copy of another member's disk.
func (l Log) Entries(from uint64) (all []Entry) {
	for e := l.tail; e != nil && e.Index >= from && e.Index > l.Compacted; e = e.previous {
		name := cmp.Or(e.name, l.names[entryKey{l.group, e.EntryID}])
		all = append(all, Entry{e.EntryID, name, e.Index <= l.Commit, e.Index <= l.Applied, e.source})
	}
	slices.Reverse(all)
	return all
}

// TruncatedName returns the name of the first entry that the last truncation removed, "" if the trace does not say.
func (l Log) TruncatedName() string {
	return cmp.Or(l.truncatedName, l.names[entryKey{l.group, l.firstTruncated()}])
}

func (l Log) firstTruncated() vocab.EntryID {
	return vocab.EntryID{Term: l.Truncated.Term, Index: l.Truncated.From}
}

// TruncatedEntry returns the first entry that the last truncation removed.
func (l Log) TruncatedEntry() Entry {
	return Entry{EntryID: l.firstTruncated(), Name: l.TruncatedName(), Source: l.Truncated.Event}
}

// Log returns a member's log.
func (s State) Log(n trace.NodeID, g trace.GroupID) Log { return s.LogAt(s.Event(), n, g) }

// LogAt returns a member's log as of another event.
func (s State) LogAt(e trace.EventID, n trace.NodeID, g trace.GroupID) Log {
	l, _ := versionAt(s.member(n, g).log, e)
	l.Known = l.Known || !s.Logged()
	l.group, l.names = g, s.index.entries
	return l
}

func (m *member) changeLog(id trace.EventID, e *trace.Event, name string) {
	l, _ := lastVersion(m.log)
	l.Known = true
	switch before := max(e.Index, 1) - 1; e.Kind {
	case trace.Append:
		l.tail, l.Last = &link{vocab.EntryID{Term: uint64(e.Term), Index: e.Index}, id, l.tail.upTo(before), name}, e.Index
	case trace.Truncate:
		if first := l.tail.upTo(e.Index); first != nil && first.Index == e.Index {
			l.Truncated = Truncation{e.Index, l.Last, first.Term, id}
			l.truncatedName = first.name
		}
		l.tail, l.Last = l.tail.upTo(before), min(l.Last, before)
	case trace.Commit:
		l.Commit, l.Last = e.Index, max(l.Last, e.Index)
		if l.Restored != 0 && e.Index == l.Restored { // A snapshot takes effect without an event for each entry.
			l.Applied, l.AppliedTerm = e.Index, uint64(e.Term)
		}
	case trace.Apply:
		l.Applied, l.AppliedTerm = e.Index, uint64(e.Term)
	}
	setVersion(&m.log, id, l)
}

func (m *member) compact(id trace.EventID, index uint64) {
	l, _ := lastVersion(m.log)
	l.Compacted = min(index, l.Last)
	setVersion(&m.log, id, l)
}

func (m *member) restore(id trace.EventID, index uint64) {
	l, _ := lastVersion(m.log)
	l.Restored = index
	setVersion(&m.log, id, l)
}

// replaceLog replaces a member's log with the one on its disk. Unchanged entries keep their source events, so that they
// do not look new after a restart.
func (m *member) replaceLog(id trace.EventID, disk vocab.DiskLog) {
	had, _ := lastVersion(m.log)
	l := Log{Known: true, Compacted: disk.Compacted, Last: disk.Compacted + uint64(len(disk.Terms)),
		Commit: disk.Commit, Applied: disk.Applied, AppliedTerm: had.AppliedTerm, Restored: min(had.Restored, disk.Compacted)}
	entries := had.Entries(disk.Compacted + 1)
	for i, term := range disk.Terms {
		e := &link{vocab.EntryID{Term: uint64(term), Index: disk.Compacted + 1 + uint64(i)}, id, l.tail, ""}
		if i < len(entries) && entries[i].EntryID == e.EntryID {
			e.source = entries[i].Source
		}
		l.tail = e
	}
	setVersion(&m.log, id, l)
}

// Match returns the index up to which a leader knows that a member's log agrees with its own, and whether the trace
// shows that index.
func (s State) Match(leader, follower trace.NodeID, g trace.GroupID) (index uint64, known bool) {
	if leader == 0 {
		return 0, false
	}
	role, term, ok := s.Role(leader, g)
	switch {
	case !ok || role != trace.Leader || len(s.Trace().Annotations()) == 0:
		return 0, false
	case follower == leader:
		// A leader counts its own entries only once its disk has synced them.
		if d := s.Disk(leader); d.Syncing && d.Write.First != 0 {
			return d.Write.First - 1, true
		}
		return s.Log(leader, g).Last, true
	}
	// Raft forgets a member's progress when it is removed, so what was acknowledged before it was last added does not count.
	m, id, added := s.member(leader, g), s.Trace().Node(follower).ID, trace.NoEvent
	var listed vocab.Member
	for _, v := range slices.Backward(versionsUpTo(m.configs, s.Event())) {
		members := v.value.Members()
		i := slices.IndexFunc(members, func(m vocab.Member) bool { return m.Node == id })
		if i < 0 || known && members[i] != listed {
			break
		}
		listed, added, known = members[i], v.since, true
	}
	if match, since := versionAt(m.matches[follower], s.Event()); known && match.Term == term && since > added {
		index = match.Index
	}
	return index, known
}
