package compose

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/account/story"
	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// Options say which incidents to report, and in how much detail.
type Options struct {
	Since, Until *int64 // The bounds are microseconds since 1970, or nil for no bound.
	Chronicles   bool   // Chronicles asks for a chronicle of each cluster's whole logs, in the header of the trace.
	Stops        bool   // Stops asks for the moments at which the page pauses when it plays an incident.
}

// quotedIncidents is how many of the worst incidents get a story and quotations, which need the files to be read again.
const quotedIncidents = 100

// Conclude adds the incidents and their advice to a report, and returns the lines of the summary.
func (m *Composer) Conclude(r *report.Report, o Options) []report.Headline {
	window := m.window(o)
	in := incidents.Input{
		Nodes:          slices.Concat(m.Roster.Nodes, m.Causes.Outsiders),
		Evidence:       m.Record,
		Causes:         m.Causes,
		Leadership:     m.Leadership,
		Tables:         m.Tables,
		Findings:       m.Findings,
		Calls:          m.calls,
		States:         m.states,
		TabletsLeftOut: m.Omitted.Groups + m.Omitted.Replicas,
	}
	ofAllTime := incidents.Tie(&in)
	m.AddChronicles(r)
	all := slices.DeleteFunc(slices.Clone(ofAllTime), func(n *incidents.Incident) bool {
		return n.To < window.From || n.From > window.To
	})
	worst := sorting.SortedStableFunc(slices.Values(all), incidents.ByHarm)
	hasMain, observed := map[int]bool{}, m.observe(all, window)
	inHeadline := map[*observe.Observation]bool{}
	for _, n := range worst {
		n.Observe(observed, inHeadline)
		inHeadline[n.Logged] = true
		n.Verify(m.Checker)
		n.Main = !hasMain[n.Cluster]
		hasMain[n.Cluster] = true
	}
	if m.LogLines != nil {
		quoted := slices.Concat(worst[:min(len(worst), quotedIncidents)], all[:min(len(all), firstWithStops)])
		m.addObservations(r, observed, quoted)
	}
	teller := m.newTeller(r, in, ofAllTime)
	m.addIncidents(r, worst, teller, o.Stops)
	if o.Chronicles && m.LogLines != nil {
		m.addWholeChronicles(teller)
	}
	sum := &summary.Input{
		Input:        in,
		Window:       window,
		Incidents:    all,
		Observations: observed,
		Incomplete:   m.Incomplete,
		Clusters:     r.Clusters,
		Linearizable: r.Linearizable,
		Repeats:      m.Words.Rounding().Repeats,
	}
	// The advice is chosen last, because a fatal line can put the cluster's final state in doubt.
	for i, entry := range r.Incidents {
		situation := worst[entry.Rank-1].Advice(&m.states[entry.Cluster].End, in.Nodes)
		r.Incidents[i].NextStep = m.nextStep(entry.Cluster, situation)
	}
	m.adviseOnTablets(r, observed)
	headlines := append(m.headlines(summary.Of(sum)), m.ksckAlone()...)
	r.Withheld = m.withheld()
	return withFailures(withJepsenResult(headlines, r.Caveats), r.Withheld)
}

// window returns the requested time range in corrected time.
func (m *Composer) window(o Options) corrected.Span {
	shift := int64(m.Origin) - m.ShownOrigin
	from := corrected.Time(*cmp.Or(o.Since, new(int64(evidence.Dawn))))
	to := corrected.Time(*cmp.Or(o.Until, new(int64(timeline.Forever))))
	return corrected.Span{From: from.Add(shift), To: to.Add(shift)}
}

// addIncidents adds the incidents to the report in order of time. The caller must pass them sorted from worst to
// mildest, so that the mildest are dropped if there are too many.
func (m *Composer) addIncidents(r *report.Report, worst []*incidents.Incident, teller *story.Teller, withStops bool) {
	if more := len(worst) - threshold.MaxFindings; more > 0 {
		limit := claim.New(claim.TooManyIncidents).
			With("limit", claim.Counted(threshold.MaxFindings)).
			With("more", claim.Counted(more))
		r.Limits = append(r.Limits, m.Words.Text(limit))
		worst = worst[:threshold.MaxFindings]
	}
	ranks := map[*incidents.Incident]int{}
	for i, n := range worst {
		ranks[n] = i
	}
	byTime := func(a, b *incidents.Incident) int { return cmp.Compare(a.From, b.From) }
	for place, n := range sorting.SortedStableFunc(slices.Values(worst), byTime) {
		entry := m.incidentReport(n)
		entry.Rank, entry.States = ranks[n]+1, m.ownStates(n, r)
		if n.Main || entry.Rank <= quotedIncidents || place < firstWithStops {
			told := teller.Of(n)
			if entry.Steps = m.steps(told); withStops {
				entry.Story = m.storyReport(told, entry.Rank)
			}
		} else {
			entry.Steps = []report.Step{onlyStep(&entry)}
		}
		r.Incidents = append(r.Incidents, entry)
	}
}

