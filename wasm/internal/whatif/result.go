package whatif

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/live"
)

// result is what the clients got in a run since the user's first fault.
type result struct {
	kinds     []service.Kind
	costs     map[service.Kind]cost
	medians   map[service.Kind]trace.Time // how long a successful request of a workload takes
	wrong     map[trace.EventID]bool
	elections int
	failover  trace.Time // how long it took from a fault to the first of those elections
	failedAt  trace.Time // the time of that fault
	timedOut  bool       // whether a request has timed out that its client was waiting for
	weakened  stoppage   // the longest time for which a tablet lacked a replica
}

// cost is what one kind of request has suffered.
type cost struct {
	service.Cost
	lasts bool // whether none succeeds when the run ends
}

func (c cost) stopped() stoppage { return stoppage{length: c.Stopped, lasts: c.lasts} }
func (c cost) waited() stoppage {
	return stoppage{length: c.Waited, lasts: c.Open > 0 && c.Failed == 0}
}

// stoppage is a time for which requests have stopped or waited, or a tablet has lacked a replica.
type stoppage struct {
	length trace.Time
	lasts  bool // whether it has not ended when the run does
}

func resultOf(run *live.Run, since trace.Time) result {
	t := run.Trace()
	r := result{costs: map[service.Kind]cost{}, wrong: check.Illegal(t, run.Check().Findings)}
	r.medians = map[service.Kind]trace.Time{}
	var log service.Log
	log.Read(t)
	now := service.Instant{Event: trace.EventID(len(t.Events) - 1), At: t.End()}
	for _, series := range log.Series {
		if series.Requests[len(series.Requests)-1].Until(now) >= since {
			r.kinds, r.costs[series.Kind] = append(r.kinds, series.Kind), costOf(series, since, now)
			r.medians[series.Kind] = medianOf(series, since, now)
		}
	}
	hadLeader := map[trace.GroupID]bool{}
	for i := range t.Events {
		switch e := &t.Events[i]; {
		case e.Kind == trace.Elected && !hadLeader[e.Group]: // A group's first election is no failover, in whatever term.
			hadLeader[e.Group] = true
		case e.At < since:
		case e.Kind == trace.Elected:
			r.elections++
			if r.elections == 1 {
				r.failedAt = max(since, lastFaultBefore(run, e.At))
				r.failover = e.At - r.failedAt
			}
		case e.Kind == trace.Return && t.Text(e.Text) == vocab.ResultTimedOut:
			workload, _ := vocab.WorkloadOf(t, e.Cause)
			r.timedOut = r.timedOut || !workload.Steady
		}
	}
	for _, tablet := range new(query.TabletReader).Read(t).All {
		if weakened := timeWeakened(t, tablet.AcrossCuts(t), since); weakened.length > r.weakened.length {
			r.weakened = weakened
		}
	}
	return r
}

func lastFaultBefore(run *live.Run, at trace.Time) (last trace.Time) {
	for _, action := range run.Journal {
		if action.At < at && fault.Named(action.Command.Verb) != nil {
			last = action.At
		}
	}
	return last
}

func timeWeakened(t *trace.Trace, statuses []query.TabletStatus, since trace.Time) (s stoppage) {
	until := t.End()
	for _, status := range slices.Backward(statuses) {
		from := max(since, t.TimeOf(status.Since))
		if status.Health == query.UnderReplicated || status.Health == query.Unavailable {
			s.length, s.lasts = s.length+until-from, s.lasts || until == t.End()
		}
		until = from
	}
	return s
}

// costOf leaves out the outages that were over by since, which no fault has caused.
func costOf(series *service.Series, since trace.Time, now service.Instant) cost {
	outages := series.OutagesAt(now)
	return cost{Cost: series.CostSince(since, now), lasts: len(outages) > 0 && !outages[len(outages)-1].Over}
}

