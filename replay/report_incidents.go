package replay

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/account/words"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// conclude adds the incidents and the summary to a report, and cuts it to the bounds that were asked for.
func (m *inference) conclude(done *Import, o Options) {
	r, window := &done.Report, m.window(done, o)
	in := incidents.Input{
		Nodes:          slices.Concat(m.Roster.Nodes, m.Causes.Outsiders),
		Evidence:       m.Record,
		Causes:         m.Causes,
		Leadership:     m.Leadership,
		Tables:         m.Tables,
		Findings:       m.Findings,
		Calls:          m.calls,
		States:         m.states,
		TabletsLeftOut: m.omitted.Groups + m.omitted.Replicas,
	}
	ofAllTime := incidents.Tie(&in)
	all := slices.DeleteFunc(slices.Clone(ofAllTime), func(n *incidents.Incident) bool {
		return n.To < window.From || n.From > window.To
	})
	worst := slices.SortedStableFunc(slices.Values(all), incidents.ByHarm)
	hasMain := map[int]bool{}
	for _, n := range worst {
		n.Verify(m.Checker)
		n.Main = !hasMain[n.Cluster]
		hasMain[n.Cluster] = true
	}
	if done.made != nil {
		done.findUnusual(worst)
	}
	m.addIncidents(r, worst, m.newStopTeller(done, in, ofAllTime, o))
	sum := &summary.Input{
		Input:        in,
		Window:       window,
		Incidents:    all,
		Warnings:     m.Unexplained,
		Incomplete:   m.Incomplete,
		Clusters:     r.Clusters,
		Linearizable: r.Linearizable,
		Lines:        r.Lines,
		Fits:         m.words.Zoned().Rounding().Fits,
	}
	if done.made != nil {
		m.addGraveLines(done, sum)
	}
	for i, told := range r.Incidents { // only now, since a fatal line can put the cluster's state in doubt
		situation := worst[told.Rank-1].Situation()
		r.Incidents[i].NextStep = m.words.NextStep(m.states[told.Cluster].End.Assess(situation))
	}
	done.Headlines = append(m.headlines(summary.Of(sum)), m.ksckAlone()...)
	r.Withheld = m.withheld()
	done.withDissent()
	done.withFailures()
	done.present(o)
}

// window returns the time that was asked for.
func (m *inference) window(done *Import, o Options) corrected.Span {
	shift := int64(m.origin) - done.Origin // a year that nobody knows is another one within
	from := corrected.Time(*cmp.Or(o.Since, new(int64(evidence.Dawn))))
	to := corrected.Time(*cmp.Or(o.Until, new(int64(timeline.Forever))))
	return corrected.Span{From: from.Add(shift), To: to.Add(shift)}
}

// addIncidents lists the worst incidents in the order of time. Only the very worst have their lines quoted, as that
// reads the files again.
func (m *inference) addIncidents(r *report.Report, worst []*incidents.Incident, teller *stopTeller) {
	if more := len(worst) - threshold.MaxFindings; more > 0 {
		limit := claim.New(claim.TooManyIncidents).
			With("limit", claim.Counted(threshold.MaxFindings)).
			With("more", claim.Counted(more))
		r.Limits = append(r.Limits, m.words.Text(limit))
		worst = worst[:threshold.MaxFindings]
	}
	for i, n := range worst {
		quoted := n.Main || i < unusualIncidents
		told, points := m.incidentReport(n), teller.Points(n)
		told.Rank = i + 1
		told.Steps = m.steps(&told, points, quoted || teller.early[n])
		told.Stops = teller.stops(n, points, quoted)
		r.Incidents = append(r.Incidents, told)
	}
	slices.SortStableFunc(r.Incidents, func(a, b report.Incident) int { return cmp.Compare(a.From, b.From) })
}

// headlines checks the lines of the summary, and puts them into words.
func (m *inference) headlines(lines []summary.Line) (all []report.Headline) {
	var w *words.Writer
	for i, l := range lines {
		if i == 0 || l.Cluster != lines[i-1].Cluster {
			w = m.words.Zoned().Rounding()
		}
		says, _ := m.Checker.Checked(l.Says)
		h := report.Headline{Cluster: l.Cluster, Text: w.Sentence(says), Refs: m.refReports(l.Lines), Alarm: l.Alarm}
		h.Topic = l.Topic()
		if l.At != nil {
			h.At = unyeared(stamp(*l.At))
		}
		all = append(all, h)
	}
	return all
}

// quote returns what the first of some lines says, nil if there is none or it cannot be read.
func (m *inference) quote(lines []logfile.Ref) *report.Quote {
	i := slices.IndexFunc(lines, func(line logfile.Ref) bool { return line.Log >= 0 })
	if i < 0 || m.Roster.Logs[lines[i].Log].Trace {
		return nil
	}
	q := &report.Quote{Ref: m.refReport(lines[i])}
	q.Stamp, q.Text = m.Roster.Logs[lines[i].Log].Quote(int(lines[i].Line))
	if q.Text == "" {
		return nil
	}
	return q
}

// withDissent says in the summary that the checker whose result lies beside a history judged it otherwise.
func (m *Import) withDissent() {
	for _, c := range m.Report.Caveats {
		if c.Kind == check.ResultDiffers && len(m.Headlines) > 0 {
			own := slices.IndexFunc(m.Headlines, func(h report.Headline) bool { return h.Cluster != m.Headlines[0].Cluster })
			if own < 0 {
				own = len(m.Headlines)
			}
			m.Headlines = slices.Replace(m.Headlines, min(own, summary.MaxLines-1), own,
				report.Headline{Cluster: m.Headlines[0].Cluster, Text: c.Text + ".", Refs: c.Refs,
					Topic: report.TopicFinding})
		}
	}
}

