package export

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"

	"tabletop/engine/trace"
	"tabletop/render/slide"
)

// Perfetto knows processes with tracks. The first is the story; 0 has a meaning of its own.
const storyProcess = 1

func processOf(n trace.NodeID) int { return storyProcess + int(n) }

// tracksOfProcess parts the numbers of tracks, each of which is known once.
const tracksOfProcess = 1000

// The tracks of a node. Operations of one client that overlap have further ones.
const (
	stateTrack = 1 + iota
	messageTrack
	operationTrack
)

// entry is an event of Chrome's trace format. Times are microseconds.
type entry struct {
	Name     string         `json:"name,omitempty"`
	Category string         `json:"cat,omitempty"`
	Phase    string         `json:"ph"`
	At       trace.Time     `json:"ts"`
	Lasts    trace.Time     `json:"dur,omitempty"`
	Process  int            `json:"pid"`
	Track    int            `json:"tid"`
	ID       int            `json:"id,omitempty"`
	Binds    string         `json:"bp,omitempty"`
	Scope    string         `json:"s,omitempty"`
	Args     map[string]any `json:"args,omitempty"`
}

// Perfetto writes a story in the JSON form that https://ui.perfetto.dev opens: what each node was and when it was paused,
// its messages with arrows from sending to reading, the clients' operations, and the stops.
func Perfetto(w io.Writer, s *slide.Story) error {
	out := bufio.NewWriter(w)
	p := &perfetto{story: s, to: json.NewEncoder(out), out: out, group: s.Trace.MainGroup(), states: make([]state, len(s.Trace.Nodes())+1)}
	p.to.SetEscapeHTML(false)
	fmt.Fprintf(out, "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n")
	p.names()
	p.stops()
	cursor := s.Trace.Cursor()
	for i := range s.Trace.Events {
		id := trace.EventID(i)
		cursor.Seek(id)
		p.changed(cursor, id)
		p.message(id)
	}
	for n := range p.states {
		p.end(trace.NodeID(n), s.Trace.End())
	}
	p.operations()
	fmt.Fprintf(out, "]}\n")
	if err := out.Flush(); err != nil {
		return fmt.Errorf("write Perfetto: %w", err)
	}
	return nil
}

// perfetto is a file that is being written.
type perfetto struct {
	story   *slide.Story
	out     *bufio.Writer
	to      *json.Encoder
	written bool
	group   trace.GroupID
	states  []state // by node
}

// state is a node's current role or process state, and the event that began it. An empty name means that it is unknown.
type state struct {
	name  string
	since trace.EventID
}

func (p *perfetto) write(e entry) {
	e.Track += e.Process * tracksOfProcess
	if p.written {
		p.out.WriteString(",")
	}
	p.written = true
	if err := p.to.Encode(e); err != nil && p.out.Flush() == nil {
		panic("export: " + err.Error()) // an entry always has a form; what the writer says comes with the last Flush
	}
}

// names names the nodes and their tracks.
func (p *perfetto) names() {
	name := func(what string, process, track int, name string) {
		p.write(entry{Name: what, Phase: "M", Process: process, Track: track, Args: map[string]any{"name": name}})
	}
	process := func(number int, words string) { // in the order of the trace
		name("process_name", number, 0, words)
		p.write(entry{Name: "process_sort_index", Phase: "M", Process: number, Args: map[string]any{"sort_index": number}})
	}
	process(storyProcess, p.story.Title)
	if len(p.story.Stops) > 0 {
		name("thread_name", storyProcess, stateTrack, "stops")
	}
	for i, n := range p.story.Trace.Nodes() {
		number := processOf(trace.NodeID(i + 1))
		process(number, n.Name)
		if n.Kind != trace.Client {
			name("thread_name", number, stateTrack, "role")
		}
		name("thread_name", number, messageTrack, "messages")
	}
}

func (p *perfetto) stops() {
	for i, stop := range p.story.Stops {
		words := stop.Caption
		if stop.Instead != "" {
			words = "did not occur: " + stop.Caption + " Instead: " + stop.Instead
		}
		p.write(entry{Name: fmt.Sprintf("%d. %s", i+1, words), Phase: "i", Scope: "t", At: p.story.Behind(stop.Event).At, Process: storyProcess, Track: stateTrack})
	}
}

// changed ends what nodes were and begins what an event has made of them.
func (p *perfetto) changed(c *trace.Cursor, id trace.EventID) {
	for _, change := range p.story.Trace.Changes(id) {
		n := change.Node
		if name := p.stateName(c.Node(n)); name != p.states[n].name {
			p.end(n, p.story.Trace.Events[id].At)
			p.states[n] = state{name, id}
		}
	}
}

