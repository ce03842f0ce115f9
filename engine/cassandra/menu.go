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
		"insert": {Label: "Insert if absent", Unavailable: running, Suggest: suggest, Shortcut: sim.Write.Always},
		"cas":    {Label: "Compare and set", Unavailable: running, Suggest: suggest, Shortcut: overwrites},
		"read":   {Label: "Read", Unavailable: running, Suggest: suggest, Shortcut: sim.Read.Always},
		"get":    {Label: "Read without Paxos", Unavailable: running, Suggest: suggest},
		"put":    {Label: "Write without Paxos", Unavailable: running, Suggest: suggest},
		"filter": {Label: "Drop some messages", Suggest: suggest},
		"forget": {Label: "Forget a node", Unavailable: running},
		"learn":  {Label: "Learn of a node", Unavailable: running, Suggest: suggest},
		"join": {Label: "Join the ring",
			Unavailable: withStatus(vocab.StatusNew, "it has been started before", nil), Shortcut: sim.AddNode.Always},
		"decommission": {Label: "Leave the ring", Unavailable: withStatus(vocab.StatusNormal, "it is not NORMAL", running)},
	}
}

// overwrites decides whether the page's Write button sends a compare-and-set (the verb cas). It does once a write to
// the key that the menu suggests has been applied, because a further insert would then fail.
func overwrites(c *trace.Cursor) sim.Shortcut {
	key := suggest(c, "KEY")[0]
	if slices.ContainsFunc(trace.Operations(c.Trace()), func(o trace.Operation) bool {
		return o.End <= c.Event() && o.Result == vocab.ResultApplied && strings.HasPrefix(o.Target, key+" ")
	}) {
		return sim.Write
	}
	return sim.NoShortcut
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
	// Collect the keys that clients have used and the values that they have written, the latest first.
	var keys, values []string
	for _, o := range slices.Backward(trace.Operations(c.Trace())) {
		if words := strings.Fields(o.Target); o.Invoke <= c.Event() {
			keys = append(keys, words[0])
			if len(words) > 1 && o.Result == vocab.ResultApplied {
				values = append(values, words[len(words)-1])
			}
		}
	}
	switch word {
	case "KEY":
		return distinct(append(keys, "0", "1", "3"))
	case "OLD":
		return distinct(append(values, "red"))
	case "VALUE", "NEW":
		colours := []string{"red", "green", "blue", "yellow", "purple"}
		n := len(keys) % len(colours)
		return slices.Concat(colours[n:], colours[:n])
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
