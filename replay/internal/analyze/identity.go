package analyze

import (
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// diskLoss is when a node of a cluster came back with another identity.
type diskLoss struct {
	cluster int
	at      corrected.Time
}

// rebuilt reports whether a node of a cluster came back as another between two moments: one that is set up anew at the same
// addresses counts its terms from the beginning.
func rebuilt(losses []diskLoss, cluster int, from, to corrected.Time) bool {
	return slices.ContainsFunc(losses, func(b diskLoss) bool { return b.cluster == cluster && from < b.at && b.at <= to })
}

// identities finds nodes that came back at the same address with another identity: they lost their disks. Where the log went with
// the disk, the masters tell with whom they had to do. A node of Cassandra is known by its address, and its host ID lies on its disk.
func (j *identitySearch) identities(n roster.NodeIndex) {
	if incarnations := j.roster.Nodes[n].Incarnations; j.roster.Nodes[n].Profile.AddressIsIdentity {
		facts := j.byNode[n]
		if incarnations[0].ReportedOnly && len(incarnations) > 1 {
			ups := j.indexes[n].ups
			facts = slices.Concat(ups[:len(ups)-len(j.from(ups, j.Corrected(n, incarnations[1].From)))], facts)
		}
		j.changes(n, facts, hostIDs())
	}
	if len(j.roster.Nodes[n].FormerIDs) == 0 {
		return
	}
	if !j.changes(n, j.byNode[n], func(f *timeline.Fact) string { return j.roster.Owner(int(f.Ref.Log), f.Statement) }) {
		j.changes(n, j.indexes[n].arrivals, func(f *timeline.Fact) string { return f.Statement.Peer })
	}
}

// earlierID is an identity that a node had before its log begins.
const earlierID = "?"

// hostIDs returns what tells a host ID of a node of Cassandra: it names one only when it makes it. Who takes part has one.
func hostIDs() func(f *timeline.Fact) string {
	made := false
	return func(f *timeline.Fact) string {
		switch {
		case f.Kind == text.NewIdentity:
			made = true
			return f.Statement.Text
		case !made && (f.Kind == text.PeerUp || caughtUp(f)):
			return earlierID
		}
		return ""
	}
}

// changes finds where a node's identity changed from one fact to the next, and reports whether it did.
func (j *identitySearch) changes(n roster.NodeIndex, facts []int, identity func(*timeline.Fact) string) (found bool) {
	p := &j.roster.Nodes[n]
	last, seen := (*timeline.Fact)(nil), map[string]bool{}
	was := ""
	for _, i := range facts {
		f := &j.facts[i]
		if f.Provenance == trace.Inferred {
			continue
		}
		id := identity(f)
		if id == "" {
			continue
		}
		if was != "" && id != was && !seen[id] && (was != earlierID || !j.oneStart(n, last, f)) {
			found = true
			ended, began := j.cameBack(n, last, f)
			v := draft{kind: check.AddressChanged, from: began, to: f.At, nodes: []roster.NodeIndex{n}, refs: []logfile.Ref{last.Ref, f.Ref},
				text: j.name(n) + " came back at another address after at most " + format.Duration(began.Sub(ended)) + ": " + was + " before, now " + id}
			if f.Kind == text.NewIdentity || !strings.HasPrefix(p.Address, p.ID) { // else the address is all its identity
				j.diskLosses = append(j.diskLosses, diskLoss{p.Cluster, f.At})
				v.kind = check.IdentityChanged
				v.text = j.name(n) + " at " + p.Address + " came back with another identity after at most " + format.Duration(began.Sub(ended)) + ": it was " + was + " and is now " + id
				if f.Kind == text.NewIdentity { // which it gives up again if it is told to replace itself
					v.text = j.name(n) + " at " + p.Address + " came back with an empty disk after at most " + format.Duration(began.Sub(ended))
				}
			}
			j.add(v)
		}
		seen[id] = true
		last, was = f, id
	}
	return found
}

// oneStart reports whether a node wrote two lines as one of its processes started: Cassandra 2 greets its seeds before it makes its host ID.
func (j *pass) oneStart(n roster.NodeIndex, first, second *timeline.Fact) bool {
	return first.Node == n && slices.ContainsFunc(j.roster.Nodes[n].Incarnations, func(l roster.Incarnation) bool {
		return l.Started && l.From <= first.Raw && second.Raw <= min(l.To, l.From+threshold.StartupTime)
	})
}

// cameBack returns when the process ended in which a node had its former identity, and when the one began in which it has another, by
// its last fact of the one and its first of the other. Of a node without such lines the facts are all that is known.
func (j *pass) cameBack(n roster.NodeIndex, last, f *timeline.Fact) (ended, began corrected.Time) {
	incarnations := j.roster.Nodes[n].Incarnations
	i, _ := slices.BinarySearch(j.indexes[n].earliest, f.Raw+1)
	if f.Node != n || i < 2 || incarnations[i-1].From <= last.Raw {
		return last.At, f.At
	}
	if began = j.Corrected(n, incarnations[i-1].From); incarnations[i-2].ReportedOnly { // others know only when they missed it
		return last.At, began
	}
	return j.Corrected(n, incarnations[i-2].To), began
}

// identitySearch notes when disks were lost.
type identitySearch struct {
	*pass
	diskLosses []diskLoss
}
