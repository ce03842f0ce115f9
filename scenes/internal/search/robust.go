package search

import (
	"cmp"
	"maps"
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

// Bystanders plays a script up to a time, and returns names for the followers that then run and have none, so that a caption can
// speak of them with any seed. A script that calls its nodes by their ids gets none.
func Bystanders(p *Player, s Script, at trace.Time, taken func(name string) bool) (names []Name) {
	for _, step := range s.Steps {
		p.advance(step.At, nil)
		p.Give(step)
	}
	p.advance(at, nil)
	for count := 1; len(p.names) > 0; count++ {
		name := Name{"follower-" + strconv.Itoa(count), "other-follower"}
		id := p.Let("", name.Role)
		if id == 0 || slices.Contains(slices.Collect(maps.Values(p.names)), p.Cluster().Record().Info(id).ID) {
			break
		}
		if p.names[name.Name] == "" && !taken(name.Name) {
			p.Give(Step{Kind: Omitted, Names: []Name{name}})
			names = append(names, name)
		}
	}
	return names
}

// roomy returns waits in which an election, and a request, are sure to end.
func (t Table) roomy() (election, request trace.Time) {
	election, request = 4*t.Timeout, t.Timeout/3
	return election - election%leadingUnit(election), request - request%leadingUnit(request)
}

// Wider returns the scripts that differ from one in a longer wait before a step. A shrunk script waits just long enough for its own
// seed.
func Wider(s Script, step int, t Table) (all []Script) {
	election, request := t.roomy()
	for _, wait := range []trace.Time{election, request} {
		if s.gap(step) < wait {
			all = append(all, s.withGap(step, wait))
		}
	}
	return all
}

// Roomy returns a script with all those waits longer that seem to be for an election or an answer, and the same begun after the time
// in which unused things expire. What was a race may then be certain.
func Roomy(s Script, t Table) []Script {
	if len(s.Steps) == 0 {
		return nil
	}
	election, request := t.roomy()
	roomy := s.withGaps(func(i int, gap trace.Time) trace.Time {
		switch {
		case i == 0 || gap > t.Timeout/2:
			return max(gap, election)
		case gap > 0 && s.Steps[i-1].Kind == Request:
			return max(gap, request)
		}
		return gap
	})
	if late := t.Idle - t.Idle%leadingUnit(t.Idle) + leadingUnit(t.Idle); roomy.gap(0) < t.Idle {
		return []Script{roomy, roomy.withGap(0, late)}
	}
	return []Script{roomy}
}
