package content

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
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
func ReadTasks(t *trace.Trace, n *trace.NodeState, group trace.GroupID) (tasks Tasks) {
	latest := trace.NoEvent
	for c := range query.Cells(t, n, trace.Memory, vocab.Tasks) {
		a, ok := vocab.ParseAttempt(c.Text)
		if !ok || c.Group != group {
			continue
		}
		if a.Obstacle == vocab.NoObstacle {
			continue
		}
		if tasks.Stuck++; c.Source > latest {
			tasks.Latest, latest = Task{c.Name, a}, c.Source
		}
	}
	return tasks
}

// Verb returns what the task does to its tablet.
func (t Task) Verb() label.Verb { return label.ParseTask(t.What, t.Tablet()).Verb }
