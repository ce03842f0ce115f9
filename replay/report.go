package replay

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/history"
	"tabletop/replay/report"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// report tells of an import, without the bounds that were asked for.
func (m *inference) report(done *Import, judged check.Report) report.Report {
	r := report.Report{Files: m.files(), Nodes: m.nodes(m.origin), Elections: m.elections(), Pauses: []report.Pause{}, Restarts: []report.Restart{},
		Leaders:  m.toLastLines(report.Leaders(done.Trace, m.lastLine(done.Trace))),
		Findings: m.findingReports(done), RawClocks: m.left, Events: len(done.Trace.Events), TraceHash: trace.Hash(done.Trace)}
	for _, p := range m.cast.players {
		r.Clusters = max(r.Clusters, p.cluster+1)
	}
	for _, p := range m.pauses {
		to := report.Stamp(p.to)
		told := report.Pause{Node: m.cast.players[p.node].id, From: report.Stamp(p.from), To: &to,
			FromBoundUS: &p.fromBound, ToBoundUS: &p.toBound, FromKnown: true, Evidence: p.evidence, Whole: p.whole, Witnesses: p.witnesses,
			Doubtful: p.doubtful, AtLeast: p.least, Killed: p.killed}
		if p.unbound {
			told.FromBoundUS, told.ToBoundUS = nil, nil
		}
		r.Pauses = append(r.Pauses, told)
	}
	stops := unclaimed(m.cast)
	for n := range m.cast.players {
		p := &m.cast.players[n]
		for i, l := range p.lives {
			if at := m.corrected(n, l.from); i > 0 && l.started {
				before := p.lives[i-1]
				s := report.Restart{Node: p.id, At: report.Stamp(at), Earlier: l.headless, Unheard: before.unheard,
					Abrupt: !before.stopped && !before.unheard && !m.cast.curt(n) && !p.mayHaveStopped(stops, before.to, l.from)}
				if before.died != nil {
					s.LastWords = before.died.words
				}
				r.Restarts = append(r.Restarts, s)
			}
		}
	}
	r.Ends = m.ends()
	slices.SortStableFunc(r.Restarts, func(a, b report.Restart) int { return cmp.Compare(a.At, b.At) })
	r.Lines.Duplicates = duplicateLines(m.cast.logs, m.cast)
	r.Limits = m.limits()
	for _, f := range r.Files {
		r.Lines.Total += f.Lines
		r.Lines.Matched += f.Matched
		r.Lines.Skipped += f.Skipped
	}
	for _, l := range m.cast.logs {
		r.Lines.Truncated += l.sink.Cut
		r.Lines.Duplicates += l.repeated
	}
	if ops := m.operationReports(done); len(ops) > 0 {
		r.Operations, r.Linearizable, r.Caveats = ops, judged.Linearizable, caveatReports(done, judged.Caveats)
	}
	return r
}

// limits says what was left out.
func (m *inference) limits() (all []string) {
	atLeast := ""
	if m.cast.crowded || slices.ContainsFunc(m.cast.logs, func(l *log) bool { return l.sink.Crowded }) {
		atLeast = "at least "
	}
	if n := len(m.cast.beyond); n > 0 {
		all = append(all, fmt.Sprintf("more than %d nodes: %s%d left out, with their lines", maxNodes, atLeast, n))
	}
	if n := m.omitted.groups; n > 0 {
		all = append(all, fmt.Sprintf("more than %d raft groups: %s%d left out", maxGroups, atLeast, n))
	}
	if n := m.omitted.replicas; n > 0 {
		all = append(all, fmt.Sprintf("more than %d raft groups of one node: %d left out", maxReplicas, n))
	}
	if n := len(m.cast.beyondClients); n > 0 {
		all = append(all, fmt.Sprintf("more than %d clients: the operations of the other %d are shown as those of one client", maxClients, n))
	}
	return append(append(append(all, m.cast.curtness()...), m.cast.nobodys()...), m.tooMuch...)
}

// nobodys names the logs of which more than a tenth is nobody's: nothing tells which node wrote it.
func (c *cast) nobodys() (all []string) {
	const few = 3
	more := 0
	for i, l := range c.logs {
		lost, said := 0, 0
		for k := range l.statements {
			if st := &l.statements[k]; !st.Told && st.Kind != text.FileDate {
				said++
				lost += b2i(c.owners(i, st) == "")
			}
		}
		switch {
		case 10*lost <= said, lost < few: // a tool that stood in the folder wrote a line or two
		case len(all) == maxNames:
			more++
		default:
			all = append(all, fmt.Sprintf("%s: %d of %d statements are left out: no line shows which node wrote them", l.path, lost, said))
		}
	}
	if more > 0 {
		all = append(all, "the same in "+trace.Counted(more, "more file"))
	}
	return all
}

