package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var (
	restartsSeen = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.PeerRestart) })
	gossip       = evidence.OfKind(text.PeerUp, text.PeerDown, text.Phase)
)

// falseRestarts reports where a Cassandra node wrongly logs:
//
//	Node <peer> has restarted, now UP
//
// Cassandra compares a peer's state with the state on its own disk, so after its own restart it logs this for every
// peer. The line is false if it is the new process's first news of the peer, and the peer's log shows no restart.
func (j *pass) falseRestarts(n roster.NodeIndex) {
	for _, f := range j.Stated(n, restartsSeen) {
		start, ok := j.Start(n, f.At)
		if !ok || f.Peer == roster.None || !j.Node(f.Peer).HasLines {
			continue
		}
		if len(j.Reported(n, f.Peer, gossip).From(start).Before(f.At)) > 0 {
			continue
		}
		since := evidence.Dawn
		// Use the stop only if the node's own log shows it, since peers may have noticed it much later.
		if stop := j.StopBefore(n, start); stop != nil && !stop.Process.ReportedOnly {
			since = stop.Last
		}
		all := j.Node(f.Peer).Incarnations
		meansFirstStart := len(all) > 0 && all[0].HadPredecessor
		if !j.Restarted(f.Peer, since, f.At) && !meansFirstStart {
			j.add(check.FalseRestart, claim.New(claim.FalseRestart).
				With("sinceStart", claim.Exactly(f.At.Sub(start))).
				Of(n, f.Peer).During(f.At, f.At).By(f.Ref))
		}
	}
}

// firstCheckDelay is the longest time from a Cassandra node learning of its first peer to the first run of its failure
// detector. After that the detector runs in every gossip round, so it no longer mistakes the startup for a pause.
const firstCheckDelay = 5_000_000

// falsePauses reports the pauses that Cassandra's failure detector states, but that no silence in the log confirms:
//
//	Not marking nodes down due to local pause of <length> > …
//
// The detector measures the time since it last ran, so its first run reports the whole startup as a pause. It also
// overstates a real pause slightly. Nothing is reported if the log does not reach back to the start of the stated
// pause.
func (j *pass) falsePauses(n roster.NodeIndex) {
	// firstPeerAt estimates when the failure detector of each process could first run, which is once the process knew
	// of a peer. A gossip backlog soon afterwards blocks the detector, and so postpones the estimate. The key is the
	// start time of the process. All times are on the node's own clock.
	firstPeerAt := map[int64]int64{}
	doubts := map[logfile.Ref]*pause.Pause{}
	for i, p := range j.Pauses.Of(n) {
		for _, line := range p.Refs {
			doubts[line] = &j.Pauses.Of(n)[i]
		}
	}
	for _, f := range j.Own(n) {
		meets := timeline.IsNewPeer(f) || f.Says(text.PeerUp)
		busy := f.Kind == text.Note && f.Statement.Reason == text.ReasonGossipBacklog
		fromDetector := f.Says(text.Paused) && f.Statement.Reason == text.ReasonFailureDetector
		states := fromDetector && f.Statement.Length >= j.Timers(n).Gossip
		if !meets && !busy && !states {
			continue
		}
		l, ok := j.Process(n, f.Raw)
		if !ok {
			continue
		}
		since, known := firstPeerAt[l.From]
		meetsFirstPeer := meets && !known
		delaysFirstCheck := busy && known && f.Raw-since <= firstCheckDelay
		if meetsFirstPeer || delaysFirstCheck {
			firstPeerAt[l.From] = f.Raw
		} else if states {
			j.statedPause(f, l, known && f.Raw-since > firstCheckDelay, doubts[f.Ref])
		}
	}
}

var boots = evidence.OfKind(text.Boot)

// statedPause checks a line in which Cassandra's failure detector claims a pause. It reports the pause as false or
// doubtful if the rest of the process's log speaks against it. The flag detectorRan says whether the detector had run
// before in that process. The last argument is the pause that was inferred from the line, or nil.
func (j *pass) statedPause(f *timeline.Fact, l roster.Incarnation, detectorRan bool, p *pause.Pause) {
	n, length, loggedAt := f.Node, f.Statement.Length, j.Corrected(f.Node, f.Raw)
	began, start := loggedAt.Add(-length), j.Corrected(n, l.From)
	longest := j.LongestSilence(n, max(began, start), loggedAt)
	// hidden is the part of the stated pause that no silence in the log accounts for.
	hidden := length - j.Timers(n).Overstatement() - longest
	clockSet := j.MayHideSilence(n, began, loggedAt)
	boot := j.Stated(n, boots).Within(began-threshold.CauseEstimate, began).Last()
	heldUp := pause.GossipHeldUp(j.Record, n, began, loggedAt)

	kind, from := check.FalsePause, max(j.Facts[0].At, began)
	says := claim.New(claim.None).
		With("stated", claim.Exactly(length)).
		With("silence", claim.Exactly(longest)).
		With("sinceStart", claim.Exactly(loggedAt.Sub(start)))
	switch {
	case p != nil && p.Doubt == pause.Starting:
		kind, from = check.DoubtfulPause, p.From
		says.Kind = claim.PausedOrStarting
	case !l.Started && start > began, clockSet && !detectorRan:
		return
	case heldUp != nil:
		says = says.As(claim.GossipHeldUp).With("removing", claim.Flag(heldUp.Kind == text.Note))
	case hidden <= 0 && p == nil && pause.CountsFromStart(j.Record, f):
		says.Kind = claim.PauseIsStart
	case hidden <= 0:
		return
	case p != nil:
		kind, from = check.DoubtfulPause, p.From
		says.Kind = claim.PausedOrAlone
	case start > began:
		says.Kind = claim.PauseCountsFromStart
	case l.Started && began.Sub(start) < threshold.CauseEstimate:
		// The supposed pause began just after the process started, so the detector probably measured the startup.
		says = says.As(claim.NeverSilent).With("fromStart", claim.Flag(true))
	case boot != nil: // The process was booting then, although the line that says it starts is missing.
		says = says.With("sinceStart", claim.Exactly(loggedAt.Sub(boot.At)))
		says = says.As(claim.NeverSilent).With("fromStart", claim.Flag(true))
	case detectorRan && clockSet:
		// The detector uses a monotonic clock, so the clock step may have hidden a real pause from the timestamps.
		kind = check.DoubtfulPause
		says.Kind = claim.PauseHidden
	case detectorRan:
		kind = check.DoubtfulPause
		says = says.As(claim.PausedOrClockSet).With("setBack", claim.AtLeast(hidden))
	default:
		says = says.As(claim.NeverSilent).With("fromStart", claim.Flag(l.Started && start > began.Add(-2*length)))
	}
	j.add(kind, says.Of(n).During(from, f.At).By(f.Ref))
}