// present cuts the report to the bounds that were asked for, and writes the summary with its first log lines.
func (m *Import) present(o Options) {
	m.Report.AddOverviews(m.Headlines)
	r := &m.Report
	m.narrow(o)
	r.Restamp(unyeared)
	shown, hidden := summary.Fit(m.Headlines)
	r.Summary = []string{}
	cite := r.Citer()
	for _, h := range shown {
		line := h.Text
		if r.Clusters > 1 {
			line = fmt.Sprintf("Cluster %d: %s", h.Cluster, line)
		}
		if len(h.Refs) > 0 {
			line += " (" + cite.Lines(h.Refs[:min(len(h.Refs), 2)]) + ")"
		}
		r.Summary = append(r.Summary, line)
	}
	if hidden > 0 {
		r.Summary = append(r.Summary, words.New(nil, false, false).Sentence(claim.New(claim.MoreLines).
			With("count", claim.Counted(hidden))))
	}
}

func (m *inference) incidentReport(n *incidents.Incident) report.Incident {
	told := report.Incident{
		Cluster:          n.Cluster,
		From:             stamp(n.From),
		To:               stamp(n.To),
		Headline:         m.words.Zoned().Rounding().Sentence(n.Headline),
		Title:            m.words.Rounding().Sentence(n.Title),
		Cause:            m.causesReport(n),
		Findings:         append([]int{}, n.Findings...),
		Main:             n.Main,
		FailedOperations: len(n.Failed),
		WrongAnswers:     n.Wrong,
		Unusual:          []report.Unusual{},
		Scene:            m.lessonOn(n),
	}
	if since, ok := n.Missing.Value("since").(claim.Moment); ok {
		told.Missing = &report.MissingLogs{
			Nodes: m.ids(n.Missing.Nodes),
			From:  stamp(since.At),
			Text:  m.words.Zoned().Sentence(n.Missing),
		}
	}
	told.Because = m.words.Rounding().Sentence(n.Because)
	told.Quotes = m.words.QuotesError(n.Because)
	if n.TwoLeaders.Kind != claim.None {
		told.TwoLeaders = m.words.Rounding().Sentence(n.TwoLeaders)
	}
	if n.Because.Kind == claim.WokeAsLeader && m.Node(n.Cause.Nodes[0]).Kind == trace.Master {
		told.KnownAs = "KUDU-3266"
	}
	if n.Damage.Kind != claim.None {
		told.Harm = m.words.Rounding().Sentence(n.Damage)
		told.Losses = m.losses(n.Damage)
	}
	for _, says := range n.MasterEvents {
		if says.Kind == claim.ConfigForced {
			told.ForcedAfterUS = trace.Time(says.From().Sub(n.From))
		}
	}
	for _, l := range n.Unusual {
		refs := m.refReports([]logfile.Ref{l.Ref})
		told.Unusual = append(told.Unusual, report.Unusual{Node: m.Node(l.Node).ID, At: stamp(l.At), Text: l.Text, Refs: refs})
	}
	return told
}

// causesReport tells the cause that decided. Of an incident with several it has the nodes and times of all of that kind,
// and each as a part.
func (m *inference) causesReport(n *incidents.Incident) report.Cause {
	all := m.causeReport(n.Cause)
	if len(n.Faults) == 1 && len(n.Cause.Parts) == 0 {
		return all
	}
	all.Nodes, all.Spans, all.Refs = m.ids(n.Suffered()), nil, nil
	for _, f := range n.Faults {
		for _, part := range f.Each() {
			all.Parts = append(all.Parts, m.causeReport(&part))
		}
		if f.Cause == n.Cause.Cause {
			one := m.causeReport(f)
			all.Spans = joinedSpans(all.Spans, one.Spans)
			all.Refs = append(all.Refs, one.Refs...)
		}
	}
	all.Refs = all.Refs[:min(len(all.Refs), threshold.MaxNames)]
	return all
}

// joinedSpans returns the times of two causes in order, those that overlap as one.
func joinedSpans(a, b []report.Span) (all []report.Span) {
	for _, s := range slices.SortedStableFunc(slices.Values(slices.Concat(a, b)), func(a, b report.Span) int { return cmp.Compare(a.From, b.From) }) {
		if n := len(all) - 1; n >= 0 && (s.From <= all[n].To || all[n].Open) {
			if s.To > all[n].To {
				all[n].To, all[n].ToBound = s.To, s.ToBound
			}
			all[n].Open = all[n].Open || s.Open
		} else {
			all = append(all, s)
		}
	}
	return all
}

func (m *inference) causeReport(f *cause.Fault) report.Cause {
	k := report.Cause{Kind: f.Cause, Nodes: m.ids(f.Had()), Evidence: report.Inferred, Refs: m.refReports(f.Lines), SyncUS: trace.Time(f.Sync), Reason: f.Reason,
		Candidates: f.Candidates, Injected: f.Injected, Wiped: f.Wipe != nil}
	stoppedInMaintenance := f.Kind == claim.StoppedAsPrepared && f.Value("quiesced") != claim.Flag(true)
	k.InMaintenance = stoppedInMaintenance || f.Value("inMaintenance") == claim.Flag(true)
	if f.Stated() {
		k.Evidence = report.Stated
	}
	if len(f.Others) > 0 {
		k.Others = m.ids(f.Others)
	}
	for _, l := range f.Links {
		k.Links = append(k.Links, [2]string{m.ids(l[:1])[0], m.ids(l[1:])[0]})
	}
	for _, s := range f.Spans {
		k.Spans = append(k.Spans, spanReport(s))
	}
	return k
}
