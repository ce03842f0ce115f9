package roster

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// peerAddresses returns, for each node ID, the address at which other nodes last called that node.
func (c *resolver) peerAddresses() map[string]string {
	if c.peerAddressCache == nil {
		c.peerAddressCache = map[string]string{}
		for _, l := range c.Logs {
			reaches(l, func(id, address string, _ int64) { c.peerAddressCache[id] = address })
		}
	}
	return c.peerAddressCache
}

// mergeNewUUIDs treats a Kudu server's old and new UUIDs as one node. A server gets a new UUID when it loses its disk.
// Its peers keep calling it by the old one, and get this error:
//
//	Wrong destination UUID requested. Local UUID: b2b2…. Requested UUID: c3c3…
//
// The same error occurs when host names are mixed up. In that case the two UUIDs have different addresses, and are not
// merged.
func (c *resolver) mergeNewUUIDs() {
	c.mergeNewUUIDsInFiles()
	for _, l := range c.Logs {
		for _, m := range l.Members {
			for _, oldID := range m.Former {
				if c.isKnown(oldID) && c.isKnown(m.ID) {
					c.recordSuccessor(oldID, m.ID)
				}
			}
		}
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Reason == text.ReasonAnswersAsOther && len(st.Yes) == 1 {
				c.recordSuccessor(st.Yes[0], st.Peer)
			}
		}
	}
}

func (c *resolver) isKnown(id string) bool { return slices.Contains(c.single, id) || c.isMentioned(id) }

// mergeNewUUIDsInFiles recognizes a Kudu server that came back with a new UUID, as happens after the loss of a disk. If
// the UUID changes from one rotated file to the next while the address stays the same, both UUIDs become one node.
func (c *resolver) mergeNewUUIDsInFiles() {
	for _, set := range logfile.RotationSets(c.Logs) {
		for k := 1; k < len(set) && c.Logs[set[k]].Profile().TabletServers; k++ {
			oldID, newID := c.single[set[k-1]], c.single[set[k]]
			if oldID == newID || c.Logs[set[k]].Sink.Overlaps(c.Logs[set[k-1]].Sink) {
				continue
			}
			address := c.peerAddresses()[oldID]
			sameAddress := address == c.home[newID] || address == c.peerAddresses()[newID]
			if address != "" && sameAddress {
				c.recordSuccessor(oldID, newID)
			}
		}
	}
}

// recordSuccessor records that the node with oldID came back as newID. It does nothing if the two IDs have different
// addresses, or if their address is unknown or belongs to another node.
func (c *resolver) recordSuccessor(oldID, newID string) {
	oldAddress, newAddress := c.peerAddresses()[oldID], c.peerAddresses()[newID]
	if oldAddress != "" && newAddress != "" && oldAddress != newAddress {
		return
	}
	address := cmp.Or(c.home[oldID], c.home[newID], oldAddress, newAddress)
	ids := c.holders[address]
	elsewhere := c.home[newID] != "" && c.home[newID] != address
	heldByOthers := len(ids) > 0 && !slices.Contains(ids, oldID) && !slices.Contains(ids, newID)
	if address == "" || elsewhere || heldByOthers {
		return
	}
	if !slices.Contains(ids, newID) {
		ids = append(ids, newID)
	}
	if !slices.Contains(ids, oldID) {
		ids = slices.Insert(ids, slices.Index(ids, newID), oldID)
	}
	c.holders[address], c.home[oldID], c.home[newID] = ids, address, address
}
