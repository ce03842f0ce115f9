package store

import (
	"slices"
	"time"

	"tabletop/engine/trace"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// Faults helps to rebuild the nodes' states for a trace that was saved without them, as earlier releases did. It reads
// from the trace's stored report those faults that the events do not show, such as bad links and slow disks. It returns
// nil if the states were saved, or if there is no usable report.
func Faults(t *trace.Trace, r *report.Report, index map[string]roster.NodeIndex) (all []cause.Fault) {
	s, err := decode(t.Header.Report)
	usable := err == nil && s.Version <= storedVersion && s.TraceHash == r.TraceHash
	if !usable || s.chronicles != nil || s.validate(t, r) != nil {
		return nil
	}
	inEvents := []report.CauseKind{report.CausePause, report.CauseCrash, report.CauseShutdown, report.CauseMaintenance}
	for _, n := range s.Incidents {
		for _, k := range n.Cause.Each() {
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
		at, _ := time.Parse(time.RFC3339Nano, stamp) // An invalid time becomes zero, which is outside the trace.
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
	for _, ends := range k.Links {
		f.Links = append(f.Links, [2]roster.NodeIndex{index[ends[0]], index[ends[1]]})
	}
	for _, s := range k.Spans {
		f.Spans = append(f.Spans, claim.Between(timeOf(s.From), timeOf(s.To)))
	}
	return f
}
