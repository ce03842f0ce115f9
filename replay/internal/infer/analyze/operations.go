package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var (
	tabletFacts = evidence.Where(func(f *timeline.Fact) bool {
		return check.OfGroup(timeline.GroupOf(f.Statement.Group)) != ""
	})
	replicaReasons = map[text.Reason]bool{text.ReasonCopyBegins: true, text.ReasonCreatesReplica: true}
)

// tabletOperations reports operators' planned work on a Kudu cluster: changes of masters, maintenance mode, quiescing,
// new tablet servers and replica moves.
func (j *pass) tabletOperations() {
	for n, p := range roster.ByNode(j.Roster.Nodes) {
		if p.Kind != trace.TabletServer {
			j.masterChanges(n)
			continue
		}
		for _, m := range j.Maintenance(n) {
			span := claim.Between(m.From, m.To)
			if m.To == timeline.Forever {
				span = claim.Unended(claim.At(m.From), j.end(n))
			}
			says := claim.New(claim.InMaintenanceMode).Of(n).Over(span).By(m.Lines...)
			if m.Quiescing {
				says.Kind = claim.Quiesced
			}
			j.add(check.Maintenance, says).Routine = true
		}
		j.newServer(n)
	}
	j.plannedCopies(claim.ReplicasMoved, j.Tables.Moves)
	j.plannedCopies(claim.ReplicasAdded, j.Tables.Additions)
	j.explainAbsentReplicas()
}

func (j *pass) masterChanges(n roster.NodeIndex) {
	for _, f := range j.Reported(roster.None, n, evidence.MasterChanges) {
		says := claim.New(claim.Added).Of(n).During(f.At, f.At).By(f.Ref)
		if f.Statement.Reason == text.ReasonMasterRemoved {
			says.Kind = claim.TakenOut
		}
		j.add(check.Maintenance, says).Routine = true
	}
}

var forcings = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Unsafe })

// forcedConfigs reports the tablets on which an operator forced a Raft configuration without a majority. Changes in
// close succession form one finding.
//
//	PROCEEDING WITH UNSAFE CONFIG CHANGE ON THIS SERVER, …
func (j *pass) forcedConfigs(n roster.NodeIndex) {
	if members := j.Members(n); len(members) == 0 || members[0] != n { // Run only once for each cluster.
		return
	}
	apart := func(before, next *timeline.Fact) bool { return next.At.Sub(before.At) > episodeGap }
	for _, lines := range j.InCluster(n, forcings).Split(apart) {
		says, tablets := claim.New(claim.ConfigForced).By(lines.Telling()...), map[string]bool{}
		for _, f := range lines {
			if tablets[f.Statement.Group] {
				continue
			}
			tablets[f.Statement.Group] = true
			server := f.Node
			if f.Peer != roster.None {
				// A master wrote this line, and its peer is the tablet server that reported the forced change.
				server = f.Peer
			}
			if !slices.Contains(says.Nodes, server) {
				says.Nodes = append(says.Nodes, server)
			}
			says = says.During(lines[0].At, f.At).Shown(f.At + threshold.WakeWindow)
		}
		j.add(check.JoinPhase, says.With("count", claim.Counted(len(tablets))))
	}
}

var absentReplicas = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonReplicaAbsent })

// explainAbsentReplicas marks as explained the warnings that accompany every tablet copy, in which the leader finds
// that the new member has no replica yet:
//
//	… Couldn't send request to peer … Error code: TABLET_NOT_FOUND …
func (j *pass) explainAbsentReplicas() {
	for _, copied := range j.Tables.Copies {
		c := j.Tables.CopyOf(copied)
		during := corrected.Span{From: c.From - threshold.LateReport, To: c.To + threshold.LateReport}
		if f := j.Reported(c.Source, c.Target, absentReplicas).Within(during.From, during.To).First(); f != nil {
			j.Warnings.Explain(f.Ref, during)
		}
	}
}

// newServer reports a tablet server that was added to a running cluster. It recognizes one by its starting without
// replicas when the cluster already had tablets.
func (j *pass) newServer(n roster.NodeIndex) {
	started, older := j.First(n), j.InCluster(n, tabletFacts).First()
	clusterIsOlder := older != nil && started.Sub(older.At) >= threshold.TooLate
	if !clusterIsOlder || !j.Unstarted(n, started-threshold.StartBanner) || len(j.Wipes(n)) > 0 {
		return
	}
	first := j.Stated(n, tabletFacts).First()
	hadReplicas := first != nil && !replicaReasons[first.Statement.Reason]
	if hadReplicas || j.About(n).Before(started).Find(timeline.MissesPeer) != nil {
		return
	}
	if f := j.Reported(roster.None, n, evidence.Registrations).From(started).First(); f != nil {
		j.add(check.Maintenance, claim.New(claim.ServerAdded).Of(n).During(f.At, f.At).By(f.Ref)).Routine = true
	}
}

// plannedCopies reports the copies that operators requested. Copies in close succession form one finding.
func (j *pass) plannedCopies(kind claim.Kind, copies []tables.Copy) {
	// This maps each cluster to the copies that have been collected for its next finding.
	runs := map[int][]tables.Copy{}
	addFinding := func(run []tables.Copy) {
		if len(run) > 0 {
			j.add(check.Maintenance, tables.Copying(kind, run)).Routine = true
		}
	}
	for _, c := range copies {
		run := runs[c.Tablet.Cluster]
		if len(run) > 0 && c.From.Sub(run[len(run)-1].To) > episodeGap {
			addFinding(run)
			run = nil
		}
		runs[c.Tablet.Cluster] = append(run, c)
	}
	for cluster := range len(j.Roster.Nodes) {
		addFinding(runs[cluster])
	}
}
