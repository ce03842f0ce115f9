package roster

import (
	"maps"
	"slices"

	"tabletop/replay/internal/logfile"
	"tabletop/replay/text"
)

// A log of etcd that begins late may never name its writer, whom the others name as their peer. A member does not speak
// of itself as of a peer, which often leaves only one that it can be.

// withoutOnlyMembersLeft gives their identities to such writers, and returns the others.
func (c *resolver) withoutOnlyMembersLeft(writers []unnamedWriter) []unnamedWriter {
	const most = 16 // members: no cluster has more
	if len(writers) > most {
		return writers
	}
	for again := true; again; { // each one that is found leaves fewer for the others
		again = false
		for k, u := range writers {
			id := c.onlyMemberLeft(u, len(writers))
			if id == "" {
				continue
			}
			for _, i := range u.logs {
				c.give(i, id)
			}
			writers, again = slices.Delete(writers, k, k+1), true
			break
		}
	}
	return writers
}

// onlyMemberLeft returns the one member that a writer can be, of so many without a name. It is empty if there is none.
func (c *resolver) onlyMemberLeft(u unnamedWriter, unnamed int) string {
	own := c.Logs[u.logs[0]]
	if !own.Profile().PeerStreams {
		return ""
	}
	peers, members, listed := map[string]bool{}, map[string]bool{}, false
	for i, l := range c.Logs {
		if !l.Profile().PeerStreams || !l.Sink.Overlaps(own.Sink) {
			continue
		}
		for k := range l.Statements {
			st := &l.Statements[k]
			listed = listed || st.Kind == text.Members && len(st.Yes) > 0
			for _, id := range mentioned(st) {
				members[id] = true
			}
			if slices.Contains(u.logs, i) && (st.Kind == text.Unreachable || st.Kind == text.PeerUp || st.Kind == text.Late) {
				peers[st.Peer] = true
			}
		}
	}
	unlogged := slices.DeleteFunc(slices.Sorted(maps.Keys(members)), func(id string) bool {
		return slices.ContainsFunc(c.Logs, func(l *logfile.Log) bool { return slices.Contains(l.IDs, id) })
	})
	// Without a list of the members, the writer may be one that nobody names.
	allNamed := listed || len(unlogged) == unnamed && len(members) > 2
	left := slices.DeleteFunc(unlogged, func(id string) bool { return peers[id] })
	if !allNamed || len(left) != 1 {
		return ""
	}
	return left[0]
}

// MayBeAnother reports whether a node is known only by its file, and others name a node like it that has no log.
func (c *Roster) MayBeAnother(n NodeIndex) bool {
	p := &c.Nodes[n]
	if !p.Unnamed {
		return false
	}
	for i := range c.Nodes {
		if other := &c.Nodes[i]; !other.HasLines && other.Cluster == p.Cluster && other.Kind == p.Kind {
			return true
		}
	}
	return false
}
