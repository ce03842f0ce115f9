// Package brief writes the part of a report that fits one screen: the harm, its cause, the state at the end, the nodes
// over time, the turning points and the gravest lines. It chooses and arranges, and finds nothing of its own.
package brief

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// The widths between which a brief follows its terminal.
const (
	MinWidth = 40
	MaxWidth = 100
)

// Options say what to tell, and on what.
type Options struct {
	Width    int
	Colour   bool
	Incident int    // its number in the report, from 1; 0 for the worst
	Watch    string // the command that opens the same files on the page, empty for none
	Alone    bool   // the full report does not follow
	// Since and Until bound the time that was asked for, in microseconds since 1970; nil for no bound.
	Since, Until *int64
}

// writer makes the brief of one report.
type writer struct {
	sheet
	report    *report.Report
	headlines []report.Headline
	cite      report.Citer
	cluster   int
	incident  *report.Incident // nil if there is none
	// quoted are the lines whose words stand in the brief so far.
	quoted map[report.Ref]bool
}

// Text returns the brief of a report. It is empty if no file was read, and none has a grave line.
func Text(r *report.Report, headlines []report.Headline, o Options) string {
	o.Width = max(MinWidth, min(o.Width, MaxWidth))
	w := &writer{sheet: sheet{Options: o}, report: r, headlines: headlines, cite: r.Citer(), quoted: map[report.Ref]bool{}}
	w.choose()
	switch {
	case r.Clusters == 0:
		w.unread()
	case w.incident == nil && w.windowIsEmpty():
		w.title()
		w.add(row{text: "These logs have no line in the time that was asked for.", style: strong})
	case w.incident == nil:
		w.withoutIncident()
	default:
		w.withIncident()
	}
	w.gap()
	return strings.Join(w.lines, "\n")
}

// ranked returns the places of the incidents, the worst first. Earlier releases marked only the main ones.
func (w *writer) ranked() (places []int) {
	all := w.report.Incidents
	for _, main := range []bool{true, false} {
		for i := range all {
			if all[i].Main == main {
				places = append(places, i)
			}
		}
	}
	slices.SortStableFunc(places, func(a, b int) int { return all[a].Rank - all[b].Rank })
	return places
}

func (w *writer) choose() {
	switch {
	case w.Incident > 0:
		w.incident = &w.report.Incidents[w.Incident-1]
	case len(w.report.Incidents) > 0:
		w.incident = &w.report.Incidents[w.ranked()[0]]
	case len(w.headlines) > 0:
		amiss := slices.IndexFunc(w.headlines, func(h report.Headline) bool { return h.Topic == report.TopicFinding })
		w.cluster = w.headlines[max(0, amiss)].Cluster
	}
	if w.incident != nil {
		w.cluster = w.incident.Cluster
	}
}

// about returns the cluster's headlines on some topics, in the order of those.
func (w *writer) about(topics ...report.Topic) (all []string) {
	for _, topic := range topics {
		for _, h := range w.headlines {
			if h.Cluster == w.cluster && h.Topic == topic {
				all = append(all, h.Text)
			}
		}
	}
	return all
}

// unread tells what can be told of files that yield no node.
func (w *writer) unread() {
	for _, text := range w.about(report.TopicFinding) {
		w.add(row{text: text, style: strong})
	}
	w.gap()
	isUnknown := func(f report.File) bool { return f.Dialect == "unknown" }
	if slices.ContainsFunc(w.report.Files, isUnknown) {
		w.graveLines("Tabletop does not know this format. These are its gravest lines:")
	} else {
		w.graveLines("Gravest lines")
	}
	w.gap()
	w.advice()
	if len(w.lines) > 0 && slices.ContainsFunc(w.report.Files, isUnknown) {
		w.labelled("To learn more:", "Add the server's own log file, from the start of its process, with the date and time of each line.")
	}
}

