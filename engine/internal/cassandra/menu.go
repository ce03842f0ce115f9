package cassandra

import (
	"slices"
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	tracequery "tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Menus returns the menu entry of each verb, by the verb's name.
func (s *System) Menus() map[string]sim.Menu {
	running := sim.While(trace.Running)
	return map[string]sim.Menu{
		"insert":        {Label: "Insert if absent", Unavailable: running, Suggest: suggest, Shortcut: sim.Write.Always},
		"cas":           {Label: "Compare and set", Unavailable: running, Suggest: suggest, Shortcut: overwrites},
		"read":          {Label: "Read", Unavailable: running, Suggest: suggest, Shortcut: sim.Read.Always},
		"get":           {Label: "Read without Paxos", Unavailable: running, Suggest: suggest},
		"put":           {Label: "Write without Paxos", Unavailable: running, Suggest: suggest},
		"workload":      {Unavailable: running, Suggest: suggestForWorkload, Shortcut: sim.StartWorkload.Always},
		"stop-workload": {Shortcut: sim.StopWorkload.Always},
		"filter":        {Label: "Drop some messages", Suggest: suggest},
		"forget":        {Label: "Forget a node", Unavailable: running},
		"learn":         {Label: "Learn of a node", Unavailable: running, Suggest: suggest},
		"join": {Label: "Join the ring",
			Unavailable: withStatus(vocab.StatusNew, "it has been started before", nil), Shortcut: sim.AddNode.Always},
		"decommission": {Label: "Leave the ring", Unavailable: withStatus(vocab.StatusNormal, "it is not NORMAL", running)},
	}
}

// overwrites decides whether the page's Write button sends a compare-and-set (the verb cas). It does once the user knows
// a value of the key that the menu suggests, because a further insert would then fail.
func overwrites(c *trace.Cursor) sim.Shortcut {
	if _, values := usersRequests(c); len(values) > 0 {
		return sim.Write
	}
	return sim.NoShortcut
}

// usersRequests returns the key of each request that is not a workload's, and the values that answers have shown the
// last of those keys to have. In both lists the latest comes first. It avoids trace.Operations, which reads the whole run.
func usersRequests(c *trace.Cursor) (keys, values []string) {
	t := c.Trace()
	for _, invoke := range slices.Backward(t.Invokes()) {
		if invoke > c.Event() || vocab.FromWorkload(t, invoke) {
			continue
		}
		since := t.Events[invoke : c.Event()+1]
		words := strings.Fields(t.Text(since[0].Text))[1:]
		keys = append(keys, words[0])
		end := slices.IndexFunc(since, func(e trace.Event) bool { return e.Kind == trace.Return && e.Cause == invoke })
		if end < 0 || words[0] != keys[0] {
			continue
		}
		result := t.Text(since[end].Text)
		value, _ := vocab.ParseNotApplied(result) // It leaves the result of a read as it is.
		if len(words) > 1 && (result == vocab.ResultApplied || result == vocab.ResultOK) {
			value = words[len(words)-1]
		}
		if checkValue(value) == nil {
			values = append(values, value)
		}
	}
	return keys, values
}

// suggestForWorkload offers key 1 first, so that a workload does not overwrite the user's own experiments on key 0.
func suggestForWorkload(_ *trace.Cursor, word string) []string {
	if word == "KEY" {
		return []string{"1", "0"}
	}
	return nil
}

// condition returns the reason why a verb cannot be used on a node, or "" if it can.
type condition = func(*trace.Cursor, trace.NodeID) string

// withStatus returns a condition that requires a node to have a ring status, and then checks next unless that is nil.
func withStatus(want vocab.RingStatus, otherwise string, next condition) condition {
	return func(c *trace.Cursor, id trace.NodeID) string {
		cell, _ := tracequery.Find(c.Trace(), c.Node(id), trace.Disk, vocab.KeyToken)
		if token, ok := vocab.ParseToken(cell.Text); ok && token.Status != want {
			return otherwise
		}
		if next == nil {
			return ""
		}
		return next(c, id)
	}
}

func suggest(c *trace.Cursor, word string) []string {
	keys, values := usersRequests(c)
	// A quorum is drawn in the colour of its value, and a red one would look like a failure.
	colours := []string{"blue", "green", "yellow", "pink", "orange"}
	switch word {
	case "KEY":
		return distinct(append(keys, "0", "1", "3"))
	case "OLD":
		return distinct(append(values, colours[0]))
	case "VALUE", "NEW":
		n := len(keys) % len(colours)
		isCurrent := func(colour string) bool { return len(values) > 0 && colour == values[0] }
		return slices.DeleteFunc(slices.Concat(colours[n:], colours[:n]), isCurrent)
	case "MESSAGES":
		names, _ := filterGroups()
		return append([]string{"prepare,propose,commit"}, names...)
	case "STATUS":
		return []string{string(vocab.StatusNormal), string(vocab.StatusBoot), string(vocab.StatusLeft)}
	case "commit":
		return []string{string(quorum), string(oneReplica), string(anyReplica)}
	}
	return nil
}

func distinct(all []string) (out []string) {
	for _, s := range all {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}
