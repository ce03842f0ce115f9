package remedy

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/rehearsal/format"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/replay/manual"
)

func (in catalogue) allServersStop() bool {
	return len(in.Servers) > 1 && recorded.MostAbsent(in.Absences(in.Servers)) == len(in.Servers)
}

// ReplicasIn returns the replication factor that a table has in a variant of the scene. A variant that adds replicas
// adds them only to tables that had an unavailable tablet.
func ReplicasIn(variant string, table recorded.PlacedTable) int {
	wasUnavailable := slices.ContainsFunc(table.Tablets, func(t recorded.PlacedTablet) bool {
		return t.Worst == query.Unavailable
	})
	raisesSingle := variant == NoSingleReplicas || variant == ReplicasAndKsck
	raises := variant == MoreReplicas || raisesSingle && table.Replicas == 1
	if raised := table.Replicas + 1 + table.Replicas%2; raises && wasUnavailable && raised <= mostVoters {
		return raised
	}
	return table.Replicas
}

// raisedFactors returns the replication factors that a variant gives to tables which had a lower one.
func (in catalogue) raisedFactors(variant string) (all []int) {
	for _, table := range in.Placement.Tables {
		if raised := ReplicasIn(variant, table); raised > table.Replicas {
			all = append(all, raised)
		}
	}
	return slices.Compact(sorting.Sorted(slices.Values(all)))
}

func (in catalogue) moreReplicas() (Change, bool) { return in.withReplicas(MoreReplicas) }

// noSingleReplicas proposes three replicas just for the tables that had one. It is relevant only if the change
// MoreReplicas would add replicas to other tables too. Otherwise the two changes would be the same.
func (in catalogue) noSingleReplicas() (Change, bool) {
	v, bears := in.withReplicas(NoSingleReplicas)
	return v, bears && len(in.raisedFactors(MoreReplicas)) > 1
}

// replicasForOtherFaults proposes more replicas for an incident in which all servers were down at once. They cannot
// help during that time, so the change is relevant only if another fault cost a tablet its majority. A server that did
// not come back with the others counts as such a fault.
func (in catalogue) replicasForOtherFaults() (Change, bool) {
	all := in.Absences(in.Servers)
	others := slices.DeleteFunc(slices.Clone(all), func(a recorded.Absence) bool {
		return !isLasting(a) && slices.ContainsFunc(all, func(last recorded.Absence) bool {
			return a.HoldsAt(last.At) && len(recorded.AbsentAt(all, last.At)) == len(in.Servers)
		})
	})
	if recorded.MostAbsent(others) == len(in.Servers) {
		return Change{}, false
	}
	switch in.highestFactorLostIn(others) {
	case 0:
		return Change{}, false
	case 1:
		return in.withReplicas(NoSingleReplicas)
	}
	return in.withReplicas(MoreReplicas)
}

// highestFactorLostIn returns the highest replication factor of a tablet that the absences leave without a majority, or
// 0 if there is no such tablet.
func (in catalogue) highestFactorLostIn(absences []recorded.Absence) (highest int) {
	for _, latest := range absences {
		var absent []string
		for _, a := range recorded.AbsentAt(absences, latest.At) {
			absent = append(absent, a.Node)
		}
		for _, table := range in.Placement.Tables {
			if in.LosesMajority(table, absent) {
				highest = max(highest, table.Replicas)
			}
		}
	}
	return highest
}

func (in catalogue) withReplicas(id string) (Change, bool) {
	const command = "kudu table set_replication_factor MASTERS TABLE "
	factors := in.raisedFactors(id)
	if len(factors) == 0 {
		return Change{}, false
	}
	v := Change{
		ID:    id,
		Text:  "The tables that lost a tablet have more replicas, which the master places.",
		Title: "two more replicas",
		Cost: "disk space and writes for two more copies of " + in.raisedTables(id) +
			"; raising the factor needs Kudu 1.16 or later, and repairs no tablet that has lost its majority",
		Flag:     command + "FACTOR",
		ByChance: true,
	}
	if len(factors) == 1 {
		v.Title = fmt.Sprintf("%d replicas instead of %d", factors[0], factors[0]-2)
		v.Flag = command + strconv.Itoa(factors[0])
	}
	if id == NoSingleReplicas {
		v.Text = "The tables that lost a tablet's only replica have three, which the master places."
	}
	if lacking := slices.Max(factors) - len(in.Servers); lacking > 0 {
		v = in.withServers(v, lacking)
	}
	if slices.Max(factors) >= len(in.Servers) {
		v.Cost += "; no server is left to replace a lost replica"
	}
	return onlyIfRecovered(v, in.tabletsRecovered()), true
}

