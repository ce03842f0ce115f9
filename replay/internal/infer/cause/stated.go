package cause

import (
	"math"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// The causes that warnings state.

func (f *finder) removedMembers() {
	for _, c := range f.complaints(text.ReasonExpelled) {
		fault := f.stated(check.MemberRemoved, c.claim(claim.Removed), "it was removed from the cluster")
		fault.Holds, fault.stops, fault.Advice = true, true, claim.Advice(claim.Removed)
		f.plannedRemoval(fault)
	}
}

func (f *finder) failedHandshakes() {
	for _, c := range f.complaints(text.ReasonCertificate) {
		if len(c.Nodes) == 1 { // a handshake with no known peer may be that of any client
			f.stated(check.TLSFailure, c.claim(claim.HandshakeFailed), c.sample).Role = Passive
		} else {
			f.stated(check.TLSFailure, c.claim(claim.UnreachedByTLS), c.sample)
		}
	}
}

func (f *finder) clockDifferences() {
	for _, c := range f.complaints(text.ReasonClockDifference) {
		says := c.claim(claim.ClockOff)
		if len(c.Nodes) > 1 && c.most > 0 {
			says = says.As(claim.PeerClockOff).
				With("varies", claim.Flag(c.least < c.most)).
				With("offset", claim.Exactly(c.most))
		}
		f.stated(check.ClockDifference, says, c.sample).Role = Passive
	}
}

// stated takes up an error, and returns its fault. Its lines are repeated while it lasts, and none tells of its end.
func (f *finder) stated(name string, says claim.Claim, reason string) *Fault {
	says.Spans = []claim.Span{claim.Unended(claim.At(says.From()), says.To())}
	f.out.faults = append(f.out.faults, Fault{
		Claim: says, Cause: report.CauseError, Cluster: f.Node(says.Nodes[0]).Cluster, Reason: reason,
		Findings: []claim.Finding{{Claim: says, Name: name}}, verbatim: true,
	})
	return &f.out.faults[len(f.out.faults)-1]
}

// complaint is all that a node says of one cause, and of one peer or of none.
type complaint struct {
	claim.Claim
	count       int
	least, most int64 // of the times that its lines state
	sample      string
}

func (c *complaint) claim(kind claim.Kind) claim.Claim {
	return c.As(kind).With("error", claim.Quote(c.sample)).With("count", claim.If(c.count > 1, claim.Counted(c.count)))
}

// complaints returns who states a cause, and of whom. Warnings that made no statement count too: they name no peer.
func (f *finder) complaints(cause text.Reason) (all []*complaint) {
	of, stated := map[evidence.Link]*complaint{}, map[*warning.Group]bool{}
	add := func(l evidence.Link, when corrected.Span, sample string, count int, lines ...logfile.Ref) *complaint {
		c := of[l]
		if c == nil {
			c = &complaint{Claim: claim.Claim{Nodes: claim.Nodes{l.From, l.To}[:1+numeric.Bit(l.To != roster.None)]}.During(when.From, when.To), least: math.MaxInt64, sample: format.ClipError(sample)}
			of[l], all = c, append(all, c)
		}
		c.Spans[0], c.count, c.Lines = claim.Between(min(c.From(), when.From), max(c.To(), when.To)), c.count+count, append(c.Lines, lines...)
		return c
	}
	for i := range f.Facts {
		l := &f.Facts[i]
		if g := f.Warnings.Of(l); l.Statement != nil && (l.Statement.Reason == cause || g != nil && g.Reason == cause) {
			if stated[g] = true; l.Kind != text.Dies || cause == text.ReasonExpelled { // else the end of its process quotes it
				c := add(evidence.Link{From: l.Node, To: l.Peer}, corrected.Span{From: l.At, To: l.At}, l.Statement.Text, 1, l.Ref)
				c.least, c.most = min(c.least, l.Statement.Length), max(c.most, l.Statement.Length)
			}
		}
	}
	for _, g := range f.Warnings.Stating(cause) {
		if !stated[g] {
			add(evidence.Link{From: g.Node, To: roster.None}, g.Span(), f.Warnings.Quote(g.Refs[0]), g.Count, g.Refs...)
		}
	}
	return all
}

// repeatedErrors finds logs that are mostly one error, whatever its words, in clusters of which nothing else is known.
func (f *finder) repeatedErrors() {
	const often, lasting = 3, 8_000_000
	known := map[int]bool{}
	for _, k := range f.Faults {
		known[k.Cluster] = known[k.Cluster] || k.Role != Noted || len(k.Findings) > 0 || len(k.samples) >= often
	}
	for _, g := range f.Warnings.Groups {
		if g.Node == roster.None || g.Count < often || g.Template == text.OtherWarnings || known[f.Node(g.Node).Cluster] ||
			!g.Error && !wording.Failure(f.Warnings.Quote(g.Refs[0])) ||
			2*g.Count <= f.Records(g.Node) || len(f.InCluster(g.Node, troubles)) > 0 {
			continue
		}
		span, words := g.Span(), format.ClipError(f.Warnings.Quote(g.Refs[0]))
		says := claim.New(claim.RepeatedError).Of(g.Node).During(span.From, span.To).By(g.Refs...).
			With("error", claim.Quote(words)).
			With("count", claim.Counted(g.Count))
		fault := f.stated(check.RepeatedError, says, words)
		if wording.Symptom(words) || span.To.Sub(span.From) < lasting { // any fault may have led to it
			fault.Role = Noted
		}
	}
}

var troubles = evidence.Where(func(f *timeline.Fact) bool {
	reason := f.Statement.Reason
	return f.Kind == text.Slow || f.Kind == text.StepsDown || reason == text.ReasonNotJoined || reason == text.ReasonNoLeader
})
