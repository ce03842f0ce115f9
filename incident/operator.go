package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// What an operator of Kudu can do against lost servers and masters. A scene has each only if it bears on the cause.
const (
	moreReplicas       = "more-replicas"
	noSingleReplicas   = "no-single-replicas"
	spareServer        = "spare-server"
	earlierReplacement = "earlier-replacement"
	waitForKsck        = "wait-for-ksck"
	replaceMaster      = "replace-master"
	moreMasters        = "more-masters"
)

var ofOperators = []string{moreReplicas, noSingleReplicas, spareServer, earlierReplacement, waitForKsck, replaceMaster, moreMasters}

const kuduManual = "https://kudu.apache.org/docs/administration.html"

// timeToAct is the least time between two faults in which Kudu or an operator could have mended the first.
const timeToAct = 10e6

// mostVoters is the most replicas and masters that a cure proposes.
const mostVoters = 5

func (in *Incident) operatorCures() (all []variant) {
	if in.KeyValue || in.Etcd || in.Simulated {
		return nil
	}
	var cures []func() (variant, bool)
	if in.touchesMembers() {
		cures = append(cures, in.moreMasters, in.replaceMaster)
	}
	if in.hasTablets() && !in.allServersStop() {
		cures = append(cures, in.moreReplicas, in.noSingleReplicas, in.spareServer, in.earlierReplacement, in.waitForKsck)
	}
	for _, cure := range cures {
		if v, bears := cure(); bears {
			v.bears = true
			all = append(all, in.withPrecondition(v))
		}
	}
	return all
}

func (in *Incident) allServersStop() bool {
	return len(in.Servers) > 1 && mostAbsent(in.absences(in.Servers)) == len(in.Servers)
}

// whyNoCure says in one sentence why no cure bears on a cause.
func (in *Incident) whyNoCure() string {
	switch {
	case in.allServersStop():
		return "No number of replicas would have helped, because all tablet servers were down at once."
	case in.hasTablets() && in.Recording.worstHealth() == query.UnderReplicated && !in.touchesMembers():
		return "There is nothing to cure: every tablet kept its majority."
	}
	return "None of the cures that the simulator knows bears on this cause."
}

func (in *Incident) moreMasters() (variant, bool) {
	have, absent := len(in.Members), mostAbsent(in.absences(in.Members))
	more := have + 1 + have%2
	lostMajority, wouldKeepIt := 2*absent >= have, 2*absent < more
	return variant{
		id:          moreMasters,
		settings:    fmt.Sprintf("master-count=%d", more),
		moreMasters: more - have,
		text:        fmt.Sprintf("The cluster has %d masters, and the same ones fail.", more),
		change:      fmt.Sprintf("%d masters instead of %d", more, have),
		cost: trace.Counted(more-have, "more machine") + ", if they do not fail with the others; " +
			"add them one at a time in every version of Kudu, as new masters that start together can form a majority with an empty catalog",
		changesMasters: true,
		link:           kuduManual + "#migrate_to_multi_master",
	}, lostMajority && wouldKeepIt && more <= mostVoters && !in.allServersStop()
}

// deadMaster returns one that was lost for good, some time before the next fault took the majority.
func (in *Incident) deadMaster() (dead, next absence, found bool) {
	all := in.absences(in.Members)
	dead, next, found = overtaken(all, timeToAct)
	hadMajority := 2*len(absentAt(all, next.At-1)) < len(in.Members)
	lostMajority := 2*len(absentAt(all, next.At)) >= len(in.Members)
	return dead, next, found && dead.until == never && hadMajority && lostMajority
}

func (in *Incident) replaceMaster() (variant, bool) {
	_, _, found := in.deadMaster()
	return variant{
		id:             replaceMaster,
		text:           "The master that was lost first is removed and added again, before the next one fails.",
		change:         "replace the lost master in time",
		cost:           "an alert, and an operator who is done before the next master fails, as it is safe only while a majority runs",
		changesMasters: true,
		link:           kuduManual + "#_recovering_from_a_dead_kudu_master_in_a_multi_master_deployment",
	}, found
}

