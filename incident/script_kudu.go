package incident

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// The lines of a script that are about Kudu's tablets, and about what an operator does in a cure.

// Verbs of Kudu.
const wipeServer, deleteTable = "wipe-server", "delete-table"

// serversRegistered is by when the tablet servers have registered with the first leader.
const serversRegistered = 3e6

// createTables repeats the recorded placement.
func (s *script) createTables() {
	s.until(serversRegistered)
	for _, table := range s.Placement.Tables {
		byFactor := map[int][]string{}
		for _, v := range s.offered {
			byFactor[replicasIn(v.id, table)] = append(byFactor[replicasIn(v.id, table)], v.id)
		}
		for _, factor := range slices.Sorted(maps.Keys(byFactor)) {
			variants := ""
			if len(byFactor) > 1 {
				variants = "[" + strings.Join(byFactor[factor], ",") + "] "
			}
			s.line("%s%s", variants, s.Placement.create(table, factor))
		}
	}
}

// showPlacement is the last stop before the first fault.
func (s *script) showPlacement() {
	s.until(s.Recording.From - 500_000)
	s.stop("tablets healthy within 0s", "This is a simulation. The replicas are where the logs show them.")
}

// expectedHealth is the worst that tablets were in the recording, as a condition and in words.
func (in *Incident) expectedHealth() (condition, text string) {
	switch in.Recording.worstHealth() {
	case query.Unavailable:
		return "tablets unavailable since start", "some tablets become unavailable"
	case query.UnderReplicated:
		return "tablets under-replicated since start and not tablets unavailable since start", "some tablets become under-replicated"
	}
	return "not tablets under-replicated since start", "no tablet loses a replica"
}

// worstMoment is when a cure is best seen: an election's time after most nodes are absent, or at the end if that is all the harm.
func (in *Incident) worstMoment() trace.Time {
	if in.hasTablets() && in.Recording.worstHealth() != query.Unavailable && !in.touchesMembers() {
		return in.Recording.To
	}
	all := in.absences(slices.Concat(in.Members, in.Servers))
	all = slices.DeleteFunc(all, func(a absence) bool { return a.Aside })
	for _, a := range all {
		together := absentAt(all, a.At)
		if len(together) == mostAbsent(all) {
			firstBack := slices.MinFunc(together, func(a, b absence) int { return cmp.Compare(a.until, b.until) }).until
			return min(a.At+4*in.electionTimeout(), (a.At+firstBack)/2/1000*1000, in.Recording.To)
		}
	}
	return in.Recording.To
}

// showWorst is the stop at which an operator's cures are set against the incident.
func (s *script) showWorst() {
	s.stop("process "+s.Clients[0].Name+" running within 0s", "This is how the cluster is at its worst.")
	s.line("  [%s] reason  This is how the cluster is at its worst.", asRecorded)
	for _, v := range s.operatorCures() {
		s.line("  [%s] reason  %s", v.id, v.text)
	}
}

// badRun is what the page counts beside an operator's cure: a condition, and its name.
func (in *Incident) badRun() string {
	switch {
	case in.hasTablets() && in.Recording.worstHealth() == query.Unavailable:
		return "tablets unavailable since start : Unavailable tablets"
	case !in.touchesMembers():
		return "not tablets healthy : Under-replicated at the end"
	}
	outage := duration(3 * in.electionTimeout())
	return "leaderless " + outage + " since start : No master for " + trace.Duration(3*in.electionTimeout())
}

// leftOutIn returns the cure that does without a recorded command, "" if all have it.
func (s *script) leftOutIn(c Cause) string {
	if dead, _, _ := s.deadMaster(); s.offers(replaceMaster) && c.At > dead.At && slices.Contains(c.Nodes, dead.node) {
		return replaceMaster
	}
	if !s.offers(waitForKsck) {
		return ""
	}
	if stop, _ := s.untimelyStop(); stop.At <= c.At && c.At <= stop.until && slices.Contains(c.Nodes, stop.node) {
		return waitForKsck
	}
	return ""
}

// planReplacement has an operator replace the dead master, once the others have had time to elect a leader.
func (s *script) planReplacement() {
	const toElect, toCommit = 6e6, 1e6
	dead, _, _ := s.deadMaster()
	command := func(after trace.Time, verbs ...string) {
		s.plan(dead.At+after, func() {
			for _, verb := range verbs {
				s.line("[%s] %s %s", replaceMaster, verb, s.name(dead.node, Cause{Verb: "restart"}))
			}
		})
	}
	if dead.Verb == "pause" {
		command(toElect, "crash")
	}
	command(toElect, "wipe", "remove-master")
	command(toElect+toCommit, "restart")
	command(toElect+2*toCommit, "add-master")
}

// stopLater makes up for the planned stop that waited, at the end of the script.
func (s *script) stopLater() {
	stop, _ := s.untimelyStop()
	if !s.recoversFromOthers(stop) {
		return
	}
	only := "[" + waitForKsck + "] "
	s.line("%swait for tablets healthy within %s", only, duration(s.longestGap()))
	s.command(only, stop.Cause, stop.node)
	s.line("%swait %s", only, duration(stop.until-stop.At))
	s.command(only, Cause{Verb: "restart", InMaintenance: stop.InMaintenance}, stop.node)
	s.line("%swait %s", only, duration(s.Placement.OpenTime+5e6))
}

// command writes a fault or its end, with the maintenance mode around it.
func (s *script) command(variants string, c Cause, arguments string) {
	arguments = strings.TrimSpace(arguments)
	if c.InMaintenance && c.Verb == "crash" {
		s.line("%senter-maintenance %s", variants, arguments)
	}
	s.line("%s%s", variants, strings.TrimSpace(c.Verb+" "+arguments))
	if c.InMaintenance && c.Verb == "restart" {
		s.line("%sexit-maintenance %s", variants, arguments)
	}
}

// addedNodes names the masters and servers that cures add, where the engine's own names could be taken for the user's.
func (s *script) addedNodes() (masters, servers []Node) {
	if !s.named || s.KeyValue {
		return nil, nil
	}
	var more variant
	for _, v := range s.offered {
		more.moreMasters, more.moreServers = max(more.moreMasters, v.moreMasters), max(more.moreServers, v.moreServers)
	}
	var added []Node
	for i := 1; len(added) < more.moreMasters+more.moreServers; i++ {
		if name := fmt.Sprintf("new%d", i); !hasNode(slices.Concat(s.Members, s.Servers), name) {
			added = append(added, Node{Name: name})
		}
	}
	return added[:more.moreMasters], added[more.moreMasters:]
}
