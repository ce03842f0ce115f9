package evidence

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// ShowsUp reports whether a fact proves that the peer it mentions was running. Naming a peer as leader is normally proof
// enough. But a Kudu node may read that name from its disk long after the last contact, so in Kudu the line must
// announce a new leader:
//
//	SysCatalogTable state changed. Reason: New leader …
func (r *Record) ShowsUp(f *timeline.Fact) bool {
	if f.Kind == text.LeaderIs && r.Node(f.Node).OfKudu() {
		return timeline.HeardNewLeader(f.Statement)
	}
	return timeline.ShowsPeerUp(f)
}

// WouldShowRestart reports whether a restart of a Kudu node would appear in some log. The node's own log would show it,
// unless that log is missing or filtered. Tablet servers register with the masters again after either side restarts. So
// a running master's log also shows the restart of a tablet server, and the other way round.
func (r *Record) WouldShowRestart(n roster.NodeIndex) bool {
	if !r.Node(n).OfKudu() {
		return false
	}
	return r.FullLog(n) || slices.ContainsFunc(r.Logged(n), func(other roster.NodeIndex) bool {
		if !r.FullLog(other) || r.Node(other).Kind == r.Node(n).Kind {
			return false
		}
		// A tablet server may not know of a master that was added recently.
		knowsIt := r.Node(n).Kind == trace.TabletServer || len(r.Reported(other, n, livenessReports)) > 0
		return knowsIt && r.About(other).After(r.Last(other)).Find(timeline.MissesPeer) == nil
	})
}

// Wipe records that a Kudu server came back with an empty disk, and therefore with a new UUID.
type Wipe struct {
	timeline.NewUUID
	Votes corrected.Time // Votes is when a wiped master became a voter again, or Forever if the logs do not show that.
}

// Wipes returns the occasions on which a node came back with an empty disk, in order of time.
func (r *Record) Wipes(n roster.NodeIndex) []Wipe { return r.nodes[n].wipes }

var masterConfigs = Where(func(f *timeline.Fact) bool { return f.Says(text.Members) && f.Statement.Group == trace.SysCatalog })

func (r *Record) findWipes() {
	for _, first := range timeline.NewUUIDs(r.Roster, r.Facts) {
		wipe := Wipe{NewUUID: first, Votes: timeline.Forever}
		listed := r.InCluster(first.Node, masterConfigs).From(first.At).Find(func(f *timeline.Fact) bool {
			// An empty master creates an initial configuration that lists itself as a voter. That configuration has no
			// index in the Raft log, and does not show that the other masters accept the new UUID.
			isInitial := f.Node == first.Node && f.Statement.Index == 0
			return !isInitial && slices.Contains(f.Statement.Yes, first.ID)
		})
		if listed != nil {
			wipe.Votes = listed.At
		}
		if led := r.Stated(first.Node, masterLeads).From(first.At).First(); led != nil {
			wipe.Votes = min(wipe.Votes, led.At)
		}
		r.nodes[first.Node].wipes = append(r.nodes[first.Node].wipes, wipe)
	}
}

var masterLeads = Where(func(f *timeline.Fact) bool {
	return f.Says(text.RoleIs) && f.Statement.Role == trace.Leader && f.Statement.Group == trace.SysCatalog
})

// LostVote reports whether a master cannot vote at the given time, because its disk was wiped and its new UUID is not
// yet in the Raft configuration.
func (r *Record) LostVote(n roster.NodeIndex, at corrected.Time) bool {
	notYetVoter := func(w Wipe) bool { return w.At <= at && at < w.Votes }
	return r.Node(n).Kind == trace.Master && slices.ContainsFunc(r.Wipes(n), notYetVoter)
}

// MasterChanges selects the lines in which Kudu's leader master reports that it added or removed a master:
//
//	Successfully completed master ChangeConfig request to remove master <address>
var MasterChanges = Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonMasterAdded || f.Statement.Reason == text.ReasonMasterRemoved
})

// Removal returns the line that removed a master from its cluster, or nil if the master is a member at the given time.
func (r *Record) Removal(n roster.NodeIndex, at corrected.Time) *timeline.Fact {
	last := r.Reported(roster.None, n, MasterChanges).Until(at).Last()
	if last == nil || last.Statement.Reason != text.ReasonMasterRemoved {
		return nil
	}
	return last
}

