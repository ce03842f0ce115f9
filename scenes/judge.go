package scenes

import (
	"fmt"
	"maps"
	"slices"

	"tabletop/scenes/internal/condition"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// resolve finds a node by a name that a let has given, else as the cluster does.
func (r *runner) resolve(name string) (trace.NodeID, error) {
	if id, ok := r.names[name]; ok {
		if id == 0 {
			return 0, fmt.Errorf("nobody was %s", name)
		}
		return id, nil
	}
	if replica, ok := vocab.ParseReplicaName(name); ok {
		server, _, err := r.findReplica(replica)
		return server, err
	}
	return r.cluster.Resolve(name)
}

// findReplica finds a replica whose server may be named by a let.
func (r *runner) findReplica(name vocab.ReplicaName) (trace.NodeID, trace.GroupID, error) {
	if id := r.names[name.Node]; id != 0 {
		name.Node = r.cluster.Record().Info(id).ID
	}
	r.noteTablet(name.Tablet)
	return r.cluster.FindReplica(name)
}

func (r *runner) tabletGroup(name vocab.ReplicaName) trace.GroupID {
	_, group, _ := r.findReplica(name) // The judge reports the error when it resolves the same name.
	return group
}

// otherFollower is a role that only a let can use: a running master that does not lead, one without a name if there is any.
const otherFollower = "other-follower"

// find returns the node that a let names, 0 if nobody has the role now.
func (r *runner) find(l *let) trace.NodeID {
	found := r.findOne(l.node)
	if l.otherwise != "" && (found == 0 || trace.Process(r.cluster.Record().Node(found).Process.V) != trace.Running) {
		return r.findOne(l.otherwise)
	}
	return found
}

func (r *runner) findOne(name string) trace.NodeID {
	found, err := r.resolve(name)
	if err == nil || name != otherFollower {
		return found
	}
	b, named := r.cluster.Record(), slices.Collect(maps.Values(r.names))
	for i, n := range slices.Backward(b.Nodes()) {
		id := trace.NodeID(i + 1)
		if condition.InMainGroup(n) && !r.judge.Leads(id) && trace.Process(b.Node(id).Process.V) == trace.Running &&
			(found == 0 || slices.Contains(named, found) || !slices.Contains(named, id)) {
			found = id
		}
	}
	return found
}

// simulation shows a runner's cluster to the judge of conditions.
type simulation struct {
	*trace.Builder
	runner *runner
	soFar  *trace.Trace
}

// Trace overwrites its last result, because a condition may ask for it after every event.
func (s simulation) Trace() *trace.Trace {
	*s.soFar = *s.Snapshot(s.Now())
	return s.soFar
}

func (s simulation) Now() trace.Time                           { return s.runner.cluster.Now() }
func (s simulation) Group() trace.GroupID                      { return s.runner.cluster.Group() }
func (s simulation) Resolve(name string) (trace.NodeID, error) { return s.runner.resolve(name) }
func (s simulation) Mark(name string) trace.Time               { return s.runner.marks[name] }
func (s simulation) FirstAfterMark(name string) trace.EventID  { return s.runner.afterMarks[name] }

func (r *runner) newJudge() *condition.Judge {
	record := r.cluster.Record()
	return &condition.Judge{
		Run:     &simulation{Builder: record, runner: r, soFar: new(trace.Trace)},
		Outline: record.Outline(),
		Members: r.scene.system().Kinds[0].Name,
		Request: condition.Request{Readers: engine.Settings(r.settings).Int("clients")},

		TabletGroup: r.tabletGroup,
	}
}

// meets reports whether all of some conditions hold now.
func (r *runner) meets(all []condition.Condition) bool {
	return r.judge.VerdictOfAll(all) == condition.Met
}
