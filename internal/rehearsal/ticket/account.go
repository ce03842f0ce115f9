package ticket

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// writeAccount begins a ticket with what the logs say.
func writeAccount(out *strings.Builder, a report.Account, cite report.Citer) {
	// The brief leads with an overview too, such as that of a rolling restart.
	if i := slices.IndexFunc(a.Parts, func(p report.Part) bool { return p.Kind == report.PartOverview }); i >= 0 {
		first, _, _ := strings.Cut(a.Parts[i].Text, ". ")
		fmt.Fprintf(out, "## %s.\n\nThe worst incident: %s\n\n", markdown(strings.TrimSuffix(first, ".")), markdown(a.Headline))
	} else {
		fmt.Fprintf(out, "## %s\n\n", markdown(a.Headline))
	}
	fmt.Fprintf(out, "From %s to %s UTC, as Tabletop read the logs.\n\n", wholeSeconds(a.From), wholeSeconds(a.To))
	for _, part := range a.Parts {
		fmt.Fprintf(out, "- **%s:** %s", part.Label, markdown(part.Text))
		writeRefs(out, cite, part.Refs)
		if part.Error != "" {
			fmt.Fprintf(out, "- **Logged error:** %s", markdown(part.Error))
			writeRefs(out, cite, part.ErrorRefs)
		}
	}
	if a.KnownAs != "" {
		fmt.Fprintf(out, "- **Known as:** %s\n", markdown(a.KnownAs))
	}
	if a.NextStep != nil {
		fmt.Fprintf(out, "- **Usual next step:** %s See %s\n", withCommands(a.NextStep.Text), link(a.NextStep.Link))
	}
	if a.Missing != "" {
		fmt.Fprintf(out, "- **Missing:** %s\n", markdown(a.Missing))
	}
	if a.Chart != nil && len(a.Chart.Lanes) > 1 {
		writeChart(out, a.Chart)
	}
	writeObservations(out, a, cite)
	writeOthers(out, a)
}

// writeRefs ends a list item with its references to log lines, if it has any.
func writeRefs(out *strings.Builder, cite report.Citer, refs []report.Ref) {
	if len(refs) > 0 {
		fmt.Fprintf(out, " (%s)", markdown(cite.Lines(refs)))
	}
	out.WriteString("\n")
}

// writeChart draws a chart as text, in a code block.
func writeChart(out *strings.Builder, c *report.Chart) {
	const width = 64
	names, indent := make([]string, len(c.Lanes)), 0
	for i, lane := range c.Lanes {
		names[i] = laneName(lane.Name)
		indent = max(indent, utf8.RuneCountInString(names[i])+2)
	}
	drawn := c.Text(width, func(_ chronicle.Tone, signs string) string { return signs })
	fmt.Fprintf(out, "\n```text\n%*s%s\n", indent, "", drawn.Axis)
	for i, lane := range drawn.Lanes {
		fmt.Fprintf(out, "%-*s%s\n", indent, names[i], lane)
	}
	fmt.Fprintf(out, "\n%s\n```\n", drawn.Legend)
}

// laneName makes a name safe as the label of a row in the text chart. It keeps only the end of a long name, and
// replaces unusual characters with "?". They cannot be escaped inside a code block, and an issue tracker that lacks
// code blocks would read them as markup.
func laneName(name string) string {
	const longest = 24
	plain := []rune(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("._-: ", r) {
			return r
		}
		return '?'
	}, name))
	if over := len(plain) - longest; over > 0 {
		return "…" + string(plain[over+1:])
	}
	return string(plain)
}

func writeObservations(out *strings.Builder, a report.Account, cite report.Citer) {
	if len(a.Observations) > 0 {
		fmt.Fprintf(out, "\n### %s\n\n", a.Heading())
	}
	for _, o := range a.Observations {
		fmt.Fprintf(out, "- %s", strings.TrimSpace(markdown(a.When(o))+" "+markdown(o.Label)))
		writeRefs(out, cite, o.Refs[:min(1, len(o.Refs))])
		if o.Quote != "" {
			fmt.Fprintf(out, "  > %s\n", markdown(strings.TrimPrefix(o.Stamp+" … "+o.Quote, " … ")))
		}
		if o.Meaning.Text != "" {
			fmt.Fprintf(out, "\n  %s\n", markdown(o.Meaning.Text))
		}
	}
}

func writeOthers(out *strings.Builder, a report.Account) {
	const most = 10
	if len(a.Others) == 0 {
		return
	}
	out.WriteString("\n### Other incidents, the worst first\n\n")
	for _, n := range a.Others[:min(len(a.Others), most)] {
		where := ""
		if n.Cluster != a.Cluster {
			where = fmt.Sprintf(", of cluster %d", n.Cluster)
		}
		fmt.Fprintf(out, "- Incident %d%s, %s: %s\n", n.Number, where, markdown(a.Clock(n.From)), markdown(n.Text))
	}
	if more := len(a.Others) + a.More - most; more > 0 {
		fmt.Fprintf(out, "- and %d more\n", more)
	}
}
