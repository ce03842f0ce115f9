package incidents

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file describes how an incident affected Kudu's masters, and the requests to create, alter or drop tables.

// inWholeStop reports whether a fault is part of a stop and restart of the whole cluster.
func inWholeStop(f *cause.Fault) bool {
	processEnded := f.Kind == claim.Crashed || f.Kind == claim.Terminated
	if f.Whole == nil || f.Wipe != nil || f.Span().Open || !processEnded {
		return false
	}
	return f.Span().From.Bound == claim.Lower || f.Whole.From.Sub(f.From()) < threshold.StartupTime
}

func stoppedTogether(a, b *cause.Fault) bool {
	return a.Whole == b.Whole && inWholeStop(a) && inWholeStop(b)
}

// failedWhenEmpty reports whether a fault is the exit of a process that had just started with an empty disk.
func failedWhenEmpty(wiped, f *cause.Fault) bool {
	ended := isExit(f) || f.Kind == claim.LostContact
	return wiped.Wipe != nil && ended && f.Shares(wiped.Nodes) && f.From().Sub(wiped.Wipe.At) < threshold.StartupTime
}

// causeClaims returns the claims for an incident's faults. It merges the faults of a whole-cluster stop into one claim,
// and so the starts that failed with the same error.
func (c *cluster) causeClaims(n *Incident, faults []*cause.Fault) claim.Claims {
	first := slices.IndexFunc(faults, inWholeStop)
	otherFault := func(f *cause.Fault) bool {
		return f.Kind != claim.FailedToStart || len(f.Spans) > 1 || text.Likeness(f.Reason) != text.Likeness(n.Cause.Reason)
	}
	if len(faults) > 1 && !slices.ContainsFunc(faults, otherFault) {
		return claim.Claims{n.Cause.Of(n.Suffered()...).Over(faults[len(faults)-1].Span())}
	}
	if first < 0 {
		return cause.Claims(faults, c.ofKudu(n))
	}
	var others []*cause.Fault
	var lastStart claim.Moment
	whole := faults[first].Whole
	says, span := claim.New(claim.AllStopped).Known(claim.Inferred), faults[first].Each()[0].Span()
	for _, f := range faults {
		if !stoppedTogether(faults[first], f) {
			others = append(others, f)
			continue
		}
		says = says.Of(slices.Concat(says.Nodes, f.Nodes)...).By(f.Lines...)
		span.To = claim.At(max(span.To.At, f.To()))
		if f.To() == span.To.At {
			lastStart = f.Span().To
		}
		for _, part := range f.Each() {
			span.From = betterBeginning(span.From, part.Span().From)
		}
	}
	if len(says.Nodes) < 2 {
		return cause.Claims(faults, c.ofKudu(n))
	}
	// If a node's log begins after its start, the start may have been earlier than the first line.
	if lastStart.At == span.To.At && lastStart.Bound == claim.Upper {
		span.To = lastStart
	}
	hasServers := slices.ContainsFunc(says.Nodes, func(n roster.NodeIndex) bool {
		return c.Nodes[n].Kind == trace.TabletServer
	})
	says = says.Over(span).
		With("whole", claim.Flag(hasServers && len(says.Nodes) == len(c.Evidence.Members(says.Nodes[0])))).
		With("firstStart", claim.If(span.To.At.Sub(whole.To) >= threshold.TooLate, claim.At(whole.To)))
	return slices.Concat(cause.Claims(others[:first], true), claim.Claims{says}, cause.Claims(others[first:], true))
}

// betterBeginning chooses between two estimates of when a stop began. An observed time is better than a mere lower
// bound. Between two estimates of equal quality, the earlier one wins.
func betterBeginning(a, b claim.Moment) claim.Moment {
	aKnown, bKnown := a.Bound != claim.Lower, b.Bound != claim.Lower
	earlierAndAsGood := aKnown == bKnown && b.At < a.At
	betterKnown := bKnown && !aKnown
	if earlierAndAsGood || betterKnown {
		return b
	}
	return a
}

// withoutServers says that the last master elected during an incident knew of no tablet server. It returns the zero
// claim if that was not the case.
func (c *cluster) withoutServers(n *Incident) claim.Claim {
	if len(n.Changes) == 0 {
		return claim.Claim{}
	}
	change := n.Changes[len(n.Changes)-1]
	leader := change.Nodes[1]
	during, ok := c.Evidence.WithoutServers(leader, change.To())
	if !ok || c.Nodes[leader].Kind != trace.Master {
		return claim.Claim{}
	}
	return claim.New(claim.LedWithoutServers).Of(leader).Over(during).By(change.Lines...).
		Shown(change.To() + heartbeatRound)
}

// heartbeatRound is how long a newly elected master needs to hear from all tablet servers that are configured to contact
// it.
const heartbeatRound = 2 * threshold.TooLate

var (
	verbs = map[timeline.Verb]claim.Quote{
		timeline.Create: "create", timeline.Alter: "alter", timeline.Rename: "rename", timeline.Delete: "drop",
	}
	slowCalls = evidence.Where(func(f *timeline.Fact) bool {
		return f.Kind == text.Slow && timeline.VerbOfSlowCall(f.Statement) != "" && f.Statement.Length >= threshold.TooLate
	})
	newTablets     = ofReason(text.ReasonTabletRuns)
	deletedTablets = ofReason(text.ReasonTabletDeleted)
	tableNames     = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.NamesTable() })
)

