package etcd

import "tabletop/replay/text"

// Profile describes etcd's logging behaviour and default timeouts, which determine what can be inferred from its logs.
func Profile() text.Profile {
	return text.Profile{
		System:              "etcd",
		ElectionsAtInfo:     true,
		IdentityFromCluster: true,
		BootstrapsInTermOne: true,
		PeerStreams:         true,
		LogsTerms:           true,
		VotersIgnoreCalls:   true,
		FollowersLogLeader:  true,
		LeadersResign:       true,
		Timeouts:            text.Timeouts{Election: 1_000_000, Stream: 5_000_000, StreamHeartbeat: 1_700_000},
	}
}
