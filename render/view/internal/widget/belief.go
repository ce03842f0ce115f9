package widget

import (
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
)

// Belief returns a chip for each thing that is held to be true, and then one for each that is missing.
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
		if b.Topic == query.TablesInMemory { // a leader answers from it
			chips = append(chips, Dashed(words, draw.Alarm, draw.AlarmGlyph))
		} else {
			chips = append(chips, Dashed(words, draw.Hair, draw.Muted))
		}
	}
	if chips == nil && b.AboutNodes() {
		return []Chip{{Text: "nobody", Ink: draw.Muted}}
	} else if chips == nil {
		return []Chip{{Text: "no " + map[bool]string{true: "values", false: "tables"}[b.Topic == query.TheValues], Ink: draw.Muted}}
	}
	return chips
}

// Member returns what a node has on disk of a member, false for nothing.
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
