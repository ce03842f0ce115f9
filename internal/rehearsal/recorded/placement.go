package recorded

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
)

// A scene includes at most this many tablets and servers, so that it is fast enough to run many times.
const mostTablets, mostServers = 24, 16

// usualConsideredFailed is Kudu's default for follower_unavailable_considered_failed_sec. PausedCallTimeout is how long
// a leader's calls to a paused server take to fail.
const usualConsideredFailed, PausedCallTimeout trace.Time = 300e6, 60e6

// Placement says on which servers Kudu had its replicas when the incident began. For a large cluster it has only the
// most affected part.
type Placement struct {
	Servers []Node
	Tables  []PlacedTable
	// AllTablets and AllServers count the tablets and servers of the whole cluster, including those that the scene
	// leaves out.
	AllTablets, AllServers int
	ConsideredFailed       trace.Time // the logged wait before a silent replica is replaced; 0 if not logged
	CopyTime               trace.Time // the duration of the longest logged tablet copy; 0 if none is logged
	OpenTime               trace.Time // the longest time that a restarted server took to open a replica
}

// PlacedTable holds the placement of one table's tablets.
type PlacedTable struct {
	Node
	Replicas int
	Tablets  []PlacedTablet
}

// PlacedTablet holds one tablet's servers, and its worst health in the recording.
type PlacedTablet struct {
	Servers []int // indexes into Placement.Servers
	Worst   query.Health
}

var errNoPlacement = refusal("the logs do not show on which servers the tablets had their replicas. " +
	"Add the logs of the tablet servers, from their start")

var errSomeTablets = refusal("the logs show only some of the tablets, and others may have been unavailable. " +
	"Add the logs of all nodes, from their start")

// mayHideOutage reports whether a tablet could have been unavailable without the logs showing it. That is so if the
// report found under-replicated tablets, but says that it may not have seen all tablets.
func (r *reader) mayHideOutage() bool {
	loss, found := r.Recording.Loss(chronicle.UnderReplicated)
	return found && loss.AtLeast
}

// HasTablets reports whether the scene includes the recorded tablets. It does if their placement is known and a fault
// hits a tablet server.
func (in *Incident) HasTablets() bool { return in.Placement != nil && len(in.Servers) > 0 }

// Tablets returns the number of tablets in the scene.
func (p *Placement) Tablets() (n int) {
	for _, table := range p.Tables {
		n += len(table.Tablets)
	}
	return n
}

// ReplacementDelay is how long Kudu waits for a silent replica before it replaces it.
func (p *Placement) ReplacementDelay() trace.Time {
	return cmp.Or(p.ConsideredFailed, usualConsideredFailed)
}

// recordedTablet is a tablet of the logs whose replicas are known.
type recordedTablet struct {
	*query.TabletHistory
	voters []trace.NodeID
	wanted int
	worst  query.Health
}

// readPlacement chooses the tablets and servers of the scene, preferring the worst affected tablets, and names the
// servers. It leaves Placement nil if the replicas of no tablet are known.
func (r *reader) readPlacement(faults []fault) {
	all, known := r.tabletsAtStart()
	if len(known) == 0 {
		return
	}
	isReduced := len(known) > mostTablets
	if isReduced {
		sorting.SortStableFunc(known, func(a, b recordedTablet) int { return cmp.Compare(b.worst, a.worst) })
	}
	var servers []trace.NodeID
	for _, tablet := range known {
		more := union(servers, tablet.voters)
		if len(more) <= mostServers && len(r.placed) < mostTablets {
			servers, r.placed = more, append(r.placed, tablet)
		}
	}
	others := r.serversAtStart()
	for _, f := range faults {
		isNoKnownServer := func(n trace.NodeID) bool { return !slices.Contains(others, n) }
		servers = union(servers, slices.DeleteFunc(slices.Clone(f.nodes), isNoKnownServer))
	}
	servers = union(servers, others)
	r.Placement = &Placement{
		AllTablets: all, AllServers: len(servers), ConsideredFailed: r.consideredFailed, CopyTime: r.longestCopy(),
	}
	r.servers = sorting.Sorted(slices.Values(servers[:min(len(servers), mostServers)]))
	for i, n := range r.servers {
		r.Placement.Servers = append(r.Placement.Servers, Node{serverName(i), r.trace.Node(n).Name})
	}
	for _, tablet := range r.placed {
		r.place(tablet)
		for _, f := range faults {
			if f.verb == "restart" {
				r.Placement.OpenTime = max(r.Placement.OpenTime, r.openingTime(tablet.TabletHistory, f))
			}
		}
	}
}

func serverName(index int) string { return fmt.Sprintf("ts-%d", index+1) }

func union[T comparable](a, b []T) []T {
	all := slices.Clone(a)
	for _, n := range b {
		if !slices.Contains(all, n) {
			all = append(all, n)
		}
	}
	return all
}

// serversAtStart returns the tablet servers that exist when the window begins. It leaves out those that first start
// later, such as the new identity of a wiped server.
func (r *reader) serversAtStart() []trace.NodeID {
	seen := map[trace.NodeID]bool{}
	for _, e := range r.trace.Events[:r.trace.At(r.window.from)+1] {
		seen[e.Node], seen[e.Peer] = true, true
	}
	for _, e := range r.trace.Events[r.trace.At(r.window.from)+1:] {
		if _, known := seen[e.Node]; !known {
			seen[e.Node] = e.Kind != trace.Start
		}
	}
	return slices.DeleteFunc(ofKind(r.trace, trace.TabletServer), func(n trace.NodeID) bool { return !seen[n] })
}

