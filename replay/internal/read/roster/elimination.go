package roster

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/read/logfile"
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
			id := cmp.Or(c.memberOnOwnHost(u), c.onlyMemberLeft(u, len(writers)))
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
	if len(writers) > 1 {
		c.forgetLikelyWriters(writers)
	}
	return writers
}

var connection = regexp.MustCompile(`tcp ([\d.]+):\d+->([\d.]+):\d+`)

// memberOnOwnHost returns the one member without a log that others reach on a writer's host, empty if there is none.
// The error of a connection names the hosts of both its ends.
func (c *resolver) memberOnOwnHost(u unnamedWriter) string {
	own, onHost := map[string]bool{}, map[string][]string{}
	for i, l := range c.Logs {
		for k := 0; k < len(l.Statements) && l.Profile().PeerStreams; k++ {
			st := &l.Statements[k]
			if st.Kind != text.Unreachable || st.Peer == "" || !strings.Contains(st.Text, "->") {
				continue
			}
			switch ends := connection.FindStringSubmatch(st.Text); {
			case ends == nil:
			case ends[1] == ends[2]: // several members share it
				return ""
			case slices.Contains(u.logs, i):
				own[ends[1]] = true
			case !slices.Contains(onHost[ends[2]], st.Peer):
				onHost[ends[2]] = append(onHost[ends[2]], st.Peer)
			}
		}
	}
	for host := range own {
		if ids := onHost[host]; len(own) == 1 && len(ids) == 1 && !c.hasLog(ids[0]) {
			return ids[0]
		}
	}
	return ""
}

func (c *resolver) hasLog(id string) bool {
	return slices.ContainsFunc(c.Logs, func(l *logfile.Log) bool { return slices.Contains(l.IDs, id) })
}

// forgetLikelyWriters drops the members without a log that are most likely some of the writers, and so would be counted
// twice. It drops only those of whom nothing is said but that they connected or raised an alarm.
func (c *resolver) forgetLikelyWriters(writers []unnamedWriter) {
	mentions, matters := map[string][]*text.Statement{}, map[string]bool{}
	namedBy := map[string]map[int]bool{} // the writers that speak of it as of a peer
	for i, l := range c.Logs {
		writer := slices.IndexFunc(writers, func(u unnamedWriter) bool { return slices.Contains(u.logs, i) })
		for k := 0; k < len(l.Statements) && l.Profile().PeerStreams; k++ {
			st := &l.Statements[k]
			connects := st.Kind == text.PeerUp || st.Kind == text.Connects || st.Kind == text.Accepts
			for _, id := range mentioned(st) {
				mentions[id] = append(mentions[id], st)
				matters[id] = matters[id] || !connects && st.Kind != text.Full
				if namedBy[id] == nil {
					namedBy[id] = map[int]bool{}
				}
				if writer >= 0 && st.Kind != text.Full { // every member logs an alarm, its own too
					namedBy[id][writer] = true
				}
			}
		}
	}
	maps.DeleteFunc(mentions, func(id string, _ []*text.Statement) bool { return c.hasLog(id) })
	for id, all := range mentions {
		if len(mentions) > len(writers) || matters[id] || len(namedBy[id]) == len(writers) {
			continue
		}
		for _, st := range all {
			st.Peer = ""
			if st.Kind != text.Full {
				st.Kind = text.Note
			}
		}
	}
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
	unlogged := slices.DeleteFunc(slices.Sorted(maps.Keys(members)), c.hasLog)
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
