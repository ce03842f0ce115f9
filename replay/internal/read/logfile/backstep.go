package logfile

import (
	"cmp"
	"path"
	"slices"

	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// BackStep is a place in a file at which its node's clock was set back, by NTP or because local time left its summer.
type BackStep struct {
	Before, Line int   // the last line before it, and the first one behind
	At           int64 // the stamp of the first one, put behind that of the last one
	By           int64 // how far, if but a microsecond went by between the two lines
	sum          int64 // by how much the clock had been set back in all, from that line on
	Whole        bool  // it was so many half hours
	Again        bool  // another log of the node shows it from closer by
	From         *Log  // that the last line before it stands in, if it is another one
}

// newBackStep returns a step back between two lines.
func newBackStep(before, line int, by int64) BackStep {
	if whole := (by + zoneStep - 1) / zoneStep * zoneStep; whole-by < elapsed {
		return BackStep{Before: before, Line: line, By: whole, Whole: true}
	}
	return BackStep{Before: before, Line: line, By: by}
}

const (
	// zoneStep is what all changes of local time are multiples of; elapsed is how long a process may have been silent at one
	// for it to be known by that.
	zoneStep = 1800_000_000
	elapsed  = 60_000_000
	// stepped is by how much two processes of a node may seem to run at once, as one that stops beside the next.
	stepped = 1_000_000
)

// makeMonotonic puts what a process wrote behind a step back of its clock behind what it wrote before: within a process's
// file the order of lines is believed, and not the stamps. All that is read later is on one scale, as if the clock had
// gone on; what is left of the step, the silence at it, only other nodes' lines can tell.
func makeMonotonic(logs []*Log) {
	var stepped []*Log
	writers(logs)
	for _, l := range logs {
		if l.Dialect != nil && l.SoleWriter != "" {
			l.findBackSteps()
		}
		if len(l.BackSteps) > 0 {
			stepped = append(stepped, l)
		}
	}
	for _, l := range stepped {
		for _, o := range stepped {
			if l != o && l.SoleWriter == o.SoleWriter {
				l.agree(o)
			}
		}
	}
	slices.SortStableFunc(stepped, func(a, b *Log) int { return cmp.Compare(a.Sink.Latest(), b.Sink.Latest()) })
	for _, l := range logs {
		for _, earlier := range stepped {
			last := earlier.BackSteps[len(earlier.BackSteps)-1]
			if l.Dialect != nil && len(l.BackSteps) == 0 && !last.Again && l.follows(earlier) {
				l.behind += last.sum
			}
		}
	}
	for _, l := range logs {
		if l.behind > 0 || len(l.BackSteps) > 0 {
			l.makeMonotonic()
		}
	}
	orderProcesses(logs)
}

// writers finds the node that alone writes each log. One that names nobody, as a file of warnings, is written by the process that
// writes those of its number beside it.
func writers(logs []*Log) {
	type folderProcess struct {
		folder string
		number int
	}
	beside := func(l *Log) folderProcess { return folderProcess{path.Dir(l.Path), source.Process(l.Path)} }
	owners, several := map[folderProcess]string{}, map[folderProcess]bool{}
	for _, l := range logs {
		id, ok := l.Writer()
		l.SoleWriter = id
		is := beside(l)
		if owner := owners[is]; !ok || owner != "" && id != "" && owner != id {
			several[is] = true
		} else if id != "" {
			owners[is] = id
		}
	}
	for _, l := range logs {
		if is := beside(l); l.SoleWriter == "" && is.number != 0 && !several[is] {
			l.SoleWriter = owners[is]
		}
	}
}

// Writer returns the node that alone names itself in a log, empty if none does; false if several do.
func (l *Log) Writer() (id string, ok bool) {
	for i := range l.Statements {
		switch st := &l.Statements[i]; {
		case st.Told || st.Node == "" || st.Node == id:
		case id == "":
			id = st.Node
		default:
			return "", false
		}
	}
	return id, true
}

// follows reports whether a log of the same node was written behind one in which the clock was set back. What lies, by
// its stamps, between that one's end and its beginning may have come before it just as well: it belongs to what is nearer.
func (l *Log) follows(o *Log) bool {
	if l.Sink.Headers == 0 || l.SoleWriter == "" || l.SoleWriter != o.SoleWriter {
		return false
	}
	begin, end := l.Sink.All().Ends()
	before, behind := o.Sink.All().Ends()
	return begin >= behind && (end > before || begin-behind <= before-end)
}

// findBackSteps finds where a log's stamps go back because its clock did. They do so all the time where logs by two clocks
// were merged.
func (l *Log) findBackSteps() {
	if len(l.Sink.Parts) == text.MaxParts || l.Sink.NewestFirst() {
		return
	}
	sum := int64(0)
	for i := 1; i < len(l.Sink.Parts); i++ {
		last, part := &l.Sink.Parts[i-1], &l.Sink.Parts[i]
		_, end := last.Ends()
		begin, _ := part.Ends()
		switch by := end + 1 - begin; {
		case l.Sink.Yearless && end < FirstYears && by > halfYear: // a New Year
		case l.anotherBegins(i):
			if sum = 0; len(l.BackSteps) > 0 {
				l.BackSteps = append(l.BackSteps, BackStep{Line: part.From})
			}
		case l.writtenLate(i):
		default:
			s := newBackStep(last.To, part.From, by)
			sum += s.By
			s.sum, s.At = sum, begin+sum
			l.BackSteps = append(l.BackSteps, s)
		}
	}
}

// agree gives a log's steps the length of those of another log of its node: it shows the same step from the further off the
// fewer lines it has, as Cassandra's system.log beside debug.log.
func (l *Log) agree(o *Log) {
	grown := int64(0)
	for i := range l.BackSteps {
		s := &l.BackSteps[i]
		for _, t := range o.BackSteps {
			more := t.By - s.By
			closer := more > 0 || more == 0 && o.Sink.Headers > l.Sink.Headers
			if closer && !t.Again && s.By > 0 && s.At <= t.At+text.MinGap && t.At <= s.At+more+text.MinGap {
				s.By, s.Again, grown = t.By, true, grown+more
				break
			}
		}
		if s.sum > 0 {
			s.sum, s.At = s.sum+grown, s.At+grown
		}
	}
}

// writtenLate reports whether a part begins with a line that was only written late: a thread that was stopped between
// reading the clock and writing. The others go on in the time in which they were.
func (l *Log) writtenLate(i int) bool {
	part := &l.Sink.Parts[i]
	_, end := l.Sink.Parts[i-1].Ends()
	begin, _ := part.Ends()
	return part.Lines == 1 || len(part.Gaps) > 0 && part.Gaps[0].From == begin && part.Gaps[0].To >= end-text.MinGap
}

// anotherBegins reports whether stamps go back because another log stands behind a first one: its process starts there and
// nothing shows that it is the next one, its terms are older, it holds copies of lines, or it leads up to what stands before
// it and shows no start.
func (l *Log) anotherBegins(i int) bool {
	part, from := &l.Sink.Parts[i], l.Sink.Parts[i-1].To
	begin, _ := part.Ends()
	started, starts := false, false
	terms := map[string]uint64{}
	for k := range l.Statements {
		switch st := &l.Statements[k]; {
		case st.Told || st.Line > part.To:
		case st.Line <= from:
			started = started || begins(st)
			if st.Kind == text.RoleIs {
				terms[st.Group] = max(terms[st.Group], st.Term)
			}
		case begins(st) && (st.Kind == text.FileDate || st.At < begin+threshold.StartBanner):
			starts = true
		case st.Kind == text.RoleIs && st.Now && 0 < st.Term && st.Term < terms[st.Group]:
			return true
		}
	}
	if starts {
		return !l.succeeds(i) || l.copies(i)
	}
	return !started && l.leadsUp(i) || l.copies(i)
}

// succeeds reports whether the process that starts with a part cannot have come before those that stand before it, although its
// stamps are older: it wrote at the same time by them, and a node has one process at a time, or it ended in a later term than
// they began in. That its terms are not older is known.
func (l *Log) succeeds(i int) bool {
	part := &l.Sink.Parts[i]
	if l.Sink.Exact && slices.ContainsFunc(l.Sink.Parts[:i], func(p text.Part) bool { return p.First < part.Last && part.First < p.Last }) {
		return true
	}
	first := map[string]uint64{}
	for k := range l.Statements {
		switch st := &l.Statements[k]; {
		case st.Told || st.Kind != text.RoleIs || st.Term == 0 || st.Line > part.To:
		case st.Line >= part.From:
			if was := first[st.Group]; 0 < was && was < st.Term {
				return true
			}
		case first[st.Group] == 0:
			first[st.Group] = st.Term
		}
	}
	return false
}

// leadsUp reports whether a part ends where one before it begins: pieces of a log in the wrong order.
func (l *Log) leadsUp(i int) bool {
	_, end := l.Sink.Parts[i].Ends()
	return slices.ContainsFunc(l.Sink.Parts[:i], func(p text.Part) bool {
		begin, _ := p.Ends()
		return end <= begin && begin-end < elapsed
	})
}

// begins reports whether a statement stands where a process or its file begins.
func begins(st *text.Statement) bool {
	return st.Kind == text.Start || st.Kind == text.Boot || st.Kind == text.FileDate
}

// copies reports whether lines of a part stand in the parts before it as well.
func (l *Log) copies(i int) bool {
	from := 0
	seen := map[uint64]bool{}
	for _, p := range l.Sink.Parts[:i] {
		for _, k := range l.Sink.Keys[from : from+p.Lines] {
			seen[k] = true
		}
		from += p.Lines
	}
	shared := 0
	keys := l.Sink.Keys[from : from+l.Sink.Parts[i].Lines]
	for _, k := range keys {
		shared += numeric.Bit(seen[k])
	}
	return l.Sink.Exact && shared > 0 || 2*shared >= len(keys) // of stamps in milliseconds some are alike
}

// SteppedBack returns by how much the clock had been set back when a line was written.
func (l *Log) SteppedBack(line int) int64 {
	n, _ := slices.BinarySearchFunc(l.BackSteps, line+1, func(s BackStep, line int) int { return cmp.Compare(s.Line, line) })
	if n == 0 {
		return l.behind
	}
	return l.behind + l.BackSteps[n-1].sum
}

// makeMonotonic takes the steps off all that was read of a log. Its text stays as it is.
func (l *Log) makeMonotonic() {
	l.move(l.SteppedBack)
	for i := range l.BackSteps {
		l.BackSteps[i].At += l.behind
	}
}

// move puts all that was read of a log later, by as much as is said of each line.
func (l *Log) move(by func(line int) int64) {
	for i := range l.Statements {
		l.Statements[i].At += by(l.Statements[i].Line)
	}
	for i := range l.Sink.Marks {
		l.Sink.Marks[i].At += by(l.Sink.Marks[i].Line)
	}
	for i := range l.Sink.Parts {
		p := &l.Sink.Parts[i]
		p.Activity = p.Moved(by(p.From))
	}
}
