package replay

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/text"
)

// isolation is a run of candidacies of a node that nobody answered while another one led.
type isolation struct {
	run     []*contest
	leaders []int
}

// isolated finds nodes whose network was cut off: they ran, for they stood, and nobody answered them, while another node led the rest.
func (j *judging) isolated(c *council) {
	open := map[int]*isolation{}
	for _, k := range c.contests {
		if !c.attempt(k) {
			continue
		}
		start := j.facts[k.start].at
		leader, ok := j.leading(c, start, []int{k.node})
		s := open[k.node]
		if !ok || k.won || !j.unheard(c, k) {
			j.severedFrom(c, s)
			delete(open, k.node)
			continue
		}
		if s != nil && j.heardAgain(s.run[len(s.run)-1]) < start {
			j.severedFrom(c, s)
			s = nil
		}
		if s == nil {
			s = &isolation{}
			open[k.node] = s
		}
		if s.run = append(s.run, k); !slices.Contains(s.leaders, leader) {
			s.leaders = append(s.leaders, leader)
		}
	}
	for _, n := range slices.Sorted(maps.Keys(open)) {
		j.severedFrom(c, open[n])
	}
}

// unheard reports whether nobody answered a candidacy.
func (j *judging) unheard(c *council, k *contest) bool {
	start := j.facts[k.start].at
	end := min(j.heardAgain(k), start+tooLate) // what is read later had to be sent again and again
	if k.decided >= 0 {
		end = j.facts[k.decided].at
	}
	voters := j.voters(c, k)
	for _, v := range voters {
		if v == k.node {
			continue
		}
		if _, silent := j.silent(k, v, start, end, k.decided < 0); !silent {
			return false
		}
	}
	return len(voters) > 1
}

// heardAgain returns when a candidate heard of anybody again, the end of its process or of the trace if it did not.
func (j *judging) heardAgain(k *contest) int64 {
	life, _ := j.lifeAt(k.node, j.facts[k.start].raw)
	end := j.corrected(k.node, life.to)
	if heard := j.from(j.pasts[k.node].heard, j.facts[k.start].at+1); len(heard) > 0 {
		return min(end, j.facts[heard[0]].at)
	}
	return end
}

// wrote reports whether a node wrote within a time.
func (j *judging) wrote(n int, from, to int64) bool {
	p := &j.cast.players[n]
	i, _ := slices.BinarySearchFunc(p.silences, from+1, func(g text.Gap, at int64) int { return cmp.Compare(j.corrected(n, g.To), at) })
	return i == len(p.silences) || j.corrected(n, p.silences[i].From) > from || j.corrected(n, p.silences[i].To) < to
}

// severedFrom tells of a node that was cut off long enough to stand more than once, or to wait long for an answer.
func (j *judging) severedFrom(c *council, s *isolation) {
	if s == nil {
		return
	}
	n, first, last := s.run[0].node, &j.facts[s.run[0].start], s.run[len(s.run)-1]
	until := j.facts[last.start].at
	if last.decided >= 0 {
		until = j.facts[last.decided].at
	}
	until = min(until, j.heardAgain(last))
	if j.running(c, s, until) < 2 { // it may be the other one that was cut off
		return
	}
	long := until-first.at >= 2*tooLate
	if !(long && slices.ContainsFunc(s.leaders, func(l int) bool { return j.wrote(l, first.at, until) })) && !j.heldUp(c, s) { // else the others may have stood still
		return
	}
	if len(s.run) > 1 { // of the last one the decision may have come after the cut
		until = j.facts[last.start].at
	}
	v := verdict{kind: check.CutOff, group: c.group, from: first.at, to: until, nodes: []int{n}, routine: j.meant(j.voters(c, s.run[0]), first.at)}
	v.text = j.name(n) + " was cut off from the others" + check.OfGroup(c.group) + " for at least " + span(first.at, until) + ": it campaigned " +
		times(len(s.run)) + ", and nobody answered; " + j.names(s.leaders) + " led meanwhile"
	for _, k := range s.run {
		v.refs = append(v.refs, j.facts[k.start].ref)
		j.severed[k] = true
	}
	j.add(v)
}

// running returns how many others ran who could answer a candidate, or led without being known to vote. Who stood and was not answered
// either may be the one that was cut off.
func (j *judging) running(c *council, s *isolation, until int64) (many int) {
	first, voters := s.run[0], j.voters(c, s.run[0])
	start := j.facts[first.start].at
	for _, v := range voters {
		many += b2i(v != first.node && j.mayRun(v, start) && !j.paused(v, start, until) && !j.inVain(c, v, start, until))
	}
	for _, l := range s.leaders {
		many += b2i(!slices.Contains(voters, l))
	}
	return many
}

// inVain reports whether a node stood within a time and nobody answered it.
func (j *judging) inVain(c *council, n int, from, to int64) bool {
	i, _ := slices.BinarySearchFunc(c.contests, from, func(k *contest, at int64) int { return cmp.Compare(j.facts[k.start].at, at) })
	for _, k := range c.contests[i:] {
		if j.facts[k.start].at > to {
			break
		}
		if k.node == n && !k.won && j.unheard(c, k) {
			return true
		}
	}
	return false
}

// mayRun reports whether nothing shows that a node's process was gone at a moment.
func (j *judging) mayRun(n int, at int64) bool {
	end := j.cast.players[n].end
	return (end == nil || end.at > at) && !j.downAt(n, at)
}

