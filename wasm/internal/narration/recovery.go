package narration

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/wasm/internal/inspect"
)

// This file ends the story of some faults, by saying that all is well and what they have cost in all.

// judgeRecovery announces that all is well, once the last trouble is over and every request that it held up has a result.
func (n *Narrator) judgeRecovery(troubles []trouble) {
	w := &n.news
	w.recovers = w.recovers || len(troubles) > 0
	if len(troubles) == 0 && len(n.bulletinAt(n.step.last).troubles) > 0 {
		w.calmSince = n.step.at
	}
	if len(troubles) > 0 && len(n.bulletinAt(n.step.last).troubles) == 0 {
		for _, workload := range n.clients.workloads {
			workload.repeated = repetition{}
		}
	}
	it := w.find(topic{kind: allWell})
	isTold := it != nil && it == w.headline // A timer is no trouble, so it delays the sentence but does not take it back.
	switch {
	case !w.recovers && it == nil:
	case len(troubles) > 0 || !n.isSettled() || !isTold && n.nextTimer().kind != noTimer:
		w.recovers = true
		w.drop(func(other *item) bool { return other == it })
	case n.isScripted() || n.options.OutcomesOnly:
		w.recovers, w.wellSince = false, n.step.at
	case it == nil:
		n.announce(n.total(), always)
	}
}

// isSettled reports whether nothing is left over from earlier troubles.
func (n *Narrator) isSettled() bool {
	isLeftOver := func(it *item) bool {
		return it.isHarm() || it.kind.isBelief() || it.kind == leaderless || it.kind == copying || it.lostWork
	}
	hangs := func(open *call) bool { return n.step.at-open.began >= service.SlowFrom }
	return !n.cluster.isReplacing && !slices.ContainsFunc(n.news.items, isLeftOver) &&
		!slices.ContainsFunc(n.clients.calls, hangs)
}

// total returns the fact that all is well. If requests have suffered since that was last said, it has their costs in
// the whole run, because the timeline beside the sentence shows the whole run too.
func (n *Narrator) total() fact { return totalOf(&n.clients.log, n.news.wellSince, n.now()) }

// totalOf returns a fact with the costs of the whole run, or with none if no workload has suffered since a time.
func totalOf(log *service.Log, since trace.Time, now service.Instant) fact {
	f, wasFelt := fact{topic: topic{kind: allWell}}, false
	hasSuffered := func(c service.Cost) bool { return c.Failed > 0 || c.Waited > 0 }
	for _, series := range log.Series {
		switch sum := series.CostSince(0, now); {
		case series.OfOperator:
		case !series.Routine:
			f.count += sum.Failed
		case hasSuffered(sum):
			f.costs = append(f.costs, cost{Cost: sum, series: series, over: true})
			wasFelt = wasFelt || hasSuffered(series.CostSince(since, now))
		}
	}
	if !wasFelt {
		f.costs, f.count = nil, 0
	}
	return f
}

func (w wording) recovery(f *fact) string { return w.withTotal("All is well again.", f) }

// withTotal returns a sentence, followed by what the requests have suffered in the whole run.
func (w wording) withTotal(first string, f *fact) string {
	sentences := []string{first}
	// The masters and the tablets fail apart from each other, so a time of one says nothing about the other.
	for _, ofTablets := range []bool{true, false} {
		costs := slices.DeleteFunc(slices.Clone(f.costs), func(c cost) bool { return c.isOfTablet() != ofTablets })
		total := w.cost(costs)
		if total != "" && len(sentences) == 1 {
			total = "In the whole run, " + strings.ToLower(total[:1]) + total[1:]
		}
		if total != "" {
			sentences = append(sentences, total)
		}
	}
	var others []string
	if f.count > 0 {
		others = append(others, fmt.Sprintf("%d of your own requests failed", f.count))
	}
	if wrong := w.wrongAnswersUpTo(f.event); wrong > 0 {
		others = append(others, trace.Counted(wrong, "answer")+inflect(wrong > 1, " was wrong", " were wrong"))
	}
	if len(others) > 0 {
		sentences = append(sentences, inflect(len(f.costs) > 0, "Earlier, ", "Besides, ")+strings.Join(others, ", and ")+".")
	}
	return strings.Join(sentences, " ")
}

func (w wording) wrongAnswersUpTo(last trace.EventID) int {
	var answers []trace.EventID
	for _, finding := range w.alarms {
		if event, _ := inspect.Alarm(w.trace, finding, w.alarms); event <= last && w.trace.Events[event].Kind == trace.Return {
			answers = appendNew(answers, event)
		}
	}
	return len(answers)
}
