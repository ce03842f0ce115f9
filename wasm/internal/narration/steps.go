package narration

import (
	"slices"
	"sort"

	"tabletop/engine/kudu"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/inspect"
)

// Change is a place at which Step stops.
type Change struct {
	inspect.Change
	// InNews says that the news tells it. Any other change is a small step, such as a vote, and has its own Sentence.
	InNews bool
}

// Highlight is an entry in the list of what has happened.
type Highlight struct {
	Event   trace.EventID
	End     trace.EventID // the last event of its step, when the messages that it caused are on the wire
	Caption string
}

// Highlights returns all that there are so far, in order.
func (n *Narrator) Highlights() []Highlight { return n.highlights }

// ChangesUpTo returns the changes that end at or before an event.
func (n *Narrator) ChangesUpTo(by trace.EventID) []Change {
	return n.changes[:sort.Search(len(n.changes), func(i int) bool { return n.changes[i].End > by })]
}

// NextChange returns the first change that ends behind an event.
func (n *Narrator) NextChange(behind trace.EventID) (Change, bool) {
	i := len(n.ChangesUpTo(behind))
	if i == len(n.changes) {
		return Change{}, false
	}
	return n.changes[i], true
}

// isQuiet reports whether so little goes on that a viewer can follow every message: there is one raft group at most,
// and no workload.
func (n *Narrator) isQuiet() bool {
	return len(n.cluster.servers) == 0 && !n.clients.hasWorkload(n.step.at)
}

// markStep notes what the step that was just read means for Step, for the list of highlights and for slow motion.
func (n *Narrator) markStep() {
	change := inspect.Change{End: n.step.last}
	highlight, heaviest, highest := n.step.first, 0, 0
	quiet := n.isQuiet()
	for id := n.step.first; id <= n.step.last; id++ {
		kind := n.trace.Events[id].Kind
		if kind == trace.Arrive || kind == trace.Receive || kind == trace.Heartbeat {
			continue
		}
		if kind == trace.Invoke && n.trace.Events[id].Tablet() != 0 {
			n.listsNews = true
		}
		followed := quiet || n.servesUser(id)
		if kind.IsSend() {
			n.markPace(id, followed)
		}
		if weight := n.weight(id, followed); weight > heaviest {
			change.Event, heaviest = id, weight
		}
		if rank := n.rank(id); rank > highest && n.step.action == nil {
			highlight, highest = id, rank
		}
	}
	if heaviest > 0 {
		n.changes = append(n.changes, Change{Change: change})
	}
	solves := n.run.Solved != nil && n.step.first <= n.run.Solved.Event && n.run.Solved.Event <= n.step.last
	if highest > 0 || n.step.action != nil || solves {
		n.highlights = append(n.highlights, Highlight{Event: highlight, End: n.step.last, Caption: inspect.Caption(n.trace, highlight)})
	}
}

// markNews makes a change and a highlight of the most urgent fact that has just begun. In a quiet cluster the small steps
// include that place already.
func (n *Narrator) markNews() {
	var begun []*fact
	for _, it := range n.news.items {
		if it.isNew && n.isWorthStopping(it) {
			begun = append(begun, it.fact)
		}
		it.isNew = false
	}
	if len(begun) == 0 || n.isQuiet() {
		return
	}
	first, b := begun[0], n.bulletinAt(n.step.last)
	w := wording{trace: n.trace, namesTables: b.hasManyTables}
	end, event := n.step.last, max(first.event, n.step.first)
	isTold := func(f *fact) bool { return w.tells(b, f) }
	if !n.options.OutcomesOnly && slices.ContainsFunc(begun, isTold) {
		change := Change{Change: inspect.Change{Event: event, End: end}, InNews: true}
		n.changes = append(n.ChangesUpTo(end-1), change)
	}
	isListed := len(n.highlights) > 0 && n.highlights[len(n.highlights)-1].End >= end
	if n.listsNews && !isListed {
		n.highlights = append(n.highlights, Highlight{Event: event, End: end, Caption: w.sentence(storyOf(first, begun))})
	}
}

// isWorthStopping is false for what only accompanies another fact, and for what keeps coming back while nothing changes.
func (n *Narrator) isWorthStopping(it *item) bool {
	switch it.kind {
	case degraded:
		return false
	case outage, served, voteRefused, cannotWin, copyFailed, slowSync, taskWithoutLeader:
		if slices.Contains(n.news.marked, it.topic) {
			return false
		}
		n.news.marked = append(n.news.marked, it.topic)
	}
	return true
}

