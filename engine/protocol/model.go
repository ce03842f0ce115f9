package protocol

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/engine"
	"tabletop/engine/internal/client"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// clientTimeout is how long a client waits for an answer if the command has no within= option.
const clientTimeout = 5_000_000

// model is a running system.
type model struct {
	spec      Spec
	record    *trace.Builder
	network   *netsim.Network
	names     []string // the names of the servers
	processes []*proc.Process
	programs  []proc.Program
	clients   client.Pool
}

func newModel(s Spec, k *sim.Kernel, record *trace.Builder, c engine.Config) (*model, error) {
	if s.NewNode == nil {
		return nil, fmt.Errorf("system %s has no NewNode", s.Name)
	}
	for _, o := range s.Operations {
		if _, known := forms[o.Effect]; !known {
			return nil, fmt.Errorf("operation %q of %s has the effect %q: want read, write, cas or delete",
				o.Verb, s.Name, o.Effect)
		}
	}
	machine := proc.Idle()
	machine.Threads, machine.Wire = 1, sim.Constant(c.Settings.Duration("rtt")/2)
	m := &model{spec: s, record: record, names: c.Of("nodes")}
	m.network = netsim.New(k, record, netsim.Options{Nodes: len(m.names) + len(c.Of("clients")), Latency: machine.Wire})
	m.network.Describe = describe
	m.clients = client.Pool{Record: record, Within: clientTimeout, Server: func() trace.NodeID { return 1 }}
	add := func(name string, kind trace.NodeKind) *proc.Process {
		id := record.AddNode(trace.Node{ID: name, Kind: kind})
		p := proc.New(k, m.network, record, id, proc.Options{Machine: machine})
		m.processes = append(m.processes, p)
		return p
	}
	for _, name := range m.names {
		m.programs = append(m.programs, &program{newNode: s.NewNode, env: Env{model: m, process: add(name, trace.Member),
			random: k.Stream("node " + name), conns: make([]netsim.Conn, len(m.names)+1), disk: map[string]string{}}})
	}
	for _, name := range c.Of("clients") {
		added := client.New(add(name, trace.Client), record)
		m.programs, m.clients.Clients = append(m.programs, added), append(m.clients.Clients, added)
	}
	return m, nil
}

func (m *model) Start() {
	for i, p := range m.processes {
		p.Run(m.programs[i])
	}
}

func (m *model) Network() *netsim.Network              { return m.network }
func (m *model) Process(id trace.NodeID) *proc.Process { return m.processes[id-1] }
func (m *model) MayTimeOut(may bool)                   { m.clients.MayTimeOut = may }

// forms gives the arguments that an operation takes, by its effect.
var forms = map[trace.Effect]string{
	trace.Reads: "KEY", trace.Writes: "KEY VALUE", trace.Swaps: "KEY OLD NEW", trace.Deletes: "KEY",
}

func (m *model) Verbs(resolve sim.Resolver) (verbs []sim.Verb) {
	for _, o := range m.spec.Operations {
		n := len(strings.Fields(forms[o.Effect]))
		v := sim.Verb{Name: o.Verb, Usage: forms[o.Effect], Help: "a client asks for a " + string(o.Effect), Args: [2]int{n, n}}
		verbs = append(verbs, m.clients.Verb(v, resolve, func(words []string) (client.Action, error) {
			r, text, err := parseRequest(o, words)
			return m.clients.Once(text, r), err
		}))
	}
	return verbs
}

// parseRequest returns a request, and its text in the form that the checker reads.
func parseRequest(o trace.OperationModel, words []string) (r Request, text string, err error) {
	r = Request{Verb: o.Verb, Key: words[0]}
	text = o.Verb + " " + strings.Join(words, " ")
	err = client.CheckWord("key", r.Key)
	if len(words) > 1 {
		r.Value = words[len(words)-1]
		err = cmp.Or(err, client.CheckWord("value", r.Value))
	}
	switch o.Effect {
	case trace.Writes:
		text = o.Verb + " " + r.Key + " = " + r.Value
	case trace.Swaps:
		r.Old = words[1]
		if r.Old != vocab.ResultNotFound {
			err = cmp.Or(err, client.CheckWord("value", r.Old))
		}
	}
	return r, text, err
}

func describe(m *netsim.Message) trace.Message {
	if d, ok := client.Describe(m); ok {
		return d
	}
	body := m.Body.(peerMessage).body
	return trace.Message{Type: fmt.Sprintf("%T", body),
		Attributes: []trace.Attribute{{Name: "content", Value: fmt.Sprintf("%+v", body)}}}
}
