package menu

import (
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// needed returns the extra shortcuts that a node's menu needs so that the learner can solve a challenge. They are the
// actions that the challenge's guide uses, apart from those in have. An action that takes a second node is offered once
// for each node, so that the menu does not give away the right one.
func (t Table) needed(id string, have []protocol.Shortcut) (all []protocol.Shortcut) {
	if t.Challenge == nil {
		return nil
	}
	node := t.Cursor.Trace().Lookup(id)
	ofClient := node != 0 && t.Cursor.Trace().Node(node).Kind == trace.Client
	for _, a := range t.For(protocol.Target{Node: id}) {
		word, needed := t.Challenge.Needs(a.Verb)
		faultAtClient := ofClient && (a.Submenu == processMenu || a.Submenu == linksMenu)
		hasShortcut := slices.ContainsFunc(have, func(s protocol.Shortcut) bool { return s.Verb == a.Verb })
		if !needed || faultAtClient || hasShortcut {
			continue
		}
		if a.Verb == fault.Pause || a.Verb == fault.Resume { // Common already offers whichever of the two is possible.
			continue
		}
		open := slices.IndexFunc(a.Args, func(arg protocol.Argument) bool { return arg.Label != "" && !arg.Optional })
		switch {
		case open < 0:
			all = append(all, shortcut(a, ""))
		case a.Args[open].Closed:
			for _, choice := range a.Args[open].Choices {
				a.Args[open].Value = choice.Value
				all = append(all, shortcut(a, a.Label+": "+choice.Value))
			}
		case word != "":
			a.Args[open].Value = word
			all = append(all, shortcut(a, a.Label+": "+word))
		default:
			all = append(all, shortcut(a, ""))
		}
	}
	return all
}

// Advised returns the shortcut that carries out a guide's advice, and false if no such shortcut is available now.
func (t Table) Advised(a scenes.Advice) (protocol.Shortcut, bool) {
	all := t.Common(a.Node)
	for i, n := range t.Cursor.Trace().Nodes() {
		// If the advice names no node, search every server's menu. For example, "Reconnect all nodes" is only in the
		// menu of a server that is cut off.
		if a.Node == "" && n.Kind != trace.Client {
			all = append(all, t.Common(t.Cursor.Trace().Node(trace.NodeID(i+1)).ID)...)
		}
	}
	for i := range all {
		if all[i].Verb == fault.Resume && a.Word != "" { // No menu offers "first=". The learner chooses it in the inbox.
			all[i].Command += " first=" + a.Word
		}
	}
	i := slices.IndexFunc(all, func(s protocol.Shortcut) bool {
		words := strings.Fields(s.Command)
		return s.Unavailable == "" && a.Fits(engine.Command{Verb: words[0], Args: words[1:]})
	})
	if i < 0 {
		return protocol.Shortcut{}, false
	}
	return all[i], true
}
