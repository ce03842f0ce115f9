package replay

import (
	"encoding/json"
	"slices"
	"time"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// storedFaults returns those that a trace's report has and its events lack: of links, disks and the like. Earlier
// releases stored no states, and with these the states that are found anew have them all the same.
func storedFaults(m *Import, index map[string]roster.NodeIndex) (all []cause.Fault) {
	var s stored
	err := json.Unmarshal(m.Trace.Header.Report, &s)
	if err != nil || s.States != nil || s.Version > storedVersion || s.TraceHash != m.Report.TraceHash || s.check(m) != nil {
		return nil
	}
	inEvents := []report.CauseKind{report.CausePause, report.CauseCrash, report.CauseShutdown, report.CauseMaintenance}
	for _, n := range s.Incidents {
		parts := n.Cause.Parts
		if len(parts) == 0 {
			parts = []report.Cause{n.Cause}
		}
		for _, k := range parts {
			unrecognised := k.Kind == report.CauseUnknown && len(k.Candidates) == 0
			if !slices.Contains(inEvents, k.Kind) && !unrecognised {
				all = append(all, faultOf(k, n.Cluster, index))
			}
		}
	}
	return all
}

func faultOf(k report.Cause, cluster int, index map[string]roster.NodeIndex) cause.Fault {
	timeOf := func(stamp string) corrected.Time {
		at, _ := time.Parse(time.RFC3339Nano, stamp) // a damaged one lies outside of the trace
		return corrected.Time(at.UnixMicro())
	}
	f := cause.Fault{Cause: k.Kind, Cluster: cluster}
	if k.Evidence == report.Inferred {
		f.Basis = claim.Inferred
	}
	for _, id := range k.Nodes {
		if n, ok := index[id]; ok {
			f.Nodes = append(f.Nodes, n)
		}
	}
	for _, s := range k.Spans {
		f.Spans = append(f.Spans, claim.Between(timeOf(s.From), timeOf(s.To)))
	}
	return f
}
