package words

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tabletop/assets/prose"
	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/advice"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// roles is a list of nodes together with the leaders among them, which are written as "the leader A".
type roles struct {
	claim.Nodes
	led claim.Nodes
}

// value formats a value, and reports whether it is known. The form is what follows the colon in the placeholder.
func (w *Writer) value(v claim.Value, form string) (text string, known bool) {
	one, several, chooses := strings.Cut(form, "|")
	choose := func(first bool, otherwise string) string {
		switch {
		case !chooses:
			return otherwise
		case first:
			return one
		}
		return several
	}
	switch v := v.(type) {
	case claim.Flag:
		return choose(bool(v), ""), chooses || bool(v)
	case claim.Nodes:
		return w.value(roles{Nodes: v}, form)
	case roles:
		names := each(w.nodes(v), withoutMarks)
		conjunction := "and"
		if form == "or" {
			conjunction = form
		}
		return choose(len(names) == 1, list(names, conjunction)), len(names) > 0
	case claim.Count:
		return choose(v.N == 1, count(v, form)), v.N > 0
	case claim.Length:
		return w.length(v, form == "±"), v.US > 0 && v.Bound != claim.Unknown
	case claim.Moment:
		text = w.moment(v, form)
	case claim.Number:
		text = strconv.FormatUint(uint64(v), 10)
	case claim.Quote:
		text = w.Quote(v)
	case claim.Claim:
		text = w.draft(v)
		if form == "two sentences" {
			text = firstSentences(text, 2)
		}
	case claim.Brief:
		text = brief(w.draft(v.Claim))
	case claim.Causes:
		text = list(each(v, func(k report.CauseKind) string { return causeNames[k][numeric.Bit(form == "plural")] }), "or")
	case claim.Situation:
		if step := w.NextStep(v); step != nil {
			text = strings.TrimSuffix(step.Text, ".") + " (" + step.Link + ")"
		}
	case claim.Claims:
		text = w.claims(v, form)
	case claim.List:
		text = list(each(v, func(item claim.Value) string { text, _ := w.value(item, ""); return text }), "and")
	}
	return text, text != ""
}

// NextStep returns the advice for a situation with the names of its nodes, or nil if there is none.
func (w *Writer) NextStep(s claim.Situation) *report.NextStep {
	return advice.NextStep(s, func(nodes claim.Nodes) string {
		names, _ := w.value(nodes, "")
		return names
	})
}

// claims formats a list of claims. Without a form, each begins a new sentence. Otherwise the form is the text that joins
// them into one sentence, and of each claim but the last only the first sentence is used. A form that ends
// in "…" shortens the last claim too, because the sentence goes on after it.
func (w *Writer) claims(all claim.Claims, form string) string {
	drafts := each(all, w.draft)
	if form == "" {
		return strings.Join(drafts, sentenceBreak)
	}
	separator, moreFollows := strings.CutSuffix(form, "…")
	for i := range drafts {
		if moreFollows || i < len(drafts)-1 {
			drafts[i] = firstSentences(drafts[i], 1)
		}
	}
	return strings.Join(drafts, separator)
}

// each formats every item, and drops the empty results.
func each[T any](items []T, write func(T) string) (all []string) {
	for _, item := range items {
		if text := write(item); text != "" {
			all = append(all, text)
		}
	}
	return all
}

// nodes returns the names of some nodes, each once and in order.
func (w *Writer) nodes(v roles) []string {
	nodes := slices.Clone(v.Nodes)
	sorting.SortFunc(nodes, func(a, b roster.NodeIndex) int {
		// Leaders go last, because "the leader A and B" would read as two leaders.
		switch aLed, bLed := slices.Contains(v.led, a), slices.Contains(v.led, b); {
		case aLed && !bLed:
			return 1
		case bLed && !aLed:
			return -1
		}
		return cmp.Or(len(w.names[a])-len(w.names[b]), strings.Compare(w.names[a], w.names[b]), int(a-b))
	})
	// Beside a tablet server, "the leader" could also mean the leader of a tablet.
	hasTabletServer := slices.ContainsFunc(nodes, func(n roster.NodeIndex) bool { return w.kinds[n] == trace.TabletServer })
	return each(slices.Compact(nodes), func(n roster.NodeIndex) string {
		switch led := slices.Contains(v.led, n); {
		case led && hasTabletServer && w.kinds[n] == trace.Master:
			return "the leading master " + w.names[n]
		case led:
			return "the leader " + w.names[n]
		}
		return w.names[n]
	})
}

