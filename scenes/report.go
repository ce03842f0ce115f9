package scenes

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes/chapter"
)

// Report is a run as `tabletop run --json` prints it.
type Report struct {
	Scene        string            `json:"scene"`
	Variant      string            `json:"variant"`
	Seed         uint64            `json:"seed"`
	Settings     map[string]string `json:"settings"`
	Verdict      string            `json:"verdict"`
	Outcome      check.Outcome     `json:"outcome"`
	Linearizable *bool             `json:"linearizable"`
	Caveats      []check.Caveat    `json:"caveats,omitempty"`
	Operations   []OperationReport `json:"operations"`
	Expectations []ExpectReport    `json:"expectations"`
	Refused      []RefusalReport   `json:"refused"`
	UnknownCells []UnknownCell     `json:"unknown_cells,omitempty"`
	Warnings     []Warning         `json:"warnings,omitempty"`
	Findings     []FindingReport   `json:"findings"`
	Stops        []StopReport      `json:"stops"`
	Questions    []QuestionReport  `json:"questions"`
	Events       int               `json:"events"`
	TraceHash    string            `json:"trace_hash"`
	SimUS        trace.Time        `json:"sim_us"`
}

// OperationReport is an operation of a client. ReturnUS is nil while it is open.
type OperationReport struct {
	Client   string      `json:"client"`
	Op       string      `json:"op"`
	Target   string      `json:"target"`
	Server   string      `json:"server"`
	CallUS   trace.Time  `json:"call_us"`
	ReturnUS *trace.Time `json:"return_us"`
	Result   string      `json:"result"`
	// Of an open operation of a client history: how it ended for its client, "timed out" or "failed", and after how long.
	GaveUp   string     `json:"gave_up,omitempty"`
	WaitedUS trace.Time `json:"waited_us,omitempty"`
	// Tablet is the number of the tablet that a write of a workload is for.
	Tablet int `json:"tablet,omitempty"`
}

// ExpectReport is an expectation, judged.
type ExpectReport struct {
	Text string     `json:"text"`
	OK   bool       `json:"ok"`
	AtUS trace.Time `json:"at_us"`
}

// RefusalReport is a command of the script that was refused in this run.
type RefusalReport struct {
	AtUS    trace.Time `json:"at_us"`
	Command string     `json:"command"`
	Why     string     `json:"why"`
}

// StopReport is a stop of the run.
type StopReport struct {
	Number   int        `json:"number"` // 0 for a skipped stop
	Name     string     `json:"name,omitempty"`
	Caption  string     `json:"caption"`
	Occurred bool       `json:"occurred"`
	AtUS     trace.Time `json:"at_us"`
}

// QuestionReport is a question of the scene's with the answer that the run has decided.
type QuestionReport struct {
	Stop      int            `json:"stop"` // the number of the stop at which it is asked, 0 for a skipped stop
	Text      string         `json:"text"`
	Options   []OptionReport `json:"options"`
	Answer    *int           `json:"answer"` // the right option, counted from 0; nil: this run decides nothing
	Because   string         `json:"because"`
	AskedUS   trace.Time     `json:"asked_us"`
	DecidedUS trace.Time     `json:"decided_us"`
	Event     trace.EventID  `json:"event"` // that decided it
	// ID and OptionIDs are how result links name the question and its options.
	ID        string   `json:"id"`
	OptionIDs []string `json:"option_ids"`
}

// OptionReport is one of the answers offered.
type OptionReport struct {
	Text  string `json:"text"`
	Right bool   `json:"right"`
}

// FindingReport is a finding. In runs from and to count microseconds from the start, as from_us and to_us do, and refs
// are empty.
type FindingReport struct {
	Kind    string     `json:"kind"`
	Cluster int        `json:"cluster"`
	Group   string     `json:"group"`
	From    trace.Time `json:"from"`
	To      trace.Time `json:"to"`
	FromUS  trace.Time `json:"from_us"`
	ToUS    trace.Time `json:"to_us"`
	Exact   bool       `json:"exact"`
	Nodes   []string   `json:"nodes"`
	Text    string     `json:"text"`
	Events  []int      `json:"events"`
	Refs    []any      `json:"refs"`
}

// Description is a scene as `tabletop scenes --json` lists it.
type Description struct {
	ID             string                    `json:"id"`
	Title          string                    `json:"title"`
	System         string                    `json:"system"`
	Kind           string                    `json:"kind"`
	Source         string                    `json:"source"`
	Chapter        string                    `json:"chapter"` // of the catalogue
	Seed           uint64                    `json:"seed"`
	Variants       []VariantReport           `json:"variants"`
	DefaultVariant string                    `json:"default_variant"`
	Settings       map[string]engine.Setting `json:"settings"`
	Steps          int                       `json:"steps"`
	Core           bool                      `json:"core"` // it is on the core path
	Listed         bool                      `json:"listed"`
	Minutes        int                       `json:"minutes"` // an estimate
}

