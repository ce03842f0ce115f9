package logfile

import (
	"cmp"
	"slices"

	"tabletop/replay/source"
	"tabletop/replay/text"
)

// process is what the files of one process of a node show: when it wrote, and in which terms it took part in raft groups.
type process struct {
	logs       []*Log
	begin, end int64
	terms      map[string]termRange
}

// termRange is from which term to which a process took part in a group.
type termRange struct{ least, most uint64 }

// orderProcesses puts the processes of each node behind one another where their stamps have them in the wrong order or at once: the clock
// was set back in between. One that writes a file for each process names no order but by that clock; terms do not go back.
func orderProcesses(logs []*Log) {
	for _, all := range processes(logs) {
		slices.SortStableFunc(all, func(a, b *process) int { return cmp.Compare(a.begin, b.begin) })
		for i, c := range all {
			for ; i > 0 && c.precedes(all[i-1]); i-- {
				all[i], all[i-1] = all[i-1], c
			}
		}
		behind := int64(0)
		for i := 1; i < len(all); i++ {
			behind = all[i].putBehind(all[i-1], behind)
		}
	}
}

// processes returns the processes of each node whose files bear their numbers.
func processes(logs []*Log) (byNode [][]*process) {
	type nodeProcess struct {
		node   string
		number int
	}
	nodes, known := map[string]int{}, map[nodeProcess]*process{}
	for _, l := range logs {
		is := nodeProcess{l.SoleWriter, source.Process(l.Path)}
		if is.number == 0 || l.Dialect == nil || l.Sink.Headers == 0 || l.SoleWriter == "" {
			continue
		}
		c := known[is]
		if c == nil {
			c = &process{begin: l.Sink.All().First, end: l.Sink.All().Last, terms: map[string]termRange{}}
			known[is] = c
			if _, ok := nodes[l.SoleWriter]; !ok {
				nodes[l.SoleWriter] = len(byNode)
				byNode = append(byNode, nil)
			}
			byNode[nodes[l.SoleWriter]] = append(byNode[nodes[l.SoleWriter]], c)
		}
		c.add(l)
	}
	return byNode
}

func (c *process) add(l *Log) {
	c.logs = append(c.logs, l)
	c.begin, c.end = min(c.begin, l.Sink.All().First), max(c.end, l.Sink.All().Last)
	for i := range l.Statements {
		if st := &l.Statements[i]; !st.Told && st.Kind == text.RoleIs && st.Term > 0 {
			r, ok := c.terms[st.Group]
			if !ok {
				r.least = st.Term
			}
			c.terms[st.Group] = termRange{min(r.least, st.Term), max(r.most, st.Term)}
		}
	}
}

// precedes reports whether a process must have come before another one, by their terms.
func (c *process) precedes(next *process) bool {
	sure := false
	for group, a := range c.terms {
		b, ok := next.terms[group]
		if ok && b.least < a.most {
			return false
		}
		sure = sure || ok && a.least < b.most
	}
	return sure
}

// putBehind puts a process behind the one before it, if its clock had been set back, and returns by how much it had been in all. It
// stays so for those that follow.
func (c *process) putBehind(last *process, behind int64) int64 {
	by := last.end + 1 - c.begin - behind
	switch yearless := c.logs[0].Sink.Yearless; {
	case yearless && by > halfYear: // a New Year
		return 0
	case by > stepped:
		first := slices.MinFunc(c.logs, func(a, b *Log) int { return cmp.Compare(a.Sink.All().First, b.Sink.All().First) })
		from := slices.MaxFunc(last.logs, func(a, b *Log) int { return cmp.Compare(a.Sink.All().Last, b.Sink.All().Last) })
		s := newBackStep(from.Sink.Parts[len(from.Sink.Parts)-1].To, first.Sink.Parts[0].From, by)
		s.At, s.From = c.begin, from
		first.BackSteps = slices.Insert(first.BackSteps, 0, s)
		behind += s.By
	}
	for _, l := range c.logs {
		l.behind += behind
		l.move(func(int) int64 { return behind })
		for i := range l.BackSteps {
			l.BackSteps[i].At += behind
		}
	}
	c.begin, c.end = c.begin+behind, c.end+behind
	return behind
}
