package coverage

import (
	"math"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// finder is the search for signs that lines are missing.
type finder struct {
	*roster.Roster
	clocks *align.Clocks
	all    []Coverage
}

// Find returns the coverage of each node. The facts must be in the order of their corrected times.
func Find(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact) []Coverage {
	f := &finder{Roster: ro, clocks: clocks, all: make([]Coverage, len(ro.Nodes))}
	for n, p := range roster.ByNode(ro.Nodes) {
		if p.HasLines {
			f.all[n] = f.extent(n)
			f.marks(n)
			f.seams(n)
		}
	}
	f.linesWithoutWriter()
	f.terms(facts)
	f.unloggedVotes(facts)
	for n := range f.all {
		f.all[n].Holes = joined(f.all[n].Holes)
	}
	return f.all
}

// extent returns the coverage of a node without its holes. Its logs are taken to reach as far beyond its lines as it
// was ever silent between them. Before its first start it had nothing to log.
func (f *finder) extent(n roster.NodeIndex) Coverage {
	p := &f.Nodes[n]
	idle := int64(threshold.StartupTime)
	for _, s := range p.Silences {
		idle = max(idle, s.To-s.From)
	}
	lines := corrected.Span{From: f.clocks.Corrected(n, p.First), To: f.clocks.Corrected(n, p.Last)}
	reach := corrected.Span{From: lines.From.Add(-idle), To: lines.To.Add(idle)}
	if len(p.Incarnations) > 0 && p.Incarnations[0].Started {
		reach.From = math.MinInt64
	}
	return Coverage{Level: f.level(n), Lines: lines, Reach: reach}
}

// manyMarks are left by grep with context, or by somebody who picked lines as it does.
const manyMarks = 3

func (f *finder) level(n roster.NodeIndex) Level {
	filtered, oneTopic := len(f.Nodes[n].FirstInLog) > 0, len(f.Nodes[n].FirstInLog) > 0
	for log := range f.Nodes[n].FirstInLog {
		l := f.Logs[log]
		filtered = filtered && (l.Filtered || len(l.Sink.Omissions) >= manyMarks)
		oneTopic = oneTopic && l.OneTopic
	}
	switch {
	case f.WarningsOnly(n):
		return Warnings
	case filtered:
		return SomeLines
	case oneTopic:
		return Excerpt
	}
	return AllLines
}

// add notes a hole between two stamps of a node. It takes in the whole of the silences in which they lie.
func (f *finder) add(n roster.NodeIndex, from, to int64, sign Sign) {
	p := &f.Nodes[n]
	if s, ok := silenceAt(p, from+1); ok {
		from = s.From
	}
	if s, ok := silenceAt(p, to); ok {
		to = s.To
	}
	hole := corrected.Span{From: f.clocks.Corrected(n, min(from, p.Last)), To: timeline.Forever}
	if to <= p.Last {
		hole.To = f.clocks.Corrected(n, to)
	}
	if hole.From < hole.To {
		f.all[n].Holes = append(f.all[n].Holes, Hole{Span: hole, Sign: sign})
	}
}

// silenceAt returns the silence of a node that a stamp lies in, or ends.
func silenceAt(p *roster.Node, stamp int64) (text.Gap, bool) {
	i := sort.Search(len(p.Silences), func(i int) bool { return p.Silences[i].To >= stamp })
	if i < len(p.Silences) && p.Silences[i].From < stamp {
		return p.Silences[i], true
	}
	return text.Gap{}, false
}

// silenceAround is silenceAt for a corrected time.
func (f *finder) silenceAround(n roster.NodeIndex, at corrected.Time) (text.Gap, bool) {
	all := f.Nodes[n].Silences
	i := sort.Search(len(all), func(i int) bool { return f.clocks.Corrected(n, all[i].To) >= at })
	if i < len(all) && f.clocks.Corrected(n, all[i].From) < at {
		return all[i], true
	}
	return text.Gap{}, false
}

// marks finds the places where somebody says that they have left lines out.
func (f *finder) marks(n roster.NodeIndex) {
	p := &f.Nodes[n]
	for log, first := range p.FirstInLog {
		l := f.Logs[log]
		if l.Sink.OmitsHead && first > p.First {
			f.add(n, first-2, first, Marked)
		}
		for _, after := range l.Sink.Omissions {
			if at := l.Stamp(after); at >= p.First {
				f.add(n, at, at+text.MinGap, Marked)
			}
		}
	}
}

// seams finds the silences between the files of a process, or between pieces that were pasted out of order, that are
// longer than any within them. A rotated file or a part of the paste is missing there.
func (f *finder) seams(n roster.NodeIndex) {
	p := &f.Nodes[n]
	var pieces []corrected.Span // by the node's own clock
	for log := range p.FirstInLog {
		l := f.Logs[log]
		if len(l.BackSteps) > 0 { // its stamps are out of order for another reason
			return
		}
		for _, part := range l.Sink.Parts {
			pieces = append(pieces, corrected.Span{From: corrected.Time(l.Stamp(part.First)), To: corrected.Time(l.Stamp(part.Last))})
		}
	}
	if len(pieces) < 2 {
		return
	}
	within := timeline.NewSpans(pieces)
	var between []text.Gap
	longest := int64(threshold.StartupTime) // a file may also be rotated as a node wakes
	for _, s := range p.Silences {
		if _, inPiece := within.Open(corrected.Time(s.From), corrected.Time(s.To-1)); inPiece {
			longest = max(longest, s.To-s.From)
		} else {
			between = append(between, s)
		}
	}
	for _, s := range between {
		starts := func(i roster.Incarnation) bool {
			return i.Started && s.From < i.From && i.From <= s.To+threshold.StartBanner
		}
		if s.To-s.From > longest && !slices.ContainsFunc(p.Incarnations, starts) {
			f.add(n, s.From, s.To, Seam)
		}
	}
}

// linesWithoutWriter finds the silences in which a log of several nodes has a line that may be any of theirs.
func (f *finder) linesWithoutWriter() {
	for i, l := range f.Logs {
		if len(l.IDs) < 2 || len(l.IDs) > threshold.MaxVoters {
			continue
		}
		last := map[roster.NodeIndex]text.Gap{}
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Told || st.Undated || st.Kind == text.FileDate || f.Owner(i, st) != "" {
				continue
			}
			for _, id := range l.IDs {
				n, known := f.Index[id]
				if !known {
					continue
				}
				s, silent := silenceAt(&f.Nodes[n], st.At)
				inside := silent && st.At-s.From > text.MinGap && s.To-st.At > text.MinGap
				if inside && s != last[n] {
					last[n] = s
					f.add(n, s.From, s.To, NoWriter)
				}
			}
		}
	}
}
