package replay

import (
	"errors"
	"io"
	"slices"

	"tabletop/engine/calls"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// readCalls reports on a file of calls, which package calls judges. It returns nil for one that is malformed, and its log says why.
func readCalls(logs []*logfile.Log, skipped []source.Skipped, o Options, l *logfile.Log) *Import {
	text, err := io.ReadAll(io.NewSectionReader(l.Entry, 0, max(l.Entry.Size, 1<<40)))
	var judged *calls.Result
	if err == nil {
		judged, err = calls.Read(text, o.Fields)
	}
	if line := (*trace.LineError)(nil); errors.As(err, &line) {
		err = line.In(l.Path)
	}
	if l.Err = err; err != nil {
		return nil
	}
	t := judged.Trace
	m := &Import{Trace: t, Origin: report.Origin(t), Calls: judged, logs: logs, refs: make([]logfile.Ref, len(t.Events))}
	for i, at := 0, int32(slices.Index(logs, l)); i < len(m.refs); i++ {
		m.refs[i] = logfile.Ref{Log: at, Line: judged.EventLines[i] - 1}
	}
	r := &m.Report
	*r = report.Report{Clusters: 1, Incidents: []report.Incident{}, Findings: []report.Finding{}, Warnings: []report.Warning{},
		Withheld: []report.Withheld{},
		Leaders:  report.Leaders(t, func(end *trace.Event) trace.Time { return end.At }), Elections: report.Elections(t),
		Pauses: report.Pauses(t), Restarts: report.Restarts(t), Downtimes: report.Downtimes(t), Ends: report.Ends(t, threshold.ClusterRestart),
		Limits: slices.Concat(judged.Warnings(), judged.Mapping()), Events: len(t.Events), TraceHash: trace.Hash(t),
		Lines: report.Lines{Total: judged.Lines, Matched: judged.Lines - min(1, judged.CutLine), Skipped: min(1, judged.CutLine), Truncated: min(1, judged.CutLine)}}
	first, last := m.stamp(0), m.stamp(t.End())
	file := report.File{Path: l.Path, Dialect: l.Kind(), Lines: r.Lines.Total, Matched: r.Lines.Matched, Skipped: r.Lines.Skipped, First: &first, Last: &last, ZoneKnown: true}
	for _, n := range t.Nodes() {
		file.Nodes, r.Nodes = append(file.Nodes, n.ID), append(r.Nodes, report.Node{ID: n.ID, Name: n.Name, Kind: n.Kind.String(), FormerIDs: []string{}})
	}
	r.Files = []report.File{file}
	for _, other := range logs {
		if other != l {
			skipped = append(skipped, source.Skipped{Path: other.Path, Reason: "is left out beside a file of calls"})
		}
	}
	m.Unread(skipped)
	m.tellCalls(l.Path)
	m.store(o)
	m.present(o)
	return m
}

// tellCalls adds the findings and the stalls, and the summary: how the test failed, and a line for each of those.
func (m *Import) tellCalls(path string) {
	judged := m.Calls
	say := func(texts ...string) {
		for _, text := range texts {
			if text != "" {
				m.Headlines = append(m.Headlines, report.Headline{Text: text, Refs: []report.Ref{}})
			}
		}
	}
	say(judged.Failure())
	if len(judged.Findings) == 0 {
		say(judged.Verdict())
	}
	m.Report.Stalls = []report.Stall{}
	for _, f := range slices.Concat(judged.Findings, judged.Stalls) {
		told := report.Finding{Kind: f.Kind, From: m.stamp(f.From), To: m.stamp(f.To), Exact: true, Text: f.Text, Scene: f.Scene,
			Nodes: []string{}, Refs: []report.Ref{}}
		for _, n := range f.Nodes {
			told.Nodes = append(told.Nodes, m.Trace.Node(n).ID)
		}
		for _, step := range f.Proof {
			told.Refs = append(told.Refs, report.Ref{File: path, Line: step.Line})
		}
		told.Refs = slices.Compact(told.Refs)
		line := report.Headline{At: told.To, Text: f.Sentence(), Refs: told.Refs}
		if f.Stall != "" {
			stall := report.Stall{Kind: string(f.Stall), Nodes: told.Nodes, Text: f.Text, Advice: f.Advice, Refs: told.Refs}
			m.Report.Stalls = append(m.Report.Stalls, stall)
		} else {
			line.Text = check.Title(f.Kind) + ": " + f.Text + "."
			m.Findings, m.shown, m.Report.Findings = append(m.Findings, f.Finding), append(m.shown, nil), append(m.Report.Findings, told)
		}
		m.Headlines = append(m.Headlines, line)
	}
	say(judged.Conclusion, judged.Advice)
	say(judged.Remarks...)
}