// blockedTableChange describes the table change that waited longest while the leading master had no majority. The
// master logs the slow call when it returns:
//
//	Call kudu.master.MasterService.CreateTable from 127.0.0.1:51104 (request call id 1) took 14046ms.
func (c *cluster) blockedTableChange(n *Incident) claim.Claim {
	for _, gap := range n.Gaps {
		if gap.Kind != claim.NoMajority {
			continue
		}
		calls := c.Evidence.Stated(gap.Leader, slowCalls).Within(gap.From(), gap.To()+threshold.RejoinTime)
		if len(calls) == 0 || calls.Longest().Began() > gap.To() {
			continue
		}
		call := calls.Longest()
		says := claim.New(claim.ChangeWaited).Of(call.Node).During(call.Began(), call.At).By(call.Ref).Shown(call.At).
			With("verb", verbs[timeline.VerbOfSlowCall(call.Statement)])
		asked := c.Evidence.Stated(call.Node, catalogWork).Within(call.Began()-threshold.WakeWindow, call.At).
			Find(func(f *timeline.Fact) bool { return f.Thread() == call.Thread() })
		if asked != nil {
			says = says.With("table", claim.Quote(timeline.TableChangeOf(asked).Table))
		}
		return says
	}
	return claim.Claim{}
}

// changesAcross says whether requests to create, alter, rename or drop a table were completed despite a master failover.
// It describes at most one request of each of those four kinds.
func (c *cluster) changesAcross(leader roster.NodeIndex, from, elected corrected.Time) (all claim.Claims) {
	const soon = 5_000_000 // A client that was waiting for a leader finds the new one within this many microseconds.
	described := map[timeline.Verb]bool{}
	requests := c.Evidence.InCluster(leader, catalogWork).Within(from-rebuiltWithin, elected+soon)
	for _, asked := range requests[max(0, len(requests)-threshold.MaxRefs):] {
		change := timeline.TableChangeOf(asked)
		if verbs[change.Verb] == "" || change.Table == "" || described[change.Verb] {
			continue
		}
		says := claim.New(claim.ChangeCompleted).
			With("verb", verbs[change.Verb]).
			With("table", claim.Quote(change.Table))
		switch done, knowable := c.completion(asked, change); {
		case done != nil && done.At >= elected && done.Node == leader:
			askedNewLeader := asked.At >= elected && asked.Node == leader
			says = says.Of(leader).During(done.At, done.At).By(done.Ref, asked.Ref).
				With("pending", claim.Flag(asked.At < elected)).
				With("asked", claim.If(askedNewLeader, claim.Exactly(asked.At.Sub(elected)))).
				With("delay", claim.Exactly(done.At.Sub(elected)))
		case done == nil && knowable && asked.At >= from-soon:
			says = says.As(claim.ChangeNotCompleted).Of(asked.Node).During(asked.At, asked.At).By(asked.Ref)
		default:
			continue
		}
		all, described[change.Verb] = append(all, says), true
	}
	return all
}

// completion returns the log line which shows that a table change was completed, or nil. Masters log the completion only
// of an alter or a rename:
//
//	events [id=2e1c…] alter complete (version 1)
//
// A new table counts as complete when all its tablets run. A table counts as dropped when one of its tablets is deleted.
// The second result is false if we cannot tell, because no line says which tablets belong to the table.
func (c *cluster) completion(asked *timeline.Fact, change timeline.TableChange) (done *timeline.Fact, knowable bool) {
	later := func(only *evidence.Filter) evidence.Series {
		return c.Evidence.InCluster(asked.Node, only).Within(asked.At, asked.At+5*rebuiltWithin)
	}
	if change.Verb == timeline.Alter || change.Verb == timeline.Rename {
		return later(catalogWork).Find(func(f *timeline.Fact) bool {
			other := timeline.TableChangeOf(f)
			return other.Verb == timeline.Altered && other.Table == change.NewName
		}), true
	}
	tablets, id := map[string]bool{}, uint64(0)
	for _, f := range later(tableNames) {
		st := f.Statement
		sameTableID := id == 0 || id == st.Index
		if st.Text == change.Table && st.Group != trace.SysCatalog && sameTableID {
			tablets[st.Group], id = true, st.Index
		}
	}
	if len(tablets) == 0 {
		return nil, len(later(newTablets))+len(later(deletedTablets)) == 0
	}
	if change.Verb == timeline.Delete {
		return later(deletedTablets).Find(func(f *timeline.Fact) bool {
			return tablets[timeline.DeletedTablet(f.Statement)]
		}), true
	}
	for _, f := range later(newTablets) {
		delete(tablets, f.Statement.Group)
		if len(tablets) == 0 {
			return f, true
		}
	}
	return nil, true
}

func (c *cluster) ofKudu(n *Incident) bool {
	return len(n.Cause.Nodes) > 0 && c.Nodes[n.Cause.Nodes[0]].OfKudu()
}
