package main

import (
	"slices"
	"strings"

	"tabletop/engine/protocol"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

const aborted = "Aborted"

var system = protocol.System(protocol.Spec{
	Name:  "two-phase-commit",
	Title: "Two-phase commit",
	Operations: []trace.OperationModel{
		{Verb: "set", Effect: trace.Writes, Refusals: []string{aborted}},
		{Verb: "look-up", Effect: trace.Reads},
	},
	NewNode: func() protocol.Node { return &node{writes: map[string]*write{}} },
})

// message is about one write, which is named by the ID of its request.
type message struct{ kind, id, key, value string }

// node keeps a copy of every key, and coordinates the writes that clients send to it. On its disk are
//
//	key/K       the committed value
//	prepared/K  "ID COORDINATOR VALUE": it has voted for this write, and may neither read nor write K until it knows the outcome
//	outcome/ID  commit or abort
type node struct {
	writes map[string]*write  // that it coordinates, while undecided
	reads  []protocol.Request // that wait for an outcome
}

type write struct {
	protocol.Request
	voted []string
}

// patience is how long a coordinator waits for votes, and a prepared node for the outcome before it asks: 500 ms.
const patience = 500_000

func (n *node) Start(e *protocol.Env) {
	for _, key := range e.Stored("prepared/") {
		e.After(patience, key)
	}
}

func (n *node) Request(e *protocol.Env, r protocol.Request) {
	if r.Verb == "look-up" {
		n.reads = append(n.reads, r)
		n.answerReads(e)
	} else if n.writes[r.ID] == nil && e.Load("outcome/"+r.ID) == "" { // else the network has duplicated it
		n.writes[r.ID] = &write{Request: r}
		e.After(patience, r.ID)
		n.sendAll(e, message{"prepare", r.ID, r.Key, r.Value})
	}
}

func (n *node) Receive(e *protocol.Env, from string, body any) {
	m := body.(message)
	w, outcome, prepared := n.writes[m.id], e.Load("outcome/"+m.id), strings.Fields(e.Load("prepared/"+m.key))
	switch {
	case m.kind == "prepare" && outcome == "" && (len(prepared) == 0 || prepared[0] == m.id):
		e.Store("prepared/"+m.key, m.id+" "+from+" "+m.value)
		e.After(patience, "prepared/"+m.key)
		n.send(e, from, message{"vote yes", m.id, m.key, ""})
	case m.kind == "prepare":
		n.send(e, from, message{"vote no", m.id, m.key, ""})
	case m.kind == "vote yes" && w != nil && !slices.Contains(w.voted, from):
		if w.voted = append(w.voted, from); len(w.voted) == len(e.Nodes()) {
			n.decide(e, w, "commit", vocab.ResultOK)
		}
	case m.kind == "vote no" && w != nil:
		n.decide(e, w, "abort", aborted)
	case m.kind == "outcome?" && outcome != "":
		n.send(e, from, message{outcome, m.id, m.key, ""})
	case m.kind == "outcome?" && w == nil: // the coordinator has crashed before it decided
		n.sendAll(e, message{"abort", m.id, m.key, ""})
	case m.kind == "commit" || m.kind == "abort":
		e.Store("outcome/"+m.id, m.kind)
		if len(prepared) > 0 && prepared[0] == m.id {
			n.finish(e, m, prepared[2])
		}
	}
}

func (n *node) Timer(e *protocol.Env, name string) {
	if w := n.writes[name]; w != nil {
		n.decide(e, w, "abort", aborted)
	} else if key, ok := strings.CutPrefix(name, "prepared/"); ok {
		prepared := strings.Fields(e.Load(name))
		e.After(patience, name)
		n.send(e, prepared[1], message{"outcome?", prepared[0], key, ""})
	}
}

func (n *node) decide(e *protocol.Env, w *write, outcome, result string) {
	delete(n.writes, w.ID)
	e.Cancel(w.ID)
	n.sendAll(e, message{outcome, w.ID, w.Key, ""})
	e.Reply(w.Request, result)
}

func (n *node) finish(e *protocol.Env, m message, value string) {
	if m.kind == "commit" {
		e.Store(vocab.Value.Key(m.key), value)
	}
	e.Store("prepared/"+m.key, "")
	e.Cancel("prepared/" + m.key)
	n.answerReads(e)
}

func (n *node) answerReads(e *protocol.Env) {
	n.reads = slices.DeleteFunc(n.reads, func(r protocol.Request) bool {
		if e.Load("prepared/"+r.Key) != "" {
			return false
		}
		if value := e.Load(vocab.Value.Key(r.Key)); value != "" {
			e.Reply(r, value)
		} else {
			e.Reply(r, vocab.ResultNotFound)
		}
		return true
	})
}

func (n *node) sendAll(e *protocol.Env, m message) {
	for _, to := range e.Nodes() {
		n.send(e, to, m)
	}
}

// send handles a message to the node itself at once, so that a coordinator's decision is on its disk when others can hear of it.
func (n *node) send(e *protocol.Env, to string, m message) {
	if to == e.ID() {
		n.Receive(e, to, m)
	} else {
		e.Send(to, m.kind, m)
	}
}
