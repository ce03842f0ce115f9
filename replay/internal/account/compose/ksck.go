package compose

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/ksck"
	"tabletop/replay/report"
)

// ksckAlone summarizes the output of ksck, Kudu's health check. It returns nothing if there are server logs as well.
func (m *Composer) ksckAlone() (all []report.Headline) {
	for _, l := range m.Roster.Logs {
		if l.Ksck == nil || len(m.Roster.Nodes) > 0 {
			continue
		}
		if hosts := l.Ksck.Unavailable; len(hosts) > 0 {
			says := claim.New(claim.KsckUnanswered).With("count", claim.Counted(len(hosts))).With("hosts", quotes(hosts))
			all = append(all, report.Headline{Text: m.Words.Sentence(says), Topic: report.TopicFinding})
		}
		for _, health := range []string{"unavailable", "conflicted", "under-replicated", "recovering"} {
			tablets := slices.DeleteFunc(slices.Clone(l.Ksck.Tablets), func(t ksck.Tablet) bool { return t.Health != health })
			if len(tablets) > 0 {
				all = append(all, report.Headline{Text: m.Words.Sentence(ksckFound(tablets)), Topic: report.TopicFinding})
			}
		}
	}
	return all[:min(len(all), summary.MaxLines)]
}

func quotes(names []string) (all claim.List) {
	for _, name := range names {
		all = append(all, claim.Quote(name))
	}
	return all
}

// ksckFound returns a claim that counts tablets with the same health, and names their tables and failing hosts.
func ksckFound(tablets []ksck.Tablet) claim.Claim {
	tables, hosts := map[string]bool{}, map[string]bool{}
	for _, t := range tablets {
		tables[t.Table] = true
		for _, host := range t.Failing {
			hosts[host] = true
		}
	}
	listed := func(names map[string]bool) claim.List { return quotes(sorting.Sorted(maps.Keys(names))) }
	return claim.New(claim.KsckFound).
		With("count", claim.Counted(len(tablets))).
		With("health", claim.Quote(tablets[0].Health)).
		With("tables", listed(tables)).
		With("hosts", listed(hosts))
}
