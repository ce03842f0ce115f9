package content

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/viewmodel"
)

// lookAhead bounds how many events behind the cursor a frame may search for a task's next try.
const lookAhead = 20_000

// Task is what a master wants of a tablet server, with its last try.
type Task struct {
	What string // "alter schema 44d2"
	vocab.Attempt
}

// Tablet returns the id of the tablet that the task is about.
func (k Task) Tablet() string { return vocab.TaskTablet(k.What) }

// Question is what a master asks itself while it cannot send the task.
func (k Task) Question(tablet vocab.TabletName) string {
	switch {
	case k.Obstacle == vocab.NoLeaderKnown && tablet.Table != "":
		return "Who leads " + tablet.String() + "?"
	case k.Obstacle == vocab.NoLeaderKnown:
		return "Who leads tablet " + tablet.String() + "?"
	case k.Obstacle == vocab.NoSpareServer:
		return "Where to put " + tablet.String() + "?"
	}
	return "Where is " + k.Server + "?"
}

// Next returns when a master tries the task again, false if that lies too far ahead: a try leaves a note.
func (k Task) Next(c *trace.Cursor, master trace.NodeID) (trace.Time, bool) {
	t, from := c.Trace(), c.Event()+1
	for e := from; int(e) < min(len(t.Events), int(from)+lookAhead); e++ {
		if ev := &t.Events[e]; ev.Kind == trace.Note && ev.Node == master && vocab.IsAttemptNote(t.Text(ev.Text), k.What) {
			return ev.At, true
		}
	}
	return 0, false
}

// Tasks is the tasks in a master's memory.
type Tasks struct {
	Stuck  int  // how many of them did not leave the master at their last try
	Latest Task // the one of those that was tried last
}

// ReadTasks finds the tasks in a master's memory.
func ReadTasks(n *viewmodel.Node) (tasks Tasks) {
	f, latest := n.Frame, trace.NoEvent
	for c := range query.Cells(f.Trace(), n.State, trace.Memory, vocab.Tasks) {
		a, ok := vocab.ParseAttempt(c.Text)
		if !ok || c.Group != f.Group {
			continue
		}
		isOver := a.Obstacle == vocab.NoSpareServer && !lacksSpareServer(n, vocab.TaskTablet(c.Name), c.Source)
		if a.Obstacle == vocab.NoObstacle || isOver {
			continue
		}
		if tasks.Stuck++; c.Source > latest {
			tasks.Latest, latest = Task{c.Name, a}, c.Source
		}
	}
	return tasks
}

// tasksInFocus returns the tasks in a master's memory, and whether the stop in sight is about them.
func tasksInFocus(n *viewmodel.Node) (all []Task, inFocus bool) {
	f := n.Frame
	if !aboutCell(f, n.ID, string(vocab.Tasks)) {
		return nil, false
	}
	for c := range query.Cells(f.Trace(), n.State, trace.Memory, vocab.Tasks) {
		all = append(all, Task{What: c.Name})
	}
	return all, true
}

// lacksSpareServer reports whether what a master found at its last try still holds. It may not try again for a minute, and
// by then the tablet may be healthy, or another server may have come.
func lacksSpareServer(master *viewmodel.Node, tablet string, tried trace.EventID) bool {
	f := master.Frame
	status, exists := statusOf(f, tablet)
	if !exists || status.Health == query.Healthy && (status.Since > tried || len(f.Faults) == 0) {
		return false
	}
	return !slices.ContainsFunc(f.Nodes[f.Members:], func(server viewmodel.Node) bool {
		isMember := slices.ContainsFunc(status.Replicas, func(r query.TabletReplica) bool { return r.Server == server.ID })
		return !isMember && server.Runs() && server.State.Process.Source > tried
	})
}

// statusOf returns how the tablet with an id is, and whether it exists.
func statusOf(f *viewmodel.Frame, tablet string) (query.TabletStatus, bool) {
	for _, history := range f.State.AllTablets().All {
		if history.Tablet == tablet {
			return history.At(f.State.Event())
		}
	}
	return query.TabletStatus{}, false
}

// Verb returns what the task does to its tablet.
func (t Task) Verb() label.Verb { return label.ParseTask(t.What, t.Tablet()).Verb }
