package view

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/cassandra"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/machine"
	"tabletop/render/view/internal/matrix"
	"tabletop/render/view/internal/paint"
)

// lookBack bounds how many events before the cursor a frame may search for open operations, votes and last roles.
const lookBack = 50_000

// scene is what one frame shows, read from the cursor once.
type scene struct {
	model   *Model
	layout  Layout
	trace   *trace.Trace
	traits  *trace.Traits
	group   trace.GroupID
	nodes   []node
	clients []client
	moving  []moving
	faults  []query.LinkFault
	low     uint32 // the range of terms any node knows
	high    uint32
	masters int     // how many of the nodes are; tablet servers follow
	ways    []way   // of the messages, each once
	corners way     // those of the ways
	routes  []int32 // where the way of each route stands in ways, counted from 1
	// farthest holds for each way which message has gone farthest, -1 for none but those of old terms.
	farthest    []int32
	lengths     []float32      // of the ways
	written     map[label]bool // the labels that have found room
	queued      []queued       // where unread messages were drawn
	marks       []Mark
	subjectWays []int // the operations that draw the ways of the subjects

	matrix *matrix.Matrix  // of the picture with tablet servers
	causes []trace.EventID // the messages that explain what its stop shows
}

// node is one master or tablet server as it is drawn.
type node struct {
	scene    *scene
	place    Place
	id       string
	state    *trace.NodeState
	group    *trace.GroupState // nil when nothing is known
	process  trace.Process
	since    trace.Time // of the process state
	guessed  bool       // no line tells of it
	ended    bool       // it ended because it was told to
	perhaps  bool       // it may have run in its pause
	powerCut bool       // it crashed because its power was cut
	machine  machine.Machine
	role     trace.Role
	born     bool   // anything is known
	term     uint32 // or the ballot of Paxos that it has promised to keep to
	ballot   bool
	known    bool // the term is
	stale    bool
	later    uint32  // of a stale leader: the highest term that has had a leader
	timer    float32 // what is left of the election timer, 0 to 1; negative when stopped
	pile     []trace.EventID
	told     trace.EventID // the last report of a tablet server that the leading master took in, NoEvent if that was long ago
	tasks    kudu.Tasks    // of a master
}

func (m *Model) scene(layout Layout) *scene {
	s := &m.memory().scene
	s.reset()
	s.model, s.layout, s.trace, s.group = m, layout, m.Cursor.Trace(), m.group()
	s.traits = vocab.TraitsOf(s.trace)
	s.routes = slices.Grow(s.routes[:0], layout.routes())[:layout.routes()]
	clear(s.routes)
	if !m.lens() {
		s.faults = query.LinkFaults(s.trace, m.Cursor.Event())
	}
	for _, p := range layout.Places {
		if p.Kind == trace.Client {
			if p.Node == 0 {
				p.Node = m.lastClient()
			}
			s.clients = append(s.clients, s.client(p))
		} else {
			s.nodes = append(s.nodes, s.node(p))
			if !p.tabletServer() {
				s.masters++
			}
		}
	}
	if layout.isKudu() {
		s.matrix = m.matrixOf(layout)
	}
	s.terms()
	s.flights()
	return s
}

// reset empties a scene and keeps its memory.
func (s *scene) reset() {
	clear(s.written)
	*s = scene{nodes: s.nodes[:0], clients: s.clients[:0], moving: s.moving[:0], ways: s.ways[:0], corners: s.corners[:0],
		routes: s.routes, written: s.written, queued: s.queued[:0], farthest: s.farthest[:0], lengths: s.lengths[:0]}
	if s.written == nil {
		s.written = map[label]bool{}
	}
}

// valuesOnly reports whether the picture leaves out roles, terms and logs.
func (s *scene) valuesOnly() bool {
	return s.layout.plan != nil && !s.layout.isKudu() && s.model.Focus.Diagram == query.ValuesDiagram
}

// now is the cursor's instant. A run that has ended stands still, also where another one goes on beside it.
func (s *scene) now() trace.Time { return min(s.model.At, s.trace.End()) }

