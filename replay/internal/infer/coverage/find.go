package coverage

import (
	"math"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// finder searches all logs for signs that lines are missing.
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
			f.findMarks(n)
			f.findUnread(n)
			f.findDisorders(n)
			f.findSeams(n)
			f.findPasteEnds(n)
		}
	}
	f.linesWithoutWriter()
	f.findMissingTerms(facts)
	f.unloggedVotes(facts)
	for n := range f.all {
		f.all[n].Holes = mergeHoles(f.all[n].Holes)
	}
	return f.all
}

// extent returns a node's coverage, without looking for holes. The node may have been idle before its first line and
// after its last, so the logs are assumed to extend both ways by its longest silence, or at least a minute. If they
// show its first start, they cover all earlier times too.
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

// manyMarks is the number of omission marks, such as the "--" of grep -C, at which a whole log counts as filtered.
const manyMarks = 3

func (f *finder) level(n roster.NodeIndex) Level {
	filtered, oneTopic := len(f.Nodes[n].FirstInLog) > 0, len(f.Nodes[n].FirstInLog) > 0
	for log := range f.Nodes[n].FirstInLog {
		l := f.Logs[log]
		looksFiltered := l.Filtered || len(l.Sink.Omissions) >= manyMarks
		filtered = filtered && looksFiltered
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

// addHole records a hole between two timestamps on a node's own clock. If either end falls in a silence of the log, the
// hole is widened to include that whole silence.
func (f *finder) addHole(n roster.NodeIndex, from, to int64, sign Sign) {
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

// silenceAt returns the silence in a node's log that contains a raw timestamp or ends at it.
func silenceAt(p *roster.Node, stamp int64) (text.Gap, bool) {
	i := sort.Search(len(p.Silences), func(i int) bool { return p.Silences[i].To >= stamp })
	if i < len(p.Silences) && p.Silences[i].From < stamp {
		return p.Silences[i], true
	}
	return text.Gap{}, false
}

// silenceAround returns the silence in a node's log that contains a corrected time or ends at it.
func (f *finder) silenceAround(n roster.NodeIndex, at corrected.Time) (text.Gap, bool) {
	all := f.Nodes[n].Silences
	i := sort.Search(len(all), func(i int) bool { return f.clocks.Corrected(n, all[i].To) >= at })
	if i < len(all) && f.clocks.Corrected(n, all[i].From) < at {
		return all[i], true
	}
	return text.Gap{}, false
}

// findMarks records a hole wherever a line such as "[...]" or "<snip>" says that lines were left out.
func (f *finder) findMarks(n roster.NodeIndex) {
	p := &f.Nodes[n]
	for log, first := range p.FirstInLog {
		l := f.Logs[log]
		if l.Sink.OmitsHead && first > p.First {
			f.addHole(n, first-2, first, Marked)
		}
		for _, after := range l.Sink.Omissions {
			if at := l.Stamp(after); at >= p.First {
				f.addHole(n, at, at+text.MinGap, Marked)
			}
		}
	}
}

// findUnread records a hole wherever a part of a node's logs was not read.
func (f *finder) findUnread(n roster.NodeIndex) {
	p, c := &f.Nodes[n], &f.all[n]
	lacksLinesAfter := func(at int64) {
		if at >= p.First {
			f.addHole(n, at, at+text.MinGap, Unread)
			c.EndUnread = c.EndUnread || at+text.MinGap > p.Last
		}
	}
	for log, first := range p.FirstInLog {
		l := f.Logs[log]
		for _, run := range l.Sink.Unread {
			if run.After != 0 {
				lacksLinesAfter(l.Stamp(run.After))
			} else if first > p.First {
				f.addHole(n, first-2, first, Unread)
			}
		}
		if l.Broken {
			lacksLinesAfter(l.Stamp(l.Sink.Latest()))
		}
		if l.Entry.InBrokenArchive {
			lacksLinesAfter(p.Last)
		}
		c.EndUnread = c.EndUnread || l.LacksNodeColumn()
	}
}

// findDisorders records a hole for each time in which the true order of a node's lines is unknown.
func (f *finder) findDisorders(n roster.NodeIndex) {
	for log := range f.Nodes[n].FirstInLog {
		l := f.Logs[log]
		for _, d := range l.Disorders {
			times := corrected.Span{From: f.clocks.Corrected(n, l.Stamp(d.Earliest)), To: f.clocks.Corrected(n, l.Stamp(d.Latest))}
			times.From, times.To = min(times.From, times.To), max(times.From, times.To)
			f.all[n].Holes = append(f.all[n].Holes, Hole{Span: times, Sign: OutOfOrder})
		}
	}
}

// findPasteEnds records where the pasted pieces of a node's logs end.
func (f *finder) findPasteEnds(n roster.NodeIndex) {
	for log := range f.Nodes[n].FirstInLog {
		l := f.Logs[log]
		for _, after := range l.Sink.PasteEnds {
			f.all[n].PasteEnds = append(f.all[n].PasteEnds, f.clocks.Corrected(n, l.Stamp(after)))
		}
	}
	sorting.Sort(f.all[n].PasteEnds)
}

// findSeams detects that a piece of a node's log is missing, such as one of its rotated files, and records a hole
// there. It assumes so if the gap between two pieces is longer than any silence within a piece, and no restart explains
// the gap.
func (f *finder) findSeams(n roster.NodeIndex) {
	p := &f.Nodes[n]
	var pieces []corrected.Span // Despite their type, these spans are on the node's own clock.
	for log := range p.FirstInLog {
		l := f.Logs[log]
		if len(l.BackSteps)+len(l.Disorders) > 0 { // The timestamps then do not show where pieces begin and end.
			return
		}
		for _, part := range l.Sink.Parts {
			from, to := corrected.Time(l.Stamp(part.First)), corrected.Time(l.Stamp(part.Last))
			pieces = append(pieces, corrected.Span{From: from, To: to})
		}
	}
	if len(pieces) < 2 {
		return
	}
	within := timeline.NewSpans(pieces)
	var between []text.Gap
	// Always tolerate a short silence, because a node may rotate its file just as it resumes from a pause.
	longest := int64(threshold.StartupTime)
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
			f.addHole(n, s.From, s.To, Seam)
		}
	}
}

// linesWithoutWriter handles logs that several nodes share. If a line with an unknown writer falls in a node's silence,
// that node may have written it, so the silence is recorded as a hole.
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
					f.addHole(n, s.From, s.To, NoWriter)
				}
			}
		}
	}
}
