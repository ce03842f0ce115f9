// Package protocol builds a simulated system from the four handlers of a Node. The system gets clients, the general
// faults, clocks, scene files, hunts and traces without further code. docs/twophase has an example.
//
//	system := protocol.System(protocol.Spec{Name: "echo", NewNode: func() protocol.Node { return &echo{} },
//		Operations: []trace.OperationModel{{Verb: "get", Effect: trace.Reads}}})
//	scene, err := scenes.ParseWith("echo.scene", text, system)
//
// A node must be deterministic: no wall clock, goroutines, map order, floats or global randomness.
package protocol

import (
	"cmp"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Node is a server's program and its memory. A crash discards the Node, and a restart makes a new one. Each handler
// runs to its end before anything else happens.
type Node interface {
	Start(e *Env)
	// Request handles a client's operation. Env.Reply answers it, now or later.
	Request(e *Env, r Request)
	Receive(e *Env, from string, message any)
	Timer(e *Env, name string)
}

// Spec describes a system.
type Spec struct {
	Name  string // the name that a scene gives in its "system" line
	Title string // the name for display; Name is used if this is empty
	// Operations are the requests that clients can make. Each becomes a command in scenes, and its answers are checked
	// according to its effect.
	Operations []trace.OperationModel
	NewNode    func() Node
}

// System builds the system that a spec describes. Its scenes list "nodes" and "clients", and can set the round-trip
// time with the setting rtt.
func System(s Spec) engine.System {
	system := engine.System{
		Name:     s.Name,
		Title:    cmp.Or(s.Title, s.Name),
		Traits:   trace.Traits{Clocks: true, Operations: s.Operations},
		Kinds:    []engine.NodeKind{{Name: "nodes", Most: 9}, {Name: "clients", Most: 32}},
		Settings: []engine.Setting{{Key: "rtt", Type: "duration", Default: "1ms", Help: "round trip between two processes"}},
		Roles:    []string{"paused"},
		New: func(k *sim.Kernel, record *trace.Builder, c engine.Config) (engine.Model, error) {
			return newModel(s, k, record, c)
		},
	}
	for _, o := range s.Operations {
		system.Operations = append(system.Operations, engine.Operation{Verb: o.Verb, Targets: 1, Phrase: true})
	}
	return system
}