// list joins words as in "A, B and C". It ends a very long list with a count, as in "and 5 others".
func list(words []string, conjunction string) string {
	if n := len(words) - threshold.MaxNames; n > 1 {
		words = append(words[:threshold.MaxNames:threshold.MaxNames], strconv.Itoa(n)+" others")
	}
	return prose.List(words, conjunction)
}

// causeNames has the singular and the plural for each kind of cause.
var causeNames = map[report.CauseKind][2]string{
	report.CauseLink:        {"a bad link", "bad links"},
	report.CausePartition:   {"a partition", "partitions"},
	report.CausePause:       {"a pause", "pauses"},
	report.CauseCrash:       {"a crash", "crashes"},
	report.CauseShutdown:    {"a shutdown", "shutdowns"},
	report.CauseSlowDisk:    {"a slow disk", "slow disks"},
	report.CauseError:       {"an error", "errors"},
	report.CauseUnknown:     {"one of unknown cause", "of unknown cause"},
	report.CauseMaintenance: {"a planned operation", "planned operations"},
}

// count formats a count as "3", "3 times" or "3 syncs", depending on what is counted.
func count(c claim.Count, what string) string {
	text := strconv.Itoa(c.N)
	switch {
	case what == "times" && c.N == 1:
		text = "once"
	case what == "times" && c.N == 2:
		text = "twice"
	case what == "times":
		text += " times"
	case what != "":
		text = trace.Counted(c.N, what)
	}
	if c.Bound == claim.Lower {
		return "at least " + text
	}
	return text
}

// length formats a duration. An upper bound includes its error, such as that of a timestamp in whole seconds. Text that rounds
// has no room for errors, so an estimate that is uncertain by more than half gets its bound there.
func (w *Writer) length(l claim.Length, withHalfWidth bool) string {
	most := claim.AtMost(l.US + l.Off)
	if l.Bound == claim.Upper {
		l = most
	}
	if !w.rounds {
		return length(l, withHalfWidth)
	}
	if isEstimate := l.Bound == claim.Exact || l.Bound == claim.About; isEstimate && 2*l.Off > l.US && !withHalfWidth {
		return length(rounded(l), false) + " and " + length(rounded(most), false)
	}
	return length(rounded(l), withHalfWidth)
}

// rounded rounds an estimated duration to two digits. It rounds an upper bound up and a lower bound down, so that they
// stay true.
func rounded(l claim.Length) claim.Length {
	const minute = 60_000_000 // Longer durations are formatted coarsely anyway.
	unit := int64(1)
	for l.US/unit >= 100 {
		unit *= 10
	}
	switch {
	case l.US >= minute, l.Bound == claim.Exact && 2*trace.Time(l.Off) <= trace.LastDigit(trace.Time(l.US)):
		return l
	case l.Bound == claim.Upper:
		l.US += unit - 1
	case l.Bound != claim.Lower:
		l.US += unit / 2
	}
	l.US -= l.US % unit
	return l
}

// length formats a duration with its uncertainty, as in "about 5 s" or "at most 5 s".
func length(l claim.Length, withHalfWidth bool) string {
	switch {
	case l.Bound == claim.Unknown:
		return "an unknown time"
	case l.Bound == claim.Upper:
		return "at most " + format.Duration(l.US)
	case l.Bound == claim.Exact && withHalfWidth && l.Off > 0:
		return format.Duration(l.US) + " (" + format.HalfWidth(l.Off) + ")"
	}
	return check.Roughly(trace.Time(max(0, l.US)), trace.Time(l.Off), l.Bound == claim.Exact, l.Bound == claim.Lower)
}

// moment formats a time to the second, with a preposition. It returns nothing for a time on 1970-01-01, which comes
// from a client history without dates.
func (w *Writer) moment(m claim.Moment, preposition string) string {
	t, layout := time.UnixMicro(logfile.Shown(int64(m.At))).UTC(), time.DateTime
	switch {
	case t.Format(time.DateOnly) == "1970-01-01":
		return ""
	case w.oneDay:
		layout = time.TimeOnly
	case t.UnixMicro() < logfile.FirstYears:
		layout = "01-02 15:04:05"
	}
	text := t.Format(layout) + w.pending
	w.pending = ""
	mayBeEarlier := m.Bound == claim.Upper || m.Bound == claim.Noticed
	preposition, after, _ := strings.Cut(preposition, " ") // The form "from on" gives "from 10:00:00 on".
	switch {
	case m.Bound == claim.Lower && preposition == "":
		return "after " + text
	case mayBeEarlier && preposition == "":
		return "by " + text
	case m.Bound == claim.Lower:
		text += " or later"
	case mayBeEarlier:
		text += " or earlier"
	case after != "":
		text += " " + after
	}
	return cmp.Or(preposition, "at") + " " + text
}
