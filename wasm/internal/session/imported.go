package session

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/player"
	"tabletop/render/postmortem"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// importedRun is a trace from a file, or one cluster of some logs. Its steps are its events, and nothing in it can be changed.
type importedRun struct {
	runData
	heading string
	refusal error              // of commands and settings
	capture *capture           // has the clusters that are the scene's variants; a trace from a file has no variants
	told    []protocol.Finding // those that take the place of an event's caption

	whole    *importedRun  // the logs, while one of their incidents is watched
	original *trace.Lesson // the stops that the trace came with, nil for none
	key      lessonKey     // of the edits to those
}

// importTrace reads a trace that was written earlier.
func importTrace(f protocol.File) (*importedRun, error) {
	t, err := readTrace(f.Text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.Name, err)
	}
	h := t.Header
	var checked check.Report
	if h.Lesson == nil || !h.Lesson.Excerpt {
		checked = check.Check(t)
	}
	run := &scenes.Run{
		Scene:   &scenes.Scene{ID: h.Scene, Title: f.Name, System: h.System, Source: f.Name},
		Variant: scenes.Variant{ID: h.Variant}, Seed: h.Seed, Settings: h.Settings, Trace: t, Hash: trace.Hash(t),
		Findings: checked.Findings, Outcome: check.OutcomeOf(t, checked.Findings), Linearizable: checked.Linearizable, Caveats: checked.Caveats,
	}
	r := &importedRun{runData: newRunData(run), heading: "Trace · " + f.Name,
		refusal: fmt.Errorf("%s is a trace: its variant, seed and settings are fixed, and it takes no commands", f.Name)}
	r.file, r.opening = f.Name, fmt.Sprintf("A finished trace of %d events", len(t.Events))
	if h.Scene != "" {
		r.opening += fmt.Sprintf(": scene %s, variant %s, seed %d", h.Scene, h.Variant, h.Seed)
	}
	r.opening += "."
	r.fromLogs = slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Prov != trace.Simulated })
	if !r.carries() {
		return r, nil
	}
	if h.Lesson.Excerpt {
		r.caveats = []string{"This file holds only the time of one incident, so its answers are not checked again."}
	}
	maps.Copy(r.illegal, query.WrongAnswers(h.Lesson))
	r.original, r.key = h.Lesson, lessonKey{hash: fmt.Sprintf("%x", sha256.Sum256([]byte(f.Text)))}
	return r.withLesson(h.Lesson), nil
}

// readTrace reads a trace, or the one that a saved post-mortem holds.
func readTrace(text string) (t *trace.Trace, err error) {
	if postmortem.Is(text) {
		if text, err = postmortem.Trace(text); err != nil {
			return nil, err
		}
	}
	return trace.Read(strings.NewReader(text))
}

// importCluster returns one cluster of some logs. The clusters are offered as variants are: nothing is compared across them.
func importCluster(c *capture, cluster int) (*importedRun, error) {
	t := c.whole
	sc := &scenes.Scene{Title: c.Name, System: t.Header.System, Source: c.Name, Variants: c.clusters()}
	if cluster >= len(sc.Variants) {
		return nil, fmt.Errorf("%s: there is no cluster %d", c.Name, cluster)
	}
	if t.Clusters() > 1 {
		t, _ = t.OfCluster(cluster)
	}
	run := &scenes.Run{Scene: sc, Variant: sc.Variants[cluster], Trace: t, Outcome: check.Anomaly, Linearizable: c.Linearizable, Hash: c.Hash}
	if len(c.Illegal[cluster]) == 0 {
		run.Outcome = check.OutcomeOf(t, nil)
	}
	r := &importedRun{runData: c.describe(run, cluster), heading: "Logs · " + c.Name, capture: c,
		refusal: errors.New("logs tell what happened: they take no commands")}
	r.file, r.caveats, r.told, r.logs.warnings = c.Name, texts(c.Caveats), r.findingList, c.warnings(t, cluster)
	r.opening = "What clients did. There is no log from any node."
	if who := serversOf(t.Nodes(), 12); who != "" {
		r.opening = "Logs of " + who + "."
	}
	if run.Stops = scenes.CarriedStops(t); r.carries() {
		r.opening = cmp.Or(t.Header.Lesson.Title, c.Name) + "."
	}
	return r, nil
}

// carries reports whether the trace has stops of its own, so that it plays as a lesson.
func (r *importedRun) carries() bool { return r.Trace.Header.Lesson != nil }