// smallSteps are the kinds of event that Step can stop at, the least telling first.
var smallSteps = []trace.Kind{
	trace.Commit, trace.Append, trace.Truncate, trace.Invoke, trace.VoteDenied, trace.Vote, trace.PreCampaign, trace.Campaign,
	trace.ElectionLost, trace.StepDown, trace.Elected, trace.Return, trace.Start, trace.Resume, trace.Pause, trace.Crash,
	trace.Wipe, trace.Command,
}

// weight says how well an event stands for a small step, and is 0 if Step does not stop for it.
func (n *Narrator) weight(id trace.EventID, followed bool) int {
	t, e := n.trace, &n.trace.Events[id]
	inTablet := e.Group != 0 && e.Group != n.cluster.main.name.id
	beginsRun := e.At == 0 && (e.Kind == trace.Start || e.Kind == trace.Crash)
	if n.options.OutcomesOnly {
		followed = n.isOutcome(id)
	}
	switch {
	case inTablet || beginsRun || !followed:
		return 0
	case e.Kind == trace.Ready && n.options.OutcomesOnly:
		return 1
	case e.Kind == trace.Append && vocab.TraitsOf(t).Disks && isFromLeader(t, id): // It is told once it is synced.
		return 0
	case inspect.Acknowledged(t, id) != trace.NoEvent:
		return 3
	case e.Kind.IsSend() && query.ProminenceOf(t, id, trace.NoEvent) == query.Shown:
		return 1
	case query.Noteworthy(t, id):
		if _, slow := query.SlowSync(t, id); slow { // It matters more than the entry that it is for.
			return 4
		}
		return 2
	case slices.Contains(smallSteps, e.Kind):
		return 2 + slices.Index(smallSteps, e.Kind)
	}
	return 0
}

func (n *Narrator) isOutcome(id trace.EventID) bool {
	switch n.trace.Events[id].Kind {
	case trace.Elected: // A master serves only when it is ready.
		return !vocab.TraitsOf(n.trace).Catalog
	case trace.Invoke, trace.Return:
		return !vocab.FromWorkload(n.trace, id)
	case trace.Ready, trace.Truncate, trace.StepDown, trace.Start, trace.Resume, trace.Pause, trace.Crash, trace.Wipe, trace.Command:
		return true
	}
	return false
}

// isFromLeader reports whether a member does something because of an append that it has read.
func isFromLeader(t *trace.Trace, id trace.EventID) bool {
	send := query.MessageOf(t, id)
	return send != trace.NoEvent && t.Events[send].Peer == t.Events[id].Node && vocab.KindOf(t, &t.Events[send]) == vocab.Append
}

// highlighted are the kinds of event that are listed whether or not they are news, the least telling first.
var highlighted = []trace.Kind{
	trace.VoteDenied, trace.Vote, trace.PreCampaign, trace.Campaign, trace.ElectionLost, trace.Ready, trace.StepDown,
	trace.Elected, trace.Return, trace.Crash,
}

// campaignsShown is how many campaigns of a busy cluster are listed after each command. A node without a majority
// campaigns for ever.
const campaignsShown = 3

// rank says how well an event stands for a highlight, and is 0 if it makes none.
func (n *Narrator) rank(id trace.EventID) int {
	t, e := n.trace, &n.trace.Events[id]
	switch {
	case e.Kind == trace.Crash && e.At == 0: // A spare node begins the run as crashed.
		return 0
	case e.Kind == trace.Return && n.isUnlistedResult(id):
		return 0
	case e.Kind == trace.Note && e.Node != 0:
		_, isSlowSync := query.SlowSync(t, id)
		isDecision := !vocab.TraitsOf(t).Raft && t.Node(e.Node).Kind != trace.Client && !vocab.SyncBegins.Begins(t.Text(e.Text))
		if isSlowSync || isDecision {
			return 1
		}
	case e.Group != 0 && e.Group != n.cluster.main.name.id:
		return 0
	}
	rank := slices.Index(highlighted, e.Kind)
	repeatsCampaign := rank < slices.Index(highlighted, trace.Ready) && n.cluster.main.campaigns > campaignsShown
	if repeatsCampaign && n.listsNews {
		return 0
	}
	return 1 + rank
}

// isUnlistedResult reports whether the result of a workload's request is left out of the run's numbered stops.
// A workload makes so many requests that they would hide everything else.
func (n *Narrator) isUnlistedResult(id trace.EventID) bool {
	t, e := n.trace, &n.trace.Events[id]
	if n.listsNews {
		return vocab.FromWorkload(t, id)
	}
	isOrdinary := e.Peer != 0 && t.Text(e.Text) != vocab.ResultNotFound
	return isOrdinary && t.Node(e.Node).ID == kudu.WorkloadClient
}