func (w *writer) withoutIncident() {
	w.title()
	told := w.about(report.TopicOverview, report.TopicQuiet, report.TopicFinding)
	isQuiet := len(w.about(report.TopicQuiet)) > 0
	switch {
	case slices.ContainsFunc(w.report.GraveLines, isFatalOfServer):
		told = append([]string{"These files have a fatal error."}, w.about(report.TopicOverview, report.TopicFinding)...)
		isQuiet = false
	case len(told) > 0:
	case len(w.report.GraveLines) > 0:
		told = []string{"No incident was recognised, but the logs have warnings or errors."}
	default:
		told = w.about(report.TopicNothing, "")
	}
	w.opening(told)
	if !isQuiet {
		w.endState()
		w.gap()
	}
	if isQuiet && !slices.ContainsFunc(w.untoldLines(), isNotAtEnd) && !slices.ContainsFunc(w.untoldLines(), isFatal) {
		w.countLines(w.untoldLines())
	} else {
		w.graveLines("Gravest lines")
		w.gap()
	}
	w.advice()
	w.closing()
}

// opening sets off the first of some sentences.
func (w *writer) opening(sentences []string) {
	for i, text := range sentences {
		if i == 0 {
			w.add(row{text: text, style: strong})
		} else {
			w.labelled("  Also", text)
		}
	}
}

func (w *writer) withIncident() {
	n := w.incident
	w.title()
	w.gap()
	if w.Incident == 0 {
		w.opening(w.about(report.TopicOverview))
		w.gap()
	}
	w.harmAndCause()
	w.endState()
	w.gap()
	w.strip()
	w.gap()
	w.timeline()
	w.gap()
	w.graveLines("Also in the logs")
	w.gap()
	w.others()
	w.gap()
	w.labelled("Known as:", n.KnownAs)
	w.advice()
	if cells.StringWidth(w.Watch) <= w.Width-labelWidth {
		w.labelled("Watch it:", w.Watch)
	} else {
		w.labelled("Watch it:", "tabletop view --open, with the same files")
	}
	w.closing()
}

func (w *writer) harmAndCause() {
	n := w.incident
	cause := row{text: cmp.Or(n.Because, n.Headline), style: strong}
	if n.Harm != "" {
		w.add(row{text: n.Harm, style: strong})
		cause.label, cause.style = cells.FillRight("  Cause", labelWidth), plain
		if n.Cause.Evidence == report.Inferred && n.Cause.Kind != report.CauseUnknown {
			cause.label = cells.FillRight("  Likely cause", labelWidth)
		}
	}
	if w.causeIsQuoted() && len(n.Cause.Refs) > 0 {
		cause.aside = w.cite.Lines(n.Cause.Refs[:1])
	}
	w.add(cause)
}

// causeIsQuoted reports whether the sentence of the cause has the words of its line.
func (w *writer) causeIsQuoted() bool {
	n := w.incident
	isName := n.Cause.Reason == report.GarbageCollection || n.Cause.Reason == report.Sealed
	return n.Cause.Reason != "" && !isName && says(n.Because, n.Cause.Reason)
}

func (w *writer) endState() {
	if slices.ContainsFunc(w.report.GraveLines, w.isUnexplainedDeath) {
		w.labelled("  At the end", "Unknown: a fatal line may have ended a process.")
		return
	}
	for _, end := range w.report.AtEnd {
		if end.Cluster == w.cluster && len(w.nodes()) > 0 {
			w.labelled("  At the end", cmp.Or(end.State, end.Text))
		}
	}
}

// timeline tells the turning points that matter most, each with the line that shows it.
func (w *writer) timeline() {
	steps := w.incident.Timeline()
	if w.incident.Because != "" { // earlier releases marked none
		steps = slices.DeleteFunc(steps, func(s report.Step) bool { return !s.Key })
	}
	layout := "15:04:05  "
	if slices.ContainsFunc(steps, func(s report.Step) bool { return s.Quote != nil && len(s.Quote.Stamp) > len(time.TimeOnly) }) {
		layout = "15:04:05.0"
	}
	for _, step := range steps {
		when := "  " + w.clock(step.At, layout) + "  "
		told := row{label: when, text: step.Text}
		if step.Kind == report.StepClients {
			told.style = red
		}
		repeatsStep := w.opensWith(step.Text)
		if step.Quote == nil {
			if repeatsStep { // only its time is news
				told.text = oneLine(step.Text, w.Width-len(when))
			}
			w.add(told)
			continue
		}
		told.aside = w.cite.Lines([]report.Ref{step.Quote.Ref})
		quote := row{label: strings.Repeat(" ", len(when)), text: w.quoteOf(step), quote: true, style: faint}
		repeatsLine := w.opensWith(step.Quote.Text) || w.quoted[step.Quote.Ref]
		switch {
		case repeatsStep && repeatsLine && len(steps) == 1:
		case repeatsLine:
			w.add(told)
		case repeatsStep:
			quote.label, quote.aside = when, told.aside
			if len(steps) == 1 {
				quote.label = stampLabel(step.Quote.Stamp)
			}
			w.add(quote)
		default:
			if w.height(told) > w.height(row{label: when, text: step.Text}) {
				told.aside, quote.aside = "", told.aside
			}
			w.add(told)
			w.add(quote)
		}
		w.quoted[step.Quote.Ref] = true
	}
}

