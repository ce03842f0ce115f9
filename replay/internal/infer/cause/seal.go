package cause

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
)

// promptUnsealing is within which time an unsealing counts as part of the start, in microseconds. It is Vault's
// election timeout.
const promptUnsealing = 5_000_000

// seals adds the times in which a server of Vault was sealed.
func (f *finder) seals(n roster.NodeIndex) {
	for _, s := range f.Seals(n) {
		f.addAbsent(n, s.From, s.To)

		span := claim.Between(s.From, s.To)
		var advice claim.Advice
		if s.To == timeline.Forever {
			span, advice = claim.Unended(span.From, f.End(n)), claim.Advice(claim.Sealed)
		}
		kind := claim.Sealed
		if s.AtStart {
			kind = claim.SealedAfterStart
			if !span.Open && span.Length().US < promptUnsealing { // one that waits writes nothing, so its log may end at once
				continue
			}
		}
		f.add(Fault{
			Claim:  claim.New(kind).Of(n).Over(span).By(s.Lines...),
			Cause:  report.CauseShutdown,
			Reason: report.Sealed,
			Holds:  true,
			Advice: advice,
		})
	}
}
