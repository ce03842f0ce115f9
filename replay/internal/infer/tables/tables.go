package tables

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Result holds the history of all Kudu tablets in the imported logs.
type Result struct {
	*query.Tablets
	Spells []*Spell // Spells holds the unhealthy intervals of all tablets, sorted by start time.
	// Moves and Unexplained list the transfers of healthy tablets to another server, sorted by start time. A transfer
	// is in Moves if it was planned, which shows in a Raft configuration that marks a replica for replacement.
	Moves, Unexplained []Copy
	// Additions lists the copies that followed a change of their table's replication factor, sorted by start time.
	Additions []Copy

	t      *trace.Trace
	refs   []logfile.Ref
	origin corrected.Time
	health map[*query.TableHistory][]Counts
}

// Spell is an interval in which one tablet was unhealthy. A new interval begins when the tablet's health changes or it
// loses another replica.
type Spell struct {
	corrected.Span
	Open   bool // Open means that the tablet was still unhealthy when the logs ended.
	Tablet *query.TabletHistory
	Health query.Health
	// Lost lists the servers whose replicas were not running. Latest is the server that was lost last.
	Lost      claim.Nodes
	Latest    roster.NodeIndex
	Back      claim.Nodes // Back lists the lost servers whose replicas were running again at the end.
	Line      logfile.Ref // Line is the log line that ended the interval.
	Recovered bool        // Recovered means that the tablet was healthy at the end of the interval.
	Replaced  bool        // Replaced means that a voter was evicted from the tablet's configuration.
	Late      bool        // Late means that the interval may have begun earlier, at a time that no log covers.
	Unseen    bool        // Unseen means that the logs cannot confirm the tablet's health at the interval's end.
	Uncovered bool        // Uncovered means that the interval ends where the logs lose track of a failed server.
	Deleted   bool        // Deleted means that the interval ended with the deletion of the tablet.
	Election  *Election   // Election is the election that replaced a lost leader, or nil.
	Copies    []Copy
	Led       corrected.Time // Led is when the tablet had a leader again, if that was soon after it recovered.

	// Earliest is when the tablet may have become unavailable. It is before From if the whole cluster or the tablet's only
	// server was down, since no node was left to log that.
	Earliest corrected.Time
	// Gone is when the last of the tablet's replicas turned out to be lost with its disk, or 0. The tablet never recovers then.
	Gone corrected.Time

	event trace.EventID // event is the trace event at which the interval began.
}

// Last returns the tablet's status when the logs end.
func (s *Spell) Last() query.TabletStatus { return s.Tablet.Statuses[len(s.Tablet.Statuses)-1] }

// Election holds the time at which a tablet got a new leader, and the log line that shows it.
type Election struct {
	At   corrected.Time
	Line logfile.Ref
}

// Copy is one transfer of a tablet's data from one server to another, which creates a replica there.
type Copy struct {
	corrected.Span
	Completed      bool
	Tablet         *query.TabletHistory
	Source, Target roster.NodeIndex // Source is None if the logs do not name it.
	Line           logfile.Ref      // Line is the log line that began the copy.
}

// Servers is what the history of tablets needs to know about their servers.
type Servers struct {
	// Silences has, for each cluster, the times in which all its nodes were down.
	Silences map[int][]corrected.Span
	// Unnoticed returns the times in which a server may have been down, although no peer missed it.
	Unnoticed func(roster.NodeIndex) []corrected.Span
	Wipes     func(roster.NodeIndex) []evidence.Wipe
	HasLog    func(roster.NodeIndex) bool
}

// Read derives the history of all tablets from a trace. The log line of event i is refs[i].
func Read(t *trace.Trace, refs []logfile.Ref, origin corrected.Time, facts []timeline.Fact, servers Servers) *Result {
	r := &Result{Tablets: new(query.TabletReader).Read(t), t: t, refs: refs, origin: origin}
	for _, tablet := range r.All {
		r.addTablet(tablet, servers)
	}
	sorting.SortStableFunc(r.Spells, func(a, b *Spell) int { return cmp.Compare(a.From, b.From) })
	sorting.SortStableFunc(r.Unexplained, func(a, b Copy) int { return cmp.Compare(a.From, b.From) })
	r.countHealth(servers)
	r.findMoves(facts)
	r.findAdditions(facts)
	return r
}

// Unknown returns a Result without tablets, for logs that are too incomplete to show any tablet's health.
func Unknown(t *trace.Trace) *Result {
	return &Result{Tablets: new(query.TabletReader).Read(&trace.Trace{Header: t.Header}), t: t}
}

// maxQueueTime is how long a planned copy may wait for its turn, because a server runs only a few copies at once.
const maxQueueTime = 3_600_000_000

