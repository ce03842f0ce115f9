package protocol

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/internal/client"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Request is a client's operation.
type Request struct {
	ID         string // an id that is unique in the run, such as "client.1"
	Verb, Key  string
	Old, Value string // Old is set for a compare-and-set, and Value for that or a write.
	from       *netsim.Message
}

// Env is a node's machine: its network, timers and disk.
type Env struct {
	model   *model
	process *proc.Process
	random  *sim.Stream
	conns   []netsim.Conn // the connection to each server, indexed by the server's id
	disk    map[string]string
	timers  []string // the names of the timers, indexed by proc.Timer.Arg
	cause   trace.EventID
}

// ID returns the node's name.
func (e *Env) ID() string { return e.model.record.Info(e.process.ID).ID }

// Nodes returns the names of all servers, including this node, in the order in which the scene lists them.
func (e *Env) Nodes() []string { return slices.Clone(e.model.names) }

// Now returns the time by the node's own clock, in microseconds.
func (e *Env) Now() trace.Time { return e.process.Local() }

// Random returns a number from 0 to n-1, drawn from the run's seed.
func (e *Env) Random(n int64) int64 { return e.random.Below(n) }

// Send sends a message to a server. The message must not be changed afterwards, and the picture shows it with the
// label. Messages may be lost, but they arrive in order unless a command delays a single one.
func (e *Env) Send(to, label string, message any) {
	id := trace.NodeID(slices.Index(e.model.names, to) + 1)
	if id == 0 {
		panic("protocol: " + e.ID() + " sends to " + strconv.Quote(to) + ", which is not a server")
	}
	if e.conns[id] == 0 {
		e.conns[id] = e.process.Connect()
	}
	m := &netsim.Message{To: id, Conn: e.conns[id], Kind: trace.Request, Name: label, Body: peerMessage{message}}
	e.process.Send(m, e.cause)
}

// Reply answers a request. The documentation of trace.Effect lists the results that the checker understands.
func (e *Env) Reply(r Request, result string) { client.Reply(e.process, r.from, result, e.cause) }

// After sets a timer that fires after d. It replaces any timer of the same name.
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

// Store writes a value to the node's disk. The value survives a crash, and is shown in the picture. An empty value
// removes the key.
func (e *Env) Store(key, value string) {
	e.disk[key] = value
	if value == "" {
		delete(e.disk, key)
	}
	e.setCell(trace.Disk, key, value)
}

// Load returns a value from the disk, "" if there is none.
func (e *Env) Load(key string) string { return e.disk[key] }

// Stored returns the keys on the disk that begin with a prefix, sorted.
func (e *Env) Stored(prefix string) []string {
	return slices.DeleteFunc(sorting.Sorted(maps.Keys(e.disk)), func(key string) bool { return !strings.HasPrefix(key, prefix) })
}

// Show displays a value in the picture as part of the node's memory, until the node crashes. An empty value removes the
// key.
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
	fired := trace.Event{At: e.process.Now(), Kind: trace.Timer, Node: e.process.ID, Cause: trace.NoEvent}
	e.cause = e.model.record.EmitText(fired, name)
	p.node.Timer(e, name)
}
