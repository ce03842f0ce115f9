package recorded

import (
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/report"
)

// Observed holds the effects of an incident, such as elections and failed requests, either in the recording or in a
// simulated run. In a run they arise by themselves: the scene's script causes only the faults and the requests.
type Observed struct {
	Elections     int  // the number of elections won, including re-elections of the old leader
	LeaderChanged bool // A different member became leader.
	SteppedDown   bool // A leader stepped down, whether or not a successor was elected in the observed time.
	ElectionDue   bool // The last leader crashed or stepped down, and no successor was elected in the observed time.
	// Leaderless is the time in which the most recently elected member was paused or down, or had stepped down. It also
	// includes time in which a majority of Kudu's masters was absent, because their leader does not step down then.
	Leaderless     trace.Time
	EndsLeaderless bool
	Tablets        []TabletHarm // set only if the scene includes the recorded tablets
	// Heard counts the vote requests that got through during a network cut, to a member that the cut's command does not
	// name. This figure distinguishes one bad link from an isolated node.
	Heard        int
	Failed       []int // the number of requests without a definite answer, for each client of the scene
	WrongAnswers bool
	// Slow counts the requests of assumed clients that failed or took longer than slowRequest. Real clients may have
	// given up on such requests.
	Slow int
	// EndsShort counts the tablets that lack a replica when a run ends. It is always 0 for a recording.
	EndsShort int
}

const slowRequest = 1_000_000

// Recording holds what was observed of the real cluster, and says which comparisons the logs allow.
type Recording struct {
	Observed
	From, To trace.Time // the observed interval, in the scene's time
	// Leader is set if the first leader is known. Votes is set if every member's log is present. History is set if the
	// clients' answers were recorded. Uncut is set if the scene shortens none of the recording's waits.
	Leader, Votes, History, Uncut bool
	Losses                        []report.Loss // the outages as the report states them
	// Lasted is the report's wording of Leaderless, if that is a single outage of the incident.
	Lasted   string
	Repaired bool // The recording ends where an operator forced a repair.
}

// Failures counts the failed requests of all clients.
func (o Observed) Failures() (n int) {
	for _, failed := range o.Failed {
		n += failed
	}
	return n
}

// NeededElections counts the elections that were won, plus one if the last leader is gone and has no successor yet.
// Without that extra one, a change that only makes an inevitable election happen sooner would seem to cause it.
func (o Observed) NeededElections() int {
	if o.ElectionDue {
		return o.Elections + 1
	}
	return o.Elections
}

// observe measures the elections and the time without a leader within a span of the trace.
func (r *reader) observe(w span, faults []fault) (o Observed) {
	first := r.leaderAt(w.from)
	o.Leaderless, o.EndsLeaderless = r.leaderless(w, faults)
	for i, g := range r.leaderships {
		isElection := i > 0 || g.elected
		if g.from > w.from && g.from <= w.to && isElection {
			o.Elections, o.LeaderChanged = o.Elections+1, o.LeaderChanged || g.node != first
		}
		if g.until > w.from && g.until <= w.to {
			o.SteppedDown = true
		}
		if g.from <= w.to {
			o.ElectionDue = g.until <= w.to || slices.ContainsFunc(faults, func(f fault) bool {
				return f.verb == "crash" && f.touches(g.node) && g.from <= f.from && f.from <= w.to
			})
		}
	}
	o.Heard = r.campaignsHeard(w, faults)
	return o
}

// leaderless sums the times without a working leader, and reports whether there is none at the end.
func (r *reader) leaderless(w span, faults []fault) (sum trace.Time, atEnd bool) {
	changes := []trace.Time{w.from, w.to}
	for _, g := range r.leaderships {
		changes = append(changes, g.from, g.until)
	}
	for _, f := range faults {
		changes = append(changes, f.from, f.until)
	}
	for _, op := range r.ops {
		if addsMaster(op) {
			changes = append(changes, op.Return)
		}
	}
	changes = slices.DeleteFunc(changes, func(at trace.Time) bool { return at < w.from || at > w.to })
	changes = slices.Compact(sorting.Sorted(slices.Values(changes)))
	for i, at := range changes[:len(changes)-1] {
		atEnd = !r.hasWorkingLeader(at, faults)
		if atEnd {
			sum += changes[i+1] - at
		}
	}
	return sum, atEnd
}

func (r *reader) hasWorkingLeader(at trace.Time, faults []fault) bool {
	i := sort.Search(len(r.leaderships), func(i int) bool { return r.leaderships[i].from > at }) - 1
	if i < 0 && len(r.leaderships) > 0 && !r.leaderships[0].elected {
		i = 0
	}
	if i < 0 || r.leaderships[i].until <= at {
		return false
	}
	leader, absent := r.leaderships[i], map[trace.NodeID]bool{}
	for _, f := range faults {
		if f.from > at || len(f.nodes) != 1 || !f.touches(r.members...) {
			continue
		}
		// A crashed leader no longer leads, even after it has restarted.
		if f.verb == "crash" && f.touches(leader.node) && f.until > leader.from {
			return false
		}
		isStopped := (f.verb == "crash" || f.verb == "pause") && at < f.until
		if isStopped || f.verb == "wipe" && !r.addedAgain(f, at) {
			absent[f.nodes[0]] = true
		}
	}
	return !absent[leader.node] && (r.KeyValue || 2*len(absent) < len(r.members))
}

func addsMaster(op trace.Operation) bool {
	return op.Verb == "add-master" && op.Result == vocab.ResultOK
}

