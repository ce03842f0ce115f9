package check

import (
	"slices"

	"tabletop/engine/trace"
)

// OfCluster returns one cluster's part of a trace, and the findings about it in terms of that part.
func OfCluster(whole *trace.Trace, findings []Finding, cluster int) (part *trace.Trace, own []Finding) {
	if whole.Clusters() < 2 {
		return whole, findings
	}
	part, was := whole.OfCluster(cluster)
	begin := whole.Begins()[cluster]
	for _, f := range findings {
		if f.Cluster != cluster {
			continue
		}
		events := f.Events
		f.Cluster, f.From, f.To, f.Events = 0, f.From-begin, f.To-begin, nil
		for _, e := range events {
			if i, ok := slices.BinarySearch(was, e); ok {
				f.Events = append(f.Events, trace.EventID(i))
			}
		}
		own = append(own, f)
	}
	return part, own
}
