package roster

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// An etcd log that begins after startup may never give its writer's member ID, although the other members mention that
// ID as a peer. A member never mentions itself as a peer, so the writer can often be found by elimination.

// identifyByElimination finds the member IDs of etcd logs that do not identify their writer, by ruling out the other
// members. It returns the writers that remain unidentified.
func (c *resolver) identifyByElimination(writers []unnamedWriter) []unnamedWriter {
	const maxMembers = 16 // No etcd cluster is larger than this.
	if len(writers) > maxMembers {
		return writers
	}
	// Start over after each success, because it leaves fewer candidates for the remaining writers.
	for again := true; again; {
		again = false
		for k, u := range writers {
			id := cmp.Or(c.memberOnOwnHost(u), c.onlyMemberLeft(u, len(writers)))
			if id == "" {
				continue
			}
			for _, i := range u.logs {
				c.assignLog(i, id)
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

// memberOnOwnHost identifies the writer of an etcd log by its host. A connection error gives the IP addresses of both
// the writer and its peer:
//
//	failed to read 25d6c83b370ba460 on stream MsgApp v2 (read tcp 192.0.2.1:59254->192.0.2.2:2380: i/o timeout)
//
// If other logs reach exactly one member at the writer's IP address, and that member has no log yet, it returns that
// member's ID. Otherwise it returns "".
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
			case ends[1] == ends[2]: // Several members run on one host, so a host does not identify a member.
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

// forgetLikelyWriters avoids listing an etcd member twice: once as the unidentified writer of a log, and once as a peer
// that seems to have no log. It erases the IDs of such peers from the statements. To lose no evidence, it erases a peer
// only if the logs say no more than that the peer connected, raised an alarm, or was due a heartbeat that came late.
func (c *resolver) forgetLikelyWriters(writers []unnamedWriter) {
	mentions, matters := map[string][]*text.Statement{}, map[string]bool{}
	// For each member ID, collect the writers that mention it as a peer, and so cannot be that member.
	namedBy := map[string]map[int]bool{}
	for i, l := range c.Logs {
		writer := slices.IndexFunc(writers, func(u unnamedWriter) bool { return slices.Contains(u.logs, i) })
		for k := 0; k < len(l.Statements) && l.Profile().PeerStreams; k++ {
			st := &l.Statements[k]
			connects := st.Kind == text.PeerUp || st.Kind == text.Connects || st.Kind == text.Accepts
			for _, id := range mentioned(st) {
				mentions[id] = append(mentions[id], st)
				if !connects && !isAboutWriter(st) {
					matters[id] = true
				}
				if namedBy[id] == nil {
					namedBy[id] = map[int]bool{}
				}
				// A member that a log mentions is normally not that log's writer. Alarms are the exception, because a
				// member logs its own alarms too.
				if writer >= 0 && st.Kind != text.Full {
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
			if !isAboutWriter(st) {
				st.Kind = text.Note
			}
		}
	}
}

// isAboutWriter reports whether a statement keeps its meaning without the peer that it names.
func isAboutWriter(st *text.Statement) bool { return st.Kind == text.Full || st.Kind == text.Late }

// onlyMemberLeft finds by elimination which etcd member wrote an unidentified log. It rules out the members that
// already have a log, and the members that this log mentions as peers:
//
//	"msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8"
//
// It returns the ID of the one remaining member, or "" if the answer is not certain. The last argument is the total
// number of unidentified writers.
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
			if st.Kind == text.Members && len(st.Yes) > 0 {
				listed = true
			}
			for _, id := range mentioned(st) {
				members[id] = true
			}
			aboutPeer := st.Kind == text.Unreachable || st.Kind == text.PeerUp || st.Kind == text.Late
			if aboutPeer && slices.Contains(u.logs, i) {
				peers[st.Peer] = true
			}
		}
	}
	unlogged := slices.DeleteFunc(sorting.Sorted(maps.Keys(members)), c.hasLog)
	// Elimination works only if we know all members. Otherwise the writer may be a member that no line mentions.
	countsMatch := len(unlogged) == unnamed && len(members) > 2
	allNamed := listed || countsMatch
	left := slices.DeleteFunc(unlogged, func(id string) bool { return peers[id] })
	if !allNamed || len(left) != 1 {
		return ""
	}
	return left[0]
}

// MayBeAnother reports whether a node may be listed twice. That is so if its log never identifies it, and its cluster
// has a node of the same kind that has no log.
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
