package summary

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/report"
)

// describe writes an incident's headline and its chain of evidence.
func (c *cluster) describe(n *incident) {
	slices.Sort(n.findings)
	n.FailedOperations, n.Findings = len(n.failed), []int{}
	for _, i := range n.findings {
		n.Findings = append(n.Findings, c.places[i])
	}
	cause, unexplained := c.causeWords(n), ""
	n.Steps = append([]report.Step{{Kind: report.StepCause, At: n.From, Text: sentence(cause), Nodes: n.Cause.Nodes, Refs: n.Cause.Refs}}, n.Steps...)
	if len(n.Cause.Candidates) == 0 && n.Cause.Kind == report.CauseUnknown { // its gravest finding stands first
		for _, i := range n.findings {
			if f := c.Findings[i]; n.WrongAnswers == 0 && alarming(f) && (n.told < 0 || weight(f.Kind) < weight(c.Findings[n.told].Kind)) {
				n.told = i
			}
		}
		if unexplained, cause = cause, ""; n.told >= 0 {
			cause, n.Cause.Refs = clause(gist(c.Findings[n.told])), c.Findings[n.told].Refs
		}
	}
	effects := slices.Concat(c.leadership(n), c.suffering(n), []string{unexplained})
	n.Headline = strings.Join(slices.DeleteFunc(append([]string{cause}, effects...), func(s string) bool { return s == "" }), "; ")
	word := "At"
	if c.afterLastLine(n) && between(n.From, n.Cause.Spans[0].To) > threshold.TooLate {
		word = "After"
	}
	if at := c.when(word, n.From); at != "" {
		n.Headline = at[1:] + " " + n.Headline
	}
	n.Headline = sentence(n.Headline)
	n.Steps = slices.Concat(n.Steps, c.clusterSteps(n), c.clientSteps(n))
	for i := range n.Steps {
		s := &n.Steps[i]
		s.Nodes, s.Refs = append([]string{}, s.Nodes...), append([]report.Ref{}, s.Refs...)
	}
}

// afterLastLine reports whether an incident is dated only by the last line of a process, which may have run on in silence.
func (c *cluster) afterLastLine(n *incident) bool {
	return slices.ContainsFunc(n.Cause.Nodes, func(id string) bool {
		return n.Cause.Reason == "" && n.Cause.Kind != report.CausePause && c.lastLines[Moment{id, n.From}]
	})
}

// causeWords says what went wrong, as a clause.
func (c *cluster) causeWords(n *incident) string {
	k := n.Cause
	who, were, long := c.subject(n), plural(k.Nodes, " was", " were"), c.howLong(n)
	words := ""
	switch {
	case n.told >= 0 && k.Kind == report.CauseError:
		if words = clause(gist(c.Findings[n.told])); len(k.Spans) > 1 {
			words += " (" + tracegen.Times(len(k.Spans)) + ")"
		}
	case k.Injected:
		words = "the nemesis " + map[report.CauseKind]string{report.CausePause: "paused " + who, report.CauseCrash: "killed " + who,
			report.CausePartition: "split " + c.list(k.Nodes) + " from " + c.list(k.Others), report.CauseLink: "cut " + c.links(k.Links)}[k.Kind] + long
	case k.Kind == report.CausePause && k.Reason != "":
		words = who + were + " paused by garbage collection" + long
	case k.Kind == report.CausePause:
		words = who + were + " paused" + long
	case k.Kind == report.CauseShutdown:
		words = who + were + " shut down in order" + c.howLongDown(n)
	case k.Reason != "" && (k.Kind != report.CauseUnknown || len(k.Candidates) > 0): // else the reason is a symptom of a node that runs
		words = who + " stopped running" + c.howLongDown(n) + ": " + k.Reason
	case k.Kind == report.CauseCrash:
		words = who + " crashed or" + were + " killed" + c.howLongDown(n)
	case k.Kind == report.CausePartition && len(k.Nodes) == 1:
		words = who + " was cut off from the others" + long
	case k.Kind == report.CausePartition:
		if words = "the network was split" + long + ", " + c.list(k.Nodes) + " against " + c.list(k.Others); !k.Spans[len(k.Spans)-1].Open {
			words += strings.TrimSuffix(","+c.when("until", k.Spans[len(k.Spans)-1].To), ",")
		}
	case k.Kind == report.CauseLink:
		words = c.links(k.Links) + " failed" + long + " while other links worked"
	case k.Kind == report.CauseSlowDisk && k.Evidence == report.Stated:
		words = plural(k.Nodes, "the disk of ", "the disks of ") + who + " took " + trace.Duration(k.SyncUS) + " for a sync"
		if between(n.From, k.Spans[len(k.Spans)-1].To) > k.SyncUS {
			words = plural(k.Nodes, "the disk of ", "the disks of ") + who + were + " slow" + long + ", with syncs of " + trace.Duration(k.SyncUS)
		}
	case k.Kind == report.CauseSlowDisk:
		words = "the disk or the machine of " + who + " was slow" + long + ", with about " + trace.Duration(k.SyncUS) + " between heartbeats"
	case len(k.Candidates) == 0:
		return "the logs show no cause"
	case k.Candidates[0] == report.CauseCrash:
		return who + " stopped running" + c.howLongDown(n) + fits(k.Candidates)
	case k.Candidates[0] == report.CausePause:
		return who + were + " silent" + long + fits(k.Candidates)
	default:
		if len(k.Nodes) == 2 && k.Candidates[0] == report.CauseLink {
			return "messages between " + who + " were lost" + long + fits(k.Candidates)
		}
		return "messages to or from " + who + " were lost" + long + fits(k.Candidates)
	}
	if k.Evidence == report.Inferred {
		words += " (inferred)"
	}
	return words
}

