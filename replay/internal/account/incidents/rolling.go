package incidents

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// This file finds the incidents that are the steps of a rolling restart.

// Rolling has the steps of a rolling restart in order of time. In each, one server stops and returns.
type Rolling []*Incident

// These are the longest waits between two steps, in microseconds. Less is allowed if no line says that a stop was meant.
const betweenOrderlySteps, betweenUnexplainedSteps = 3_600_000_000, 600_000_000

// findRollingRestarts marks the steps of a cluster's rolling restarts. Its incidents must be in order of time.
func (c *cluster) findRollingRestarts(all []*Incident) {
	unexplained := slices.Concat(c.unexplainedRounds(all, trace.Master), c.unexplainedRounds(all, trace.TabletServer))
	isOther := func(n *Incident) bool { return !n.isOrderlyRestart() && !slices.Contains(unexplained, n) }
	for _, steps := range inRuns(slices.DeleteFunc(slices.Clone(all), isOther), betweenOrderlySteps) {
		sorting.SortStableFunc(steps, func(a, b *Incident) int { return cmp.Compare(a.turn(), b.turn()) })
		if steps.HasSeveralNodes() && !steps.overlaps() {
			for _, n := range steps {
				n.Rolling = steps
			}
		}
	}
}

// turn returns when an incident has begun at the latest. An idle server may have run for long after its last line.
func (n *Incident) turn() corrected.Time {
	if n.Cause.Span().From.Bound == claim.Lower {
		return n.Cause.To()
	}
	return n.From
}

// isRestartOfOne reports whether an incident is only that one node stopped and returned, and needs no attention.
func (n *Incident) isRestartOfOne() bool {
	returned := !n.IsOnlyGuess() && !n.Cause.Span().Open && len(n.Suffered()) <= 1
	return returned && n.Situation().Advice == 0 && n.Wrong == 0 && n.Harm.Count(query.Unavailable) == 0
}

func (n *Incident) isOrderlyRestart() bool {
	orderly := []claim.Kind{claim.ShutDown, claim.StoppedAsPrepared, claim.Terminated}
	return slices.Contains(orderly, n.Cause.Kind) && n.isRestartOfOne()
}

// unexplainedRounds returns the restarts that no line explains, but in which every Kudu server of a kind that has a log
// had one turn, and nothing else happened meanwhile. Crashes would hardly do that.
func (c *cluster) unexplainedRounds(all []*Incident, kind trace.NodeKind) (steps []*Incident) {
	const fewest = 3
	isOther := func(n *Incident) bool {
		isTurn := n.isOrderlyRestart() || n.Cause.IsUnexplainedStop() && n.isRestartOfOne()
		return !isTurn || len(n.Cause.Spans) > 1 || c.Nodes[n.Cause.Nodes[0]].Kind != kind
	}
	servers := slices.DeleteFunc(slices.Clone(c.state().Members), func(n roster.NodeIndex) bool { return c.Nodes[n].Kind != kind })
	lacksLog := func(n roster.NodeIndex) bool { return !c.Nodes[n].HasLines }
	logged := slices.DeleteFunc(slices.Clone(servers), lacksLog)
	isOfUnlogged := func(n *Incident) bool { return len(n.Cause.Nodes) == 1 && lacksLog(n.Cause.Nodes[0]) }
	for _, run := range inRuns(slices.DeleteFunc(slices.Clone(all), isOther), betweenUnexplainedSteps) {
		isRound := len(servers) >= fewest && 2*len(run) > len(servers) && len(run) == len(logged) && len(run.nodes()) == len(run)
		between := slices.DeleteFunc(slices.Clone(all[slices.Index(all, run[0]):slices.Index(all, run[len(run)-1])+1]), isOfUnlogged)
		if isRound && len(between) == len(run) {
			steps = append(steps, run...)
		}
	}
	return steps
}

// inRuns splits incidents wherever more than some microseconds pass between two of them.
func inRuns(all []*Incident, longestWait int64) (runs []Rolling) {
	for i, n := range all {
		if i == 0 || n.From.Sub(all[i-1].To) > longestWait {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], n)
	}
	return runs
}

// nodes returns each restarted node once, in the order of their first turns.
func (r Rolling) nodes() (all claim.Nodes) {
	for _, n := range r {
		if !n.Cause.Shares(all) {
			all = append(all, n.Cause.Nodes...)
		}
	}
	return all
}

// HasSeveralNodes is false if one node was restarted again and again.
func (r Rolling) HasSeveralNodes() bool { return len(r.nodes()) > 1 }

func (r Rolling) overlaps() bool {
	for i := 1; i < len(r); i++ {
		if r[i].turn() < r[i-1].Cause.To() && r[i].Cause.From() < r[i-1].Cause.To() {
			return true
		}
	}
	return false
}

var starts = evidence.OfKind(text.Start)

// Says sums up the rolling restart.
func (r Rolling) Says(record *evidence.Record) claim.Claim {
	says := claim.New(claim.RollingRestart)
	var tally Tally
	var unexplained claim.Nodes
	prepared, underReplicated := true, 0
	for _, n := range r {
		says.Nodes = append(says.Nodes, n.Cause.Nodes...)
		says.Lines = append(says.Lines, n.Cause.Lines...)
		says.Spans = append(says.Spans, claim.Between(n.From, n.To))
		tally.Add(n)
		prepared = prepared && n.Cause.Kind == claim.StoppedAsPrepared
		underReplicated = max(underReplicated, n.Harm.Count(query.UnderReplicated))
		if n.Cause.IsUnexplainedStop() {
			unexplained, says.Basis = append(unexplained, n.Cause.Nodes...), claim.Inferred
		}
	}
	own := record.Stated(says.Nodes[0], starts)
	before, after := own.Before(r[0].Cause.From()).Last(), own.After(r[0].Cause.From()).First()
	if before != nil && after != nil {
		was, is := before.Statement.Version(), after.Statement.Version()
		if was != is && was != "" && is != "" {
			says = says.With("upgrade", claim.Flag(true)).With("oldVersion", claim.Quote(was)).With("newVersion", claim.Quote(is))
		}
	}
	var inTurn claim.List
	for _, n := range r.nodes() {
		inTurn = append(inTurn, claim.Nodes{n})
	}
	return says.With("inTurn", inTurn).
		With("prepared", claim.Flag(prepared)).
		With("unexplained", unexplained).
		With("underReplicated", claim.Counted(underReplicated)).
		With("counts", tally.Claims())
}
