package analyze

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/lifecycle"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/text"
)

// isolation is a run of campaigns of a node that nobody answered while another one led.
type isolation struct {
	run     []*election.Campaign
	leaders []roster.NodeIndex
}

// isolated finds nodes whose network was cut off: they ran, for they stood, and nobody answered them, while another node led the rest.
func (j *cutOffSearch) isolated(c *raftGroup) {
	open := map[roster.NodeIndex]*isolation{}
	for _, k := range c.campaigns {
		if !c.attempt(k) {
			continue
		}
		start := j.facts[k.Start].At
		leader, ok := j.leading(c, start, []roster.NodeIndex{k.Node})
		s := open[k.Node]
		if !ok || k.Won || !j.unheard(c, k) {
			j.reportCutOff(c, s)
			delete(open, k.Node)
			continue
		}
		if s != nil && j.heardAgain(s.run[len(s.run)-1]) < start {
			j.reportCutOff(c, s)
			s = nil
		}
		if s == nil {
			s = &isolation{}
			open[k.Node] = s
		}
		if s.run = append(s.run, k); !slices.Contains(s.leaders, leader) {
			s.leaders = append(s.leaders, leader)
		}
	}
	for _, n := range slices.Sorted(maps.Keys(open)) {
		j.reportCutOff(c, open[n])
	}
}

// unheard reports whether nobody answered a campaign.
func (j *pass) unheard(c *raftGroup, k *election.Campaign) bool {
	start := j.facts[k.Start].At
	end := min(j.heardAgain(k), start+threshold.TooLate) // what is read later had to be sent again and again
	if k.Decided >= 0 {
		end = j.facts[k.Decided].At
	}
	voters := j.voters(c, k)
	for _, v := range voters {
		if v == k.Node {
			continue
		}
		if _, silent := j.silent(k, v, start, end, k.Decided < 0); !silent {
			return false
		}
	}
	return len(voters) > 1
}

// heardAgain returns when a candidate heard of anybody again, the end of its process or of the trace if it did not.
func (j *pass) heardAgain(k *election.Campaign) corrected.Time {
	incarnation, _ := j.lifeAt(k.Node, j.facts[k.Start].Raw)
	end := j.Corrected(k.Node, incarnation.To)
	if heard := j.from(j.indexes[k.Node].heard, j.facts[k.Start].At+1); len(heard) > 0 {
		return min(end, j.facts[heard[0]].At)
	}
	return end
}

// wrote reports whether a node wrote within a time.
func (j *pass) wrote(n roster.NodeIndex, from, to corrected.Time) bool {
	p := &j.roster.Nodes[n]
	i, _ := slices.BinarySearchFunc(p.Silences, from+1, func(g text.Gap, at corrected.Time) int { return cmp.Compare(j.Corrected(n, g.To), at) })
	return i == len(p.Silences) || j.Corrected(n, p.Silences[i].From) > from || j.Corrected(n, p.Silences[i].To) < to
}

// reportCutOff tells of a node that was cut off long enough to stand more than once, or to wait long for an answer.
func (j *cutOffSearch) reportCutOff(c *raftGroup, s *isolation) {
	if s == nil {
		return
	}
	n, first, last := s.run[0].Node, &j.facts[s.run[0].Start], s.run[len(s.run)-1]
	until := j.facts[last.Start].At
	if last.Decided >= 0 {
		until = j.facts[last.Decided].At
	}
	until = min(until, j.heardAgain(last))
	if j.running(c, s, until) < 2 { // it may be the other one that was cut off
		return
	}
	long := until.Sub(first.At) >= 2*threshold.TooLate
	if !(long && slices.ContainsFunc(s.leaders, func(l roster.NodeIndex) bool { return j.wrote(l, first.At, until) })) && !j.heldUp(c, s) { // else the others may have stood still
		return
	}
	if len(s.run) > 1 { // of the last one the decision may have come after the cut
		until = j.facts[last.Start].At
	}
	v := draft{kind: check.CutOff, group: c.group, from: first.At, to: until, nodes: []roster.NodeIndex{n}, routine: j.planned(j.voters(c, s.run[0]), first.At)}
	v.text = j.name(n) + " was cut off from the others" + check.OfGroup(c.group) + " for at least " + format.Duration(until.Sub(first.At)) + ": it campaigned " +
		tracegen.Times(len(s.run)) + ", and nobody answered; " + j.names(s.leaders) + " led meanwhile"
	for _, k := range s.run {
		v.refs = append(v.refs, j.facts[k.Start].Ref)
		j.cutOffCampaigns[k] = true
	}
	j.add(v)
}

