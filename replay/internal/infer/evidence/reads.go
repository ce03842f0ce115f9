package evidence

import (
	"slices"

	"tabletop/replay/etcd"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// readTimeout is how long etcd waits for a read index by default. Version 3.4 does not log it, so we need it to tell
// which of its timeouts follow each other without a break.
const readTimeout = 7_000_000

var (
	// ReadWaits selects the lines in which a member of etcd waited too long for its leader to confirm a read.
	ReadWaits = Where(func(f *timeline.Fact) bool { return f.Says(text.Slow) && timeline.WaitedForReadIndex(f.Statement) })
	waits     = Where(func(f *timeline.Fact) bool {
		isWait := timeline.WaitedForReadIndex(f.Statement) || f.Statement.Length >= threshold.TooLate
		return f.Says(text.Slow) && isWait
	})
	reconnections = Where(func(f *timeline.Fact) bool {
		foundLeader := f.Says(text.LeaderIs) && f.Peer != roster.None
		return f.Says(text.PeerUp) || foundLeader
	})
	answers = Where(func(f *timeline.Fact) bool {
		succeededLate := f.Says(text.Slow) && f.Statement.Reason == text.NoReason && !timeline.WaitedForReadIndex(f.Statement)
		return succeededLate || f.Says(text.Note) && wording.ShowsWork(f.Statement.Text)
	})
)

// isRetry reports whether a line about a slow read index is only a retry, as opposed to the final timeout:
//
//	waiting for ReadIndex response took too long, retrying
func isRetry(f *timeline.Fact) bool {
	return 0 <= f.Statement.Length && f.Statement.Length < threshold.TooLate
}

// FailedRequests selects the lines about requests that timed out, or ended in an error after a long wait.
var FailedRequests = Where(func(f *timeline.Fact) bool {
	outcome := Outcome(f.Statement.Reason, f.Statement.Length)
	return outcome == text.ReasonRequestFailed || outcome == text.ReasonTimedOut
})

// UnansweredReads returns the intervals in which an etcd member served no linearizable read. A member asks its leader
// for one read index at a time, and all such reads wait for it. So no read was served during a wait that ended with:
//
//	timed out waiting for read index response
func (r *Record) UnansweredReads(n roster.NodeIndex) (all claim.Claims) {
	const untilNextRead = 2_500_000
	began := func(f *timeline.Fact) claim.Moment {
		if f.Statement.Length < 0 {
			return claim.Moment{At: f.At - readTimeout, Bound: claim.Noticed}
		}
		return claim.Moment{At: f.Began(), Bound: claim.Noticed}
	}
	apart := func(before, next *timeline.Fact) bool { return began(next).At.Sub(before.At) > untilNextRead }
	for _, run := range r.Stated(n, ReadWaits).Split(apart) {
		timeouts := slices.DeleteFunc(slices.Clone(run), isRetry)
		if len(timeouts) == 0 {
			continue
		}
		last, end := timeouts.Last(), r.End(n)
		span := claim.Span{From: began(timeouts[0]), To: claim.Moment{At: last.At, Bound: claim.Lower}}
		if timeouts[0].Statement.Length < 0 {
			span.From.At = timeouts[0].At
		}
		stillWaits := end.Sub(run.Last().At) < threshold.TooLate
		if len(timeouts) == len(run) {
			// The member logged no retries, as older versions of etcd do not. Slow requests near the end of the logs
			// then have to show that reads were still waiting.
			stillWaits = len(timeouts) > 1 && len(r.Stated(n, waits).From(end-untilNextRead)) > 0
		}
		nextIsNotDue := end.Sub(last.At) < readTimeout+untilNextRead
		mayHaveHealed := len(r.Stated(n, reconnections).After(began(last).At)) > 0
		gotAnswer := len(r.Stated(n, answers).After(run.Last().At)) > 0
		if stillWaits && nextIsNotDue && !mayHaveHealed && !gotAnswer {
			span = claim.Unended(span.From, last.At)
		}
		all = append(all, claim.New(claim.AnsweredNoRead).Of(n).Over(span).By(timeouts.Telling()...))
	}
	return all
}

var starts = OfKind(text.Start)

// OfEtcdServer reports whether a node's cluster runs etcd itself. Other programs embed etcd's Raft library and log the
// same Raft lines.
func (r *Record) OfEtcdServer(n roster.NodeIndex) bool {
	startsEtcd := func(f *timeline.Fact) bool { return etcd.StartsServer(f.Statement) }
	ofStream := func(f *timeline.Fact) bool { return f.Statement.Stream }
	return r.InCluster(n, starts).Find(startsEtcd) != nil || r.InCluster(n, connections).Find(ofStream) != nil
}

var connections = OfKind(text.Connects, text.Accepts)

// RequestsWithoutLeader selects the lines in which a server turns down a client's request, as it knows of no leader.
var RequestsWithoutLeader = Where(func(f *timeline.Fact) bool {
	return f.Says(text.Note) && f.Statement.Reason == text.ReasonNoLeader && f.Statement.Count > 0
})

// Outcome returns how a slow request ended, given the reason in its line and its length. An error that comes quickly is
// often the right answer, as for a lease that has expired, so such a request was only slow.
func Outcome(reason text.Reason, length int64) text.Reason {
	if reason == text.ReasonRequestFailed && length < threshold.TooLate {
		return text.NoReason
	}
	return reason
}