// findMoves takes the copies that an operator planned out of r.Unexplained, and puts them in r.Moves. A copy is planned
// if the tablet's configuration marked a replica with "replace: true" at about that time.
func (r *Result) findMoves(facts []timeline.Fact) {
	marked := map[string][]corrected.Time{} // The key is a tablet's ID.
	for i := range facts {
		if st := facts[i].Statement; st != nil && st.Replacing {
			marked[st.Group] = append(marked[st.Group], facts[i].At)
		}
	}
	var rest []Copy
	for _, c := range r.Unexplained {
		near := func(at corrected.Time) bool { return c.From-maxQueueTime <= at && at <= c.To+threshold.LateReport }
		if slices.ContainsFunc(marked[r.ID(c.Tablet)], near) {
			r.Moves = append(r.Moves, c)
		} else {
			rest = append(rest, c)
		}
	}
	r.Unexplained = rest
}

// findAdditions moves the copies that a higher replication factor explains from r.Unexplained to r.Additions. Those are
// the copies of a tablet after its table was altered, until the tablet is next unhealthy.
func (r *Result) findAdditions(facts []timeline.Fact) {
	altered := map[string][]corrected.Time{} // The key is a table's name.
	for i := range facts {
		if f := &facts[i]; f.Statement != nil && f.Statement.Reason == text.ReasonReplicationFactor {
			table := timeline.TableChangeOf(f).NewName
			altered[table] = append(altered[table], f.At)
		}
	}
	var rest []Copy
	for _, c := range r.Unexplained {
		explains := func(at corrected.Time) bool {
			failedSince := func(s *Spell) bool { return s.Tablet == c.Tablet && at < s.From && s.From <= c.From }
			return c.From-maxQueueTime <= at && at <= c.From && !slices.ContainsFunc(r.Spells, failedSince)
		}
		if slices.ContainsFunc(altered[c.Tablet.Table], explains) {
			r.Additions = append(r.Additions, c)
		} else {
			rest = append(rest, c)
		}
	}
	r.Unexplained = rest
}

// ID returns the tablet's ID as it appears in the logs.
func (r *Result) ID(tablet *query.TabletHistory) string { return r.t.Group(tablet.Group) }

// At returns the corrected time of a trace event.
func (r *Result) At(e trace.EventID) corrected.Time { return r.origin.Add(int64(r.t.Events[e].At)) }

func node(n trace.NodeID) roster.NodeIndex {
	if n == 0 {
		return roster.None
	}
	return roster.NodeIndex(n - 1)
}

// CopyOf converts a tablet copy from the trace to corrected time. If the copy never completed, To equals From.
func (r *Result) CopyOf(c *query.TabletCopy) Copy {
	result := Copy{Tablet: c.Tablet, Source: node(c.Source), Target: node(c.Target), Line: r.refs[c.Began]}
	result.From, result.To = r.At(c.Began), r.At(c.Began)
	if c.Completed != trace.NoEvent {
		result.To, result.Completed = r.At(c.Completed), true
	}
	return result
}

// lostIn returns the servers whose voting replicas of a tablet are known not to be running.
func lostIn(s query.TabletStatus) (lost claim.Nodes) {
	for _, replica := range s.Replicas {
		if replica.Voter && replica.Status != query.ReplicaRuns && replica.Status != query.ServerUnknown {
			lost = append(lost, node(replica.Server))
		}
	}
	return lost
}

// addTablet records the unhealthy intervals and the copies of one tablet.
func (r *Result) addTablet(tablet *query.TabletHistory, servers Servers) {
	first := len(r.Spells)
	var open *Spell
	var before query.TabletStatus
	leader := roster.None
	for i, s := range tablet.Statuses {
		if open != nil && open.Health == query.Unavailable && r.electsSoon(tablet.Statuses[i:], servers) {
			s.Health = query.Unavailable
		}
		next := r.nextInterval(open, before, s)
		if open != nil && len(s.Replicas) > 0 && len(evicted(before, s)) > 0 {
			open.Replaced = true
		}
		if open != nil && next != open {
			r.end(open, s)
		}
		if next != nil && next != open {
			next.Tablet = tablet
			replacedEarlier := open != nil && open.Replaced
			next.Replaced = replacedEarlier || len(evicted(before, s)) > 0
			next.Late = before.Unknown || slices.ContainsFunc(before.Replicas, func(r query.TabletReplica) bool {
				return r.Status == query.ServerUnknown
			})
			r.Spells = append(r.Spells, next)
		}
		if now := node(s.Leader()); now != roster.None {
			if interval := cmp.Or(next, open); interval != nil && slices.Contains(interval.Lost, leader) && now != leader {
				interval.Election = cmp.Or(interval.Election, &Election{r.At(s.Since), r.refs[s.Since]})
			}
			if last := len(r.Spells) - 1; last >= first && r.awaitsLeader(r.Spells[last], s) {
				r.Spells[last].Led = r.At(s.Since)
			}
			leader = now
		}
		open, before = next, s
	}
	r.placeCopies(tablet, r.Spells[first:])
}

