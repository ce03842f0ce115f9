package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/tracegen"
)

// storm is a run of attempts without a winner between.
type storm struct {
	run    []*election.Campaign
	rounds []corrected.Time // the beginnings
	leader roster.NodeIndex // who led meanwhile, or none
}

// storms finds times in which nodes stood again and again: at least three rounds, of which each three in a row lie within
// 30 s, and none was won nor did anybody else win or fail between them. It need not mean that nobody led: a replica that
// was removed from its group stands until it learns of that. Who stands within an election timeout of another stands in
// the same round: of five nodes four may do so when they miss the fifth.
func (j *pass) storms(c *raftGroup, cutOff partitions) {
	var s storm
	flush := func() {
		if len(s.rounds) >= threshold.StormRounds {
			j.storm(c, s)
		}
		s = storm{}
	}
	for _, k := range c.campaigns {
		if !c.attempt(k) || cutOff.covers(k.Node, j.facts[k.Start].At) { // that is told already
			continue
		}
		if k.Won && !k.Pre {
			flush()
			continue
		}
		at := j.facts[k.Start].At
		leader, _ := j.leading(c, at, nil)
		if n := len(s.run); n > 0 {
			last := s.run[n-1]
			w, ok := c.nextWin(j.facts[last.Start].At)
			if ok && w.At <= at || leader != s.leader || j.follows(c, last, at) {
				flush()
			}
		}
		if n := len(s.rounds); n > 0 && at.Sub(s.rounds[n-1]) < threshold.TooLate {
			s.run = append(s.run, k)
			continue
		}
		if n := len(s.rounds); n+1 >= threshold.StormRounds && at.Sub(s.rounds[n+1-threshold.StormRounds]) > threshold.StormWindow {
			last := s.last(j)
			if flush(); n < threshold.StormRounds {
				s = last
			}
		}
		s.run, s.rounds, s.leader = append(s.run, k), append(s.rounds, at), leader
	}
	flush()
}

// follows reports whether one who stood found somebody to follow before a later attempt: a pre-election leaves the leader
// of the term in his place, and he may be heard again.
func (j *pass) follows(c *raftGroup, k *election.Campaign, before corrected.Time) bool {
	stood := j.facts[k.Start].At
	if _, ok := c.seenBetween(stood, before, k.Node); ok {
		return true
	}
	for _, i := range j.from(c.follows, stood) {
		if f := &j.facts[i]; f.At > before || f.Node == k.Node {
			return f.At <= before
		}
	}
	return false
}

// last returns the last round.
func (s *storm) last(j *pass) storm {
	n := len(s.rounds) - 1
	i, _ := slices.BinarySearchFunc(s.run, s.rounds[n], func(k *election.Campaign, at corrected.Time) int { return cmp.Compare(j.facts[k.Start].At, at) })
	return storm{run: slices.Clone(s.run[i:]), rounds: []corrected.Time{s.rounds[n]}, leader: s.leader}
}

func (j *pass) storm(c *raftGroup, s storm) {
	first, last := j.facts[s.run[0].Start].At, j.facts[s.run[len(s.run)-1].Start].At
	v := draft{kind: check.ElectionStorm, group: c.group, from: first, to: last, routine: j.planned(j.voters(c, s.run[0]), first)}
	until := j.ends[c.cluster]
	if w, ok := c.nextWin(last); ok {
		until = w.At
	}
	for _, k := range s.run {
		v.refs = append(v.refs, j.facts[k.Start].Ref)
		v.nodes = append(v.nodes, k.Node)
		if k.Decided >= 0 && j.facts[k.Decided].At <= until {
			v.to = max(v.to, j.facts[k.Decided].At)
			v.refs = append(v.refs, j.facts[k.Decided].Ref)
		}
	}
	v.text = j.names(v.nodes) + " campaigned " + tracegen.Times(len(s.run)) + " within " + format.Duration(last.Sub(first))
	if group := check.OfGroup(c.group); group != "" {
		v.text += " for leader" + group
	}
	v.text += " (" + s.terms() + ") and nobody won"
	if s.leader != roster.None && !slices.Contains(v.nodes, s.leader) {
		v.text += "; " + j.name(s.leader) + " believed it was leader all that time"
	}
	j.add(v)
}

// terms says for which terms nodes stood. Who stands in a pre-election leaves the term as it is: somebody may win it later.
func (s *storm) terms() string {
	low, high, pre := s.run[0].Term, s.run[0].Term, 0
	for _, k := range s.run {
		low, high, pre = min(low, k.Term), max(high, k.Term), pre+numeric.Bit(k.Pre)
	}
	terms := "term " + format.Number(low)
	if low < high {
		terms = "terms " + format.Number(low) + " to " + format.Number(high)
	}
	switch {
	case pre == len(s.run):
		return "pre-elections for " + terms
	case pre > 0:
		return terms + ", including " + trace.Counted(pre, "pre-election")
	}
	return terms
}