// tabletsAtStart counts the tablets that exist as the window begins, and returns those whose replicas are known.
func (r *reader) tabletsAtStart() (all int, known []recordedTablet) {
	for _, history := range r.tablets.Read(r.trace).All {
		status, exists := history.At(r.trace.At(r.window.from))
		if !exists {
			continue
		}
		all++
		voters := votersOf(status)
		wanted := status.Wanted
		// status.Wanted is the first replication factor that was logged, and the factor may have been raised since. So
		// a larger, odd number of voters is taken as the current factor.
		if len(voters)%2 == 1 {
			wanted = max(wanted, len(voters))
		}
		if !status.Partial && len(voters) >= wanted {
			worst := harmOf(r.trace, history.Statuses, r.window).worst()
			known = append(known, recordedTablet{TabletHistory: history, voters: voters[:wanted], wanted: wanted, worst: worst})
		}
	}
	return all, known
}

func votersOf(status query.TabletStatus) (all []trace.NodeID) {
	for _, replica := range status.Replicas {
		if replica.Voter {
			all = append(all, replica.Server)
		}
	}
	return all
}

// place adds a tablet to its table in the placement. Tablets whose table is not named in the logs share one table for
// each replication factor.
func (r *reader) place(tablet recordedTablet) {
	p := r.Placement
	i := slices.IndexFunc(p.Tables, func(t PlacedTable) bool { return t.Was == tablet.Table && t.Replicas == tablet.wanted })
	if i < 0 {
		i = len(p.Tables)
		names := Node{fmt.Sprintf("recorded-%d", i+1), tablet.Table}
		p.Tables = append(p.Tables, PlacedTable{Node: names, Replicas: tablet.wanted})
	}
	placed := PlacedTablet{Worst: tablet.worst}
	for _, n := range tablet.voters {
		placed.Servers = append(placed.Servers, slices.Index(r.servers, n))
	}
	p.Tables[i].Tablets = append(p.Tables[i].Tablets, placed)
}

func (r *reader) longestCopy() (longest trace.Time) {
	for _, c := range r.tablets.Read(r.trace).Copies {
		if c.Completed != trace.NoEvent {
			longest = max(longest, r.trace.TimeOf(c.Completed)-r.trace.TimeOf(c.Began), 1000)
		}
	}
	return longest / 1000 * 1000
}

// openingTime returns how long after a server's restart its replica of a tablet was running again, or 0 if that did not
// happen.
func (r *reader) openingTime(tablet *query.TabletHistory, restart fault) trace.Time {
	for _, status := range tablet.Statuses {
		at := r.trace.TimeOf(status.Since)
		if at < restart.at || at > r.window.to {
			continue
		}
		i := slices.IndexFunc(status.Replicas,
			func(replica query.TabletReplica) bool { return restart.touches(replica.Server) })
		if i < 0 || !status.Replicas[i].Voter || status.Replicas[i].Status == query.ReplicaCopying {
			return 0
		}
		if status.Replicas[i].Status == query.ReplicaRuns {
			return (at - restart.at) / 1000 * 1000
		}
	}
	return 0
}

// readDrops adds a cause for each table that was deleted during the incident, because the deletion ends the harm to its
// tablets.
func (r *reader) readDrops() {
	for _, table := range r.Placement.Tables {
		var last trace.Time
		for _, tablet := range r.placed {
			if tablet.Table != table.Was || tablet.wanted != table.Replicas {
				continue
			}
			final := tablet.Statuses[len(tablet.Statuses)-1]
			last = max(last, r.trace.TimeOf(final.Since))
			if len(final.Replicas) > 0 {
				last = Never
			}
		}
		if last <= r.window.to {
			r.Causes = append(r.Causes, Cause{At: last, Verb: DeleteTable, Value: table.Name, Client: firstClient,
				Source: Logged})
		}
	}
}

// remarkPlacement adds notes on what the scene takes from the logs about tablets, and what it assumes.
func (r *reader) remarkPlacement() {
	p := r.Placement
	r.remark(Logged, fmt.Sprintf("the replicas of %s on %s",
		trace.Counted(p.Tablets(), "tablet"), trace.Counted(len(p.Servers), "tablet server")))
	r.remark(SourceOf(p.ConsideredFailed), "that a silent replica is replaced after "+trace.Duration(p.ReplacementDelay()))
	if p.OpenTime > 0 {
		r.remark(Assumed, "that a server which starts again opens each replica in "+trace.Duration(p.OpenTime)+
			", the longest logged time")
	}
	if p.CopyTime > 0 {
		r.remark(Assumed, "that every copy of a tablet takes "+trace.Duration(p.CopyTime)+", as the longest logged one did")
	} else {
		r.remark(Assumed, "that the copy of a tablet takes no time, as none is logged")
	}
}

// Reduction returns a note on which part of the cluster the scene includes. It is empty if the scene has the whole
// cluster.
func (p *Placement) Reduction() string {
	if p.Tablets() == p.AllTablets && len(p.Servers) == p.AllServers {
		return ""
	}
	return fmt.Sprintf("The simulation has %d of the %s that the logs show, the worst hit first, "+
		"and %d of the %s. Its counts are of those.",
		p.Tablets(), trace.Counted(p.AllTablets, "tablet"), len(p.Servers), trace.Counted(p.AllServers, "tablet server"))
}
