package compose

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/calls"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// OfCalls writes the report on a file of Raft RPCs. Such a file needs no inference, since package calls has checked it.
// The headlines say how the test failed, and then give one line to each finding and each stall.
func OfCalls(result *calls.Result, log *logfile.Log) (r report.Report, findings []check.Finding, headlines []report.Headline) {
	r = listsOfCalls(result, log)
	say := func(texts ...string) {
		for _, text := range texts {
			if text != "" {
				headlines = append(headlines, report.Headline{Text: text, Refs: []report.Ref{}})
			}
		}
	}
	say(result.Failure())
	if len(result.Findings) == 0 {
		say(result.Verdict())
	}
	origin := report.Origin(result.Trace)
	for _, f := range slices.Concat(result.Findings, result.Stalls) {
		entry := report.Finding{
			Kind:  f.Kind,
			From:  report.Stamp(origin + int64(f.From)),
			To:    report.Stamp(origin + int64(f.To)),
			Exact: true,
			Text:  f.Text,
			Scene: f.Scene,
			Nodes: []string{},
			Refs:  []report.Ref{},
		}
		for _, n := range f.Nodes {
			entry.Nodes = append(entry.Nodes, result.Trace.Node(n).ID)
		}
		for _, step := range f.Proof {
			entry.Refs = append(entry.Refs, report.Ref{File: log.Path, Line: step.Line})
		}
		entry.Refs = slices.Compact(entry.Refs)
		line := report.Headline{At: entry.To, Text: f.Sentence(), Refs: entry.Refs}
		if f.Stall != "" {
			stall := report.Stall{Kind: string(f.Stall), Nodes: entry.Nodes, Text: f.Text, Advice: f.Advice, Refs: entry.Refs}
			r.Stalls = append(r.Stalls, stall)
		} else {
			line.Text = check.Title(f.Kind) + ": " + f.Text + "."
			findings = append(findings, f.Finding)
			r.Findings = append(r.Findings, entry)
		}
		headlines = append(headlines, line)
	}
	say(result.Conclusion, result.Advice)
	say(result.Remarks...)
	return r, findings, headlines
}

// listsOfCalls returns the report on a file of RPCs without its findings and stalls.
func listsOfCalls(result *calls.Result, log *logfile.Log) report.Report {
	t := result.Trace
	truncated := min(1, result.CutLine)
	r := report.Report{
		Clusters:     1,
		Incidents:    []report.Incident{},
		Findings:     []report.Finding{},
		Observations: []report.Observation{},
		Stalls:       []report.Stall{},
		Warnings:     []report.Warning{},
		Withheld:     []report.Withheld{},
		Leaders:      report.Leaders(t, func(end *trace.Event) trace.Time { return end.At }),
		Elections:    report.Elections(t),
		Pauses:       report.Pauses(t),
		Restarts:     report.Restarts(t),
		Downtimes:    report.Downtimes(t),
		Ends:         report.Ends(t, threshold.ClusterRestart),
		Limits:       slices.Concat(result.Warnings(), result.Mapping()),
		Events:       len(t.Events),
		TraceHash:    trace.Hash(t),
		Lines:        report.Lines{Total: result.Lines, Matched: result.Lines - truncated, Skipped: truncated, Truncated: truncated},
	}
	file := report.File{
		Path:      log.Path,
		Dialect:   log.Kind(),
		Lines:     r.Lines.Total,
		Matched:   r.Lines.Matched,
		Skipped:   r.Lines.Skipped,
		First:     new(report.Stamp(report.Origin(t))),
		Last:      new(report.Stamp(report.Origin(t) + int64(t.End()))),
		ZoneKnown: true,
	}
	for _, n := range t.Nodes() {
		file.Nodes = append(file.Nodes, n.ID)
		r.Nodes = append(r.Nodes, report.Node{ID: n.ID, Name: n.Name, Kind: n.Kind.String(), FormerIDs: []string{}})
	}
	r.Files = []report.File{file}
	return r
}
