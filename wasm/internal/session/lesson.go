package session

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// Lesson describes the current run.
func (s *Session) Lesson() protocol.Lesson {
	run, report := s.run(), s.report
	b := s.branches[s.current]
	out := protocol.Lesson{
		Version: s.version, Revision: s.revision, Do: []string{}, Title: s.scene.Title, Heading: s.scene.Heading(), Story: s.scene.Story, Remember: append([]string{}, s.scene.Remember...),
		Intro:  s.opening(),
		Source: s.scene.Source, Notes: s.scene.Notes, System: s.scene.System, Group: run.Trace.Group(s.model.Group),
		Variant: run.Variant.ID, Seed: run.Seed, EndUs: s.end(), Terms: terms(run.Trace, s.model.Group),
		Marks: s.marks(), Branch: b.id, BranchName: b.name, Verdict: report.Verdict, Outcome: report.Outcome,
		Linearizable: report.Linearizable, Expectations: report.Expectations, Operations: len(report.Operations), Checkable: check.Checkable(run.Trace),
		Caveats: s.caveats(), Units: s.units(), Acts: []protocol.Act{}, Stops: []protocol.Stop{}, Findings: []protocol.Finding{},
		Variants: []protocol.Variant{}, Settings: []protocol.Setting{}, File: s.fileOf(), Trace: s.traced(),
		LanesHeight: s.lanes.Height(), LanesText: strings.Join(s.lanes.Sentences(0), " "),
	}
	if c := s.capture(); c != nil {
		out.Recorded, out.Import, out.Cluster, out.HistoryMarks = true, c.number, s.cluster(), len(c.Marks)
	}
	if o := run.Trace.Header.Origin; o.Known {
		out.BeginsUs, out.Date = strconv.FormatInt(o.At, 10), dateOf(o, 0)
	}
	if s.traced() {
		out.Heading, out.Verdict = "Trace · "+s.file, ""
		if s.capture() != nil {
			out.Heading = "Logs · " + s.file
		}
	}
	for _, v := range s.scene.Variants {
		out.Variants = append(out.Variants, protocol.Variant{ID: v.ID, Text: v.Text, Outcome: fmt.Sprint(v.Outcome)})
	}
	values := map[string]string{}
	for _, set := range run.Settings {
		values[set.Key] = set.Value
	}
	for _, set := range s.scene.Settings {
		out.Settings = append(out.Settings, protocol.Setting{Key: set.Key, Type: fmt.Sprint(set.Type), Default: run.Variant.Default(set), Value: values[set.Key],
			Values: append([]string{}, set.Values...), Help: set.Help})
	}
	events := run.StopEvents()
	for i, stop := range run.Stops {
		out.Stops = append(out.Stops, protocol.Stop{Subject: ordinal(s.subject(i)), Event: ordinal(events[i]), AtUs: run.Trace.TimeOf(events[i]), Caption: stop.Caption, Note: stop.Note,
			Occurred: stop.Occurred, Instead: stop.Instead})
	}
	if b.live == nil {
		out.Axis = axis(out)
	} else {
		out.Axis, out.Verdict = []protocol.Knot{{}, {AtUs: s.horizon, X: 1}}, ""
		out.Do, out.Outcome = live.FormatActions(b.live.journal[b.live.scripted:]), s.outcomeSoFar()
	}
	for _, a := range b.acts {
		out.Acts = append(out.Acts, protocol.Act{After: ordinal(a.After), Text: a.Command.String()})
	}
	if s.capture() != nil {
		out.Findings = s.found
		return out
	}
	for _, f := range run.Findings {
		j := protocol.Finding{Kind: f.Kind, Title: check.Title(f.Kind), Text: f.Text, FromUs: f.From, ToUs: f.To, AtUs: f.From, Alarm: s.alarming(f), Refs: []string{}}
		j.Rank = check.Rank(j.Kind, j.Alarm)
		if len(f.Events) > 0 {
			j.AtUs = run.Trace.TimeOf(f.Events[len(f.Events)-1])
			j.Event = ordinal(f.Events[len(f.Events)-1])
		}
		out.Findings = append(out.Findings, j)
	}
	return out
}

