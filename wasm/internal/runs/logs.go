package runs

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/workerproto"
	"tabletop/render/view"
	"tabletop/replay/report"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Capture holds the result of importing some logs.
type Capture struct {
	workerproto.Logs
	number int // the number that the library gave the import
	whole  *trace.Trace
	begins map[int]trace.Time // when each cluster begins in the whole trace
	found  []placed
}

// placed is a finding with its times converted to the clock of its cluster's trace.
type placed struct {
	report.Finding
	from, to trace.Time
}

// LogNotes holds what logs provide besides their trace. It is empty for a run that was not imported from logs.
type LogNotes struct {
	Number   int // the number that the library gave the import, from 1
	Cluster  int
	AllMarks int // how many marks the client history has in all clusters
	Marks    []view.HistoryMark
	Warnings []view.Warnings // empty in a lesson, which shows only what its stops are about
	GaveUp   map[trace.EventID]view.GaveUp
}

// ReadCapture reads the trace that the worker has made of some logs.
func ReadCapture(logs workerproto.Logs, number int, r io.Reader) (*Capture, error) {
	t, err := trace.Read(r)
	if err != nil {
		return nil, err
	}
	report.SetStories(logs.Incidents, logs.Stories)
	c := &Capture{Logs: logs, number: number, whole: t, begins: t.Begins()}
	return c, c.place()
}

// place converts the times of each finding to the clock of its cluster's trace.
func (c *Capture) place() error {
	for _, f := range c.Findings {
		from, err := time.Parse(time.RFC3339Nano, f.From)
		if err != nil {
			return err
		}
		to, err := time.Parse(time.RFC3339Nano, f.To)
		if err != nil {
			return err
		}
		begin := c.whole.Header.Origin.At + int64(c.begins[f.Cluster])
		c.found = append(c.found, placed{f, trace.Time(from.UnixMicro() - begin), trace.Time(to.UnixMicro() - begin)})
	}
	return nil
}

// about returns the findings about a cluster.
func (c *Capture) about(cluster int) (found []placed) {
	for _, f := range c.found {
		if f.Cluster == cluster {
			found = append(found, f)
		}
	}
	return found
}

// Describe returns the Content for a run that shows one cluster of the logs. The findings and wrong answers come from
// the import's report, because that allows for uncertain clocks. FindingEvents gets the event at which each finding
// began.
func (c *Capture) Describe(run *scenes.Run, cluster int) Content {
	r, t := newContent(run), run.Trace
	r.FromLogs = true
	r.Logs = LogNotes{Number: c.number, Cluster: cluster, AllMarks: len(c.Marks), Marks: c.marks(t, cluster)}
	r.Summary.Findings, r.FindingList, r.FindingEvents = c.reported(cluster), c.listed(run, cluster), nil
	for _, f := range c.about(cluster) {
		r.FindingEvents = append(r.FindingEvents, firstFrom(t, f.from))
	}
	sorting.Sort(r.FindingEvents)
	r.FindingEvents = slices.Compact(r.FindingEvents)
	r.Illegal = map[trace.EventID]bool{}
	for _, e := range c.Illegal[cluster] {
		r.Illegal[e] = true
	}
	c.addGaveUp(&r)
	return r
}

// addGaveUp records, for each operation that got no definite answer, when its client stopped waiting. The trace does
// not show that, because the checker must treat such an operation as still open.
func (c *Capture) addGaveUp(r *Content) {
	if len(c.GaveUp) == 0 {
		return
	}
	t := r.Trace
	r.Logs.GaveUp = map[trace.EventID]view.GaveUp{}
	for i, o := range trace.Operations(t) {
		if g, ok := c.GaveUp[t.Events[o.Invoke].Index]; ok {
			r.Logs.GaveUp[o.Invoke] = view.GaveUp{At: o.Call + g.WaitedUS, Words: g.Words()}
			r.Summary.Operations[i].GaveUp, r.Summary.Operations[i].WaitedUS = g.Words(), g.WaitedUS
		}
	}
}