// heldUp reports whether several calls of a candidate came to all others at once, together with a later one: a network that loses what is
// sent does so, as TCP sends it again when more is to be sent. Who had stood still would have read them as it woke.
func (j *judging) heldUp(c *council, s *isolation) bool {
	first, others := s.run[0], 0
	start, last := j.facts[first.start].at, len(s.run)
	for _, v := range j.voters(c, first) {
		if v == first.node || !j.mayRun(v, start) {
			continue
		}
		read := j.answers[answer{v, first.node, first.pre}]
		i, _ := slices.BinarySearch(read, start)
		if last < 2 || i+last >= len(read) || read[i+last]-read[i] > jumble || !j.stood(first.node, read[i]-wakes, read[i]+jumble) {
			return false
		}
		others++
	}
	return others > 1
}

// stood reports whether a node stood for any group within a time.
func (j *judging) stood(n int, from, to int64) bool {
	for _, i := range j.from(j.byNode[n], from) {
		if f := &j.facts[i]; f.at > to || f.what == text.Stands {
			return f.at <= to
		}
	}
	return false
}

// outOfReach tells of a node that was cut off while it called nobody, as Kudu's leaders do: it read at once what several others had sent it over
// seconds, although it wrote meanwhile: a machine that stood still reads as late.
func (j *judging) outOfReach(c *council, n int, calls []late) {
	v := verdict{kind: check.CutOff, group: c.group, from: forever, nodes: []int{n}}
	var callers []int
	first, last := int64(forever), int64(0)
	for _, l := range calls {
		sent, read := &j.facts[l.k.start], &j.facts[l.fact]
		v.from, v.to, v.refs = min(v.from, sent.at), max(v.to, sent.at), append(v.refs, sent.ref, read.ref)
		if first, last = min(first, read.at), max(last, read.at); !slices.Contains(callers, l.k.node) {
			callers = append(callers, l.k.node)
		}
	}
	if len(callers) < 2 || v.to-v.from < tooLate || last-first > wakes || j.paused(n, v.from, v.to) || !j.wrote(n, v.from, v.to) {
		return
	}
	slices.Sort(callers)
	v.text = j.name(n) + " was cut off from the others" + check.OfGroup(c.group) + " for at least " + span(v.from, v.to) + ": calls of " + j.names(callers) +
		" did not reach it, although it ran"
	j.add(v)
}

// seeing is who sees whom.
type seeing struct{ by, of int }

// seenDown is a time in which a node held another to be down, as it is told.
type seenDown struct {
	seeing
	known bool // why: the other one's process or gossip stood still or had ended
	verdict
}

// partings tells which nodes held others to be down. Where one and all others that ran lost each other, its network was cut off.
func (j *judging) partings() {
	slices.SortStableFunc(j.seenDown, func(a, b seenDown) int { return cmp.Compare(a.from, b.from) })
	views := map[seeing][]int{} // that nothing explains
	for i, s := range j.seenDown {
		_, woke := j.woke(s.by, s.from)                                     // and has heard of nobody for long
		if !s.known && !woke && !j.profile(s.verdict.refs[0]).PeerStreams { // a member of etcd that is cut off campaigns; see isolated
			views[s.seeing] = append(views[s.seeing], i)
		}
	}
	told, until, clusters := map[int]bool{}, make([]int64, len(j.cast.players)), j.cast.clusters()
	for _, s := range j.seenDown {
		for _, n := range [...]int{s.by, s.of} {
			if s.from < until[n] {
				continue
			}
			if shown := j.parted(n, clusters[j.cast.players[n].cluster], s.from, views); len(shown) > 0 {
				cut := j.cutBy(n, shown)
				until[n] = cut.to
				for _, i := range shown { // unless one of its links was down for far longer
					told[i] = told[i] || j.seenDown[i].from > cut.from-rejoins && j.seenDown[i].to < cut.to+rejoins
				}
			}
		}
	}
	for i, s := range j.seenDown {
		if !told[i] {
			j.add(s.verdict)
		}
	}
}

// parted returns what shows that a node and all others that ran, two at least, held each other to be down at a moment; nothing if they did not.
func (j *judging) parted(n int, cluster []int, at int64, views map[seeing][]int) (shown []int) {
	down := func(by, of int) int { // where that is told, -1 if it is not
		all := views[seeing{by, of}]
		i, _ := slices.BinarySearchFunc(all, at+1, func(i int, at int64) int { return cmp.Compare(j.seenDown[i].from, at) })
		if i == 0 || j.seenDown[all[i-1]].to <= at {
			return -1
		}
		return all[i-1]
	}
	var mute []int
	for _, p := range cluster {
		o := &j.cast.players[p]
		if p == n || o.kind != j.cast.players[n].kind || !j.mayRun(p, at) || j.stillAt(p, at) {
			continue
		}
		if !o.spoken {
			mute = append(mute, p)
			continue
		}
		here, there := down(n, p), down(p, n)
		if here < 0 || there < 0 {
			return nil
		}
		shown = append(shown, here, there)
	}
	split := func(p int) bool { // those without a log may be on its side
		return down(n, p) < 0 && slices.ContainsFunc(cluster, func(other int) bool { return down(other, p) >= 0 })
	}
	if len(shown) < 4 || slices.ContainsFunc(mute, split) {
		return nil
	}
	return shown
}

// cutBy tells of a node that was cut off from all others at once.
func (j *judging) cutBy(n int, shown []int) verdict {
	v := verdict{kind: check.CutOff, to: forever, nodes: []int{n}}
	var others []int
	for _, i := range shown {
		s := &j.seenDown[i]
		v.from, v.to, v.refs = max(v.from, s.from), min(v.to, s.to, j.corrected(s.by, j.cast.players[s.by].last)), append(v.refs, s.refs...)
		if s.by == n {
			others = append(others, s.of)
		}
	}
	v.text = j.name(n) + " was cut off from the others for at least " + span(v.from, v.to) + ": it saw " + j.names(others) + " as down, and they saw it as down"
	j.add(v)
	return v
}
