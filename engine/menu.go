package engine

import (
	"tabletop/engine/internal/inject"
	"tabletop/engine/sim"
)

// Offer describes a verb for menus and for the command line. It holds no reference to a cluster.
type Offer struct {
	Name, Usage, Help string
	sim.Menu
}

// Offers lists every verb that the cluster accepts.
func (c *Cluster) Offers() []Offer {
	var own map[string]sim.Menu
	if s, ok := c.system.(interface{ Menus() map[string]sim.Menu }); ok {
		own = s.Menus()
	}
	offers := make([]Offer, len(c.verbs))
	for i, v := range c.verbs {
		menu, isOwn := own[v.Name]
		if !isOwn {
			menu = inject.Menu(v.Name, &c.entry.Traits)
		}
		offers[i] = Offer{Name: v.Name, Usage: v.Usage, Help: v.Help, Menu: menu}
	}
	return offers
}
