package cassandra

import "tabletop/replay/text"

// Profile describes Cassandra's logging behaviour and default timeouts, which determine what can be inferred from its
// logs.
func Profile() text.Profile {
	return text.Profile{
		Title:             "Cassandra",
		System:            "cassandra",
		AddressIsIdentity: true,
		StartupChecks:     true,
		Timeouts: text.Timeouts{
			Gossip:   1_100_000,
			GCReport: 400_000, // We recorded a garbage collection that was logged 0.33 s after it ended.
		},
	}
}