func (s *scene) node(p Place) node {
	c := s.model.Cursor
	n := node{scene: s, place: p, id: s.trace.Node(p.Node).Name, state: c.Node(p.Node), timer: -1, told: trace.NoEvent}
	if !s.valuesOnly() {
		n.group = n.state.In(s.group)
	} else if role, _, ok := s.model.State().Role(p.Node, s.group); ok && role == trace.Leader && s.model.Focus.WithLeader {
		n.role = role
	}
	if (s.traits.Disks || s.traits.Clocks) && !s.model.lens() { // no process knows that its clock is off
		n.machine = machine.Of(s.model.State(), p.Node, s.now())
	}
	n.process = trace.Process(n.state.Process.V)
	if n.state.Process.Known() {
		n.since, n.born = s.trace.TimeOf(n.state.Process.Source), true
		n.guessed = s.trace.Events[n.state.Process.Source].Prov == trace.Inferred
		n.ended, n.perhaps = s.trace.ShutDown(n.state.Process.Source), s.trace.Doubtful(n.state.Process.Source)
		n.powerCut = s.trace.Text(s.trace.Events[n.state.Process.Source].Text) == vocab.PoweredOff
	}
	if n.group != nil {
		n.born = n.born || n.group.Role.Known()
		n.role = trace.Role(n.group.Role.V)
		term, ok := n.group.Term.Get()
		n.term, n.known = uint32(term), ok
		if s.layout.plan == nil || s.model.Focus.Omit&query.OmitTimeouts == 0 {
			n.timer = n.timerLeft()
		}
	} else if query.MayRunPaxos(s.trace, p.Node) {
		n.term, n.ballot = cassandra.Promised(s.trace, n.state)
		n.known = n.ballot
	}
	if Absent(s.trace, n.process, n.since) {
		n.process, n.born = trace.Running, false
	}
	if n.process == trace.Paused && s.model.lens() { // which a process cannot know of itself
		n.process = trace.Running
	}
	if !p.tabletServer() {
		n.tasks = kudu.ReadTasks(s.trace, n.state, s.group)
	}
	if n.process == trace.Crashed && !s.valuesOnly() {
		n.role = s.roleBefore(p.Node, n.state.Process.Source)
	}
	return n
}

// Absent reports whether a process has not been started: a script of a simulation says so by a crash at its very beginning.
func Absent(t *trace.Trace, p trace.Process, since trace.Time) bool {
	return query.Absent(t, p, since)
}

// timerLeft returns how long the arc of the election timer is, as a part of the circle; a paused node's timer stands still.
func (n *node) timerLeft() float32 {
	now := n.scene.now()
	if n.process == trace.Paused {
		now = min(now, n.since)
	}
	left, longest, runs := n.scene.model.State().ElectionTimeout(n.place.Node, n.group.Group, now)
	if !runs {
		return -1
	}
	return min(1, float32(left)/float32(longest))
}

// roleBefore returns the last role a node had before it crashed: its silhouette stays.
func (s *scene) roleBefore(id trace.NodeID, crash trace.EventID) trace.Role {
	for e := crash - 1; e >= max(0, crash-lookBack); e-- {
		if s.trace.Events[e].Node != id {
			continue
		}
		switch s.trace.Events[e].Kind {
		case trace.Elected:
			return trace.Leader
		case trace.StepDown, trace.Start, trace.ElectionLost, trace.Crash:
			return trace.Follower
		}
	}
	return trace.Follower
}

// terms finds the range of known terms, and the stale leaders.
func (s *scene) terms() {
	for _, n := range s.nodes {
		if !n.known || n.term == 0 {
			continue
		}
		if s.low == 0 || n.term < s.low {
			s.low = n.term
		}
		s.high = max(s.high, n.term)
	}
	for i := range s.nodes {
		n := &s.nodes[i]
		if n.leads() && !s.model.lens() {
			n.later = uint32(s.model.State().LaterTerm(n.place.Node, s.group))
			n.stale = n.later != 0
		}
	}
}

func (n *node) leads() bool {
	return n.born && n.role == trace.Leader && n.process != trace.Crashed
}

// believed returns the leader a node believes in.
func (n *node) believed() (trace.NodeID, bool) {
	if n.group == nil {
		return 0, false
	}
	v, ok := n.group.Leader.Get()
	return trace.NodeID(v), ok && v != 0 && int(v) <= len(n.scene.trace.Nodes())
}

// strange reports whether the lens of another node is on, which cannot know this one.
func (n *node) strange() bool {
	m := n.scene.model
	return m.lens() && n.place.Node != m.Selected
}

func (s *scene) name(id trace.NodeID) string {
	if id == 0 || int(id) > len(s.trace.Nodes()) {
		return ""
	}
	return paint.ClientName(s.trace.Node(id).Name)
}

// member returns a master or a tablet server on the stage, nil for other nodes.
func (s *scene) member(id trace.NodeID) *node {
	if int(id) >= len(s.layout.index) {
		return nil
	}
	if i := s.layout.index[id]; i > 0 && i <= len(s.nodes) {
		return &s.nodes[i-1]
	}
	return nil
}

// links draws the idle links between the masters, unless they are so many that the links would be all there is to see, or
// stand in a row.
func (s *scene) links(p *paint.Pen) {
	if s.masters > ringMost || s.layout.row() || s.layout.arrangement == band {
		return
	}
	for i := range s.masters {
		for j := range i {
			if !s.believesLinked(&s.nodes[i], &s.nodes[j]) {
				continue
			}
			p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: paint.StrokeLink},
				s.nodes[j].place.At, s.nodes[i].place.At)
			p.Lines = append(p.Lines, paint.Segment{From: s.nodes[j].place.At, To: s.nodes[i].place.At})
		}
	}
}

// obstacles keeps words off nodes and the ways of messages.
func (s *scene) obstacles(p *paint.Pen) {
	for _, w := range s.ways {
		for i := 1; i < len(w); i++ {
			p.Lines = append(p.Lines, paint.Segment{From: w[i-1], To: w[i]})
		}
	}
	for _, pl := range s.layout.Places {
		if pl.Radius == 0 {
			p.Take(s.layout.area(pl))
			continue
		}
		r := pl.Radius + plateOutset
		p.Take(draw.Box(pl.At.X-r, pl.At.Y-r, 2*r, 2*r))
	}
}

