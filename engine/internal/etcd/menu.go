package etcd

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Menus returns the menu entry of each verb, by the verb's name.
func (s *System) Menus() map[string]sim.Menu {
	running, group := sim.While(trace.Running), s.members[0].config.Group
	follower := func(c *trace.Cursor, node trace.NodeID) string {
		if g := c.Node(node).In(group); g != nil && g.Role.Known() && trace.Role(g.Role.V) == trace.Leader {
			return c.Trace().Node(node).Name + " leads"
		}
		return running(c, node)
	}
	return map[string]sim.Menu{
		putVerb: {Label: "Put", Unavailable: running, Suggest: suggest, Shortcut: sim.Write.Always},
		getVerb: {Label: "Get", Unavailable: running, Suggest: suggest, Shortcut: sim.Read.Always,
			Local: "serializable"},
		casVerb:               {Label: "Compare and set", Unavailable: running, Suggest: suggest},
		deleteVerb:            {Label: "Delete", Unavailable: running, Suggest: suggest},
		"workload":            {Unavailable: running, Suggest: suggest, Shortcut: sim.StartWorkload.Always},
		"stop-workload":       {Shortcut: sim.StopWorkload.Always},
		"campaign":            {Label: "Ask for votes now", Unavailable: follower},
		"transfer-leadership": {Label: "Transfer leadership here", Unavailable: follower},
		"lead":                {Unavailable: running},
	}
}

// suggest returns values for a placeholder of a command. For KEY these are the keys that clients have used, the latest
// first. For OLD it offers the value that was written last, and for VALUE and NEW an unused number. A workload
// is to be steady.
func suggest(c *trace.Cursor, word string) []string {
	var keys, values []string
	highest := 0
	// Of a workload's requests, only those among the latest 100 are read. A workload writes rising numbers to one key,
	// so its older requests would add no suggestion.
	const latest = 100
	t := c.Trace()
	made, _ := slices.BinarySearch(t.Invokes(), c.Event()+1)
	for i, id := range slices.Backward(t.Invokes()[:made]) {
		if i < made-latest && vocab.FromWorkload(t, id) {
			continue
		}
		o := trace.ParseOperation(t.Text(t.Events[id].Text))
		words := strings.Fields(o.Target + " " + o.Value)
		if !slices.Contains(keys, words[0]) {
			keys = append(keys, words[0])
		}
		if o.Verb == putVerb || o.Verb == casVerb {
			values = append(values, words[len(words)-1])
			n, _ := strconv.Atoi(words[len(words)-1]) // A value that is not a number counts as 0.
			highest = max(highest, n)
		}
	}
	switch word {
	case "KEY":
		if len(keys) == 0 {
			return []string{"x"}
		}
		return keys
	case steadyOption:
		return []string{steadyOption}
	case "OLD":
		return append(values[:min(1, len(values))], vocab.ResultNotFound)
	case "VALUE", "NEW":
		return []string{strconv.Itoa(highest + 1)}
	}
	return nil
}
