package replay

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/report"
)

// stored is what a trace of logs keeps of its report, as its events alone cannot tell it. docs/trace-format.md describes it.
type stored struct {
	Version   int               `json:"version"`
	TraceHash string            `json:"trace_hash"` // a part of the trace has another, and is judged anew
	Incidents []report.Incident `json:"incidents"`
	Findings  []storedFinding   `json:"findings"`
	Headlines []report.Headline `json:"headlines"`
	Settings  []setting         `json:"settings"`
	Asked     []storedCall      `json:"gave_up"`  // the operations that failed
	Unlogged  []string          `json:"unlogged"` // the nodes without a full log
	// These are absent from traces of earlier releases.
	Names      []string           `json:"names,omitempty"` // by which its sentences call the servers, in their order
	Leaders    []report.Leader    `json:"leaders,omitempty"`
	Withheld   []report.Withheld  `json:"withheld,omitempty"`
	Stops      [][]report.Stop    `json:"stops,omitempty"` // of each incident
	AtEnd      []report.EndState  `json:"at_end,omitempty"`
	States     []report.States    `json:"states,omitempty"`
	GraveLines []report.GraveLine `json:"grave_lines,omitempty"` // of the ends of processes
	// LetteredHash is the hash that the report gives, if the trace has the names of files in place of letters.
	LetteredHash string `json:"lettered_hash,omitempty"`
}

type storedFinding struct {
	report.Finding
	Span   [2]trace.Time   `json:"span"`
	Events []trace.EventID `json:"events"`
}

type storedCall struct {
	report.GaveUp
	Operation int    `json:"operation"` // its place among those of the trace
	Server    string `json:"server,omitempty"`
}

const storedVersion = 1

// store puts the incidents into the header of the trace. That is one line, so the lines that findings cite are cut if they do not fit.
func (m *Import) store(o Options) {
	const room = 12 << 20
	r := &m.Report
	s := stored{Version: storedVersion, TraceHash: r.TraceHash, Incidents: r.Incidents, Headlines: m.Headlines, Settings: m.settings, Unlogged: m.unlogged}
	s.Leaders, s.Withheld, s.Stops = r.Leaders, r.Withheld, report.StopsOf(r.Incidents)
	if o.ReportNames {
		s.TraceHash = trace.Hash(m.Trace)
	}
	if s.TraceHash != r.TraceHash {
		s.LetteredHash = r.TraceHash
	}
	s.AtEnd, s.States = r.AtEnd, r.States
	s.GraveLines = slices.DeleteFunc(slices.Clone(r.GraveLines), func(l report.GraveLine) bool { return !l.Level.AtEnd() })
	for _, n := range r.Nodes {
		s.Names = append(s.Names, n.Name)
	}
	for i, o := range slices.DeleteFunc(slices.Clone(r.Operations), func(o report.Operation) bool { return o.NoEffect }) {
		if o.GaveUp != nil {
			s.Asked = append(s.Asked, storedCall{*o.GaveUp, i, o.Server})
		}
	}
	for _, most := range []int{10, 1} {
		s.Findings = s.Findings[:0]
		for i, f := range r.Findings {
			events := m.Findings[i].Events
			if f.Refs = f.Refs[:min(len(f.Refs), most)]; !check.Contradicts(f.Kind) {
				events = events[:min(len(events), most)]
			}
			s.Findings = append(s.Findings, storedFinding{f, [2]trace.Time{m.Findings[i].From, m.Findings[i].To}, events})
		}
		if b, err := json.Marshal(s); err == nil && len(b) <= room {
			m.Trace.Header.Report = b
			return
		}
		s.Leaders, s.Stops, s.States = nil, nil, nil // the events and the steps tell nearly the same
	}
	r.Limits = append(r.Limits, "there are too many incidents and findings for a trace to keep: read again, it tells only of pauses and crashes")
}

