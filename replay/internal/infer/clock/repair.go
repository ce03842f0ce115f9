package clock

import (
	"math"
	"slices"

	"tabletop/assets/sorting"
)

// cut is a place in a node's life at which its clock jumps.
type cut struct {
	node      int
	after, at int64 // the stamps on both sides
}

// verdict says whether samples can be true together: room is not negative then. The blamed edges are some that cannot
// be true together otherwise.
type verdict struct {
	room  float64
	blame []int
}

func (v verdict) ok() bool { return v.room >= -tolerance }

// judge decides about samples that are grouped by their ends.
type judge func(samples []sample) verdict

// constant judges by clocks that do not drift.
func (e *estimator) constant(samples []sample) verdict {
	c := newCircle(samples, e.limits)
	_, cycle := distances(len(c.parts), -1, arcs(c.samples), false)
	v := verdict{}
	for _, a := range cycle {
		v.room += float64(a.w)
		v.blame = append(v.blame, a.edge)
	}
	if cycle != nil {
		v.room = min(v.room, -1)
	}
	return v
}

// drifting judges by clocks that drift within their limit.
func (e *estimator) drifting(samples []sample) verdict {
	v := e.constant(samples)
	if v.ok() {
		return v
	}
	c := newCircle(samples, e.limits)
	if len(c.parts) > maxDrifting {
		return v
	}
	_, room, blame := c.widest()
	return verdict{room, blame}
}

// repair makes a circle's samples possible:
//
//  1. They are with constant offsets, or with lines: nothing to do. All clocks drift, and only what no drift explains is
//     a wrong match.
//  2. Without one edge they would be.
//  3. One node's clock jumped once.
//  4. A few edges are wrong.
//  5. One node's clock jumped more than once.
//  6. Two nodes' clocks jumped once each: with more jumps whatever is wrong could be explained.
func (e *estimator) repair(samples []sample) (suspects []int, cuts []cut, ok bool) {
	if e.drifting(samples).ok() {
		return nil, nil, true
	}
	if suspects = e.dropOne(samples); suspects != nil {
		return suspects, nil, true
	}
	if cuts = e.steps(samples, 1); cuts != nil {
		return nil, cuts, true
	}
	if suspects = e.dropSome(samples); suspects != nil {
		return suspects, nil, true
	}
	if cuts = e.steps(samples, maxSteps); cuts == nil {
		cuts = e.both(samples)
	}
	return nil, cuts, cuts != nil
}

// maxPaired is among how many nodes two are looked for whose clocks jumped: that takes as long as there are pairs of them.
const maxPaired = 6

// both looks for two nodes whose clocks jumped:
//
//  1. Without the one, the other's jump explains the rest. When that was is known only roughly then.
//  2. The first one's jump explains what is left, but for the time of that doubt.
//  3. With this jump the other's can be found exactly.
func (e *estimator) both(samples []sample) []cut {
	nodes := newCircle(samples, e.limits).parts
	if len(nodes) > maxPaired {
		return nil
	}
	for _, node := range append(slices.Clone(nodes[1:]), nodes[0]) {
		rest := slices.DeleteFunc(slices.Clone(samples), func(x sample) bool { return x.from == node || x.to == node })
		rough := e.steps(rest, 1)
		if len(rough) == 0 {
			continue
		}
		other := rough[0].node
		sure := slices.DeleteFunc(slices.Clone(samples), func(x sample) bool {
			at := e.stamp(x, other)
			return (x.from == other || x.to == other) &&
				slices.ContainsFunc(rough, func(c cut) bool { return c.after < at && at < c.at })
		})
		first := e.beside(other, rough, sure, node)
		if first == nil {
			continue
		}
		if exact := e.beside(node, first, samples, other); exact != nil {
			return append(first, exact...)
		}
	}
	return nil
}

// beside returns the jump of a node's clock where that of another is known.
func (e *estimator) beside(other int, known []cut, samples []sample, node int) []cut {
	parts := e.divide(samples, other, []int64{math.MaxInt64}, known)
	defer func(own int) { e.nodes = own }(e.nodes)
	e.nodes += len(known) // the parts of the other's life have numbers of their own
	for _, j := range []judge{e.constant, e.drifting} {
		if cuts := e.cutsOf(node, parts, j, 1); cuts != nil {
			return cuts
		}
	}
	return nil
}

// without returns the samples but for one edge.
func without(samples []sample, edge int) []sample {
	return slices.DeleteFunc(slices.Clone(samples), func(x sample) bool { return x.edge == edge })
}

// dropOne returns the edges without each of which all is well. Such an edge is in every contradiction, so it is enough to
// look at those of one.
func (e *estimator) dropOne(samples []sample) []int {
	var out []int
	for _, edge := range e.drifting(samples).blame {
		if !slices.Contains(out, edge) && e.drifting(without(samples, edge)).ok() {
			out = append(out, edge)
		}
	}
	return out
}