// running returns how many others ran who could answer a candidate, or led without being known to vote. Who stood and was not answered
// either may be the one that was cut off.
func (j *pass) running(c *raftGroup, s *isolation, until corrected.Time) (many int) {
	first, voters := s.run[0], j.voters(c, s.run[0])
	start := j.facts[first.Start].At
	for _, v := range voters {
		many += numeric.Bit(v != first.Node && j.mayRun(v, start) && !j.paused(v, start, until) && !j.campaignsFailed(c, v, start, until))
	}
	for _, l := range s.leaders {
		many += numeric.Bit(!slices.Contains(voters, l))
	}
	return many
}

// campaignsFailed reports whether a node stood within a time and nobody answered it.
func (j *pass) campaignsFailed(c *raftGroup, n roster.NodeIndex, from, to corrected.Time) bool {
	i, _ := slices.BinarySearchFunc(c.campaigns, from, func(k *election.Campaign, at corrected.Time) int { return cmp.Compare(j.facts[k.Start].At, at) })
	for _, k := range c.campaigns[i:] {
		if j.facts[k.Start].At > to {
			break
		}
		if k.Node == n && !k.Won && j.unheard(c, k) {
			return true
		}
	}
	return false
}

// mayRun reports whether nothing shows that a node's process was gone at a moment.
func (j *pass) mayRun(n roster.NodeIndex, at corrected.Time) bool {
	end := j.roster.Nodes[n].End
	return (end == nil || end.At > at) && !j.downAt(n, at)
}

// heldUp reports whether several calls of a candidate came to all others at once, together with a later one: a network that loses what is
// sent does so, as TCP sends it again when more is to be sent. Who had stood still would have read them as it woke.
func (j *pass) heldUp(c *raftGroup, s *isolation) bool {
	first, others := s.run[0], 0
	start, last := j.facts[first.Start].At, len(s.run)
	for _, v := range j.voters(c, first) {
		if v == first.Node || !j.mayRun(v, start) {
			continue
		}
		read := j.answers[answer{v, first.Node, first.Pre}]
		i, _ := slices.BinarySearch(read, start)
		if last < 2 || i+last >= len(read) || read[i+last].Sub(read[i]) > threshold.ReorderWindow || !j.stood(first.Node, read[i]-threshold.WakeWindow, read[i]+threshold.ReorderWindow) {
			return false
		}
		others++
	}
	return others > 1
}

// stood reports whether a node stood for any group within a time.
func (j *pass) stood(n roster.NodeIndex, from, to corrected.Time) bool {
	for _, i := range j.from(j.byNode[n], from) {
		if f := &j.facts[i]; f.At > to || f.Kind == text.Stands {
			return f.At <= to
		}
	}
	return false
}

// outOfReach tells of a node that was cut off while it called nobody, as Kudu's leaders do: it read at once what several others had sent it over
// seconds, although it wrote meanwhile: a machine that stood still reads as late.
func (j *pass) outOfReach(c *raftGroup, n roster.NodeIndex, calls []late) {
	v := draft{kind: check.CutOff, group: c.group, from: timeline.Forever, nodes: []roster.NodeIndex{n}}
	var callers []roster.NodeIndex
	first, last := corrected.Time(timeline.Forever), corrected.Time(0)
	for _, l := range calls {
		sent, read := &j.facts[l.k.Start], &j.facts[l.fact]
		v.from, v.to, v.refs = min(v.from, sent.At), max(v.to, sent.At), append(v.refs, sent.Ref, read.Ref)
		if first, last = min(first, read.At), max(last, read.At); !slices.Contains(callers, l.k.Node) {
			callers = append(callers, l.k.Node)
		}
	}
	if len(callers) < 2 || v.to.Sub(v.from) < threshold.TooLate || last.Sub(first) > threshold.WakeWindow || j.paused(n, v.from, v.to) || !j.wrote(n, v.from, v.to) {
		return
	}
	slices.Sort(callers)
	v.text = j.name(n) + " was cut off from the others" + check.OfGroup(c.group) + " for at least " + format.Duration(v.to.Sub(v.from)) + ": calls of " + j.names(callers) +
		" did not reach it, although it ran"
	j.add(v)
}

