package analyze

import (
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var registering = evidence.Where(func(f *timeline.Fact) bool { return roster.Registers(f.Statement) })

// identityChange is the last fact of a node under one identity, and the first under the next.
type identityChange struct {
	last, first *timeline.Fact
	was, is     string
}

// identityChanges finds where a node came back as another. Where its log went with its disk, the masters tell with whom they had to do.
// A node of Cassandra is known by its address, and its host ID lies on its disk.
func (j *pass) identityChanges(n roster.NodeIndex) (all []identityChange) {
	p := j.Node(n)
	if facts := j.Own(n); p.Profile.AddressIsIdentity && len(p.Incarnations) > 0 {
		if p.Incarnations[0].ReportedOnly && len(p.Incarnations) > 1 {
			facts = slices.Concat(j.Reported(roster.None, n, ups).Before(j.Corrected(n, p.Incarnations[1].From)), facts)
		}
		all = j.changes(n, facts, hostIDs())
	}
	if len(p.FormerIDs) == 0 {
		return all
	}
	if own := j.changes(n, j.Own(n), func(f *timeline.Fact) string { return j.Roster.Owner(int(f.Ref.Log), f.Statement) }); len(own) > 0 {
		return append(all, own...)
	}
	return append(all, j.changes(n, j.Reported(roster.None, n, registering), func(f *timeline.Fact) string { return f.Statement.Peer })...)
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
		case !made && (f.Kind == text.PeerUp || timeline.CaughtUp(f)):
			return earlierID
		}
		return ""
	}
}

// changes finds where a node's identity changed from one fact to the next.
func (j *pass) changes(n roster.NodeIndex, facts evidence.Series, identity func(*timeline.Fact) string) (all []identityChange) {
	var last *timeline.Fact
	was, seen := "", map[string]bool{}
	for _, f := range facts {
		if f.Provenance == trace.Inferred {
			continue
		}
		if id := identity(f); id != "" {
			if was != "" && !seen[id] && (was != earlierID || !j.oneStart(n, last, f)) {
				all = append(all, identityChange{last, f, was, id})
			}
			seen[id], last, was = true, f, id
		}
	}
	return all
}

// oneStart reports whether a node wrote two lines as one of its processes started: Cassandra 2 greets its seeds before it makes its host ID.
func (j *pass) oneStart(n roster.NodeIndex, first, second *timeline.Fact) bool {
	l, ok := j.Process(n, first.Raw)
	return first.Node == n && ok && l.Started && second.Raw <= min(l.To, l.From+threshold.StartupTime)
}

// lostDisk reports whether a change is more than one of the address, which may be all of a node's identity.
func (j *pass) lostDisk(n roster.NodeIndex, c identityChange) bool {
	return c.first.Kind == text.NewIdentity || !strings.HasPrefix(j.Node(n).Address, j.Node(n).ID)
}

// rebuilt reports whether a node of a cluster lost its disk between two moments: one that is set up anew at the same addresses counts its
// terms from the beginning.
func (j *pass) rebuilt(cluster int, from, to corrected.Time) bool {
	for n, p := range roster.ByNode(j.Roster.Nodes) {
		if p.Cluster == cluster && len(p.FormerIDs) > 0 &&
			slices.ContainsFunc(j.identityChanges(n), func(c identityChange) bool { return j.lostDisk(n, c) && from < c.first.At && c.first.At <= to }) {
			return true
		}
	}
	return false
}

// identities tells of a node that came back at the same address with another identity, or as the same at another address.
func (j *pass) identities(n roster.NodeIndex) {
	for _, c := range j.identityChanges(n) {
		ended, began := c.last.At, c.first.At // of a node without lines of its own
		if stop := j.StopBefore(n, began); c.first.Node == n && stop != nil && stop.Next > ended && stop.Next <= began {
			if began = stop.Next; !stop.Process.ReportedOnly { // else others know only when they missed it
				ended = stop.Last
			}
		}
		kind := check.AddressChanged
		says := claim.New(claim.NewAddress).
			With("away", claim.AtMost(began.Sub(ended))).
			With("old", claim.Quote(c.was)).
			With("new", claim.Quote(c.is)).
			With("address", claim.Quote(j.Node(n).Address))
		if c.first.Kind == text.NewIdentity { // which it gives up again if it is told to replace itself
			kind, says.Kind = check.IdentityChanged, claim.EmptyDisk
		} else if j.lostDisk(n, c) {
			kind, says.Kind = check.IdentityChanged, claim.NewIdentity
		}
		j.add(kind, says.Of(n).During(began, c.first.At).By(c.first.Ref, c.last.Ref))
	}
}
