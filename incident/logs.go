package incident

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay"
)

// OfLogs finds the incident of one cluster of an import, or with a negative number the gravest of any. The times of a window are those of
// the whole import, and that of a finding is its cluster's.
func OfLogs(logs *replay.Import, cluster int, o Options) (best *Incident, err error) {
	if n := logs.Trace.Clusters(); cluster >= n {
		return nil, fmt.Errorf("there is no cluster %d: the logs have %s", cluster, trace.Counted(n, "cluster"))
	}
	begins, err := logs.Trace.Begins(), ErrSystem
	for c := range logs.Trace.Clusters() {
		if cluster >= 0 && c != cluster {
			continue
		}
		t, findings := check.OfCluster(logs.Trace, logs.Findings, c)
		in, why := Find(t, findings, Options{earlier(o.Since, begins[c]), earlier(o.Until, begins[c]), o.Around, patience(logs, c), logs.ElectionTimeout(c)})
		if why == nil && (best == nil || in.rank() < best.rank()) {
			best = in
			in.addAddresses(logs, c)
		} else if why != nil && (errors.Is(err, ErrSystem) || errors.Is(err, ErrNothing) && !errors.Is(why, ErrSystem)) {
			err = why
		}
	}
	if best == nil {
		return nil, err
	}
	return best, nil
}

// addAddresses says who is who where the logs give nodes no names but letters.
func (in *Incident) addAddresses(logs *replay.Import, cluster int) {
	for _, n := range logs.Report.Nodes {
		if i := slices.IndexFunc(in.Members, func(m Node) bool { return m.Was == n.Name }); i >= 0 && n.Cluster == cluster && len(n.Name) == 1 {
			in.Members[i].Was += " (" + cmp.Or(n.Address, n.ID) + ")"
		}
	}
}

func earlier(at *trace.Time, by trace.Time) *trace.Time {
	if at == nil {
		return nil
	}
	return new(*at - by)
}

func (in *Incident) rank() int { return slices.Index(append(gravest(), ""), in.Finding.Kind) }

// patience is the median time after which a cluster's clients gave up for a timeout, 0 if none did.
func patience(logs *replay.Import, cluster int) trace.Time {
	var waited []trace.Time
	for _, o := range logs.Report.Operations {
		if o.Cluster == cluster && o.GaveUp != nil && o.GaveUp.TimedOut() {
			waited = append(waited, o.GaveUp.WaitedUS)
		}
	}
	if slices.Sort(waited); len(waited) == 0 {
		return 0
	}
	return waited[len(waited)/2] / 100_000 * 100_000
}
