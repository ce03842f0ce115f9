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

// What an incident did to Kudu's masters, and to the changes of tables that they were asked for.

// inWholeStop reports whether a fault is one of those with which all nodes stopped, and started again.
func inWholeStop(f *cause.Fault) bool {
	if f.Whole == nil || f.Wipe != nil || f.Span().Open || f.Kind != claim.Crashed && f.Kind != claim.Terminated {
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

// causeClaims says what went wrong. A stop of all nodes is one claim.
func (c *cluster) causeClaims(n *Incident) claim.Claims {
	first := slices.IndexFunc(n.Faults, inWholeStop)
	if first < 0 {
		return cause.Claims(n.Faults, c.ofKudu(n))
	}
	var others []*cause.Fault
	whole := n.Faults[first].Whole
	says, span := claim.New(claim.AllStopped).Known(claim.Inferred), n.Faults[first].Each()[0].Span()
	for _, f := range n.Faults {
		if !stoppedTogether(n.Faults[first], f) {
			others = append(others, f)
			continue
		}
		says = says.Of(slices.Concat(says.Nodes, f.Nodes)...).By(f.Lines...)
		span.To = claim.At(max(span.To.At, f.To()))
		for _, part := range f.Each() {
			span.From = betterBeginning(span.From, part.Span().From)
		}
	}
	if len(says.Nodes) < 2 {
		return cause.Claims(n.Faults, c.ofKudu(n))
	}
	hasServers := slices.ContainsFunc(says.Nodes, func(n roster.NodeIndex) bool { return c.Nodes[n].Kind == trace.TabletServer })
	says = says.Over(span).
		With("whole", claim.Flag(hasServers && len(says.Nodes) == len(c.Evidence.Members(says.Nodes[0])))).
		With("firstStart", claim.If(span.To.At.Sub(whole.To) >= threshold.TooLate, claim.At(whole.To)))
	return slices.Concat(cause.Claims(others[:first], true), claim.Claims{says}, cause.Claims(others[first:], true))
}

// betterBeginning returns the first moment at which a node was missed, or else the first at which one may have stopped.
func betterBeginning(a, b claim.Moment) claim.Moment {
	aKnown, bKnown := a.Bound != claim.Lower, b.Bound != claim.Lower
	if aKnown == bKnown && b.At < a.At || bKnown && !aKnown {
		return b
	}
	return a
}

// withoutServers says that an incident's last leader knew no tablet server. It has no kind if it knew one.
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
	return claim.New(claim.LedWithoutServers).Of(leader).Over(during).By(change.Lines...).Shown(change.To() + together)
}

// together is how long after an election the servers that know of a master have all called it.
const together = 2 * threshold.TooLate

var (
	verbs     = map[timeline.Verb]claim.Quote{timeline.Create: "create", timeline.Alter: "alter", timeline.Rename: "rename", timeline.Delete: "drop"}
	slowCalls = evidence.Where(func(f *timeline.Fact) bool {
		return f.Kind == text.Slow && timeline.VerbOfSlowCall(f.Statement) != "" && f.Statement.Length >= threshold.TooLate
	})
	newTablets     = ofReason(text.ReasonTabletRuns)
	deletedTablets = ofReason(text.ReasonTabletDeleted)
	tableNames     = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.NamesTable() })
)

// waited tells of the change of a table that waited longest for a leader without a majority.
func (c *cluster) waited(n *Incident) claim.Claim {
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

// changesAcross says what became of the first few changes of tables that were asked for around a failover.
func (c *cluster) changesAcross(leader roster.NodeIndex, from, elected corrected.Time) (all claim.Claims) {
	const soon = 5_000_000 // a client that waited for a leader has found it by then
	told := map[timeline.Verb]bool{}
	requests := c.Evidence.InCluster(leader, catalogWork).Within(from-rebuiltWithin, elected+soon)
	for _, asked := range requests[max(0, len(requests)-threshold.MaxRefs):] {
		change := timeline.TableChangeOf(asked)
		if verbs[change.Verb] == "" || change.Table == "" || told[change.Verb] {
			continue
		}
		says := claim.New(claim.ChangeCompleted).With("verb", verbs[change.Verb]).With("table", claim.Quote(change.Table))
		switch done, knowable := c.completion(asked, change); {
		case done != nil && done.At >= elected && done.Node == leader:
			says = says.Of(leader).During(done.At, done.At).By(done.Ref, asked.Ref).
				With("pending", claim.Flag(asked.At < elected)).
				With("asked", claim.If(asked.At >= elected && asked.Node == leader, claim.Exactly(asked.At.Sub(elected)))).
				With("delay", claim.Exactly(done.At.Sub(elected)))
		case done == nil && knowable && asked.At >= from-soon:
			says = says.As(claim.ChangeNotCompleted).Of(asked.Node).During(asked.At, asked.At).By(asked.Ref)
		default:
			continue
		}
		all, told[change.Verb] = append(all, says), true
	}
	return all
}

// completion returns the line which shows that a change was done, nil if there is none. Masters log that only of an
// alter. A create is done when all its tablets run, and a drop when its tablets are deleted. That is not knowable if no
// line says which tablets those are.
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
		if st := f.Statement; st.Text == change.Table && st.Group != trace.SysCatalog && (id == 0 || id == st.Index) {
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
