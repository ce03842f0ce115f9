package kudu

import "tabletop/replay/text"

// Profile returns what Kudu's logs allow to infer.
func Profile() text.Profile {
	return text.Profile{Title: "Kudu",
		System: "kudu", LogsTerms: true, ElectionsAtInfo: true, TabletServers: true, AddressesInConfigs: true, RepeatsFailures: true,
		TimersNeedNoDisk: true, NamesLostLeader: true,
		Timeouts: text.Timeouts{
			LeaderFailure: 1_500_000,
			Heartbeat:     500_000,
			Call:          32_000_000, // a call times out after 30 s
			Negotiation:   3_000_000,
			FailureRepeat: 2_500_000, // "this message will repeat every 5th retry", and it tries with each heartbeat
		}}
}
