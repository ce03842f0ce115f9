package logfile

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// BackStep says that a node's clock was set back between two of its processes, which have files of their own.
type BackStep struct {
	// Before is the number of the last line in the log From. Line is that of the first line of the next process.
	Before, Line int
	From         *Log
	// At is the timestamp of the first line after the step, shifted forward to undo the step.
	At int64
	// By is how far the clock was set back, in microseconds. We assume that almost no real time passed between the two
	// lines, unless Whole is set.
	By int64
	// Whole is true if By was rounded up to a multiple of half an hour, because the step looks like a change of local
	// time.
	Whole bool
}

// newBackStep returns a backward clock step between two lines. A step of just under a multiple of half an hour is taken
// for a change of local time, and is rounded up.
func newBackStep(before, line int, by int64) BackStep {
	if whole := (by + zoneStep - 1) / zoneStep * zoneStep; whole-by < maxLineGap {
		return BackStep{Before: before, Line: line, By: whole, Whole: true}
	}
	return BackStep{Before: before, Line: line, By: by}
}

const (
	// zoneStep is half an hour in microseconds. Every change of local time is a multiple of it.
	zoneStep = 1800_000_000
	// maxProcessOverlap is how long, in microseconds, a node's old process may still log after the new one has started.
	// A longer overlap means that the clock was set back.
	maxProcessOverlap = 1_000_000
)

// process summarizes the log files of one process of a node: when it was logging, and which terms it had in each Raft
// group.
type process struct {
	logs       []*Log
	begin, end int64
	terms      map[string]termRange
}

// termRange is the lowest and the highest term that a process had in one Raft group.
type termRange struct{ least, most uint64 }

// orderProcesses undoes a backward clock step between two processes of a node that each have their own log files. After
// such a step the processes seem to overlap, or to be in the wrong order. Raft terms never decrease, so they give the
// true order, and the later process's timestamps are shifted forward.
func orderProcesses(logs []*Log) {
	for _, all := range processes(logs) {
		sorting.SortStableFunc(all, func(a, b *process) int { return cmp.Compare(a.begin, b.begin) })
		for i, c := range all {
			for ; i > 0 && c.precedes(all[i-1]); i-- {
				all[i], all[i-1] = all[i-1], c
			}
		}
		shift := int64(0)
		for i := 1; i < len(all); i++ {
			shift = all[i].shiftAfter(all[i-1], shift)
		}
	}
}

// processes groups the logs by node and then by process. It ignores files that have no process ID in their names.
func processes(logs []*Log) (byNode [][]*process) {
	type nodeProcess struct {
		node string
		pid  int
	}
	nodes, known := map[string]int{}, map[nodeProcess]*process{}
	for _, l := range logs {
		key := nodeProcess{l.SoleWriter, source.Process(l.Path)}
		isOfOneProcess := key.pid != 0 && l.SoleWriter != ""
		if !isOfOneProcess || len(l.Disorders) > 0 || l.Dialect == nil || l.Sink.Headers == 0 {
			continue
		}
		c := known[key]
		if c == nil {
			c = &process{begin: l.Sink.All().First, end: l.Sink.All().Last, terms: map[string]termRange{}}
			known[key] = c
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

// precedes reports whether Raft terms, which never decrease, prove that this process ran before the given one.
func (c *process) precedes(next *process) bool {
	sure := false
	for group, a := range c.terms {
		b, ok := next.terms[group]
		if ok && b.least < a.most {
			return false
		}
		if ok && a.least < b.most {
			sure = true
		}
	}
	return sure
}

// shiftAfter moves this process's timestamps forward if it seems to start well before the previous process ended. It
// takes the total by which the clock had been set back so far, and returns the total to use for the next process. The
// total returns to 0 if the apparent step is only the start of a new year.
func (c *process) shiftAfter(previous *process, shift int64) int64 {
	by := previous.end + 1 - c.begin - shift
	switch yearless := c.logs[0].Sink.Yearless; {
	case yearless && by > halfYear: // The timestamps have no year, and went from December to January.
		return 0
	case by > maxProcessOverlap:
		byStart := func(a, b *Log) int { return cmp.Compare(a.Sink.All().First, b.Sink.All().First) }
		byEnd := func(a, b *Log) int { return cmp.Compare(a.Sink.All().Last, b.Sink.All().Last) }
		first, from := slices.MinFunc(c.logs, byStart), slices.MaxFunc(previous.logs, byEnd)
		s := newBackStep(from.Sink.Parts[len(from.Sink.Parts)-1].To, first.Sink.Parts[0].From, by)
		s.At, s.From = c.begin, from
		first.BackSteps = slices.Insert(first.BackSteps, 0, s)
		shift += s.By
	}
	for _, l := range c.logs {
		l.shiftTimes(shift)
	}
	c.begin, c.end = c.begin+shift, c.end+shift
	return shift
}

// shiftTimes adds some microseconds to every timestamp that was parsed from the log. Quoted lines still show their
// original times.
func (l *Log) shiftTimes(by int64) {
	l.Shift += by
	for i := range l.Statements {
		l.Statements[i].At += by
	}
	for i := range l.Sink.Marks {
		l.Sink.Marks[i].At += by
	}
	for i := range l.Sink.Parts {
		l.Sink.Parts[i].Activity = l.Sink.Parts[i].Moved(by)
	}
	for i := range l.BackSteps {
		l.BackSteps[i].At += by
	}
}