// others lists the next worst incidents in a line each, and what else was found.
func (w *writer) others() {
	const most = 4
	all := w.report.Incidents
	places := slices.DeleteFunc(w.ranked(), func(i int) bool { return &all[i] == w.incident })
	if len(places) > 0 {
		w.add(row{text: "Other incidents, the worst first (--incident N)", style: strong})
	}
	for _, i := range places[:min(len(places), most)] {
		n := all[i]
		label := fmt.Sprintf("%3d  %s  ", i+1, w.clock(n.From, "15:04:05"))
		if n.Cluster != w.cluster {
			label += fmt.Sprintf("cluster %d: ", n.Cluster)
		}
		text := cmp.Or(n.Because, n.Headline)
		if n.Cause.Kind == report.CauseUnknown && len(n.Cause.Candidates) == 0 {
			text = cmp.Or(n.Harm, text)
		}
		harm := ""
		if n.WrongAnswers > 0 {
			harm = trace.Counted(n.WrongAnswers, "wrong answer")
		} else if n.FailedOperations > 0 {
			harm = trace.Counted(n.FailedOperations, "failed request")
		}
		w.add(row{label: label, text: oneLine(text, w.Width-len(label+"  "+harm)), aside: harm})
	}
	if more := len(places) - most; more > 0 {
		w.add(row{label: "     ", text: fmt.Sprintf("and %d more", more)})
	}
	w.gap()
	found := slices.DeleteFunc(w.about(report.TopicFinding), func(text string) bool {
		isTold := func(s report.Step) bool { return s.Key && says(text, s.Text) }
		return says(text, w.incident.Harm) || slices.ContainsFunc(w.incident.Steps, isTold)
	})
	for _, text := range found[:min(len(found), 2)] {
		w.add(row{text: text})
	}
}

// advice says what to do, and which logs to add.
func (w *writer) advice() {
	var step *report.NextStep
	missing := strings.Join(w.about(report.TopicMissing), " ")
	if n := w.incident; n != nil {
		step, missing = n.NextStep, cmp.Or(n.Missing, &report.MissingLogs{}).Text
	}
	for _, end := range w.report.AtEnd {
		if end.Cluster == w.cluster {
			step = cmp.Or(step, end.NextStep)
		}
	}
	for _, line := range w.report.GraveLines {
		step = cmp.Or(step, line.NextStep)
	}
	if step == nil {
		w.labelled("Next step:", missing)
		return
	}
	w.labelled("Next step:", step.Text)
	w.link(step.Link)
	w.labelled("", missing)
}

// closing says what the brief leaves out.
func (w *writer) closing() {
	r := w.report
	for _, withheld := range r.Withheld {
		if withheld.Kind == report.WithheldFailure {
			w.labelled("Incomplete:", withheld.Reason)
		}
	}
	if !w.Alone {
		return
	}
	warnings := 0
	for _, group := range r.Warnings {
		warnings += group.Count
	}
	var parts []string
	for _, part := range []struct {
		count int
		what  string
	}{{r.Clusters - 1, "other cluster"}, {len(r.Findings), "finding"}, {warnings, "other warning"}, {len(r.Limits), "caveat"}} {
		if part.count > 0 {
			parts = append(parts, trace.Counted(part.count, part.what))
		}
	}
	w.labelled("Everything:", "add --full ("+strings.Join(append(parts, "nodes and clocks"), ", ")+")")
}
