package search

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/quorum"
	"tabletop/engine/trace/vocab"
)

// Run is a cluster that has reached the end of its scene's script. scenes.Sequel implements it.
type Run interface {
	Cluster() *engine.Cluster
	Do(engine.Command) bool
	Until(limit trace.Time, done func() bool) error
	Let(name, role string) trace.NodeID
	Met() bool
	Leaderless(since trace.Time) trace.Time
}

// Target is what counts as a failure.
type Target uint8

// The kinds of failure that a search can look for. A run has reached Condition or WrongAnswer when Run.Met returns
// true.
const (
	Condition Target = iota
	// WrongAnswer is a client's wrong answer. After the last command, a run can end as soon as no operation is open.
	WrongAnswer
	NoLeader // no leader works during the last Tail of the script, although a majority runs and is connected
)

// Tail returns how long a run continues after its last command. For NoLeader that is much longer than the slowest
// election that does succeed: a split vote in which the calls to a silent node time out twice.
func (t Target) Tail(timeout trace.Time) trace.Time {
	if t == WrongAnswer {
		return 8 * timeout
	}
	return 40 * timeout
}

// Failure is how a run failed. The zero value is none.
type Failure struct {
	Kind string // two failures count as the same if their kinds are equal
	At   trace.Time
}

// Player gives a script's steps to a run, and notes the first failure.
type Player struct {
	Run
	Failure
	Start trace.Time
	// Majority is set when a run fails the target NoLeader. It has the nodes that could have elected a leader.
	Majority []trace.NodeID

	target   Target
	tail     trace.Time
	names    map[string]string
	impaired map[int]string // the node of each active single-node fault, by Step.Unit
	err      error
}

// NewPlayer returns the player of a run that is at the end of its scene's script.
func NewPlayer(r Run, target Target, timeout trace.Time) *Player {
	return &Player{
		Run: r, Start: r.Cluster().Now(), target: target, tail: target.Tail(timeout),
		names: map[string]string{}, impaired: map[int]string{},
	}
}

// Err returns the error that stopped the run, if any.
func (p *Player) Err() error { return p.err }

func (p *Player) now() trace.Time { return p.Cluster().Now() - p.Start }

func (p *Player) over() bool { return p.Kind != "" || p.err != nil }

// advance runs until the given time, the first failure, or until enough returns true. enough may be nil.
func (p *Player) advance(to trace.Time, enough func() bool) {
	if p.over() {
		return
	}
	p.err = p.Until(p.Start+to, func() bool { return p.judge() || enough != nil && enough() })
	p.judge() // A goal such as "leaderless" can be met without any new event.
}

func (p *Player) judge() bool {
	if p.Kind == "" && p.Met() {
		p.Failure = Failure{"goal " + p.lastAnswered(), p.now()}
	}
	return p.Kind != ""
}

// lastAnswered returns the verb of the operation that ended last. It returns "" unless the target is WrongAnswer.
func (p *Player) lastAnswered() string {
	b := p.Cluster().Record()
	for _, e := range slices.Backward(b.Events()) {
		if e.Kind == trace.Return && p.target == WrongAnswer && e.Cause != trace.NoEvent {
			return trace.ParseOperation(b.Text(b.Events()[e.Cause].Text)).Verb
		}
	}
	return ""
}

// Give runs a step now: it binds the step's Names to nodes, and then gives its command to the cluster. It reports
// whether the step has a command and the cluster accepted it.
func (p *Player) Give(s Step) bool {
	c := p.Cluster()
	for _, n := range s.Names {
		if id := p.Let(n.Name, n.Role); id != 0 {
			p.names[n.Name] = c.Record().Info(id).ID
		}
	}
	s = s.Renamed(p.ID)
	if s.Kind == Omitted || !p.Do(s.Command()) {
		return false
	}
	if nodes := s.Named(); s.Kind == Fault && len(nodes) == 1 && c.Use(s.Verb).Recovery != "" {
		p.impaired[s.Unit] = nodes[0]
	} else if s.Kind == Recovery {
		delete(p.impaired, s.Unit)
	}
	return true
}

// ID resolves a name that an earlier step has bound to a node (see Step.Names), and returns that node's id. It returns
// any other word unchanged.
func (p *Player) ID(word string) string {
	if id, ok := p.names[word]; ok {
		return id
	}
	return word
}

// Play runs a script to its end or its first failure.
func (p *Player) Play(s Script) {
	for _, step := range s.Steps {
		p.advance(step.At, nil)
		if p.over() {
			return
		}
		p.Give(step)
	}
	p.Finish(s.End, nil)
}

// Finish runs from the last step until the script's end, the first failure, or until enough returns true. enough may be
// nil, and is ignored for the target NoLeader.
func (p *Player) Finish(end trace.Time, enough func() bool) {
	if p.target != NoLeader {
		p.advance(end, enough)
		return
	}
	from := end - p.tail
	if p.now() > from {
		return
	}
	p.advance(from+1, nil)
	majority := p.connectedMajority()
	if majority == nil {
		return
	}
	led := func() bool { return p.Leaderless(p.Start+from) < p.now()-from }
	p.advance(end, led)
	if p.err == nil && !led() {
		p.Failure, p.Majority = Failure{"no leader", end}, majority
	}
}

// voters returns the voters of the main raft group.
func voters(c *engine.Cluster) (all []trace.NodeID) {
	record := c.Record()
	var changed vocab.Config
	for _, e := range record.Events() {
		if e.Kind == trace.Note {
			vocab.ReadConfigNote(record.Text(e.Text), &changed)
		}
	}
	for i, node := range record.Nodes() {
		id := trace.NodeID(i + 1)
		isFounder := c.Group() != 0 && record.Node(id).In(c.Group()) != nil
		if changed.Votes(node.ID) || changed.Index == 0 && isFounder {
			all = append(all, id)
		}
	}
	return all
}

// connectedMajority returns a majority of the members that run without a fault and all reach each other, nil if there is none.
func (p *Player) connectedMajority() []trace.NodeID {
	c := p.Cluster()
	all := voters(c)
	group := quorum.Group{Voters: len(all), Mutual: true, Blocked: func(a, b trace.NodeID) bool { return !c.Connected(a, b) }}
	group.Running = slices.DeleteFunc(all, func(id trace.NodeID) bool {
		for _, node := range p.impaired {
			if node == c.Record().Info(id).ID {
				return true
			}
		}
		return trace.Process(c.Record().Node(id).Process.V) != trace.Running
	})
	return group.Status().Working
}
