package search

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/engine/trace"
)

// Named returns a script that names its nodes by the role that each has when a command first mentions it, because with another seed
// another node leads. It plays the script, whose own run stays the same. A name that is taken, by the scene or a node, is avoided.
func Named(p *Player, s Script, taken func(name string) bool) Script {
	s.Steps = slices.Clone(s.Steps)
	names, counts := map[string]string{}, map[string]int{}
	// name names the node that has a role, if it has no name yet.
	name := func(step *Step, kind, role string, wanted func(node string) bool) bool {
		id := p.Let("", role)
		if id == 0 || p.Cluster().Group() == 0 {
			return false
		}
		node := p.Cluster().Record().Info(id).ID
		if names[node] != "" || !wanted(node) {
			return false
		}
		for names[node] == "" || taken(names[node]) {
			counts[kind]++
			names[node] = kind + "-" + strconv.Itoa(counts[kind])
		}
		p.Let(names[node], role)
		step.Names = append(step.Names, Name{names[node], role})
		return true
	}
	for i := range s.Steps {
		step := &s.Steps[i]
		p.advance(step.At, nil)
		for _, node := range step.Named() {
			name(step, "leader", "leader", func(leader string) bool { return leader == node })
			// Followers come in their order, so those before the node get a name too.
			for names[node] == "" && name(step, "follower", "other-follower", func(string) bool { return true }) {
			}
			names[node] = cmp.Or(names[node], node)
		}
		p.Give(Step{Verb: step.Verb, Args: step.Args, Values: step.Values})
		*step = step.Renamed(func(node string) string { return names[node] })
	}
	return s
}

// Wider returns the scripts that differ from one in a longer wait before a step, the longest first. A shrunk script waits just long
// enough for its own seed.
func Wider(s Script, step int, timeout trace.Time) (all []Script) {
	for _, t := range []trace.Time{4 * timeout, timeout / 3} {
		if t -= t % leadingUnit(t); s.gap(step) < t {
			all = append(all, s.withGap(step, t))
		}
	}
	return all
}
