package analyze

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/clock"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// comparable reports whether the delay between two lines is real, and not just an offset between their nodes' clocks.
// The delay is trusted if one node wrote both lines, or if messages in both directions aligned the two clocks. Failing
// that, a pause that ended just before the later line confirms it. Lines that contradict the clocks are never trusted.
func (j *pass) comparable(late, early *timeline.Fact) bool {
	if j.clockOutliers[late.Ref] || j.clockOutliers[early.Ref] {
		return false
	}
	if a, b := j.Clock(late.Node, late.Raw), j.Clock(early.Node, early.Raw); a < len(j.Fit.Lines) && b < len(j.Fit.Lines) {
		l, e := j.Fit.Lines[a], j.Fit.Lines[b]
		linked := l.Component >= 0 && l.Component == e.Component
		aligned := linked && l.Evidence == clock.TwoSided && e.Evidence == clock.TwoSided
		if late.Node == early.Node || aligned {
			return true
		}
		if l.Evidence == clock.Contradictory || e.Evidence == clock.Contradictory {
			return false
		}
	}
	return j.Pauses.Woke(late.Node, late.At) != nil
}

// precedingPause returns a claim about the pause that ended just before a line and explains its delay, or nil.
func (j *pass) precedingPause(f *timeline.Fact) claim.Value {
	p := j.Pauses.Woke(f.Node, f.At)
	if p == nil {
		return nil
	}
	return claim.New(claim.HadBeenPaused).With("doubtful", claim.Flag(p.Doubtful())).Over(p.Span())
}

// settled returns the win that settled a campaign: the first evidence, after the campaign's start, that any node leads
// its term or a later one.
func settled(g *leadership.Group, k *election.Campaign) (timeline.Win, bool) {
	return g.WinAbove(g.Start(k).At, max(1, k.Term)-1)
}

// lateDecisions reports campaigns whose result was logged long after the group had a leader. A Kudu candidate waits for
// a paused voter until the RPC has timed out twice, and only then logs:
//
//	… Election decided. Result: candidate lost …
//
// Such a line can be mistaken for a new election, but it only ends an old one.
func (j *pass) lateDecisions(g *leadership.Group) {
	for _, k := range g.Campaigns {
		by, ok := settled(g, k)
		start, decided := g.Start(k), g.Decision(k)
		wonItself := by.Node == k.Node && !k.Pre
		if decided == nil || !ok || wonItself || decided.At.Sub(max(start.At, by.At)) < threshold.TooLate {
			continue
		}
		says := claim.New(claim.LateDecision).
			With("delay", j.Elapsed(by.Node, by.At, k.Node, decided.At)).
			With("leaderTerm", claim.Number(by.Term)).
			With("won", claim.Flag(k.Won)).
			With("pre", claim.Flag(k.Pre)).
			With("term", claim.Number(k.Term)).
			Of(k.Node, by.Node).In(g.Group).During(start.At, decided.At).By(decided.Ref, start.Ref, by.By)
		j.add(check.LateElection, says)
	}
}

