package kudu

import (
	"slices"

	"tabletop/engine/sim"
)

// rowVerbs returns the requests of a client that keeps running, as an application's does, whatever the setting client is.
func (s *System) rowVerbs() []sim.Verb {
	if !s.options.whole() {
		return nil
	}
	one := [2]int{1, 1}
	write := sim.Verb{Name: "write-row", Usage: "TABLE", Args: one, Help: "a client that remembers locations writes one new row"}
	read := sim.Verb{Name: "read-rows", Usage: "TABLE", Args: one, Help: "a client that remembers locations counts the rows"}
	return []sim.Verb{
		s.client(write, func(a *arguments) (order, error) {
			rows := useRows{table: a.words[0], keys: []int64{s.nextKey}, remembers: true}
			return a.order("write "+rows.table+" 1", rows), nil
		}),
		s.client(read, func(a *arguments) (order, error) {
			rows := useRows{table: a.words[0], scan: true, remembers: true}
			return a.order("scan "+rows.table, rows), nil
		}),
	}
}

// tryNextReplica takes another replica for the tablet's leader, as MetaCacheServerPicker does. It reports false when all
// have been tried.
func (c *Client) tryNextReplica(o *operation) bool {
	p := &o.parts[0]
	members := p.location.Members
	p.tried++
	if p.tried >= len(members) {
		return false
	}
	p.location.Leader = members[(slices.Index(members, p.location.Leader)+1)%len(members)]

	table := o.body.(useRows).table
	if known, ok := c.located[table]; ok {
		known.tablets = slices.Clone(known.tablets) // the master's answer has them too
		for i := range known.tablets {
			if known.tablets[i].Tablet == p.location.Tablet {
				known.tablets[i] = p.location
			}
		}
		c.located[table] = known
	}
	o.step, _ = o.part()
	c.send(o, max(o.heard, o.invoke))
	return true
}
