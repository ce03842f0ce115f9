package kudu

import (
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// task is an asynchronous RPC of a master to a tablet server, with its retries. A master that stops leading goes on with
// its tasks; they end when it is elected again, when the table is deleted, and at their deadline.
type task struct {
	catalog.Task
	number   uint64
	attempt  int
	call     uint64
	deadline trace.Time
	renewed  bool          // it was called for again since it was sent: that there is nothing to do it to is no answer any more
	waits    trace.EventID // since when it waits to be tried again
}

// The deadlines of tasks (tablet_creation_timeout_ms, unresponsive_ts_rpc_timeout_ms) and of one try
// (master_ts_rpc_timeout_ms).
const (
	creationLimit = 30_000_000
	taskLimit     = 3_600_000_000
	tryLimit      = 30_000_000
)

// start begins a task unless the same one is under way, for no older version of the schema and no older configuration.
func (m *Master) start(t catalog.Task) {
	if i := slices.IndexFunc(m.tasks, func(have *task) bool {
		return have.Kind == t.Kind && have.Tablet == t.Tablet && have.Server == t.Server && have.Member == t.Member &&
			have.Table.Version >= t.Table.Version && have.Consensus.Index >= t.Consensus.Index
	}); i >= 0 {
		m.tasks[i].renewed = true
		return
	}
	limit := trace.Time(taskLimit)
	if t.Kind == catalog.CreateReplica {
		limit = creationLimit
	}
	m.requests++
	k := &task{Task: t, number: m.requests, deadline: m.process.Local() + limit}
	m.tasks = append(m.tasks, k)
	m.try(k, m.raft.Cause())
}

// try sends a task's request. The leader of a tablet is looked up anew each time: in the persisted consensus state since
// KUDU-1353, before it in what reports have told this master alone.
func (m *Master) try(k *task, cause trace.EventID) {
	if m.overtaken(k) {
		m.end(k)
		return
	}
	if m.failsTasks {
		m.record.EmitText(trace.Event{At: m.Now(), Kind: trace.Note, Node: m.id, Group: m.group, Cause: cause},
			taskName(k.Task, m.names)+" is set to fail")
		m.end(k)
		return
	}
	k.attempt++
	k.renewed = false
	server := k.Server
	if server == "" {
		server = m.tabletLeader(k.Tablet)
	}
	to, ok := m.addresses[server]
	order := k.Task
	if k.Kind == catalog.AddReplica {
		order.Member = m.newcomer(k.Tablet)
	}
	switch {
	case server == "":
		m.later(k, vocab.Attempt{Obstacle: vocab.NoLeaderKnown}, cause)
	case !ok || m.descriptor(server) == nil:
		m.later(k, vocab.Attempt{Obstacle: vocab.NotRegistered, Server: server}, cause)
	case k.Kind == catalog.AddReplica && order.Member == "":
		m.later(k, vocab.Attempt{Obstacle: vocab.NoSpareServer}, cause)
	default:
		k.call = m.rpc.Call(&netsim.Message{To: to, Kind: trace.Request, Name: taskName(order, m.names), Body: order}, 0,
			min(tryLimit, max(1, k.deadline-m.process.Local())), cause)
		m.showTask(k, vocab.Attempt{Try: k.attempt, Result: "sent to " + server})
	}
}

func (m *Master) tabletLeader(tablet string) string {
	if !m.options.Behaviour.LeaderFromRows {
		return m.replicas[tablet].Leader
	}
	t, _ := m.image.Tablet(tablet)
	return t.Consensus.Leader
}

// overtaken reports whether a task was meant for a configuration that is not the tablet's any more: who decided on it has
// decided anew since.
func (m *Master) overtaken(k *task) bool {
	t, _ := m.image.Tablet(k.Tablet)
	return (k.Kind == catalog.AddReplica || k.Kind == catalog.EvictReplica) && t.Consensus.Index > k.Consensus.Index
}

// taskName is what the stage writes beside a task's message.
func taskName(t catalog.Task, n tabletNames) string {
	what := t.Kind.String() + " " + n.of(t.Tablet)
	if t.Member != "" {
		what += " " + t.Member
	}
	return what
}

// later tries a task again after a while.
func (m *Master) later(k *task, a vocab.Attempt, cause trace.EventID) {
	k.call, a.Try = 0, k.attempt
	k.waits = m.record.EmitText(trace.Event{At: m.Now(), Kind: trace.Note, Node: m.id, Group: m.group, Cause: cause},
		a.Note(taskName(k.Task, m.names)))
	m.showTask(k, a)
	at := m.process.Local() + a.Backoff() + m.random.load.Between(0, 49_000)
	if at >= k.deadline {
		m.end(k)
		return
	}
	m.process.Arm(proc.Timer{Kind: taskTimer, Arg: k.number}, at)
}

func (m *Master) showTask(k *task, a vocab.Attempt) {
	if !m.record.Outline() {
		m.record.SetCell(m.id, m.group, trace.Memory, k.cell(m.names), a.String())
	}
}

func (k *task) cell(n tabletNames) string {
	key := vocab.Tasks.Key(taskName(k.Task, n))
	if k.Server != "" {
		key += " " + k.Server
	}
	return key
}

func (m *Master) retry(number uint64) {
	if i := slices.IndexFunc(m.tasks, func(k *task) bool { return k.number == number }); i >= 0 {
		k := m.tasks[i]
		m.try(k, m.record.EmitText(trace.Event{At: m.Now(), Kind: trace.Timer, Node: m.id, Cause: k.waits},
			taskName(k.Task, m.names)+" again"))
	}
}

func (m *Master) byCall(call uint64) *task {
	if i := slices.IndexFunc(m.tasks, func(k *task) bool { return k.call == call }); i >= 0 {
		return m.tasks[i]
	}
	return nil
}

func (m *Master) taskAnswered(call uint64, r reply, at trace.EventID) {
	k := m.byCall(call)
	switch {
	case k == nil:
	case k.over(r.status) && !(k.renewed && r.status == catalog.NotFound):
		m.end(k)
	default:
		m.later(k, vocab.Attempt{Result: r.status.String()}, at)
	}
}

func (m *Master) taskFailed(call uint64) {
	if k := m.byCall(call); k != nil {
		m.later(k, vocab.Attempt{Result: "no answer"}, trace.NoEvent)
	}
}

// over reports whether an answer ends a task.
func (k *task) over(s catalog.Status) bool {
	switch s {
	case catalog.OK:
		return true
	case catalog.NotFound:
		return k.Kind == catalog.DeleteReplica || k.Kind == catalog.AlterReplica
	case catalog.AlreadyPresent:
		return k.Kind == catalog.CreateReplica
	case catalog.SchemaOutdated:
		return k.Kind == catalog.AlterReplica
	case catalog.ConfigChanged:
		return k.Kind != catalog.CreateReplica && k.Kind != catalog.AlterReplica
	}
	return false
}

func (m *Master) end(k *task) { m.abort(func(other *task) bool { return other == k }) }

// abort ends tasks. An answer that still comes is not read.
func (m *Master) abort(which func(*task) bool) {
	m.tasks = slices.DeleteFunc(m.tasks, func(k *task) bool {
		if !which(k) {
			return false
		}
		m.process.Disarm(proc.Timer{Kind: taskTimer, Arg: k.number})
		m.record.RemoveCell(m.id, m.group, trace.Memory, k.cell(m.names))
		return true
	})
}
