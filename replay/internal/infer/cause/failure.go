package cause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// linkFailure is a period in which messages between two nodes were lost, and no fault of either node explains that.
type linkFailure struct {
	evidence.Link                     // The link has the direction of the first lost message.
	Begun         corrected.Time      // The failure had begun by this time, which can be before its first line.
	First, Last   corrected.Time      // These are the times of the first and last line that report a loss.
	Until         corrected.Time      // Until is the next contact, or else how long the failure is known to have lasted.
	Open          bool                // Open is true if the logs do not show the end.
	Sign          evidence.Sign       // Sign is the kind of evidence for the first loss.
	Counts        [evidence.Signs]int // Counts has the number of losses for each kind of evidence.
	Refs          []logfile.Ref       // Refs has the lines of the first few losses and of the next contact.

	previousEnd corrected.Time     // The previous failure of this link ended then.
	downUntil   corrected.Time     // One node considered the other down until then. It is 0 if neither did.
	bothWays    bool               // Messages were lost in both directions.
	closedBy    roster.NodeIndex   // This node closed or refused a connection. It is roster.None if neither did.
	announced   bool               // The unreachable node had announced its shutdown.
	resent      bool               // The next contact coincided with a new vote request, as when TCP resends lost data.
	neverRead   bool               // No message got through soon after the last loss.
	voters      []roster.NodeIndex // If a vote request was lost, these are all the nodes that were asked.
}

// pair is a link without its direction.
type pair = [2]roster.NodeIndex

func pairOf(l evidence.Link) pair { return pair{min(l.From, l.To), max(l.From, l.To)} }

func (b *linkFailure) count() (n int) {
	for _, c := range b.Counts {
		n += c
	}
	return n
}

// markedDown reports whether one node marked the other as down, and so would log when it is back.
func (b *linkFailure) markedDown() bool { return b.downUntil != 0 }

// confirmed reports whether a failure is more than one node's impression. A busy machine is enough to make a follower
// miss its leader once, or to make a failure detector mark a peer as down.
func (b *linkFailure) confirmed() bool {
	repeated := b.Counts[evidence.MarkedDown] == 0 && b.count() > 1
	return b.bothWays || b.Counts[evidence.BrokenStream] > 0 || repeated
}

// linkFailures groups the lost messages of each pair of nodes into periods that end when a message gets through. The
// result is in the order of the periods' first lines.
func (f *finder) linkFailures() (all []linkFailure) {
	absent, slow := spansOf(f.absent), spansOf(f.slow)
	explained := func(l *evidence.Loss, n roster.NodeIndex) bool {
		_, gone := absent[n].Open(l.At+threshold.TooLate, l.Since-threshold.TooLate)
		_, waited := slow[n].Open(l.At+threshold.TooLate, l.Since-threshold.TooLate)
		// A connection that was refused before the node started may be reported long afterwards.
		refusedBeforeStart := l.Closed && n == l.From && f.Unstarted(n, l.Since-threshold.TooLate)
		early := f.Unstarted(n, l.Begun-threshold.TooLate) || refusedBeforeStart
		// A slow disk delays raft's messages, but does not break a connection.
		delayedByDisk := waited && l.Sign <= evidence.MissedQuorum
		return gone || early || delayedByDisk
	}
	latest := map[pair]int{}
	for i := range f.Losses {
		l := &f.Losses[i]
		if explained(l, l.From) || explained(l, l.To) {
			continue
		}
		var since corrected.Time
		if k, ok := latest[pairOf(l.Link)]; ok {
			b := &all[k]
			ongoing := f.advanceTo(b, l.At)
			if ongoing {
				b.take(l)
				continue
			}
			if l.Sign == evidence.FailedCall && l.Since < b.Until {
				// Failed calls are reported late, so this one may belong to the previous failure.
				continue
			}
			since = b.Until
		}
		latest[pairOf(l.Link)] = len(all)
		all = append(all, linkFailure{
			Link:        l.Link,
			Begun:       l.At,
			First:       l.At,
			Sign:        l.Sign,
			previousEnd: since,
			closedBy:    roster.None,
		})
		all[len(all)-1].take(l)
	}
	for i := range all {
		f.advanceTo(&all[i], f.End(all[i].From)+threshold.LateReport)
	}
	return slices.DeleteFunc(all, func(b linkFailure) bool {
		dial := f.Timers(b.From).Dial
		singleBriefLoss := !b.Open && b.count() == 1 && b.Until.Sub(b.First) < threshold.TooLate
		withinDialTimeout := dial == 0 || b.First.Sub(b.Begun) < dial
		transient := singleBriefLoss && withinDialTimeout
		tooShort := b.Until.Sub(b.Begun) < threshold.TooLate
		return transient || tooShort || f.stillConnecting(&b, b.From) || f.stillConnecting(&b, b.To)
	})
}

