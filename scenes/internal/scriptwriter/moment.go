package scriptwriter

import (
	"slices"
	"strings"

	"tabletop/scenes/internal/condition"

	"tabletop/engine/trace"
)

// candidate is a condition that a stop could use to wait for a moment.
type candidate struct {
	condition.Condition
	text string
	// early is true if a stop that waits for the condition would not end at the intended event, for example because the
	// condition was decided before it. The script then advances to the event's position first.
	early bool
}

// narrate writes the commands that came before a moment, and then a stop for the moment.
func (w *writer) narrate(m Moment) {
	if m.Opens && w.script.Stops() > 0 {
		return
	}
	given := w.commands
	for given < len(w.run.Journal) && w.run.Journal[given].Before <= int(m.Event) {
		given++
	}
	w.commandsUpTo(given)

	mark, isMarked := w.newMark(), false
	var texts []string
	switch {
	case m.OfState:
	case given > 0 && int(m.Event) < w.run.Journal[given-1].After:
		texts = conditionsOfCommand(w.run.Trace, w.run.Journal[given-1], mark)
	default:
		// Without a mark, a condition sees only the answer to the latest request. An answer counts only if it follows the mark.
		e := w.run.Trace.Events[m.Event]
		if e.Kind == trace.Return && (w.passOtherAnswers(m.Event) || given > 0 && int(e.Cause) < w.run.Journal[given-1].Before) {
			w.reach(w.script.Cluster().Position())
			w.do("mark " + mark)
			isMarked = true
			for _, text := range answerConditions(w.run.Trace, e) {
				texts = append(texts, text+" since "+mark)
			}
		}
		texts = append(texts, conditionsOfStep(w.run.Trace, m.Event, mark)...)
	}
	// No condition can detect a cut link, a slow disk or what an outage has cost. One about a process always holds, and the
	// script then runs to the event first.
	texts = append(texts, processConditions(w.standIn(m))...)
	caption := strings.ReplaceAll(strings.Join(strings.Fields(m.Caption), " "), "{", "{{")
	c, found := w.choose(w.candidates(texts, mark), m.Event, mark)
	if !found || caption == "" {
		w.print("# No condition tells this: " + caption)
		return
	}
	if c.early {
		w.reach(w.script.Cluster().Position())
	}
	if c.Mark != "" && !isMarked {
		w.do("mark " + mark)
	}
	w.do("stop " + c.text)
	w.print("  caption " + caption)
	switch {
	case m.View != "":
		w.print("  show " + m.View)
	case w.show != "":
		w.print("  " + w.show)
	}
	for _, point := range m.Points {
		w.print("  point " + point)
	}
	if m.Opens {
		w.print("  skip")
	}
}

// passOtherAnswers runs the cluster past the other answers that a client gets while it waits for one, and reports whether there
// are any. A condition does not name the value that a request writes, so it could take one of them for the awaited answer.
func (w *writer) passOtherAnswers(answer trace.EventID) bool {
	events, cluster := w.run.Trace.Events, w.script.Cluster()
	for id := answer - 1; id > events[answer].Cause; id-- {
		if events[id].Kind == trace.Return && events[id].Node == events[answer].Node {
			for more := true; more && cluster.Record().Len() <= int(id); {
				more = cluster.StepTowards(w.run.End)
			}
			return true
		}
	}
	return false
}

// standIn returns the node whose process a stop may name for lack of a better condition. The picture highlights that node
// unless it is a client, so a moment that is about no node gets a client.
func (w *writer) standIn(m Moment) string {
	nodes := w.run.Trace.Nodes()
	if client := slices.IndexFunc(nodes, func(n trace.Node) bool { return n.Kind == trace.Client }); m.Node == 0 && client >= 0 {
		return nodes[client].ID
	}
	return w.run.Trace.Node(max(1, m.Node)).ID
}

// candidates parses the texts, and keeps those that are exactly one valid condition. A text may fail because a key or
// value that the user typed contains a keyword of the script.
func (w *writer) candidates(texts []string, mark string) (all []candidate) {
	for _, text := range texts {
		text = strings.Join(strings.Fields(text), " ")
		c, err := w.script.ParseCondition(text, mark)
		if err == nil && !strings.Contains(text, " and ") && !strings.Contains(text, " within ") {
			all = append(all, candidate{Condition: c, text: text})
		}
	}
	return all
}

