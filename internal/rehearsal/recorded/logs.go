package recorded

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/report"
)

// OfLogs builds an incident from the causes that a log import reports for one cluster. If cluster is negative, it takes
// the cluster whose clients were hurt most. Options.Since and Options.Until count from the start of the whole import,
// and Options.Around from the start of the cluster's trace.
func OfLogs(logs *replay.Import, cluster int, o Options) (*Incident, error) {
	number, err := Chosen(logs, cluster, o)
	if err == nil {
		o.Incident = number
		cluster = logs.Report.Incidents[number-1].Cluster
		in, err := ofCluster(logs, cluster, o)
		if err == nil {
			in.MastersRecovered = mastersRecovered(&logs.Report, cluster)
		}
		return in, err
	}
	for c := range logs.Trace.Clusters() {
		if t, _ := check.OfCluster(logs.Trace, nil, c); cluster < 0 || c == cluster {
			if members, _ := membersOf(t); len(members) > 0 {
				return nil, err
			}
		}
	}
	if errors.Is(err, ErrNothing) {
		err = whyNoSystem(&logs.Report)
	}
	return nil, err
}

// noRaftLines is a more specific ErrSystem, for logs of etcd that do not show its members.
type noRaftLines struct{}

func (noRaftLines) Error() string {
	return "these logs of etcd have no line of raft, so they show neither the members nor the leader: " +
		"add the logs of all members, from before the last election"
}

func (noRaftLines) Unwrap() error { return ErrSystem }

func whyNoSystem(r *report.Report) error {
	if slices.ContainsFunc(r.Files, func(f report.File) bool { return strings.HasPrefix(f.Dialect, "etcd-") }) {
		return noRaftLines{}
	}
	if slices.ContainsFunc(r.Nodes, func(n report.Node) bool { return n.Kind == trace.TabletServer.String() }) {
		return noMasters{}
	}
	return ErrSystem
}

// noMasters is a more specific ErrSystem, for logs that come only from Kudu's tablet servers.
type noMasters struct{}

func (noMasters) Error() string {
	return "these logs show no master of Kudu: add the logs of the masters"
}

func (noMasters) Unwrap() error { return ErrSystem }

// Chosen returns the number, counting from 1, of the incident that the options ask for. If they name none, it is the
// incident within their time range that hurt clients most.
func Chosen(logs *replay.Import, cluster int, o Options) (number int, err error) {
	all, begins := logs.Report.Incidents, logs.Trace.Begins()
	switch n := logs.Trace.Clusters(); {
	case cluster >= n:
		return 0, fmt.Errorf("there is no cluster %d: the logs have %s", cluster, trace.Counted(n, "cluster"))
	case o.Incident > len(all):
		return 0, fmt.Errorf("there is no incident %d: the logs have %s", o.Incident, trace.Counted(len(all), "incident"))
	case o.Incident > 0 && cluster >= 0 && cluster != all[o.Incident-1].Cluster:
		return 0, fmt.Errorf("incident %d is of cluster %d", o.Incident, all[o.Incident-1].Cluster)
	case o.Incident > 0:
		return o.Incident, nil
	}
	for i, n := range all {
		within := span{*cmp.Or(o.Since, new(-Never)), *cmp.Or(o.Until, new(Never))}
		if o.Around != nil {
			within = span{begins[n.Cluster] + *o.Around - incidentGap, begins[n.Cluster] + *o.Around + incidentGap}
		}
		isOfOtherCluster := cluster >= 0 && n.Cluster != cluster
		if isOfOtherCluster || since(logs.Origin, n.To) < within.from || since(logs.Origin, n.From) > within.to {
			continue
		}
		if number == 0 || compareHarm(&logs.Report, n, all[number-1]) > 0 {
			number = i + 1
		}
	}
	if number == 0 {
		return 0, ErrNothing
	}
	return number, nil
}

// since converts a report's timestamp to a time in a trace that begins at origin.
func since(origin int64, stamp string) trace.Time {
	t, _ := time.Parse(time.RFC3339Nano, stamp) // The report's timestamps are always valid.
	return trace.Time(t.UnixMicro() - origin)
}

