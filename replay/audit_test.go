package replay_test

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tabletop/replay/report"
)

// The audit checks what a report says against the bytes of the logs. It parses the lines itself, so that a bug in
// the import cannot hide from it.

// rawLine is a log line with its time of day. If the timestamp has only whole seconds, the line may have been
// written up to a second later.
type rawLine struct {
	at, resolution time.Duration
	text           string
}

type audit struct {
	report.Report
	files map[string][]string
	// lines holds the lines of each node, from the files whose times are comparable with the report's.
	lines map[string][]rawLine
	// all holds the lines of all files. It is nil unless the times of every file are comparable.
	all      []rawLine
	problems []string
	// compared counts how many comparisons each rule of the audit has made.
	compared map[string]int
}

var timeOfDay = regexp.MustCompile(`^.{0,100}?(\d\d:\d\d:\d\d)(?:[.,](\d+))?`)

func stampOf(text string) (l rawLine, ok bool) {
	m := timeOfDay.FindStringSubmatch(text)
	if m == nil {
		return l, false
	}
	t, err := time.Parse("15:04:05.999999999", m[1]+"."+m[2]+"0")
	if m[2] == "" {
		l.resolution = time.Second
	}
	l.at, l.text = t.Sub(time.Date(0, 1, 1, 0, 0, 0, 0, time.UTC)), text
	return l, err == nil
}

func clockOf(stamp string) time.Duration {
	l, _ := stampOf(stamp)
	return l.at
}

// audited returns what is wrong with the report r on some files. The report of a saved trace does not list those
// files, so the list is taken from the report of the original import.
func audited(r, read report.Report, files []captured) []string {
	return runAudit(r, read, files).problems
}

// auditRules names the rules that depend on a certain wording or on certain lines. A test counts their comparisons,
// because a change of wording could silently switch them off.
var auditRules = []string{
	"silence", "line at the end", "same figure", "count", "opening time", "length", "inferred", "cited time", "slow disk", "leader",
	"quoted warning", "quoted error", "quoted step", "quoted unusual line", "quoted at a stop",
	"observed quote", "observed writer", "observed count",
}

func runAudit(r, read report.Report, files []captured) *audit {
	a := &audit{Report: r, files: map[string][]string{}, lines: map[string][]rawLine{}, compared: map[string]int{}}
	a.Files, a.Nodes = read.Files, read.Nodes
	for _, c := range files {
		a.files[c.name] = strings.Split(string(c.data), "\n")
	}
	a.readLines()
	for _, n := range r.Incidents {
		for _, k := range partsOf(n.Cause) {
			a.cause(k)
		}
		a.incident(n)
		a.sentences(n)
	}
	for _, p := range r.Pauses {
		if p.To != nil && !p.Doubtful && p.FromBoundUS != nil {
			a.wroteNothing("paused", p.Node, clockOf(p.From)+time.Duration(*p.FromBoundUS)*time.Microsecond, clockOf(*p.To))
		}
	}
	for _, f := range r.Findings {
		a.finding(f)
	}
	a.summary()
	for _, w := range r.Withheld {
		a.wrong("withheld: %s %v", w.Reason, w.Refs)
	}
	a.leaders()
	a.quotes()
	a.observations()
	return a
}

func partsOf(k report.Cause) []report.Cause {
	if len(k.Parts) > 0 {
		return k.Parts
	}
	return []report.Cause{k}
}

func (a *audit) wrong(format string, values ...any) {
	a.problems = append(a.problems, fmt.Sprintf(format, values...))
}

