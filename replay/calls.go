package replay

import (
	"errors"
	"io"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/calls"
	"tabletop/replay/internal/account/compose"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// readCalls reports on a file of Raft RPCs, which package calls checks.
// If the file is malformed, it stores the error in l.Err and returns nil.
func readCalls(logs []*logfile.Log, skipped []source.Skipped, o Options, l *logfile.Log) *Import {
	text, err := io.ReadAll(io.NewSectionReader(l.Entry, 0, max(l.Entry.Size, 1<<40)))
	var judged *calls.Result
	if err == nil {
		judged, err = calls.Read(text, o.Fields)
	}
	var line *trace.LineError
	if errors.As(err, &line) {
		err = line.In(l.Path)
	}
	l.Err = err
	if err != nil {
		return nil
	}
	t := judged.Trace
	m := &Import{Trace: t, Origin: report.Origin(t), Calls: judged, logs: logs, refs: make([]logfile.Ref, len(t.Events))}
	logIndex := int32(slices.Index(logs, l))
	for i := range m.refs {
		m.refs[i] = logfile.Ref{Log: logIndex, Line: judged.EventLines[i] - 1}
	}
	m.Report, m.Findings, m.Headlines = compose.OfCalls(judged, l)
	m.shown = make([][]logfile.Ref, len(m.Findings))
	for _, other := range logs {
		if other != l {
			skipped = append(skipped, source.Skipped{Path: other.Path, Reason: "is left out beside a file of calls"})
		}
	}
	m.Unread(skipped)
	m.store(o)
	m.present(o)
	return m
}