// title draws the name of the mode.
func (s *scene) title(p *paint.Pen) {
	if s.layout.Phone && s.layout.arrangement != column && !s.layout.titled || s.layout.quiet && !s.model.lens() && s.layout.more+s.layout.crowd == 0 {
		return
	}
	words := []paint.Word{paint.Say(draw.SansSemi, draw.Text, cmp.Or(s.model.Name, "Omniscient view"))}
	if s.model.lens() {
		words[0].Text = "What " + s.name(s.model.Selected) + " believes"
	}
	elsewhere := ": see the lanes"
	if s.model.Alone {
		elsewhere = ""
	}
	var absent []paint.Word
	if s.layout.crowd > 0 {
		absent = append(absent, paint.Say(draw.SansMedium, draw.Muted, strconv.Itoa(s.layout.crowd)+" clients"+elsewhere))
	}
	if s.layout.more > 0 {
		absent = append(absent, paint.Say(draw.SansMedium, draw.Muted, trace.Counted(s.layout.more, "more node")+elsewhere))
	}
	if s.model.Hint != "" {
		words = append(words, paint.Say(draw.SansMedium, draw.Muted, s.model.Hint))
	}
	top := float32(titleTop)
	if s.model.Name != "" || s.layout.titled {
		top = titleTopLong
	}
	room := max(p.Size.X, s.layout.Diagram.Max.X) - stageInset - paint.Margin
	p.Label(stageInset, top, paint.Fitting(words, room))
	// On a line of its own: the page's buttons follow the title.
	absent = paint.Fitting(absent, p.Size.X-stageInset)
	if s.layout.arrangement == column && !p.Free(draw.Box(stageInset, top+paint.LineHeight, paint.LineWidth(absent), paint.LineHeight)) && absent != nil {
		absent = []paint.Word{paint.Say(draw.SansMedium, draw.Muted, "+"+trace.Counted(s.layout.more+s.layout.crowd, "node"))}
	}
	if absent != nil && !s.layout.titled {
		p.Label(stageInset, top+paint.LineHeight, absent)
	}
}

// heading names the cards.
func (s *scene) heading(p *paint.Pen) {
	words := []paint.Word{paint.Say(draw.SansMedium, draw.Muted, "Tablet servers")}
	top := s.layout.floor - paint.LineHeight - 12
	if !s.layout.Diagram.Empty() {
		return
	}
	if s.masters > 0 && s.masters < len(s.nodes) && p.Free(draw.Box(stageInset, top, paint.LineWidth(words), paint.LineHeight)) {
		p.Label(stageInset, top, words)
	}
}

// legend draws the terms alive, where there is room: none beside a stage's own name.
func (s *scene) legend(p *paint.Pen) {
	if s.layout.Phone || s.low == 0 || s.model.lens() || s.model.Name != "" {
		return
	}
	const most = 6
	title, group := "Terms", s.group
	if slices.ContainsFunc(s.nodes, func(n node) bool { return n.ballot }) {
		title, group = "Ballots", 0
	}
	words := []paint.Word{paint.Say(draw.SansMedium, draw.Muted, title)}
	for t := max(s.low, s.high-min(s.high, most-1)); t <= s.high; t++ {
		w := paint.NumberTag(t, group)
		w.Gap = paint.WordGap
		words = append(words, w)
	}
	span := paint.LineWidth(words)
	if left := p.Size.X - paint.Margin - span; p.Free(draw.Box(left, titleTop, span, paint.LineHeight)) {
		p.Label(left, titleTop, words)
	}
}

// belief returns what a node says of itself, empty when it says nothing. It never says what the node cannot know.
func (n *node) belief() string {
	if !n.born || n.process == trace.Crashed {
		return ""
	}
	if n.group == nil || !n.group.Role.Known() {
		if !query.MayRunPaxos(n.scene.trace, n.place.Node) {
			return ""
		}
		return cassandra.Says(n.scene.trace, n.state)
	}
	term := strconv.FormatUint(uint64(n.term), 10)
	short := n.scene.layout.short
	if k, ok := n.retrying(); ok {
		return k.Question(n.scene.tabletName(k.Tablet()), n.scene.layout.Phone)
	}
	switch n.role {
	case trace.Leader:
		if !n.known { // logs may tell the role alone
			return "I lead."
		}
		return "I lead term " + term + "."
	case trace.Candidate:
		if short {
			return "Vote for me."
		}
		return "I ask for votes in term " + term + "."
	case trace.PreCandidate:
		if short {
			return "Could I win?"
		}
		return "Could I win term " + strconv.FormatUint(uint64(n.term)+1, 10) + "?"
	}
	leader, ok := n.believed()
	switch {
	case n.group == nil || !n.group.Leader.Known():
		return "" // nobody told
	case !ok, leader == n.place.Node: // who has just stepped down
		return "I know no leader."
	case short:
		return "I follow " + n.scene.name(leader) + "."
	}
	return "I follow " + n.scene.name(leader) + " in term " + term + "."
}
