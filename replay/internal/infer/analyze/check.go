package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// betweenEvents tells how far apart the clocks of two events may be. That a process ran again may have been seen by another clock: by who
// refused what it sent. A history is by one clock, whoever its clients are.
func (j *pass) betweenEvents(a, b trace.EventID) (trace.Time, bool) {
	x, y := &j.Trace.Events[a], &j.Trace.Events[b]
	if l := j.Refs[a].Log; x.Node == 0 || y.Node == 0 || l >= 0 && l == j.Refs[b].Log && j.Roster.Logs[l].History != nil {
		return 0, true
	}
	by, from := index(x.Node), j.time(x.At)
	if last, ok := j.Pauses.Awake[timeline.Instant{Node: by, At: from + 1}]; x.Kind == trace.Resume && x.Prov == trace.Inferred && !(ok && j.Corrected(by, last) == from+1) {
		if f := j.About(by).Within(from+1, from+1).Find(func(f *timeline.Fact) bool { return f.Kind == text.RefusesOld }); f != nil {
			by = f.Node
		}
	}
	off, known := j.Apart(by, from, index(y.Node), j.time(y.At))
	return trace.Time(off), known
}

func index(n trace.NodeID) roster.NodeIndex { return roster.NodeIndex(n) - 1 }

func (j *pass) time(at trace.Time) corrected.Time { return j.origin.Add(int64(at)) }

// atWork returns the parts of a time in which a node is known to have run: of one without a log none, of others those in
// which it wrote, or was silent for a reason that is known. What others tell of it before its log begins does not show that.
func (j *pass) atWork(id trace.NodeID, from, to trace.Time) (parts []check.Span) {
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

// OfChecker makes a finding of one of package check. That has its own words, with their doubts, as simulations use it too.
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
	return Finding{Finding: f, Claim: says, cut: cut}
}

// reportChecked passes on what package check finds in the trace, with what only the logs can add.
func (j *pass) reportChecked() {
	for _, checked := range j.checked {
		f := OfChecker(checked, j.origin, j.Refs)
		switch f.Kind {
		case check.DoubleVote, check.TermRegression:
			continue // see hardStates: a trace cannot tell a line that was written late
		case check.ElectionSafety:
			if j.rebuilt(f.Cluster, f.Claim.From(), f.Claim.To()) {
				continue
			}
		case check.BurntTerm: // it may have been campaigned for when the cluster was being stopped
			if g := j.groupAt(f); g != nil && len(f.Nodes) > 0 {
				f.Routine = g.Planned(g.Voters(index(f.Nodes[0]), f.Claim.From()), f.Claim.From())
				f.Claim = j.burntTerm(g, f)
			}
		case check.DualLeader, check.StaleLeader: // who hands over may log that it follows only once it has cleared up
			if g := j.groupAt(f); g != nil && f.Claim.To().Sub(f.Claim.From()) < threshold.PromptRead && g.HandsOver(f.Claim.From()) {
				continue
			} else if f.Kind == check.StaleLeader {
				f.Claim = f.Claim.With("maybeAwake", j.perhapsAwake(checked))
			}
		}
		j.keep(f)
	}
}

// burntTerm keeps the claim that a term had no leader only if a voter without a log cannot have won it: those with
// full logs are a majority, and each of them would have logged its vote or the new leader.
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

// groupAt returns the raft group that a finding is about: a cluster that began anew has had several of one name.
func (j *pass) groupAt(f Finding) *leadership.Group {
	key := f.Group
	for _, g := range j.Generations {
		if f.Group == "" && g.Cluster == f.Cluster && j.Corrected(g.First, g.From) <= f.Claim.From() {
			key = g.Key
		}
	}
	return j.Leadership.Group(f.Cluster, key)
}

// perhapsAwake returns for how long a leader that had a successor may have been awake before it is known to have been.
func (j *pass) perhapsAwake(f check.Finding) claim.Value {
	n, from := f.Nodes[0], j.time(f.From)
	if p := j.Pauses.Woke(index(n), from+2); p == nil || !p.Doubtful() || p.Evidence != report.BySilence || from < p.To-1 || from > p.To {
		return nil
	}
	for _, dual := range j.checked {
		if dual.Kind == check.DualLeader && dual.Group == f.Group && dual.To == f.To && dual.From < f.From && slices.Contains(dual.Nodes, n) {
			return claim.Exactly(int64(f.From - dual.From))
		}
	}
	return nil
}
