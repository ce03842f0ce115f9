package group

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/machine"
	"tabletop/render/view/internal/narrate"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/viewmodel"
)

func quiet(words string) annotation.Remark {
	return annotation.Plain(draw.SansMedium, draw.Muted, words)
}
func strong(words string) annotation.Remark { return annotation.Plain(draw.SansSemi, draw.Text, words) }

// raftRemarks returns what stands at a member of a raft group, the most important first.
func raftRemarks(n *viewmodel.Node) []annotation.Remark {
	all := processRemark(n)
	if !n.Started || n.Process == trace.Crashed {
		return all
	}
	if n.Stale() {
		all = append(all, annotation.Plain(draw.SansSemi, draw.AlarmGlyph, "stale"))
	}
	if n.Disk.Syncing { // it is why the node is silent
		all = append(all, diskRemark(n)...)
	}
	all = slices.Concat(all, roleRemarks(n), leaseRemark(n), clockRemark(n))
	if !n.Disk.Syncing {
		all = slices.Concat(all, diskRemark(n), tallyRemark(n))
	}
	if n.HasBacklog() && !n.Frame.Focus.Inbox {
		all = append(all, quiet(strconv.Itoa(len(n.Unread))+" unread"))
	}
	return all
}

// processRemark says since when a node has been paused, down or cut off. It is nil for one that takes part.
func processRemark(n *viewmodel.Node) []annotation.Remark {
	const second = 1_000_000 // to a learner milliseconds say nothing
	f := n.Frame
	lasting := func(words string, since trace.Time, ending string) string {
		if f.Now()-since < second {
			return words
		}
		return words + " " + paint.Elapsed(f.Now()-since) + ending
	}
	var r annotation.Remark
	switch cutSince, cut := n.CutOff(); {
	case !n.Started:
		return []annotation.Remark{quiet(narrate.Unstarted(n))}
	case n.Process == trace.Paused:
		r = strong(lasting(processWords(n), n.Since, ""))
	case n.Process == trace.Crashed:
		r = quiet(lasting(processWords(n), n.Since, " ago"))
	case cut && f.FaultsInferred():
		return []annotation.Remark{strong("Cut off, inferred")}
	case cut:
		return []annotation.Remark{strong(lasting("Cut off", cutSince, ""))}
	default:
		return nil
	}
	if n.Inferred && !n.ShutDown && !n.Doubtful { // the doubt matters more than the time
		r.Words[0].Text += ", inferred"
		r.Shorter = []string{n.Process.String() + ", inferred"}
	}
	return []annotation.Remark{r}
}

func processWords(n *viewmodel.Node) string {
	switch paused := n.Process == trace.Paused; {
	case paused && n.Clock.Stopped:
		return "Suspended"
	case paused && n.Doubtful:
		return "Perhaps paused"
	case paused:
		return "Paused"
	case n.ShutDown:
		return "Shut down"
	case n.PowerCut:
		return "Power cut"
	}
	return "Crashed"
}

// roleRemarks names a node's role and its term. The term has the colour of the node, which so explains itself.
func roleRemarks(n *viewmodel.Node) (all []annotation.Remark) {
	if n.Role == trace.Leader && n.Frame.ValuesOnly() {
		return []annotation.Remark{strong("leader")}
	}
	if n.Role == trace.Leader {
		return []annotation.Remark{{Bubble: narrate.Belief(n)}}
	}
	if n.TermKnown && !n.IsBallot {
		all = append(all, annotation.Remark{Words: []paint.Word{paint.TermTag(n.Term)}})
	}
	switch leader, follows := n.BelievedLeader(); {
	case n.Role == trace.Candidate || n.Role == trace.PreCandidate:
		all = append(all, strong(n.Role.String()))
	case n.Raft == nil || !n.Raft.Role.Known():
	case follows && leader != n.ID:
		all = append(all, quiet("follows "+narrate.Name(n.Frame.Trace(), leader)))
	default:
		all = append(all, quiet(n.Role.String()))
	}
	return all
}

// leaseRemark shows a leader's lease run down, also while the leader is paused.
func leaseRemark(n *viewmodel.Node) []annotation.Remark {
	lease, ok := n.Frame.State.Lease(n.ID, n.Frame.Group, n.Frame.Now())
	drawnLarge := n.Frame.Focus.Diagram == query.ClocksDiagram
	if !ok || !n.Leads() || lease.Term != uint64(n.Term) || drawnLarge {
		return nil
	}
	if lease.Left <= 0 {
		return []annotation.Remark{strong("Lease over")}
	}
	r := strong("Lease") // a figure would change too fast to be read
	r.Meter, r.Done = true, float32(lease.Left)/float32(lease.Length)
	return []annotation.Remark{r}
}

func clockRemark(n *viewmodel.Node) []annotation.Remark {
	return signed(paint.ClockGlyph, machine.Of(n).ClockWordings())
}

func diskRemark(n *viewmodel.Node) []annotation.Remark {
	all := signed(paint.DiskGlyph, machine.Of(n).DiskWordings())
	if n.Disk.Syncing {
		all[0].Meter, all[0].Done = true, n.Disk.Progress(n.Frame.Now())
	}
	return all
}

// signed returns a remark with a sign before it, none without wordings.
func signed(sign paint.Glyph, wordings []string) []annotation.Remark {
	if wordings == nil {
		return nil
	}
	words := []paint.Word{{Glyph: sign, Gap: paint.TagGap}, paint.Say(draw.SansSemi, draw.Text, wordings[0])}
	return []annotation.Remark{{Words: words, Shorter: wordings[1:]}}
}

// tallyRemark counts the votes that a candidate has, or the copies of the entry that a leader waits for.
func tallyRemark(n *viewmodel.Node) []annotation.Remark {
	f := n.Frame
	if n.Raft == nil || n.Role < trace.PreCandidate || len(f.Trace().Annotations()) == 0 {
		return nil
	}
	if n.Role == trace.Leader && f.Focus.Diagram != query.ElectionDiagram {
		t, ok := f.State.Acknowledgements(n.ID, f.Group)
		if !ok || f.Focus.Diagram != query.LogDiagram || !entryWaits(f.State.Log(n.ID, f.Group), t) {
			return nil
		}
		return []annotation.Remark{strong(fmt.Sprintf("%d of %d confirm entry %d", len(t.Have), t.Voters, t.Index))}
	}
	t, ok := f.State.Votes(n.ID, f.Group)
	if !ok {
		return nil
	}
	what := "votes"
	if t.Kind == query.PreVotes {
		what = "pre-votes"
	}
	return []annotation.Remark{strong(fmt.Sprintf("%d of %d %s", len(t.Have), t.Voters, what))}
}

// entryWaits reports whether a leader cannot yet commit the entry whose copies it counts. For an entry from an earlier
// term, not even a majority is enough.
func entryWaits(log query.Log, t query.Tally) bool {
	if t.Index <= log.Commit {
		return false
	}
	if !t.Reached() {
		return true
	}
	entries := log.Entries(t.Index)
	return len(entries) > 0 && entries[0].Term < t.Term
}
