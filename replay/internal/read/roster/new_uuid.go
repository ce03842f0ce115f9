package roster

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// calledAt returns the address at which others last called each identity.
func (c *resolver) calledAt() map[string]string {
	if c.called == nil {
		c.called = map[string]string{}
		for _, l := range c.Logs {
			reaches(l, func(id, address string, _ int64) { c.called[id] = address })
		}
	}
	return c.called
}

// newUUIDs makes one node of a server of Kudu and the UUID that it had before it lost its disk. Others go on calling it
// by the old one, and are told the new one. The same error comes when names are mixed up, but then the server that
// answers has an address of its own.
func (c *resolver) newUUIDs() {
	c.newUUIDsInFiles()
	for _, l := range c.Logs {
		for _, m := range l.Members {
			for _, was := range m.Former {
				if c.isKnown(was) && c.isKnown(m.ID) {
					c.succeeds(was, m.ID)
				}
			}
		}
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Reason == text.ReasonAnswersAsOther && len(st.Yes) == 1 {
				c.succeeds(st.Yes[0], st.Peer)
			}
		}
	}
}

func (c *resolver) isKnown(id string) bool { return slices.Contains(c.single, id) || c.isMentioned(id) }

// newUUIDsInFiles finds a process that listens where the one of the file before it was called, under another UUID.
func (c *resolver) newUUIDsInFiles() {
	for _, set := range logfile.RotationSets(c.Logs) {
		for k := 1; k < len(set) && c.Logs[set[k]].Profile().TabletServers; k++ {
			was, is := c.single[set[k-1]], c.single[set[k]]
			if was == is || c.Logs[set[k]].Sink.Overlaps(c.Logs[set[k-1]].Sink) {
				continue
			}
			if address := c.calledAt()[was]; address != "" && (address == c.home[is] || address == c.calledAt()[is]) {
				c.succeeds(was, is)
			}
		}
	}
}

// succeeds notes that one identity came after another, unless they are at different addresses.
func (c *resolver) succeeds(was, is string) {
	oldAddress, newAddress := c.calledAt()[was], c.calledAt()[is]
	if oldAddress != "" && newAddress != "" && oldAddress != newAddress {
		return
	}
	address := cmp.Or(c.home[was], c.home[is], oldAddress, newAddress)
	ids := c.holders[address]
	elsewhere := c.home[is] != "" && c.home[is] != address
	if address == "" || elsewhere || len(ids) > 0 && !slices.Contains(ids, was) && !slices.Contains(ids, is) {
		return
	}
	if !slices.Contains(ids, is) {
		ids = append(ids, is)
	}
	if !slices.Contains(ids, was) {
		ids = slices.Insert(ids, slices.Index(ids, is), was)
	}
	c.holders[address], c.home[was], c.home[is] = ids, address, address
}
