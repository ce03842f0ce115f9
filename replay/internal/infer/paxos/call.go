// Package paxos matches the Paxos requests that Cassandra's coordinators logged with the replicas' answers, so that the
// trace can show them as messages.
package paxos

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// BallotTime returns the timestamp in a ballot's UUID, by which ballots are ordered. It returns 0 if id is not a UUID.
func BallotTime(id string) uint64 {
	if len(id) != len("42b48cf2-e571-11f1-4a65-16fb18f2aabb") {
		return 0
	}
	t, _ := strconv.ParseUint(id[15:18]+id[9:13]+id[:8], 16, 64)
	return t
}

// route identifies the requests of one Paxos phase from one coordinator to one replica.
type route struct {
	from, to roster.NodeIndex
	phase    timeline.PaxosPhase
}

// matcher matches Paxos requests with their answers.
type matcher struct {
	all     []*timeline.PaxosCall
	waiting map[route][]*timeline.PaxosCall
	// unloggedCommits holds the commit requests whose send time must be inferred, because no line shows it.
	unloggedCommits []*timeline.PaxosCall
	// accepted holds each coordinator's accepted proposals, in the order in which the answers arrived.
	accepted map[roster.NodeIndex][]*timeline.PaxosCall
}

// Calls returns every Paxos request from a coordinator to a replica, with its answer. The facts must be sorted by time.
func Calls(facts []timeline.Fact) []*timeline.PaxosCall {
	a := &matcher{waiting: map[route][]*timeline.PaxosCall{}, accepted: map[roster.NodeIndex][]*timeline.PaxosCall{}}
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Peer == roster.None {
			continue
		}
		switch f.Kind {
		case text.Ballot, text.Unreachable:
			s, ok := timeline.PaxosStepOf(f.Statement)
			// Other RPCs fail too, so a failure counts only if it names a ballot.
			isPaxos := f.Kind == text.Ballot || s.Change.Ballot != ""
			if ok && isPaxos {
				a.addCoordinatorFact(f, s)
			}
		case text.Discards:
			if s, ok := timeline.PaxosStepOf(f.Statement); ok {
				r := a.answeredCall(route{f.Peer, f.Node, s.Phase}, timeline.PaxosUpdate{}, f.At)
				r.Discarded, r.Back, r.Lost = f.Statement, f.At, f
			}
		}
	}
	a.inferCommitTimes()
	a.inferReadTimes()
	return a.all
}

// addCoordinatorFact records a line in which a coordinator sends a request, receives an answer or gives up waiting.
func (a *matcher) addCoordinatorFact(f *timeline.Fact, s timeline.PaxosStep) {
	w := route{f.Node, f.Peer, s.Phase}
	switch {
	case f.Kind == text.Unreachable:
		if r := a.takeWaiting(w, s.Change, f.At); r != nil {
			r.Expired = f.Statement
		}
	case s.IsRequest:
		r := a.newCall(w, s.Change, f.At)
		r.Sent, r.Line, r.Brings = f.Statement, f.Ref, s.Committed
		a.waiting[w] = append(a.waiting[w], r)
	default:
		r := a.answeredCall(w, s.Change, f.At)
		r.Heard, r.Back, r.Refused = f.Statement, f.At, s.Refused
		r.Had = s.Committed
		if r.Change.Key == "" {
			r.Change.Key = s.Change.Key
		}
		if s.Phase == timeline.PhasePropose && !s.Refused {
			a.accepted[f.Node] = append(a.accepted[f.Node], r)
		}
	}
}

func (a *matcher) newCall(w route, c timeline.PaxosUpdate, at corrected.Time) *timeline.PaxosCall {
	r := &timeline.PaxosCall{
		Phase: w.phase, From: w.from, To: w.to, Change: c, Left: at,
		Call: trace.NoEvent, Answer: trace.NoEvent,
	}
	a.all = append(a.all, r)
	return r
}

// takeWaiting removes and returns the latest unanswered request on a route that has the same ballot as the given
// update, or nil. An update without a ballot matches any request.
func (a *matcher) takeWaiting(w route, c timeline.PaxosUpdate, at corrected.Time) *timeline.PaxosCall {
	// Limit the search to the last 30 seconds and the last 1000 requests. No coordinator still waits for older ones.
	const maxWait, maxWaiting = 30_000_000, 1000
	open := a.waiting[w]
	for i := len(open) - 1; i >= max(0, len(open)-maxWaiting) && at.Sub(open[i].Left) < maxWait; i-- {
		if r := open[i]; c.Ballot == "" || r.Change.Ballot == c.Ballot {
			a.waiting[w] = slices.Delete(open, i, i+1)
			return r
		}
	}
	return nil
}

