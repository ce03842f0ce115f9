package scenes

import (
	"fmt"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// leadership follows who leads the masters, from the events that an outline of a run keeps. A leader works while it is the one
// elected last, runs, and has uncut links to enough running masters for a majority.
type leadership struct {
	seen       int
	masters    []masterState // by node
	cut        map[[2]trace.NodeID]bool
	leader     trace.NodeID
	term       uint32
	elections  []trace.EventID
	overlaps   []trace.EventID // elections during which an earlier leader still believed that it led
	faulted    bool
	afterFault int    // elections
	gaps       []span // without a working leader, since the first election; the last may be open
}

type masterState struct{ member, runs, leads bool }

// inMainGroup reports whether a node of a system on raft is of the kind that elects the leader.
func inMainGroup(n trace.Node) bool { return n.Kind == trace.Master || n.Kind == trace.Member }

type span struct{ from, to trace.Time }

// stillOpen is the end of a span that goes on.
const stillOpen = -1

// catchUp reads the events that are new.
func (l *leadership) catchUp(b *trace.Builder, group trace.GroupID) {
	if l.masters == nil {
		l.masters, l.cut = make([]masterState, 1+len(b.Nodes())), map[[2]trace.NodeID]bool{}
	}
	for events := b.Events(); l.seen < len(events); l.seen++ {
		e := &events[l.seen]
		switch m := &l.masters[e.Node]; {
		case e.Kind == trace.Start, e.Kind == trace.Resume:
			m.member, m.runs = inMainGroup(b.Info(e.Node)), true
		case e.Kind == trace.Pause:
			m.runs = false
		case e.Kind == trace.Crash: // one that is to join later is stopped at time 0
			*m = masterState{member: m.member && e.At > 0}
		case e.Kind == trace.Command:
			l.changeLinks(b, b.Text(e.Text))
		case e.Kind == trace.StepDown && e.Group == group:
			m.leads = false
		case e.Kind == trace.Elected && e.Group == group:
			l.elect(e, trace.EventID(l.seen))
		default:
			continue
		}
		l.faulted = l.faulted || e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.Command
		last := len(l.gaps) - 1
		if open, works := last >= 0 && l.gaps[last].to == stillOpen, l.leader == 0 || l.works(); open && works {
			l.gaps[last].to = e.At
		} else if !open && !works {
			l.gaps = append(l.gaps, span{e.At, stillOpen})
		}
	}
}

func (l *leadership) elect(e *trace.Event, id trace.EventID) {
	if e.Term > l.term {
		if l.leader != e.Node && l.masters[l.leader].leads {
			l.overlaps = append(l.overlaps, id)
		}
		l.leader, l.term, l.elections = e.Node, e.Term, append(l.elections, id)
		if l.faulted {
			l.afterFault++
		}
	}
	l.masters[e.Node].leads = true
}

func (l *leadership) works() bool {
	members, reached := 0, 0
	for i, m := range l.masters {
		if n := trace.NodeID(i); m.member {
			if members++; m.runs && !l.cut[[2]trace.NodeID{l.leader, n}] && !l.cut[[2]trace.NodeID{n, l.leader}] {
				reached++
			}
		}
	}
	return l.masters[l.leader].leads && l.masters[l.leader].runs && 2*reached > members
}

func (l *leadership) changeLinks(b *trace.Builder, text string) {
	c, ok := vocab.ParseLinkCommand(text)
	if !ok {
		return
	}
	named := make([]bool, len(l.masters))
	for i, n := range b.Nodes() {
		for _, id := range c.Nodes {
			named[i+1] = named[i+1] || n.ID == id
		}
	}
	for from := range named {
		for to := range named {
			link, both := [2]trace.NodeID{trace.NodeID(from), trace.NodeID(to)}, from != to && named[from] && named[to]
			switch c.Verb {
			case vocab.Isolate, vocab.Split:
				l.cut[link] = l.cut[link] || named[from] != named[to]
			case vocab.Partition, vocab.Cut, vocab.Clog:
				l.cut[link] = l.cut[link] || both
			case vocab.HealLink, vocab.Unclog:
				l.cut[link] = l.cut[link] && !both
			case vocab.Heal:
				l.cut[link] = false
			}
		}
	}
}

// leaderless returns how long there was no working leader between two times.
func (l *leadership) leaderless(from, now trace.Time) (sum trace.Time) {
	for _, g := range l.gaps {
		if g.to == stillOpen {
			g.to = now
		}
		sum += max(0, g.to-max(g.from, from))
	}
	return sum
}

// The conditions about the masters as a group.
const (
	elections  = "elections"
	twoLeaders = "two-leaders"
	leaderless = "leaderless"
)

func (c condition) ofGroup() bool {
	return c.kind == elections || c.kind == twoLeaders || c.kind == leaderless
}

// group reads "elections N since MARK", "two-leaders since MARK" and "leaderless DURATION since MARK".
func (p *parser) group(c *condition, words []string) error {
	if p.recorded() {
		return fmt.Errorf("%s: a recorded scene cannot ask for it: want ready or role", c.kind)
	}
	words, err := p.since(c, words)
	switch {
	case err != nil:
		return err
	case c.mark == "" || len(words) > 1 || (len(words) == 0) != (c.kind == twoLeaders):
		return c.malformed()
	case c.kind == leaderless:
		d, err := trace.ParseDuration(words[0])
		if c.least = int64(d); err != nil {
			return err
		}
	case c.kind == elections:
		if c.least, err = strconv.ParseInt(words[0], 10, 32); err != nil || c.least < 1 {
			return fmt.Errorf("%s: %q: want a number from 1", c.kind, words[0])
		}
	}
	return p.member(c)
}

// groupMeets returns the event that met a condition about the group, NoEvent if none has yet.
func (r *runner) groupMeets(c condition) trace.EventID {
	b, since := r.cluster.Record(), r.marks[c.mark]
	r.leadership.catchUp(b, r.cluster.Group())
	if c.kind == leaderless {
		if r.leadership.leaderless(since, r.cluster.Now()) >= trace.Time(c.least) {
			return trace.EventID(b.Len() - 1)
		}
		return trace.NoEvent
	}
	events, left := r.leadership.elections, c.least
	if c.kind == twoLeaders {
		events, left = r.leadership.overlaps, 1
	}
	for _, e := range events {
		if b.Events()[e].At >= since {
			if left--; left == 0 {
				return e
			}
		}
	}
	return trace.NoEvent
}

// insteadOfGroup says what the group did since a condition's mark.
func (r *runner) insteadOfGroup(c condition) string {
	if c.kind == leaderless {
		return "there was no working leader for " + trace.Duration(r.leadership.leaderless(r.marks[c.mark], r.cluster.Now()))
	}
	if c.kind == twoLeaders {
		return map[bool]string{false: "no", true: "a"}[c.not] + " leader was elected while another still believed that it led"
	}
	for c.least = 1; r.groupMeets(c) != trace.NoEvent; {
		c.least++
	}
	return "the " + r.scene.system().Kinds[0].Name + " have elected " + trace.Counted(int(c.least-1), "new leader")
}
