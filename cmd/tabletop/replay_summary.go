package main

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
)

// reading is how files are read where no flag says otherwise.
func reading() replay.Options { return formats.All() }

// meter shows how far a long import is, once a second.
type meter struct {
	w       io.Writer
	last    time.Time
	started time.Time
	shown   bool
}

// newMeter shows it on a terminal only, where it can be taken back.
func newMeter(w io.Writer, quiet bool) *meter {
	if quiet || !isTerminal(w) {
		w = io.Discard
	}
	return &meter{w: w, started: time.Now(), last: time.Now()}
}

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

func (m *meter) show(done, all int64) {
	if time.Since(m.last) < time.Second {
		return
	}
	m.last, m.shown = time.Now(), true
	fmt.Fprintf(m.w, "\r%3d %% of %.1f MB, %.0f MB/s ", 100*done/max(all, 1), float64(all)/1e6,
		float64(done)/1e6/time.Since(m.started).Seconds())
}

func (m *meter) done() {
	if m.shown {
		fmt.Fprint(m.w, "\r\x1b[K")
	}
}

// summarizeReplay prints what an import found, for people.
func summarizeReplay(w io.Writer, m *replay.Import, o replay.Options) {
	r := m.Report
	retold := slices.ContainsFunc(r.Files, func(f report.File) bool { return f.Dialect == "trace" && f.Error == "" })
	for _, line := range r.Summary {
		say(w, "%s\n", line)
	}
	writeTimelines(w, r)
	writeEndStates(w, r)
	writeWithheld(w, r)
	say(w, "\n%s\n", readWords(r))
	for _, limit := range r.Limits {
		say(w, "%s\n", limit)
	}
	switch {
	case m.YearKnown:
	case retold:
		say(w, "the trace has no year: it is shown as 0000\n")
	default:
		say(w, "the lines have no year: it is shown as 0000; set it with --year\n")
	}
	if slices.ContainsFunc(r.Files, func(f report.File) bool { return f.First != nil && f.Dialect != "trace" && !f.ZoneKnown }) {
		say(w, "some lines have no time zone: UTC is assumed; set it with --zone\n")
	}
	if o.Since != nil || o.Until != nil {
		say(w, "showing what happened %s, including what began earlier or ended later; everything that was read was checked\n", extentWords(o))
	}
	nodesAndLeaders(w, r)
	stillAndAnew(w, r)
	if retold && len(m.Trace.Header.Report) == 0 {
		say(w, "\na trace has no log lines: findings that need them, such as late-line, peer-view or false-pause, are missing\n")
	}
	writeFindings(w, r)
	writeLastWords(w, r)
	writeWarnings(w, r)
	writeHours(w, r)
	if len(r.Operations) > 0 {
		say(w, "\n%s, linearizable: %s\n", trace.Counted(len(r.Operations), "client operation"), verdictWord(r.Linearizable))
		writeCaveats(w, r.Caveats)
	}
	say(w, "\n%s, trace %s\n", trace.Counted(r.Events, "event"), r.TraceHash)
}

// stillAndAnew lists pauses and restarts by time.
func stillAndAnew(w io.Writer, r report.Report) {
	all := r.Accidents()
	if len(all) == 0 {
		return
	}
	say(w, "\nPauses and restarts\n")
	shown := newQuota(mostAlike)
	for _, a := range all {
		if !shown.allows(a.Kind) {
			continue
		}
		words := a.What
		if r.Clusters > 1 {
			words += fmt.Sprintf(" (cluster %d)", clusterOf(r, a.Node))
		}
		if a.Why != "" {
			words += ": " + a.Why
		}
		if a.Off != "" {
			words += "; " + a.Off
		}
		say(w, "  %s  %s\n", clockTime(a.At), words)
	}
	held(w, shown)
}

// held says what a quota held back. Its kinds are what one of them is called: a pause, or a leader of something.
func held(w io.Writer, q *quota) {
	for kind, n := range q.beyond() {
		what, of, _ := strings.Cut(kind, " of ")
		if of != "" {
			of = " of " + of
		}
		say(w, "  and %s%s; --json has all\n", trace.Counted(n, "more "+what), of)
	}
}

