package engine

import (
	"maps"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Offer is a verb as menus and the command line see it. It holds no reference to a cluster.
type Offer struct {
	Name, Usage, Help string
	sim.Menu
}

// suggest returns a Suggest for a verb's duration or percentage.
func suggest(values ...string) func(*trace.Cursor, string) []string {
	return func(_ *trace.Cursor, word string) []string {
		if word == "DURATION" || word == "PERCENT" {
			return values
		}
		return nil
	}
}

// Offers returns the cluster's verb table.
func (c *Cluster) Offers() []Offer {
	machine := "Clock"
	if c.entry.Traits.Disks {
		machine = "Disk and clock"
	}
	menus := map[string]sim.Menu{
		"pause":             {Label: "Pause", Unavailable: sim.While(trace.Running)},
		"resume":            {Label: "Resume", Unavailable: sim.While(trace.Paused)},
		"crash":             {Label: "Crash", Unavailable: sim.While(trace.Running, trace.Paused)},
		"restart":           {Label: "Restart", Unavailable: sim.While(trace.Crashed)},
		"isolate":           {Label: "Cut off from everyone"},
		"split":             {Label: "Cut off from the other nodes"},
		"heal":              {Label: "Heal all links"},
		"partition":         {Label: "Cut both ways"},
		"cut":               {Label: "Cut one way"},
		"heal-link":         {Label: "Heal"},
		"delay":             {Label: "Delay"},
		"drop":              {Label: "Lose a share"},
		"drop-message":      {Label: "Drop"},
		"delay-message":     {Label: "Delay"},
		"duplicate-message": {Label: "Duplicate"},
		"slow-disk":         {Label: "Slow disk", Submenu: machine, Suggest: suggest("500ms", "3s", "0s")},
		"stall-disk":        {Label: "Stall the next write", Submenu: machine, Suggest: suggest("3s", "800ms", "1.3s")},
		"power-off":         {Label: "Cut the power", Submenu: machine, Unavailable: sim.While(trace.Running, trace.Paused)},
		"clock-rate":        {Label: "Clock rate", Submenu: machine, Suggest: suggest("50%", "200%", "100%")},
		"suspend":           {Label: "Suspend: the clock stops too", Submenu: machine, Unavailable: sim.While(trace.Running)},
	}
	if s, ok := c.system.(interface{ Menus() map[string]sim.Menu }); ok {
		maps.Copy(menus, s.Menus())
	}
	offers := make([]Offer, len(c.verbs))
	for i, v := range c.verbs {
		offers[i] = Offer{Name: v.Name, Usage: v.Usage, Help: v.Help, Menu: menus[v.Name]}
	}
	return offers
}
