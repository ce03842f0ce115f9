package inject

import (
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// Menu returns the menu entry of a fault. It returns the zero Menu if the verb is not a fault, or if the system does
// not model it.
func Menu(verb string, traits *trace.Traits) sim.Menu {
	row := fault.Named(verb)
	if row == nil || Unmodelled(row, traits) != "" {
		return sim.Menu{}
	}
	menu := sim.Menu{Label: row.Label}
	if row.Target == fault.Disk || row.Target == fault.Clock {
		menu.Submenu = "Clock"
		if traits.Disks {
			menu.Submenu = "Disk and clock"
		}
	}
	if row.Needs != nil {
		menu.Unavailable = sim.While(row.Needs...)
	}
	if row.Suggested != nil {
		valueWord := strings.Fields(row.Args.Usage)[row.Args.Nodes]
		menu.Suggest = func(_ *trace.Cursor, word string) (values []string) {
			if word == valueWord {
				values = append(values, row.Suggested...)
			}
			return values
		}
	}
	return menu
}
