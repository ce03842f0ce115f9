package engine

import (
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Use returns how a search for failures generates commands with a verb. The verb is one that Offers lists.
func (c *Cluster) Use(verb string) sim.Use {
	for i := range c.verbs {
		if c.verbs[i].Name == verb {
			return c.declaredUse(&c.verbs[i])
		}
	}
	return sim.Use{}
}

// Hints returns the system's hints for a search for failures. A system that gives none is assumed to have a timeout of
// one second.
func (c *Cluster) Hints() sim.Hints {
	if s, ok := c.system.(interface{ Hints() sim.Hints }); ok {
		return s.Hints()
	}
	return sim.Hints{Timeout: 1_000_000}
}

// Connected reports whether all messages between two nodes arrive, both ways and in their usual time.
func (c *Cluster) Connected(a, b trace.NodeID) bool {
	delivers := func(from, to trace.NodeID) bool {
		l := c.system.Network().Link(from, to)
		isHeldUp := l.Clogged || l.Delay != 0
		isLossy := l.Cut || l.Lose != 0 || l.Filtered != 0
		return !isHeldUp && !isLossy
	}
	return delivers(a, b) && delivers(b, a)
}
