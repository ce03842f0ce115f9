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

// identityChange holds a node's last fact under its old ID and its first fact under its new ID.
type identityChange struct {
	last, first *timeline.Fact
	was, is     string
}

// identityChanges finds the points at which a node came back with a different ID. A Cassandra node is known by its
// address, so its host IDs are compared. If a Kudu server's old log was lost with its disk, the masters' lines about
// its registrations still show both UUIDs.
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
	ownID := func(f *timeline.Fact) string { return j.Roster.Owner(int(f.Ref.Log), f.Statement) }
	if own := j.changes(n, j.Own(n), ownID); len(own) > 0 {
		return append(all, own...)
	}
	registeredID := func(f *timeline.Fact) string { return f.Statement.Peer }
	return append(all, j.changes(n, j.Reported(roster.None, n, registering), registeredID)...)
}

// earlierID is a placeholder for an unknown host ID that a node created before its log begins.
const earlierID = "?"

// hostIDs returns a function that extracts a Cassandra node's host ID from its facts, which must be passed in order. A
// node logs its ID only when it creates it:
//
//	No host ID found, created <id> …
//
// A node that is active in the cluster before such a line must already have had an ID, which is returned as earlierID.
func hostIDs() func(f *timeline.Fact) string {
	made := false
	return func(f *timeline.Fact) string {
		isActive := f.Kind == text.PeerUp || timeline.CaughtUp(f)
		switch {
		case f.Kind == text.NewIdentity:
			made = true
			return f.Statement.Text
		case !made && isActive:
			return earlierID
		}
		return ""
	}
}

// changes returns the moments at which a node gets an ID that it has not had before. The callback returns the ID that a
// fact shows, or "" if it shows none.
func (j *pass) changes(n roster.NodeIndex, facts evidence.Series, identity func(*timeline.Fact) string) (all []identityChange) {
	var last *timeline.Fact
	was, seen := "", map[string]bool{}
	for _, f := range facts {
		if f.Provenance == trace.Inferred {
			continue
		}
		if id := identity(f); id != "" {
			if was != "" && !seen[id] {
				isFirstID := was == earlierID && j.oneStart(n, last, f)
				if !isFirstID {
					all = append(all, identityChange{last: last, first: f, was: was, is: id})
				}
			}
			seen[id], last, was = true, f, id
		}
	}
	return all
}

// oneStart reports whether a node wrote two lines during the same process start. Cassandra 2 contacts its seeds before
// it creates its first host ID, which must not be mistaken for a change of ID.
func (j *pass) oneStart(n roster.NodeIndex, first, second *timeline.Fact) bool {
	l, ok := j.Process(n, first.Raw)
	return first.Node == n && ok && l.Started && second.Raw <= min(l.To, l.From+threshold.StartupTime)
}

// lostDisk reports whether a change of ID means that the node lost its disk. If the node's ID is just its address, the
// change only means that the node moved.
func (j *pass) lostDisk(n roster.NodeIndex, c identityChange) bool {
	return c.first.Kind == text.NewIdentity || !strings.HasPrefix(j.Node(n).Address, j.Node(n).ID)
}

// rebuilt reports whether any node of a cluster lost its disk in the given interval. A cluster that is set up again at
// the same addresses reuses its terms, so two leaders in one term are then no violation of Raft.
func (j *pass) rebuilt(cluster int, from, to corrected.Time) bool {
	for n, p := range roster.ByNode(j.Roster.Nodes) {
		wiped := func(c identityChange) bool { return j.lostDisk(n, c) && from < c.first.At && c.first.At <= to }
		if p.Cluster == cluster && len(p.FormerIDs) > 0 && slices.ContainsFunc(j.identityChanges(n), wiped) {
			return true
		}
	}
	return false
}

// identities reports a node that came back at the same address with a new ID, or as the same node at a new address.
func (j *pass) identities(n roster.NodeIndex) {
	for _, c := range j.identityChanges(n) {
		// The two facts bound the node's absence. Its own log, if it has one, may give more exact times.
		ended, began := c.last.At, c.first.At
		if stop := j.StopBefore(n, began); c.first.Node == n && stop != nil && stop.Next > ended && stop.Next <= began {
			began = stop.Next
			// If only peers reported the process, stop.Last is when they missed the node, not when it really stopped.
			if !stop.Process.ReportedOnly {
				ended = stop.Last
			}
		}
		kind := check.AddressChanged
		says := claim.New(claim.NewAddress).
			With("away", claim.AtMost(began.Sub(ended))).
			With("old", claim.Quote(c.was)).
			With("new", claim.Quote(c.is)).
			With("address", claim.Quote(j.Node(n).Address))
			// If a Cassandra node created a new host ID, say only that its disk was empty. The node may not keep that
			// ID: it returns to its old one if it was started to replace itself.
		if c.first.Kind == text.NewIdentity {
			kind, says.Kind = check.IdentityChanged, claim.EmptyDisk
		} else if j.lostDisk(n, c) {
			kind, says.Kind = check.IdentityChanged, claim.NewIdentity
		}
		j.add(kind, says.Of(n).During(began, c.first.At).By(c.first.Ref, c.last.Ref))
	}
}
