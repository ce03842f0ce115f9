package pictures

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/text/eventtext"
	"tabletop/render/view/internal/text/machinetext"
)

func node(n *viewmodel.Node) string {
	f := n.Frame
	span := paint.Elapsed(max(0, f.Now()-n.Since))
	switch crashed := n.Process == trace.Crashed; {
	case n.Stranger():
		return eventtext.Name(f.Trace(), f.Selected) + " cannot see " + n.Name + "."
	case !n.Started:
		return n.Name + ": " + eventtext.Unstarted(n) + "."
	case crashed && n.ShutDown:
		return n.Name + " shut down " + span + " ago."
	case crashed && n.PowerCut:
		return n.Name + " lost power " + span + " ago; its memory is empty, and what it had not synced is gone."
	case crashed:
		return n.Name + " crashed " + span + " ago; its memory is empty."
	}
	var tasks content.Tasks
	if n.Kind != trace.TabletServer {
		tasks = content.ReadTasks(n)
	}
	text := n.Name + activity(n, tasks, span)
	if r, ok := content.Rebuilding(f.Trace(), n.State); ok && n.Leads() {
		text += " It has heard of " + strconv.Itoa(r.Known) + " of " + trace.Counted(r.Of, "tablet") + " since it was elected."
	}
	if n.IsBallot {
		text += " It has promised ballot " + strconv.Itoa(int(n.Term)) + "."
	} else if n.TermKnown && !n.Leads() && n.Kind != trace.TabletServer {
		text += " It is in term " + strconv.Itoa(int(n.Term)) + "."
	}
	text += values(n) + cells(n) + machinetext.Of(n).Sentences() + retries(n, tasks)
	if f.ValuesOnly() {
		return text
	}
	if n.Stale() {
		text += " Its term is stale: a leader was elected in term " + strconv.Itoa(int(n.LaterTerm)) + "."
	}
	if len(n.Unread) == 1 {
		text += " 1 message is unread."
	} else if len(n.Unread) > 1 {
		text += " " + strconv.Itoa(len(n.Unread)) + " messages are unread."
	}
	return text
}

// activity returns the rest of the sentence that starts with the name of a running or paused node.
func activity(n *viewmodel.Node, tasks content.Tasks, span string) string {
	f, says := n.Frame, eventtext.Belief(n)
	if tasks.Stuck > 0 && says != "" {
		says = tasks.Latest.Question(f.State.TabletName(tasks.Latest.Tablet()))
	}
	switch {
	case n.Process == trace.Paused && says != "":
		return pause(n) + span + " and says: " + paint.Quoted(says)
	case n.Process == trace.Paused:
		return pause(n) + span + "."
	case f.ValuesOnly() && n.Role == trace.Leader:
		return " is the leader."
	case f.ValuesOnly():
	case says != "":
		return " says: " + paint.Quoted(says)
	case n.Kind == trace.TabletServer && eventtext.Replicas(n) != "":
		return " runs: " + eventtext.Replicas(n) + "."
	}
	return " runs."
}

func pause(n *viewmodel.Node) string {
	text := " has"
	if n.Doubtful {
		text += " perhaps"
	}
	if n.Clock.Stopped {
		return text + " been suspended for "
	}
	return text + " been paused for "
}

// values returns a sentence that lists a node's values, or "" if it has none.
func values(n *viewmodel.Node) string {
	const most = 8
	var held []string
	for i, v := range n.Frame.State.Values(n.ID, n.Frame.Group) {
		if i == most {
			held = append(held, "more")
			break
		}
		held = append(held, v.String())
		if v.Outdated && !n.Frame.Lens {
			held[i] += " (outdated)"
		}
	}
	if held == nil {
		return ""
	}
	return " It holds " + strings.Join(held, ", ") + "."
}

// cells returns a sentence for each kind of cell that is told by its declaration alone.
func cells(n *viewmodel.Node) (text string) {
	const most = 8
	for _, kind := range n.PlainCells() {
		var said []string
		for _, cell := range kind.All[:min(most, len(kind.All))] {
			said = append(said, cell.String())
		}
		if len(kind.All) > most {
			said = append(said, "and "+strconv.Itoa(len(kind.All)-most)+" more")
		}
		text += " Its " + kind.Shelf.String() + " has " + kind.Kind.Headings[0] + ": " + strings.Join(said, ", ") + "."
	}
	return text
}

// retries returns a sentence about the task that a master keeps retrying, or "" if no task is stuck.
func retries(n *viewmodel.Node, tasks content.Tasks) string {
	if tasks.Stuck == 0 {
		return ""
	}
	f, task := n.Frame, tasks.Latest
	text := " Its task to " + f.State.WithTabletNames(task.What) + " was tried " + trace.Counted(task.Try, "time") +
		" and never left it: " + task.Outcome()
	if at, ok := task.Next(f.State.Cursor, n.ID); ok {
		text += "; next try in " + paint.Elapsed(max(0, at-f.Now()))
	}
	return text + "."
}
