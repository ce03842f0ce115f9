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

// failure is a time in which messages between two nodes did not get through, and no fault of either node explains that.
type failure struct {
	evidence.Link // the direction of its first loss
	// It had begun at Begun. First and Last are its first and last line, and Until is the next contact, or Last if it is open.
	Begun, First, Last, Until corrected.Time
	Open                      bool
	Sign                      evidence.Sign       // of its first loss
	Counts                    [evidence.Signs]int // of its losses
	Refs                      []logfile.Ref       // the first few of them, and the next contact

	since     corrected.Time   // the end of the failure before
	held      corrected.Time   // until when a node held the other to be down, 0 if none did
	both      bool             // the other direction was lost too
	closedBy  roster.NodeIndex // whose machine closed or refused a connection, or None
	announced bool
	resent    bool // the contact that ended it came with a new call
	neverRead bool // nothing came from the candidate to the voter when it ended
	voters    []roster.NodeIndex
}

// pair is a link without its direction.
type pair = [2]roster.NodeIndex

func pairOf(l evidence.Link) pair { return pair{min(l.From, l.To), max(l.From, l.To)} }

func (b *failure) count() (n int) {
	for _, c := range b.Counts {
		n += c
	}
	return n
}

// lasts reports whether a node held the other to be down, and so would log when it is back.
func (b *failure) lasts() bool { return b.held != 0 }

// sure reports whether a failure is more than one node's impression. A busy machine makes a follower miss its leader once, or a failure
// detector mark a peer as down.
func (b *failure) sure() bool {
	return b.both || b.Counts[evidence.BrokenStream] > 0 || b.Counts[evidence.MarkedDown] == 0 && b.count() > 1
}

// failures joins the losses of each pair of nodes until a message gets through again. It returns them by their first lines.
func (f *finder) failures() (all []failure) {
	absent, slow := spansOf(f.absent), spansOf(f.slow)
	explained := func(l *evidence.Loss, n roster.NodeIndex) bool {
		_, gone := absent[n].Open(l.At+threshold.TooLate, l.Since-threshold.TooLate)
		_, waited := slow[n].Open(l.At+threshold.TooLate, l.Since-threshold.TooLate)
		refusedBeforeStart := l.Closed && n == l.From && f.Unstarted(n, l.Since-threshold.TooLate) // it may be reported long after
		early := f.Unstarted(n, l.Begun-threshold.TooLate) || refusedBeforeStart
		return gone || early || waited && l.Sign <= evidence.MissedQuorum // raft's messages wait for the disk, a stream's do not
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
			if f.goesOn(b, l.At) {
				b.take(l)
				continue
			}
			if l.Sign == evidence.FailedCall && l.Since < b.Until { // it may be of the failure before
				continue
			}
			since = b.Until
		}
		latest[pairOf(l.Link)] = len(all)
		all = append(all, failure{Link: l.Link, Begun: l.At, since: since, First: l.At, Sign: l.Sign, closedBy: roster.None})
		all[len(all)-1].take(l)
	}
	for i := range all {
		f.goesOn(&all[i], f.End(all[i].From)+threshold.LateReport)
	}
	return slices.DeleteFunc(all, func(b failure) bool {
		dial := f.Timers(b.From).Dial
		passing := !b.Open && b.count() == 1 && b.Until.Sub(b.First) < threshold.TooLate && (dial == 0 || b.First.Sub(b.Begun) < dial)
		return passing || b.Until.Sub(b.Begun) < threshold.TooLate || f.meeting(&b, b.From) || f.meeting(&b, b.To)
	})
}

func (b *failure) take(l *evidence.Loss) {
	const shown = 4
	b.Counts[l.Sign]++
	b.Begun = min(b.Begun, max(l.Begun, b.since))
	b.Last, b.both, b.announced = l.At, b.both || l.Link != b.Link, b.announced || l.Announced
	if len(b.Refs) < shown && !slices.Contains(b.Refs, l.Ref) {
		b.Refs = append(b.Refs, l.Ref)
	}
	if (l.Closed || l.Announced) && b.closedBy == roster.None {
		b.closedBy = l.From
	}
	if l.View != nil {
		b.held = max(b.held, l.View.To)
	}
	if b.voters == nil {
		b.voters = l.Voters
	}
}

