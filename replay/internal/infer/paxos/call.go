// Package paxos pairs the lines of Cassandra's coordinators into calls to replicas, for the trace.
package paxos

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// BallotTime returns the time in a ballot, a UUID, which orders ballots: 0 if it has none.
func BallotTime(id string) uint64 {
	if len(id) != len("42b48cf2-e571-11f1-4a65-16fb18f2aabb") {
		return 0
	}
	t, _ := strconv.ParseUint(id[15:18]+id[9:13]+id[:8], 16, 64)
	return t
}

// asked is from whom to whom calls of a phase go.
type asked struct {
	from, to roster.NodeIndex
	phase    timeline.PaxosPhase
}

// matcher matches calls with their answers.
type matcher struct {
	all      []*timeline.PaxosCall
	waiting  map[asked][]*timeline.PaxosCall
	unlogged []*timeline.PaxosCall                      // commits
	accepted map[roster.NodeIndex][]*timeline.PaxosCall // by coordinator: the proposals that were, in the order of their answers
}

// Calls finds what coordinators asked of replicas, in facts that are in the order of time.
func Calls(facts []timeline.Fact) []*timeline.PaxosCall {
	a := &matcher{waiting: map[asked][]*timeline.PaxosCall{}, accepted: map[roster.NodeIndex][]*timeline.PaxosCall{}}
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Peer == roster.None {
			continue
		}
		switch f.Kind {
		case text.Ballot, text.Unreachable:
			if s, ok := timeline.PaxosStepOf(f.Statement); ok && (f.Kind == text.Ballot || s.Change.Ballot != "") { // a call of another system may fail too
				a.coordinator(f, s)
			}
		case text.Discards:
			if s, ok := timeline.PaxosStepOf(f.Statement); ok {
				r := a.meant(asked{f.Peer, f.Node, s.Phase}, timeline.PaxosUpdate{}, f.At)
				r.Discarded, r.Back, r.Lost = f.Statement, f.At, f
			}
		}
	}
	a.commits()
	a.reads()
	return a.all
}

// coordinator takes in a request, an answer to one, or that none has come.
func (a *matcher) coordinator(f *timeline.Fact, s timeline.PaxosStep) {
	w := asked{f.Node, f.Peer, s.Phase}
	switch {
	case f.Kind == text.Unreachable:
		if r := a.open(w, s.Change, f.At); r != nil {
			r.Expired = f.Statement
		}
	case s.IsRequest:
		r := a.call(w, s.Change, f.At)
		r.Sent, r.Line, r.Brings = f.Statement, f.Ref, s.Committed
		a.waiting[w] = append(a.waiting[w], r)
	default:
		r := a.meant(w, s.Change, f.At)
		r.Heard, r.Back, r.Refused = f.Statement, f.At, s.Refused
		if r.Had = s.Committed; r.Change.Key == "" {
			r.Change.Key = s.Change.Key
		}
		if s.Phase == timeline.PhasePropose && !s.Refused {
			a.accepted[f.Node] = append(a.accepted[f.Node], r)
		}
	}
}

func (a *matcher) call(w asked, c timeline.PaxosUpdate, at corrected.Time) *timeline.PaxosCall {
	r := &timeline.PaxosCall{Phase: w.phase, From: w.from, To: w.to, Change: c, Left: at, Call: trace.NoEvent, Answer: trace.NoEvent}
	a.all = append(a.all, r)
	return r
}

// open returns the last call for a ballot that waits for an answer at a time, and waits no longer then; nil if there is none. A line
// without a ballot is about the last one of all.
func (a *matcher) open(w asked, c timeline.PaxosUpdate, at corrected.Time) *timeline.PaxosCall {
	const longest, most = 30_000_000, 1000 // nobody waits that long, and for that many
	open := a.waiting[w]
	for i := len(open) - 1; i >= max(0, len(open)-most) && at.Sub(open[i].Left) < longest; i-- {
		if r := open[i]; c.Ballot == "" || r.Change.Ballot == c.Ballot {
			a.waiting[w] = slices.Delete(open, i, i+1)
			return r
		}
	}
	return nil
}

// meant returns the call that an answer is to. One that no line tells of was sent just before.
func (a *matcher) meant(w asked, c timeline.PaxosUpdate, at corrected.Time) *timeline.PaxosCall {
	if r := a.open(w, c, at); r != nil {
		return r
	}
	r := a.call(w, c, at-2*threshold.CallLatency)
	if w.phase == timeline.PhaseCommit {
		a.unlogged = append(a.unlogged, r)
	}
	return r
}

// commits finds when commits were sent: to all replicas at once, when enough had accepted, which was before the first of them answered.
func (a *matcher) commits() {
	const most = 1000 // proposals of others in between
	sent := map[timeline.PaxosUpdate]corrected.Time{}
	for _, r := range a.unlogged {
		all := a.accepted[r.From]
		last, _ := slices.BinarySearchFunc(all, r.Back+1, func(p *timeline.PaxosCall, at corrected.Time) int { return cmp.Compare(p.Back, at) })
		for i := last - 1; i >= max(0, last-most); i-- {
			if p := all[i]; r.Change.Ballot == "" || p.Change.Ballot == r.Change.Ballot {
				r.Left, r.Change = p.Back+1, p.Change // lines of a millisecond have no order between files
				break
			}
		}
		if first, ok := sent[r.Change]; ok && r.Change.Ballot != "" {
			r.Left = first
		}
		if sent[r.Change] = r.Left; r.Lost != nil {
			r.Lost.At = max(r.Lost.At, r.Left+1)
		}
	}
}

// reads finds when replicas read what they answered: just before the answer was heard, as one that was paused reads late; but before they
// read another call for the same partition with a higher ballot, or they would have refused.
func (a *matcher) reads() {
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
		if k := (register{r.To, r.Change.Key}); k.key != "" && r.Change.Ballot != "" && r.Phase != timeline.PhaseCommit && !r.Refused {
			of[k] = append(of[k], r)
		}
	}
	for _, all := range of {
		slices.SortStableFunc(all, func(x, y *timeline.PaxosCall) int {
			return cmp.Or(cmp.Compare(BallotTime(x.Change.Ballot), BallotTime(y.Change.Ballot)), cmp.Compare(x.Phase, y.Phase))
		})
		for i := len(all) - 2; i >= 0; i-- {
			all[i].Read = max(all[i].Left, min(all[i].Read, all[i+1].Read))
		}
	}
}

// UnloggedFacts makes facts of what no line tells of calls.
func UnloggedFacts(all []*timeline.PaxosCall) (facts []timeline.Fact) {
	for _, r := range all {
		if r.From == r.To {
			continue
		}
		add := func(at corrected.Time, node, peer roster.NodeIndex, k trace.Kind) {
			facts = append(facts, timeline.Fact{At: at, Raw: int64(at), Node: node, Peer: peer, InferredKind: k, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}, Detail: &timeline.InferredDetail{Paxos: r}})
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

// BallotNumbers numbers the ballots of each cluster in their order, from 1.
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
		ordered := slices.SortedFunc(maps.Keys(ballots), func(a, b string) int {
			return cmp.Or(cmp.Compare(BallotTime(a), BallotTime(b)), strings.Compare(a, b))
		})
		for i, b := range ordered {
			numbers[b] = uint32(i + 1)
		}
	}
	return numbers
}
