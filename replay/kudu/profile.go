package kudu

import "tabletop/replay/text"

// Profile returns what Kudu's logs allow to infer.
func Profile() text.Profile {
	return text.Profile{System: "kudu", ElectionsAtInfo: true, TabletServers: true, AddressesInConfigs: true, RepeatsFailures: true,
		TimersNeedNoDisk: true}
}
