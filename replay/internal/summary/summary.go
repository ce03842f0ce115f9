// Package summary is the last stage of an import. It reads the finished report and says in a few lines what an engineer asks first:
// what clients suffered, when there was no leader or a node was down, and why. It finds nothing that the report does not have.
package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// MaxLines is how long a summary is at most.
const MaxLines = 10

// Evidence has the lines that show pauses and downtimes, by where those begin.
type Evidence map[Moment][]report.Ref

// Moment is a time of a node, as a report has both.
type Moment struct{ Node, At string }

// cluster is the part of a report that is about one cluster.
type cluster struct {
	report.Report
	evidence Evidence
	number   int
	names    map[string]string // of all nodes, by id
	oneDay   bool              // so that a time needs no date
	lines    []report.Headline
	// What the lines so far have told, for the likely cause.
	failed        []report.Operation
	gaps, outages []outage
}

// Headlines returns the summary of each cluster, one after the other.
func Headlines(r *report.Report, evidence Evidence) (all []report.Headline) {
	for _, c := range split(r) {
		c.evidence = evidence
		c.clients()
		c.leaderless()
		c.downtime()
		c.pauses()
		told := len(c.lines)
		c.causes(MaxLines - told - 1)
		c.remainder(r, len(c.lines) > told || slices.ContainsFunc(c.Findings, matters))
		all = append(all, c.lines...)
	}
	return all
}

// Lines writes headlines as text, with their first log lines. Of several clusters those come first in which somebody was misled,
// and each has its say before any has a second one.
func Lines(r *report.Report, all []report.Headline) []string {
	shown, hidden := all, 0
	if len(all) > MaxLines {
		shown, hidden = fairShare(all), len(all)-(MaxLines-1)
	}
	folder, lines := r.CommonFolder(), []string{}
	for _, h := range shown {
		line := h.Text
		if r.Clusters > 1 {
			line = fmt.Sprintf("Cluster %d: %s", h.Cluster, line)
		}
		if len(h.Refs) > 0 {
			line += " (" + report.RefWords(h.Refs[:min(len(h.Refs), 2)], folder) + ")"
		}
		lines = append(lines, line)
	}
	if hidden > 0 {
		lines = append(lines, "And "+trace.Counted(hidden, "more line")+": give the logs of one cluster to see them.")
	}
	return lines
}

// fairShare chooses one line less than a summary has room for.
func fairShare(all []report.Headline) (shown []report.Headline) {
	order, turn := make([]int, len(all)), make([]int, len(all))
	for i, h := range all {
		if order[i] = i; i > 0 && all[i-1].Cluster == h.Cluster {
			turn[i] = turn[i-1] + 1
		}
	}
	for i, h := range all {
		if h.Alarm {
			turn[i] = -1
		} else if h.At == "" {
			turn[i] += MaxLines // it tells of no incident
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(turn[a], turn[b]) })
	for _, i := range slices.Sorted(slices.Values(order[:MaxLines-1])) {
		shown = append(shown, all[i])
	}
	return shown
}

func split(r *report.Report) []*cluster {
	all, names, of := make([]*cluster, r.Clusters), map[string]string{}, map[string]int{}
	for i := range all {
		all[i] = &cluster{number: i, names: names, oneDay: withinOneDay(r.Files)}
	}
	if len(all) == 0 {
		return nil
	}
	for _, n := range r.Nodes {
		names[n.ID], of[n.ID] = n.Name, n.Cluster
	}
	for _, f := range r.Findings {
		all[f.Cluster].Findings = append(all[f.Cluster].Findings, f)
	}
	for _, l := range r.Leaders {
		all[l.Cluster].Leaders = append(all[l.Cluster].Leaders, l)
	}
	for _, e := range r.Elections {
		all[e.Cluster].Elections = append(all[e.Cluster].Elections, e)
	}
	for _, o := range r.Operations {
		all[o.Cluster].Operations, all[o.Cluster].Linearizable = append(all[o.Cluster].Operations, o), r.Linearizable
	}
	for _, p := range r.Pauses {
		all[of[p.Node]].Pauses = append(all[of[p.Node]].Pauses, p)
	}
	for _, d := range r.Downtimes {
		all[of[d.Node]].Downtimes = append(all[of[d.Node]].Downtimes, d)
	}
	for _, e := range r.Ends {
		all[of[e.Node]].Ends = append(all[of[e.Node]].Ends, e)
	}
	for _, w := range r.Warnings {
		all[of[w.Node]].Warnings = append(all[of[w.Node]].Warnings, w)
	}
	return all
}

func withinOneDay(files []report.File) bool {
	day := ""
	for _, f := range files {
		if f.First == nil || f.Last == nil {
			continue
		}
		if day, _, _ = strings.Cut(cmp.Or(day, *f.First), "T"); !strings.HasPrefix(*f.First, day) || !strings.HasPrefix(*f.Last, day) {
			return false
		}
	}
	return true
}

func (c *cluster) say(at, text string, refs []report.Ref) *report.Headline {
	c.lines = append(c.lines, report.Headline{Cluster: c.number, At: at, Text: text, Refs: refs})
	return &c.lines[len(c.lines)-1]
}

// when writes a time to the second behind a word, and nothing of a history whose times have no date.
func (c *cluster) when(word, at string) string {
	date, clock, _ := strings.Cut(at, "T")
	clock, _, _ = strings.Cut(clock, ".")
	switch {
	case date == "1970-01-01":
		return ""
	case c.oneDay:
		return " " + word + " " + clock
	}
	return " " + word + " " + strings.TrimPrefix(date, "0000-") + " " + clock
}

// between returns the time from one moment of a report to another, 0 if that is not later.
func between(from, to string) trace.Time {
	a, _ := time.Parse(time.RFC3339Nano, from) // a report has no other form
	b, _ := time.Parse(time.RFC3339Nano, to)
	return trace.Time(max(0, b.UnixMicro()-a.UnixMicro()))
}

// few joins the first clauses, and counts the others.
func few(clauses []string, what string) string {
	const most = 4
	if len(clauses) > most {
		clauses = append(clauses[:most-1:most-1], "and "+trace.Counted(len(clauses)-most+1, "more "+what))
	}
	return strings.Join(clauses, "; ") + "."
}

// gist is brief for a finding.
func gist(f report.Finding) string {
	if check.Quotes(f.Kind) {
		return strings.TrimSuffix(f.Text, ".") + "."
	}
	return brief(f.Text)
}

// brief returns the first sentence of a text, cut where it would fill more than two lines of a terminal.
func brief(text string) string {
	const most = 220
	text, _, _ = strings.Cut(text, "\n")
	if end := strings.Index(text, ". "); end > most/4 {
		text = text[:end]
	}
	if len(text) > most {
		return strings.ToValidUTF8(text[:most], "") + "…"
	}
	return strings.TrimSuffix(text, ".") + "."
}
