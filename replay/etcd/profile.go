package etcd

import "tabletop/replay/text"

// Profile returns what both forms of etcd's logs allow to infer.
func Profile() text.Profile {
	return text.Profile{System: "etcd", ElectionsAtInfo: true, IdentityFromCluster: true, BootstrapsInTermOne: true, PeerStreams: true,
		LogsTerms: true, VotersIgnoreCalls: true, FollowersLogLeader: true, LeadersResign: true,
		Timeouts: text.Timeouts{Election: 1_000_000, Stream: 5_000_000, StreamHeartbeat: 1_700_000}}
}
