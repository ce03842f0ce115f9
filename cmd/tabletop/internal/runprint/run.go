// Package runprint prints the outcome of a scene's run, or of a saved trace, as "tabletop run" shows it.
package runprint

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Run prints the outcome of a run, with its stops, operations and findings.
func Run(w io.Writer, run *scenes.Run) {
	verdict := "as documented"
	if !run.AsDocumented {
		verdict = "not as documented"
	}
	escape.Fprintf(w, "%s  %s\n%s, seed %d: %s, outcome %s, linearizable %s\n", run.Scene.ID, run.Scene.Title,
		run.Variant.ID, run.Seed, verdict, run.Outcome, Verdict(run.Linearizable))
	Caveats(w, run.Caveats)
	for _, why := range run.Deviations() {
		escape.Fprintf(w, "  %s\n", why)
	}
	escape.Fprintf(w, "\nStops\n")
	for i, stop := range run.Stops {
		at, number, link := seconds(run.Trace.TimeOf(stop.Event)), StopNumber(run, i+1), StopAside(run, i+1)
		if stop.Occurred {
			escape.Fprintf(w, "  ✓ %2s %s  %s%s\n", number, at, stop.Caption, link)
		} else {
			escape.Fprintf(w, "  ✗ %2s %s  did not occur: %s Instead: %s%s\n", number, at, stop.Caption, stop.Instead, link)
		}
	}
	writeQuestions(w, run)
	writeExpectations(w, run.Expectations)
	if len(run.Refused) > 0 {
		escape.Fprintf(w, "\nRefused commands\n")
	}
	for _, c := range run.Refused {
		escape.Fprintf(w, "     %s  %s: %s\n", seconds(c.At), c.Command, c.Why)
	}
	if len(run.UnknownCells) > 0 {
		escape.Fprintf(w, "\nUnknown cells\n")
	}
	for _, c := range run.UnknownCells {
		escape.Fprintf(w, "     %s\n", c)
	}
	if len(run.Warnings) > 0 {
		escape.Fprintf(w, "\nWarnings\n")
	}
	for _, warning := range run.Warnings {
		escape.Fprintf(w, "     %s\n", warning.String())
	}
	writeOperations(w, run.Trace)
	writeFindings(w, run.Findings)
	lasted := trace.Duration(run.Trace.End())
	if !run.Trace.Header.Origin.Known { // Only a trace of real logs has a known origin.
		lasted += " of simulated time"
	}
	escape.Fprintf(w, "\n%d events in %s, trace %s\n", len(run.Trace.Events), lasted, run.Hash)
}

// StopNumber returns the number of the stop at a position, or "" if it has none.
func StopNumber(run *scenes.Run, position int) string {
	if run.Number(position) == 0 {
		return ""
	}
	return strconv.Itoa(run.Number(position))
}

// StopAside returns what follows a stop's caption in a list: its name, whether it is skipped, and whether it asks something.
func StopAside(run *scenes.Run, position int) string {
	var words []string
	if run.Number(position) == 0 {
		words = append(words, "skipped")
	}
	if name := run.Stops[position-1].Name; name != "" {
		words = append(words, "named "+name)
	}
	if stop := run.Stops[position-1]; stop.Question != nil || stop.Decision != nil {
		words = append(words, "asks")
	}
	if words == nil {
		return ""
	}
	return " (" + strings.Join(words, ", ") + ")"
}

// writeExpectations lists a scene's expectations. It omits those about stops, which the list of stops already shows.
func writeExpectations(w io.Writer, all []scenes.Expectation) {
	all = slices.DeleteFunc(slices.Clone(all), scenes.Expectation.OfStop)
	if len(all) == 0 {
		return
	}
	escape.Fprintf(w, "\nExpectations\n")
	for _, e := range all {
		mark := "✓"
		if !e.OK {
			mark = "✗"
		}
		escape.Fprintf(w, "  %s    %s  %s\n", mark, seconds(e.At), e.Text)
	}
}

// Trace prints the outcome of a saved trace, with its operations and findings.
func Trace(w io.Writer, t *trace.Trace, report check.Report) {
	escape.Fprintf(w, "trace by %s", t.Header.Producer)
	if t.Header.Scene != "" {
		escape.Fprintf(w, " of scene %s, %s, seed %d", t.Header.Scene, t.Header.Variant, t.Header.Seed)
	}
	escape.Fprintf(w, "\noutcome %s, linearizable %s\n", check.OutcomeOf(t, report.Findings), Verdict(report.Linearizable))
	Caveats(w, report.Caveats)
	writeOperations(w, t)
	writeFindings(w, report.Findings)
	escape.Fprintf(w, "\n%d events in %s, trace %s\n", len(t.Events), trace.Duration(t.End()), trace.Hash(t))
}

func writeOperations(w io.Writer, t *trace.Trace) {
	all := trace.Operations(t)
	threads, all := workloadThreads(all, t.End())
	writeWorkload(w, t, threads)
	if len(all) == 0 {
		return
	}
	escape.Fprintf(w, "\nOperations\n")
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	escape.Fprintf(table, "  client\toperation\tserver\tcalled\ttook\tresult\n")
	for _, o := range all {
		server, took, result := "–", "–", "open"
		if o.Server != 0 {
			server = t.Node(o.Server).Name
		}
		if !o.Open() {
			took, result = trace.Duration(o.Return-o.Call), o.Result
		}
		escape.Fprintf(table, "  %s\t%s\t%s\t%s\t%s\t%s\n",
			t.Node(o.Client).Name, operationName(o), server, seconds(o.Call), took, result)
	}
	_ = table.Flush() // The function Main reports write errors.
}

func writeFindings(w io.Writer, list []check.Finding) {
	if len(list) == 0 {
		return
	}
	escape.Fprintf(w, "\nFindings\n")
	for _, f := range list {
		escape.Fprintf(w, "  %s  %s: %s\n", seconds(f.From), f.Kind, f.Text)
	}
}

func seconds(at trace.Time) string { return fmt.Sprintf("%10.6f s", float64(at)/1e6) }

// TraceJSON is what `run TRACE --json` prints.
type TraceJSON struct {
	Scene        string                   `json:"scene"`
	Variant      string                   `json:"variant"`
	Seed         uint64                   `json:"seed"`
	Outcome      check.Outcome            `json:"outcome"`
	Linearizable *bool                    `json:"linearizable"`
	Caveats      []check.Caveat           `json:"caveats,omitempty"`
	Operations   []scenes.OperationReport `json:"operations"`
	Findings     []scenes.FindingReport   `json:"findings"`
	Events       int                      `json:"events"`
	TraceHash    string                   `json:"trace_hash"`
	SimUs        trace.Time               `json:"sim_us"`
}

// TraceReport returns the JSON form of what Trace prints.
func TraceReport(t *trace.Trace, report check.Report) TraceJSON {
	h := t.Header
	return TraceJSON{Scene: h.Scene, Variant: h.Variant, Seed: h.Seed, Outcome: check.OutcomeOf(t, report.Findings),
		Linearizable: report.Linearizable, Caveats: report.Caveats,
		Operations: scenes.Operations(t), Findings: scenes.Findings(t, report.Findings),
		Events: len(t.Events), TraceHash: trace.Hash(t), SimUs: t.End()}
}
