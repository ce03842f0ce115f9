package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/replay/report"
)

// Table is rows of text under their headings. The terminal, the page and a ticket show the same ones.
type Table struct {
	Head []string   `json:"head"`
	Rows [][]string `json:"rows"`
}

// Table returns the observations.
func (f Fit) Table() Table {
	t := Table{Head: []string{"observation", "recorded", "simulated", "runs that agree", "verdict"}}
	for _, o := range f.Observations() {
		t.Rows = append(t.Rows, []string{o.What, o.Recorded, o.Simulated, fmt.Sprintf("%d of %d", o.Holds, o.Runs), string(o.Verdict)})
	}
	return t
}

// Figures returns the simulated figures of the cures, a row for each. A column that is 0 throughout is left out.
func (a *Assessment) Figures() Table {
	t := Table{Rows: make([][]string, len(a.Cures))}
	column := func(head string, value func(Cure) int, words func(Cure) string) {
		if !slices.ContainsFunc(a.Cures, func(c Cure) bool { return value(c) > 0 }) {
			return
		}
		t.Head = append(t.Head, head)
		for i, c := range a.Cures {
			t.Rows[i] = append(t.Rows[i], words(c))
		}
	}
	column("wrong answers", func(c Cure) int { return c.WrongAnswers }, func(c Cure) string { return percent(c.WrongAnswers, c.Runs) + " of runs" })
	switch {
	case !slices.ContainsFunc(a.Cures, func(c Cure) bool { return c.Variant != asRecorded && !slices.Contains(ofOperators, c.Variant) }):
		// After a crash an election is no harm.
	case slices.ContainsFunc(a.Cures, func(c Cure) bool { return c.Elections > 1 }):
		column("elections held or due", func(c Cure) int { return c.Elections }, func(c Cure) string { return strconv.Itoa(c.Elections) })
	default:
		column("leader lost", func(c Cure) int { return c.LeaderLost }, func(c Cure) string { return percent(c.LeaderLost, c.Runs) + " of runs" })
	}
	column("tablets unavailable", func(c Cure) int { return c.Tablets.Most }, unavailableTablets)
	column("unavailable for", func(c Cure) int { return int(c.Tablets.Unavailable.Length) }, func(c Cure) string { return c.Tablets.Unavailable.String() })
	if len(a.Cures) > 0 && a.Cures[0].Tablets.Outages == 0 {
		column("under-replicated for", func(c Cure) int { return int(c.Tablets.Short.Length) }, func(c Cure) string { return c.Tablets.Short.String() })
	}
	column("no working leader for", func(c Cure) int { return int(c.Leaderless / 100_000) },
		func(c Cure) string { return Stretch{Length: c.Leaderless, Open: c.EndsLeaderless}.String() })
	column("failed requests", func(c Cure) int { return c.Failed }, func(c Cure) string { return strconv.Itoa(c.Failed) })
	column("failed or over "+seconds(slowRequest), func(c Cure) int { return c.Slow }, func(c Cure) string { return strconv.Itoa(c.Slow) })
	return t
}

func unavailableTablets(c Cure) string {
	f := c.Tablets
	count := strconv.Itoa(f.Most)
	switch {
	case f.Fewest == f.Most:
		return count
	case f.Fewest == 0:
		return fmt.Sprintf("up to %d, in %d of %d runs", f.Most, f.Outages, c.Runs)
	}
	return fmt.Sprintf("%d to %d", f.Fewest, f.Most)
}

// Table returns the cures with their figures, effects, costs and flags.
func (a *Assessment) Table() Table {
	t := a.Figures()
	t.Head = slices.Concat([]string{"change", "effect"}, t.Head, []string{"runs", "cost", "flag"})
	for i, c := range a.Cures {
		t.Rows[i] = slices.Concat([]string{c.Change, string(c.Effect)}, t.Rows[i], []string{strconv.Itoa(c.Runs), c.Cost, cmp.Or(c.Flag, c.Link)})
	}
	return t
}