// addedAgain reports whether a wiped master has been added as a member again by the given time.
func (r *reader) addedAgain(wipe fault, at trace.Time) bool {
	return slices.ContainsFunc(r.ops, func(op trace.Operation) bool {
		return addsMaster(op) && op.Target == r.trace.Node(wipe.nodes[0]).ID && wipe.at < op.Return && op.Return <= at
	})
}

// campaignsHeard counts the vote requests that got through during a network cut, to members that the cut's command does
// not name. For each candidate it counts only the member that received the most. Logs show such a request by its
// answer. A simulated run shows it by its receipt, because raft does not answer a request that it ignores. The last
// election timeout of a cut is left out, because TCP then delivers requests that had been waiting.
func (r *reader) campaignsHeard(w span, faults []fault) (sum int) {
	bystander := func(e *trace.Event) bool {
		return slices.ContainsFunc(faults, func(f fault) bool {
			isCut := f.verb == "partition" || f.verb == "split"
			isDuringFault := f.from < e.At && e.At < f.until-r.ElectionTimeout()
			return isCut && isDuringFault && !f.touches(e.Node)
		})
	}
	t, heard, most := r.trace, map[[2]trace.NodeID]int{}, map[trace.NodeID]int{}
	for i := t.At(w.from) + 1; i <= t.At(w.to); i++ {
		e := &t.Events[i]
		read := e.Prov != trace.Simulated && (e.Kind == trace.Vote || e.Kind == trace.VoteDenied) && e.Group == r.group
		if e.Prov == trace.Simulated && e.Kind == trace.Receive && e.Cause != trace.NoEvent {
			send := &t.Events[e.Cause]
			read = send.Kind == trace.Request &&
				slices.Contains([]vocab.MessageKind{vocab.Vote, vocab.PreVote}, vocab.KindOf(t, send))
		}
		if pair := [2]trace.NodeID{e.Peer, e.Node}; read && e.Peer != e.Node && bystander(e) {
			heard[pair]++
			if heard[pair] > most[e.Peer] {
				most[e.Peer], sum = heard[pair], sum+1
			}
		}
	}
	return sum
}

// failed reports whether an operation got no definite answer.
func failed(o trace.Operation) bool {
	return o.Open() || o.Result == vocab.ResultTimedOut || o.Result == vocab.ResultUnavailable ||
		o.Result == vocab.ResultDropped
}

// readRecording observes the real cluster from the first fault until it has settled, the next fault begins, or the logs
// end.
func (r *reader) readRecording(all []fault) {
	w := span{r.window.from, min(r.end, r.settled(all))}
	r.Recording = Recording{
		Observed: r.observe(w, all),
		From:     w.from,
		To:       w.to,
		Leader:   r.leaderAt(w.from) != 0,
		Votes:    !r.partial,
		Uncut:    true,
		Losses:   r.Recording.Losses,
		Repaired: r.Recording.Repaired,
	}
	if r.HasTablets() {
		r.Recording.Tablets = r.recordedHarm(w)
	}
	r.recorded = w
	r.Recording.Failed = make([]int, len(r.Clients))
	for _, o := range r.ops {
		// A request that was already under way when the fault began is affected too.
		if o.Call > w.to || o.Call < w.from-r.ElectionTimeout() {
			continue
		}
		r.Recording.History = !r.assumedClients
		r.Recording.WrongAnswers = r.Recording.WrongAnswers || r.gotWrongAnswer(o)
		if i := slices.IndexFunc(r.Workloads, func(l Workload) bool { return l.At == r.names[o.Server] }); i >= 0 && failed(o) {
			r.Recording.Failed[i]++
		}
	}
	for i, l := range r.Workloads {
		r.Recording.Failed[i] = (r.Recording.Failed[i] + l.Stands - 1) / l.Stands
	}
}

// ObserveRun measures a run of the scene over the same interval as the recording. If toItsEnd is set, it measures until
// the run ends.
func (in *Incident) ObserveRun(cluster *engine.Cluster, toItsEnd bool) (Observed, Victims) {
	t := cluster.Record().Trace()
	r := &reader{Incident: in, trace: t, group: cluster.Group(), members: ofKind(t, trace.Master), ops: trace.Operations(t)}
	if in.KeyValue {
		r.members = ofKind(t, trace.Member)
	}
	r.readLeaderships()
	// The span starts just before From, because the first fault is commanded at From and a handover may follow in the
	// same instant.
	w := span{in.Recording.From - 1, in.Recording.To}
	if toItsEnd {
		w.to = t.End()
	}
	faults := paired(r.recordedFaults())
	o, ops := r.observe(w, faults), r.ops
	if in.HasTablets() {
		o.Tablets, o.EndsShort = in.simulatedHarm(t, w)
	}
	// Keep only the tablets' figures, because any harm to the masters belongs to another incident.
	if in.HasTablets() && !in.TouchesMembers() {
		o = Observed{Tablets: o.Tablets, EndsShort: o.EndsShort}
	}
	o.Failed = make([]int, len(in.Clients))
	for _, op := range ops {
		i := slices.IndexFunc(in.Clients, func(c Node) bool { return c.Name == t.Node(op.Client).ID })
		if failed(op) && op.Call <= w.to {
			o.Failed[i]++
		}
		if !in.Recording.History && op.Call <= w.to && (failed(op) || op.Return-op.Call > slowRequest) {
			o.Slow++
		}
	}
	// Skip the costly check of the answers for workloads that make many requests and cannot get a wrong answer.
	onlyConfirmedReads := in.KeyValue && in.Read == ReadIndex
	onlyRows := in.HasTablets() && !in.Recording.History
	if !onlyConfirmedReads && !onlyRows {
		o.WrongAnswers = check.OutcomeOfOperations(ops) == check.Anomaly
	}
	return o, r.victims(faults)
}