// stateName says what a node is in a word or two: "leader t2", "paused, leader t2", "crashed".
func (p *perfetto) stateName(n *trace.NodeState) string {
	process, known := n.Process.Get()
	if known && trace.Process(process) == trace.Crashed {
		return trace.Crashed.String()
	}
	name := ""
	if g := n.In(p.group); g != nil && g.Role.Known() {
		name = trace.Role(g.Role.V).String()
		if term, ok := g.Term.Get(); ok {
			name += fmt.Sprintf(" t%d", term)
		}
	}
	switch {
	case known && trace.Process(process) == trace.Paused && name != "":
		return "paused, " + name
	case known && name == "":
		return trace.Process(process).String()
	}
	return name
}

func (p *perfetto) end(n trace.NodeID, at trace.Time) {
	s := p.states[n]
	if s.name == "" {
		return
	}
	e := p.story.Trace.Events[s.since]
	if at > e.At { // else it was for no time at all
		p.write(marked(entry{Name: s.name, Phase: "X", At: e.At, Lasts: at - e.At, Process: processOf(n), Track: stateTrack}, e.Prov))
	}
}

// marked says how an entry is known, and of one that no line states also in its name.
func marked(e entry, prov trace.Provenance) entry {
	e.Category = prov.String()
	if prov == trace.Inferred {
		e.Name += " (inferred)"
	}
	return e
}

// message writes a sending, a reading or a loss as a mark of one microsecond, for arrows lead from mark to mark only.
func (p *perfetto) message(id trace.EventID) {
	t := p.story.Trace
	e := t.Events[id]
	sent := e
	if e.Cause >= 0 && !e.Kind.IsSend() {
		sent = t.Events[e.Cause]
	}
	if e.Kind != trace.Receive && e.Kind != trace.Drop && !e.Kind.IsSend() || sent.Node == 0 || e.Node == 0 {
		return
	}
	words := t.Text(sent.Text)
	if words == "" {
		words = sent.Kind.String()
	}
	if sent.Term != 0 {
		words += fmt.Sprintf(" t%d", sent.Term)
	}
	name := func(n trace.NodeID) string {
		if n == 0 {
			return "somebody"
		}
		return t.Node(n).Name
	}
	mark := entry{Phase: "X", At: e.At, Lasts: 1, Process: processOf(e.Node), Track: messageTrack}
	arrow := entry{Name: "message", Category: "message", At: e.At, Process: processOf(e.Node), Track: messageTrack}
	switch {
	case e.Kind.IsSend():
		mark.Name, arrow.Phase, arrow.ID = words+" to "+name(e.Peer), "s", int(id)+1
	case e.Kind == trace.Receive:
		mark.Name, arrow.Phase, arrow.ID, arrow.Binds = words+" from "+name(e.Peer), "f", int(e.Cause)+1, "e"
	default:
		mark.Name, mark.Process = "lost: "+words+" to "+name(sent.Peer), processOf(sent.Node)
	}
	p.write(marked(mark, e.Prov))
	if arrow.ID != 0 {
		p.write(arrow)
	}
}

// operations writes what clients asked for, from call to return.
func (p *perfetto) operations() {
	t := p.story.Trace
	free := map[trace.NodeID][]trace.Time{} // when each track of a client is free again
	for _, o := range trace.Operations(t) {
		if o.Client == 0 {
			continue
		}
		end, result := o.Return, o.Result
		if o.Open() {
			end, result = t.End(), "no answer"
		}
		tracks, i := free[o.Client], 0
		for i < len(tracks) && tracks[i] > o.Call {
			i++
		}
		if i == len(tracks) {
			tracks = append(tracks, 0)
			p.write(entry{Name: "thread_name", Phase: "M", Process: processOf(o.Client), Track: operationTrack + i, Args: map[string]any{"name": "operations"}})
		}
		tracks[i] = max(end, o.Call+1)
		free[o.Client] = tracks
		e := entry{Name: o.Op + ": " + result, Phase: "X", At: o.Call, Lasts: max(end-o.Call, 1), Process: processOf(o.Client), Track: operationTrack + i,
			Args: map[string]any{"result": result}}
		if o.Server != 0 {
			e.Args["server"] = t.Node(o.Server).Name
		}
		if !o.Open() && p.story.Illegal[o.End] {
			e.Name, e.Args["illegal"] = "✗ illegal: "+e.Name, true
		}
		p.write(marked(e, t.Events[o.Invoke].Prov))
	}
}