func (b *linkFailure) take(l *evidence.Loss) {
	const shown = 4
	b.Counts[l.Sign]++
	b.Begun = min(b.Begun, max(l.Begun, b.previousEnd))
	b.Last = l.At
	b.bothWays = b.bothWays || l.Link != b.Link
	b.announced = b.announced || l.Announced
	if len(b.Refs) < shown && !slices.Contains(b.Refs, l.Ref) {
		b.Refs = append(b.Refs, l.Ref)
	}
	closed := l.Closed || l.Announced
	if closed && b.closedBy == roster.None {
		b.closedBy = l.From
	}
	if l.View != nil {
		b.downUntil = max(b.downUntil, l.View.To)
	}
	if b.voters == nil {
		b.voters = l.Voters
	}
}

// advanceTo updates the end of a failure from the contacts up to a moment, and reports whether the failure may still
// last then.
func (f *finder) advanceTo(b *linkFailure, at corrected.Time) bool {
	if b.Until > 0 && !b.Open {
		return false
	}
	link := b.Link
	next, heard := f.Heard(link, b.Last+1)
	back, heardBack := f.Heard(link.Reverse(), b.Last+1)
	// A follower that misses its leader may still reach it, so a message in that direction proves nothing.
	reverseCounts := b.bothWays || b.Counts[evidence.MissedLeader] == 0
	reverseIsFirst := !heard || back.At < next.At
	if heardBack && reverseCounts && reverseIsFirst {
		link, next, heard = link.Reverse(), back, true
	}
	b.Until, b.Open, b.neverRead = b.Last, true, !heard || next.At > b.Last+threshold.LateReport
	forgotten := b.Last + threshold.LateReport
	if b.markedDown() && !f.Filtered(b.To) {
		b.Until, forgotten = max(b.Last, min(b.downUntil, f.End(b.To))), max(at, next.At)
	}
	if heard && next.At <= min(at, forgotten) {
		b.Until, b.Open, b.resent, b.Refs = next.At, false, f.Resent(link, next), append(b.Refs, next.Ref)
		return false
	}
	return at <= forgotten
}

// stillConnecting reports whether a failure is only the time that a starting node needed to connect to a peer.
func (f *finder) stillConnecting(b *linkFailure, n roster.NodeIndex) bool {
	start, ok := f.Start(n, b.First)
	if !ok {
		return false
	}
	since := corrected.Span{From: start, To: b.First - 1}
	stillDown := b.Open && b.markedDown()
	if b.Until.Sub(start) >= threshold.StartupTime || stillDown || f.Talked(b.Link, since) {
		return false
	}
	// Kudu's masters wait for each other, so a node that has talked to no voter yet is still starting.
	talkedTo := func(voter roster.NodeIndex) bool { return f.Talked(evidence.Link{From: n, To: voter}, since) }
	return b.First.Sub(start) < threshold.ClusterRestart || !slices.ContainsFunc(b.voters, talkedTo)
}

// ran reports whether a node demonstrably ran while one of its links failed. Lines from the very end of the failure do
// not count, because the node may have just resumed from a pause.
func (f *finder) ran(n roster.NodeIndex, b *linkFailure) bool {
	const rounding = 1_000_000
	within := corrected.Span{From: b.First, To: b.Until}
	if !b.Open {
		within.To -= threshold.PromptRead + corrected.Time(rounding*numeric.Bit(f.Roster.Logs[b.Refs[0].Log].Sink.Coarse))
	}
	if f.Filtered(n) && b.closedBy == n && b.Last.Sub(b.First) > 2*threshold.StartBanner {
		// In a log with only warnings, the last lines may come from a restart that the log does not mark. Ignore them.
		return f.Acted(n, corrected.Span{From: b.First, To: b.Last - threshold.StartBanner})
	}
	if b.resent || f.Acted(n, within) || f.Grew(n, b.Until) {
		return true
	}
	p := f.Node(n)
	requestsLost := b.Counts[evidence.UnreadCall] > 1 && b.neverRead
	if requestsLost && p.Profile.PeerStreams && f.Wrote(n, corrected.Span{From: b.Last, To: timeline.Forever}) {
		// A paused node would have found the vote requests on its stream when it resumed.
		return true
	}
	// The node also ran if its log spans the failure and has no unexplained silence during it.
	silences := f.Unexplained(n, b.First)
	logSpansFailure := p.HasLines && f.First(n) < b.Begun && f.Last(n) >= b.Until
	noSilence := len(silences) == 0 || f.Corrected(n, silences[0].From) >= b.Until
	return logSpansFailure && noSilence && b.Until.Sub(b.First) > threshold.TooLate
}

// claim describes the evidence for the failure.
func (b *linkFailure) claim() claim.Claim {
	kind := [evidence.Signs]claim.Kind{
		evidence.UnreadCall:   claim.UnreadCall,
		evidence.MissedLeader: claim.MissedLeader,
		evidence.MissedQuorum: claim.MissedQuorum,
		evidence.BrokenStream: claim.BrokenStream,
		evidence.MarkedDown:   claim.MarkedDown,
		evidence.FailedCall:   claim.FailedCall,
	}[b.Sign]
	lost := claim.Count{N: b.Counts[evidence.UnreadCall]}
	span := claim.Between(b.First, b.Until)
	span.Open = b.Open
	return claim.New(kind).Of(b.From, b.To).Over(span).By(b.Refs...).With("lost", claim.If(lost.N > 1, lost))
}
