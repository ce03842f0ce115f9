// Package store saves a report in the header of its trace, and loads it again. The events alone do not show the causes
// of incidents, so without the header a trace would give a poorer report than its logs did.
package store

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/infer/settings"
	"tabletop/replay/report"
)

// stored is the JSON form of a report in a trace's header. A report of a higher version is ignored, and version1.go
// converts one of version 1. Settings, GaveUp and Unlogged are what a rehearsal needs.
type stored struct {
	Version int `json:"version"`
	// TraceHash identifies the events that the report is about. If they were cut or edited, the report is ignored.
	TraceHash string            `json:"trace_hash"`
	Incidents []report.Incident `json:"incidents"`
	Findings  []storedFinding   `json:"findings"`
	Headlines []report.Headline `json:"headlines"`
	Settings  []settings.Line   `json:"settings"`
	GaveUp    []storedCall      `json:"gave_up"`
	Unlogged  []string          `json:"unlogged"`

	// Traces of earlier releases lack the following fields.
	Names        []string             `json:"names,omitempty"` // The stored sentences call the servers by these names.
	Leaders      []report.Leader      `json:"leaders,omitempty"`
	Withheld     []report.Withheld    `json:"withheld,omitempty"`
	AtEnd        []report.EndState    `json:"at_end,omitempty"`
	Chronicles   json.RawMessage      `json:"chronicles,omitempty"`
	Stories      []report.Story       `json:"stories,omitempty"`     // There is one for each incident.
	GraveLines   []report.GraveLine   `json:"grave_lines,omitempty"` // Only the last errors of processes are stored.
	Observations []report.Observation `json:"observations,omitempty"`
	// LetteredHash is the hash that reports show. It is computed with the nodes named by letters instead of by their
	// display names. It is stored only if it differs from TraceHash.
	LetteredHash string `json:"lettered_hash,omitempty"`

	chronicles []*chronicle.Chronicle // These are the decoded Chronicles.
}

type storedFinding struct {
	report.Finding
	Span   [2]trace.Time   `json:"span"`
	Events []trace.EventID `json:"events"`
}

// storedCall is an operation on which its client gave up.
type storedCall struct {
	report.GaveUp
	Operation int    `json:"operation"` // Operation is an index into the operations of the trace.
	Server    string `json:"server,omitempty"`
}

const storedVersion = 2

// Extras are the results of an import that are stored but are not part of report.Report.
type Extras struct {
	Findings  []check.Finding // The findings are in the same order as in the report.
	Headlines []report.Headline
	Settings  []settings.Line
	Unlogged  []string // Unlogged has the IDs of the servers without a full log.
}

// Save puts a report into the header of the trace with the given hash. The header is a single line of limited length,
// so Save drops details if the report is too large. If that is not enough, it stores nothing and says so in r.Limits.
func Save(t *trace.Trace, hash string, r *report.Report, extras Extras) {
	const maxBytes = 12 << 20
	s := stored{
		Version:    storedVersion,
		TraceHash:  hash,
		Incidents:  r.Incidents,
		Headlines:  extras.Headlines,
		Settings:   extras.Settings,
		Unlogged:   extras.Unlogged,
		Leaders:    r.Leaders,
		Withheld:   r.Withheld,
		Stories:    report.StoriesOf(r.Incidents),
		AtEnd:      r.AtEnd,
		Chronicles: chronicle.Encode(r.Chronicles...),

		Observations: r.Observations,
	}
	if hash != r.TraceHash {
		s.LetteredHash = r.TraceHash
	}
	s.GraveLines = slices.DeleteFunc(slices.Clone(r.GraveLines), func(l report.GraveLine) bool { return !l.Level.AtEnd() })
	for _, n := range r.Nodes {
		s.Names = append(s.Names, n.Name)
	}
	inTrace := slices.DeleteFunc(slices.Clone(r.Operations), func(o report.Operation) bool { return o.NoEffect })
	for i, o := range inTrace {
		if o.GaveUp != nil {
			s.GaveUp = append(s.GaveUp, storedCall{GaveUp: *o.GaveUp, Operation: i, Server: o.Server})
		}
	}
	for _, maxRefs := range []int{10, 1} {
		s.Findings = s.Findings[:0]
		for i, f := range r.Findings {
			found := extras.Findings[i]
			events := found.Events
			f.Refs = f.Refs[:min(len(f.Refs), maxRefs)]
			if !check.Contradicts(f.Kind) {
				events = events[:min(len(events), maxRefs)]
			}
			s.Findings = append(s.Findings, storedFinding{Finding: f, Span: [2]trace.Time{found.From, found.To}, Events: events})
		}
		encoded, err := json.Marshal(s)
		if err == nil && len(encoded) <= maxBytes {
			t.Header.Report = encoded
			return
		}
		// The report is too large, so try again without these lists. Little is lost, because the trace's events and the
		// incidents' steps hold nearly the same information.
		s.Leaders, s.Stories, s.Chronicles = nil, nil, nil
	}
	r.Limits = append(r.Limits,
		"there are too many incidents and findings for a trace to keep: read again, it tells only of pauses and crashes")
}

