package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// deposedLeaders finds leaders that ran and had to step down for a term that nobody won: the disruption that pre-votes prevent.
func (j *pass) deposedLeaders(c *raftGroup) {
	led := map[uint64]roster.NodeIndex{}
	for _, w := range c.wins {
		led[w.Term] = w.Node
	}
	terms := map[roster.NodeIndex]uint64{} // in which each leads, by its own lines
	for _, i := range c.facts {
		f := &j.facts[i]
		if f.Says(text.RoleIs) {
			if terms[f.Node] = 0; f.Statement.Role == trace.Leader {
				terms[f.Node] = f.Statement.Term
			}
		}
		if !f.Says(text.HearsTerm) || f.Peer == roster.None {
			continue
		}
		own, higher := terms[f.Node], f.Statement.Term
		if leader, ok := led[f.Statement.Index]; ok && leader == f.Node && !j.restartedWithin(f.Node, j.wonAt(c, f.Statement.Index), f.At) {
			own = f.Statement.Index // its log may begin after it won
		}
		if delete(terms, f.Node); own > 0 && higher > own && !j.wonBetween(c, f.At, own, higher) {
			j.deposed(c, f, own)
		}
	}
}

// wonAt returns when a term that had a leader was won.
func (j *pass) wonAt(c *raftGroup, term uint64) corrected.Time {
	return c.wins[c.heights.first(0, term-1, roster.None)].At
}

// wonBetween reports whether a term above one and up to another had a leader, or a later one had before a moment.
func (j *pass) wonBetween(c *raftGroup, at corrected.Time, above, upTo uint64) bool {
	i := c.heights.first(0, above, roster.None)
	return i >= 0 && (c.wins[i].Term <= upTo || c.wins[i].At < at)
}

// deposed tells why a leader heard of a higher term.
func (j *pass) deposed(c *raftGroup, heard *timeline.Fact, term uint64) {
	leader, peer, higher := heard.Node, heard.Peer, heard.Statement.Term
	if _, woke := j.woke(leader, heard.At); woke {
		return
	}
	v := draft{kind: check.LeaderDeposed, group: c.group, from: heard.At, to: heard.At, nodes: []roster.NodeIndex{leader, peer}, refs: []logfile.Ref{heard.Ref}}
	steps := " made " + j.name(leader) + " step down as leader of term " + format.Number(term) + check.OfGroup(c.group)
	v.text = "the higher term " + format.Number(higher) + " of " + j.name(peer) + ", in which no leader is known," + steps
	if start, ok := c.real[election.CampaignKey{Node: peer, Term: higher}]; ok {
		stand := &j.facts[start]
		if j.stillAt(leader, stand.At) || j.urged(stand) {
			return
		}
		how := "campaigned"
		if !j.preVoted(stand) {
			how += " without a pre-vote"
		}
		v.refs = append(v.refs, stand.Ref)
		v.text = j.name(peer) + " missed a leader that was running and " + how + "; its higher term " + format.Number(higher) + steps
	}
	if w, ok := c.nextWin(heard.At); ok {
		if w.At.Sub(heard.At) < threshold.WakeWindow { // it only read its calls in that order
			return
		}
		v.to, v.refs = w.At, append(v.refs, w.By)
		v.text += ", and there was no leader for " + j.later(leader, heard.At, j.writer(w.By), w.At)
	}
	j.add(v)
}

// lately reports whether a node stated something within an election timeout before one of its facts.
func (j *pass) lately(before *timeline.Fact, is func(*timeline.Fact) bool) bool {
	for _, i := range j.from(j.byNode[before.Node], before.At-threshold.TooLate) {
		if f := &j.facts[i]; f.At > before.At || f.Statement.Group == before.Statement.Group && is(f) {
			return f.At <= before.At
		}
	}
	return false
}

// urged reports whether a candidate was told by its leader to campaign.
func (j *pass) urged(stand *timeline.Fact) bool {
	return j.lately(stand, func(f *timeline.Fact) bool { return f.Kind == text.Urged })
}

func (j *pass) preVoted(stand *timeline.Fact) bool {
	return j.lately(stand, func(f *timeline.Fact) bool { return f.Statement.Pre })
}

// leaderChurn finds times in which a group got a new leader again and again. Changes that a pause, a restart or a handover explains
// are told as those.
func (j *pass) leaderChurn(c *raftGroup) {
	const often = 5
	var run []timeline.Win
	flush := func() {
		if len(run) >= often {
			j.churned(c, run)
		}
		run = nil
	}
	for i := 1; i < len(c.wins); i++ {
		w := c.wins[i]
		if j.explainsChange(c, c.wins[i-1], w) {
			continue
		}
		if len(run) > 0 && w.At.Sub(run[len(run)-1].At) > 2*episodeGap {
			flush()
		}
		run = append(run, w)
	}
	flush()
}

func (j *pass) explainsChange(c *raftGroup, before, next timeline.Win) bool {
	old := &j.indexes[before.Node]
	_, paused := old.still.Open(next.At, before.At)
	_, gone := old.gone.Open(next.At, next.At)
	start, stood := c.real[election.CampaignKey{Node: next.Node, Term: next.Term}]
	return paused || gone && len(j.from(j.byNode[before.Node], next.At)) > 0 || j.downAt(before.Node, next.At) ||
		j.restartedWithin(before.Node, before.At, next.At) || stood && j.urged(&j.facts[start])
}

func (j *pass) churned(c *raftGroup, wins []timeline.Win) {
	first, last := wins[0], wins[len(wins)-1]
	v := draft{kind: check.LeaderChurn, group: c.group, from: first.At, to: last.At}
	var between []int64
	for i, w := range wins {
		if i > 0 {
			between = append(between, w.At.Sub(wins[i-1].At))
		}
		if i < threshold.MaxNames {
			v.nodes, v.refs = append(v.nodes, w.Node), append(v.refs, w.By)
		}
	}
	slices.Sort(between)
	v.text = "a new leader" + check.OfGroup(c.group) + " was elected " + format.Number(uint64(len(wins))) + " times within " + format.Duration(last.At.Sub(first.At)) +
		", every " + format.Duration(median(between)) + " (median), in terms " + format.Number(first.Term) + " to " + format.Number(last.Term) +
		": no pause, restart or handover in the logs explains these changes"
	j.add(v)
}
