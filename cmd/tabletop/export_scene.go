package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/rehearsal"
	"tabletop/internal/rehearsal/cure"
	"tabletop/internal/rehearsal/format"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/sample"
	"tabletop/internal/rehearsal/ticket"
)

// writeScene writes an incident as a scene file. The real names of the nodes are printed only to the terminal, so that
// the file can be shared.
func writeScene(w io.Writer, x *exported) error {
	in, a, err := x.assess()
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	r, err := a.Rehearsal()
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	if _, err := io.WriteString(w, r.Text); err != nil {
		return err
	}
	if in.Number > 0 {
		all := x.logs.Report.Incidents
		say(x.progress, "Incident %d of %d: %s\n", in.Number, len(all), all[in.Number-1].Headline)
	}
	say(x.progress, "%s\nFit: %s\n\n", in.WhoIsWho(), a.Fit.String())
	printTable(x.progress, a.Fit.Table())
	if why := a.NoCures(); why != "" {
		say(x.progress, "\nCures: %s\n", why)
		return nil
	}
	say(x.progress, "\nWhat would have helped (simulated; each figure is that of a typical run):\n\n")
	printTable(x.progress, a.Table())
	for _, remark := range a.Remarks() {
		say(x.progress, "\n%s\n", remark)
	}
	// Suggest "hunt --sweep" unless the scene is about the health of Kudu's tablets, which a sweep does not measure.
	if in.Placement == nil || len(in.Servers) == 0 {
		say(x.progress, "\nTo try more: tabletop hunt FILE --sweep variant=%s\n", strings.Join(r.Variants, ","))
	}
	return nil
}

func printTable(w io.Writer, t format.Table) {
	var text strings.Builder
	columns := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	for _, row := range append([][]string{t.Head}, t.Rows...) {
		for _, cell := range row {
			say(columns, "%s\t", cell)
		}
		say(columns, "\n")
	}
	_ = columns.Flush() // Writing to memory cannot fail.
	for line := range strings.Lines(text.String()) {
		say(w, "  %s\n", strings.TrimRight(line, " \n"))
	}
}

// writeTicket writes an incident as Markdown. If the incident cannot be simulated, the ticket has only its evidence.
func writeTicket(w io.Writer, x *exported) error {
	if x.logs == nil {
		return usagef("export: a ticket is made of logs: %s is a run", x.story.Title)
	}
	number, err := recorded.Chosen(x.logs, x.cluster, x.options())
	if errors.Is(err, recorded.ErrNothing) && len(x.logs.Report.Incidents) == 0 {
		_, err = io.WriteString(w, ticket.WithoutIncident(&x.logs.Report))
		return err
	}
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	_, a, err := x.assess()
	_, err = io.WriteString(w, rehearsal.Ticket(&x.logs.Report, number-1, a, err))
	return err
}

// assess finds the incident to export, and simulates it many times: as it happened, and with each change that might
// have prevented it.
func (x *exported) assess() (*recorded.Incident, *rehearsal.Assessment, error) {
	in, err := x.find()
	if err != nil {
		return nil, nil, err
	}
	progress := newStatus(x.progress)
	defer progress.clear()
	runs := sample.Affordable(in)
	isShort := !in.KeyValue && len(in.Servers) == 0 && in.Recording.History
	// An incident with a clients' history that involves only Kudu's masters is quick to simulate, and its wrong answers
	// may be rare. So it gets more runs.
	if isShort {
		runs = min(cure.MostRuns, 5*runs)
	}
	a, err := rehearsal.Assess(in, cmp.Or(x.runs, runs), progress.counting("run"))
	return in, a, err
}

func (x *exported) find() (*recorded.Incident, error) {
	if x.logs == nil {
		return recorded.Find(x.trace, check.Findings(x.trace), recorded.Options{})
	}
	return recorded.OfLogs(x.logs, x.cluster, x.options())
}

func (x *exported) options() recorded.Options {
	since := func(wall *int64) *trace.Time {
		if wall == nil {
			return nil
		}
		return new(trace.Time(*wall - x.logs.Origin))
	}
	return recorded.Options{Since: since(x.since), Until: since(x.until), Incident: x.incident}
}