// writeFindings lists what stands out, each with the lines that it rests on.
func writeFindings(w io.Writer, r report.Report) {
	if len(r.Findings) == 0 {
		return
	}
	folder, cite := r.CommonFolder(), r.Citer()
	heading := "Findings"
	if folder != "" {
		heading += ", with their lines in " + folder
	}
	say(w, "\n%s\n", heading)
	shown, explained, routine := newQuota(mostAlike), newQuota(mostExplained), 0
	repeats := map[string]int{}
	for _, f := range r.Findings {
		repeats[likeness(f)]++
	}
	for _, f := range r.Findings {
		if f.Routine && f.Kind != "join-phase" { // who belongs to a cluster explains all that follows
			routine++
			continue
		}
		q := shown
		if check.Rank(f.Kind, false) == check.RankExplains {
			q = explained
		}
		count := repeats[likeness(f)]
		delete(repeats, likeness(f))
		if count == 0 || !q.allows(f.Kind+" finding") {
			continue
		}
		if count > 1 {
			f.Text += fmt.Sprintf(" (the first of %d like it)", count)
		}
		say(w, "  %s  %s%s: %s\n", clockTime(f.From), f.Kind, whereWords(r, f), f.Text)
		if lines := cite.Lines(f.Refs); lines != "" {
			say(w, "      %s\n", lines)
		}
	}
	held(w, shown)
	held(w, explained)
	if routine > 0 {
		say(w, "  not listed: %s, as when a node shuts down properly; --json has all\n", trace.Counted(routine, "routine finding"))
	}
}

// figure is a number that is no part of a name, with its unit.
var figure = regexp.MustCompile(` \d+(?:\.\d+)?(?: [µm]?s| min)?[ ,:)]`)

// likeness is equal for findings that differ only in their figures.
func likeness(f report.Finding) string {
	return fmt.Sprint(f.Kind, f.Cluster, f.Group, f.Routine, figure.ReplaceAllString(f.Text+" ", " "))
}

// writeWarnings lists the most frequent warnings that no finding explains.
func writeWarnings(w io.Writer, r report.Report) {
	if len(r.Warnings) == 0 {
		return
	}
	say(w, "\nWarnings and errors that no finding explains\n")
	cite, shown := r.Citer(), newQuota(mostAlike)
	for _, g := range r.Warnings {
		if !shown.allows("template") {
			continue
		}
		often := "once"
		if g.Count > 1 {
			often = fmt.Sprintf("%d times until %s, the first time", g.Count, clockTime(g.Last))
		}
		who := cmp.Or(nameOf(r, g.Node), "an unknown node")
		say(w, "  %s  %s, %s: %s\n      %s\n", clockTime(g.First), who, often, g.Sample, cite.Lines(g.Refs[:1]))
	}
	held(w, shown)
}

// extentWords says what part of all is shown.
func extentWords(o replay.Options) string {
	at := func(us int64) string { return time.UnixMicro(us).UTC().Format("2006-01-02 15:04:05.999999") }
	switch {
	case o.Until == nil:
		return "after " + at(*o.Since)
	case o.Since == nil:
		return "before " + at(*o.Until)
	}
	return "between " + at(*o.Since) + " and " + at(*o.Until)
}

// whereWords says which cluster and which tablet a finding is about where there are several.
func whereWords(r report.Report, f report.Finding) string {
	var where []string
	if r.Clusters > 1 {
		where = append(where, fmt.Sprintf("cluster %d", f.Cluster))
	}
	if tablet := shortGroup(f.Group); f.Group != "" && tablet != "masters" && !strings.Contains(f.Text, tablet) {
		where = append(where, "tablet "+tablet)
	}
	if len(where) == 0 {
		return ""
	}
	return " (" + strings.Join(where, ", ") + ")"
}

// readWords says what was read.
func readWords(r report.Report) string {
	unread := 0
	for _, f := range r.Files {
		if f.Dialect == "unknown" {
			unread++
		}
	}
	text := trace.Counted(len(r.Files)-unread, "file") + ", " + trace.Counted(r.Lines.Total, "line")
	if n := r.Lines.Skipped; n > 0 {
		text += " with " + trace.Counted(r.Lines.Matched, "log record")
	}
	if n := r.Lines.Duplicates; n > 0 {
		text += "; " + trace.Counted(n, "duplicate line")
	}
	if n := r.Lines.Truncated; n > 0 {
		text += fmt.Sprintf("; %d cut short", n)
	}
	if unread > 0 {
		text += "; " + trace.Counted(unread, "more file") + " could not be read"
	}
	return text
}