// replicasIn returns the replication factor of a table in a variant. A cure raises that of a table which had an unavailable tablet.
func replicasIn(variant string, table PlacedTable) int {
	wasUnavailable := slices.ContainsFunc(table.Tablets, func(t PlacedTablet) bool { return t.Worst == query.Unavailable })
	raises := variant == moreReplicas || variant == noSingleReplicas && table.Replicas == 1
	if raised := table.Replicas + 1 + table.Replicas%2; raises && wasUnavailable && raised <= mostVoters {
		return raised
	}
	return table.Replicas
}

// raisedFactors returns the replication factors that a variant gives to tables which had a lower one.
func (in *Incident) raisedFactors(variant string) (all []int) {
	for _, table := range in.Placement.Tables {
		if raised := replicasIn(variant, table); raised > table.Replicas {
			all = append(all, raised)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

func (in *Incident) moreReplicas() (variant, bool) { return in.withReplicas(moreReplicas) }

// noSingleReplicas is the cheaper part of moreReplicas, where that has two.
func (in *Incident) noSingleReplicas() (variant, bool) {
	v, bears := in.withReplicas(noSingleReplicas)
	return v, bears && len(in.raisedFactors(moreReplicas)) > 1
}

func (in *Incident) withReplicas(id string) (variant, bool) {
	factors := in.raisedFactors(id)
	if len(factors) == 0 {
		return variant{}, false
	}
	v := variant{
		id:     id,
		text:   "The tables that lost a tablet have more replicas, which the master places.",
		change: "two more replicas",
		cost: "disk space and writes for two more copies of " + in.raisedTables(id) +
			"; the command needs Kudu 1.16 or later, and repairs no tablet that has lost its majority",
		flag:     "kudu table set_replication_factor MASTERS TABLE FACTOR",
		byChance: true,
	}
	if len(factors) == 1 {
		v.change = fmt.Sprintf("%d replicas instead of %d", factors[0], factors[0]-2)
		v.flag = strings.Replace(v.flag, "FACTOR", strconv.Itoa(factors[0]), 1)
	}
	if id == noSingleReplicas {
		v.text = "The tables that lost a tablet's only replica have three, which the master places."
	}
	if lacking := slices.Max(factors) - len(in.Servers); lacking > 0 {
		v = in.withServers(v, lacking)
	}
	return v, true
}

// raisedTables names the tables that a variant gives more replicas, as the logs do. A scene file has no costs, and so none of these names.
func (in *Incident) raisedTables(variant string) string {
	var names []string
	for _, table := range in.Placement.Tables {
		raised := replicasIn(variant, table)
		if raised == table.Replicas {
			continue
		}
		name := cmp.Or(table.Was, "tables that no line names")
		if len(in.raisedFactors(variant)) > 1 {
			name += fmt.Sprintf(" (%d in all)", raised)
		}
		names = append(names, name)
	}
	if in.Placement.reduction() != "" {
		names = append(names, "any other table that lost a tablet")
	}
	return strings.Join(names, ", ")
}

// withServers adds empty tablet servers to a cure that needs them.
func (in *Incident) withServers(v variant, more int) variant {
	v.settings = strings.TrimSpace(fmt.Sprintf("%s tablet-servers=%d", v.settings, len(in.Servers)+more))
	v.moreServers = more
	v.change += ", with " + trace.Counted(more, "more server")
	return v
}

// replaceable returns the absences after which Kudu would replace replicas, given time. It replaces none of a server in maintenance
// mode, and cannot copy a tablet's only one.
func (in *Incident) replaceable() []absence {
	lostMajority := func(h TabletHarm) bool { return len(h.Servers) >= 3 }
	unavailable := in.Recording.tabletsThatWere(query.Unavailable)
	if len(unavailable) > 0 && !slices.ContainsFunc(unavailable, lostMajority) {
		return nil
	}
	return slices.DeleteFunc(in.absences(in.Servers), func(a absence) bool { return a.InMaintenance || in.mostReplicasOn(a.node) < 3 })
}

// mostReplicasOn returns the highest replication factor of the tablets on a server.
func (in *Incident) mostReplicasOn(server string) (most int) {
	index := slices.IndexFunc(in.Servers, func(n Node) bool { return n.Name == server })
	for _, table := range in.Placement.Tables {
		if slices.ContainsFunc(table.Tablets, func(t PlacedTablet) bool { return slices.Contains(t.Servers, index) }) {
			most = max(most, table.Replicas)
		}
	}
	return most
}

// lacksSpare reports whether some tablet of an absent server has a replica on every server already.
func (in *Incident) lacksSpare(a absence) bool { return in.mostReplicasOn(a.node) >= len(in.Servers) }

// timeToReplace returns for how long an absence held before it did harm, or before it or the recording ended. It does not count the
// time in which a leader waits for a paused server.
func (in *Incident) timeToReplace(a absence) trace.Time {
	end := min(a.until, in.Recording.To)
	for _, next := range in.absences(in.Servers) {
		overlaps := next.node != a.node && next.until > a.At
		if overlaps && in.Recording.worstHealth() == query.Unavailable {
			end = min(end, max(next.At, a.At))
		}
	}
	if a.Verb == "pause" && end-a.At < pausedCallTimeout {
		return 0
	}
	return end - a.At
}

func (in *Incident) spareServer() (variant, bool) {
	waitedInVain := func(a absence) bool { return in.lacksSpare(a) && in.timeToReplace(a) > in.Placement.consideredFailed() }
	return variant{
		id:          spareServer,
		settings:    fmt.Sprintf("tablet-servers=%d", len(in.Servers)+1),
		moreServers: 1,
		text:        "One more tablet server runs, which can take the replicas of a lost one.",
		change:      "a spare tablet server",
		cost:        "one more machine",
		link:        kuduManual + "#adding_tablet_servers",
	}, slices.ContainsFunc(in.replaceable(), waitedInVain)
}

func (in *Incident) earlierReplacement() (variant, bool) {
	const shortest, longest = 5e6, 60e6
	if in.Recording.worstHealth() != query.Unavailable { // a short wait has its own dangers, and nothing was lost by the long one
		return variant{}, false
	}
	was := in.Placement.consideredFailed()
	for _, a := range in.replaceable() {
		available := in.timeToReplace(a)
		wait := min(max(available/3/1e6*1e6, shortest), longest)
		isMendedInTime := was+in.Placement.CopyTime < available
		if available < timeToAct || wait >= was || isMendedInTime {
			continue
		}
		v := variant{
			id:       earlierReplacement,
			settings: "considered-failed=" + duration(wait),
			text:     "Kudu gives up on a silent replica after " + trace.Duration(wait) + ".",
			change:   "replace a silent replica after " + trace.Duration(wait),
			cost:     "a restart that takes longer has all tablets of its server copied; the flag belongs on every tablet server",
			flag:     fmt.Sprintf("--follower_unavailable_considered_failed_sec=%d", wait/1e6),
			byChance: true,
		}
		if in.Placement.CopyTime == 0 {
			v.cost += "; helps only if the copies end within " + seconds(available-wait) + ", and the logs show no copy to time"
		}
		if in.lacksSpare(a) {
			v = in.withServers(v, 1)
		}
		return v, true
	}
	return variant{}, false
}

// untimelyStop returns a planned stop that began while another server was absent.
func (in *Incident) untimelyStop() (absence, bool) {
	all := in.absences(in.Servers)
	i := slices.IndexFunc(all, func(a absence) bool { return a.Planned && len(absentAt(all, a.At-1)) > 0 })
	if i < 0 || in.Recording.worstHealth() != query.Unavailable {
		return absence{}, false
	}
	return all[i], true
}

// recoversFromOthers reports whether all tablets end healthy, so that a stop which waits for that would take place.
func (in *Incident) recoversFromOthers(stop absence) bool {
	return stop.until != never && !in.Recording.longest(query.UnderReplicated).Open
}

func (in *Incident) waitForKsck() (variant, bool) {
	stop, found := in.untimelyStop()
	v := variant{
		id:     waitForKsck,
		text:   "The planned stop waits until all tablets are healthy.",
		change: "wait for a healthy ksck before the planned stop",
		cost:   "the maintenance is done later",
		flag:   "kudu cluster ksck MASTERS",
	}
	if !in.recoversFromOthers(stop) {
		v.cost = "the maintenance cannot begin in the recorded time, as the cluster does not become healthy"
	}
	return v, found
}
