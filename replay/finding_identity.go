package replay

import (
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// born is when a node of a cluster came back with another identity.
type born struct {
	cluster int
	at      int64
}

// rebuilt reports whether a node of a cluster came back as another between two moments: one that is set up anew at the same
// addresses counts its terms from the beginning.
func (j *judging) rebuilt(cluster int, from, to int64) bool {
	return slices.ContainsFunc(j.reborn, func(b born) bool { return b.cluster == cluster && from < b.at && b.at <= to })
}

// identities finds nodes that came back at the same address with another identity: they lost their disks. Where the log went with
// the disk, the masters tell with whom they had to do. A node of Cassandra is known by its address, and its host ID lies on its disk.
func (j *judging) identities(n int) {
	if lives := j.cast.players[n].lives; j.cast.players[n].profile.AddressIsIdentity {
		facts := j.byNode[n]
		if lives[0].unheard && len(lives) > 1 {
			ups := j.pasts[n].ups
			facts = slices.Concat(ups[:len(ups)-len(j.from(ups, j.corrected(n, lives[1].from)))], facts)
		}
		j.changes(n, facts, hostIDs())
	}
	if len(j.cast.players[n].former) == 0 {
		return
	}
	if !j.changes(n, j.byNode[n], func(f *fact) string { return j.cast.owners(int(f.ref.log), f.st) }) {
		j.changes(n, j.pasts[n].arrivals, func(f *fact) string { return f.st.Peer })
	}
}

// earlierID is an identity that a node had before its log begins.
const earlierID = "?"

// hostIDs returns what tells a host ID of a node of Cassandra: it names one only when it makes it. Who takes part has one.
func hostIDs() func(f *fact) string {
	made := false
	return func(f *fact) string {
		switch {
		case f.what == text.NewIdentity:
			made = true
			return f.st.Text
		case !made && (f.what == text.PeerUp || caughtUp(f)):
			return earlierID
		}
		return ""
	}
}

// changes finds where a node's identity changed from one fact to the next, and reports whether it did.
func (j *judging) changes(n int, facts []int, identity func(*fact) string) (found bool) {
	p := &j.cast.players[n]
	last, seen := (*fact)(nil), map[string]bool{}
	was := ""
	for _, i := range facts {
		f := &j.facts[i]
		if f.prov == trace.Inferred {
			continue
		}
		id := identity(f)
		if id == "" {
			continue
		}
		if was != "" && id != was && !seen[id] {
			found = true
			ended, began := j.cameBack(n, last, f)
			v := verdict{kind: check.AddressChanged, from: began, to: f.at, nodes: []int{n}, refs: []ref{last.ref, f.ref},
				text: j.name(n) + " came back at another address after at most " + span(ended, began) + ": " + was + " before, now " + id}
			if f.what == text.NewIdentity || !strings.HasPrefix(p.address, p.id) { // else the address is all its identity
				j.reborn = append(j.reborn, born{p.cluster, f.at})
				v.kind = check.IdentityChanged
				v.text = j.name(n) + " at " + p.address + " came back with another identity after at most " + span(ended, began) + ": it was " + was + " and is now " + id
				if f.what == text.NewIdentity { // which it gives up again if it is told to replace itself
					v.text = j.name(n) + " at " + p.address + " came back with an empty disk after at most " + span(ended, began)
				}
			}
			j.add(v)
		}
		seen[id] = true
		last, was = f, id
	}
	return found
}

// cameBack returns when the process ended in which a node had its former identity, and when the one began in which it has another, by
// its last fact of the one and its first of the other. Of a node without such lines the facts are all that is known.
func (j *judging) cameBack(n int, last, f *fact) (ended, began int64) {
	lives := j.cast.players[n].lives
	i, _ := slices.BinarySearch(j.pasts[n].earliest, f.raw+1)
	if f.node != n || i < 2 || lives[i-1].from <= last.raw {
		return last.at, f.at
	}
	if began = j.corrected(n, lives[i-1].from); lives[i-2].unheard { // others know only when they missed it
		return last.at, began
	}
	return j.corrected(n, lives[i-2].to), began
}