// dropSome sets edges aside one after the other, each time the one whose absence leaves the most room.
func (e *estimator) dropSome(samples []sample) []int {
	var out []int
	v := e.drifting(samples)
	for len(out) < maxSuspects {
		best, next := -1, verdict{room: math.Inf(-1)}
		for _, edge := range v.blame {
			if w := e.drifting(without(samples, edge)); w.room > next.room {
				best, next = edge, w
			}
		}
		if best < 0 {
			return nil
		}
		out, samples, v = append(out, best), without(samples, best), next
		if v.ok() {
			return out
		}
	}
	return nil
}

// steps looks for one node whose clock jumped, first without drift and then with it. The reference comes last: where two
// nodes disagree it is the other one that jumped.
func (e *estimator) steps(samples []sample, most int) []cut {
	if len(samples) == 0 {
		return nil
	}
	nodes := newCircle(samples, e.limits).parts
	nodes = append(slices.Clone(nodes[1:]), nodes[0])
	for _, j := range []judge{e.constant, e.drifting} {
		for _, node := range nodes {
			if cuts := e.cutsOf(node, samples, j, most); cuts != nil {
				return cuts
			}
		}
	}
	return nil
}

// stamp returns the stamp of the node that is one of a sample's ends.
func (e *estimator) stamp(x sample, node int) int64 {
	if edge := e.edges[x.edge]; edge.To == node {
		return edge.Received
	}
	return e.edges[x.edge].Sent
}

// cutsOf cuts a node's life as late as possible, again and again, until all its samples are possible.
func (e *estimator) cutsOf(node int, samples []sample, j judge, most int) []cut {
	var stamps []int64
	for _, x := range samples {
		if x.from == node || x.to == node {
			stamps = append(stamps, e.stamp(x, node))
		}
	}
	sorting.Sort(stamps)
	stamps = slices.Compact(stamps)
	var cuts []cut
	possible := func(n int) bool { // the first n stamps, with the cuts so far
		return j(e.divide(samples, node, stamps[:n], cuts)).ok()
	}
	for from := 0; ; {
		low, high := from, len(stamps) // low is possible, or nothing is
		for low < high {
			if middle := (low + high + 1) / 2; possible(middle) {
				low = middle
			} else {
				high = middle - 1
			}
		}
		switch {
		case low == len(stamps):
			e.tighten(node, samples, j, stamps, cuts)
			return cuts
		case low == from, len(cuts) == most:
			return nil
		}
		cuts = append(cuts, cut{node: node, after: stamps[low-1], at: stamps[low]})
		from = low
	}
}

// tighten finds for each cut how early it could be as well: the clock jumped somewhere in between.
func (e *estimator) tighten(node int, samples []sample, j judge, stamps []int64, cuts []cut) {
	low := 1
	for i := range cuts {
		latest, _ := slices.BinarySearch(stamps, cuts[i].at)
		early, late := low, latest
		moved := slices.Clone(cuts)
		for early < late {
			middle := (early + late) / 2
			moved[i].at = stamps[middle]
			if j(e.divide(samples, node, stamps, moved)).ok() {
				late = middle
			} else {
				early = middle + 1
			}
		}
		cuts[i].after = stamps[late-1]
		low = latest + 1
	}
}

// divide returns the samples of all other nodes and those with a node's stamps, the latter as those of parts of its life:
// the first keeps the node's number, the others are numbered behind all nodes. Groups stay in the order of s.
func (e *estimator) divide(samples []sample, node int, stamps []int64, cuts []cut) []sample {
	last := int64(math.MinInt64)
	if len(stamps) > 0 {
		last = stamps[len(stamps)-1]
	}
	out := make([]sample, 0, len(samples))
	parts := make([][]sample, len(cuts)+1)
	for i := 0; i < len(samples); {
		from, to := samples[i].from, samples[i].to
		for ; i < len(samples) && samples[i].from == from && samples[i].to == to; i++ {
			x := samples[i]
			if from != node && to != node {
				out = append(out, x)
				continue
			}
			at := e.stamp(x, node)
			if at > last {
				continue
			}
			part := partAt(cuts, at)
			if id := e.nodes + part - 1; part > 0 && from == node {
				x.from = id
			} else if part > 0 {
				x.to = id
			}
			parts[part] = append(parts[part], x)
		}
		for k := range parts {
			out = append(out, parts[k]...)
			parts[k] = parts[k][:0]
		}
	}
	return out
}

// partAt returns how many cuts lie before a stamp or at it.
func partAt(cuts []cut, at int64) int {
	n := 0
	for n < len(cuts) && at >= cuts[n].at {
		n++
	}
	return n
}
