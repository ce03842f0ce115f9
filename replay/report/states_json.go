package report

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

// This file converts between a chronicle and its JSON form, whose words users' programs and stored traces rely on.

// statesInJSON has the words for the conditions that the JSON does not call as a chronicle does. A node that only has some
// trouble is serving or leading there.
var statesInJSON = []struct {
	condition chronicle.Condition
	state     NodeState
	trouble   CauseKind
}{
	{chronicle.Runs, StateServing, ""},
	{chronicle.SlowDisk, StateServing, CauseSlowDisk},
	{chronicle.LogsError, StateServing, CauseError},
	{chronicle.UnknownFault, StateServing, CauseUnknown},
	{chronicle.Paused, StateHung, ""},
	{chronicle.Down, StateDown, ""},
	{chronicle.Crashed, StateDown, ""},
	{chronicle.Exited, StateDown, ""},
	{chronicle.Stopped, StateDown, ""},
}

// StatesIn returns the JSON form of a chronicle.
func StatesIn(c *chronicle.Chronicle) States {
	all := States{Cluster: c.Cluster, From: c.Origin, To: stampIn(c, c.End), Outages: []Outage{}}
	for _, n := range c.All() {
		all.Nodes = append(all.Nodes, NodeStatesIn(c, n))
	}
	for _, o := range c.Outages {
		all.Outages = append(all.Outages, OutageIn(c, o))
	}
	return all
}

func stampIn(c *chronicle.Chronicle, at trace.Time) string { return Stamp(c.Began() + int64(at)) }

func spanIn(c *chronicle.Chronicle, s chronicle.Span, from chronicle.Evidence, to chronicle.Bound) Span {
	span := Span{From: stampIn(c, s.From), FromBound: from.FromBound, FromBoundUS: from.FromBoundUS, ToBound: to}
	if span.Open = s.To == chronicle.Unended; span.Open {
		s.To = max(s.From, c.End)
	}
	span.To = stampIn(c, s.To)
	return span
}

// OutageIn returns the JSON form of one of a chronicle's outages.
func OutageIn(c *chronicle.Chronicle, o chronicle.Outage) Outage {
	outage := Outage{
		Span: spanIn(c, o.Span, o.Evidence, o.ToBound), Kind: o.Kind, Table: o.Table, Count: o.Count, Total: o.Total, Refs: o.Refs,
	}
	for _, n := range o.Nodes {
		outage.Nodes = append(outage.Nodes, c.Node(n).ID)
	}
	return outage
}

// NodeStatesIn returns the JSON form of a node's periods. It divides them where one of the node's links fails or works again.
func NodeStatesIn(c *chronicle.Chronicle, n chronicle.NodeRef) NodeStates {
	node := c.Node(n)
	all := NodeStates{Node: node.ID, Name: node.Name, TabletServer: node.TabletServer}
	edges, failing := []trace.Time{}, map[trace.Time]int{}
	for _, p := range node.Periods {
		edges = append(edges, p.From)
	}
	for _, cut := range c.Cuts {
		if cut.A == n || cut.B == n {
			edges = append(edges, max(0, cut.From), cut.To)
			failing[max(0, cut.From)]++
			failing[cut.To]--
		}
	}
	sorting.Sort(edges)
	var before chronicle.Period
	badLinks := 0
	for _, at := range slices.Compact(edges) {
		p := c.Moment(at).State(n)
		if badLinks += failing[at]; at > c.End {
			break
		}
		interval := intervalOf(p, badLinks > 0)
		last := len(all.Intervals) - 1
		if last >= 0 && p.From == before.From && interval.Trouble == all.Intervals[last].Trouble {
			continue
		}
		from := p.Evidence
		if at != p.From {
			from = chronicle.Evidence{}
		}
		if interval.Span = spanIn(c, chronicle.Span{From: at, To: chronicle.Unended}, from, ""); last >= 0 {
			ended := &all.Intervals[last]
			ended.To, ended.ToBound, ended.Open = interval.From, interval.FromBound, false
		}
		all.Intervals, before = append(all.Intervals, interval), p
	}
	return all
}

func intervalOf(p chronicle.Period, hasBadLink bool) StateInterval {
	i := StateInterval{State: NodeState(p.Condition), Term: p.Term, Inferred: p.Inferred, Refs: p.Refs}
	for _, row := range statesInJSON {
		if row.condition == p.Condition {
			i.State, i.Trouble = row.state, row.trouble
		}
	}
	if i.State == StateServing && p.Leads {
		i.State = StateLeading
	}
	if hasBadLink && i.Trouble == "" && !p.Condition.IsAway() && p.Condition.IsOfMember() {
		i.Trouble = CauseLink
	}
	return i
}

// Chronicle converts states back to a chronicle, as far as they have its facts. It lacks the failed links, and the counts
// of all tablets.
func (s *States) Chronicle() *chronicle.Chronicle {
	c := &chronicle.Chronicle{Cluster: s.Cluster, Origin: s.From, System: chronicle.Raft}
	c.End = max(0, c.TimeOf(s.To))
	evidenceOf := func(s Span, refs []Ref) chronicle.Evidence {
		return chronicle.Evidence{FromBound: s.FromBound, FromBoundUS: s.FromBoundUS, Refs: refs}
	}
	for _, n := range s.Nodes {
		node := chronicle.Node{ID: n.Node, Name: n.Name, TabletServer: n.TabletServer, HasLog: true}
		for _, i := range n.Intervals {
			p := periodOf(i)
			p.From, p.Evidence = max(0, c.TimeOf(i.From)), evidenceOf(i.Span, i.Refs)
			node.Periods = append(node.Periods, p)
		}
		if len(node.Periods) == 0 {
			node.Periods = []chronicle.Period{{Condition: chronicle.Unknown}}
		}
		c.Nodes = append(c.Nodes, node)
	}
	for _, o := range s.Outages {
		outage := chronicle.Outage{
			Span: c.SpanOf(o.From, o.To, o.Open), Kind: o.Kind, Table: o.Table, Count: o.Count, Total: o.Total,
			Evidence: evidenceOf(o.Span, o.Refs), ToBound: o.ToBound,
		}
		outage.Nodes = c.Where(func(n chronicle.NodeRef) bool { return slices.Contains(o.Nodes, c.Node(n).ID) })
		c.Outages = append(c.Outages, outage)
	}
	return c
}

func periodOf(i StateInterval) chronicle.Period {
	p := chronicle.Period{Condition: chronicle.Condition(i.State), Leads: i.State == StateLeading, Term: i.Term, Inferred: i.Inferred}
	if i.Trouble == CauseLink {
		i.Trouble = ""
	}
	if p.Leads || i.Trouble != "" {
		i.State = StateServing
	}
	for _, row := range slices.Backward(statesInJSON) {
		if row.state == i.State && row.trouble == i.Trouble {
			p.Condition = row.condition
		}
	}
	return p
}