func (m *Composer) incidentReport(n *incidents.Incident) report.Incident {
	entry := report.Incident{
		Cluster:          n.Cluster,
		From:             Stamp(n.From),
		To:               Stamp(max(n.To, cmp.Or(n.ViewsEnd, n.To))),
		Headline:         m.Words.Zoned().Rounding().Sentence(n.Headline),
		Title:            m.Words.Rounding().Sentence(n.Title),
		WorstHarm:        m.Words.Rounding().Sentence(n.WorstHarm),
		Cause:            m.causesReport(n),
		Findings:         append([]int{}, n.Findings...),
		Main:             n.Main,
		FailedOperations: len(n.Failed),
		WrongAnswers:     n.Wrong,
		Unusual:          []report.Unusual{},
		Scene:            m.lessonOn(n),
	}
	if since, ok := n.Missing.Value("since").(claim.Moment); ok {
		entry.Missing = &report.MissingLogs{
			Nodes: m.IDs(n.Missing.Nodes),
			From:  Stamp(since.At),
			Text:  m.Words.Zoned().Sentence(n.Missing),
		}
	}
	entry.Because = m.Words.Rounding().Sentence(n.Because)
	for _, says := range n.AfterCause {
		entry.Because += " " + m.Words.Rounding().Sentence(says)
	}
	if n.Error != "" {
		entry.Error, entry.ErrorRefs = m.Words.Quote(n.Error), m.citeFirst(n.ErrorLines)
	}
	entry.Quotes = n.Error != "" || m.Words.QuotesError(n.Because)
	if n.TwoLeaders.Kind != claim.None {
		entry.TwoLeaders = m.Words.Rounding().Sentence(n.TwoLeaders)
	}
	if n.Because.Kind == claim.WokeAsLeader && m.Node(n.Cause.Nodes[0]).Kind == trace.Master {
		entry.KnownAs = "KUDU-3266"
	}
	if n.Damage.Kind != claim.None {
		entry.Harm = m.Words.Rounding().Sentence(n.Damage)
		entry.Losses, entry.HurtRequests = m.losses(n.Damage), n.HurtRequests
	}
	for _, says := range n.MasterEvents {
		if says.Kind == claim.ConfigForced {
			entry.ForcedAfterUS = trace.Time(says.From().Sub(n.From))
		}
	}
	entry.Guess, entry.OnlyGuess = n.Guesses(), n.IsOnlyGuess()
	for _, f := range n.Faults {
		if f.Unconfirmed || f == n.Cause && entry.Guess {
			entry.Unconfirmed = append(entry.Unconfirmed, m.Words.Rounding().Sentence(f.Claim))
		}
	}
	if n.Logged != nil {
		entry.Logged = entry.Title
	}
	m.addObserved(&entry, n)
	return entry
}

// causesReport describes an incident's main cause. If the incident has several faults, they are all listed in
// Cause.Parts. Faults of the same kind as the main cause are also merged into the result, so that two crashes appear as
// one cause with both nodes.
func (m *Composer) causesReport(n *incidents.Incident) report.Cause {
	all := m.causeReport(n.Cause)
	if len(n.Faults) == 1 && len(n.Cause.Parts) == 0 {
		return all
	}
	all.Nodes, all.Spans, all.Refs = m.IDs(n.Suffered()), nil, nil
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

// joinedSpans sorts the spans of two causes by time, and merges the spans that overlap.
func joinedSpans(a, b []report.Span) (all []report.Span) {
	spans := slices.Concat(a, b)
	sorting.SortStableFunc(spans, func(a, b report.Span) int { return cmp.Compare(a.From, b.From) })
	for _, s := range spans {
		n := len(all) - 1
		overlapsLast := n >= 0 && (s.From <= all[n].To || all[n].Open)
		if overlapsLast {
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

func (m *Composer) causeReport(f *cause.Fault) report.Cause {
	k := report.Cause{
		Kind:       f.Cause,
		Nodes:      m.IDs(f.Had()),
		Evidence:   report.Inferred,
		Refs:       m.citeFirst(f.Lines),
		SyncUS:     trace.Time(f.Sync),
		Reason:     f.Reason,
		Candidates: f.Candidates,
		Injected:   f.Injected,
		Wiped:      f.Wipe != nil,
	}
	stoppedInMaintenance := f.Kind == claim.StoppedAsPrepared && f.Value("quiesced") != claim.Flag(true)
	k.InMaintenance = stoppedInMaintenance || f.Value("inMaintenance") == claim.Flag(true)
	if f.Stated() {
		k.Evidence = report.Stated
	}
	if len(f.Others) > 0 {
		k.Others = m.IDs(f.Others)
	}
	for _, l := range f.Links {
		k.Links = append(k.Links, [2]string{m.IDs(l[:1])[0], m.IDs(l[1:])[0]})
	}
	for _, s := range f.Spans {
		k.Spans = append(k.Spans, spanReport(s))
	}
	return k
}