// VariantReport is a variant of a scene.
type VariantReport struct {
	ID           string        `json:"id"`
	Title        string        `json:"title,omitempty"`
	Text         string        `json:"text"`
	Outcome      check.Outcome `json:"outcome"`
	Linearizable bool          `json:"linearizable"`
}

// Describe returns what a scene offers.
func (s *Scene) Describe() Description {
	d := Description{ID: s.ID, Title: s.Title, System: s.System, Kind: s.Kind, Source: s.Source, Seed: s.Seed,
		Chapter: s.Chapter, DefaultVariant: s.DefaultVariant, Settings: map[string]engine.Setting{}, Steps: s.Steps(),
		Core: slices.Contains(chapter.CorePath(), s.ID), Listed: !s.Unlisted, Minutes: s.Minutes()}
	for _, v := range s.Variants {
		d.Variants = append(d.Variants, VariantReport{v.ID, v.Title, v.Text, v.Outcome, v.Linearizable})
	}
	for _, k := range s.Settings {
		k.Values = append([]string{}, k.Values...)
		d.Settings[k.Key] = k
	}
	return d
}

// Report returns the run's results.
func (r *Run) Report() Report {
	verdict := "deviates"
	if r.AsDocumented {
		verdict = "as-documented"
	}
	report := Report{Scene: r.Scene.ID, Variant: r.Variant.ID, Seed: r.Seed, Settings: map[string]string{},
		Verdict: verdict, Outcome: r.Outcome, Linearizable: r.Linearizable, Caveats: r.Caveats, Operations: Operations(r.Trace),
		Expectations: []ExpectReport{}, Refused: []RefusalReport{}, Findings: Findings(r.Trace, r.Findings),
		Stops: r.stopReports(), Questions: r.questions(), Events: len(r.Trace.Events), TraceHash: r.Hash, SimUS: r.Trace.End()}
	for _, s := range r.Settings {
		report.Settings[s.Key] = s.Value
	}
	for _, e := range r.Expectations {
		report.Expectations = append(report.Expectations, ExpectReport{e.Text, e.OK, e.At})
		report.SimUS = max(report.SimUS, e.At) // nothing may happen in the time before it
	}
	report.UnknownCells, report.Warnings = r.UnknownCells, r.Warnings
	for _, c := range r.Refused {
		report.Refused = append(report.Refused, RefusalReport{c.At, c.Command, c.Why})
	}
	return report
}

func (r *Run) stopReports() []StopReport {
	reports := make([]StopReport, len(r.Stops))
	for i, s := range r.Stops {
		reports[i] = StopReport{Name: s.Name, Caption: s.Caption, Occurred: s.Occurred, AtUS: r.Trace.TimeOf(s.Event)}
	}
	for i, position := range r.Path() {
		reports[position-1].Number = i + 1
	}
	return reports
}

func (r *Run) questions() []QuestionReport {
	reports := []QuestionReport{}
	ids := r.QuestionIDs()
	for i, s := range r.Stops {
		q := s.Question
		if q == nil {
			continue
		}
		report := QuestionReport{Stop: r.Number(i + 1), Text: q.Text, Options: []OptionReport{}, Because: q.Because,
			AskedUS: r.Trace.TimeOf(q.asked), DecidedUS: r.Trace.TimeOf(q.Decided), Event: q.Decided, ID: ids[i]}
		if q.Answer >= 0 {
			report.Answer = &q.Answer
		}
		for n, o := range q.Options {
			report.Options = append(report.Options, OptionReport{o, n == q.Answer})
			report.OptionIDs = append(report.OptionIDs, q.OptionID(n))
		}
		reports = append(reports, report)
	}
	return reports
}

// Operations returns the operations of a trace for a report.
func Operations(t *trace.Trace) []OperationReport {
	reports := []OperationReport{}
	for _, o := range trace.Operations(t) {
		report := OperationReport{Client: t.Node(o.Client).Name, Op: o.Verb, Target: o.Target, Server: name(t, o.Server),
			CallUS: o.Call, Result: o.Result, Tablet: o.Tablet}
		if !o.Open() {
			report.ReturnUS = &o.Return
		}
		reports = append(reports, report)
	}
	return reports
}

// Findings returns findings for a report.
func Findings(t *trace.Trace, findings []check.Finding) []FindingReport {
	reports := []FindingReport{}
	for _, f := range findings {
		report := FindingReport{Kind: f.Kind, Cluster: f.Cluster, Group: f.Group, From: f.From, To: f.To, FromUS: f.From, ToUS: f.To,
			Exact: f.Exact, Nodes: []string{}, Text: f.Text, Events: []int{}, Refs: []any{}}
		for _, n := range f.Nodes {
			report.Nodes = append(report.Nodes, name(t, n))
		}
		for _, e := range f.Events {
			report.Events = append(report.Events, int(e))
		}
		reports = append(reports, report)
	}
	return reports
}

func name(t *trace.Trace, n trace.NodeID) string {
	if n == 0 {
		return ""
	}
	return t.Node(n).ID
}