// readLines collects the lines whose times can be compared with the report's. That excludes a file that spans several days,
// and one whose times the import has shifted to another zone or corrected for a wrong clock.
func (a *audit) readLines() {
	whole := !slices.ContainsFunc(a.Findings, func(f report.Finding) bool { return strings.HasPrefix(f.Kind, "clock-") })
	unchanged := whole
	for _, f := range a.Files {
		if f.First == nil {
			continue
		}
		var own []rawLine
		for _, text := range a.files[f.Path] {
			if l, ok := stampOf(text); ok {
				own = append(own, l)
			}
		}
		corrected := slices.ContainsFunc(a.Nodes, func(n report.Node) bool {
			return slices.Contains(f.Nodes, n.ID) && n.OffsetUS != nil && *n.OffsetUS != 0
		})
		onOneDay := (*f.First)[:len(time.DateOnly)] == (*f.Last)[:len(time.DateOnly)]
		inSameZone := slices.ContainsFunc(own, func(l rawLine) bool { return (l.at - clockOf(*f.First)).Abs() <= time.Second })
		isComparable := unchanged && !corrected && onOneDay && inSameZone
		whole = whole && isComparable
		a.all = append(a.all, own...)
		isHistory := f.Dialect == "history" || f.Dialect == "jepsen"
		if isComparable && len(f.Nodes) == 1 && !isHistory {
			a.lines[f.Nodes[0]] = append(a.lines[f.Nodes[0]], own...)
		}
	}
	if !whole {
		a.all = nil
	}
}

// slack allows for threads that write a little after their process stops, or a little before it is seen to wake.
const slack = 110 * time.Millisecond

func (a *audit) wroteNothing(state, node string, from, to time.Duration) {
	a.compared["silence"] += min(1, len(a.lines[node]))
	if i := slices.IndexFunc(a.lines[node], func(l rawLine) bool { return from+slack < l.at && l.at+l.resolution < to-slack }); i >= 0 {
		a.wrong("%s is said to be %s from %v to %v, but wrote: %.200s", node, state, from, to, a.lines[node][i].text)
	}
}

func (a *audit) hasLine(what, stamp string) {
	at := clockOf(stamp)
	a.compared["line at the end"] += min(1, len(a.all))
	if a.all != nil && !slices.ContainsFunc(a.all, func(l rawLine) bool { return l.at-slack <= at && at <= l.at+l.resolution+slack }) {
		a.wrong("%s is said to end at %s, where there is no line", what, stamp)
	}
}

var saysThatItStops = regexp.MustCompile(`received signal; shutting down|received terminated signal|Announcing shutdown|marked as sealed`)

// wasStopping reports whether a node said that it stops just before a moment, and had not started again since.
func (a *audit) wasStopping(node string, at time.Duration) (stopping bool) {
	for _, l := range a.lines[node] {
		switch {
		case l.at <= at-3*time.Second || l.at > at:
		case saysThatItStops.MatchString(l.text):
			stopping = true
		case strings.Contains(l.text, "starting an etcd server"):
			stopping = false
		}
	}
	return stopping
}

func (a *audit) cause(k report.Cause) {
	a.cited(k.Refs)
	for _, s := range k.Spans {
		from, to := clockOf(s.From), clockOf(s.To)
		if !s.Open && k.Kind != report.CauseUnknown && k.Reason != report.GarbageCollection {
			a.hasLine(string(k.Kind), s.To)
		}
		for _, node := range k.Nodes {
			isLoggedPause := k.Kind == report.CausePause && !k.Injected
			if isLoggedPause || k.Kind == report.CauseCrash {
				a.wroteNothing(string(k.Kind), node, from+time.Duration(s.FromBoundUS)*time.Microsecond, to)
			}
			if k.Kind != report.CauseCrash || k.Evidence == report.Stated {
				continue
			}
			isFullLog := func(f report.File) bool { return slices.Contains(f.Nodes, node) && !f.OnlyWarnings }
			if !slices.ContainsFunc(a.Files, isFullLog) {
				a.wrong("%s is said to have crashed, but has no full log", node)
			}
			if a.wasStopping(node, from) {
				a.wrong("%s is said to have crashed at %s, but said that it stops", node, s.From)
			}
		}
	}
}