// axis returns the scale that stage, tape and lanes share.
func axis(l protocol.Lesson) []protocol.Knot {
	var stops []trace.Time
	for _, stop := range l.Stops {
		stops = append(stops, stop.AtUs)
	}
	scale := view.NewAxis(l.EndUs, stops, 0, 1)
	times := append([]trace.Time{0, max(1, l.EndUs)}, stops...)
	slices.Sort(times)
	knots := []protocol.Knot{}
	for _, at := range slices.Compact(times) {
		knots = append(knots, protocol.Knot{AtUs: at, X: scale.X(at)})
	}
	return knots
}

// alarming tells what went wrong from the circumstances in which it did.
func (s *Session) alarming(f check.Finding) bool {
	circumstances := []string{check.DualLeader, check.StaleLeader, check.BurntTerm}
	if !check.Contradicts(f.Kind) {
		return !slices.Contains(circumstances, f.Kind)
	}
	for _, e := range slices.Backward(f.Events) {
		if s.run().Trace.Events[e].Kind == trace.Return {
			return s.model.Illegal[e]
		}
	}
	return false
}

// terms returns when each new leader's term began to count.
func terms(t *trace.Trace, g trace.GroupID) []protocol.Term {
	out, cursor, highest := []protocol.Term{}, t.Cursor(), uint64(0)
	for e := range trace.EventID(len(t.Events)) {
		for _, c := range t.Changes(e) {
			if c.Group != g || c.Field != trace.FieldRole || c.Forget || trace.Role(c.Value) != trace.Leader {
				continue
			}
			cursor.Seek(e)
			term, ok := cursor.Node(c.Node).In(g).Term.Get()
			if ok && term > highest {
				highest = term
				out = append(out, protocol.Term{AtUs: t.Events[e].At, Term: term})
			}
		}
	}
	return out
}

// marks lists faults, elections, findings and commands given by hand, by time.
func (s *Session) marks() []protocol.Mark {
	run := s.run()
	t := run.Trace
	out := []protocol.Mark{}
	term := "t%d"
	if slices.ContainsFunc(t.Nodes(), func(n trace.Node) bool { return len(n.Name) == 2 && n.Name[0] == 't' }) {
		term = "term %d" // t1 is a tablet server
	}
	for i, e := range t.Events {
		name := func() string { return t.Node(e.Node).Name }
		switch {
		case e.Kind == trace.Pause && e.Node != 0:
			out = append(out, protocol.Mark{AtUs: e.At, Kind: "pause", Text: name(), Title: name() + " is paused"})
		case e.Kind == trace.Crash && e.Node != 0 && !view.Absent(t, trace.Crashed, e.At):
			if !t.ShutDown(trace.EventID(i)) {
				out = append(out, protocol.Mark{AtUs: e.At, Kind: "crash", Text: name(), Title: name() + " crashes"})
			}
		case e.Kind == trace.Elected && e.Group == s.model.Group:
			out = append(out, protocol.Mark{AtUs: e.At, Kind: "election", Text: fmt.Sprintf(term, e.Term), Title: fmt.Sprintf("%s is elected in term %d", name(), e.Term)})
		}
	}
	for e := range s.model.Illegal {
		out = append(out, protocol.Mark{AtUs: t.Events[e].At, Kind: "finding", Text: "wrong answer", Title: "a wrong answer"})
	}
	for _, a := range s.branches[s.current].acts {
		out = append(out, protocol.Mark{AtUs: t.TimeOf(a.After), Kind: "hand", Text: a.Command.Verb, Title: "by hand: " + a.Command.String()})
	}
	slices.SortStableFunc(out, func(a, b protocol.Mark) int { return int(a.AtUs - b.AtUs) })
	return out
}

func (s *Session) Entries() []protocol.CatalogueEntry {
	out := []protocol.CatalogueEntry{}
	for _, e := range s.catalogue {
		words := e.Heading()
		if e.file != "" {
			words += " (" + e.file + ")"
		}
		out = append(out, protocol.CatalogueEntry{ID: e.ID, Heading: words, Kind: e.Kind, InCourse: e.InCourse(), Own: e.Chapter == "", File: e.file,
			Title: e.Title, Source: e.Source, Chapter: cmp.Or(e.Chapter, "Your scenes")})
	}
	return out
}
