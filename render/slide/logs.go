package slide

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// mostNoticed is how many stops the story of logs has: as many as somebody steps through.
const mostNoticed = 12

// OfLogs returns the story of one cluster in logs, -1 for the first: it stops at what stands out.
func OfLogs(title string, t *trace.Trace, findings []check.Finding, cluster int) (Story, error) {
	var all []int
	for _, n := range t.Nodes() {
		all = append(all, n.Cluster)
	}
	sorting.Sort(all)
	all = slices.Compact(all)
	switch {
	case len(all) == 0:
		return Story{}, errors.New("the trace has no nodes")
	case cluster == -1:
		cluster = all[0]
	case !slices.Contains(all, cluster):
		return Story{}, fmt.Errorf("there is no cluster %d; valid: %s", cluster, strings.Trim(fmt.Sprint(all), "[]"))
	}
	t, findings = check.OfCluster(t, findings, cluster)
	story := Story{Trace: t, Title: title, Opening: opening(t), Illegal: check.Illegal(t, findings)}
	if t.Header.Lesson == nil {
		story.Stops = noticed(t, findings)
		return story, nil
	}
	carried := OfLesson(title, t)
	maps.Copy(carried.Illegal, story.Illegal)
	return carried, nil
}

// OfLesson returns the story of a trace of one cluster that carries its stops.
func OfLesson(title string, t *trace.Trace) Story {
	lesson := t.Header.Lesson
	story := Story{Trace: t, Title: title, Opening: opening(t), Summary: lesson.Summary, Illegal: query.WrongAnswers(lesson)}
	for _, stop := range lesson.Stops {
		story.Stops = append(story.Stops, Stop{Event: stop.Event, Caption: trace.Visible(stop.Caption)})
		story.Shown = append(story.Shown, query.FocusOf(t, stop))
		grounds := Grounds{Note: stop.Note, Lines: stop.Lines(), Remark: stop.Remark, Reworded: stop.Reworded}
		story.Grounds = append(story.Grounds, grounds)
	}
	return story
}

// noticed makes stops of findings: those that misled somebody first, as far as there is room, and all in the order of time.
// What is told again within a second is told once, and what others saw of an accident not at all.
func noticed(t *trace.Trace, findings []check.Finding) []Stop {
	type place struct {
		Stop
		rank int
		kind string
		from trace.Time
	}
	if len(t.Events) == 0 { // a stop is at an event
		return nil
	}
	var all []place
	for _, f := range findings {
		rank := check.Rank(f.Kind, check.Contradicts(f.Kind))
		isRepeated := func(p place) bool { return p.kind == f.Kind && f.From-p.from < 1_000_000 }
		if rank > check.RankHappened || f.Routine || f.Doubtful || slices.ContainsFunc(all, isRepeated) {
			continue
		}
		all = append(all, place{Stop{Event: shows(t, f), Caption: check.Caption(f.Kind, f.Text)}, rank, f.Kind, f.From})
	}
	sorting.SortStableFunc(all, func(a, b place) int { return a.rank - b.rank })
	all = all[:min(len(all), mostNoticed)]
	sorting.SortStableFunc(all, func(a, b place) int { return cmp.Compare(a.Event, b.Event) })
	all = slices.CompactFunc(all, func(a, b place) bool { return a.Event == b.Event })
	var stops []Stop
	for _, p := range all {
		stops = append(stops, p.Stop)
	}
	if len(stops) == 0 {
		return accidents(t)
	}
	return stops
}

// accidents makes stops of the first pauses and crashes, where nothing else stands out.
func accidents(t *trace.Trace) (stops []Stop) {
	words := map[trace.Kind]string{trace.Pause: " is paused", trace.Crash: " crashes"}
	for i, e := range t.Events {
		if words[e.Kind] == "" || e.Node == 0 || t.ShutDown(trace.EventID(i)) || len(stops) == mostNoticed {
			continue
		}
		caption := t.Node(e.Node).Name + words[e.Kind]
		if e.Prov == trace.Inferred {
			caption += ": no line says so, it is inferred"
		}
		stops = append(stops, Stop{Event: trace.EventID(i), Caption: caption + "."})
	}
	return stops
}

// shows returns the event at which a finding can be seen: the answer that was wrong, else where it begins.
func shows(t *trace.Trace, f check.Finding) trace.EventID {
	if check.Contradicts(f.Kind) && len(f.Events) > 0 {
		return f.Events[len(f.Events)-1]
	}
	next := min(t.At(f.From-1)+1, trace.EventID(len(t.Events)-1))
	return t.At(t.Events[next].At)
}

// opening says whose logs these are.
func opening(t *trace.Trace) string {
	const most = 12
	var names []string
	for _, n := range t.Nodes() {
		if n.Kind != trace.Client {
			names = append(names, n.Name)
		}
	}
	if len(names) == 0 {
		return "What clients did; there is no log of a node."
	}
	words := strings.Join(names[:min(len(names), most)], ", ")
	if more := len(names) - most; more > 0 {
		words += fmt.Sprintf(" and %d more", more)
	}
	return "Logs of " + words + "."
}
