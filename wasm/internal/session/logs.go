package session

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/replay/report"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/workerproto"
)

// capture is an import that the page holds.
type capture struct {
	workerproto.Logs
	number int // under which it was received
	whole  *trace.Trace
	begins map[int]trace.Time // by cluster
	found  []placed
}

// placed is a finding with its place in the trace of its cluster.
type placed struct {
	report.Finding
	from, to trace.Time
}

// place finds the place of each finding.
func (c *capture) place() error {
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
func (c *capture) about(cluster int) (found []placed) {
	for _, f := range c.found {
		if f.Cluster == cluster {
			found = append(found, f)
		}
	}
	return found
}

// reported are the findings about a cluster as the page's state has them.
func (c *capture) reported(cluster int) []scenes.FindingReport {
	out := []scenes.FindingReport{}
	for _, f := range c.about(cluster) {
		j := scenes.FindingReport{Kind: f.Kind, Cluster: f.Cluster, Group: f.Group, From: f.from, To: f.to, FromUS: f.from, ToUS: f.to,
			Exact: f.Exact, Nodes: append([]string{}, f.Nodes...), Text: f.Text, Events: []int{}, Refs: []any{}}
		for _, r := range f.Refs {
			j.Refs = append(j.Refs, r)
		}
		out = append(out, j)
	}
	return out
}

// Receive reads a trace that the worker made and returns the number under which the logs can be opened.
func (s *Session) Receive(l workerproto.Logs, r io.Reader) (int, error) {
	t, err := trace.Read(r)
	if err != nil {
		return 0, err
	}
	l.Name = cmp.Or(l.Name, unnamed)
	s.imports++
	c := &capture{Logs: l, number: s.imports, whole: t, begins: t.Begins()}
	if err := c.place(); err != nil {
		return 0, err
	}
	s.received = map[int]*capture{c.number - 1: s.received[c.number-1], c.number: c} // the one before may still be about to be opened
	return c.number, nil
}

// openLogs shows what the worker made of files, or plays a recorded scene on it. The whole import is kept, so that another
// cluster of it can be shown.
func (s *Session) openLogs(x protocol.Intent) error {
	c := s.received[*x.Logs]
	if c == nil {
		return fmt.Errorf("open: no logs were received as number %d", *x.Logs)
	}
	if x.Scene == "" {
		return s.showLogs(c, 0)
	}
	sc, err := s.find(x.Scene)
	if err != nil {
		return err
	}
	s.captures = map[string]*capture{x.Scene: c}
	o, err := optionsOf(x)
	if err != nil {
		return err
	}
	return s.open(sc, o)
}

// play plays a recorded scene on its logs, which the worker has read before.
func (s *Session) play(sc *scenes.Scene, o scenes.Options) (*scenes.Run, error) {
	c := s.captures[sc.ID]
	switch {
	case c == nil:
		return nil, fmt.Errorf("%s is recorded: its logs are not read yet", sc.ID)
	case o.Seed != 0 || len(o.Settings) > 0 || len(o.Acts) > 0:
		return nil, fmt.Errorf("%s is recorded: it has no seed and no settings, and takes no commands", sc.ID)
	}
	return sc.Play(c.whole, o.Variant)
}

// showLogs shows one cluster of an import. Its clusters are offered as variants are: nothing is compared across them.
func (s *Session) showLogs(c *capture, cluster int) error {
	t := c.whole
	sc := &scenes.Scene{ID: "", Title: c.Name, System: t.Header.System, Source: c.Name}
	sc.Variants = c.clusters()
	if cluster >= len(sc.Variants) {
		return fmt.Errorf("%s: there is no cluster %d", c.Name, cluster)
	}
	if t.Clusters() > 1 {
		t, _ = t.OfCluster(cluster)
	}
	run := &scenes.Run{Scene: sc, Variant: sc.Variants[cluster], Trace: t, Outcome: check.Anomaly, Linearizable: c.Linearizable, Hash: c.Hash}
	if len(c.Illegal[cluster]) == 0 {
		run.Outcome = check.OutcomeOf(t, nil)
	}
	s.captures = map[string]*capture{"": c}
	s.show(sc, scenes.Options{}, run, origin{c.Name, true})
	s.player.SeekTime(s.firstSight())
	return nil
}

// firstSight returns where logs are opened: at what misled somebody, else at the first finding that matters, both the longest of their
// kind, as the summary has them; else at the first accident, else at what goes along with one, else where a node is first seen to run or
// to have a role. Before that the stage is empty.
func (s *Session) firstSight() trace.Time {
	t := s.run().Trace
	event := func(is func(trace.EventID) bool) trace.Time {
		for e := range trace.EventID(len(t.Events)) {
			if is(e) {
				return t.Events[e].At
			}
		}
		return -1
	}
	finding := func(rank int) trace.Time {
		i := slices.IndexFunc(s.found, func(f protocol.Finding) bool { return f.Rank == rank })
		if i < 0 {
			return -1
		}
		first := s.found[i]
		for _, f := range s.found[i:] {
			if f.Kind == first.Kind && f.ToUs-f.FromUs > first.ToUs-first.FromUs {
				first = f
			}
		}
		return first.AtUs
	}
	accident := func(e trace.EventID) bool {
		return t.Events[e].Kind == trace.Pause || t.Events[e].Kind == trace.Crash && !t.ShutDown(e)
	}
	sign := func(e trace.EventID) bool {
		return slices.ContainsFunc(t.Changes(e), func(c trace.Change) bool {
			return !c.Forget && (c.Field == trace.FieldRole || c.Field == trace.FieldProcess)
		})
	}
	for _, at := range []trace.Time{finding(check.RankMisled), finding(check.RankHappened), event(accident), finding(check.RankBeside), event(sign)} {
		if at >= 0 {
			return at
		}
	}
	return 0
}

// dateOf writes the day of an instant: 2026-11-21, or 17 March when the year is not known.
func dateOf(o trace.Origin, at trace.Time) string {
	year, month, day := time.UnixMicro(o.At + int64(at)).UTC().Date()
	if !o.YearKnown {
		return fmt.Sprintf("%d %s, year unknown", day, month)
	}
	return fmt.Sprintf("%04d-%02d-%02d", year, month, day)
}

// otherCluster shows another cluster of the logs.
func (s *Session) otherCluster(id string) error {
	i := slices.IndexFunc(s.scene.Variants, func(v scenes.Variant) bool { return v.ID == id })
	if c := s.capture(); c != nil && i >= 0 {
		return s.showLogs(c, i)
	}
	return s.finished()
}

// capture returns the import that is shown, nil if none is.
func (s *Session) capture() *capture {
	if s.scene == nil || !s.captured {
		return nil
	}
	return s.captures[s.scene.ID]
}

// cluster is that of the import which is shown.
func (s *Session) cluster() int {
	if s.traced() {
		return max(0, slices.IndexFunc(s.scene.Variants, func(v scenes.Variant) bool { return v.ID == s.run().Variant.ID }))
	}
	return s.run().Variant.Cluster()
}

// mark gives the model the logs' warnings, and the marks of the client history if they were asked for.
func (s *Session) mark() {
	c := s.capture()
	if s.model.Marks, s.model.Warnings = nil, nil; c == nil {
		return
	}
	t, begin := s.run().Trace, c.begins[s.cluster()]
	for _, w := range c.Warnings {
		if n := t.Lookup(w.Node); n != 0 && s.traced() { // a lesson shows what its stops are about
			s.model.Warnings = append(s.model.Warnings, view.Warnings{Node: n, From: w.FromUs - begin, To: w.ToUs - begin, Count: w.Count})
		}
	}
	if !s.marked {
		return
	}
	for _, k := range c.Marks {
		at := k.AtUs - begin
		if n := t.Lookup(k.Node); at >= 0 && at <= t.End() && (n != 0 || k.Node == "") {
			s.model.Marks = append(s.model.Marks, view.HistoryMark{At: at, Node: n, Words: k.Text})
		}
	}
}

func (s *Session) wall(at trace.Time) *protocol.Wall {
	o := s.run().Trace.Header.Origin
	if !o.Known {
		return nil
	}
	return &protocol.Wall{Clock: trace.TimeOfDay(o.At + int64(at)), Date: dateOf(o, at)}
}

// logFindings are the import's findings about the cluster shown.
func (s *Session) logFindings(c *capture) []protocol.Finding {
	t, out := s.run().Trace, []protocol.Finding{}
	for _, f := range c.about(s.cluster()) {
		j := protocol.Finding{Kind: f.Kind, Title: check.Title(f.Kind), Text: f.Text, FromUs: f.from, ToUs: f.to, AtUs: t.TimeOf(firstFrom(t, f.from)),
			Alarm: check.Contradicts(f.Kind), About: !f.Exact, Scene: f.Scene, Like: "As in", Refs: []string{}}
		// KUDU-3266 is about wrong answers of the masters: two leaders alone are only like it.
		if strings.HasPrefix(f.Scene, s.scene.System) && check.OfGroup(f.Group) == "" && (j.Alarm || f.Kind == check.ElectorateMismatch) {
			j.Like = "This is"
		}
		if j.Rank = check.Rank(j.Kind, j.Alarm); f.Routine {
			j.Rank = check.RankMeant
		}
		for _, r := range f.Refs {
			j.Refs = append(j.Refs, fmt.Sprintf("%s:%d", r.File, r.Line))
		}
		out = append(out, j)
	}
	return out
}
