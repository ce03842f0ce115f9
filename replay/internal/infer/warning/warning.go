// Package warning is the stage of an import that joins the warnings and errors of all files by node and template, and tells which
// of them nothing explains.
package warning

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Group is what one node wrote after one template.
type Group struct {
	Node     roster.NodeIndex // None where nothing tells who wrote it
	Template string
	Reason   text.Reason
	Error    bool // its level is error or above
	Count    int
	Bursts   []Burst       // by time
	Refs     []logfile.Ref // the first few, the earliest first

	explained []corrected.Span
}

// Burst is some warnings that were written close together.
type Burst struct {
	corrected.Span
	Count int
	First logfile.Ref
}

// Span returns when the first and the last were written.
func (g *Group) Span() corrected.Span {
	last := slices.MaxFunc(g.Bursts, func(a, b Burst) int { return cmp.Compare(a.To, b.To) })
	return corrected.Span{From: g.Bursts[0].From, To: last.To}
}

// Set is the warnings of an import.
type Set struct {
	Groups []*Group // by their first lines

	errors map[roster.NodeIndex][]*Group
	logs   []*logfile.Log
	byLog  [][]*Group             // as each sink has its warnings
	byLine map[logfile.Ref]*Group // the first few of each, which may have made no statement
}

// Gather joins the warnings of all logs.
func Gather(nodes *roster.Roster, clocks *align.Clocks) *Set {
	type key struct {
		node     roster.NodeIndex
		template string
	}
	s := &Set{logs: nodes.Logs, byLog: make([][]*Group, len(nodes.Logs)), byLine: map[logfile.Ref]*Group{}, errors: map[roster.NodeIndex][]*Group{}}
	groups, parts := map[key]*Group{}, map[*Group][]*part{}
	for i, l := range nodes.Logs {
		for k := range l.Sink.Warnings {
			w := &l.Sink.Warnings[k]
			n := writerOf(nodes, i, w)
			g := groups[key{n, w.Template}]
			if g == nil {
				g = &Group{Node: n, Template: w.Template, Reason: w.Reason}
				groups[key{n, w.Template}], s.Groups = g, append(s.Groups, g)
			}
			g.Error = g.Error || w.Error
			if all := parts[g]; len(all) == 0 || all[len(all)-1].log != i {
				parts[g] = append(all, &part{log: i})
			}
			parts[g][len(parts[g])-1].add(w, l, n, clocks)
			s.byLog[i] = append(s.byLog[i], g)
			for _, line := range w.Lines {
				s.byLine[logfile.Ref{Log: int32(i), Line: int32(line)}] = g
			}
		}
	}
	for _, g := range s.Groups {
		if g.join(parts[g]); g.Error {
			s.errors[g.Node] = append(s.errors[g.Node], g)
		}
	}
	slices.SortStableFunc(s.Groups, func(a, b *Group) int {
		return cmp.Or(cmp.Compare(a.Bursts[0].From, b.Bursts[0].From), cmp.Compare(a.Node, b.Node), cmp.Compare(a.Template, b.Template))
	})
	return s
}

// writerOf returns who wrote a warning's first line.
func writerOf(nodes *roster.Roster, log int, w *text.Warning) roster.NodeIndex {
	st := &text.Statement{Writer: w.Writer, Line: w.Lines[0]}
	if own := nodes.Logs[log].StatementAt(st.Line); own != nil && !own.Told {
		st = own
	}
	if n, ok := nodes.Index[nodes.Owner(log, st)]; ok {
		return n
	}
	return roster.None
}

// part is what one log has of a group.
type part struct {
	log int
	Group
}

func (p *part) add(w *text.Warning, l *logfile.Log, n roster.NodeIndex, clocks *align.Clocks) {
	for _, b := range w.Bursts {
		when := func(stamp int64) corrected.Time {
			if stamp = l.Stamp(stamp + l.SteppedBack(b.Line)); n == roster.None {
				return corrected.Time(stamp)
			}
			return clocks.Corrected(n, stamp)
		}
		p.Bursts = append(p.Bursts, Burst{corrected.Span{From: when(b.From), To: max(when(b.From), when(b.To))}, b.Count,
			logfile.Ref{Log: int32(p.log), Line: int32(b.Line)}})
	}
	for _, line := range w.Lines {
		p.Refs = append(p.Refs, logfile.Ref{Log: int32(p.log), Line: int32(line)})
	}
	p.Count += w.Count
}

