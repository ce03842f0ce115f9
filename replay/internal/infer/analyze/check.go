package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// clockErrorBetween returns by how much the measured time between two trace events may be wrong, or false if that is
// unknown.
func (j *pass) clockErrorBetween(a, b trace.EventID) (trace.Time, bool) {
	x, y := &j.Trace.Events[a], &j.Trace.Events[b]
	// All events of a client history are timed by one clock, whichever client they belong to.
	l := j.Refs[a].Log
	sameHistory := l >= 0 && l == j.Refs[b].Log && j.Roster.Logs[l].History != nil
	if x.Node == 0 || y.Node == 0 || sameHistory {
		return 0, true
	}
	by, from := index(x.Node), j.time(x.At)
	last, ok := j.Pauses.Awake[timeline.Instant{Node: by, At: from + 1}]
	byOwnClock := ok && j.Corrected(by, last) == from+1
	if x.Kind == trace.Resume && x.Prov == trace.Inferred && !byOwnClock {
		// The node's own log did not give the time at which it resumed. That time may come from a peer's line that
		// rejects an outdated message from the node. If so, the error of the peer's clock is the one that matters.
		rejects := func(f *timeline.Fact) bool { return f.Kind == text.RefusesOld }
		if f := j.About(by).Within(from+1, from+1).Find(rejects); f != nil {
			by = f.Node
		}
	}
	off, known := j.Apart(by, from, index(y.Node), j.time(y.At))
	return trace.Time(off), known
}

func index(n trace.NodeID) roster.NodeIndex { return roster.NodeIndex(n) - 1 }

func (j *pass) time(at trace.Time) corrected.Time { return j.origin.Add(int64(at)) }

// knownRunning returns the parts of an interval in which a node is known to have been running. These are the times that
// its own log spans, except for unexplained silences. A node without a log has none, even if other nodes mention it.
func (j *pass) knownRunning(id trace.NodeID, from, to trace.Time) (parts []check.Span) {
	n := index(id)
	if !j.Node(n).HasLines {
		return nil
	}
	since := func(at corrected.Time) trace.Time { return trace.Time(at.Sub(j.origin)) }
	awake := j.First(n)
	if j.Node(n).AwakeAt != 0 {
		awake = j.Node(n).AwakeAt - 1
	}
	from, to = max(from, since(awake)), min(to, since(j.Last(n))+1)
	for _, g := range j.Unexplained(n, j.time(from)) {
		silence := j.Span(n, g)
		if since(silence.From) >= to {
			break
		}
		if from < since(silence.From) {
			parts = append(parts, check.Span{From: from, To: since(silence.From)})
		}
		from = max(from, since(silence.To))
	}
	if from < to {
		parts = append(parts, check.Span{From: from, To: to})
	}
	return check.Joined(parts)
}

// OfChecker converts a finding of package check. It keeps that finding's text, because package check also serves
// simulations and so does its own wording.
func OfChecker(f check.Finding, origin corrected.Time, refs []logfile.Ref) Finding {
	cut := len(f.Events) > threshold.MaxRefs
	f.Events, f.Nodes = f.Events[:min(len(f.Events), threshold.MaxRefs)], f.Nodes[:min(len(f.Nodes), threshold.MaxRefs)]
	says := claim.New(claim.Checked).
		With("text", claim.Quote(f.Text)).
		During(origin.Add(int64(f.From)), origin.Add(int64(f.To)))
	for _, n := range f.Nodes {
		if n != 0 {
			says.Nodes = append(says.Nodes, index(n))
		}
	}
	for _, e := range f.Events {
		if refs[e].Log >= 0 && !slices.Contains(says.Lines, refs[e]) {
			says.Lines = append(says.Lines, refs[e])
		}
	}
	return Finding{Finding: f, Claim: says, truncated: cut}
}

var transferRequests = evidence.OfKind(text.Urged)