// restore takes the findings, incidents and summary from the header of a trace, and reports whether that has any.
func (m *Import) restore(o Options) (bool, error) {
	var s stored
	if len(m.Trace.Header.Report) == 0 {
		return false, nil
	}
	if err := json.Unmarshal(m.Trace.Header.Report, &s); s.Version > storedVersion || err == nil && s.TraceHash != m.Report.TraceHash {
		m.Report.Limits = append(m.Report.Limits, "the report in the header is of other events or of a later version, and is left out: less is known of causes")
		return false, nil
	} else if err := cmp.Or(err, s.check(m)); err != nil {
		return false, fmt.Errorf("line 1: the report in the header is damaged: %w", err)
	}
	s.withdrawAdvice()
	r := &m.Report
	r.Incidents, r.Findings, m.Headlines, m.Findings = s.Incidents, []report.Finding{}, s.Headlines, nil
	r.Withheld = append(r.Withheld, s.Withheld...)
	r.GraveLines = s.GraveLines
	r.TraceHash = cmp.Or(s.LetteredHash, r.TraceHash)
	report.SetStops(r.Incidents, s.Stops)
	if len(s.Names) == len(r.Nodes) {
		for i, name := range s.Names {
			r.Nodes[i].Name = name
		}
	}
	if len(s.AtEnd) == r.Clusters {
		r.AtEnd = s.AtEnd
	}
	if s.States != nil {
		r.States = s.States
	}
	if s.Leaders != nil {
		r.Leaders = s.Leaders
	}
	m.shown, m.settings, m.unlogged = make([][]logfile.Ref, len(s.Findings)), s.Settings, s.Unlogged
	for _, f := range s.Findings {
		found := check.Finding{Kind: f.Kind, Cluster: f.Cluster, Group: f.Group, From: f.Span[0], To: f.Span[1], Exact: f.Exact, Text: f.Text, Routine: f.Routine,
			Beside: f.Scene != "" && check.Contradicts(f.Kind), Events: f.Events}
		for _, id := range f.Nodes {
			if n := slices.IndexFunc(m.Trace.Nodes(), func(n trace.Node) bool { return n.ID == id && n.Cluster == f.Cluster }); n >= 0 {
				found.Nodes = append(found.Nodes, trace.NodeID(n+1))
			}
		}
		r.Findings, m.Findings = append(r.Findings, f.Finding), append(m.Findings, found)
	}
	for _, call := range s.Asked {
		r.Operations[call.Operation].GaveUp, r.Operations[call.Operation].Server = &call.GaveUp, call.Server
	}
	if o.Since != nil || o.Until != nil { // the summary is of all the time
		shown := report.Report{Incidents: slices.Clone(r.Incidents)}
		shown.Within(o.Since, o.Until, m.Origin+int64(m.Trace.End()))
		m.Headlines, r.GraveLines = nil, nil
		for _, n := range shown.Incidents[:min(len(shown.Incidents), summary.MaxLines)] {
			m.Headlines = append(m.Headlines, report.Headline{Cluster: n.Cluster, At: n.From, Text: n.Headline, Refs: n.Cause.Refs, Alarm: n.WrongAnswers > 0})
		}
	}
	if m.present(o); len(m.Trace.Header.Report) == 0 { // it was cut to the bounds
		m.store(o)
	}
	return true, nil
}

// check says what in a stored report does not fit its trace.
func (s *stored) check(m *Import) error {
	outside := func(i, n int) bool { return i < 0 || i >= n }
	isTime := func(at string) bool { _, err := time.Parse(time.RFC3339Nano, at); return err == nil }
	clusters := m.Report.Clusters
	for i, n := range s.Incidents {
		if outside(n.Cluster, clusters) || !isTime(n.From) || !isTime(n.To) || len(n.Cause.Spans) == 0 || len(n.Steps) == 0 ||
			slices.ContainsFunc(n.Findings, func(i int) bool { return outside(i, len(s.Findings)) }) {
			return fmt.Errorf("incident %d", i+1)
		}
	}
	for i, stops := range s.Stops {
		if slices.ContainsFunc(stops, func(stop report.Stop) bool { return !isTime(stop.At) || stop.Caption == "" }) {
			return fmt.Errorf("the stops of incident %d", i+1)
		}
	}
	for i, f := range s.Findings {
		if outside(f.Cluster, clusters) || slices.ContainsFunc(f.Events, func(e trace.EventID) bool { return outside(int(e), len(m.Trace.Events)) }) {
			return fmt.Errorf("finding %d", i+1)
		}
	}
	for i, l := range s.Leaders {
		to, heard := *cmp.Or(l.To, &l.From), *cmp.Or(l.HeardUntil, &l.From)
		if outside(l.Cluster, clusters) || !isTime(l.From) || !isTime(to) || !isTime(heard) {
			return fmt.Errorf("leader %d", i+1)
		}
	}
	for _, states := range s.States {
		if outside(states.Cluster, clusters) || !isTime(states.From) || !isTime(states.To) {
			return fmt.Errorf("the states of cluster %d", states.Cluster)
		}
	}
	if s.Incidents == nil || slices.ContainsFunc(s.Asked, func(c storedCall) bool { return outside(c.Operation, len(m.Report.Operations)) }) ||
		slices.ContainsFunc(s.Settings, func(c setting) bool { return outside(int(c.Node)-1, len(m.Trace.Nodes())) }) {
		return errors.New("its incidents, operations or settings")
	}
	return nil
}

// Unlogged returns the ids of the servers that have no log, or one of warnings only.
func (m *Import) Unlogged() []string { return m.unlogged }
