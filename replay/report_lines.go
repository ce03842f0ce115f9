package replay

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strings"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Line is a log line with what belongs to it, as it stands in its file.
type Line struct {
	File   string
	Number int   // from 1
	At     int64 // by the corrected clock, microseconds since 1970
	Node   string
	Text   string
	Copies []report.Ref // where else it stands: Kudu writes a warning to two files, an error to three
}

// Around asks for the lines about a moment.
type Around struct {
	At            int64 // microseconds since 1970, corrected
	Before, After int   // how many lines up to the moment and behind it
	Cluster       int
	// Match keeps only lines that contain it, in upper or lower case; Node only those of a node, by its id.
	Match, Node string
}

// pageSize is how much of a file is read at a time to look for lines, and farthest how much at most in one direction.
const (
	pageSize = 64 << 10
	farthest = 32 << 20
	maxShown = 4 << 10 // bytes of a line
	// smallLog is a log that is looked through as a whole, for a ticket may quote its lines in any order.
	smallLog = 1 << 20
)

// Lines returns the lines of all files of a cluster about a moment, in the order of the corrected time. It reads them from
// the files anew; nothing but a few places in each file is kept.
func (m *Import) Lines(q Around) []Line {
	var all []Line
	for i, l := range m.logs {
		if l.Dialect == nil || l.Sink.Headers == 0 {
			continue
		}
		v := &viewing{Import: m, log: l, number: i, query: q, sink: m.options.Sink()}
		all = append(all, v.around()...)
	}
	slices.SortStableFunc(all, func(a, b Line) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.File, b.File), cmp.Compare(a.Number, b.Number))
	})
	all = joinCopies(all)
	at, _ := slices.BinarySearchFunc(all, q.At, func(l Line, at int64) int { return cmp.Compare(l.At, at+1) })
	return all[max(0, at-q.Before):min(len(all), at+q.After)]
}

// joinCopies makes one line of those that a node wrote to several files. What stands twice in one file it wrote twice.
func joinCopies(lines []Line) []Line {
	type copied struct {
		at         int64
		node, text string
		nth        int // of its file
	}
	type written struct {
		copied
		file string
	}
	kept, wrote, place := lines[:0], map[written]int{}, map[copied]int{}
	for _, l := range lines {
		w := written{copied{at: l.At, node: l.Node, text: l.Text}, l.File}
		wrote[w]++
		w.nth = wrote[w]
		if i, ok := place[w.copied]; ok && l.Node != "" {
			kept[i].Copies = append(kept[i].Copies, report.Ref{File: l.File, Line: l.Number})
			continue
		}
		place[w.copied] = len(kept)
		kept = append(kept, l)
	}
	return kept
}

// viewing reads the lines of one log.
type viewing struct {
	*Import
	log    *logfile.Log
	number int
	query  Around
	sink   *text.Sink // of the line that is looked at
}

func (v *viewing) around() []Line {
	marks, at := v.log.Sink.Marks, v.mark(v.query.At)
	var before, after []Line
	small := v.log.Entry.Size <= smallLog
	if small {
		at = len(marks)
	}
	for i := at - 1; i >= 0 && (small || i == at-1 || len(before) < v.query.Before && (at-i)*pageSize < farthest); i-- {
		page := v.page(i)
		slices.SortStableFunc(page, func(a, b Line) int { return cmp.Compare(a.At, b.At) })
		k, _ := slices.BinarySearchFunc(page, v.query.At, func(l Line, at int64) int { return cmp.Compare(l.At, at+1) })
		before = append(slices.Clone(page[:k]), before...)
		after = append(slices.Clone(page[k:]), after...)
	}
	for i := at; i < len(marks) && len(after) < v.query.After && (i-at)*pageSize < farthest; i++ {
		after = append(after, v.page(i)...)
	}
	if small {
		return append(before, after...)
	}
	return append(before[max(0, len(before)-v.query.Before):], after[:min(len(after), v.query.After)]...)
}

// anyCluster is that of a query for the lines of all.
const anyCluster = math.MinInt

// mark returns the place of the first mark after a moment.
func (v *viewing) mark(at int64) int {
	i, _ := slices.BinarySearchFunc(v.log.Sink.Marks, at+1, func(k text.Mark, at int64) int { return cmp.Compare(v.time(v.first(), k.At), at) })
	return i
}

