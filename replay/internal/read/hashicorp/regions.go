package hashicorp

import (
	"slices"
	"strings"

	"tabletop/replay/text"
)

// withoutOtherRegions drops what a log of Nomad says of the servers of other regions. They gossip in one pool, but each
// region has a raft group of its own. A name ends with its region, and the log's own is that of the servers in its lines
// of raft. Where these tell of none, no region is taken for it.
func withoutOtherRegions(statements []says) []says {
	regionAt := map[string]string{} // by address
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