// lateLines reports vote requests that were read or answered after the election was decided, and at least a second
// after they were sent:
//
//	Received RequestConsensusVote() RPC: … candidate_term: <old term> …
//
// A node's late lines within one second form one finding.
func (j *pass) lateLines(g *leadership.Group) {
	// This maps each late line, by its index in j.Facts, to the campaign that it belongs to.
	campaignOf := map[int]*election.Campaign{}
	for _, k := range g.Campaigns {
		by, done := settled(g, k)
		if d := g.Decision(k); d != nil {
			if !done || d.At < by.At {
				by.At, done = d.At, true
			}
		}
		if !done {
			continue
		}
		isLate := func(f *timeline.Fact) bool {
			return f.At > by.At && f.At.Sub(g.Start(k).At) >= threshold.TooLate && j.comparable(f, g.Start(k))
		}
		for _, v := range k.Voters {
			for _, i := range [...]int{v.Received, v.Answered} {
				if i >= 0 && isLate(&j.Facts[i]) {
					campaignOf[i] = cmp.Or(campaignOf[i], k)
				}
			}
		}
	}
	var all [][]int
	// This maps each node to its latest batch of late lines. Batches are numbered from 1, so 0 means none yet.
	open := map[roster.NodeIndex]int{}
	for _, i := range sorting.Sorted(maps.Keys(campaignOf)) {
		if f := &j.Facts[i]; open[f.Node] == 0 || f.At.Sub(j.Facts[all[open[f.Node]-1][0]].At) >= threshold.TooLate {
			all, open[f.Node] = append(all, nil), len(all)+1
		}
		all[open[j.Facts[i].Node]-1] = append(all[open[j.Facts[i].Node]-1], i)
	}
	for _, lines := range all {
		f, k := &j.Facts[lines[0]], campaignOf[lines[0]]
		says := claim.New(claim.LateLine).
			With("lines", claim.Counted(len(lines))).
			With("answer", claim.Flag(f.Kind == text.Votes)).
			With("term", claim.Number(k.Term)).
			With("delay", j.Elapsed(k.Node, g.Start(k).At, f.Node, f.At)).
			With("pause", j.precedingPause(f)).
			With("candidate", claim.Nodes{k.Node}).
			With("oneLine", claim.Flag(len(lines) == 1)).
			Of(f.Node).In(g.Group).During(f.At, j.Facts[lines[len(lines)-1]].At)
		byCampaign := func(a, b int) int { return campaignOf[a].Start - campaignOf[b].Start }
		for _, i := range sorting.SortedStableFunc(slices.Values(lines), byCampaign) {
			says.Lines, says.Nodes = append(says.Lines, j.Facts[i].Ref), append(says.Nodes, campaignOf[i].Node)
		}
		j.add(check.LateLine, says)
	}
}

var replicaStops = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Stop) && f.Statement.Group != "" })

// lateTerms reports nodes that learned of a term at least a second after another node did. A node that restarted in
// between is skipped, because it could hear nothing while it was down. So is a Kudu replica that was shut down, for
// example on its removal from the tablet:
//
//	Raft consensus is shut down!
func (j *pass) lateTerms(g *leadership.Group) {
	var terms evidence.Series // These are the lines that show a higher term than any line before.
	type replica struct {
		term            uint64
		since, lastLine corrected.Time
	}
	replicas := map[roster.NodeIndex]replica{}
	ofGroup := func(f *timeline.Fact) bool { return f.Statement.Group == g.Group }
	for _, f := range g.Raft {
		term, was := timeline.OwnTerm(f), replicas[f.Node]
		if term == 0 {
			continue
		}
		if len(terms) == 0 || term > timeline.OwnTerm(terms.Last()) {
			terms = append(terms, f)
		}
		if term != was.term && j.Stated(f.Node, replicaStops).After(was.lastLine).Until(f.At).Find(ofGroup) != nil {
			was.term = 0
		}
		if term <= was.term {
			replicas[f.Node] = replica{term: was.term, since: was.since, lastLine: f.At}
			continue
		}
		replicas[f.Node] = replica{term: term, since: f.At, lastLine: f.At}
		first := terms[sort.Search(len(terms), func(i int) bool { return timeline.OwnTerm(terms[i]) > was.term })]
		isLate := was.term > 0 && first.Node != f.Node && f.At.Sub(max(first.At, was.since)) >= threshold.TooLate
		if isLate && j.comparable(f, first) && !j.Started(f.Node, first.At, f.At) {
			leads := first.Kind == text.RoleIs && first.Statement.Role == trace.Leader
			began := first.Kind == text.Stands || leads
			says := claim.New(claim.LateTerm).
				With("term", claim.Number(was.term)).
				With("delay", j.Elapsed(first.Node, first.At, f.Node, f.At)).
				With("began", claim.Flag(began)).
				With("newTerm", claim.Number(timeline.OwnTerm(first))).
				With("pause", j.precedingPause(f)).
				Of(f.Node, first.Node).In(g.Group).During(first.At, f.At).By(f.Ref, first.Ref)
			j.add(check.LateTerm, says)
		}
	}
}
