package widget

import (
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
)

// Belief returns chips that show one belief of a node, such as which tables exist. There is a chip for each item that
// the node believes in, crossed if it is wrong, and then a dashed chip for each true item that the node is missing.
func Belief(b query.Belief) (chips []Chip) {
	for _, name := range b.Held {
		if slices.Contains(b.Wrong, name) {
			chips = append(chips, Outlined("✗ "+name, draw.Alarm, draw.AlarmGlyph))
		} else {
			chips = append(chips, Filled(name))
		}
	}
	if chips == nil && b.Topic == query.TheLeader {
		chips = []Chip{{Text: "none known", Ink: draw.Muted}}
	}
	for _, name := range b.Missing {
		words := "lacks " + name
		if b.Topic == query.TheLeader {
			words = "in fact " + name + " leads"
		} else if b.Topic == query.TheValues {
			words = "in fact " + name
		}
		// A table missing from memory gets the alarm colour, because a leader answers clients from its memory.
		if b.Topic == query.TablesInMemory {
			chips = append(chips, Dashed(words, draw.Alarm, draw.AlarmGlyph))
		} else {
			chips = append(chips, Dashed(words, draw.Hair, draw.Muted))
		}
	}
	switch {
	case chips != nil:
		return chips
	case b.AboutNodes():
		return []Chip{{Text: "nobody", Ink: draw.Muted}}
	case b.Topic == query.TheValues:
		return []Chip{{Text: "no values", Ink: draw.Muted}}
	}
	return []Chip{{Text: "no tables", Ink: draw.Muted}}
}

// Member returns the chip for a member's status in a node's configuration. It reports false if the configuration does
// not list the member.
func Member(name string, s query.Standing) (Chip, bool) {
	switch s {
	case query.Voter:
		return Filled(name), true
	case query.NonVoter:
		return Outlined(name+": no vote", draw.Muted, draw.Text), true
	case query.UUIDKnown:
		return Outlined(name+": id known", draw.Hair, draw.Muted), true
	case query.UUIDMissing:
		return Dashed(name+": id?", draw.Alarm, draw.AlarmGlyph), true
	case query.Removed:
		return Dashed(name+": removed", draw.Hair, draw.Muted), true
	}
	return Chip{}, false
}
