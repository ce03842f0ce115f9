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

// falseRestarts finds "Node X has restarted" printed by a node that had not heard of X since its own start: Cassandra
// compares with what it has on its disk, so a node that restarted itself says so of all its peers. It is true all the same
// where X's own log shows that it started since.
func (j *pass) falseRestarts(n roster.NodeIndex) {
	for _, f := range j.Stated(n, restartsSeen) {
		start, ok := j.Start(n, f.At)
		if !ok || f.Peer == roster.None || !j.Node(f.Peer).HasLines || len(j.Reported(n, f.Peer, gossip).From(start).Before(f.At)) > 0 {
			continue
		}
		since := evidence.Dawn
		if stop := j.StopBefore(n, start); stop != nil && !stop.Process.ReportedOnly { // else it may have ended long before it was missed
			since = stop.Last
		}
		if !j.Restarted(f.Peer, since, f.At) {
			j.add(check.FalseRestart, claim.New(claim.FalseRestart).
				With("sinceStart", claim.Exactly(f.At.Sub(start))).
				Of(n, f.Peer).During(f.At, f.At).By(f.Ref))
		}
	}
}

// asks is within which time a failure detector has been asked once a node knows of a peer: from then on it is in each round of
// gossip, and what it states as a pause does not count from the start of the process.
const asks = 5_000_000

// falsePauses finds stated pauses without the silence that a pause is: Cassandra's failure detector counts from
// the start of its process, and takes the time until it is first asked for a pause. It overstates a true one by up to a
// round of gossip. Where the log does not reach back far enough, nothing can be said.
func (j *pass) falsePauses(n roster.NodeIndex) {
	met := map[int64]int64{} // by the beginning of a process: when it had heard of a peer, and was not too busy to ask for it, by the node's own clock
	doubts := map[logfile.Ref]*pause.Pause{}
	for i, p := range j.Pauses.Of(n) {
		for _, line := range p.Refs {
			doubts[line] = &j.Pauses.Of(n)[i]
		}
	}
	for _, f := range j.Own(n) {
		meets, busy := timeline.IsNewPeer(f) || f.Says(text.PeerUp), f.Kind == text.Note && f.Statement.Reason == text.ReasonGossipBacklog
		states := f.Says(text.Paused) && f.Statement.Reason == text.ReasonFailureDetector && f.Statement.Length >= j.Timers(n).Gossip
		if !meets && !busy && !states {
			continue
		}
		l, ok := j.Process(n, f.Raw)
		if since, known := met[l.From]; ok && (meets && !known || busy && known && f.Raw-since <= asks) {
			met[l.From] = f.Raw
		} else if ok && states {
			j.statedPause(f, l, known && f.Raw-since > asks, doubts[f.Ref])
		}
	}
}

var boots = evidence.OfKind(text.Boot)

// statedPause judges a pause that a process states, which may have asked its failure detector before, and which may be a pause.
func (j *pass) statedPause(f *timeline.Fact, l roster.Incarnation, asked bool, p *pause.Pause) {
	n, length, told := f.Node, f.Statement.Length, j.Corrected(f.Node, f.Raw)
	began, start := told.Add(-length), j.Corrected(n, l.From)
	longest := j.LongestSilence(n, max(began, start), told)
	hidden := length - j.Timers(n).Overstatement() - longest // of the pause, what no silence accounts for
	clockSet := j.MayHideSilence(n, began, told)
	boot := j.Stated(n, boots).Within(began-threshold.CauseEstimate, began).Last()
	heldUp := pause.GossipHeldUp(j.Record, n, began, told)

	kind, from := check.FalsePause, max(j.Facts[0].At, began)
	says := claim.New(claim.None).
		With("stated", claim.Exactly(length)).
		With("silence", claim.Exactly(longest)).
		With("sinceStart", claim.Exactly(told.Sub(start)))
	switch {
	case p != nil && p.Doubt == pause.Starting:
		kind, from = check.DoubtfulPause, p.From
		says.Kind = claim.PausedOrStarting
	case !l.Started && start > began || clockSet && !asked:
		return
	case heldUp != nil:
		says = says.As(claim.GossipHeldUp).With("removing", claim.Flag(heldUp.Kind == text.Note))
	case hidden <= 0:
		return
	case p != nil:
		kind, from = check.DoubtfulPause, p.From
		says.Kind = claim.PausedOrAlone
	case start > began:
		says.Kind = claim.PauseCountsFromStart
	case l.Started && began.Sub(start) < threshold.CauseEstimate: // its detector was loaded then
		says = says.As(claim.NeverSilent).With("fromStart", claim.Flag(true))
	case boot != nil: // the log lacks the line that says that it starts
		says = says.With("sinceStart", claim.Exactly(told.Sub(boot.At)))
		says = says.As(claim.NeverSilent).With("fromStart", claim.Flag(true))
	case asked && clockSet: // the failure detector goes by a clock that nobody sets
		kind = check.DoubtfulPause
		says.Kind = claim.PauseHidden
	case asked:
		kind = check.DoubtfulPause
		says = says.As(claim.PausedOrClockSet).With("setBack", claim.AtLeast(hidden))
	default:
		says = says.As(claim.NeverSilent).With("fromStart", claim.Flag(l.Started && start > began.Add(-2*length)))
	}
	j.add(kind, says.Of(n).During(from, f.At).By(f.Ref))
}