// findWholeStops finds the intervals in which an entire Kudu cluster was stopped. A node whose log has ended counts as
// stopped here, because a running node would have logged something when the masters went away and came back.
func (r *Record) findWholeStops(members []roster.NodeIndex) {
	unloggedMaster := func(n roster.NodeIndex) bool { return r.Node(n).Kind == trace.Master && !r.FullLog(n) }
	if slices.ContainsFunc(members, unloggedMaster) {
		return
	}
	for _, n := range members {
		if !r.Node(n).OfKudu() {
			continue
		}
		for _, first := range r.Stops(n) {
			if first.Next != timeline.Forever && first.Whole == nil {
				r.markWholeStop(r.Logged(n), first.Next)
			}
		}
	}
}

// markWholeStop checks whether a restart at the given time ended a stop of the whole cluster. If so, it sets Stop.Whole
// for each node that came back. No node may have kept running through that time, and the nodes that came back must be a
// majority of at least two.
func (r *Record) markWholeStop(nodes []roster.NodeIndex, start corrected.Time) {
	whole := &corrected.Span{From: Dawn, To: start}
	var restarted []*Stop
	for _, n := range nodes {
		stop := r.StopBefore(n, start-1)
		switch {
		case stop != nil && stop.Next >= start && stop.Next != timeline.Forever:
			restarted = append(restarted, stop)
			whole.From = max(whole.From, stop.Last)
		case r.Last(n) >= start && !r.Unstarted(n, start-1): // This node kept running, so the cluster was not stopped.
			return
		}
	}
	if 2*len(restarted) <= len(nodes) || len(restarted) < 2 {
		return
	}
	for _, stop := range restarted {
		stop.Whole = whole
	}
}

// RanUntil returns the last time at which a process is known to have been running before the given stop. That is usually
// the time of its last line. An idle Kudu master may have run for much longer: tablet servers send it a heartbeat every
// second, and log any failure. So if they logged none before the whole cluster was stopped, the master ran until about
// then.
func (r *Record) RanUntil(n roster.NodeIndex, s *Stop) corrected.Time {
	if _, known := s.Gone(); known || s.Whole == nil || r.Node(n).Kind != trace.Master {
		return s.Last
	}
	return max(s.Last, s.Whole.From-threshold.TooLate)
}

// DownBy returns the earliest time at which the process was certainly down. Without other evidence, that is just before
// the next process started.
func (s *Stop) DownBy() corrected.Time {
	by, known := s.Gone()
	if !known {
		by = s.Next - 1
	}
	if s.Whole != nil {
		by = min(by, s.Whole.To-1)
	}
	return by
}

// Registrations selects the lines in which a Kudu master says that a tablet server has registered:
//
//	Registered new tserver with Master: <peer>
var Registrations = Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonRegisters })

var loadedTables = Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonLoadsTable })

// WithoutServers returns the interval after a Kudu master's election in which no tablet server had registered with it.
// It returns false unless the master's log is complete from its start, and the interval is longer than registration
// normally takes.
func (r *Record) WithoutServers(master roster.NodeIndex, elected corrected.Time) (claim.Span, bool) {
	const registrationTime = 5_000_000 // This allows five heartbeats, which tablet servers send once a second.
	started, ok := r.Start(master, elected)
	// A new cluster may have no tablet servers yet, which is not a fault.
	hasServers := len(r.Peers(master)) < len(r.Members(master)) || len(r.Stated(master, loadedTables)) > 0
	if !ok || !hasServers || r.Coverage(master).Level != coverage.AllLines {
		return claim.Span{}, false
	}
	during := claim.Unended(claim.At(elected), r.End(master))
	if lost := r.Lost(master, elected+1, r.End(master)); len(lost) > 0 {
		during = claim.Between(elected, lost[0].To)
	}
	if first := r.Stated(master, Registrations).Within(started, during.To.At).First(); first != nil {
		during = claim.Between(elected, first.At)
	}
	return during, during.Length().US >= registrationTime
}

// mayBeStart reports whether a failed RPC may be a harmless effect of starting a Kudu cluster, when masters refuse each
// other's connections. A log that has only warnings does not show the start itself. So we assume a start if the logs of
// both nodes are filtered, and both begin just before the failure.
func (r *Record) mayBeStart(l Link, f *timeline.Fact) bool {
	justBegun := func(n roster.NodeIndex) bool {
		return r.Node(n).OfKudu() && r.Filtered(n) && r.First(n) < f.At && f.At.Sub(r.First(n)) < threshold.CauseEstimate
	}
	return justBegun(l.From) && justBegun(l.To)
}
