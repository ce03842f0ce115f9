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

// ShowsUp reports whether a fact shows that its peer ran then. A node of Kudu also names the leader that it has on its
// disk, long after it last heard of it.
func (r *Record) ShowsUp(f *timeline.Fact) bool {
	if f.Kind == text.LeaderIs && r.Node(f.Node).OfKudu() {
		return timeline.HeardNewLeader(f.Statement)
	}
	return timeline.ShowsPeerUp(f)
}

// WouldShowRestart reports whether some log would have a line if a node of Kudu started again: its own, or one of the
// other side of a registration that runs until the logs end.
func (r *Record) WouldShowRestart(n roster.NodeIndex) bool {
	if !r.Node(n).OfKudu() {
		return false
	}
	return r.FullLog(n) || slices.ContainsFunc(r.Logged(n), func(other roster.NodeIndex) bool {
		if !r.FullLog(other) || r.Node(other).Kind == r.Node(n).Kind {
			return false
		}
		knowsIt := r.Node(n).Kind == trace.TabletServer || len(r.Reported(other, n, opinions)) > 0 // a master may be new
		return knowsIt && r.About(other).After(r.Last(other)).Find(timeline.MissesPeer) == nil
	})
}

// Wipe is that a server of Kudu came back with an empty disk, and so with a new UUID.
type Wipe struct {
	timeline.NewUUID
	Votes corrected.Time // from when on a master is a voter again, Forever if the logs do not show that
}

// Wipes returns those of a node, in order.
func (r *Record) Wipes(n roster.NodeIndex) []Wipe { return r.nodes[n].wipes }

var masterConfigs = Where(func(f *timeline.Fact) bool { return f.Says(text.Members) && f.Statement.Group == trace.SysCatalog })

func (r *Record) findWipes() {
	for _, first := range timeline.NewUUIDs(r.Roster, r.Facts) {
		wipe := Wipe{NewUUID: first, Votes: timeline.Forever}
		// An empty master makes up a configuration in which it votes. That one has no place in the log.
		listed := r.InCluster(first.Node, masterConfigs).From(first.At).Find(func(f *timeline.Fact) bool {
			return (f.Node != first.Node || f.Statement.Index > 0) && slices.Contains(f.Statement.Yes, first.ID)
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

// LostVote reports whether a master has a new UUID at a moment, which the others do not count as a voter.
func (r *Record) LostVote(n roster.NodeIndex, at corrected.Time) bool {
	return r.Node(n).Kind == trace.Master && slices.ContainsFunc(r.Wipes(n), func(w Wipe) bool { return w.At <= at && at < w.Votes })
}

// MasterChanges selects the lines in which the leader has added or removed a master.
var MasterChanges = Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonMasterAdded || f.Statement.Reason == text.ReasonMasterRemoved
})

// Removal returns the line by which a master is no member at a moment, nil if there is none.
func (r *Record) Removal(n roster.NodeIndex, at corrected.Time) *timeline.Fact {
	last := r.Reported(roster.None, n, MasterChanges).Until(at).Last()
	if last == nil || last.Statement.Reason != text.ReasonMasterRemoved {
		return nil
	}
	return last
}

// findWholeStops finds the times in which a cluster of Kudu was stopped as a whole. A node that ran would have written
// something as the masters went away and came back.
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

// markWholeStop marks the stops of some nodes, if all of them were between two processes just before a start.
func (r *Record) markWholeStop(nodes []roster.NodeIndex, start corrected.Time) {
	whole := &corrected.Span{From: Dawn, To: start}
	var restarted []*Stop
	for _, n := range nodes {
		stop := r.StopBefore(n, start-1)
		switch {
		case stop != nil && stop.Next >= start && stop.Next != timeline.Forever:
			restarted = append(restarted, stop)
			whole.From = max(whole.From, stop.Last)
		case r.Last(n) >= start && !r.Unstarted(n, start-1): // it ran on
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

// RanUntil returns the last moment at which a process that ended is known to have run. Each tablet server calls each
// master once a second, and would have missed one that stopped earlier.
func (r *Record) RanUntil(n roster.NodeIndex, s *Stop) corrected.Time {
	if _, known := s.Gone(); known || s.Whole == nil || r.Node(n).Kind != trace.Master {
		return s.Last
	}
	return max(s.Last, s.Whole.From-threshold.TooLate)
}

// DownBy returns the first moment at which a process is known not to have run, however late that is.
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

// Registrations selects the lines in which a master says that a tablet server has registered.
var Registrations = Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonRegisters })

var loadedTables = Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonLoadsTable })

// WithoutServers returns the time after its election in which no tablet server had registered with a master. That takes
// its log from its start on, and more time than servers need that know of it.
func (r *Record) WithoutServers(master roster.NodeIndex, elected corrected.Time) (claim.Span, bool) {
	const heartbeats = 5_000_000 // a server calls each master once a second
	started, ok := r.Start(master, elected)
	hasServers := len(r.Peers(master)) < len(r.Members(master)) || len(r.Stated(master, loadedTables)) > 0 // a new cluster has none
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
	return during, during.Length().US >= heartbeats
}

// mayBeStart reports whether a call failed a moment after the first warnings of both its ends. Masters refuse each other
// as they start, and a log of warnings does not show a start.
func (r *Record) mayBeStart(l Link, f *timeline.Fact) bool {
	justBegun := func(n roster.NodeIndex) bool {
		return r.Node(n).OfKudu() && r.Filtered(n) && r.First(n) < f.At && f.At.Sub(r.First(n)) < threshold.CauseEstimate
	}
	return justBegun(l.From) && justBegun(l.To)
}
