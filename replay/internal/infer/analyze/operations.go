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
	tabletFacts    = evidence.Where(func(f *timeline.Fact) bool { return check.OfGroup(timeline.GroupOf(f.Statement.Group)) != "" })
	replicaReasons = map[text.Reason]bool{text.ReasonCopyBegins: true, text.ReasonCreatesReplica: true}
)

// tabletOperations tells what operators did to Kudu's nodes.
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
	j.moves()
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

// forcedConfigs tells of the tablets that an operator gave a configuration without a majority, as one finding while
// they follow each other.
func (j *pass) forcedConfigs(n roster.NodeIndex) {
	if members := j.Members(n); len(members) == 0 || members[0] != n { // once for each cluster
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
			if f.Peer != roster.None { // it has reported that to a master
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

// explainAbsentReplicas accounts for the warnings with which each copy begins: a leader finds that a new member has no
// replica yet.
func (j *pass) explainAbsentReplicas() {
	for _, copied := range j.Tables.Copies {
		c := j.Tables.CopyOf(copied)
		during := corrected.Span{From: c.From - threshold.LateReport, To: c.To + threshold.LateReport}
		if f := j.Reported(c.Source, c.Target, absentReplicas).Within(during.From, during.To).First(); f != nil {
			j.Warnings.Explain(f.Ref, during)
		}
	}
}

// newServer tells of one that started without replicas when its cluster had tablets already.
func (j *pass) newServer(n roster.NodeIndex) {
	started, older := j.First(n), j.InCluster(n, tabletFacts).First()
	if !j.Unstarted(n, started-threshold.StartBanner) || len(j.Wipes(n)) > 0 || older == nil || started.Sub(older.At) < threshold.TooLate {
		return
	}
	first := j.Stated(n, tabletFacts).First()
	if first != nil && !replicaReasons[first.Statement.Reason] || j.About(n).Before(started).Find(timeline.MissesPeer) != nil {
		return
	}
	if f := j.Reported(roster.None, n, evidence.Registrations).From(started).First(); f != nil {
		j.add(check.Maintenance, claim.New(claim.ServerAdded).Of(n).During(f.At, f.At).By(f.Ref)).Routine = true
	}
}

// moves tells the copies of healthy tablets, as one finding while they follow each other.
func (j *pass) moves() {
	runs := map[int][]tables.Copy{} // by cluster
	tell := func(run []tables.Copy) {
		if len(run) > 0 {
			j.add(check.Maintenance, tables.Copying(claim.ReplicasMoved, run)).Routine = true
		}
	}
	for _, c := range j.Tables.Moves {
		run := runs[c.Tablet.Cluster]
		if len(run) > 0 && c.From.Sub(run[len(run)-1].To) > episodeGap {
			tell(run)
			run = nil
		}
		runs[c.Tablet.Cluster] = append(run, c)
	}
	for cluster := range len(j.Roster.Nodes) {
		tell(runs[cluster])
	}
}