// answeredCall returns the request that an answer belongs to. If that request was not logged, it creates one that was
// sent just before the answer.
func (a *matcher) answeredCall(w route, c timeline.PaxosUpdate, at corrected.Time) *timeline.PaxosCall {
	if r := a.takeWaiting(w, c, at); r != nil {
		return r
	}
	r := a.newCall(w, c, at-2*threshold.CallLatency)
	if w.phase == timeline.PhaseCommit {
		a.unloggedCommits = append(a.unloggedCommits, r)
	}
	return r
}

// inferCommitTimes estimates when commits were sent, where Cassandra did not log that. A coordinator sends a commit to
// all replicas as soon as enough of them have accepted the proposal. So we take the time of the last acceptance that
// arrived before any replica acknowledged the commit.
func (a *matcher) inferCommitTimes() {
	const maxLookback = 1000 // Search at most this many acceptances for the one that matches a commit.
	sent := map[timeline.PaxosUpdate]corrected.Time{}
	for _, r := range a.unloggedCommits {
		all := a.accepted[r.From]
		last, _ := slices.BinarySearchFunc(all, r.Back+1, func(p *timeline.PaxosCall, at corrected.Time) int {
			return cmp.Compare(p.Back, at)
		})
		for i := last - 1; i >= max(0, last-maxLookback); i-- {
			if p := all[i]; r.Change.Ballot == "" || p.Change.Ballot == r.Change.Ballot {
				// Add a microsecond, because facts with equal times from different files have no defined order.
				r.Left, r.Change = p.Back+1, p.Change
				break
			}
		}
		if first, ok := sent[r.Change]; ok && r.Change.Ballot != "" {
			r.Left = first
		}
		sent[r.Change] = r.Left
		if r.Lost != nil {
			r.Lost.At = max(r.Lost.At, r.Left+1)
		}
	}
}

// inferReadTimes estimates when a replica read each request that it answered. We choose a time just before the answer
// arrived, because a request may wait long at a paused replica. The estimate moves earlier where Paxos requires it: a
// replica that granted ballots 3 and 4 for one partition must have read 3 first, or it would have refused 3.
func (a *matcher) inferReadTimes() {
	type register struct {
		replica roster.NodeIndex
		key     string
	}
	of := map[register][]*timeline.PaxosCall{}
	for _, r := range a.all {
		if r.Heard == nil {
			continue
		}
		r.Read = max(corrected.Time((int64(r.Left)+int64(r.Back))/2), r.Back-threshold.CallLatency)
		k := register{r.To, r.Change.Key}
		if k.key != "" && r.Change.Ballot != "" && r.Phase != timeline.PhaseCommit && !r.Refused {
			of[k] = append(of[k], r)
		}
	}
	for _, all := range of {
		sorting.SortStableFunc(all, func(x, y *timeline.PaxosCall) int {
			return cmp.Or(cmp.Compare(BallotTime(x.Change.Ballot), BallotTime(y.Change.Ballot)), cmp.Compare(x.Phase, y.Phase))
		})
		for i := len(all) - 2; i >= 0; i-- {
			all[i].Read = max(all[i].Left, min(all[i].Read, all[i+1].Read))
		}
	}
}

// UnloggedFacts returns inferred facts for the Paxos steps that have no log line: the sending of some requests, and
// their arrival at the replicas.
func UnloggedFacts(all []*timeline.PaxosCall) (facts []timeline.Fact) {
	for _, r := range all {
		if r.From == r.To {
			continue
		}
		add := func(at corrected.Time, node, peer roster.NodeIndex, k trace.Kind) {
			facts = append(facts, timeline.Fact{
				At: at, Raw: int64(at), Node: node, Peer: peer, InferredKind: k, Provenance: trace.Inferred,
				Ref: logfile.Ref{Log: -1, Line: 0}, Detail: &timeline.InferredDetail{Paxos: r},
			})
		}
		if r.Sent == nil {
			add(r.Left, r.From, r.To, trace.Request)
		}
		if r.Heard != nil {
			add(r.Read, r.To, r.From, trace.Receive)
		}
	}
	return facts
}

// BallotNumbers maps each ballot's UUID to a short number. Each cluster's ballots are numbered in order, starting at 1.
func BallotNumbers(all []*timeline.PaxosCall, c *roster.Roster) map[string]uint32 {
	clusters := map[int]map[string]bool{}
	for _, r := range all {
		if n := c.Nodes[r.From].Cluster; BallotTime(r.Change.Ballot) > 0 {
			if clusters[n] == nil {
				clusters[n] = map[string]bool{}
			}
			clusters[n][r.Change.Ballot] = true
		}
	}
	numbers := map[string]uint32{}
	for _, ballots := range clusters {
		ordered := sorting.SortedFunc(maps.Keys(ballots), func(a, b string) int {
			return cmp.Or(cmp.Compare(BallotTime(a), BallotTime(b)), strings.Compare(a, b))
		})
		for i, b := range ordered {
			numbers[b] = uint32(i + 1)
		}
	}
	return numbers
}
