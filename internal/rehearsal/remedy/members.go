package remedy

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/replay/manual"
)

// timeToAct is the shortest time between two faults in which Kudu or an operator could have repaired the first.
const timeToAct = 10e6

// mostVoters is the largest number of replicas or members that a change proposes.
const mostVoters = 5

// goodSync is the duration of a sync that etcd's documentation recommends as a limit, in microseconds.
const goodSync = 10_000

// MoveClient is the Verb of a recorded.Cause that makes a client of etcd switch to another member.
const MoveClient = "move-client"

// keepsMajority reports whether a group still has a majority while some of its members are absent.
func keepsMajority(members, absent int) bool { return 2*absent < members }

func (in catalogue) moreMembers() (Change, bool) {
	have, absent := len(in.Members), recorded.MostAbsent(in.Absences(in.Members))
	more := have + 1 + have%2
	bears := !keepsMajority(have, absent) && keepsMajority(more, absent) && more <= mostVoters && !in.allServersStop()
	change := Change{
		MoreMembers: more - have,
		Cost:        trace.Counted(more-have, "more machine") + ", if they do not fail with the others; ",
	}
	if in.KeyValue {
		change.ID, change.Settings = MoreMembers, fmt.Sprintf("member-count=%d", more)
		change.Title = fmt.Sprintf("%d members instead of %d", more, have)
		change.Text = fmt.Sprintf("The cluster has %d members, and the same ones fail.", more)
		change.Cost += "add them one at a time"
		return onlyIfRecovered(in.byProcedure(change, manual.AddMember), in.MastersRecovered), bears
	}
	change.ID, change.Settings = MoreMasters, fmt.Sprintf("master-count=%d", more)
	change.Title = fmt.Sprintf("%d masters instead of %d", more, have)
	change.Text = fmt.Sprintf("The cluster has %d masters, and the same ones fail.", more)
	change.Cost += "start them one at a time unless they have a copy of the catalog, " +
		"as new masters that start together can form a majority with an empty one"
	return onlyIfRecovered(in.byProcedure(change, manual.AddMasters), in.MastersRecovered), bears
}

// loggedSeries returns the first version of the release series that the logs state, or zero if they state none.
func (in catalogue) loggedSeries() manual.Version {
	return manual.Version{Major: in.Stated.Version.Major, Minor: in.Stated.Version.Minor}
}

// byProcedure names the procedure that makes a change, and links to the front page of the manual.
func (in catalogue) byProcedure(change Change, procedure manual.Procedure) Change {
	version := in.loggedSeries()
	if mention := procedure.Mention(version); mention != "" {
		change.Cost += "; the manual's " + mention
	}
	change.Link = procedure.Link(version)
	return change
}

// replaceMaster proposes replacing a lost master. It is relevant if that master was lost for good, some time before
// another fault cost the masters their majority. It has no link, because the procedure deletes a master's data, and
// the time in which that was safe is over.
func (in catalogue) replaceMaster() (Change, bool) {
	const toElect, toCommit = 6e6, 1e6
	all := in.Absences(in.Members)
	dead, next, found := recorded.Overtaken(all, timeToAct)
	hadMajority := keepsMajority(len(in.Members), len(recorded.AbsentAt(all, next.At-1)))
	lostMajority := !keepsMajority(len(in.Members), len(recorded.AbsentAt(all, next.At)))
	couldBeReplaced := found && isLasting(dead) && hadMajority
	if in.KeyValue || !couldBeReplaced || !lostMajority {
		return Change{}, false
	}
	available := next.Recorded - dead.Recorded
	change := Change{
		ID:        ReplaceMaster,
		Text:      "The master that was lost first is removed and added again, before the next one fails.",
		Title:     "replace the lost master within " + roundedDown(available),
		TimeToAct: available,
		Cost: "an alert, and an operator who is done in the " + roundedDown(available) + " before the next master fails, " +
			"as it is safe only while a majority runs; a lost master may now have the only copy of the catalog, " +
			"so delete nothing",
		Causes: in.causesWithout(func(c recorded.Cause) bool { return c.At > dead.At && slices.Contains(c.Nodes, dead.Node) }),
	}
	command := func(after trace.Time, verb string) {
		change.Causes = append(change.Causes, recorded.Cause{At: dead.At + after, Verb: verb, Nodes: []string{dead.Node}})
	}
	if dead.Verb == faults.Pause {
		command(toElect, faults.Crash)
	}
	command(toElect, "wipe")
	command(toElect, "remove-master")
	command(toElect+toCommit, faults.Restart)
	command(toElect+2*toCommit, "add-master")
	return change, true
}

