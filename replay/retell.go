package replay

import (
	"bufio"
	"errors"
	"io"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/align"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// loneTrace returns the trace among the logs, nil when there is none, or when anything else is to be read as well.
func loneTrace(logs []*logfile.Log) *logfile.Log {
	var found *logfile.Log
	for _, l := range logs {
		if l.Trace && found == nil {
			found = l
		} else if l.Trace || l.Dialect != nil || l.History != nil {
			return nil
		}
	}
	return found
}

// readTrace reads a trace that was written earlier and reports as far as a trace tells: not the evidence of pauses, not the
// clocks that were repaired, and of the findings those that package check makes. It returns nil for one that breaks a rule
// of the format, which its log then holds.
func readTrace(logs []*logfile.Log, skipped []source.Skipped, o Options, l *logfile.Log) *Import {
	read := func() io.Reader { return io.NewSectionReader(l.Entry, 0, max(l.Entry.Size, 1<<40)) }
	t, err := trace.Read(read())
	var line *trace.LineError
	if errors.As(err, &line) {
		err = line.In(l.Path)
	}
	if err == nil && len(t.Nodes()) == 0 {
		err = errors.New("the trace has no nodes")
	}
	if err == nil {
		err = readTraceLines(l, t, read())
	}
	if l.Err = err; err != nil {
		return nil
	}
	number := int32(slices.Index(logs, l))
	judged := check.CheckBy(t, agreeing(t), check.Shown(t))
	for i := range judged.Findings {
		f := &judged.Findings[i]
		f.Events = f.Events[:min(len(f.Events), threshold.MaxRefs)]
	}
	done := &Import{Trace: t, Origin: report.Origin(t), YearKnown: l.YearKnown, logs: logs,
		Findings: judged.Findings, shown: make([][]logfile.Ref, len(judged.Findings))}
	for _, at := range l.TraceLines[1:] { // behind the header
		done.refs = append(done.refs, logfile.Ref{Log: number, Line: at})
	}
	m := &inference{roster: &roster.Roster{Logs: logs}, Clocks: &align.Clocks{}, skipped: skipped}
	done.Report = m.traceReport(done, judged)
	done.conclude(o)
	return done
}

// agreeing tells of the clocks of a trace: those of a run are one, those of logs are as they were when it was written.
func agreeing(t *trace.Trace) check.Clocks {
	return func(a, b trace.EventID) (trace.Time, bool) {
		x, y := &t.Events[a], &t.Events[b]
		return 0, x.Prov == trace.Simulated || y.Prov == trace.Simulated || x.Node == y.Node || x.Kind == trace.Return && y.Kind == trace.Invoke
	}
}

// readTraceLines takes down in which lines a trace stands, and when it begins and ends.
func readTraceLines(l *logfile.Log, t *trace.Trace, r io.Reader) error {
	lines := bufio.NewReader(r)
	full := true
	for {
		part, more, err := lines.ReadLine()
		switch {
		case errors.Is(err, io.EOF):
			l.Sink.Headers = len(l.TraceLines)
			o := t.Header.Origin
			l.YearKnown, l.ZoneKnown = o.YearKnown, o.ZoneKnown
			if len(t.Events) > 0 {
				var all text.Part
				all.Touch(report.Origin(t) + int64(t.Events[0].At))
				all.Touch(report.Origin(t) + int64(t.End()))
				l.Sink.Parts = []text.Part{all}
			}
			return nil
		case err != nil:
			return err
		}
		if full && len(part) > 0 {
			l.TraceLines = append(l.TraceLines, int32(l.Sink.Lines))
		}
		if full = !more; full {
			l.Sink.Lines++
		}
	}
}

// traceReport is the report of a trace.
func (m *inference) traceReport(done *Import, judged check.Report) report.Report {
	t := done.Trace
	r := m.report(done, judged)
	r.Pauses, r.Restarts, r.Ends, r.Elections = report.Pauses(t), report.Restarts(t), report.Ends(t, threshold.ClusterRestart), report.Elections(t)
	r.Downtimes = report.Downtimes(t)
	ids := []string{}
	for _, n := range t.Nodes() {
		if n.Kind != trace.Client {
			ids = append(ids, n.ID)
			r.Nodes = append(r.Nodes, report.Node{ID: n.ID, Name: n.Name, Kind: n.Kind.String(), Cluster: n.Cluster, FormerIDs: []string{}})
		}
	}
	for i := range r.Files {
		if r.Files[i].Dialect == "trace" {
			r.Files[i].Nodes = ids
		}
	}
	r.Clusters, r.Incidents = t.Clusters(), traceCauses(&r, done.stamp(t.End()))
	return r
}
