package kudu

import "tabletop/replay/text"

// Profile describes Kudu's logging behaviour and default timeouts, which determine what can be inferred from its logs.
func Profile() text.Profile {
	return text.Profile{
		Title:              "Kudu",
		System:             "kudu",
		LogsTerms:          true,
		ElectionsAtInfo:    true,
		TabletServers:      true,
		AddressesInConfigs: true,
		RepeatsFailures:    true,
		TimersNeedNoDisk:   true,
		NamesLostLeader:    true,
		Timeouts: text.Timeouts{
			LeaderFailure: 1_500_000,
			Heartbeat:     500_000,
			Call:          32_000_000, // This is the RPC timeout of 30 s, plus a margin.
			Negotiation:   3_000_000,
			FailureRepeat: 2_500_000, // A leader retries with every heartbeat, and logs every fifth failure.
		},
	}
}
