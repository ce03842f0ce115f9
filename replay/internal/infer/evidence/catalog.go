package evidence

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// clusterIDs selects the lines that show which catalog a Kudu master has. The first leader writes a random cluster ID
// into the catalog, so different IDs mean different catalogs.
//
//	Generated new cluster ID: <id>
//	Loaded cluster ID: <id>
var clusterIDs = Where(func(f *timeline.Fact) bool {
	return createsCatalog(f) || f.Statement.Reason == text.ReasonClusterIDLoaded
})

func createsCatalog(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonClusterIDGenerated
}

// SecondCatalog returns a claim that some Kudu masters ended up with a different catalog than their cluster originally
// had. It returns false if all masters kept the original catalog.
func (r *Record) SecondCatalog(member roster.NodeIndex) (says claim.Claim, found bool) {
	lines := r.InCluster(member, clusterIDs)
	if len(lines) == 0 {
		return claim.Claim{}, false
	}
	first, isOlder := oldestCatalog(lines)
	var keepers, others claim.Nodes
	for _, n := range r.Logged(member) {
		last := r.Stated(n, clusterIDs).Last()
		switch {
		case last == nil:
		case last.Statement.Text != first.Statement.Text:
			others = append(others, n)
		case len(r.Wipes(n)) == 0:
			keepers = append(keepers, n)
		}
	}
	if len(others) == 0 {
		return claim.Claim{}, false
	}
	id := r.Stated(others[0], clusterIDs).Last().Statement.Text
	second := lines.Find(func(f *timeline.Fact) bool { return f.Statement.Text == id })
	says = claim.New(claim.SecondCatalog).Of(others...).During(second.At, second.At).By(second.Ref, first.Ref)
	return says.With("keepers", keepers).With("new", claim.Flag(isOlder && createsCatalog(second))), true
}

// oldestCatalog picks the Kudu catalog that seems to be the oldest, and returns the first line that mentions it. A
// catalog whose creation is in no log must be older than the logs, even if its master is the last to start. If there are
// several such catalogs, their order is unknown and the second result is false.
func oldestCatalog(lines Series) (first *timeline.Fact, certain bool) {
	seen := map[string]bool{}
	for _, f := range lines {
		seen[f.Statement.Text] = seen[f.Statement.Text] || createsCatalog(f)
	}
	var onlyLoaded Series
	for _, f := range lines {
		if !seen[f.Statement.Text] {
			seen[f.Statement.Text] = true
			onlyLoaded = append(onlyLoaded, f)
		}
	}
	if len(onlyLoaded) == 0 {
		return lines[0], true
	}
	return onlyLoaded[0], len(onlyLoaded) == 1
}