// electsSoon reports whether a tablet has no leader in the first of some statuses, and gets one soon. It serves nobody until
// then, even if it has a majority. That takes the logs of all its replicas, since any of them may have been elected.
func (r *Result) electsSoon(statuses []query.TabletStatus, servers Servers) bool {
	now := statuses[0]
	lacksLog := func(replica query.TabletReplica) bool { return !servers.HasLog(node(replica.Server)) }
	if now.Leader() != 0 || now.Partial || now.Unknown || len(now.Replicas) == 0 || slices.ContainsFunc(now.Replicas, lacksLog) {
		return false
	}
	for _, later := range statuses[1:] {
		if r.At(later.Since).Sub(r.At(now.Since)) > threshold.ClusterRestart {
			break
		}
		if later.Leader() != 0 {
			return true
		}
	}
	return false
}

// awaitsLeader reports whether we are still looking for a tablet's first leader after an unhealthy interval. We look
// only if the tablet recovered, and only if the given status began soon after that recovery.
func (r *Result) awaitsLeader(interval *Spell, s query.TabletStatus) bool {
	return interval.Recovered && interval.Led == 0 && r.At(s.Since).Sub(interval.To) < threshold.ClusterRestart
}

// nextInterval returns the unhealthy interval that a tablet is in after a change of status, or nil if the tablet is now
// healthy. The open interval continues until the health changes or another replica is lost.
func (r *Result) nextInterval(open *Spell, before, s query.TabletStatus) *Spell {
	if s.Health == query.Healthy {
		return nil
	}
	lost := lostIn(s)
	newly := slices.IndexFunc(lost, func(n roster.NodeIndex) bool { return open == nil || !slices.Contains(open.Lost, n) })
	if open != nil && open.Health == s.Health && newly < 0 {
		return open
	}
	next := &Spell{Open: true, Health: s.Health, Lost: lost, Latest: roster.None, Line: logfile.NoLine, event: s.Since}
	next.From, next.To = r.At(s.Since), r.origin.Add(int64(r.t.End()))
	next.Earliest = next.From
	switch {
	case newly >= 0:
		next.Latest = lost[newly]
	case open != nil:
		next.Lost, next.Latest = open.Lost, open.Latest
	default: // A voter was evicted before any line said that it had failed.
		next.Lost = evicted(before, s)
		if len(next.Lost) > 0 {
			next.Latest = next.Lost[0]
		}
	}
	return next
}

// evicted returns the servers that were voters of a tablet before, and have no replica of it now.
func evicted(before, now query.TabletStatus) (all claim.Nodes) {
	for _, was := range before.Replicas {
		stays := func(r query.TabletReplica) bool { return r.Server == was.Server }
		if was.Voter && !slices.ContainsFunc(now.Replicas, stays) {
			all = append(all, node(was.Server))
		}
	}
	return all
}

func (r *Result) end(interval *Spell, s query.TabletStatus) {
	interval.To, interval.Open, interval.Line = r.At(s.Since), false, r.refs[s.Since]
	interval.Deleted = len(s.Replicas) == 0
	interval.Uncovered = slices.ContainsFunc(s.Replicas, func(r query.TabletReplica) bool {
		return r.Status == query.ServerUnknown && slices.Contains(interval.Lost, node(r.Server))
	})
	for _, replica := range s.Replicas {
		if replica.Status == query.ReplicaRuns && slices.Contains(interval.Lost, node(replica.Server)) {
			interval.Back = append(interval.Back, node(replica.Server))
		}
	}
	interval.Unseen = s.Unknown
	interval.Recovered = s.Health == query.Healthy && !interval.Deleted && !interval.Uncovered
}

// placeCopies assigns each copy of a tablet to the unhealthy interval in which it began. The remaining copies go to
// r.Unexplained.
func (r *Result) placeCopies(tablet *query.TabletHistory, intervals []*Spell) {
	for _, c := range tablet.Copies {
		copied := r.CopyOf(c)
		// A copy may begin just after the lost server is back, because Kudu decided on it a moment earlier.
		during := func(s *Spell) bool { return s.From <= copied.From && copied.From <= s.To+threshold.TooLate }
		if i := slices.IndexFunc(intervals, during); i >= 0 {
			intervals[i].Copies = append(intervals[i].Copies, copied)
		} else {
			r.Unexplained = append(r.Unexplained, copied)
		}
	}
}