// choose runs the cluster to the end of the simulation step that contains the event, and returns the first candidate
// that holds there.
func (w *writer) choose(all []candidate, event trace.EventID, mark string) (candidate, bool) {
	cluster, judge := w.script.Cluster(), w.script.Judge()
	cannotWait := w.at != cluster.Position() || w.run.Trace.TimeOf(event) > w.at.At+w.limits.StopTimeout
	w.script.SetMark(mark)
	judge.ForgetMarks() // An earlier moment that got no stop may have used the same mark.
	for more := true; more && cluster.Record().Len() <= int(event); more = cluster.StepTowards(w.run.End) {
		for i := range all {
			all[i].early = all[i].early || judge.Verdict(all[i].Condition) != condition.Pending
		}
	}
	for _, c := range all {
		if judge.Verdict(c.Condition) == condition.Met {
			c.early = c.early || cannotWait
			return c, true
		}
	}
	return candidate{}, false
}

// conditionsOfCommand returns conditions that a stop could use to show the immediate effects of a command. The list
// ends with fallbacks that only test the process state of the nodes that the command names.
func conditionsOfCommand(t *trace.Trace, a Action, mark string) (all []string) {
	for _, e := range t.Events[a.Before:a.After] {
		all = append(all, conditionsOf(t, e, mark)...)
	}
	for _, word := range a.Command.Args {
		if t.Lookup(word) != 0 {
			all = append(all, processConditions(word)...)
		}
	}
	return all
}

// conditionsOfStep returns candidate conditions that an event may have made true, the most specific first.
func conditionsOfStep(t *trace.Trace, id trace.EventID, mark string) []string {
	e := t.Events[id]
	all := conditionsOf(t, e, mark)
	// Some events, such as a vote, have no condition of their own. So also try the node's later events at the same
	// instant, and the messages that it has just received.
	for _, next := range t.Events[id+1:] {
		if next.At != e.At {
			break
		}
		if next.Node == e.Node && e.Kind != trace.Return {
			all = append(all, conditionsOf(t, next, mark)...)
		}
	}
	for _, before := range slices.Backward(t.Events[:id]) {
		if before.At != e.At {
			break
		}
		if before.Node == e.Node && before.Kind == trace.Receive {
			all = append(all, conditionsOf(t, before, mark)...)
		}
	}
	return all
}

func conditionsOf(t *trace.Trace, e trace.Event, mark string) []string {
	if e.Node == 0 {
		return nil
	}
	node, text, since := t.Node(e.Node).ID, t.Text(e.Text), " since "+mark
	switch e.Kind {
	case trace.Ready:
		return []string{"ready " + node}
	case trace.Elected:
		return []string{"role " + node + " leader"}
	case trace.Campaign:
		return []string{"role " + node + " candidate"}
	case trace.PreCampaign:
		return []string{"role " + node + " pre-candidate"}
	case trace.ElectionLost:
		return []string{"role " + node + " follower"}
	case trace.StepDown:
		return []string{"steps-down " + node + since}
	case trace.Crash, trace.Pause, trace.Resume, trace.Start:
		return processConditions(node)
	case trace.Return:
		return answerConditions(t, e)
	}
	// Cut the text before "and" or "within", which the parser would take for the end of the condition. The conditions
	// below match a prefix, so the shortened text still matches.
	text, _, _ = strings.Cut(text, " and ")
	text, _, _ = strings.Cut(text, " within ")
	switch {
	case text == "":
	case e.Kind == trace.Note:
		return []string{"noted " + node + " " + text + since}
	case e.Kind == trace.Receive && e.Peer != 0:
		return []string{"received " + node + " " + text + " from " + t.Node(e.Peer).ID + since}
	case e.Kind.IsSend() && e.Peer != 0:
		return []string{"sent " + node + " " + text + " to " + t.Node(e.Peer).ID + since}
	}
	return nil
}

func processConditions(node string) []string {
	return []string{"process " + node + " running", "process " + node + " paused", "process " + node + " crashed"}
}

// answerConditions returns conditions that a stop could use to wait for a client's answer. It does not know how many of
// the operation's arguments a condition must repeat, so it returns one for each number. Only the right one will hold.
func answerConditions(t *trace.Trace, e trace.Event) (all []string) {
	if e.Cause == trace.NoEvent {
		return nil
	}
	who := " to " + t.Node(e.Node).ID
	if e.Peer != 0 {
		who = " by " + t.Node(e.Peer).ID + who
	}
	const mostTargets = 2
	asked, result := strings.Fields(t.Text(t.Events[e.Cause].Text)), t.Text(e.Text)
	for i := 1; i < len(asked); i++ {
		asked[i] = asOneWord(asked[i])
	}
	for _, pattern := range []string{result, asOneWord(result)} {
		for n := min(len(asked), 1+mostTargets); n > 0; n-- {
			all = append(all, "answered "+strings.Join(asked[:n], " ")+" "+pattern+who)
		}
	}
	return all
}

// asOneWord returns a pattern that matches the text, is a single word, and is not a keyword of conditions.
func asOneWord(text string) string {
	if slices.Contains([]string{"and", "within", "to", "by"}, text) {
		return text + "*"
	}
	return strings.ReplaceAll(text, " ", "*")
}