// reported returns the findings about a cluster in the form that protocol.State uses.
func (c *Capture) reported(cluster int) []scenes.FindingReport {
	out := []scenes.FindingReport{}
	for _, f := range c.about(cluster) {
		j := scenes.FindingReport{
			Kind: f.Kind, Cluster: f.Cluster, Group: f.Group, From: f.from, To: f.to, FromUS: f.from, ToUS: f.to,
			Exact: f.Exact, Nodes: append([]string{}, f.Nodes...), Text: f.Text, Events: []int{}, Refs: []any{},
		}
		for _, r := range f.Refs {
			j.Refs = append(j.Refs, r)
		}
		out = append(out, j)
	}
	return out
}

// listed returns the findings about a cluster in the form that protocol.Lesson uses.
func (c *Capture) listed(run *scenes.Run, cluster int) []protocol.Finding {
	t, out := run.Trace, []protocol.Finding{}
	for _, f := range c.about(cluster) {
		j := protocol.Finding{Kind: f.Kind, Title: check.Title(f.Kind), Text: f.Text, FromUs: f.from, ToUs: f.to,
			AtUs:  t.TimeOf(firstFrom(t, f.from)),
			Alarm: check.Contradicts(f.Kind), About: !f.Exact, Scene: f.Scene, Like: "As in", Refs: []string{}}
		// The link to the finding's lesson says "This is" only if both the system and the failure are the same, and
		// otherwise "As in". For example, two leaders that gave no wrong answer only resemble KUDU-3266.
		sameSystem := strings.HasPrefix(f.Scene, run.Scene.System)
		sameFailure := j.Alarm || f.Kind == check.ElectorateMismatch
		if sameSystem && check.OfGroup(f.Group) == "" && sameFailure {
			j.Like = "This is"
		}
		j.Rank = check.Rank(j.Kind, j.Alarm)
		if f.Routine {
			j.Rank = check.RankMeant
		}
		for _, r := range f.Refs {
			j.Refs = append(j.Refs, fmt.Sprintf("%s:%d", r.File, r.Line))
		}
		out = append(out, j)
	}
	return out
}

// marks returns the marks of the client history that fall into the trace of a cluster.
func (c *Capture) marks(t *trace.Trace, cluster int) (marks []view.HistoryMark) {
	for _, k := range c.Marks {
		at := k.AtUs - c.begins[cluster]
		n := t.Lookup(k.Node)
		duringTrace, ofCluster := at >= 0 && at <= t.End(), n != 0 || k.Node == ""
		if duringTrace && ofCluster {
			marks = append(marks, view.HistoryMark{At: at, Node: n, Words: k.Text})
		}
	}
	return marks
}

// warnings returns the bursts of warnings that the nodes of one cluster logged.
func (c *Capture) warnings(t *trace.Trace, cluster int) (warnings []view.Warnings) {
	begin := c.begins[cluster]
	for _, w := range c.Warnings {
		if n := t.Lookup(w.Node); n != 0 {
			warnings = append(warnings, view.Warnings{Node: n, From: w.FromUs - begin, To: w.ToUs - begin, Count: w.Count})
		}
	}
	return warnings
}

// firstFrom finds the earliest time at or after from at which the trace has events, and returns the last event with
// that time. If the trace ends before from, it returns the trace's last event.
func firstFrom(t *trace.Trace, from trace.Time) trace.EventID {
	next := min(t.At(from-1)+1, trace.EventID(len(t.Events)-1))
	return t.At(t.TimeOf(next))
}

// DateOf formats the day of an instant: "2026-11-21", or "17 March, year unknown".
func DateOf(o trace.Origin, at trace.Time) string {
	year, month, day := time.UnixMicro(o.At + int64(at)).UTC().Date()
	if !o.YearKnown {
		return fmt.Sprintf("%d %s, year unknown", day, month)
	}
	return fmt.Sprintf("%04d-%02d-%02d", year, month, day)
}
