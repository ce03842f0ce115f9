package runs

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
	"tabletop/internal/export/postmortem"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// Imported is a run that shows a trace from a file, or one cluster of some logs. It steps from event to event, and
// takes no commands.
type Imported struct {
	Content
	heading string
	Refusal error    // the error to return for any command or change of settings
	Capture *Capture // the imported logs; nil for a trace from a file
	// captionFindings are the findings whose text is shown as the caption while the player is at their event.
	captionFindings []protocol.Finding

	whole    *Imported     // the run of the whole logs, while this run shows one of their incidents
	Original *trace.Lesson // the stops that the trace came with, nil for none
	Key      LessonKey     // the key under which the library stores edits to the stops
}

// ImportTrace reads a trace that was written earlier.
func ImportTrace(f protocol.File) (*Imported, error) {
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
		Findings: checked.Findings, Outcome: check.OutcomeOf(t, checked.Findings),
		Linearizable: checked.Linearizable, Caveats: checked.Caveats,
	}
	r := &Imported{Content: newContent(run), heading: "Trace · " + f.Name,
		Refusal: fmt.Errorf("%s is a trace: its variant, seed and settings are fixed, and it takes no commands", f.Name)}
	r.File, r.Opening = f.Name, fmt.Sprintf("A finished trace of %d events", len(t.Events))
	if h.Scene != "" {
		r.Opening += fmt.Sprintf(": scene %s, variant %s, seed %d", h.Scene, h.Variant, h.Seed)
	}
	r.Opening += "."
	r.FromLogs = slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Prov != trace.Simulated })
	if !r.CarriesStops() {
		return r, nil
	}
	if h.Lesson.Excerpt {
		r.CaveatTexts = []string{"This file holds only the time of one incident, so its answers are not checked again."}
	}
	maps.Copy(r.Illegal, query.WrongAnswers(h.Lesson))
	r.Original, r.Key = h.Lesson, LessonKey{Hash: fmt.Sprintf("%x", sha256.Sum256([]byte(f.Text)))}
	return r.WithLesson(h.Lesson), nil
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

// ImportCluster returns the run of one cluster of some logs. The page offers the clusters as if they were variants of a
// scene.
func ImportCluster(c *Capture, cluster int) (*Imported, error) {
	t := c.whole
	sc := &scenes.Scene{Title: c.Name, System: t.Header.System, Source: c.Name, Variants: c.clusters()}
	if cluster >= len(sc.Variants) {
		return nil, fmt.Errorf("%s: there is no cluster %d", c.Name, cluster)
	}
	if t.Clusters() > 1 {
		t, _ = t.OfCluster(cluster)
	}
	run := &scenes.Run{Scene: sc, Variant: sc.Variants[cluster], Trace: t,
		Outcome: check.Anomaly, Linearizable: c.Linearizable, Hash: c.Hash}
	if len(c.Illegal[cluster]) == 0 {
		run.Outcome = check.OutcomeOf(t, nil)
	}
	r := &Imported{Content: c.Describe(run, cluster), heading: "Logs · " + c.Name, Capture: c,
		Refusal: errors.New("logs tell what happened: they take no commands")}
	r.File, r.CaveatTexts, r.captionFindings, r.Logs.Warnings = c.Name, texts(c.Caveats), r.FindingList, c.warnings(t, cluster)
	r.Opening = "What clients did. There is no log from any node."
	if who := serversOf(t.Nodes(), 12); who != "" {
		r.Opening = "Logs of " + who + "."
	}
	run.Stops = scenes.CarriedStops(t)
	if r.CarriesStops() {
		r.Opening = cmp.Or(t.Header.Lesson.Title, c.Name) + "."
	}
	return r, nil
}

// CarriesStops reports whether the trace has stops of its own, so that it plays as a lesson.
func (r *Imported) CarriesStops() bool { return r.Trace.Header.Lesson != nil }

func (r *Imported) Open() Run { return r }

func (r *Imported) Simulation() (Simulation, error) { return nil, r.Refusal }