// Remarks returns what must stand below the table of cures.
func (a *Assessment) Remarks() []string {
	verdict := "None of these changes would have helped."
	if slices.ContainsFunc(a.Cures, func(c Cure) bool { return c.Effect != "" && c.Effect != NoChange && c.Effect != Worse }) {
		verdict = ""
	}
	return slices.DeleteFunc([]string{verdict, a.Scope, a.Basis, a.Caveat}, func(text string) bool { return text == "" })
}

// NoCures says why the table has no cure, and is empty if it has one.
func (a *Assessment) NoCures() string {
	switch {
	case !a.Fit.Good() && a.Fit.count(Differs) > 0:
		return "The fit is poor, so no cure is judged: the simulation lacks something that mattered, or the cause is another."
	case !a.Fit.Good():
		return "No cure is judged: nothing that the simulation can compare was changed by the fault."
	case len(a.Cures) < 2:
		return strings.TrimSpace(a.WhyNoCure + " " + a.Scope)
	}
	return ""
}

// Ticket writes an incident of a report as Markdown, by its index. It has the table if there is an assessment, else whyNone, which may be nil.
func Ticket(r *report.Report, index int, a *Assessment, whyNone error) string {
	n, out := r.Incidents[index], &strings.Builder{}
	writeAccount(out, r.Account(index), r.Citer())
	if a == nil {
		if whyNone != nil {
			fmt.Fprintf(out, "\n%s\n", markdown(WhyNot(whyNone)))
		}
		return out.String()
	}
	out.WriteString("\n### What would have helped (simulated)\n\n")
	if why := a.NoCures(); why != "" {
		out.WriteString(why + "\n")
	} else {
		out.WriteString("All figures in this table are simulated, not measured. Counts and times are medians of the runs.\n\n")
		a.Table().markdown(out)
		for _, remark := range a.Remarks() {
			out.WriteString("\n" + remark + "\n")
		}
	}
	fmt.Fprintf(out, "\n%s\n\n", a.Fit.Summary())
	if part := a.partCompared(n); part != "" {
		out.WriteString(part + "\n\n")
	}
	if a.comparesOthers(r, index) {
		out.WriteString("The time that is compared has other incidents too, and the recorded figures include them.\n\n")
	}
	a.Fit.Table().markdown(out)
	return out.String()
}

// TicketWithoutIncident writes the summary and the gravest lines of logs in which no incident was found.
func TicketWithoutIncident(r *report.Report) string {
	const most = 10
	out, cite := &strings.Builder{}, r.Citer()
	out.WriteString("## What Tabletop read in the logs\n\n")
	for _, line := range r.Summary {
		fmt.Fprintf(out, "- %s\n", markdown(line))
	}
	for _, l := range r.GraveLines[:min(len(r.GraveLines), most)] {
		fmt.Fprintf(out, "- **%s**", markdown(string(l.Level)))
		writeQuote(out, cite, l.Quote)
	}
	return out.String()
}

// writeQuote ends an item of a list with a line of a log.
func writeQuote(out *strings.Builder, cite report.Citer, q report.Quote) {
	fmt.Fprintf(out, " (%s)\n  > %s\n", markdown(cite.Lines([]report.Ref{q.Ref})), markdown(strings.TrimSpace(q.Stamp+" "+q.Text)))
}

// comparesOthers reports whether the recorded figures are also of other incidents than one.
func (a *Assessment) comparesOthers(r *report.Report, index int) bool {
	for i, n := range r.Incidents {
		isOther := i != index && n.Cluster == r.Incidents[index].Cluster
		if isOther && a.in != nil && len(a.in.Recording.Losses) == 0 && since(0, n.From) < a.in.compared.to && since(0, n.To) > a.in.compared.from {
			return true
		}
	}
	return false
}

// partCompared says of which time the recorded figures are, if that is not all of an incident.
func (a *Assessment) partCompared(n report.Incident) string {
	if a.in == nil || a.in.compared == (span{}) || len(a.in.Recording.Losses) > 0 {
		return ""
	}
	compared := a.in.compared
	if compared.from <= since(0, n.From)+calm && compared.to >= since(0, n.To)-calm {
		return ""
	}
	return fmt.Sprintf("Only part of the incident is compared: the recorded figures are those from %s to %s.",
		timeOfDay(report.Stamp(int64(compared.from))), timeOfDay(report.Stamp(int64(compared.to))))
}
