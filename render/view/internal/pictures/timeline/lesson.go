package timeline

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
)

// ShowWrites loads a lesson's run only up to an instant, so that the timeline does not reveal what comes next. It shows
// the rows of a workload's writes to tablets, and the crashes, pauses and recoveries since the writes began.
func (t *Timeline) ShowWrites(tr *trace.Trace, now service.Instant) {
	t.showUpTo(Run{Trace: tr}, now, func(kind service.Kind) bool { return kind.Tablet != 0 })
	t.fillsStage, t.isEven = false, false
}

// ShowWhole is like ShowWrites, for a timeline that fills the stage. It also shows other kinds of requests, wrong
// answers and network faults. It compresses no time, so that two runs can be compared by the lengths of their bars.
// A close-up is like the sandbox's timeline instead: it compresses quiet times, and has the user's requests beside a workload's.
func (t *Timeline) ShowWhole(tr *trace.Trace, now service.Instant, wrong map[trace.EventID]bool, isCloseUp bool) {
	t.showUpTo(Run{Trace: tr, Wrong: wrong}, now, func(kind service.Kind) bool { return !kind.OfOperator })
	t.fillsStage, t.isEven = true, !isCloseUp
	t.run.SetUpUntil = 0
	// If the run has a workload, the other requests merely set the cluster up, except for the later ones in a close-up.
	if len(t.rows) > 0 && t.rows[0].Routine {
		began := t.rows[0].requests[0].Call
		for i, r := range t.rows {
			t.rows[i].requests = r.requests[firstCalledFrom(r.requests, began):]
		}
		t.rows = slices.DeleteFunc(t.rows, func(r row) bool { return !r.Routine && (!isCloseUp || len(r.requests) == 0) })
		t.run.SetUpUntil = now.At
		sorting.SortStableFunc(t.rows, func(a, b row) int { return cmp.Compare(a.Client, b.Client) })
		t.sortRows()
	}
	for _, id := range tr.Commands() {
		words := strings.Fields(tr.Text(tr.Events[id].Text))
		if id <= now.Event && len(words) > 0 && tr.TimeOf(id) > t.beginning() {
			t.run.Actions = append(t.run.Actions, Action{At: tr.TimeOf(id), Verb: words[0], Args: words[1:]})
		}
	}
	sorting.SortStableFunc(t.run.Actions, func(a, b Action) int { return cmp.Compare(a.At, b.At) })
}

// showUpTo loads the run up to the instant now, with a row for each kind of request that wanted accepts. It also adds
// an action for each crash, pause and recovery after the first request of the top row.
func (t *Timeline) showUpTo(run Run, now service.Instant, wanted func(service.Kind) bool) {
	tr := run.Trace
	t.log.Read(tr)
	run.SetUpUntil = now.At
	t.run, t.present, t.rows, t.inLesson = run, now, t.rows[:0], true
	for _, series := range t.log.Series {
		made := series.MadeBy(now)
		if wanted(series.Kind) && len(made) > 0 {
			t.rows = append(t.rows, t.newRow(series, made))
		}
	}
	t.sortRows()
	for _, id := range t.faults.of(tr) {
		if e := &tr.Events[id]; id <= now.Event && len(t.rows) > 0 && id > t.rows[0].requests[0].Invoke {
			action := Action{At: e.At, Verb: processVerbs[e.Kind], Args: []string{tr.Node(e.Node).Name}}
			t.run.Actions = append(t.run.Actions, action)
		}
	}
}

// processVerbs maps each kind of event that changes a process's state to the command that causes it.
var processVerbs = map[trace.Kind]string{
	trace.Crash: "crash", trace.Start: "restart", trace.Pause: "pause", trace.Resume: "resume",
}

// processFaults caches a run's events of the kinds in processVerbs, so that no frame has to search the trace for them.
type processFaults struct {
	trace  *trace.Trace
	read   int
	events []trace.EventID
}

func (p *processFaults) of(t *trace.Trace) []trace.EventID {
	if !t.Extends(p.trace) {
		*p = processFaults{}
	}
	for p.trace = t; p.read < len(t.Events); p.read++ {
		if processVerbs[t.Events[p.read].Kind] != "" {
			p.events = append(p.events, trace.EventID(p.read))
		}
	}
	return p.events
}

// outageOf returns the outage that a stop's subject refers to, and the index of its row. That is the earliest outage
// that ends after the subject's event.
func (t *Timeline) outageOf(s query.Subject) (first service.Outage, row int, found bool) {
	since := t.run.Trace.TimeOf(s.Event)
	for i, r := range t.rows {
		for _, trouble := range r.troubles {
			k := slices.IndexFunc(trouble.Outages, func(o service.Outage) bool { return o.To > since })
			if k >= 0 && (!found || trouble.Outages[k].From < first.From) {
				first, row, found = trouble.Outages[k], i, true
			}
		}
	}
	return first, row, found
}

// BarOf returns the rectangle in which Draw draws the outage that a stop points at. It reports false if there is no
// such outage, or if some rows do not fit.
func (t *Timeline) BarOf(s query.Subject, area draw.Rect) (draw.Rect, bool) {
	outage, row, found := t.outageOf(s)
	f := t.frameIn(area)
	rows := f.arrangeRows()
	if !found || len(rows) != len(t.rows) {
		return draw.Rect{}, false
	}
	bar := paint.Inset(f.troubleBar(outage, rows[row].band), 1)
	place := func(p draw.Point) draw.Point { return area.Min.Add(p.X*f.magnification, p.Y*f.magnification) }
	return draw.Rect{Min: place(bar.Min), Max: place(bar.Max)}, true
}
