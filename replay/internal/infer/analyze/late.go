package analyze

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// comparable reports whether what two nodes wrote can be compared in time: messages went between their clocks both ways,
// or the one that seems late had just woken, which says the same. Lines that the clocks could not explain show nothing.
func (j *pass) comparable(late, early *timeline.Fact) bool {
	if j.doubted[late.Ref] || j.doubted[early.Ref] {
		return false
	}
	if a, b := j.Clock(late.Node, late.Raw), j.Clock(early.Node, early.Raw); a < len(j.Fit.Lines) && b < len(j.Fit.Lines) {
		l, e := j.Fit.Lines[a], j.Fit.Lines[b]
		linked := l.Component >= 0 && l.Component == e.Component
		if late.Node == early.Node || linked && l.Evidence == clock.TwoSided && e.Evidence == clock.TwoSided {
			return true
		}
		if l.Evidence == clock.Contradictory || e.Evidence == clock.Contradictory {
			return false
		}
	}
	return j.Pauses.Woke(late.Node, late.At) != nil
}

// because returns the pause that makes a line late, if there is one.
func (j *pass) because(f *timeline.Fact) claim.Value {
	p := j.Pauses.Woke(f.Node, f.At)
	if p == nil {
		return nil
	}
	return claim.New(claim.HadBeenPaused).With("doubtful", claim.Flag(p.Doubtful())).Over(p.Span())
}

// settled returns when the matter of a campaign was settled: when, after its start, it was first seen that somebody leads its term or a
// later one.
func settled(g *leadership.Group, k *election.Campaign) (timeline.Win, bool) {
	return g.WinAbove(g.Start(k).At, max(1, k.Term)-1)
}

// lateDecisions finds decisions that come when the matter has long been settled: a Kudu candidate waits for the answer of
// a frozen peer until the call has timed out twice. They close their own election and start none.
func (j *pass) lateDecisions(g *leadership.Group) {
	for _, k := range g.Campaigns {
		by, ok := settled(g, k)
		start, decided := g.Start(k), g.Decision(k)
		if decided == nil || !ok || by.Node == k.Node && !k.Pre || decided.At.Sub(max(start.At, by.At)) < threshold.TooLate {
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

// lateLines finds lines that describe the past: a call for a vote read, or a vote given, when the election had been decided
// and seconds had gone since the call was sent. Lines of a node that come within a second are one finding.
func (j *pass) lateLines(g *leadership.Group) {
	campaignOf := map[int]*election.Campaign{} // by the place of a late fact
	for _, k := range g.Campaigns {
		by, done := settled(g, k)
		if d := g.Decision(k); d != nil && (!done || d.At < by.At) {
			by.At, done = d.At, true
		}
		for _, v := range k.Voters {
			for _, i := range [...]int{v.Received, v.Answered} {
				if i >= 0 && done && j.Facts[i].At > by.At && j.Facts[i].At.Sub(g.Start(k).At) >= threshold.TooLate && j.comparable(&j.Facts[i], g.Start(k)) {
					campaignOf[i] = cmp.Or(campaignOf[i], k)
				}
			}
		}
	}
	var all [][]int
	open := map[roster.NodeIndex]int{} // 1 + its last one of those
	for _, i := range slices.Sorted(maps.Keys(campaignOf)) {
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
			With("pause", j.because(f)).
			With("candidate", claim.Nodes{k.Node}).
			With("oneLine", claim.Flag(len(lines) == 1)).
			Of(f.Node).In(g.Group).During(f.At, j.Facts[lines[len(lines)-1]].At)
		for _, i := range slices.SortedStableFunc(slices.Values(lines), func(a, b int) int { return campaignOf[a].Start - campaignOf[b].Start }) {
			says.Lines, says.Nodes = append(says.Lines, j.Facts[i].Ref), append(says.Nodes, campaignOf[i].Node)
		}
		j.add(check.LateLine, says)
	}
}

var replicaStops = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Stop) && f.Statement.Group != "" })

// lateTerms finds nodes that learn of a term seconds after another knew it. One whose process did not run has missed
// nothing that it could have heard; nor has one whose replica was shut down, as a Kudu master has those deleted that their group
// has left ("Raft consensus is shut down!"), until it holds one again.
func (j *pass) lateTerms(g *leadership.Group) {
	var terms evidence.Series // the lines that show a higher term than any before
	type replica struct {
		term         uint64
		since, spoke corrected.Time
	}
	replicas := map[roster.NodeIndex]replica{}
	for _, f := range g.Raft {
		term, was := timeline.OwnTerm(f), replicas[f.Node]
		if term == 0 {
			continue
		}
		if len(terms) == 0 || term > timeline.OwnTerm(terms.Last()) {
			terms = append(terms, f)
		}
		if term != was.term && nil != j.Stated(f.Node, replicaStops).After(was.spoke).Until(f.At).Find(func(stop *timeline.Fact) bool { return stop.Statement.Group == g.Group }) {
			was.term = 0
		}
		if replicas[f.Node] = (replica{term, f.At, f.At}); term <= was.term {
			replicas[f.Node] = replica{was.term, was.since, f.At}
			continue
		}
		first := terms[sort.Search(len(terms), func(i int) bool { return timeline.OwnTerm(terms[i]) > was.term })]
		if was.term > 0 && first.Node != f.Node && f.At.Sub(max(first.At, was.since)) >= threshold.TooLate && j.comparable(f, first) && !j.Started(f.Node, first.At, f.At) {
			began := first.Kind == text.Stands || first.Kind == text.RoleIs && first.Statement.Role == trace.Leader
			says := claim.New(claim.LateTerm).
				With("term", claim.Number(was.term)).
				With("delay", j.Elapsed(first.Node, first.At, f.Node, f.At)).
				With("began", claim.Flag(began)).
				With("newTerm", claim.Number(timeline.OwnTerm(first))).
				With("pause", j.because(f)).
				Of(f.Node, first.Node).In(g.Group).During(first.At, f.At).By(f.Ref, first.Ref)
			j.add(check.LateTerm, says)
		}
	}
}
