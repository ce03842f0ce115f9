package compose

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

// losses returns an incident's harm as numbers, such as how many tablets were unavailable and for how long. These
// numbers are later compared with a simulation of the incident. They are taken from the given claim, so that they agree
// with the report's text.
func (m *Composer) losses(damage claim.Claim) (all []report.Loss) {
	harms, _ := damage.Value("what").(claim.Claims)
	for _, says := range harms {
		if inner, ok := says.Value("leaderless").(claim.Claim); ok {
			says = inner
		}
		count, counted := says.Value("count").(claim.Count)
		if inner, ok := says.Value("gap").(claim.Claim); ok {
			says = inner
		}
		loss := report.Loss{Kind: kindOfLoss(says), Count: 1, LeastUS: trace.Time(says.Span().Length().US), Open: says.Span().Open}
		if loss.Kind == "" {
			continue
		}
		if counted {
			loss.Count, loss.AtLeast = count.N, count.Bound == claim.Lower
		}
		if most, ok := says.Value("atMost").(claim.Length); ok {
			loss.MostUS = trace.Time(most.US)
		}
		says.Kind = claim.Lasted
		loss.Lasted = m.Words.Rounding().Text(says)
		all = append(all, loss)
	}
	return all
}

func kindOfLoss(says claim.Claim) chronicle.OutageKind {
	switch says.Kind {
	case claim.NoLeader:
		return chronicle.NoLeader
	case claim.NoMajority:
		return chronicle.NoMajority
	case claim.TabletsSuffered:
		if says.Value("unavailable") == claim.Flag(true) {
			return chronicle.Unavailable
		}
		return chronicle.UnderReplicated
	}
	return ""
}
