package replay_test

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// This part of the audit compares each quote with the line that it cites.

var (
	quotedWord = regexp.MustCompile(`\w+(?:\.\d\w*)*`)
	// addedWords matches the words that a report adds to a quote: the line's level, and its paraphrase of Kudu's refusals
	// under load.
	addedWords = regexp.MustCompile(`^fatal: |^it was overloaded$`)
	// traceStep is a line of the traces that Kudu prints below a message.
	traceStep = regexp.MustCompile(`^\d{4} [\d:.]+ \(\+`)
)

func (a *audit) quotes() {
	for _, w := range a.Warnings {
		a.quote("quoted warning", w.Sample, w.Refs[0])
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

// shownRefs returns the first three references, since the terminal and a ticket print no more.
func shownRefs(refs []report.Ref) []report.Ref { return refs[:min(len(refs), 3)] }

func (a *audit) quotesOf(n report.Incident) {
	if n.Error != "" {
		a.quote("quoted error", n.Error, n.ErrorRefs[:min(2, len(n.ErrorRefs))]...)
	}
	for _, s := range n.Steps {
		if s.Quote != nil {
			text := s.Quote.Text
			if !a.isJournalJSON(s.Quote.Ref) {
				text = s.Quote.Stamp + " " + text
			}
			a.quote("quoted step", text, s.Quote.Ref)
			// A ticket prints the step's references beside the quote, so one of those lines must have it too.
			a.quote("quoted step", text, shownRefs(s.Refs)...)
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
	if !a.isJournalJSON(ref) {
		a.quote("quoted at a stop", l.Stamp+" "+l.Text, ref)
	}
	// A client operation has no timestamp here, and is described instead of quoted.
	if l.Stamp == "" {
		return
	}
	excerpt := ""
	for _, phrase := range l.Excerpt {
		excerpt += phrase.Text
	}
	a.quote("quoted at a stop", excerpt, ref)
}

// quote checks that one of the cited lines has every word and number of a text. A quote may leave words out.
func (a *audit) quote(rule, text string, refs ...report.Ref) {
	words := quotedWord.FindAllString(addedWords.ReplaceAllString(text, ""), -1)
	for _, ref := range refs {
		record, known := a.record(ref)
		if !known {
			return
		}
		// A terminal may have wrapped the line in the middle of a word.
		record = strings.ReplaceAll(record, "\n", "")
		if !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(record, word) }) {
			a.compared[rule]++
			return
		}
	}
	a.wrong("%s: %q is not in %v", rule, text, refs)
}

// record returns a line together with the lines that continue it, such as a stack trace.
func (a *audit) record(ref report.Ref) (string, bool) {
	lines := a.files[ref.File]
	if ref.Line < 1 || ref.Line > len(lines) {
		return "", false
	}
	end := ref.Line
	continuesRecord := func(line string) bool { return !timeOfDay.MatchString(line) || traceStep.MatchString(line) }
	for end < len(lines) && continuesRecord(lines[end]) {
		end++
	}
	return strings.Join(lines[ref.Line-1:end], "\n"), true
}

// isJournalJSON reports whether a line comes from "journalctl -o json". Such a line has its time as a number of microseconds,
// and a quote shows that as a time of day.
func (a *audit) isJournalJSON(ref report.Ref) bool {
	record, _ := a.record(ref)
	return strings.Contains(record, "__REALTIME_TIMESTAMP")
}