func fits(kinds []report.CauseKind) string {
	var words []string
	for _, k := range kinds {
		words = append(words, "a "+cmp.Or(map[report.CauseKind]string{report.CauseLink: "bad link", report.CauseSlowDisk: "slow disk"}[k], string(k)))
	}
	return " (the cause is unknown: " + format.List(words, "or") + " would fit)"
}

// subject names the nodes of a cause, and says if one of them led.
func (c *cluster) subject(n *incident) string {
	var names []string
	leader := c.leaderAt(n.From)
	if len(n.changes) > 0 {
		leader = n.changes[0].old.Node
	}
	for _, id := range n.Cause.Nodes {
		if names = append(names, c.name(id)); id == leader {
			names[len(names)-1] = "the leader " + c.name(id)
		}
	}
	return format.List(names, "and")
}

func (c *cluster) links(all [][2]string) string {
	if len(all) == 1 {
		return "the link between " + c.list(all[0][:])
	}
	var words []string
	for _, l := range all {
		words = append(words, c.name(l[0])+"–"+c.name(l[1]))
	}
	return "the links " + format.List(words, "and")
}

// howLong writes " for about 7 s", or how often a fault came.
func (c *cluster) howLong(n *incident) string {
	k := n.Cause
	first, last := k.Spans[0], k.Spans[len(k.Spans)-1]
	length := between(first.From, last.To)
	if len(k.Spans) > 1 {
		return " " + tracegen.Times(len(k.Spans)) + " within " + trace.Duration(length)
	}
	for _, p := range c.Pauses[sort.Search(len(c.Pauses), func(i int) bool { return c.Pauses[i].From >= first.From }):] {
		if p.From > first.From {
			break
		} else if p.To != nil && slices.Contains(k.Nodes, p.Node) {
			return " for " + p.Length()
		}
	}
	if d, ok := c.downtimes[Moment{strings.Join(k.Nodes, " "), last.To}]; ok && d.From == first.From {
		return " for " + d.Length()
	}
	if length == 0 {
		return ""
	}
	if c.afterLastLine(n) && !last.Open {
		return " for at most " + trace.Duration(length)
	}
	return " for " + check.Roughly(length, 0, k.Evidence == report.Stated, last.Open)
}

func (c *cluster) howLongDown(n *incident) string {
	if spans := n.Cause.Spans; spans[len(spans)-1].Open {
		if slices.ContainsFunc(n.Cause.Nodes, c.unlogged) {
			return " and" + plural(n.Cause.Nodes, " is", " are") + " not known to have come back"
		}
		return " and did not come back"
	} else if long := c.howLong(n); long != "" {
		return " and" + plural(n.Cause.Nodes, " was", " were") + " down" + long
	}
	return ""
}

// leadership says what became of the leader.
func (c *cluster) leadership(n *incident) (words []string) {
	switch leader := c.leaderAt(n.From); {
	case n.told >= 0 && c.Findings[n.told].Kind == check.LeaderChurn: // that says it
	case len(n.changes) == 1:
		words = append(words, c.changeWords(n.changes[0]))
	case len(n.changes) > 1 && !slices.ContainsFunc(n.changes, func(k change) bool { return k.old.Node != k.next.Node }):
		words = append(words, c.name(n.changes[0].old.Node)+" lost its place as leader and was elected again "+tracegen.Times(len(n.changes)))
	case len(n.changes) > 1:
		words = append(words, "the leader changed "+tracegen.Times(len(n.changes)))
	case leader != "" && !c.leaderless(n.From, n.To) && len(n.gaps) == 0 && !n.passive && n.Cause.Kind != report.CauseUnknown && c.leaderAt(n.To) == leader &&
		(n.Cause.Kind == report.CauseLink || !slices.Contains(n.Cause.Nodes, leader)):
		words = append(words, c.name(leader)+" remained leader")
	}
	if len(n.gaps) > 0 {
		words = append(words, "there was "+c.gapWords(n.gaps, false))
	}
	return words
}

func (c *cluster) changeWords(k change) string {
	if k.old.Node == k.next.Node {
		return c.name(k.old.Node) + " lost its place as leader and was elected again" + c.elected(k)
	}
	return c.name(k.old.Node) + " lost its place as leader to " + c.name(k.next.Node) + c.elected(k)
}

// elected dates a change of leader. A node that has just come back learns of one that may be long past.
func (c *cluster) elected(k change) string {
	if i := sort.SearchStrings(c.returns, report.Stamp(int64(micros(k.next.From)+threshold.PromptRead))); !k.next.FromKnown && i > 0 && between(c.returns[i-1], k.next.From) < lead {
		return c.when("by", k.next.From)
	}
	return c.when("at", k.next.From)
}

