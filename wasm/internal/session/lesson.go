package session

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// Lesson describes the current run.
func (s *Session) Lesson() protocol.Lesson {
	r, sc, b, d := s.run.data(), s.tree.scene, s.tree.branch(), &s.Display
	out := protocol.Lesson{
		Version: s.version, Revision: s.revision, File: cmp.Or(r.file, s.Library.fileOf(sc)),
		Title: sc.Title, Heading: sc.Heading(), Story: sc.Story, Remember: append([]string{}, sc.Remember...), Intro: r.opening,
		Source: sc.Source, Notes: sc.Notes, System: sc.System, Variant: r.Variant.ID, Seed: r.Seed,
		Branch: b.id, BranchName: b.name, Units: unitsOf(r), EndUs: d.end(),
		Group: r.Trace.Group(d.model.Group), Terms: terms(r.Trace, d.model.Group), Marks: marks(r, d.model.Group, b.acts),
		Verdict: r.report.Verdict, Outcome: r.report.Outcome, Linearizable: r.report.Linearizable, Expectations: r.report.Expectations,
		Operations: len(r.report.Operations), Checkable: check.Checkable(r.Trace), Caveats: r.caveats, Findings: r.findingList,
		Recorded: r.logs.number > 0, Import: r.logs.number, Cluster: r.logs.cluster, HistoryMarks: r.logs.allMarks,
		LanesHeight: d.lanes.Height(), LanesText: strings.Join(d.lanes.Sentences(0), " "),
		Do: []string{}, Acts: []protocol.Act{}, Stops: []protocol.Stop{}, Variants: []protocol.Variant{}, Settings: []protocol.Setting{},
	}
	if o := r.Trace.Header.Origin; o.Known {
		out.BeginsUs, out.Date = strconv.FormatInt(o.At, 10), dateOf(o, 0)
	}
	for _, v := range sc.Variants {
		out.Variants = append(out.Variants, protocol.Variant{ID: v.ID, Text: v.Text, Outcome: fmt.Sprint(v.Outcome)})
	}
	values := map[string]string{}
	for _, set := range r.Settings {
		values[set.Key] = set.Value
	}
	for _, set := range sc.Settings {
		out.Settings = append(out.Settings, protocol.Setting{Key: set.Key, Type: fmt.Sprint(set.Type), Default: r.Variant.Default(set),
			Value: values[set.Key], Values: append([]string{}, set.Values...), Help: set.Help})
	}
	events := r.StopEvents()
	for i, stop := range r.Stops {
		out.Stops = append(out.Stops, protocol.Stop{Subject: ordinal(s.run.subject(i)), Event: ordinal(events[i]), AtUs: r.Trace.TimeOf(events[i]),
			Caption: stop.Caption, Note: stop.Note, Occurred: stop.Occurred, Instead: stop.Instead})
	}
	for _, a := range b.acts {
		out.Acts = append(out.Acts, protocol.Act{After: ordinal(a.After), Text: a.Command.String()})
	}
	s.run.describeLesson(&out)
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
func marks(r *runData, group trace.GroupID, acts []engine.Act) []protocol.Mark {
	t := r.Trace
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
		case e.Kind == trace.Elected && e.Group == group:
			out = append(out, protocol.Mark{AtUs: e.At, Kind: "election", Text: fmt.Sprintf(term, e.Term), Title: fmt.Sprintf("%s is elected in term %d", name(), e.Term)})
		}
	}
	for e := range r.illegal {
		out = append(out, protocol.Mark{AtUs: t.Events[e].At, Kind: "finding", Text: "wrong answer", Title: "a wrong answer"})
	}
	for _, a := range acts {
		out = append(out, protocol.Mark{AtUs: t.TimeOf(a.After), Kind: "hand", Text: a.Command.Verb, Title: "by hand: " + a.Command.String()})
	}
	slices.SortStableFunc(out, func(a, b protocol.Mark) int { return int(a.AtUs - b.AtUs) })
	return out
}
