package cause

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
)

// promptUnsealing is Vault's election timeout in microseconds. Every Vault server starts sealed, which is reported as a
// fault only if the server is not unsealed within this time.
const promptUnsealing = 5_000_000

// seals adds a fault for each period in which a Vault server was sealed. Such a period runs between these lines:
//
//	marked as sealed
//	vault is unsealed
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
			// A prompt unsealing after a start is normal. But a server that was never unsealed is always reported: it
			// logs nothing while sealed, so it may have waited much longer than its log shows.
			if !span.Open && span.Length().US < promptUnsealing {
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
