package panel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/piece"
	"tabletop/render/view/internal/plan"
)

// drawMembers writes at each node whom it takes for the members. A master above tablet servers also has what a new
// member has to get: the log, the tables and the servers.
func (p *Panels) drawMembers() {
	m := p.Membership(p.Main)
	for _, v := range m.Views {
		s := p.Plan.Spot(v.Node)
		if s == nil {
			continue
		}
		lines := []chipLine{p.votersLine(m, v)}
		if p.Plan.Kind == plan.Tiers && !p.Logged() && lines[0].each != nil {
			lines = append(lines, p.tablesLine(v.Node), p.logLine(v.Node), p.serversLine(v.Node))
		}
		p.drawLines(s.Panel, p.fitting(lines, s.Panel)...)
	}
}

// fitting drops the last lines that no subject is on, until the others fit an area.
func (p *Panels) fitting(lines []chipLine, area draw.Rect) []chipLine {
	for i := len(lines) - 1; i >= 0 && len(lines) > 1 && linesHigh(area.Dx(), lines) > area.Dy(); i-- {
		if !slices.ContainsFunc(lines[i].things(), p.About) {
			lines = slices.Delete(lines, i, i+1)
		}
	}
	return lines
}

// things returns all that a line stands for.
func (l chipLine) things() []query.Subject {
	all := append([]query.Subject{l.whole}, l.each...)
	if l.whole.Kind == query.ShelfSubject { // the voters, where a cell without a place of its own is marked
		all = append(all, cell(l.whole.Node, trace.Disk, vocab.KeyConfig))
	}
	return all
}

func (p *Panels) votersLine(m query.Membership, v query.View) chipLine {
	l := chipLine{heading: "Its voters", whole: shelf(v.Node, trace.Disk)}
	latest := p.LatestConfig(p.Main)
	for i, standing := range v.Standings {
		member := m.Members[i].Member
		name := p.MemberNames([]vocab.Member{member})[0]
		chip, listed := piece.Member(name, standing)
		if standing == query.NonVoter && slices.Contains(latest.Voters, member) { // the news is on its way
			chip = piece.Dashed(name+": voter, not told yet", draw.Muted, draw.Text)
			chip.Short = name + ": not told"
		}
		replaced := standing == query.Removed && slices.ContainsFunc(v.Config.Members(), func(other vocab.Member) bool {
			return other.Node == member.Node
		})
		if listed && !replaced {
			l.chips, l.each = append(l.chips, chip), append(l.each, cell(v.Node, trace.Disk, vocab.UUID.Key(member.Node)))
		}
	}
	if len(v.Config.Voters) == 0 {
		l.heading = "No voters yet"
	}
	if _, started := p.Process(v.Node); l.chips == nil && started && !p.Logged() {
		l.heading, l.chips = "Its disk", []piece.Chip{piece.Dashed("is empty", draw.Hair, draw.Muted)}
	}
	return l
}

// tablesLine names the tables on a master's disk, and those of the leader that it lacks.
func (p *Panels) tablesLine(n trace.NodeID) chipLine {
	l, own := chipLine{heading: "Its tables"}, p.Tables(n, trace.Disk)
	add := func(name string, chip piece.Chip) {
		l.chips, l.each = append(l.chips, chip), append(l.each, cell(n, trace.Disk, vocab.Table.Key(name)))
	}
	for _, name := range own {
		add(name, piece.Filled(name))
	}
	for _, name := range p.Tables(p.DefaultSubject(p.Main), trace.Disk) {
		if !slices.Contains(own, name) {
			add(name, piece.Dashed("lacks "+name, draw.Hair, draw.AlarmGlyph))
		}
	}
	if l.chips == nil {
		l.chips = []piece.Chip{{Text: "none", Ink: draw.Muted}}
	}
	return l
}

func (p *Panels) logLine(n trace.NodeID) chipLine {
	chip := piece.LogExtent(p.Log(n, p.Main))
	return chipLine{heading: "Its log", chips: []piece.Chip{chip}, whole: cell(n, trace.Disk, vocab.KeyLastEntry)}
}

func (p *Panels) serversLine(n trace.NodeID) chipLine {
	l := chipLine{heading: "Its servers"}
	for _, server := range p.ReplicaMap(n, p.Main).Servers {
		if name := p.Trace().Node(server.Node).Name; server.Heard != trace.NoEvent {
			l.chips, l.each = append(l.chips, piece.Filled(name)), append(l.each, cell(n, trace.Memory, vocab.Server.Key(name)))
		}
	}
	if l.chips == nil {
		l.chips = []piece.Chip{{Text: "none", Ink: draw.Muted}}
	}
	return l
}
