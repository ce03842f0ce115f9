package menu

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/protocol"
)

// Common returns the few actions that a learner is offered first on a node, with all their arguments chosen. Without a node they are
// the first client's Requests.
func (t Table) Common(id string) []protocol.Shortcut {
	tr, all := t.Cursor.Trace(), []protocol.Shortcut{}
	node := tr.Lookup(id)
	if node == 0 || tr.Node(node).Kind == trace.Client {
		all = append(all, t.Requests(id, "")...)
		create, ok := t.action(t.offerFor(sim.Write).Name, protocol.Target{Node: id})
		if ok && t.WorksWithRows() {
			all = append(all, shortcut(create, ""))
		}
		return all
	}
	offered := t.For(protocol.Target{Node: id})
	for _, verbs := range [][]string{{fault.Pause, fault.Resume}, {fault.Crash, fault.Restart}, {"wipe-server"}} {
		i := slices.IndexFunc(offered, func(a protocol.Action) bool { return slices.Contains(verbs, a.Verb) && a.Unavailable == "" })
		if i >= 0 {
			all = append(all, shortcut(offered[i], offered[i].Label))
		}
	}
	cutOff := slices.ContainsFunc(query.LinkFaults(tr, t.Cursor.Event()), func(f query.LinkFault) bool {
		return f.Severed && (f.A == node || f.B == node && !f.Wall)
	})
	if heal, ok := t.action(fault.Heal, protocol.Target{}); ok && cutOff {
		all = append(all, shortcut(heal, "Reconnect all nodes"))
	} else if split, ok := t.action(fault.Split, protocol.Target{Node: id}); ok {
		split.Args = split.Args[:1]
		all = append(all, shortcut(split, split.Label))
	}
	all = append(all, t.Requests("", id)...)
	return append(t.needed(id, all), all...)
}

// WorksWithRows reports whether the learner's buttons are about rows and tablet servers, and not about the catalog.
func (t Table) WorksWithRows() bool { return t.Challenge == nil && t.offerFor(sim.WriteRow).Name != "" }

// Requests returns the Write and Read of a client, or of the first one, and a Local read where the system has one. They go to a server,
// or without one to whichever the client would choose.
func (t Table) Requests(client, server string) (all []protocol.Shortcut) {
	nodes := t.Cursor.Trace().Nodes()
	if i := slices.IndexFunc(nodes, func(n trace.Node) bool { return n.Kind == trace.Client }); client == "" && i >= 0 {
		client = nodes[i].ID
	}
	add := func(o engine.Offer, label, help string, choices ...string) {
		a, ok := t.action(o.Name, protocol.Target{Node: client})
		if server != "" {
			label, choices = label+" here", append(choices, server)
		}
		for _, value := range choices {
			ok = ok && choose(a, value)
		}
		if ok {
			s := shortcut(a, label)
			s.Help = help
			all = append(all, s)
		}
	}
	if t.WorksWithRows() && server != "" { // a row goes where its tablet is
		return nil
	}
	if t.WorksWithRows() {
		for _, which := range []sim.Shortcut{sim.WriteRow, sim.ReadRows} {
			add(t.offerFor(which), t.offerFor(which).Label, "")
		}
		return all
	}
	read := t.offerFor(sim.Read)
	add(t.offerFor(sim.Write), "Write", "")
	add(read, "Read", "")
	if read.Local != "" {
		add(read, "Local read", "One server answers from its own copy and asks no other. That is fast, and may be out of date.", read.Local)
	}
	if server != "" {
		return all
	}
	needed := t.needed(client, all)
	write, offered := t.action(t.offerFor(sim.Write).Name, protocol.Target{Node: client})
	if len(needed) > 0 && offered { // beside other requests, "Write" would not say which one it is
		all[0].Label = write.Label
	}
	return append(all, needed...)
}

// ReadAt returns the command by which the first client reads at a server, empty if it cannot.
func (t Table) ReadAt(server string) string {
	nodes := t.Cursor.Trace().Nodes()
	client := slices.IndexFunc(nodes, func(n trace.Node) bool { return n.Kind == trace.Client })
	if client < 0 {
		return ""
	}
	read, ok := t.action(t.offerFor(sim.Read).Name, protocol.Target{Node: nodes[client].ID})
	if !ok || read.Unavailable != "" || !choose(read, server) {
		return ""
	}
	return shortcut(read, "").Command
}

// choose gives a value to the argument that has it among its fixed choices, and reports whether there is one.
func choose(a protocol.Action, value string) bool {
	i := slices.IndexFunc(a.Args, func(arg protocol.Argument) bool {
		return arg.Closed && slices.ContainsFunc(arg.Choices, func(c protocol.Choice) bool { return c.Value == value })
	})
	if i >= 0 {
		a.Args[i].Value = value
	}
	return i >= 0
}

// AddsNodes reports whether the system has a command that adds a node.
func (t Table) AddsNodes() bool { return t.offerFor(sim.AddNode).Name != "" }

// AddNode returns the commands that add a spare node, or why none can be added. Both are empty if only a spare node is missing.
func (t Table) AddNode(which sim.Shortcut) (commands []string, why string) {
	tr, o := t.Cursor.Trace(), t.offerFor(which)
	if o.Name == "" {
		return nil, "this cluster has no command for it"
	}
	for i, n := range tr.Nodes() {
		process := t.Cursor.Node(trace.NodeID(i + 1)).Process
		a, ok := t.action(o.Name, protocol.Target{Node: n.ID})
		if !ok || !process.Known() || !query.Absent(tr, trace.Process(process.V), tr.TimeOf(process.Source)) {
			continue
		}
		if a.Unavailable != "" {
			commands = []string{fault.Restart + " " + n.ID}
		}
		return append(commands, shortcut(a, "").Command), ""
	}
	return nil, ""
}

// offerFor returns the verb of a shortcut. Of several the last counts, so that a special case can follow the general one.
func (t Table) offerFor(which sim.Shortcut) engine.Offer {
	for _, o := range slices.Backward(t.Offers) {
		if o.Shortcut != nil && o.Shortcut(t.Cursor) == which {
			return o
		}
	}
	return engine.Offer{}
}

func (t Table) action(verb string, target protocol.Target) (protocol.Action, bool) {
	t.Offers = slices.DeleteFunc(slices.Clone(t.Offers), func(o engine.Offer) bool { return o.Name != verb })
	if all := t.For(target); len(all) > 0 {
		return all[0], true
	}
	return protocol.Action{}, false
}

func shortcut(a protocol.Action, label string) protocol.Shortcut {
	words := []string{a.Verb}
	for _, arg := range a.Args {
		if arg.Value != "" {
			words = append(words, arg.Prefix+arg.Value)
		}
	}
	return protocol.Shortcut{Label: cmp.Or(label, a.Label), Verb: a.Verb, Command: strings.Join(words, " "), Unavailable: a.Unavailable}
}