func nodesAndLeaders(w io.Writer, r report.Report) {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	places := r.Places()
	if len(r.Nodes) > 0 {
		say(table, "\nNodes\n  cluster\tname\tlog\tid\taddress\tclock ahead at start\n")
	}
	for _, n := range r.Nodes {
		say(table, "  %d\t%s\t%s\t%s\t%s\t%s\n", n.Cluster, n.Name, dash(places[n.ID]), n.ID, dash(n.Address), clockWords(n))
	}
	if len(r.Leaders) > 0 {
		say(table, "\nLeaders\n  group\tnode\tterm\tfrom\tto\n")
	}
	shown := newQuota(mostAlike)
	for _, l := range r.Leaders {
		if !shown.allows(reignsOf(r, l)) {
			continue
		}
		from, to := clockTime(l.From), "the end"
		if !l.FromKnown {
			from += " or earlier"
		}
		if l.To != nil {
			to = clockTime(*l.Until())
		}
		if l.To != nil && !l.ToKnown {
			to += " or later"
		}
		term := "unknown" // Old versions of hashicorp/raft log no terms.
		if l.Term > 0 {
			term = fmt.Sprint(l.Term)
		}
		say(table, "  %s\t%s\t%s\t%s\t%s\n", shortGroup(l.Group), nameOf(r, l.Node), term, from, to)
	}
	held(table, shown)
	_ = table.Flush() // like every print here: a closed pipe ends the program anyway
}

// reignsOf names the reigns of a group.
func reignsOf(r report.Report, l report.Leader) string {
	text := "leader"
	if l.Group != "" {
		text += " of " + shortGroup(l.Group)
	}
	if r.Clusters > 1 {
		text += fmt.Sprintf(" of cluster %d", l.Cluster)
	}
	return text
}

func clockWords(n report.Node) string {
	switch {
	case n.OffsetUS == nil:
		return "no evidence"
	case n.BoundUS != nil && *n.OffsetUS == 0 && *n.BoundUS == 0:
		return "the reference"
	case n.BoundUS == nil:
		return "about " + ahead(*n.OffsetUS) + ": messages went one way only"
	}
	text := ahead(*n.OffsetUS) + " ± " + trace.Duration(trace.Time(*n.BoundUS))
	if math.Abs(*n.DriftPPM) >= 0.05 { // what the figure would show
		text += fmt.Sprintf(", gains %+.1f µs per second", *n.DriftPPM)
	}
	return text + ", " + trace.Counted(n.Pairs, "message")
}

// ahead writes by how much a clock is ahead. One that is hours off is known to milliseconds all the same.
func ahead(us float64) string {
	const exact, minute = 120_000_000, 60_000_000
	d := trace.Time(us)
	switch rest := d % minute; {
	case d == 0:
		return "0"
	case -exact < d && d < exact, rest == 0:
		return trace.Duration(d)
	default:
		return trace.Duration(d-rest) + " " + trace.Duration(max(rest, -rest))
	}
}

func nameOf(r report.Report, id string) string {
	for _, n := range r.Nodes {
		if n.ID == id {
			if r.Clusters > 1 {
				return fmt.Sprintf("%s (cluster %d)", n.Name, n.Cluster)
			}
			return n.Name
		}
	}
	return id
}

func clusterOf(r report.Report, id string) int {
	i := slices.IndexFunc(r.Nodes, func(n report.Node) bool { return n.ID == id })
	if i < 0 {
		return 0
	}
	return r.Nodes[i].Cluster
}

// clockTime shortens a time to its date and microseconds.
func clockTime(text string) string {
	if len(text) < 26 {
		return text
	}
	return text[:10] + " " + text[11:26]
}

func shortGroup(g string) string {
	switch {
	case g == "":
		return "–"
	case g == trace.SysCatalog:
		return "masters"
	case len(g) > 8:
		return g[:8]
	}
	return g
}

func dash(s string) string {
	if s == "" {
		return "–"
	}
	return s
}
