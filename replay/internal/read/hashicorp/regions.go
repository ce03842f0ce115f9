package hashicorp

import (
	"slices"
	"strings"

	"tabletop/replay/text"
)

// withoutOtherRegions drops a Nomad log's statements about servers in other regions. All regions share one gossip pool,
// but each has its own Raft group.
//
// A server's name ends with its region, as in "s1.east". The raft library mentions only servers of the writer's own
// region, which tells us the region to keep. If a log has several regions and no such mention, none of them is kept.
func withoutOtherRegions(statements []says) []says {
	regionAt := map[string]string{} // This maps a server's address to its region.
	regions := map[string]bool{}
	for _, st := range statements {
		if st.Group == ofAnyRegion && st.Text != "" {
			regionAt[st.PeerAddress] = regionOf(st.Text)
			regions[regionOf(st.Text)] = true
		}
	}
	if len(regions) < 2 {
		return statements
	}

	own := map[string]bool{}
	for _, st := range statements {
		if st.Group != "" {
			continue
		}
		for _, address := range slices.Concat([]string{st.Node, st.Peer, st.PeerAddress}, st.Yes, st.No) {
			if region, ok := regionAt[address]; ok {
				own[region] = true
			}
		}
	}
	return slices.DeleteFunc(statements, func(st says) bool {
		name := st.Peer
		if st.Kind == text.Called {
			name = st.Text
		}
		return st.Group != "" && regions[regionOf(name)] && !own[regionOf(name)]
	})
}

func regionOf(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }
