package panel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// drawBeliefs writes at each node what it holds to be true. The leader and the voters are left out while it is right about them,
// unless the stop is about this node.
func (p *Panels) drawBeliefs() {
	headings := map[query.Topic]string{query.TheLeader: "Its leader", query.TheVoters: "Its voters", query.LiveServers: "Live servers",
		query.TablesInMemory: "In its memory", query.TablesOnDisk: "On its disk", query.TheValues: "Its values"}
	for _, s := range p.members() {
		beliefs := slices.DeleteFunc(p.Beliefs(s.Node, p.Main, p.Now), func(b query.Belief) bool {
			right := len(b.Wrong)+len(b.Missing) == 0
			return headings[b.Topic] == "" || right && b.AboutNodes() && (b.Topic == query.TheVoters || !p.focused(s.Node))
		})
		slices.SortStableFunc(beliefs, func(a, b query.Belief) int { return int(b.Topic) - int(a.Topic) }) // tables first, if not all have room
		var high float32
		for _, b := range beliefs {
			high += chipsHigh(s.Panel.Dx(), headings[b.Topic], beliefChips(b))
		}
		area := middle(s.Panel, high-4)
		for _, b := range beliefs {
			area.Min.Y = p.drawChips(area, headings[b.Topic], beliefChips(b))
		}
		if process, _ := p.Process(s.Node); process == trace.Crashed {
			p.drawChips(middle(s.Panel, chipHigh), "Its memory is gone.", nil)
		}
	}
}

func beliefChips(b query.Belief) (chips []chip) {
	for _, name := range b.Held {
		if slices.Contains(b.Wrong, name) {
			chips = append(chips, outlined("✗ "+name, draw.Dash{}, draw.Alarm, draw.AlarmGlyph))
		} else {
			chips = append(chips, filled(name))
		}
	}
	if chips == nil && b.Topic == query.TheLeader {
		chips = []chip{{text: "none known", ink: draw.Muted}}
	}
	for _, name := range b.Missing {
		words := "lacks " + name
		if b.Topic == query.TheLeader {
			words = "in fact " + name + " leads"
		} else if b.Topic == query.TheValues {
			words = "in fact " + name
		}
		chips = append(chips, outlined(words, paint.Dashed, draw.Hair, draw.Muted))
	}
	if chips == nil && b.AboutNodes() {
		return []chip{{text: "nobody", ink: draw.Muted}}
	} else if chips == nil {
		return []chip{{text: "no " + map[bool]string{true: "values", false: "tables"}[b.Topic == query.TheValues], ink: draw.Muted}}
	}
	return chips
}

// drawMembers writes at each node whom it takes for the members.
func (p *Panels) drawMembers() {
	m := p.Membership(p.Main)
	for _, v := range m.Views {
		s := p.Plan.Spot(v.Node)
		if s == nil {
			continue
		}
		var chips []chip
		for i, standing := range v.Standings {
			name := p.MemberNames(append(v.Config.Voters[:0:0], m.Members[i].Member))[0]
			switch standing {
			case query.Voter:
				chips = append(chips, filled(name))
			case query.NonVoter:
				chips = append(chips, outlined(name+": no vote", draw.Dash{}, draw.Muted, draw.Text))
			case query.UUIDKnown:
				chips = append(chips, outlined(name+": id known", draw.Dash{}, draw.Hair, draw.Muted))
			case query.UUIDMissing:
				chips = append(chips, outlined(name+": id?", paint.Dashed, draw.Alarm, draw.AlarmGlyph))
			case query.Removed:
				chips = append(chips, outlined(name+": removed", paint.Dashed, draw.Hair, draw.Muted))
			}
		}
		heading := "Its voters"
		if len(v.Config.Voters) == 0 {
			heading = "No voters yet"
		}
		p.drawChips(middle(s.Panel, chipsHigh(s.Panel.Dx(), heading, chips)), heading, chips)
	}
}

// chipsHigh returns about how high a heading and its chips are on lines of a width.
func chipsHigh(width float32, heading string, chips []chip) float32 {
	span := paint.Measure(paint.Small(0), heading) + 8
	for _, c := range chips {
		span += c.width() + 5
	}
	return paint.Ceil(span/width) * (chipHigh + 4)
}