// raisedTables lists the tables that get more replicas in a variant, by their names in the logs. The list is used only
// in a change's cost, which is never written to the anonymous scene file.
func (in catalogue) raisedTables(variant string) string {
	var names []string
	for _, table := range in.Placement.Tables {
		raised := ReplicasIn(variant, table)
		if raised == table.Replicas {
			continue
		}
		name := cmp.Or(table.Was, "tables that no line names")
		if len(in.raisedFactors(variant)) > 1 {
			name += fmt.Sprintf(" (%d in all)", raised)
		}
		names = append(names, name)
	}
	if in.Placement.Reduction() != "" {
		names = append(names, "any other table that lost a tablet")
	}
	return strings.Join(names, ", ")
}

// withServers returns the change v, extended so that it also adds the given number of empty tablet servers.
func (in catalogue) withServers(v Change, more int) Change {
	v.Settings = strings.TrimSpace(fmt.Sprintf("%s tablet-servers=%d", v.Settings, len(in.Servers)+more))
	v.MoreServers = more
	v.Title += ", with " + trace.Counted(more, "more server")
	return v
}

// replaceable returns the absences after which Kudu would replace the server's replicas, given enough time. Kudu
// replaces no replica of a server in maintenance mode, and cannot copy a tablet whose only replica is gone.
func (in catalogue) replaceable() []recorded.Absence {
	lostMajority := func(h recorded.TabletHarm) bool { return len(h.Servers) >= 3 }
	unavailable := in.Recording.TabletsThatWere(query.Unavailable)
	if len(unavailable) > 0 && !slices.ContainsFunc(unavailable, lostMajority) {
		return nil
	}
	return slices.DeleteFunc(in.Absences(in.Servers), func(a recorded.Absence) bool {
		return a.InMaintenance || in.mostReplicasOn(a.Node) < 3
	})
}

// mostReplicasOn returns the highest replication factor of the tablets on a server.
func (in catalogue) mostReplicasOn(server string) (most int) {
	index := slices.IndexFunc(in.Servers, func(n recorded.Node) bool { return n.Name == server })
	for _, table := range in.Placement.Tables {
		if slices.ContainsFunc(table.Tablets, func(t recorded.PlacedTablet) bool { return slices.Contains(t.Servers, index) }) {
			most = max(most, table.Replicas)
		}
	}
	return most
}

// lacksSpare reports whether some tablet of an absent server already has a replica on every server, so that no server
// could take a replacement.
func (in catalogue) lacksSpare(a recorded.Absence) bool {
	return in.mostReplicasOn(a.Node) >= len(in.Servers)
}

// timeToReplace returns how much time Kudu had to replace an absent server's replicas. That time ends when another
// absence makes a tablet unavailable, or when the absence or the recording ends. It is 0 for a pause or a cut that is
// too short for the leader's calls to fail.
func (in catalogue) timeToReplace(a recorded.Absence) trace.Time {
	end := min(a.Until, in.Recording.To)
	for _, next := range in.Absences(in.Servers) {
		overlaps := next.Node != a.Node && next.Until > a.At
		if overlaps && in.Recording.WorstHealth() == query.Unavailable {
			end = min(end, max(next.At, a.At))
		}
	}
	if a.Verb != "crash" && end-a.At < recorded.PausedCallTimeout {
		return 0
	}
	return end - a.At
}

func isLasting(a recorded.Absence) bool { return a.Until == recorded.Never }

// spareServer proposes one more tablet server. It is relevant if a tablet had no server for a replacement, and either
// the absence outlasted Kudu's replacement delay or tablets stayed under-replicated for good.
func (in catalogue) spareServer() (Change, bool) {
	// toCopy is the time for the master to notice and replace the failed replicas, apart from the copying itself.
	const toCopy = 15e6
	change := Change{
		ID:          SpareServer,
		Settings:    fmt.Sprintf("tablet-servers=%d", len(in.Servers)+1),
		MoreServers: 1,
		Text:        "One more tablet server runs, which can take the replicas of a lost one.",
		Title:       "a spare tablet server",
		Cost:        "one more machine",
	}
	bears, delay := false, in.Placement.ReplacementDelay()
	for _, a := range in.replaceable() {
		if !in.lacksSpare(a) {
			continue
		}
		bears = bears || in.timeToReplace(a) > delay
		if isLasting(a) && in.Recording.WorstHealth() == query.UnderReplicated {
			bears = true
			change.ShowsAt = a.At + max(delay, recorded.PausedCallTimeout) + in.Placement.CopyTime + toCopy
		}
	}
	return in.byProcedure(change, manual.AddServer), bears
}

