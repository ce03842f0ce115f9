package cassandra

import "tabletop/replay/text"

// Profile returns what Cassandra's logs allow to infer.
func Profile() text.Profile {
	return text.Profile{System: "cassandra", Classify: classify, AddressIsIdentity: true}
}
