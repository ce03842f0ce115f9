package cause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var voteRequests = evidence.OfKind(text.WasAsked, text.Votes)

// crossedOneWayAtOnce reports whether a message got through as soon as a cut was noticed, while the way back is never seen
// to work. That fits a cut in one direction as well as one that has healed.
func crossedOneWayAtOnce(failures []*linkFailure, crossed corrected.Time) bool {
	return slices.ContainsFunc(failures, func(b *linkFailure) bool {
		isAtOnce := !b.Open && b.Until == crossed && crossed.Sub(b.First) < threshold.TooLate
		return isAtOnce && slices.ContainsFunc(failures, func(other *linkFailure) bool { return other.Open })
	})
}

// withDirection notes in the claim of a partition that vote requests still crossed it in one direction. That is the
// best hint at where to look, such as a firewall rule for outgoing packets.
func (c *cut) withDirection(partition Fault, side []roster.NodeIndex) claim.Claim {
	// An older failure of a link may be what makes the cut look complete, although some paths still worked.
	if len(c.all) > len(c.fresh) {
		return partition.Claim
	}
	// A request at either end of the cut may have been sent before it began, or have arrived after it healed.
	during := corrected.Span{From: c.fresh[0].First, To: c.window().To - threshold.TooLate}
	crossed := func(from, to []roster.NodeIndex) bool {
		return slices.ContainsFunc(to, func(receiver roster.NodeIndex) bool {
			fromOtherSide := func(f *timeline.Fact) bool { return slices.Contains(from, f.Peer) }
			return c.Stated(receiver, voteRequests).Within(during.From, during.To).Find(fromOtherSide) != nil
		})
	}
	inward, outward := crossed(partition.Others, side), crossed(side, partition.Others)
	return partition.
		With("onlyInward", claim.Flag(inward && !outward)).
		With("onlyOutward", claim.Flag(outward && !inward))
}
