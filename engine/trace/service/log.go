// Package service records what happened to the requests of a simulated cluster's clients: which succeeded, waited or
// failed, and which outages they add up to. A live run's timeline, its narration and "Try a change" all read this record,
// so they cannot disagree about what a fault has cost.
//
// To tell a workload's request from a user's without a Log, use vocab.FromWorkload.
package service

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

// Log groups the requests of a run by their kind. The zero value is an empty log.
type Log struct {
	Series []*Series // Series are in the order of their first requests.
	// If Assumed is set, every request is treated as a request of that workload. This is needed for a run that keeps
	// only its main events (see trace.NewOutline), because such a run does not mark which requests a workload made.
	Assumed *vocab.Workload

	trace   *trace.Trace
	read    int // read is how many events have been read.
	waiting []waitingRequest
}

// Kind is the key by which a Log groups requests. Requests of the same Kind form one Series.
type Kind struct {
	Routine bool // Routine is true if a workload makes the requests, and false if a user does.
	Reads   bool
	// OfOperator is true for changes of the cluster's members, which are no service to an application.
	OfOperator bool

	// The fields below are set only for a workload's requests.
	Client trace.NodeID
	Verb   label.Verb
	Table  string // Table is set only if Tablet is.
	Tablet int    // Tablet is the number of the tablet that a Kudu workload writes to, and otherwise 0.
}

// Series is the requests of one kind, in the order of their calls.
type Series struct {
	Kind
	Requests []Request

	// troubled holds the indexes of the requests that are unfinished, slow or failed, so that finding a workload's
	// outages does not mean reading all of its requests.
	troubled []int
	// succeeded holds the indexes of the requests that have succeeded, in the order of their answers.
	succeeded []int
}

type waitingRequest struct {
	series *Series
	index  int
}

func (w waitingRequest) request() *Request { return &w.series.Requests[w.index] }

// Read brings the log up to the end of a trace. If the trace extends the one read before, only its new events are read.
func (l *Log) Read(t *trace.Trace) {
	if !t.Extends(l.trace) {
		*l = Log{Assumed: l.Assumed}
	}
	l.trace = t
	for ; l.read < len(t.Events); l.read++ {
		id := trace.EventID(l.read)
		switch t.Events[id].Kind {
		case trace.Invoke:
			l.begin(id)
		case trace.Return, trace.Crash:
			l.waiting = slices.DeleteFunc(l.waiting, func(w waitingRequest) bool { return l.finish(w, id) })
		}
	}
}

func (l *Log) begin(invoke trace.EventID) {
	e := &l.trace.Events[invoke]
	text := l.trace.Text(e.Text)
	workload, routine := vocab.WorkloadOf(l.trace, invoke)
	if l.Assumed != nil {
		workload, routine = *l.Assumed, true
	}
	operation := label.ParseOperation(text)
	kind := Kind{Routine: routine, Reads: trace.ParseOperation(text).Reads(), OfOperator: operation.Verb.ChangesCluster()}
	if routine {
		kind.Client, kind.Verb = e.Node, operation.Verb
		if kind.Verb == label.Insert { // A workload of conditional writes inserts while it knows of no row.
			kind.Verb = label.CompareAndSet
		}
		if e.Tablet() != 0 {
			kind.Table, kind.Tablet = operation.Object, e.Tablet()
		}
	}
	series := l.seriesOf(kind)
	l.waiting = append(l.waiting, waitingRequest{series: series, index: len(series.Requests)})
	series.troubled = append(series.troubled, len(series.Requests))
	series.Requests = append(series.Requests, Request{Invoke: invoke, End: trace.NoEvent, Call: e.At, workload: workload})
}

func (l *Log) seriesOf(kind Kind) *Series {
	for _, series := range l.Series {
		if series.Kind == kind {
			return series
		}
	}
	series := &Series{Kind: kind}
	l.Series = append(l.Series, series)
	return series
}

// finish ends a waiting request if the event is the request's result or the crash of its client. It reports whether it
// ended the request.
func (l *Log) finish(w waitingRequest, id trace.EventID) bool {
	e, request := &l.trace.Events[id], w.request()
	returns := e.Kind == trace.Return && e.Cause == request.Invoke
	clientCrashes := e.Kind == trace.Crash && e.Node == l.trace.Events[request.Invoke].Node
	if !returns && !clientCrashes {
		return false
	}
	request.End, request.Return = id, e.At
	request.failed = clientCrashes || request.isFailure(w.series.Kind, l.trace.Text(e.Text))
	if !request.failed {
		w.series.succeeded = append(w.series.succeeded, w.index)
	}
	if request.OutcomeAt(Instant{Event: id, At: e.At}) == Succeeded {
		place, _ := slices.BinarySearch(w.series.troubled, w.index)
		w.series.troubled = slices.Delete(w.series.troubled, place, place+1)
	}
	return true
}
