package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/report"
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
)

// Lines returns the lines of all files of a cluster about a moment, in the order of the corrected time. It reads them from
// the files anew; nothing but a few places in each file is kept.
func (m *Import) Lines(q Around) []Line {
	var all []Line
	for i, l := range m.logs {
		if l.Dialect == nil || l.Sink.Headers == 0 {
			continue
		}
		v := &viewing{Import: m, log: l, query: q, pages: m.logLines().Pages(i)}
		all = append(all, v.around()...)
	}
	sorting.SortStableFunc(all, func(a, b Line) int {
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
	log   *logfile.Log
	query Around
	pages *loglines.Pages
}

func (v *viewing) around() []Line {
	marks, at := v.log.Sink.Marks, v.pages.After(v.query.At)
	var before, after []Line
	small := v.log.Entry.Size <= loglines.SmallLog
	if small {
		at = len(marks)
	}
	for i := at - 1; i >= 0 && (small || i == at-1 || len(before) < v.query.Before && (at-i)*pageSize < farthest); i-- {
		page := v.page(i)
		sorting.SortStableFunc(page, func(a, b Line) int { return cmp.Compare(a.At, b.At) })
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

// page returns the lines from one mark to the next that the query wants.
func (v *viewing) page(i int) (lines []Line) {
	for _, l := range v.pages.Read(i) {
		place := loglines.Cite(v.log, int(l.Ref.Line))
		line := Line{File: place.File, Number: place.Line, At: l.At, Node: l.Node, Text: l.Text}
		if v.wanted(line) {
			lines = append(lines, line)
		}
	}
	return lines
}

func (v *viewing) wanted(l Line) bool {
	q := v.query
	if q.Node != "" && l.Node != q.Node || q.Match != "" && !strings.Contains(strings.ToLower(l.Text), strings.ToLower(q.Match)) {
		return false
	}
	i, ok := v.made.Roster.Index[l.Node]
	return !ok || v.made.Roster.Nodes[i].Cluster == q.Cluster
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
	sorting.SortStableFunc(all, func(a, b Mark) int { return cmp.Compare(a.At, b.At) })
	return all
}