// goesOn reports whether a failure may still hold at a moment. If not, it notes how it ended.
func (f *finder) goesOn(b *failure, at corrected.Time) bool {
	if b.Until > 0 && !b.Open {
		return false
	}
	link := b.Link
	next, heard := f.Heard(link, b.Last+1)
	if back, ok := f.Heard(link.Reverse(), b.Last+1); ok && (b.both || b.Counts[evidence.MissedLeader] == 0) && (!heard || back.At < next.At) {
		link, next, heard = link.Reverse(), back, true
	}
	b.Until, b.Open, b.neverRead = b.Last, true, !heard || next.At > b.Last+threshold.LateReport
	forgotten := b.Last + threshold.LateReport
	if b.lasts() && !f.Filtered(b.To) {
		b.Until, forgotten = max(b.Last, min(b.held, f.End(b.To))), max(at, next.At)
	}
	if heard && next.At <= min(at, forgotten) {
		b.Until, b.Open, b.resent, b.Refs = next.At, false, f.Resent(link, next), append(b.Refs, next.Ref)
		return false
	}
	return at <= forgotten
}

// meeting reports whether a failure is only the time that a starting node took to meet a peer.
func (f *finder) meeting(b *failure, n roster.NodeIndex) bool {
	start, ok := f.Start(n, b.First)
	if !ok {
		return false
	}
	since := corrected.Span{From: start, To: b.First - 1}
	if b.Until.Sub(start) >= threshold.StartupTime || b.Open && b.lasts() || f.Talked(b.Link, since) {
		return false
	}
	return b.First.Sub(start) < threshold.ClusterRestart || // or it has not taken part yet: Kudu's masters wait for each other
		!slices.ContainsFunc(b.voters, func(v roster.NodeIndex) bool { return f.Talked(evidence.Link{From: n, To: v}, since) })
}

// ran reports whether a node demonstrably ran while a link of it failed. What it wrote as the failure ended does not count: it may have
// woken just then.
func (f *finder) ran(n roster.NodeIndex, b *failure) bool {
	const rounding = 1_000_000
	within := corrected.Span{From: b.First, To: b.Until}
	if !b.Open {
		within.To -= threshold.PromptRead + corrected.Time(rounding*numeric.Bit(f.Roster.Logs[b.Refs[0].Log].Sink.Coarse))
	}
	if f.Filtered(n) && b.closedBy == n && b.Last.Sub(b.First) > 2*threshold.StartBanner {
		// Its next start has warnings, and nothing that says that it is one.
		return f.Acted(n, corrected.Span{From: b.First, To: b.Last - threshold.StartBanner})
	}
	if b.resent || f.Acted(n, within) || f.Grew(n, b.Until) {
		return true
	}
	p := f.Node(n)
	if b.Counts[evidence.UnreadCall] > 1 && b.neverRead && p.Profile.PeerStreams && f.Wrote(n, corrected.Span{From: b.Last, To: timeline.Forever}) {
		return true // it would have found the calls on its stream when it woke
	}
	// Its silence may have been explained by a call that it read only after it had written again.
	unexplained := f.Unexplained(n, b.First)
	return p.HasLines && f.First(n) < b.Begun && f.Last(n) >= b.Until && b.Until.Sub(b.First) > threshold.TooLate &&
		(len(unexplained) == 0 || f.Corrected(n, unexplained[0].From) >= b.Until)
}

// claim says how the failure is known.
func (b *failure) claim() claim.Claim {
	kind := [evidence.Signs]claim.Kind{evidence.UnreadCall: claim.UnreadCall, evidence.MissedLeader: claim.MissedLeader, evidence.MissedQuorum: claim.MissedQuorum,
		evidence.BrokenStream: claim.BrokenStream, evidence.MarkedDown: claim.MarkedDown, evidence.FailedCall: claim.FailedCall}[b.Sign]
	lost := claim.Count{N: b.Counts[evidence.UnreadCall]}
	span := claim.Between(b.First, b.Until)
	span.Open = b.Open
	return claim.New(kind).Of(b.From, b.To).Over(span).By(b.Refs...).With("lost", claim.If(lost.N > 1, lost))
}