// compareHarm is positive if incident a hurt its clients more than b did, and negative if it hurt them less.
func compareHarm(r *report.Report, a, b report.Incident) int {
	rank := func(n report.Incident) (rank int) {
		if slices.ContainsFunc(n.Findings, func(i int) bool { return check.Contradicts(r.Findings[i].Kind) }) {
			rank = 2
		}
		if n.Main {
			rank++
		}
		return rank
	}
	return cmp.Or(rank(a)-rank(b), a.WrongAnswers-b.WrongAnswers, a.FailedOperations-b.FailedOperations)
}

func ofCluster(logs *replay.Import, cluster int, o Options) (*Incident, error) {
	if ofHashicorp(&logs.Report, cluster) {
		return nil, errTiming
	}
	begins := logs.Trace.Begins()[cluster]
	o.Since, o.Until = earlier(o.Since, begins), earlier(o.Until, begins)
	o.Patience = cmp.Or(o.Patience, patience(logs, cluster))
	o.Stated = cmp.Or(o.Stated, logs.Configuration(cluster, since(logs.Origin, logs.Report.Incidents[o.Incident-1].From)))
	t, findings := check.OfCluster(logs.Trace, logs.Findings, cluster)
	r, err := newReader(t, findings, o)
	if errors.Is(err, ErrSystem) {
		return nil, whyNoSystem(&logs.Report)
	} else if err != nil {
		return nil, err
	}
	fromReport := &reportReader{reader: r, report: &logs.Report, cluster: cluster, origin: logs.Origin + int64(begins)}
	fromReport.leadersOfReport()
	fromReport.readWhoWasAsked(logs.Unlogged())
	r.consideredFailed = logs.ConsideredFailed(cluster, since(logs.Origin, logs.Report.Incidents[o.Incident-1].From))
	all, err := fromReport.choose(fromReport.faults(), o)
	if err != nil {
		return nil, err
	}
	in, err := r.read(all, o)
	if err == nil {
		fromReport.adoptOutages()
		in.addAddresses(logs, cluster)
		in.ComparedFrom = fromReport.origin + int64(r.recorded.from)
		in.ComparedTo = fromReport.origin + int64(r.recorded.to)
	}
	return in, err
}

// ofHashicorp reports whether a cluster runs hashicorp/raft, as Consul, Vault and Nomad do.
func ofHashicorp(r *report.Report, cluster int) bool {
	return slices.ContainsFunc(r.Files, func(f report.File) bool {
		isWriterInCluster := func(n report.Node) bool { return n.Cluster == cluster && slices.Contains(f.Nodes, n.ID) }
		return f.Dialect == "hashicorp-raft" && slices.ContainsFunc(r.Nodes, isWriterInCluster)
	})
}

// addAddresses sets each node's Was to the name that the report uses. If that name is only a letter, it appends the
// node's address.
func (in *Incident) addAddresses(logs *replay.Import, cluster int) {
	for _, n := range logs.Report.Nodes {
		for _, nodes := range [][]Node{in.Members, in.Servers} {
			i := slices.IndexFunc(nodes, func(m Node) bool { return in.IDs[m.Name] == n.ID })
			if i < 0 || n.Cluster != cluster {
				continue
			}
			nodes[i].Was = n.Name
			if len(n.Name) == 1 {
				nodes[i].Was += " (" + cmp.Or(n.Address, n.ID) + ")"
			}
		}
	}
}

func earlier(at *trace.Time, by trace.Time) *trace.Time {
	if at == nil {
		return nil
	}
	return new(*at - by)
}

// patience returns the median time after which a cluster's clients timed out, or 0 if none did.
func patience(logs *replay.Import, cluster int) trace.Time {
	var waited []trace.Time
	for _, o := range logs.Report.Operations {
		if o.Cluster == cluster && o.GaveUp != nil && o.GaveUp.TimedOut() {
			waited = append(waited, o.GaveUp.WaitedUS)
		}
	}
	return Median(waited) / 100_000 * 100_000
}

// Median sorts the numbers in place and returns the middle one. It returns 0 for an empty slice.
func Median[T ~int | ~int64](all []T) T {
	if len(all) == 0 {
		return 0
	}
	sorting.Sort(all)
	return all[len(all)/2]
}