// roundedDown formats a deadline in whole seconds, rounding down so that it never promises more time than there was.
func roundedDown(d trace.Time) string { return trace.Duration(d / 1e6 * 1e6) }

// oneAtATime proposes stopping the members one after another. It is relevant if overlapping planned stops cost the
// cluster its majority.
func (in catalogue) oneAtATime() (Change, bool) {
	const longestStop, handoverTime = 10e6, 50_000
	all := in.Absences(in.Members)
	planned := slices.DeleteFunc(slices.Clone(all), func(a recorded.Absence) bool { return !a.Planned || a.Wiped })
	tookMajority := !keepsMajority(len(in.Members), recorded.MostAbsent(all))
	if !tookMajority || recorded.MostAbsent(planned) < 2 || !keepsMajority(len(in.Members), 1) {
		return Change{}, false
	}
	node := "master"
	if in.KeyValue {
		node = "member"
	}
	change := Change{
		ID:    OneAtATime,
		Title: "stop one " + node + " at a time",
		Text:  "Each " + node + " is back and has caught up before the next one is stopped.",
		Cost:  "the work takes longer, and each " + node + " must be started again and be healthy before the next is stopped",
		Causes: in.causesWithout(func(c recorded.Cause) bool {
			isOfStopped := slices.ContainsFunc(planned,
				func(a recorded.Absence) bool { return slices.Contains(c.Nodes, a.Node) })
			return c.Planned && (isOfStopped || c.Verb == recorded.HandOver)
		}),
	}
	command := func(at trace.Time, verb, member string) {
		change.Causes = append(change.Causes, recorded.Cause{At: at, Verb: verb, Nodes: []string{member}})
	}
	var free trace.Time // the time at which all members are back and have caught up
	for i, stop := range planned {
		at := max(stop.At, free)
		if in.KeyValue { // A leader of etcd hands over when it is told to stop.
			command(at-handoverTime, recorded.HandOver, planned[(i+1)%len(planned)].Node)
		}
		back := at + min(stop.Until-stop.At, longestStop)
		command(at, faults.Crash, stop.Node)
		command(back, faults.Restart, stop.Node)
		free = back + 3*in.ElectionTimeout()
	}
	return change, true
}

func (in catalogue) fasterDisk() (Change, bool) {
	change := Change{
		ID:     FasterDisk,
		Text:   "The slow disk takes " + trace.Duration(goodSync) + " for a sync.",
		Title:  "syncs of " + trace.Duration(goodSync),
		Cost:   "a faster disk, or one for etcd's log alone",
		Causes: slices.Clone(in.Causes),
	}
	for i, c := range change.Causes {
		if c.Verb == recorded.SlowDisk {
			change.Causes[i].Value = recorded.Duration(goodSync)
		}
	}
	return change, in.HasVerb(recorded.SlowDisk)
}

// otherMember proposes that the clients of a faulty member switch to a member without a fault.
func (in catalogue) otherMember() (Change, bool) {
	toNotice := min(in.Patience, 2e6)
	healthy := slices.IndexFunc(in.Members, func(m recorded.Node) bool { return in.firstFaultOf(m.Name) < 0 })
	if healthy < 0 {
		return Change{}, false
	}
	change := Change{
		ID:     OtherMember,
		Text:   "Clients move to a member without a fault, " + trace.Duration(toNotice) + " after their own fails.",
		Title:  "clients move to a healthy member",
		Cost:   "clients need all endpoints, and a health check that moves them within " + trace.Duration(toNotice),
		Causes: slices.Clone(in.Causes),
	}
	for i, workload := range in.Workloads {
		if first := in.firstFaultOf(workload.At); first >= 0 {
			change.Causes = append(change.Causes, recorded.Cause{At: in.Causes[first].At + toNotice, Verb: MoveClient,
				Client: in.Clients[i].Name, Nodes: []string{in.Members[healthy].Name}})
		}
	}
	return change, len(change.Causes) > len(in.Causes)
}

// firstFaultOf returns the index in Causes of a member's first fault, or -1 if it has none.
func (in catalogue) firstFaultOf(member string) int {
	return slices.IndexFunc(in.Causes, func(c recorded.Cause) bool {
		return c.Client == "" && c.Verb != recorded.HandOver && slices.Contains(c.Nodes, member)
	})
}