// showImported begins an imported run. One with stops of its own stands at the first, and has them as they were edited.
func (s *Session) showImported(r *importedRun) {
	if edited := s.Library.edits[r.key]; edited != nil && r.original != nil {
		r = r.withLesson(edited)
	}
	if s.start(r, scenes.Options{}); r.carries() {
		s.player.SetUnit(player.UnitStop)
		s.player.SeekEvent(r.StopEvents()[0])
	}
}

func (r *importedRun) open() run { return r }

func (r *importedRun) simulation() (simulation, error) { return nil, r.refusal }

// otherCluster returns the cluster of the same logs that is offered as a variant.
func (r *importedRun) otherCluster(variant string) (*importedRun, error) {
	i := slices.IndexFunc(r.Scene.Variants, func(v scenes.Variant) bool { return v.ID == variant })
	if i < 0 {
		return nil, r.refusal
	}
	return importCluster(r.capture, i)
}

func (r *importedRun) describePlace(out *protocol.State, p *player.Player) {
	if out.Trace = true; len(r.Stops) > 0 { // an incident is watched
		r.runData.describePlace(out, p)
		return
	}
	out.Step, out.Steps, out.Caption = out.Event, out.Events, r.opening
	if out.Event > 0 {
		out.Caption = cmp.Or(r.foundAt(p), view.Sentence(r.Trace, numbered(out.Event)))
	}
}

func (r *importedRun) describeLesson(out *protocol.Lesson) {
	out.Trace, out.Heading, out.Verdict, out.Axis = true, r.heading, "", axis(*out)
	if !r.carries() {
		return
	}
	lesson := r.Trace.Header.Lesson
	if out.Carried = r.whole == nil; out.Carried {
		out.Title = strings.TrimSuffix(r.file+" · "+lesson.Title, " · ")
	}
	for i, stop := range lesson.Stops {
		out.Stops[i].Scene = stop.Scene
	}
	if r.editable() {
		out.Editing = &protocol.Editing{
			Title:          lesson.Title,
			Dropped:        len(r.original.Stops) - len(lesson.Stops),
			LongestCaption: longestCaption,
			LongestRemark:  longestRemark,
			Holds:          postmortem.Holds,
		}
	}
}

// foundAt tells the finding of the logs that a step by finding would have led here for, the alarming one first; empty for
// none.
func (r *importedRun) foundAt(p *player.Player) string {
	event, at := p.Position()
	if p.Moving() || event != r.Trace.At(at) {
		return ""
	}
	words, rank := "", check.RankExplains+1
	for _, f := range r.told {
		if f.AtUs == at && f.Rank < rank {
			words, rank = check.Caption(f.Kind, f.Text), f.Rank
		}
	}
	return words
}

// firstSight returns where logs are opened: at what misled somebody, else at the first finding that matters, both the longest of their
// kind, as the summary has them; else at the first accident, else at what goes along with one, else where a node is first seen to run or
// to have a role. Before that the stage is empty.
func (r *importedRun) firstSight() trace.Time {
	t := r.Trace
	event := func(is func(trace.EventID) bool) trace.Time {
		for e := range trace.EventID(len(t.Events)) {
			if is(e) {
				return t.Events[e].At
			}
		}
		return -1
	}
	finding := func(rank int) trace.Time {
		i := slices.IndexFunc(r.findingList, func(f protocol.Finding) bool { return f.Rank == rank })
		if i < 0 {
			return -1
		}
		first := r.findingList[i]
		for _, f := range r.findingList[i:] {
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

// recordedRun is a lesson that is played on logs: it has the stops of a script, and no simulation.
type recordedRun struct{ runData }

// playRecorded plays a recorded scene on its logs, which the worker has read before.
func playRecorded(sc *scenes.Scene, o scenes.Options, c *capture) (*recordedRun, error) {
	switch {
	case c == nil:
		return nil, fmt.Errorf("%s is recorded: its logs are not read yet", sc.ID)
	case o.Seed != 0 || len(o.Settings) > 0 || len(o.Acts) > 0:
		return nil, fmt.Errorf("%s is recorded: it has no seed and no settings, and takes no commands", sc.ID)
	}
	run, err := sc.Play(c.whole, o.Variant)
	if err != nil {
		return nil, err
	}
	r := &recordedRun{c.describe(run, run.Variant.Cluster())}
	r.hidesEnd = true
	r.quoteStops(c.Quotes[run.Variant.Cluster()])
	return r, nil
}

func (r *recordedRun) open() run { return r }

func (r *recordedRun) simulation() (simulation, error) {
	return nil, fmt.Errorf("%s is recorded: it takes no commands", r.Scene.ID)
}
