package incidents

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/analyze"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/roster"
	"tabletop/replay/report"
)

// Step is one claim of an incident's chain of evidence. The first of its lines is the one that decides it.
type Step struct {
	Kind  report.StepKind
	About report.StepSubject
	claim.Claim
}

// causeSteps are the causes, and the first few lines of evidence for the one that decided.
func causeSteps(n *Incident, causes claim.Claims) (all []Step) {
	details := n.Cause.Details[:min(len(n.Cause.Details), shown)]
	for _, says := range slices.Concat(causes, details) {
		all = append(all, Step{Kind: report.StepCause, Claim: says})
	}
	return all
}

// clusterSteps are the first changes of leader, and the first finding of each kind that does not repeat the cause.
func (c *cluster) clusterSteps(n *Incident) (all []Step) {
	for _, change := range n.Changes[:min(len(n.Changes), shown)] {
		elected := change.Span().To
		all = append(all, Step{Kind: report.StepCluster, Claim: change.Over(claim.Span{From: elected, To: elected})})
	}
	seen := map[string]bool{}
	for _, i := range n.Findings {
		f := &c.Findings[i]
		if n.Harm != nil && OfOneTablet(f) || Slight(f) {
			continue
		}
		if Matters(f) && !check.Contradicts(f.Kind) && !seen[f.Kind] && !n.Repeats(f) {
			seen[f.Kind] = true
			all = append(all, Step{Kind: report.StepCluster, Claim: Gist(f)})
		}
	}
	all = append(all, c.tabletSteps(n)...)
	for _, says := range said(c.waited(n), c.forced(n), c.withoutServers(n)) {
		all = append(all, Step{Kind: report.StepCluster, Claim: says})
	}
	rebuilt, _ := n.SoftState.Value("parts").(claim.Claims)
	for _, says := range rebuilt {
		all = append(all, Step{Kind: report.StepCluster, Claim: says, About: report.AboutSoftState})
	}
	slices.SortStableFunc(all, func(a, b Step) int { return cmp.Compare(a.From(), b.From()) })
	return all
}

// Slight reports whether a finding is a slow sync or two, as any busy machine has.
func Slight(f *analyze.Finding) bool { return f.Kind == check.SlowDisk && !Alarming(f) }

// Repeats reports whether a finding says no more than the cause of its incident.
func (n *Incident) Repeats(f *analyze.Finding) bool {
	switch {
	case slices.Contains(n.Faults, f.Fault):
		return true
	case f.Claim.Kind == claim.ConfigForced:
		return true
	case f.Kind == check.IdentityChanged:
		return slices.ContainsFunc(n.Faults, func(k *cause.Fault) bool { return k.Wipe != nil && k.Shares(f.Claim.Nodes) })
	case f.Kind == check.PeerView:
		return n.Cause.Kind != claim.Unrecognised
	case f.Kind == check.DoubtfulPause:
		return slices.ContainsFunc(n.Faults, func(k *cause.Fault) bool { return len(k.Candidates) > 0 })
	}
	return false
}

// clientSteps are the first wrong answer, and the operations that failed.
func (c *cluster) clientSteps(n *Incident) (all []Step) {
	if i := slices.IndexFunc(n.Findings, func(i int) bool { return check.Contradicts(c.Findings[i].Kind) }); i >= 0 {
		says := Gist(&c.Findings[n.Findings[i]])
		all = append(all, Step{Kind: report.StepClients, Claim: says.During(says.To(), says.To())})
	}
	if len(n.Failed) == 0 {
		return all
	}
	says := failed(n.Failed).During(n.Failed[0].From, n.To)
	counts := map[roster.NodeIndex]int{}
	for i, o := range n.Failed {
		if counts[o.Server] == 0 && o.Server != roster.None {
			says.Nodes = append(says.Nodes, o.Server)
		}
		counts[o.Server]++
		if i < 2*shown {
			says.Lines = append(says.Lines, o.Line)
		}
	}
	if len(counts) > 1 {
		var servers claim.List
		for _, server := range says.Nodes {
			servers = append(servers, claim.New(claim.CallsAt).Of(server).With("count", claim.Counted(counts[server])))
		}
		says = says.As(claim.CallsFailedAt).With("servers", servers)
	}
	return append(all, Step{Kind: report.StepClients, Claim: says})
}
