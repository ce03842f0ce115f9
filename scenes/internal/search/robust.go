package search

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"tabletop/engine/trace"
)

// Named returns a script that refers to each node by the role that it has when a command first mentions it, because
// another seed elects another leader. Named plays the script to find the roles; with its own seed the script's run
// stays the same. It avoids the names for which taken returns true.
func Named(p *Player, s Script, taken func(name string) bool) Script {
	s.Steps = slices.Clone(s.Steps)
	names, counts := map[string]string{}, map[string]int{}
	// name gives a name to the node that has a role, if that node is wanted and has no name yet. It reports whether it
	// did.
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
			// Each use of the role "other-follower" picks the next follower. Repeat it until it reaches this node,
			// which also gives names to the followers before it.
			for names[node] == "" && name(step, "follower", "other-follower", func(string) bool { return true }) {
			}
			names[node] = cmp.Or(names[node], node)
		}
		p.Give(Step{Verb: step.Verb, Args: step.Args, Values: step.Values})
		*step = step.Renamed(func(node string) string { return names[node] })
	}
	return s
}

// NameOtherFollowers plays a script up to a time, and returns names for the running followers that have none yet, so
// that a caption can refer to them with any seed. It returns no names if the script refers to its nodes by id.
func NameOtherFollowers(p *Player, s Script, at trace.Time, taken func(name string) bool) (names []Name) {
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

// safeWaits returns waits that are long enough for an election and for a request to finish.
func (t Table) safeWaits() (election, request trace.Time) {
	election, request = 4*t.Timeout, t.Timeout/3
	return election - election%leadingUnit(election), request - request%leadingUnit(request)
}

// WithLongerWait returns copies of a script that wait longer before the given step. Shrinking leaves waits that are
// only just long enough for the script's own seed.
func WithLongerWait(s Script, step int, t Table) (all []Script) {
	election, request := t.safeWaits()
	for _, wait := range []trace.Time{election, request} {
		if s.gap(step) < wait {
			all = append(all, s.withGap(step, wait))
		}
	}
	return all
}

// WithSafeWaits lengthens every wait in a script that seems to be for an election or an answer, so that a failure that
// depended on a race may become certain. If the script starts before the system's idle time has passed, a second copy
// that starts after that time is returned too.
func WithSafeWaits(s Script, t Table) []Script {
	if len(s.Steps) == 0 {
		return nil
	}
	election, request := t.safeWaits()
	slower := s.withGaps(func(i int, gap trace.Time) trace.Time {
		switch {
		case i == 0 || gap > t.Timeout/2:
			return max(gap, election)
		case gap > 0 && s.Steps[i-1].Kind == Request:
			return max(gap, request)
		}
		return gap
	})
	if late := t.Idle - t.Idle%leadingUnit(t.Idle) + leadingUnit(t.Idle); slower.gap(0) < t.Idle {
		return []Script{slower, slower.withGap(0, late)}
	}
	return []Script{slower}
}