func (in catalogue) earlierReplacement() (Change, bool) {
	const shortest, longest = 5e6, 60e6
	// A short replacement delay has its own risks, so it is proposed only if a tablet became unavailable.
	if in.Recording.WorstHealth() != query.Unavailable {
		return Change{}, false
	}
	was := in.Placement.ReplacementDelay()
	for _, a := range in.replaceable() {
		available := in.timeToReplace(a)
		wait := min(max(available/3/1e6*1e6, shortest), longest)
		isMendedInTime := was+in.Placement.CopyTime < available
		if available < timeToAct || wait >= was || isMendedInTime {
			continue
		}
		v := Change{
			ID:       EarlierReplacement,
			Settings: "considered-failed=" + recorded.Duration(wait),
			Text:     "Kudu gives up on a silent replica after " + trace.Duration(wait) + ".",
			Title:    "replace a silent replica after " + trace.Duration(wait),
			Cost: "a restart that takes longer has all tablets of its server copied; " +
				"the flag belongs on every tablet server",
			Flag:     fmt.Sprintf("--follower_unavailable_considered_failed_sec=%d", wait/1e6),
			ByChance: true,
		}
		if in.Placement.CopyTime == 0 {
			v.Cost += "; helps only if the copies end within " + format.Seconds(available-wait) +
				", and the logs show no copy to time"
		}
		if in.lacksSpare(a) {
			v = in.withServers(v, 1)
		}
		return onlyIfRecovered(v, in.tabletsRecovered()), true
	}
	return Change{}, false
}

// untimelyStop returns a planned stop that began while another server was absent.
func (in catalogue) untimelyStop() (recorded.Absence, bool) {
	all := in.Absences(in.Servers)
	i := slices.IndexFunc(all, func(a recorded.Absence) bool { return a.Planned && len(recorded.AbsentAt(all, a.At-1)) > 0 })
	if i < 0 || in.Recording.WorstHealth() != query.Unavailable {
		return recorded.Absence{}, false
	}
	return all[i], true
}

// recoversFromOthers reports whether a planned shutdown could have waited until all tablets were healthy. That requires
// that the server came back, and that all tablets are healthy at the end of the recording.
func (in catalogue) recoversFromOthers(stop recorded.Absence) bool {
	return stop.Until != recorded.Never && !in.Recording.Longest(query.UnderReplicated).Open
}

func (in catalogue) waitForKsck() (Change, bool) {
	stop, found := in.untimelyStop()
	v := Change{
		ID:    WaitForKsck,
		Text:  "The planned stop waits until all tablets are healthy.",
		Title: "wait for a healthy ksck before the planned stop",
		Cost:  "the maintenance is done later",
		Flag:  "kudu cluster ksck MASTERS",
	}
	v.Causes = in.causesWithout(func(c recorded.Cause) bool {
		return stop.At <= c.At && c.At <= stop.Until && slices.Contains(c.Nodes, stop.Node)
	})
	if in.recoversFromOthers(stop) {
		v.Postponed = &stop
	} else {
		v.Cost = "the maintenance cannot begin in the recorded time, as the cluster does not become healthy"
	}
	return v, found
}

// replicasAndKsck makes two changes together, because each of them protects only some of the tablets.
func (in catalogue) replicasAndKsck() (Change, bool) {
	replicas, hasSingle := in.noSingleReplicas()
	v, hasStop := in.waitForKsck()
	v.ID = ReplicasAndKsck
	v.Title = replicas.Title + ", and " + v.Title
	v.Text = replicas.Text + " " + v.Text
	v.Cost = v.Cost + "; " + replicas.Cost
	v.Settings, v.MoreServers, v.ByChance = replicas.Settings, replicas.MoreServers, replicas.ByChance
	return v, hasSingle && hasStop
}