func (a *audit) cited(refs []report.Ref) {
	for _, ref := range refs {
		lines, known := a.files[ref.File]
		exists := 1 <= ref.Line && ref.Line <= len(lines) && strings.TrimSpace(lines[ref.Line-1]) != ""
		if known && !exists {
			a.wrong("there is no line %s:%d", ref.File, ref.Line)
		}
	}
}

// figures matches the numbers that several parts of a report repeat. Each pair of groups captures a subject and its
// number.
var figures = regexp.MustCompile(`(\S+ was paused for|\S+ crashed or was killed and was down for|` +
	`\S+ was shut down cleanly and was down for) ((?:about |at least |at most )?[\d.]+ \w+)|` +
	`(disk of (?:the leader )?\S+ was slow:) (\d+ syncs)`)

func (a *audit) incident(n report.Incident) {
	a.words(n.Headline)
	elsewhere := map[string][]string{}
	collect := func(text string) {
		for _, m := range figures.FindAllStringSubmatch(strings.ReplaceAll(text, "the leader ", ""), -1) {
			elsewhere[m[1]+m[3]] = append(elsewhere[m[1]+m[3]], m[2]+m[4])
		}
	}
	for _, f := range a.Findings {
		collect(f.Text)
	}
	for _, x := range a.Accidents() {
		collect(x.What)
	}
	for _, d := range a.Downtimes {
		if i := slices.IndexFunc(a.Nodes, func(n report.Node) bool { return n.ID == d.Node }); i >= 0 {
			collect(a.Nodes[i].Name + " crashed or was killed and was down for " + d.Length())
			collect(a.Nodes[i].Name + " was shut down cleanly and was down for " + d.Length())
		}
	}
	for _, m := range figures.FindAllStringSubmatch(strings.ReplaceAll(n.Headline, "the leader ", ""), -1) {
		subject, value := m[1]+m[3], m[2]+m[4]
		others := elsewhere[subject]
		a.compared["same figure"] += min(1, len(others))
		if others != nil && n.Cause.Reason != report.GarbageCollection && !slices.ContainsFunc(others, roundsTo(value)) {
			a.wrong("%q is elsewhere %q", m[0], others)
		}
	}
	a.counts(n.Headline, `(\d+) client operations? (?:at \S+ )?(?:failed|timed out)`, n.FailedOperations, n.FailedOperations)
	a.counts(n.Headline, `got (\d+) wrong answer`, n.WrongAnswers, n.WrongAnswers)
	for _, s := range n.Steps {
		a.cited(s.Refs)
		a.words(s.Text)
	}
	for _, u := range n.Unusual {
		a.cited(u.Refs)
	}
}

var figure = regexp.MustCompile(`^(\D*)([\d.]+) (\w+)$`)

// roundsTo returns a test for whether an exact figure may be printed as the rounded one. Rounding must keep the unit
// and the first two digits, and a bound such as "at least" must stay true.
func roundsTo(rounded string) func(string) bool {
	return func(exact string) bool {
		r, e := figure.FindStringSubmatch(rounded), figure.FindStringSubmatch(exact)
		if r == nil || e == nil {
			return rounded == exact
		}
		bound, unit := r[1], r[3]
		if bound == "" || bound != e[1] || unit != e[3] {
			return rounded == exact
		}
		x, _ := strconv.ParseFloat(r[2], 64)
		y, _ := strconv.ParseFloat(e[2], 64)
		staysTrue := map[string]bool{"about ": true, "at least ": x <= y, "at most ": x >= y}[bound]
		return staysTrue && math.Abs(x-y) <= math.Pow(10, math.Floor(math.Log10(y))-1)
	}
}

// counts checks the number that a pattern finds in a text, if it finds one.
func (a *audit) counts(text, pattern string, least, most int) {
	if m := regexp.MustCompile(pattern).FindStringSubmatch(text); m != nil {
		a.compared["count"]++
		if n, _ := strconv.Atoi(m[1]); n < least || n > most {
			a.wrong("%q: the lines have %d to %d", m[0], least, most)
		}
	}
}

