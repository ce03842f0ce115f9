package incident

import (
	"slices"

	"tabletop/engine/trace"
)

// absence is a time in which a node took no part: it was down or paused, or had lost its disk.
type absence struct {
	Cause // that began it
	node  string
	until trace.Time // never if the scene has no end of it
	wiped bool
}

func (a absence) holdsAt(at trace.Time) bool { return a.At <= at && at < a.until }

// absences returns those of some nodes, by their beginnings. A wiped master stays absent, since it comes back as somebody else.
func (in *Incident) absences(of []Node) (all []absence) {
	open := map[string]int{}
	for _, c := range in.Causes {
		if len(c.Nodes) != 1 || !hasNode(of, c.Nodes[0]) {
			continue
		}
		node := c.Nodes[0]
		i, isAbsent := open[node]
		switch {
		case !isAbsent && (c.Verb == "crash" || c.Verb == "pause"):
			open[node], all = len(all), append(all, absence{Cause: c, node: node, until: never})
		case isAbsent && (c.Verb == "wipe" || c.Verb == wipeServer):
			all[i].wiped = true
		case isAbsent && (c.Verb == "restart" || c.Verb == "resume"):
			if !all[i].wiped || !hasNode(in.Members, node) {
				all[i].until = c.At
				delete(open, node)
			}
		}
	}
	return all
}

func hasNode(nodes []Node, name string) bool {
	return slices.ContainsFunc(nodes, func(n Node) bool { return n.Name == name })
}

func absentAt(all []absence, at trace.Time) []absence {
	return slices.DeleteFunc(slices.Clone(all), func(a absence) bool { return !a.holdsAt(at) })
}

// mostAbsent is how many nodes were absent at once.
func mostAbsent(all []absence) (most int) {
	for _, a := range all {
		most = max(most, len(absentAt(all, a.At)))
	}
	return most
}

// overtaken returns the first absence that had lasted for some time, and still held, when another began; and that other one.
func overtaken(all []absence, atLeast trace.Time) (first, next absence, found bool) {
	for i, first := range all {
		for _, next := range all[i+1:] {
			if next.At-first.At >= atLeast && first.holdsAt(next.At) {
				return first, next, true
			}
		}
	}
	return absence{}, absence{}, false
}

// stallsLeader reports whether a leader was paused or cut off, so that it could go on believing that it led.
func (in *Incident) stallsLeader() bool {
	return slices.ContainsFunc(in.Causes, func(c Cause) bool { return !c.Aside && c.hitsLeader() && c.Verb != "crash" && c.Verb != "wipe" })
}

// touchesMembers reports whether any of the incident's own faults is of a member.
func (in *Incident) touchesMembers() bool {
	return slices.ContainsFunc(in.Causes, func(c Cause) bool {
		return !c.Aside && slices.ContainsFunc(c.Nodes, func(n string) bool { return hasNode(in.Members, n) })
	})
}