// reportChecked adds the findings that package check made from the trace. It drops or qualifies them where the logs
// show more than the trace does.
func (j *pass) reportChecked() {
	for _, checked := range j.checked {
		f := OfChecker(checked, j.origin, j.Refs)
		switch f.Kind {
		case check.DoubleVote, check.TermRegression:
			// The method hardStates reports these violations from the logs instead. The trace cannot tell them from
			// lines that were merely written late.
			continue
		case check.ElectionSafety:
			if j.rebuilt(f.Cluster, f.Claim.From(), f.Claim.To()) {
				continue
			}
		case check.BurntTerm: // A term without a winner is expected while the cluster is being shut down.
			if g := j.groupAt(f); g != nil && len(f.Nodes) > 0 {
				f.Routine = g.Planned(g.Voters(index(f.Nodes[0]), f.Claim.From()), f.Claim.From())
				f.Claim = j.burntTerm(g, f)
			}
		case check.DualLeader, check.StaleLeader:
			// During a leadership transfer, the old leader may log its step-down just after the new leader's election.
			brief := f.Claim.To().Sub(f.Claim.From()) < threshold.PromptRead
			if g := j.groupAt(f); g != nil && brief && g.HandsOver(f.Claim.From()) {
				continue
			}
			// In an excerpt, the old leader may be known only from the line in which its successor is told to take over.
			transfers := j.InCluster(f.Claim.Nodes[0], transferRequests).Within(f.Claim.From()-threshold.TooLate, f.Claim.To())
			if brief && len(transfers) > 0 && !j.Node(transfers.Last().Node).OfKudu() {
				continue
			}
			if f.Kind == check.StaleLeader {
				f.Claim = f.Claim.With("maybeAwake", j.possiblyRunningFor(checked))
			}
		}
		j.keep(f)
	}
}

// burntTerm returns the claim for a term in which no leader is known. If a majority of the voters have complete logs,
// one of them would have logged the winner, so the term had no leader. Otherwise it claims only that no winner was
// seen.
func (j *pass) burntTerm(g *leadership.Group, f Finding) claim.Claim {
	voters := g.Voters(f.Claim.Nodes[0], f.Claim.From())
	if len(voters) == 0 {
		voters = j.Peers(f.Claim.Nodes[0])
	}
	lacking, _ := j.Uncovered(voters, corrected.Span{From: f.Claim.From(), To: f.Claim.To()})
	if 2*len(lacking) < len(voters) {
		return f.Claim
	}
	return f.Claim.Wrapped(claim.NoWinnerSeen, "term", claim.Number(j.Trace.Events[f.Events[0]].Term)).In(g.Group)
}

// groupAt returns the Raft group that a finding is about. The finding's time matters, because a cluster that was
// recreated has a separate group for each generation.
func (j *pass) groupAt(f Finding) *leadership.Group {
	key := f.Group
	for _, g := range j.Generations {
		if f.Group == "" && g.Cluster == f.Cluster && j.Corrected(g.First, g.From) <= f.Claim.From() {
			key = g.Key
		}
	}
	return j.Leadership.Group(f.Cluster, key)
}

// possiblyRunningFor returns how much longer a stale leader may have been serving than the finding says. The finding
// counts from the end of the leader's pause. But if that pause is only a doubtful guess from a silent log, the leader
// may have been running all along. In any other case the result is nil.
func (j *pass) possiblyRunningFor(f check.Finding) claim.Value {
	n, from := f.Nodes[0], j.time(f.From)
	p := j.Pauses.Woke(index(n), from+2)
	if p == nil || !p.Doubtful() || p.Evidence != report.BySilence {
		return nil
	}
	if from < p.To-1 || from > p.To {
		return nil
	}
	for _, dual := range j.checked {
		beginsEarlier := dual.To == f.To && dual.From < f.From
		if dual.Kind == check.DualLeader && dual.Group == f.Group && beginsEarlier && slices.Contains(dual.Nodes, n) {
			return claim.Exactly(int64(f.From - dual.From))
		}
	}
	return nil
}
