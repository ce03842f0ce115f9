package replay_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// The part of the audit that compares each quote with the line that it cites.

var (
	quotedWord      = regexp.MustCompile(`\w+(?:\.\d\w*)*`)
	quoteInHeadline = regexp.MustCompile(`that no finding explains.*?: (.*) \(([^():]+):(\d+)[^()]*\)$`)
	// retold is what a report says in its own words: a line's level, and any of Kudu's refusals under load.
	retold = regexp.MustCompile(`^fatal: |^it was overloaded$`)
	// traceStep is a line of the traces that Kudu prints below a message.
	traceStep = regexp.MustCompile(`^\d{4} [\d:.]+ \(\+`)
)

func (a *audit) quotes() {
	for _, w := range a.Warnings {
		a.quote("quoted warning", w.Sample, w.Refs[0])
	}
	for _, line := range a.Summary {
		if m := quoteInHeadline.FindStringSubmatch(line); m != nil {
			number, _ := strconv.Atoi(m[3])
			a.quote("quoted in the summary", m[1], report.Ref{File: a.CommonFolder() + m[2], Line: number})
		}
	}
	for _, f := range a.Findings {
		if check.Quotes(f.Kind) && f.Reason() != f.Text {
			a.quote("quoted error", f.Reason(), shownRefs(f.Refs)...)
		}
	}
	for _, n := range a.Incidents {
		a.quotesOf(n)
	}
}

// shownRefs are those that the terminal and a ticket name.
func shownRefs(refs []report.Ref) []report.Ref { return refs[:min(len(refs), 3)] }

func (a *audit) quotesOf(n report.Incident) {
	for _, s := range n.Steps {
		if s.Quote != nil {
			text := s.Quote.Stamp + " " + s.Quote.Text
			a.quote("quoted step", text, s.Quote.Ref)
			a.quote("quoted step", text, shownRefs(s.Refs)...) // a ticket cites these
		}
		for _, k := range partsOf(n.Cause) {
			if s.Kind == report.StepCause && k.Reason != "" && strings.Contains(s.Text, ": "+k.Reason) {
				a.quote("quoted error", k.Reason, shownRefs(s.Refs)...)
			}
		}
	}
	for _, u := range n.Unusual {
		a.quote("quoted unusual line", u.Text, u.Refs[0])
	}
	for _, stop := range n.Stops {
		for _, l := range stop.Lines {
			a.lineOfStop(l)
		}
	}
}

func (a *audit) lineOfStop(l trace.LogLine) {
	ref := report.Ref{File: l.File, Line: l.Line}
	record, _ := a.record(ref)
	if !strings.Contains(record, "__REALTIME_TIMESTAMP") { // the journal's JSON is shown as journalctl prints it
		a.quote("quoted at a stop", l.Stamp+" "+l.Text, ref)
	}
	if l.Stamp == "" { // a client's operation is retold, not quoted
		return
	}
	excerpt := ""
	for _, phrase := range l.Excerpt {
		excerpt += phrase.Text
	}
	isName := func(word string) bool { // which stands for an id or an address
		return slices.ContainsFunc(a.Nodes, func(n report.Node) bool { return strings.Contains(n.Name, word) })
	}
	words := slices.DeleteFunc(quotedWord.FindAllString(excerpt, -1), isName)
	a.quote("quoted at a stop", strings.Join(words, " "), ref)
}

// quote checks that one of some lines has every word and number of a text. A quote may leave words out.
func (a *audit) quote(rule, text string, refs ...report.Ref) {
	words := quotedWord.FindAllString(retold.ReplaceAllString(text, ""), -1)
	for _, ref := range refs {
		record, known := a.record(ref)
		if !known {
			return
		}
		if !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(record, word) }) {
			a.compared[rule]++
			return
		}
	}
	a.wrong("%s: %q is not in %v", rule, text, refs)
}

// record returns a line with those below it that have no time, such as a stack trace.
func (a *audit) record(ref report.Ref) (string, bool) {
	lines := a.files[ref.File]
	if ref.Line < 1 || ref.Line > len(lines) {
		return "", false
	}
	end := ref.Line
	for end < len(lines) && (!timeOfDay.MatchString(lines[end]) || traceStep.MatchString(lines[end])) {
		end++
	}
	return strings.Join(lines[ref.Line-1:end], "\n"), true
}