func (m *inference) files() []report.File {
	all := []report.File{}
	for _, l := range m.cast.logs {
		f := report.File{Path: l.path, Dialect: l.kind(), Nodes: []string{}, Lines: l.sink.Lines, Matched: l.sink.Headers,
			Skipped: l.sink.Lines - l.sink.Headers, YearKnown: l.yearKnown, ZoneKnown: l.zoneKnown, OnlyWarnings: l.curt()}
		switch {
		case l.history != nil:
			f.Lines = l.history.Lines
			f.Matched = len(l.history.Operations) + len(l.history.Marks) + l.repeated
			f.Skipped = f.Lines - f.Matched
			f.YearKnown, f.ZoneKnown = true, true
			f.First, f.Last = spanned(l.history)
			for _, e := range l.history.Errors {
				f.Errors = append(f.Errors, e.Error())
			}
			if n := len(f.Errors); n == 1 {
				f.Error = f.Errors[0]
			} else if n > 1 {
				f.Error = f.Errors[0] + "; and " + trace.Counted(n-1, "more line")
			}
		case f.Dialect == unknown:
			f.Error = "unknown format: expected a log of Kudu, etcd or Cassandra, a client history or a trace"
		}
		if l.err != nil {
			f.Error = l.err.Error()
		}
		shown := map[string]bool{}
		for _, id := range l.ids {
			i, ok := m.cast.index[id]
			if !ok {
				continue
			}
			if latest := m.cast.players[i].id; !shown[latest] {
				shown[latest] = true
				f.Nodes = append(f.Nodes, latest)
			}
		}
		if l.sink.Headers > 0 {
			from, to := l.ends(l.sink.All())
			first, last := report.Stamp(from), report.Stamp(to)
			f.First, f.Last = &first, &last
		}
		all = append(all, f)
	}
	return withUnread(all, m.skipped)
}

// spanned returns when the first and the last of a history's lines were, nil when none has a time.
func spanned(h *history.History) (first, last *string) {
	from, to, ok := h.Span()
	if !ok {
		return nil, nil
	}
	a, b := report.Stamp(from), report.Stamp(to)
	return &a, &b
}

// Unread adds files to the report that could not even be opened.
func (m *Import) Unread(all []source.Skipped) { m.Report.Files = withUnread(m.Report.Files, all) }

// withUnread adds files that could not be read to others, in the order of their paths.
func withUnread(files []report.File, unread []source.Skipped) []report.File {
	for _, s := range unread {
		files = append(files, report.File{Path: s.Path, Dialect: unknown, Nodes: []string{}, Error: s.Reason})
	}
	slices.SortStableFunc(files, func(a, b report.File) int { return cmp.Compare(a.Path, b.Path) })
	return files
}

// nodes tells of the nodes, and of their clocks when a trace begins: for each cluster its own part of it. What lies between
// that and the first event of all says nothing of its clocks, and they would be the less certain the longer it is.
func (m *inference) nodes(origin int64) []report.Node {
	all := []report.Node{}
	begins := m.begins()
	for i := range m.cast.players {
		p := &m.cast.players[i]
		if p.kind == trace.Client {
			continue
		}
		r := report.Node{ID: p.id, Name: p.name, Kind: p.kind.String(), Cluster: p.cluster, Address: p.address,
			FormerIDs: append([]string{}, p.former...)}
		if k := p.rank; k < len(m.fit.Lines) && m.fit.Lines[k].Evidence != clock.None {
			l := m.fit.LineAt(k, max(origin, begins[p.cluster])) // that may be before the first line by which clocks were judged
			r.Pairs = l.Edges
			if m.trusted[l.Component] {
				l.BoundUS, l.OffsetUS, l.DriftPPM = l.BoundUS+math.Abs(l.OffsetUS), 0, 0
			}
			if l.OffsetUS != 0 || l.BoundUS != 0 { // but for the reference
				l.OffsetUS, l.BoundUS = math.Round(l.OffsetUS)+0, math.Ceil(l.BoundUS+0.5)
			}
			if l.Evidence != clock.Contradictory {
				r.OffsetUS, r.DriftPPM = &l.OffsetUS, &l.DriftPPM
			}
			if !math.IsInf(l.BoundUS, 0) && !math.IsNaN(l.BoundUS) {
				r.BoundUS = &l.BoundUS
			}
		}
		all = append(all, r)
	}
	return all
}