// recounted lists the findings that count lines of etcd, with patterns for the count and for the counted lines. A
// finding does not count the slow requests that a pause or a restart explains.
var recounted = []struct{ kind, figure, line string }{
	{"slow-disk", `(\d+) syncs`, `"slow fdatasync"`},
	{"slow-requests", `logged (\d+) lines about slow requests`, `(request|response) took too long|timed out waiting for read index`},
	{"election-storm", `campaigned (\d+) times`, `became (pre-)?candidate`},
	{"cut-off", `campaigned (\d+) times`, `became (pre-)?candidate`},
}

// countsTimeouts reports whether a finding counts requests that timed out. Those are missing from the count of slow
// requests.
func countsTimeouts(f report.Finding) bool {
	return strings.Contains(f.Text, "requests that timed out") || strings.Contains(f.Text, "requests that failed")
}

var saysEndIsUnknown = regexp.MustCompile(`at least|no end|not in the logs`)

func (a *audit) finding(f report.Finding) {
	a.cited(f.Refs)
	a.words(f.Text)
	if f.Kind == "lost-quorum" && !saysEndIsUnknown.MatchString(f.Text) {
		a.hasLine(f.Text, f.To)
	}
	for _, c := range recounted {
		if f.Kind != c.kind || !slices.ContainsFunc(a.Files, func(x report.File) bool { return x.Dialect == "etcd-zap" }) ||
			slices.ContainsFunc(f.Nodes, func(n string) bool { return a.lines[n] == nil }) {
			continue
		}
		lines, failed, counted := 0, 0, regexp.MustCompile(c.line)
		for _, node := range f.Nodes {
			for _, l := range a.lines[node] {
				during := clockOf(f.From)-time.Millisecond <= l.at && l.at <= clockOf(f.To)+5*time.Millisecond
				if during && counted.MatchString(l.text) {
					lines++
					failed += strings.Count(l.text, `"error":`)
				}
			}
		}
		least := lines - failed // A request that ended in an error may count as failed instead.
		if strings.Contains(c.line, "candidate") {
			// A pre-election and the election after it count as one campaign, and each node's last one may have succeeded.
			least = lines/2 - len(f.Nodes)
		} else if len(a.Pauses)+len(a.Downtimes) > 0 || slices.ContainsFunc(a.Findings, countsTimeouts) {
			least = 1
		}
		a.counts(f.Text, c.figure, least, lines)
	}
}

var malformed = regexp.MustCompile(`show no cause|\(\)|\( | \)|%!|[a-z]  +[a-z]| ;|; ;|;\.|: \.|for ;|for \.|\ba [aeio]\w+ of`)

func (a *audit) words(text string) {
	beforeQuote, _, _ := strings.Cut(text, ": ")
	if strings.TrimSpace(text) == "" || malformed.MatchString(beforeQuote) || strings.Contains(text, "show no cause") {
		a.wrong("malformed: %q", text)
	}
}

func (a *audit) summary() {
	if len(a.Summary) > 6 {
		a.wrong("the summary has %d lines", len(a.Summary))
	}
	calls, answered := -1, 0
	if lines, ok := a.files["clients.ndjson"]; ok && strings.Contains(lines[0], `"client"`) {
		all := strings.ReplaceAll(strings.Join(lines, "\n"), `": `, `":`)
		calls, answered = strings.Count(all, `"op":"client"`), strings.Count(all, `"ok":true`)
	}
	for i, line := range a.Summary {
		a.words(line)
		if slices.Index(a.Summary, line) < i {
			a.wrong("said twice: %s", line)
		}
		if strings.Contains(line, "cluster was healthy") && len(a.Operations) == 0 {
			a.wrong("healthy without a history: %s", line)
		}
		if calls >= 0 && a.Clusters == 1 {
			a.counts(line, `\d+ of (\d+) client operations`, calls, calls)
			a.counts(line, `(\d+) of \d+ client operations got an answer`, answered, calls)
			a.counts(line, `(\d+) of \d+ client operations failed`, 1, calls-answered)
		}
	}
}
