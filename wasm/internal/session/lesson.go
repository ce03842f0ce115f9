package session

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// SpareServers is the setting by which a sandbox gets more tablet servers.
const SpareServers = "spare-servers"

// Lesson describes the current run.
func (s *Session) Lesson() protocol.Lesson {
	// The linearizability check is slow in a long run. The Learn layout skips it there, because it takes wrong answers
	// from the findings.
	const quickToOrder = 200 // the most operations for which that check is quick
	operations, checkable := s.Run.CountOperations()
	if checkable <= quickToOrder || !s.Learning() {
		s.CompleteChecks()
	}
	r, sc, b, d := s.Data(), s.Tree.Scene, s.Tree.Branch(), s.Display
	s.timeline.read(r.Trace, d.Group())
	out := protocol.Lesson{
		Version: s.version, Revision: s.revision, File: cmp.Or(r.File, s.Library.FileOf(sc)),
		Title: sc.Title, Heading: sc.Heading(), Story: sc.Story, Remember: append([]string{}, sc.Remember...), Intro: r.Opening,
		Question: sc.Question, Next: sc.Next, Happened: append([]string{}, sc.Happened...), Today: sc.Today, AtWork: sc.AtWork,
		Source: sc.Source, Notes: sc.Notes, System: sc.System, Variant: r.Variant.ID, Seed: r.Seed,
		Branch: b.Id, BranchName: b.Name, Units: unitsOf(r), EndUs: d.End(),
		Group: r.Trace.Group(d.Group()), Terms: s.timeline.terms, Marks: s.timeline.marks(r.Illegal, b.Acts),
		Verdict: r.Summary.Verdict, Outcome: r.Summary.Outcome,
		Linearizable: r.Summary.Linearizable, Expectations: r.Summary.Expectations,
		Caveats: r.CaveatTexts, Findings: r.FindingList,
		Recorded: r.Logs.Number > 0, Import: r.Logs.Number, Cluster: r.Logs.Cluster, HistoryMarks: r.Logs.AllMarks,
		Names: namesOf(r), Do: []string{}, Acts: b.DescribeActs(),
		Stops: []protocol.Stop{}, Variants: []protocol.Variant{}, Settings: []protocol.Setting{},
	}
	out.Operations, out.Checkable = operations, checkable
	d.DescribeLanes(&out)
	out.LeadsTo = []protocol.Lead{}
	for _, lead := range sc.LeadsTo {
		out.LeadsTo = append(out.LeadsTo, protocol.Lead(lead))
	}
	traits := vocab.TraitsOf(r.Trace)
	out.Traits = protocol.Traits{Raft: traits.Raft, Ballots: traits.Ballots, Ring: traits.Ring, Catalog: traits.Catalog,
		Disks: traits.Disks, Clocks: traits.Clocks}
	out.AddsNodes = sc.Sandbox && s.Menus().AddsNodes()
	hasSpareServers := slices.ContainsFunc(sc.Settings, func(set engine.Setting) bool { return set.Key == SpareServers })
	out.AddsServers = out.AddsNodes && hasSpareServers && s.Menus().WorksWithRows()
	if o := r.Trace.Header.Origin; o.Known {
		out.BeginsUs, out.Date = strconv.FormatInt(o.At, 10), runs.DateOf(o, 0)
	}
	variants := slices.Clip(sc.Variants)
	if !slices.ContainsFunc(variants, func(v scenes.Variant) bool { return v.ID == r.Variant.ID }) && sc.Knob != nil {
		// The Knob screen may show a variant that is not in the scene's list.
		variants = append(variants, r.Variant)
	}
	for _, v := range variants {
		variant := protocol.Variant{ID: v.ID, Title: v.Title, Text: v.Text, Outcome: fmt.Sprint(v.Outcome)}
		out.Variants = append(out.Variants, variant)
	}
	out.Original = isOriginal(s)
	values := map[string]string{}
	for _, set := range r.Settings {
		values[set.Key] = set.Value
	}
	for _, set := range sc.Settings {
		out.Settings = append(out.Settings, protocol.Setting{
			Key: set.Key, Type: fmt.Sprint(set.Type), Default: r.Variant.Default(set),
			Value: values[set.Key], Values: append([]string{}, set.Values...), Help: set.Help,
		})
	}
	events, questions := r.StopEvents(), r.QuestionIDs()
	for i, stop := range r.Stops {
		subject := s.Run.Subject(i)
		out.Stops = append(out.Stops, protocol.Stop{Name: stop.Name, Added: stop.Added, Question: questions[i],
			Subject: protocol.EventNumber(subject), Event: protocol.EventNumber(events[i]),
			AtUs:    r.Trace.TimeOf(events[i]),
			Caption: stop.Caption, Note: stop.Note, Watch: r.WatchOf(i + 1),
			Occurred: stop.Occurred, Instead: stop.Instead, Decides: stop.Decision != nil && !stop.Decision.Race})
		r.DescribeGrounds(&out.Stops[i], i+1)
	}
	for i, position := range r.Path() {
		out.Stops[position-1].Number = i + 1
	}
	s.Run.DescribeLesson(&out)
	return out
}

// isOriginal reports whether the run is the lesson's own, in which a learner's guesses count.
func isOriginal(s *Session) bool {
	r, sc := s.Data(), s.Tree.Scene
	switch s.Run.(type) {
	case *runs.Scripted:
		hasOwnOptions := r.Variant.ID == sc.DefaultVariant && r.Seed == sc.Seed && len(r.Changed()) == 0
		return hasOwnOptions && !sc.Sandbox && s.Tree.Branch().Parent < 0 && r.Attempt == nil
	case *runs.Recorded:
		return r.Variant.ID == sc.DefaultVariant
	}
	return false
}

// namesOf returns the names of a run's clients and tables that a reader could mistake for ordinary words.
func namesOf(r *runs.Content) []string {
	names := []string{}
	for _, n := range r.Trace.Nodes() {
		if n.Kind == trace.Client && !strings.HasPrefix(n.Name, "client") && len(r.Stops) > 0 {
			names = append(names, n.Name)
		}
	}
	for _, a := range r.Journal {
		if a.Command.Verb == "create-table" && len(a.Command.Args) > 0 {
			names = append(names, a.Command.Args[0])
		}
	}
	sorting.Sort(names)
	return slices.Compact(names)
}