// seenDown is a time in which a node held another to be down, as it is told.
type seenDown struct {
	timeline.Observation
	known bool // why: the other one's process or gossip stood still or had ended
	draft
}

// partitions tells which nodes held others to be down. Where one and all others that ran lost each other, its network was cut off.
func (j *partitionSearch) partitions() {
	slices.SortStableFunc(j.seenDown, func(a, b seenDown) int { return cmp.Compare(a.from, b.from) })
	views := map[timeline.Observation][]int{} // that nothing explains
	for i, s := range j.seenDown {
		_, woke := j.woke(s.By, s.from)                                   // and has heard of nobody for long
		if !s.known && !woke && !j.profile(s.draft.refs[0]).PeerStreams { // a member of etcd that is cut off campaigns; see isolated
			views[s.Observation] = append(views[s.Observation], i)
		}
	}
	told, until, clusters := map[int]bool{}, make([]corrected.Time, len(j.roster.Nodes)), lifecycle.ByCluster(j.roster)
	for _, s := range j.seenDown {
		for _, n := range [...]roster.NodeIndex{s.By, s.Of} {
			if s.from < until[n] {
				continue
			}
			if shown := j.parted(n, clusters[j.roster.Nodes[n].Cluster], s.from, views); len(shown) > 0 {
				cut := j.cutBy(n, shown)
				until[n] = cut.to
				for _, i := range shown { // unless one of its links was down for far longer
					told[i] = told[i] || j.seenDown[i].from > cut.from-threshold.RejoinTime && j.seenDown[i].to < cut.to+threshold.RejoinTime
				}
			}
		}
	}
	for i, s := range j.seenDown {
		if !told[i] {
			j.add(s.draft)
		}
	}
}

// parted returns what shows that a node and all others that ran, two at least, held each other to be down at a moment; nothing if they did not.
func (j *partitionSearch) parted(n roster.NodeIndex, cluster []roster.NodeIndex, at corrected.Time, views map[timeline.Observation][]int) (shown []int) {
	down := func(by, of roster.NodeIndex) int { // where that is told, -1 if it is not
		all := views[timeline.Observation{By: by, Of: of}]
		i, _ := slices.BinarySearchFunc(all, at+1, func(i int, at corrected.Time) int { return cmp.Compare(j.seenDown[i].from, at) })
		if i == 0 || j.seenDown[all[i-1]].to <= at {
			return -1
		}
		return all[i-1]
	}
	var mute []roster.NodeIndex
	for _, p := range cluster {
		o := &j.roster.Nodes[p]
		if p == n || o.Kind != j.roster.Nodes[n].Kind || !j.mayRun(p, at) || j.stillAt(p, at) {
			continue
		}
		if !o.HasLines {
			mute = append(mute, p)
			continue
		}
		here, there := down(n, p), down(p, n)
		if here < 0 || there < 0 {
			return nil
		}
		shown = append(shown, here, there)
	}
	split := func(p roster.NodeIndex) bool { // those without a log may be on its side
		return down(n, p) < 0 && slices.ContainsFunc(cluster, func(other roster.NodeIndex) bool { return down(other, p) >= 0 })
	}
	if len(shown) < 4 || slices.ContainsFunc(mute, split) {
		return nil
	}
	return shown
}

// cutBy tells of a node that was cut off from all others at once.
func (j *partitionSearch) cutBy(n roster.NodeIndex, shown []int) draft {
	v := draft{kind: check.CutOff, to: timeline.Forever, nodes: []roster.NodeIndex{n}}
	var others []roster.NodeIndex
	for _, i := range shown {
		s := &j.seenDown[i]
		v.from, v.to, v.refs = max(v.from, s.from), min(v.to, s.to, j.Corrected(s.By, j.roster.Nodes[s.By].Last)), append(v.refs, s.refs...)
		if s.By == n {
			others = append(others, s.Of)
		}
	}
	v.text = j.name(n) + " was cut off from the others for at least " + format.Duration(v.to.Sub(v.from)) + ": it saw " + j.names(others) + " as down, and they saw it as down"
	j.add(v)
	return v
}

// cutOffSearch notes the campaigns that it has explained by their node being cut off.
type cutOffSearch struct {
	*pass
	cutOffCampaigns map[*election.Campaign]bool
}

// partitionSearch looks for partitions in what nodes held of each other.
type partitionSearch struct {
	*pass
	seenDown []seenDown
}
