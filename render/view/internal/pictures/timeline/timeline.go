// Package timeline draws the results of the clients' requests over time. It has a row for each kind of request, the
// user's actions above the rows, and the clock below them.
package timeline

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
)

// Timeline shows the clients' requests over time, and follows a run as it grows. It shows the run up to the
// latest instant that the user has seen, so the rows stay in place while the user drags the clock to an earlier time.
type Timeline struct {
	run     Run
	log     service.Log
	present service.Instant
	rows    []row
	// faults caches the crashes, pauses and recoveries, which a lesson's timeline shows as its actions.
	faults   processFaults
	inLesson bool // The timeline is part of a lesson, so its clock cannot be dragged.

	fillsStage bool   // The timeline replaces the cluster's picture.
	isEven     bool   // Nothing is compressed or covered, so that two runs can be compared by their bars and ticks.
	title      string // what the rows show, if they are of two runs
}

// Run is what a timeline shows.
type Run struct {
	Trace *trace.Trace
	// SetUpUntil is when the cluster was ready for the user. The timeline begins there, or at an earlier action or
	// workload.
	SetUpUntil trace.Time
	Actions    []Action               // in order, and without the user's requests, which have rows
	Wrong      map[trace.EventID]bool // the Return events of wrong answers
	// SeenUntil is where the timeline ends if the engine has run ahead of the picture. If it is zero, the whole trace is shown.
	SeenUntil service.Instant
}

// Action is a command that was given to the cluster.
type Action struct {
	At   trace.Time
	Verb string
	Args []string
}

// row is one row of the timeline, and holds all the requests of one kind.
type row struct {
	service.Kind
	name     string // set only where two runs are compared
	requests []service.Request
	troubles []service.Disturbance
	wrong    []service.Request // the requests that got a wrong answer
}

// Show loads a run. If the run continues the one shown before, only its new events are read.
func (t *Timeline) Show(run Run) {
	t.run, t.title = run, ""
	t.log.Read(run.Trace)
	t.present = cmp.Or(run.SeenUntil, service.Instant{Event: trace.EventID(len(run.Trace.Events) - 1), At: run.Trace.End()})
	t.rows = t.rows[:0]
	beginning := t.beginning()
	for _, series := range t.log.Series {
		requests := series.MadeBy(t.present)
		requests = requests[firstCalledFrom(requests, beginning):]
		if len(requests) > 0 && !series.OfOperator { // An operator's change is marked as an action, and needs no row.
			t.rows = append(t.rows, t.newRow(series, requests))
		}
	}
	t.sortRows()
}

// newRow builds a row from the given requests of a series.
func (t *Timeline) newRow(series *service.Series, requests []service.Request) row {
	isEarlier := func(d service.Disturbance) bool { return d.From < requests[0].Call }
	troubles := slices.DeleteFunc(series.DisturbancesAt(t.present), isEarlier)
	return row{Kind: series.Kind, requests: requests, troubles: troubles, wrong: t.wronglyAnswered(requests)}
}

func (t *Timeline) sortRows() {
	// The workload's rows come first, so that they keep their order when the user's requests add rows.
	sort.SliceStable(t.rows, func(i, j int) bool { return t.rows[i].Routine && !t.rows[j].Routine })
}

func (t *Timeline) beginning() trace.Time {
	at := min(t.run.SetUpUntil, t.present.At)
	if len(t.run.Actions) > 0 {
		at = min(at, t.run.Actions[0].At)
	}
	for _, series := range t.log.Series {
		if series.Routine {
			at = min(at, series.Requests[0].Call)
		}
	}
	return at
}

// firstCalledFrom returns the index of the first request that was made at a time or later.
func firstCalledFrom(requests []service.Request, at trace.Time) int {
	return sort.Search(len(requests), func(i int) bool { return requests[i].Call >= at })
}

func (t *Timeline) wronglyAnswered(requests []service.Request) (wrong []service.Request) {
	byInvoke := func(r service.Request, invoke trace.EventID) int { return cmp.Compare(r.Invoke, invoke) }
	for answer := range t.run.Wrong {
		i, found := slices.BinarySearchFunc(requests, t.run.Trace.Events[answer].Cause, byInvoke)
		if found {
			wrong = append(wrong, requests[i])
		}
	}
	sorting.SortFunc(wrong, func(a, b service.Request) int { return byInvoke(a, b.Invoke) })
	return wrong
}