// first is the node whose clock a log's marks are taken to be by.
func (v *viewing) first() roster.NodeIndex {
	if len(v.log.IDs) > 0 {
		return v.made.Roster.Index[v.log.IDs[0]]
	}
	return roster.None
}

func (v *viewing) time(node roster.NodeIndex, raw int64) int64 {
	at := v.log.Stamp(raw)
	if node == roster.None {
		return logfile.Shown(at)
	}
	return logfile.Shown(int64(v.made.Corrected(node, at)))
}

// page returns the lines from one mark to the next that the query wants.
func (v *viewing) page(i int) (lines []Line) {
	marks := v.log.Sink.Marks
	from, to := marks[i].Offset, v.log.Entry.Size
	if i == 0 {
		from = 0
	}
	if i+1 < len(marks) {
		to = marks[i+1].Offset
	}
	if to < 0 || to-from > 4<<20 {
		to = from + 4<<20
	}
	b := make([]byte, to-from)
	n, _ := v.log.Entry.ReadAt(b, from)
	number := marks[i].Line
	if i == 0 {
		number = 0
	}
	for b = b[:n]; len(b) > 0; number++ {
		line, rest, _ := bytes.Cut(b, []byte("\n"))
		b = rest
		line = bytes.TrimSuffix(line, []byte("\r"))
		if head, ok := v.header(line, number); ok {
			head.Number = cite(v.log, number).Line
			lines = append(lines, head)
		} else if k := len(lines) - 1; k >= 0 && len(lines[k].Text) < maxShown && len(line) > 0 {
			lines[k].Text += "\n" + shown(line)
		}
	}
	return slices.DeleteFunc(lines, func(l Line) bool { return !v.wanted(l) })
}

func (v *viewing) wanted(l Line) bool {
	q := v.query
	if q.Node != "" && l.Node != q.Node || q.Match != "" && !strings.Contains(strings.ToLower(l.Text), strings.ToLower(q.Match)) {
		return false
	}
	i, ok := v.made.Roster.Index[l.Node]
	return !ok || v.made.Roster.Nodes[i].Cluster == q.Cluster || q.Cluster == anyCluster
}

// header reads one line as its dialect does.
func (v *viewing) header(line []byte, number int) (Line, bool) {
	s := v.sink
	s.Reset()
	v.log.Dialect.Parse(text.Region{Bytes: line, Own: len(line), First: true, Last: true}, s)
	if s.Headers == 0 {
		return Line{}, false
	}
	st := text.Statement{Line: number}
	if ids := s.WriterIDs(); len(ids) > 0 {
		st.Writer = ids[0]
	}
	for k := range s.Statements {
		if !s.Statements[k].Told && s.Statements[k].Node != "" {
			st.Node = s.Statements[k].Node
		}
	}
	l := Line{File: v.log.Path, Text: shown(line)}
	node := roster.None
	if id := v.made.Roster.Owner(v.number, &st); id != "" {
		if i, ok := v.made.Roster.Index[id]; ok {
			node, l.Node = i, v.made.Roster.Nodes[i].ID
		}
	}
	l.At = v.time(node, s.All().First+v.log.SteppedBack(number))
	return l, true
}

func shown(line []byte) string {
	return strings.ToValidUTF8(string(line[:min(len(line), maxShown)]), "\uFFFD")
}

// maxMarks bounds how many lines of client histories are handed out as marks.
const maxMarks = 10_000

// Mark is a line of a client history that is no operation: a signal that somebody sent, a phase of a test. It is shown to
// whoever asks and is evidence for nothing.
type Mark struct {
	At   int64  // microseconds since 1970, by the history's clock
	Node string // the id of the node it names, empty for none
	Text string
	report.Ref
}

// Marks returns what the client histories say beside their operations, in the order of time; what has no time of its own
// is left out.
func (m *Import) Marks() (all []Mark) {
	for i, l := range m.logs {
		if l.History == nil {
			continue
		}
		for _, k := range l.History.Marks {
			if !k.Timed || len(all) == maxMarks {
				continue
			}
			mark := Mark{At: k.At, Text: k.Text, Ref: report.Ref{File: l.Path, Line: k.Line}}
			if n, ok := m.made.Roster.Named(k.Node, m.made.Roster.Histories[i].Cluster); ok {
				mark.Node = m.made.Roster.Nodes[n].ID
			}
			all = append(all, mark)
		}
	}
	slices.SortStableFunc(all, func(a, b Mark) int { return cmp.Compare(a.At, b.At) })
	return all
}