// OtherCluster returns another cluster of the same logs, by its variant id.
func (r *Imported) OtherCluster(variant string) (*Imported, error) {
	i := slices.IndexFunc(r.Scene.Variants, func(v scenes.Variant) bool { return v.ID == variant })
	if i < 0 {
		return nil, r.Refusal
	}
	return ImportCluster(r.Capture, i)
}

func (r *Imported) DescribePlace(out *protocol.State, p *player.Player) {
	out.Trace = true
	if len(r.Stops) > 0 { // Only a run that plays an incident has stops.
		r.Content.DescribePlace(out, p)
		return
	}
	out.Position, out.Step, out.Steps, out.Caption = out.Event, out.Event, out.Events, r.Opening
	if out.Event > 0 {
		out.Caption = cmp.Or(r.foundAt(p), view.Sentence(r.Trace, protocol.EventID(out.Event)))
	}
}

func (r *Imported) DescribeLesson(out *protocol.Lesson) {
	out.Trace, out.Heading, out.Verdict, out.Axis = true, r.heading, "", axis(*out)
	if !r.CarriesStops() {
		return
	}
	lesson := r.Trace.Header.Lesson
	out.Carried = r.whole == nil
	if out.Carried {
		out.Title = strings.TrimSuffix(r.File+" · "+lesson.Title, " · ")
	}
	for i, stop := range lesson.Stops {
		out.Stops[i].Scene = stop.Scene
	}
	if r.Editable() {
		out.Editing = &protocol.Editing{
			Title:          lesson.Title,
			Dropped:        len(r.Original.Stops) - len(lesson.Stops),
			Saved:          len(lesson.Stops),
			LongestCaption: LongestCaption,
			LongestRemark:  LongestRemark,
			Holds:          postmortem.Holds,
		}
	}
}

// foundAt returns the caption of the finding at the player's position, or "" if there is none. Of several findings it
// picks the most serious.
func (r *Imported) foundAt(p *player.Player) string {
	event, at := p.Position()
	if p.Moving() || event != r.Trace.At(at) {
		return ""
	}
	words, rank := "", check.RankExplains+1
	for _, f := range r.captionFindings {
		if f.AtUs == at && f.Rank < rank {
			words, rank = check.Caption(f.Kind, f.Text), f.Rank
		}
	}
	return words
}

// OpeningTime returns the time at which the page opens logs. In order of preference, that is the time of:
//
//   - a finding that misled a client, or else any other important finding;
//   - the first pause or crash;
//   - a finding that only accompanies a fault;
//   - the first event that shows a node's process or role, before which the stage is empty.
//
// Among findings of the same kind it takes the longest, as the summary does.
func (r *Imported) OpeningTime() trace.Time {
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
		i := slices.IndexFunc(r.FindingList, func(f protocol.Finding) bool { return f.Rank == rank })
		if i < 0 {
			return -1
		}
		first := r.FindingList[i]
		for _, f := range r.FindingList[i:] {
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
	candidates := []trace.Time{
		finding(check.RankMisled), finding(check.RankHappened), event(accident), finding(check.RankBeside), event(sign),
	}
	for _, at := range candidates {
		if at >= 0 {
			return at
		}
	}
	return 0
}

// Recorded is a lesson that is played on logs. It has the stops of a script, but nothing is simulated.
type Recorded struct{ Content }

// PlayRecorded plays a recorded scene on its logs, which the worker has read before.
func PlayRecorded(sc *scenes.Scene, o scenes.Options, c *Capture) (*Recorded, error) {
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
	r := &Recorded{c.Describe(run, run.Variant.Cluster())}
	r.HidesEnd = true
	r.quoteStops(c.Quotes[run.Variant.Cluster()])
	return r, nil
}

func (r *Recorded) Open() Run { return r }

func (r *Recorded) Simulation() (Simulation, error) {
	return nil, fmt.Errorf("%s is recorded: it takes no commands", r.Scene.ID)
}

// Screen returns the screen on which the run is shown.
func (r *Imported) Screen() screen.Kind {
	switch {
	case r.whole != nil:
		return screen.Watch
	case r.CarriesStops():
		return screen.Stop
	case r.Capture == nil:
		return screen.Trace
	}
	return screen.Incident
}