// join adds up the parts. Logs of a node that have a template at the same time hold copies, as Kudu's files of each level do:
// the one with most lines counts.
func (g *Group) join(parts []*part) {
	byTime := func(a, b Burst) int { return cmp.Compare(a.From, b.From) }
	slices.SortStableFunc(parts, func(a, b *part) int { return cmp.Compare(b.Count, a.Count) })
	var counted []corrected.Span
	for _, p := range parts {
		slices.SortStableFunc(p.Bursts, byTime)
		span := p.Span()
		if slices.ContainsFunc(counted, func(s corrected.Span) bool { return s.From <= span.To && span.From <= s.To }) {
			continue
		}
		counted = append(counted, span)
		g.Count, g.Bursts, g.Refs = g.Count+p.Count, append(g.Bursts, p.Bursts...), append(g.Refs, p.Refs...)
	}
	slices.SortStableFunc(g.Bursts, byTime)
	slices.SortFunc(g.Refs, func(a, b logfile.Ref) int { return cmp.Or(cmp.Compare(a.Log, b.Log), cmp.Compare(a.Line, b.Line)) })
	earliest := g.Bursts[0].First
	g.Refs = slices.DeleteFunc(g.Refs, func(r logfile.Ref) bool { return r == earliest })
	g.Refs = slices.Insert(g.Refs, 0, earliest)
	g.Refs = g.Refs[:min(len(g.Refs), shownRefs)]
}

const shownRefs = 5

// Quote returns the message of a warning's line. A group has no text of its own but its template.
func (s *Set) Quote(line logfile.Ref) string { return s.logs[line.Log].QuoteWarning(int(line.Line)) }

// Of returns the group of a fact's line, nil if that is no warning.
func (s *Set) Of(f *timeline.Fact) *Group {
	if f.Statement == nil || f.Statement.Warning == 0 || f.Ref.Log < 0 {
		return nil
	}
	return s.byLog[f.Ref.Log][f.Statement.Warning-1]
}

// Stating returns the warnings of known nodes that state a cause.
func (s *Set) Stating(cause text.Reason) []*Group {
	return slices.DeleteFunc(slices.Clone(s.Groups), func(g *Group) bool { return g.Reason != cause || g.Node == roster.None })
}

// When returns the time of the burst that a line is known to be in.
func (s *Set) When(line logfile.Ref) (corrected.Span, bool) {
	if g := s.byLine[line]; g != nil {
		for _, b := range g.Bursts[:min(len(g.Bursts), shownRefs)] {
			if b.First == line {
				return b.Span, true
			}
		}
	}
	return corrected.Span{}, false
}

// LastError returns the line of the error that a node wrote last before a silence, and false if it wrote none then.
func (s *Set) LastError(n roster.NodeIndex, last corrected.Time) (logfile.Ref, bool) {
	for _, g := range s.errors[n] {
		if i := slices.IndexFunc(g.Bursts, func(b Burst) bool { return b.To == last }); i >= 0 {
			return g.Bursts[i].First, true
		}
	}
	return logfile.Ref{}, false
}

// LatestError returns the line of the last error that a node wrote within a time, and false if it wrote none.
func (s *Set) LatestError(n roster.NodeIndex, within corrected.Span) (line logfile.Ref, found bool) {
	for _, g := range s.errors[n] {
		for _, b := range g.Bursts {
			if within.From <= b.To && b.To <= within.To {
				line, found, within.From = b.First, true, b.To
			}
		}
	}
	return line, found
}

// Explain takes note that a finding or a pause rests on a line. It accounts for the other lines of that template in its time.
func (s *Set) Explain(line logfile.Ref, during corrected.Span) {
	if line.Log < 0 {
		return
	}
	g := s.byLine[line]
	if st := s.logs[line.Log].StatementAt(int(line.Line)); st != nil && st.Warning > 0 {
		g = s.byLog[line.Log][st.Warning-1]
	}
	during = corrected.Span{From: during.From - threshold.TooLate, To: during.To + threshold.TooLate}
	if g != nil && (len(g.explained) == 0 || g.explained[len(g.explained)-1] != during) {
		g.explained = append(g.explained, during)
	}
}

// Unexplained returns of each group the lines that are not accounted for.
func (s *Set) Unexplained() (all []*Group) {
	for _, g := range s.Groups {
		if rest := g.unexplained(); rest.Count > 0 {
			all = append(all, rest)
		}
	}
	return all
}

func (g *Group) unexplained() *Group {
	spans := timeline.NewSpans(g.explained)
	covered := func(at corrected.Time) bool {
		_, ok := spans.Open(at, at-1)
		return ok
	}
	rest := &Group{Node: g.Node, Template: g.Template, Reason: g.Reason, Error: g.Error}
	for _, b := range g.Bursts {
		if covered(b.From) && covered(b.To) {
			continue
		}
		if rest.Count, rest.Bursts = rest.Count+b.Count, append(rest.Bursts, b); len(rest.Refs) < shownRefs {
			rest.Refs = append(rest.Refs, b.First)
		}
	}
	if rest.Count == g.Count {
		return g
	}
	return rest
}
