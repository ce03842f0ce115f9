package evidence

import (
	"slices"

	"tabletop/replay/etcd"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// readTimeout is for how long etcd waits for a read index with its default timers. Version 3.4 does not state it.
const readTimeout = 7_000_000

var (
	readWaits = Where(func(f *timeline.Fact) bool { return f.Says(text.Slow) && timeline.WaitedForReadIndex(f.Statement) })
	waits     = Where(func(f *timeline.Fact) bool {
		return f.Says(text.Slow) && (timeline.WaitedForReadIndex(f.Statement) || f.Statement.Length >= threshold.TooLate)
	})
	reconnections = Where(func(f *timeline.Fact) bool {
		return f.Says(text.PeerUp) || f.Says(text.LeaderIs) && f.Peer != roster.None
	})
)

// isRetry reports whether a wait for a read index goes on after its line.
func isRetry(f *timeline.Fact) bool {
	return 0 <= f.Statement.Length && f.Statement.Length < threshold.TooLate
}

// UnansweredReads returns the times in which a member of etcd served no linearizable read. It asks its leader for one
// read index at a time, on which all such reads wait. So each wait that timed out shows that none was served.
func (r *Record) UnansweredReads(n roster.NodeIndex) (all claim.Claims) {
	const untilNextRead = 2_500_000
	began := func(f *timeline.Fact) claim.Moment {
		if f.Statement.Length < 0 {
			return claim.Moment{At: f.At - readTimeout, Bound: claim.Noticed}
		}
		return claim.Moment{At: f.Began(), Bound: claim.Noticed}
	}
	apart := func(before, next *timeline.Fact) bool { return began(next).At.Sub(before.At) > untilNextRead }
	for _, run := range r.Stated(n, readWaits).Split(apart) {
		timeouts := slices.DeleteFunc(slices.Clone(run), isRetry)
		if len(timeouts) == 0 {
			continue
		}
		last, end := timeouts.Last(), r.End(n)
		span := claim.Span{From: began(timeouts[0]), To: claim.Moment{At: last.At, Bound: claim.Lower}}
		stillWaits := end.Sub(run.Last().At) < threshold.TooLate
		if len(timeouts) == len(run) { // this version logs no retries, but the requests that their clients give up
			stillWaits = len(timeouts) > 1 && len(r.Stated(n, waits).From(end-untilNextRead)) > 0
		}
		nextIsNotDue := end.Sub(last.At) < readTimeout+untilNextRead
		mayHaveHealed := len(r.Stated(n, reconnections).After(began(last).At)) > 0
		if stillWaits && nextIsNotDue && !mayHaveHealed {
			span = claim.Unended(span.From, last.At)
		}
		all = append(all, claim.New(claim.AnsweredNoRead).Of(n).Over(span).By(timeouts.Telling()...))
	}
	return all
}

var starts = OfKind(text.Start)

// OfEtcdServer reports whether a node's cluster is etcd itself. Other programs have its raft library, and log the same.
func (r *Record) OfEtcdServer(n roster.NodeIndex) bool {
	startsEtcd := func(f *timeline.Fact) bool { return etcd.StartsServer(f.Statement) }
	ofStream := func(f *timeline.Fact) bool { return f.Statement.Stream }
	return r.InCluster(n, starts).Find(startsEtcd) != nil || r.InCluster(n, connections).Find(ofStream) != nil
}

var connections = OfKind(text.Connects, text.Accepts)
