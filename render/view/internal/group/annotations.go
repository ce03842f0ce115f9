package group

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/machinetext"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/viewmodel"
)

func muted(words string) annotation.Annotation {
	return annotation.Plain(draw.SansMedium, draw.Muted, words)
}
func strong(words string) annotation.Annotation {
	return annotation.Plain(draw.SansSemi, draw.Text, words)
}

// raftAnnotations returns the labels beside a member of a raft group, the most important first.
func raftAnnotations(n *viewmodel.Node) []annotation.Annotation {
	all := processAnnotation(n)
	if !n.Started || n.Process == trace.Crashed {
		return all
	}
	if n.Stale() {
		all = append(all, annotation.Plain(draw.SansSemi, draw.AlarmGlyph, "stale"))
	}
	all = append(all, waitingRequests(n)...)
	// Put the label of a sync in progress before the role, because it explains why the node is silent.
	if n.Disk.Syncing {
		all = append(all, diskAnnotation(n)...)
	}
	all = slices.Concat(all, roleAnnotations(n), leaseAnnotation(n), clockAnnotation(n))
	if !n.Disk.Syncing {
		all = slices.Concat(all, diskAnnotation(n), tallyAnnotation(n))
	}
	if n.HasBacklog() && !n.Frame.Focus.Inbox {
		all = append(all, muted(strconv.Itoa(len(n.Unread))+" unread"))
	}
	return all
}

// waitingRequests returns a label for the requests that a node holds, with the time for which the oldest has waited.
func waitingRequests(n *viewmodel.Node) []annotation.Annotation {
	oldest, count := n.HeldRequests()
	if count == 0 {
		return nil
	}
	what := strconv.Itoa(count) + " × " + oldest.Name
	held := annotation.Plain(draw.SansSemi, draw.AlarmGlyph, what+" waiting, "+paint.Elapsed(oldest.Waited))
	held.Shorter = []string{what + " waiting", strconv.Itoa(count) + " waiting"}
	return []annotation.Annotation{held}
}

// processAnnotation says that a node is not started, or how long it has been paused, down or cut off. It returns nil
// for a node that is running and connected.
func processAnnotation(n *viewmodel.Node) []annotation.Annotation {
	const second = 1_000_000 // Durations under a second are omitted, because they mean little to a learner.
	f := n.Frame
	lasting := func(words string, since trace.Time, ending string) string {
		if f.Now()-since < second {
			return words
		}
		return words + " " + paint.Elapsed(f.Now()-since) + ending
	}
	var r annotation.Annotation
	switch cutSince, cut := n.CutOff(); {
	case !n.Started:
		return []annotation.Annotation{muted(eventtext.Unstarted(n))}
	case n.Process == trace.Paused:
		r = strong(lasting(processWords(n), n.Since, ""))
	case n.Process == trace.Crashed:
		r = muted(lasting(processWords(n), n.Since, " ago"))
	case cut && f.FaultsInferred():
		return []annotation.Annotation{strong("Cut off, inferred")}
	case cut:
		return []annotation.Annotation{strong(lasting("Cut off", cutSince, ""))}
	default:
		return nil
	}
	// If space is short, keep the word "inferred" and drop the duration.
	if n.Inferred && !n.ShutDown && !n.Doubtful {
		r.Words[0].Text += ", inferred"
		r.Shorter = []string{n.Process.String() + ", inferred"}
	}
	return []annotation.Annotation{r}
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

// roleAnnotations returns the labels for a node's role and term. The term's label has the same colour as the node,
// which shows the viewer what that colour means.
func roleAnnotations(n *viewmodel.Node) (all []annotation.Annotation) {
	if n.Role == trace.Leader && n.Frame.ValuesOnly() {
		return []annotation.Annotation{strong("leader")}
	}
	if n.Role == trace.Leader {
		return []annotation.Annotation{{Bubble: eventtext.Belief(n)}}
	}
	if n.TermKnown && !n.IsBallot {
		all = append(all, annotation.Annotation{Words: []paint.Word{paint.TermTag(n.Term)}})
	}
	switch leader, follows := n.BelievedLeader(); {
	case n.Role == trace.Candidate || n.Role == trace.PreCandidate:
		all = append(all, strong(n.Role.String()))
	case n.Raft == nil || !n.Raft.Role.Known():
	case follows && leader != n.ID:
		all = append(all, muted("follows "+eventtext.Name(n.Frame.Trace(), leader)))
	default:
		all = append(all, muted(n.Role.String()))
	}
	return all
}

// leaseAnnotation returns a bar that shows how much of a leader's lease is left. The bar also shrinks while the leader
// is paused.
func leaseAnnotation(n *viewmodel.Node) []annotation.Annotation {
	lease, ok := n.Frame.State.Lease(n.ID, n.Frame.Group, n.Frame.Now())
	drawnLarge := n.Frame.Focus.Diagram == query.ClocksDiagram
	if !ok || !n.Leads() || lease.Term != uint64(n.Term) || drawnLarge {
		return nil
	}
	if lease.Left <= 0 {
		return []annotation.Annotation{strong("Lease over")}
	}
	r := strong("Lease") // Show a bar instead of a number, which would change too fast to read.
	r.Meter, r.Done = true, float32(lease.Left)/float32(lease.Length)
	return []annotation.Annotation{r}
}

func clockAnnotation(n *viewmodel.Node) []annotation.Annotation {
	return withGlyph(paint.ClockGlyph, machinetext.Of(n).ClockWordings())
}

func diskAnnotation(n *viewmodel.Node) []annotation.Annotation {
	all := withGlyph(paint.DiskGlyph, machinetext.Of(n).DiskWordings())
	if n.Disk.Syncing {
		all[0].Meter, all[0].Done = true, n.Disk.Progress(n.Frame.Now())
	}
	return all
}

// withGlyph returns an annotation that has a glyph before its text. Wordings has the text and its shorter alternatives.
// If wordings is nil, so is the result.
func withGlyph(sign paint.Glyph, wordings []string) []annotation.Annotation {
	if wordings == nil {
		return nil
	}
	words := []paint.Word{{Glyph: sign, Gap: paint.TagGap}, paint.Say(draw.SansSemi, draw.Text, wordings[0])}
	return []annotation.Annotation{{Words: words, Shorter: wordings[1:]}}
}

// tallyAnnotation counts the votes that a candidate has, or the acknowledgements of the entry that a leader is waiting
// to commit.
func tallyAnnotation(n *viewmodel.Node) []annotation.Annotation {
	f := n.Frame
	if n.Raft == nil || n.Role < trace.PreCandidate || len(f.Trace().Annotations()) == 0 {
		return nil
	}
	if n.Role == trace.Leader && f.Focus.Diagram != query.ElectionDiagram {
		t, ok := f.State.Acknowledgements(n.ID, f.Group)
		if !ok || f.Focus.Diagram != query.LogDiagram || !entryWaits(f.State.Log(n.ID, f.Group), t) {
			return nil
		}
		return []annotation.Annotation{strong(fmt.Sprintf("%d of %d confirm entry %d", len(t.Have), t.Voters, t.Index))}
	}
	t, ok := f.State.Votes(n.ID, f.Group)
	if !ok {
		return nil
	}
	what := "votes"
	if t.Kind == query.PreVotes {
		what = "pre-votes"
	}
	return []annotation.Annotation{strong(fmt.Sprintf("%d of %d %s", len(t.Have), t.Voters, what))}
}

// entryWaits reports whether a leader still cannot commit the log entry whose acknowledgements t counts. That is so
// while the entry lacks a majority. An entry from an earlier term must wait even if it has one.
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
