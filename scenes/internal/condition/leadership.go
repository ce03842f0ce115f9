package condition

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/quorum"
	"tabletop/engine/trace/vocab"
)

// leadership tracks the leader of the main raft group, using only the events that an outline of a run keeps. A leader
// counts as working if it was elected last, is running, and reaches a majority of running members over links that are
// neither cut nor clogged.
type leadership struct {
	seen       int
	masters    []masterState // indexed by NodeID
	links      fault.State
	config     vocab.Config // the latest one that a note has recorded; its index is 0 until then
	leader     trace.NodeID
	term       uint32
	elections  []trace.EventID
	overlaps   []trace.EventID // elections during which an earlier leader still believed that it led
	faulted    bool
	afterFault int    // the number of elections after the first fault
	gaps       []span // the periods without a working leader since the first election; the last may be open
}

type masterState struct{ member, runs, leads bool }

// InMainGroup reports whether a node is of a kind that belongs to the main raft group: a Kudu master or a member.
func InMainGroup(n trace.Node) bool { return n.Kind == trace.Master || n.Kind == trace.Member }

type span struct{ from, to trace.Time }

// stillOpen is the end time of a span that has not ended.
const stillOpen = -1

// catchUp reads the events since its last call.
func (l *leadership) catchUp(b Run) {
	group := b.Group()
	if l.masters == nil {
		l.masters = make([]masterState, 1+len(b.Nodes()))
	}
	for events := b.Events(); l.seen < len(events); l.seen++ {
		e := &events[l.seen]
		switch m := &l.masters[e.Node]; {
		case e.Kind == trace.Start, e.Kind == trace.Resume:
			m.member, m.runs = InMainGroup(b.Nodes()[e.Node-1]), true
		case e.Kind == trace.Pause:
			m.runs = false
		case e.Kind == trace.Crash:
			// A node that will join the group later is stopped at time 0, and is not a member yet. Nor is one that exits.
			*m = masterState{member: m.member && e.At > 0 && b.Text(e.Text) != trace.ShutDown}
		case e.Kind == trace.Note && vocab.ReadConfigNote(b.Text(e.Text), &l.config):
		case e.Kind == trace.Command:
			l.links.Read(b.Text(e.Text), trace.EventID(l.seen), b.Nodes())
		case e.Kind == trace.StepDown && e.Group == group:
			m.leads = false
		case e.Kind == trace.Elected && e.Group == group:
			l.elect(e, trace.EventID(l.seen))
		default:
			continue
		}
		l.faulted = l.faulted || e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.Command
		last := len(l.gaps) - 1
		open := last >= 0 && l.gaps[last].to == stillOpen
		works := l.leader == 0 || l.works(b.Nodes())
		if open && works {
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

func (l *leadership) works(nodes []trace.Node) bool {
	group := quorum.Group{Leader: l.leader, Blocked: l.links.Blocked}
	for i, m := range l.masters {
		if i > 0 && l.config.Index > 0 {
			m.member = l.config.Votes(nodes[i-1].ID)
		}
		if !m.member {
			continue
		}
		group.Voters++
		if m.runs {
			group.Running = append(group.Running, trace.NodeID(i))
		}
	}
	return l.masters[l.leader].leads && group.Status().Verdict == quorum.Works
}

// Leaderless returns how long there has been no working leader since a time.
func (j *Judge) Leaderless(since trace.Time) (sum trace.Time) {
	j.leadership.catchUp(j.Run)
	for _, g := range j.leadership.gaps {
		if g.to == stillOpen {
			g.to = j.Run.Now()
		}
		sum += max(0, g.to-max(g.from, since))
	}
	return sum
}

// NewLeaders returns how many leaders were elected after the first fault.
func (j *Judge) NewLeaders() int {
	j.leadership.catchUp(j.Run)
	return j.leadership.afterFault
}

func (j *Judge) wasLeaderless(c *Condition) bool {
	return j.Leaderless(j.Run.Mark(c.Mark)) >= trace.Time(c.least)
}

func (j *Judge) insteadOfLeaderless(c *Condition) string {
	return "there was no working leader for " + trace.Duration(j.Leaderless(j.Run.Mark(c.Mark)))
}

// sinceMark returns the given events that happened at or after the condition's mark.
func (j *Judge) sinceMark(c *Condition, all []trace.EventID) []trace.EventID {
	events, since := j.Run.Events(), j.Run.Mark(c.Mark)
	return all[sort.Search(len(all), func(i int) bool { return events[all[i]].At >= since }):]
}

// lastElection returns the election that brings the count since the mark to the number that the condition asks for, or
// NoEvent.
func (j *Judge) lastElection(c *Condition) trace.EventID {
	j.leadership.catchUp(j.Run)
	if held := j.sinceMark(c, j.leadership.elections); int64(len(held)) >= c.least {
		return held[c.least-1]
	}
	return trace.NoEvent
}

func (j *Judge) insteadOfElections(c *Condition) string {
	held := j.sinceMark(c, j.leadership.elections)
	return "the " + j.Members + " have elected " + trace.Counted(len(held), "new leader")
}

// firstOverlap returns the first election during which another node still believed that it led, or NoEvent.
func (j *Judge) firstOverlap(c *Condition) trace.EventID {
	j.leadership.catchUp(j.Run)
	if overlaps := j.sinceMark(c, j.leadership.overlaps); len(overlaps) > 0 {
		return overlaps[0]
	}
	return trace.NoEvent
}

func (j *Judge) insteadOfTwoLeaders(c *Condition) string {
	if c.Not {
		return "a leader was elected while another still believed that it led"
	}
	return "no leader was elected while another still believed that it led"
}
