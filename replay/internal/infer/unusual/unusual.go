package unusual

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Line is a record of a log, without its header.
type Line struct {
	Node    roster.NodeIndex
	At      corrected.Time
	Ref     logfile.Ref
	Text    string
	Error   bool // its level is error or above
	Routine bool // a process wrote it as it started or stopped
	Known   bool // it made a statement, or was written along with one that did

	template string
}

// How far before an incident its cause is looked for, how far into it, and how many lines are told.
const (
	Before = 10_000_000
	Into   = 60_000_000
	most   = 5
)

// Log is the lines of one node that were read: all of them, or samples from all over its log.
type Log struct {
	lines  []Line
	counts map[string]int
}

// NewLog takes lines in any order.
func NewLog(lines []Line) *Log {
	l := &Log{lines: lines, counts: map[string]int{}}
	slices.SortStableFunc(lines, func(a, b Line) int { return cmp.Compare(a.At, b.At) })
	for i := range lines {
		lines[i].template = text.Template(lines[i].Text[:min(len(lines[i].Text), 120)])
		l.counts[lines[i].template]++
	}
	return l
}

// Around returns the few most unusual lines around a time. Errors come first, then what no rule understood, then what is nearest
// to its beginning.
func Around(logs []*Log, s corrected.Span) (all []Line) {
	for _, l := range logs {
		all = append(all, l.unusual(s)...)
	}
	distance := func(l Line) int64 { return max(l.At.Sub(s.From), s.From.Sub(l.At)) }
	slices.SortStableFunc(all, func(a, b Line) int {
		if a.Error && b.Error { // the first one tends to be the reason for the others
			return cmp.Compare(a.At, b.At)
		}
		return cmp.Or(numeric.Bit(b.Error)-numeric.Bit(a.Error), numeric.Bit(a.Known)-numeric.Bit(b.Known), cmp.Compare(distance(a), distance(b)))
	})
	seen := map[string]bool{}
	all = slices.DeleteFunc(all, func(l Line) bool {
		told := seen[l.template]
		seen[l.template] = true
		return told
	})
	all = all[:min(len(all), most)]
	for i := range all {
		all[i].Text = format.ClipError(all[i].Text)
	}
	return all
}

// unusual returns the first line of each template that is unusual around a time.
func (l *Log) unusual(s corrected.Span) (all []Line) {
	const farMore, several = 10, 3
	near := l.lines[sort.Search(len(l.lines), func(i int) bool { return l.lines[i].At >= s.From-Before }):]
	near = near[:sort.Search(len(near), func(i int) bool { return near[i].At > min(s.To, s.From+Into)+threshold.TooLate })]
	counts := map[string]int{}
	for _, line := range near {
		counts[line.template]++
	}
	for _, line := range near {
		here := counts[line.template]
		elsewhere := l.counts[line.template] - here
		if here > 0 && !line.Routine && line.Text != "" && (elsewhere == 0 || here >= several && here*(len(l.lines)-len(near)) >= farMore*elsewhere*len(near)) {
			all, counts[line.template] = append(all, line), 0
		}
	}
	return all
}
