package protocol

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/internal/client"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Request is a client's operation.
type Request struct {
	ID         string // no other operation of the run has it: "client.1"
	Verb, Key  string
	Old, Value string // of a compare-and-set; Value also of a write
	from       *netsim.Message
}

// Env is a node's machine: its network, timers and disk.
type Env struct {
	model   *model
	process *proc.Process
	random  *sim.Stream
	conns   []netsim.Conn // to each node, by its id
	disk    map[string]string
	timers  []string // the Arg of a timer is its place here
	cause   trace.EventID
}

// ID returns the node's name.
func (e *Env) ID() string { return e.model.record.Info(e.process.ID).ID }

// Nodes returns the names of all servers, its own too, in the order of the scene.
func (e *Env) Nodes() []string { return slices.Clone(e.model.names) }

// Now returns the time by the node's own clock, in microseconds.
func (e *Env) Now() trace.Time { return e.process.Local() }

// Random returns a number from 0 to n-1, drawn from the run's seed.
func (e *Env) Random(n int64) int64 { return e.random.Below(n) }

// Send sends a server a message, which must not be changed afterwards. The stage writes the label beside it. It may be lost, but
// is not overtaken by a later one unless a command delays it alone.
func (e *Env) Send(to, label string, message any) {
	id := trace.NodeID(slices.Index(e.model.names, to) + 1)
	if id == 0 {
		panic("protocol: " + e.ID() + " sends to " + strconv.Quote(to) + ", which is not a server")
	}
	if e.conns[id] == 0 {
		e.conns[id] = e.process.Connect()
	}
	e.process.Send(&netsim.Message{To: id, Conn: e.conns[id], Kind: trace.Request, Name: label, Body: peerMessage{message}}, e.cause)
}

// Reply answers a request. The results that the checker knows are listed with trace.Effect.
func (e *Env) Reply(r Request, result string) { client.Reply(e.process, r.from, result, e.cause) }

// After sets a timer, in place of one of the same name.
func (e *Env) After(d trace.Time, name string) { e.process.Arm(e.timer(name), e.Now()+d) }

// Cancel removes a timer.
func (e *Env) Cancel(name string) { e.process.Disarm(e.timer(name)) }

func (e *Env) timer(name string) proc.Timer {
	i := slices.Index(e.timers, name)
	if i < 0 {
		i, e.timers = len(e.timers), append(e.timers, name)
	}
	return proc.Timer{Arg: uint64(i)}
}

// Store writes a value to the disk, where it survives a crash and the stage shows it. The empty value removes the key.
func (e *Env) Store(key, value string) {
	if e.disk[key] = value; value == "" {
		delete(e.disk, key)
	}
	e.setCell(trace.Disk, key, value)
}

// Load returns a value from the disk, "" if there is none.
func (e *Env) Load(key string) string { return e.disk[key] }

// Stored returns the keys on the disk that begin with a prefix, sorted.
func (e *Env) Stored(prefix string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(e.disk)), func(key string) bool { return !strings.HasPrefix(key, prefix) })
}

// Show puts a value of the node's memory on the stage, until a crash. The empty value removes the key.
func (e *Env) Show(key, value string) { e.setCell(trace.Memory, key, value) }

func (e *Env) setCell(shelf trace.Shelf, key, value string) {
	if record := e.model.record; value == "" {
		record.RemoveCell(e.process.ID, 0, shelf, key)
	} else {
		record.SetCell(e.process.ID, 0, shelf, key, value)
	}
}

type peerMessage struct{ body any }

// program runs a Node in a process.
type program struct {
	env     Env
	newNode func() Node
	node    Node
}

func (p *program) Start(cause trace.EventID) {
	p.node, p.env.cause = p.newNode(), cause
	p.node.Start(&p.env)
}

func (p *program) Crash() { p.node, p.env.timers = nil, nil }

func (p *program) Receive(m *netsim.Message, at trace.EventID) {
	p.env.cause = at
	from := p.env.model.record.Info(m.From).ID
	switch body := m.Body.(type) {
	case peerMessage:
		p.node.Receive(&p.env, from, body.body)
	case client.Request:
		r := body.Body.(Request)
		r.ID, r.from = from+"."+strconv.FormatUint(body.Number, 10), m
		p.node.Request(&p.env, r)
	}
}

func (p *program) Fire(t proc.Timer) {
	e := &p.env
	name := e.timers[t.Arg]
	e.cause = e.model.record.EmitText(trace.Event{At: e.process.Now(), Kind: trace.Timer, Node: e.process.ID, Cause: trace.NoEvent}, name)
	p.node.Timer(e, name)
}