// medianOf returns how long a successful request takes, or 0 if there are too few to tell.
func medianOf(series *service.Series, since trace.Time, now service.Instant) trace.Time {
	const fewest = 10
	var times []trace.Time
	for _, request := range series.Requests {
		if request.Call >= since && request.OutcomeAt(now) == service.Succeeded {
			times = append(times, request.Return-request.Call)
		}
	}
	if len(times) < fewest {
		return 0
	}
	sorting.Sort(times)
	return times[len(times)/2]
}

// compareMedians ignores differences that are small enough to come from random service times.
func compareMedians(a, b trace.Time) int {
	const millisecond = second / 1000
	longer, shorter := max(a, b), min(a, b)
	if shorter == 0 || longer-shorter < max(millisecond, shorter/8) {
		return 0
	}
	return cmp.Compare(a, b)
}

// compareCounts ignores differences that are small enough to come from the moment at which a fault hits.
func compareCounts(a, b int) int {
	if min(a, b) > 0 && max(a, b)-min(a, b) < max(2, max(a, b)/5) {
		return 0
	}
	return cmp.Compare(a, b)
}

// compare ignores differences that are small enough to come from random timeouts.
func (s stoppage) compare(other stoppage) int {
	longer, shorter := max(s.length, other.length), min(s.length, other.length)
	if longer-shorter < max(service.SlowFrom, longer/5) {
		return 0
	}
	return cmp.Compare(s.length, other.length)
}

// pair is the results without and with a change.
type pair struct{ before, after result }

// measure is something by which two runs can differ, the most important first.
type measure int

const (
	wrongAnswers measure = iota
	stopping
	failures
	waiting
	weakness
	elections
	latency
	unchanged // It stands for none of the others. Other seeds agree with it if the requests stop about as long.
)

// effect returns +1 if the change has raised a measure, -1 if it has lowered it, and otherwise 0.
func (p pair) effect(m measure, kind service.Kind) int {
	switch m {
	case wrongAnswers:
		return cmp.Compare(len(p.after.wrong), len(p.before.wrong))
	case weakness:
		return p.after.weakened.compare(p.before.weakened)
	case latency:
		return compareMedians(p.after.medians[kind], p.before.medians[kind])
	case elections:
		return cmp.Compare(p.after.elections, p.before.elections)
	case failures:
		return compareCounts(p.after.costs[kind].Failed, p.before.costs[kind].Failed)
	case waiting:
		return p.after.costs[kind].waited().compare(p.before.costs[kind].waited())
	}
	return p.after.costs[kind].stopped().compare(p.before.costs[kind].stopped())
}

// mostAffected returns the kind of request whose cost the change has altered most, or else the one that suffered most.
func (p pair) mostAffected() service.Kind {
	// A workload's gets count half, so that its writes are named where both suffer alike.
	weigh := func(kind service.Kind, c cost) int64 {
		if kind.Verb == label.Get {
			return int64(cmp.Or(c.Stopped, c.Waited)) / 2
		}
		return int64(cmp.Or(c.Stopped, c.Waited))
	}
	difference := func(kind service.Kind) int64 {
		d := weigh(kind, p.after.costs[kind]) - weigh(kind, p.before.costs[kind])
		return max(d, -d)
	}
	return slices.MaxFunc(p.before.kinds, func(a, b service.Kind) int {
		m := p.costMeasure(a)
		if other := p.costMeasure(b); m != other {
			return cmp.Compare(other, m)
		}
		if m != unchanged && difference(a) != difference(b) {
			return cmp.Compare(difference(a), difference(b))
		}
		return cmp.Compare(weigh(a, p.before.costs[a]), weigh(b, p.before.costs[b]))
	})
}

// costMeasure returns the most important figure of a kind's cost that the change has altered.
func (p pair) costMeasure(kind service.Kind) measure {
	return p.firstAltered(kind, stopping, failures, waiting)
}

// tellingMeasure returns the most important measure that the change has altered.
func (p pair) tellingMeasure(kind service.Kind) measure {
	return p.firstAltered(kind, wrongAnswers, stopping, failures, waiting, weakness, elections, latency)
}

func (p pair) firstAltered(kind service.Kind, measures ...measure) measure {
	for _, m := range measures {
		if p.effect(m, kind) != 0 {
			return m
		}
	}
	return unchanged
}