// begins returns when the first event of each cluster is.
func (m *inference) begins() map[int]int64 {
	first := map[int]int64{}
	for i := range m.facts {
		cluster := m.cast.players[m.facts[i].node].cluster
		if _, ok := first[cluster]; !ok {
			first[cluster] = m.facts[i].at
		}
	}
	return first
}

func (m *inference) elections() []report.Election {
	all := []report.Election{}
	for i := range m.contests {
		c := &m.contests[i]
		e := report.Election{Cluster: m.cast.players[c.node].cluster, Group: groupOf(c.group), Node: m.cast.players[c.node].id,
			Term: c.term, Kind: "real", At: report.Stamp(m.facts[c.start].at)}
		if c.pre {
			e.Kind = "pre"
		}
		if c.decided >= 0 {
			at := report.Stamp(m.facts[c.decided].at)
			e.Decided, e.Won = &at, &c.won
		}
		all = append(all, e)
	}
	return all
}

func (m *inference) findingReports(done *Import) []report.Finding {
	all := []report.Finding{}
	for i, f := range done.Findings {
		r := report.Finding{Scene: lesson(f), Routine: f.Routine, Kind: f.Kind, Cluster: f.Cluster, Group: f.Group, From: done.stamp(f.From),
			To: done.stamp(f.To), Exact: f.Exact, Nodes: []string{}, Text: f.Text, Refs: []report.Ref{}}
		for _, n := range f.Nodes {
			if n != 0 {
				r.Nodes = append(r.Nodes, done.Trace.Node(n).ID)
			}
		}
		for _, s := range done.shown[i] {
			r.Refs = append(r.Refs, report.Ref{File: m.cast.logs[s.log].path, Line: int(s.line) + 1})
		}
		for _, e := range f.Events {
			if ref, ok := done.Ref(e); ok && !slices.Contains(r.Refs, ref) {
				r.Refs = append(r.Refs, ref)
			}
		}
		all = append(all, r)
	}
	return all
}

// operationReports tells what clients did. A trace has only servers that answered: whom others asked the history tells, as it calls
// them if no log shows them.
func (m *inference) operationReports(done *Import) []report.Operation {
	t, all, asked := done.Trace, []report.Operation{}, map[ref]string{}
	gaveUp := map[ref]*report.GaveUp{}
	for _, o := range invocations(m.cast.logs, m.cast) {
		at := ref{int32(o.log), int32(o.Line - 1)}
		if o.Return < 0 && o.Until >= o.Call && o.Error != "" {
			gaveUp[at] = &report.GaveUp{WaitedUS: trace.Time(o.Until - o.Call), Error: trimmed(o.Error)}
		}
		if asked[at] = o.Server; o.server != none {
			asked[at] = m.cast.players[o.server].id
		}
	}
	for _, o := range trace.Operations(t) {
		r := report.Operation{Client: t.Node(o.Client).Name, Op: o.Verb, Target: o.Target, CallUS: o.Call, Result: o.Result,
			Call: done.stamp(o.Call), Server: asked[done.refs[o.Invoke]], GaveUp: gaveUp[done.refs[o.Invoke]]}
		if o.Server != 0 {
			r.Server = t.Node(o.Server).ID
		}
		if !o.Open() {
			at := done.stamp(o.Return)
			r.Return, r.ReturnUS = &at, &o.Return
		}
		all = append(all, r)
	}
	return all
}

// inference is what reports and the view of lines need of the stages' results.
type inference struct {
	*clockSet
	cast     *cast
	facts    []fact
	contests []contest
	pauses   []pause
	origin   int64
	skipped  []source.Skipped
	omitted  omitted
	tooMuch  []string // what the findings left out
}

// finish returns the import, with its report, cut to the bounds that were asked for.
func (m *inference) finish(t *trace.Trace, refs []ref, found analysisResult, o Options) (*Import, error) {
	done := &Import{Trace: t, Origin: m.origin, YearKnown: t.Header.Origin.YearKnown, refs: refs, logs: m.cast.logs, made: m, options: o.reading()}
	for _, f := range found.Findings {
		done.Findings, done.shown = append(done.Findings, f.Finding), append(done.shown, f.refs)
	}
	done.Report = m.report(done, found.Checked)
	done.narrow(o)
	done.Report.Restamp(unyeared)
	if len(m.cast.players) == 0 {
		return done, ErrNothing
	}
	return done, nil
}