// suffering says what clients suffered.
func (c *cluster) suffering(n *incident) (words []string) {
	if n.WrongAnswers > 0 {
		words = append(words, "clients got "+trace.Counted(n.WrongAnswers, "wrong answer"))
	}
	if len(n.failed) > 0 {
		where := ""
		if server := n.failed[0].Server; server != "" && !slices.ContainsFunc(n.failed, func(o report.Operation) bool { return o.Server != server }) {
			where = " at " + c.name(server)
		}
		return append(words, trace.Counted(len(n.failed), "client operation")+where+" "+howFailed(n.failed))
	}
	if len(words) == 0 && len(c.Operations) > 0 && c.Operations[0].Call <= n.To && n.From <= c.Operations[len(c.Operations)-1].Call {
		return []string{"no client operation failed"}
	}
	return words
}

func howFailed(all []report.Operation) string {
	if slices.ContainsFunc(all, func(o report.Operation) bool { return !o.GaveUp.TimedOut() }) {
		return "failed"
	}
	return "timed out"
}

// clusterSteps are the first changes of leader, and the first finding of each kind that does not repeat the cause.
func (c *cluster) clusterSteps(n *incident) (steps []report.Step) {
	const most = 3
	for _, k := range n.changes[:min(len(n.changes), most)] {
		steps = append(steps, report.Step{Kind: report.StepCluster, At: k.next.From, Text: sentence(c.changeWords(k)),
			Nodes: slices.Compact([]string{k.old.Node, k.next.Node}), Refs: c.Lines[Moment{k.next.Node, k.next.From}]})
	}
	seen := map[string]bool{}
	for _, i := range n.findings {
		if f := c.Findings[i]; matters(f) && !check.Contradicts(f.Kind) && !seen[f.Kind] && !repeats(n, f) && (i != n.told || n.Cause.Kind != report.CauseError) {
			seen[f.Kind] = true
			steps = append(steps, report.Step{Kind: report.StepCluster, At: f.From, Text: sentence(gist(f)), Nodes: f.Nodes, Refs: f.Refs})
		}
	}
	slices.SortStableFunc(steps, func(a, b report.Step) int { return cmp.Compare(a.At, b.At) })
	return steps
}

// repeats reports whether a finding says no more than the cause of its incident.
func repeats(n *incident, f report.Finding) bool {
	switch k := n.Cause; f.Kind {
	case check.PeerView:
		return k.Kind != report.CauseUnknown || len(k.Candidates) > 0
	case check.CutOff:
		return len(k.Others) > 0
	case check.SlowDisk:
		return k.Kind == report.CauseSlowDisk
	case check.DoubtfulPause:
		return len(k.Candidates) > 0
	case check.GCPause:
		return k.Reason == report.GarbageCollection
	case check.FatalError:
		return k.Kind == report.CauseCrash && k.Reason != ""
	}
	return false
}

func (c *cluster) clientSteps(n *incident) (steps []report.Step) {
	if i := slices.IndexFunc(n.findings, func(i int) bool { return check.Contradicts(c.Findings[i].Kind) }); i >= 0 {
		f := c.Findings[n.findings[i]]
		steps = append(steps, report.Step{Kind: report.StepClients, At: f.To, Text: sentence(brief(f.Text)), Nodes: f.Nodes, Refs: f.Refs})
	}
	if len(n.failed) == 0 {
		return steps
	}
	step, counts := report.Step{Kind: report.StepClients, At: n.failed[0].Call}, map[string]int{}
	for i, o := range n.failed {
		const shown = 5
		if step.Nodes, counts[o.Server] = c.union(step.Nodes, []string{o.Server}), counts[o.Server]+1; i < shown {
			step.Refs = append(step.Refs, c.Lines[Moment{o.Client, o.Call}]...)
		}
	}
	var where []string
	for _, id := range step.Nodes {
		where = append(where, fmt.Sprintf("%d at %s", counts[id], c.name(id)))
	}
	step.Text = strings.TrimSuffix(trace.Counted(len(n.failed), "client operation")+" "+howFailed(n.failed)+": "+format.List(where, "and"), ": ") + "."
	return append(steps, step)
}

func (c *cluster) name(id string) string { return cmp.Or(c.names[id], id) }

func (c *cluster) list(ids []string) string {
	var names []string
	for _, id := range ids {
		names = append(names, c.name(id))
	}
	slices.Sort(names)
	return format.List(names, "and")
}

func plural(nodes []string, one, several string) string {
	if len(nodes) > 1 {
		return several
	}
	return one
}

func clause(text string) string { return strings.TrimSuffix(text, ".") }

// sentence makes a sentence of a clause. A node's name at its beginning stays as it is.
func sentence(text string) string {
	if first, _, _ := strings.Cut(text, " "); slices.Contains([]string{"a", "the", "there", "term", "most", "clients", "messages"}, first) {
		text = strings.ToUpper(text[:1]) + text[1:]
	}
	return clause(text) + "."
}
