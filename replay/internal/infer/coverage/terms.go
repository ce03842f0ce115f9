package coverage

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Raft's terms count the elections, so they show an omission that nobody marked.

// term is the lines that show a replica in one term, by the stamps of the first and the last.
type term struct {
	number      uint64
	first, last int64
}

// terms looks for all signs that terms give.
func (f *finder) terms(facts []timeline.Fact) {
	own := map[election.Replica][]term{}
	highest := map[election.GroupKey]*timeline.Fact{}
	for i := range facts {
		line := &facts[i]
		if !line.Says(line.Kind) || timeline.OwnTerm(line) == 0 {
			continue
		}
		who, number := election.Replica{Node: line.Node, Group: line.Statement.Group}, timeline.OwnTerm(line)
		all := own[who]
		if last := len(all) - 1; last >= 0 && all[last].number == number {
			all[last].last = line.Raw
			continue
		}
		own[who] = append(all, term{number: number, first: line.Raw, last: line.Raw})

		group := election.GroupKey{Cluster: f.Nodes[line.Node].Cluster, Group: who.Group}
		if !f.Nodes[line.Node].Profile.LogsTerms {
			f.skippedByAll(highest[group], line)
		} else if len(all) > 0 && skips(all, line) {
			f.add(line.Node, all[len(all)-1].last, line.Raw, TermSkipped)
		}
		if highest[group] == nil || number > timeline.OwnTerm(highest[group]) {
			highest[group] = line
		}
	}
	for i := range facts {
		if line := &facts[i]; showsPeersTerm(line) && f.Nodes[line.Peer].HasLines {
			f.unloggedTerm(own[election.Replica{Node: line.Peer, Group: line.Statement.Group}], line)
		}
	}
}

// skips reports whether a line leaves out a term, and is not the one that announces the new one.
func skips(before []term, line *timeline.Fact) bool {
	st, number := line.Statement, timeline.OwnTerm(line)
	was := before[len(before)-1].number
	if len(before) > 1 { // a line may be written a little late
		was = max(was, before[len(before)-2].number)
	}
	announces := st.Kind == text.HearsTerm || st.Kind == text.TermIs && st.Reason != text.ReasonFromDisk
	next := number == was+1 && st.Reason != text.ReasonFromDisk
	// A tablet's replica also gets a term with a copy, and its other lines have the term from before their change.
	ofTablet := timeline.GroupOf(st.Group) != "" && st.Group != trace.SysCatalog
	return number > was && !announces && !next && !ofTablet
}

// skippedByAll is for systems whose followers take on a term without a line. Each term has a candidate, who logs it.
// Where several logs have none for many terms, they lack that time.
func (f *finder) skippedByAll(before, line *timeline.Fact) {
	if before == nil || timeline.OwnTerm(line) <= timeline.OwnTerm(before)+threshold.StormRounds || line.Kind == text.HearsTerm {
		return
	}
	var logged []roster.NodeIndex
	for n, p := range roster.ByNode(f.Nodes) {
		if p.HasLines && p.Cluster == f.Nodes[line.Node].Cluster {
			logged = append(logged, n)
		}
	}
	if len(logged) < 2 || len(logged) > threshold.MaxVoters {
		return
	}
	for _, n := range logged {
		f.add(n, before.Raw, line.Raw, TermSkipped)
	}
}

// showsPeersTerm reports whether a line says that its peer campaigned or led in its term.
func showsPeersTerm(line *timeline.Fact) bool {
	if !line.Says(line.Kind) || line.Peer == roster.None || line.Peer == line.Node || line.Statement.Term == 0 {
		return false
	}
	asked := (line.Kind == text.WasAsked || line.Kind == text.Votes && line.Statement.Won) && !line.Statement.Pre
	return asked || line.Kind == text.LeaderIs
}

// unloggedTerm looks for the term that a line gives its peer among that peer's own.
func (f *finder) unloggedTerm(own []term, line *timeline.Fact) {
	n, number := line.Peer, line.Statement.Term
	next, logged := slices.BinarySearchFunc(own, number, func(t term, number uint64) int { return int(int64(t.number - number)) })
	if logged || next == 0 || slices.ContainsFunc(own, func(t term) bool { return t.number == number }) {
		return // without an earlier term, it may have been before the log begins
	}
	from := own[next-1].last
	to := from + max(1, line.At.Sub(f.clocks.Corrected(n, from)))
	if next < len(own) {
		to = min(to, own[next].first)
	}
	if to > f.Nodes[n].Last { // that alone accounts for it
		f.all[n].EndEarly()
	} else if from < to {
		f.add(n, from, to, UnloggedTerm)
	}
}

// unloggedVotes finds the silences in which others got a node's vote, as each vote has a line at both ends. A candidate
// that has just been silent itself may read what lay since before.
func (f *finder) unloggedVotes(facts []timeline.Fact) {
	const margin = threshold.CauseEstimate
	for i := range facts {
		line := &facts[i]
		if !line.Says(text.HearsVote) || line.Peer == roster.None || line.Peer == line.Node {
			continue
		}
		voter := &f.Nodes[line.Peer]
		if !voter.HasLines || !voter.Profile.LogsTerms {
			continue
		}
		s, silent := f.silenceAround(line.Peer, line.At-margin)
		if !silent || f.clocks.Corrected(line.Peer, s.To) < line.At+margin {
			continue
		}
		own, woke := silenceAt(&f.Nodes[line.Node], line.Raw-threshold.WakeWindow)
		if !woke || own.To-own.From < margin {
			f.add(line.Peer, s.From, s.To, UnloggedVote)
		}
	}
}