// Load merges the report stored in a trace's header into the given report, which must have been made from the same
// trace's events. It returns an error if the stored report is damaged. It returns nil and no error if the stored report
// is absent, describes other events, or has a newer format.
func Load(t *trace.Trace, r *report.Report) (*Extras, error) {
	if len(t.Header.Report) == 0 {
		return nil, nil
	}
	s, err := decode(t.Header.Report)
	ofOtherEvents := err == nil && s.TraceHash != r.TraceHash
	if s.Version > storedVersion || ofOtherEvents {
		r.Limits = append(r.Limits,
			"the report in the header is of other events or of a later version, and is left out: less is known of causes")
		return nil, nil
	}
	if err := cmp.Or(err, s.validate(t, r)); err != nil {
		return nil, fmt.Errorf("line 1: the report in the header is damaged: %w", err)
	}
	s.withdrawAdvice()
	r.Incidents, r.Findings = s.Incidents, []report.Finding{}
	r.Withheld = append(r.Withheld, s.Withheld...)
	r.GraveLines, r.Observations = s.GraveLines, append(r.Observations, s.Observations...)
	r.TraceHash = cmp.Or(s.LetteredHash, r.TraceHash)
	report.SetStories(r.Incidents, s.Stories)
	if len(s.Names) == len(r.Nodes) {
		for i, name := range s.Names {
			r.Nodes[i].Name = name
		}
	}
	if len(s.AtEnd) == r.Clusters {
		r.AtEnd = s.AtEnd
	}
	if s.chronicles != nil {
		r.SetChronicles(s.chronicles)
	}
	if s.Leaders != nil {
		r.Leaders = s.Leaders
	}
	for _, call := range s.GaveUp {
		r.Operations[call.Operation].GaveUp, r.Operations[call.Operation].Server = &call.GaveUp, call.Server
	}
	extras := &Extras{Headlines: s.Headlines, Settings: s.Settings, Unlogged: s.Unlogged}
	for _, f := range s.Findings {
		r.Findings = append(r.Findings, f.Finding)
		extras.Findings = append(extras.Findings, f.inTrace(t))
	}
	return extras, nil
}

// decode reads a stored report of any version up to the present one.
func decode(text json.RawMessage) (*stored, error) {
	s := &stored{}
	if err := json.Unmarshal(text, s); err != nil {
		return s, err
	}
	if s.Version < storedVersion {
		return s, s.upgrade(text)
	}
	s.chronicles = chronicle.Decode(s.Chronicles)
	return s, nil
}

// inTrace converts a stored finding to the form that refers to the nodes and events of the trace.
func (f storedFinding) inTrace(t *trace.Trace) check.Finding {
	found := check.Finding{
		Kind:    f.Kind,
		Cluster: f.Cluster,
		Group:   f.Group,
		From:    f.Span[0],
		To:      f.Span[1],
		Exact:   f.Exact,
		Text:    f.Text,
		Routine: f.Routine,
		Beside:  f.Scene != "" && check.Contradicts(f.Kind),
		Events:  f.Events,
	}
	for _, id := range f.Nodes {
		n := slices.IndexFunc(t.Nodes(), func(n trace.Node) bool { return n.ID == id && n.Cluster == f.Cluster })
		if n >= 0 {
			found.Nodes = append(found.Nodes, trace.NodeID(n+1))
		}
	}
	return found
}

// validate checks the indexes and times of a stored report, since users can edit the file.
// The error names the first part that is invalid.
func (s *stored) validate(t *trace.Trace, r *report.Report) error {
	badFinding := func(i int) bool { return outOfRange(i, len(s.Findings)) }
	for i, n := range s.Incidents {
		badIndex := outOfRange(n.Cluster, r.Clusters) || slices.ContainsFunc(n.Findings, badFinding)
		incomplete := len(n.Cause.Spans) == 0 || len(n.Steps) == 0
		if badIndex || incomplete || !validTimes(n.From, n.To) {
			return fmt.Errorf("incident %d", i+1)
		}
	}
	for i, story := range s.Stories {
		if slices.ContainsFunc(story.Stops, isInvalidStop) {
			return fmt.Errorf("the stops of incident %d", i+1)
		}
	}
	badEvent := func(e trace.EventID) bool { return outOfRange(int(e), len(t.Events)) }
	for i, f := range s.Findings {
		if outOfRange(f.Cluster, r.Clusters) || slices.ContainsFunc(f.Events, badEvent) {
			return fmt.Errorf("finding %d", i+1)
		}
	}
	for i, l := range s.Leaders {
		to, heard := *cmp.Or(l.To, &l.From), *cmp.Or(l.HeardUntil, &l.From)
		if outOfRange(l.Cluster, r.Clusters) || !validTimes(l.From, to, heard) {
			return fmt.Errorf("leader %d", i+1)
		}
	}
	for _, c := range s.chronicles {
		if outOfRange(c.Cluster, r.Clusters) {
			return fmt.Errorf("the states of cluster %d", c.Cluster)
		}
	}
	badOperation := func(c storedCall) bool { return outOfRange(c.Operation, len(r.Operations)) }
	badNode := func(l settings.Line) bool { return outOfRange(int(l.Node)-1, len(t.Nodes())) }
	if s.Incidents == nil || slices.ContainsFunc(s.GaveUp, badOperation) || slices.ContainsFunc(s.Settings, badNode) {
		return errors.New("its incidents, operations or settings")
	}
	return nil
}

func outOfRange(index, length int) bool { return index < 0 || index >= length }

func validTimes(stamps ...string) bool {
	for _, stamp := range stamps {
		if _, err := time.Parse(time.RFC3339Nano, stamp); err != nil {
			return false
		}
	}
	return true
}

func isInvalidStop(stop report.Stop) bool { return !validTimes(stop.At) || stop.Caption == "" }
