package fit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/internal/rehearsal/format"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/sample"
	"tabletop/internal/rehearsal/scenefile"
)

// comparer compares runs with the recording of an incident.
type comparer struct{ *recorded.Incident }

// measure is one way to compare a run with the recording.
type measure struct {
	what string
	// recorded is the real cluster's value in the report's words. If it is empty, the function describe words that
	// value.
	recorded string
	close    func(o sample.Run) bool
	describe func(runs []sample.Run) string // returns the typical value of some runs, as text
	decisive bool
	isRace   bool // The result depends on a race of a few milliseconds.
	// harm is the logged harm whose size is compared, if any.
	harm recorded.Harms
	// showsHarm reports whether a run has that harm at all. It is nil unless the report's headline names the harm.
	showsHarm func(sample.Run) bool
}

// rulesOut reports whether this comparison alone makes a run unlike the recording.
func (m measure) rulesOut(run sample.Run) bool {
	return m.decisive && !m.close(run) || m.showsHarm != nil && !m.showsHarm(run)
}

// differs reports whether too few of the runs are close to the recording.
func (m measure) differs(runs []sample.Run) bool {
	return sample.Count(runs, m.close)*m.oneIn() < len(runs)
}

// oneIn returns n such that the measure matches if at least one run in n is close to the recording. The bar is low,
// because the recording is itself a single run, and may have been a rare one.
func (m measure) oneIn() int {
	if m.isRace {
		return 100
	}
	return 10
}

func counted(what string, of func(sample.Run) int, was sample.Run, percent, slack int) measure {
	return measure{what: what, close: func(o sample.Run) bool { return sample.Near(of(o), of(was), percent, slack) },
		describe: func(runs []sample.Run) string { return strconv.Itoa(sample.Typical(runs, of)) }}
}

func happened(what string, is func(sample.Run) bool, was sample.Run) measure {
	return measure{what: what, close: func(o sample.Run) bool { return is(o) == is(was) },
		describe: func(runs []sample.Run) string {
			switch n := sample.Count(runs, is); n {
			case 0:
				return "no"
			case len(runs):
				return "yes"
			default:
				return "in " + format.Percent(n, len(runs)) + " of runs"
			}
		}}
}

func elections(o sample.Run) int      { return o.Elections }
func leaderChanged(o sample.Run) bool { return o.LeaderChanged }

// measures returns the comparisons for which the logs have enough information. A run is close to the recording if it
// agrees on whether the leader changed and whether an answer was wrong, and if its figures are within these tolerances:
//
//	elections that were won          a third
//	time without a leader            half, or 1.5 election timeouts
//	campaigns heard during a cut     half, or 4
//	failed requests at each member   half, or 3
//	affected tablets                 a quarter of them
//	how long tablets were affected   30 %, or 4 s
func (in comparer) measures(c scenefile.Choice) []measure {
	return in.withHeadline(in.loggedFigures(c))
}

func (in comparer) loggedFigures(c scenefile.Choice) (all []measure) {
	was := in.Recording
	if in.HasTablets() {
		all = in.tabletMeasures()
		if !in.TouchesMembers() {
			return all
		}
	}
	all = append(all, counted("elections", elections, sample.Run{Observed: was.Observed}, 34, 0))
	if was.Leader && !in.HasTablets() {
		all = append(all, happened("the leader changed", leaderChanged, sample.Run{Observed: was.Observed}))
	}
	if m, ok := in.timeWithoutLeader(); ok {
		m.harm = recorded.ClusterOutage
		all = append(all, m)
	}
	if in.KeyValue && was.Votes && was.Uncut && in.HasVerb("partition", "split") {
		heard := counted("campaigns heard during the cut", func(o sample.Run) int { return o.Heard },
			sample.Run{Observed: was.Observed}, 50, 4)
		heard.decisive = true
		all = append(all, heard)
	}
	if in.KeyValue && was.History && was.Uncut {
		failed := in.failedRequests(c)
		if was.Failures() > 0 { // Otherwise the harm is that requests were slow, which this comparison does not count.
			failed.harm = recorded.ClientOutage
		}
		all = append(all, failed)
	}
	// If the headline names wrong answers, they are compared with or without a history.
	if was.History && in.Headline&recorded.WrongAnswers == 0 {
		wrong := happened("wrong answers", sample.Run.HasWrongAnswer, sample.Run{Observed: was.Observed})
		wrong.decisive, wrong.isRace = true, true
		all = append(all, wrong)
	}
	return all
}

// timeWithoutLeader returns the comparison of the time without a leader, and whether the logs allow that comparison. A
// single outage without a network cut is decisive. A cut makes the simulated outages vary more.
func (in comparer) timeWithoutLeader() (measure, bool) {
	const what, percent = "time without a leader", 50
	// Logs date the start of a fault only to within about an election timeout, and etcd 3.4 logs elections in whole
	// seconds.
	was, slack := in.Recording, 3*in.ElectionTimeout()/2
	if loss, found := was.LossOfLeader(); found && !in.HasVerb("partition", "split") {
		const closerPercent = 30 // The tolerance is tighter, because the report's figure is already a range.
		m := lastedAs("time without a working leader", loss, sample.Run.WithoutLeader, closerPercent, slack)
		m.decisive = true
		return m, in.canCompare(loss)
	}
	logged := ""
	mayHaveBegunSooner := func(c recorded.Cause) bool { return c.HitsLeader() && c.Sooner > 0 && c.Later == 0 }
	if slices.ContainsFunc(in.Causes, mayHaveBegunSooner) && was.Leaderless > 0 && !was.EndsLeaderless {
		logged = "at least " + format.Seconds(was.Leaderless)
	}
	return measure{what: what, recorded: cmp.Or(was.Lasted, logged),
		close:    func(o sample.Run) bool { return sample.Near(o.Leaderless, was.Leaderless, percent, slack) },
		describe: func(runs []sample.Run) string { return sample.TypicalWithoutLeader(in.Incident, runs).String() },
	}, was.Leader && was.Uncut
}

// failedRequests returns the comparison of the number of failed requests at each member. Members that neither led nor
// had a fault are interchangeable, because any of them may win an election. Their counts are therefore compared in
// sorted order. If the scene picks the victims of faults by role (c.ByRole), all members are interchangeable.
func (in comparer) failedRequests(c scenefile.Choice) measure {
	var alike []int
	for i, l := range in.Workloads {
		wasHit := slices.ContainsFunc(in.Causes, func(c recorded.Cause) bool { return slices.Contains(c.Nodes, l.At) })
		if c.ByRole || l.At != in.Leader && !wasHit {
			alike = append(alike, i)
		}
	}
	was := in.Recording.Failed
	ranks := sorting.SortedStableFunc(slices.Values(alike), func(a, b int) int { return cmp.Compare(was[a], was[b]) })
	aligned := func(o sample.Run) []int {
		failed := slices.Clone(o.Failed)
		byFailures := func(a, b int) int { return cmp.Compare(o.Failed[a], o.Failed[b]) }
		for k, i := range sorting.SortedStableFunc(slices.Values(alike), byFailures) {
			failed[ranks[k]] = o.Failed[i]
		}
		return failed
	}
	return measure{what: "failed requests, by member", decisive: true,
		close: func(o sample.Run) bool {
			if o.Failures() == 0 && in.Recording.Failures() > 2 {
				return false
			}
			return slices.EqualFunc(aligned(o), was, func(got, logged int) bool { return sample.Near(got, logged, 50, 3) })
		},
		describe: func(runs []sample.Run) string {
			var each []string
			for i, l := range in.Workloads {
				failed := sample.Typical(runs, func(o sample.Run) int { return aligned(o)[i] })
				each = append(each, fmt.Sprintf("%d at %s", failed, in.LoggedName(l.At)))
			}
			return strings.Join(each, ", ")
		}}
}

// judge compares a scene's runs with the recording, measure by measure. An observation counts as no evidence if most of
// the runs without the faults are close to the recording too.
func (in comparer) judge(measures []measure, runs, faultless []sample.Run) (all [mostObservations]Observation) {
	for i, m := range measures {
		o := Observation{
			What:      m.what,
			Recorded:  cmp.Or(m.recorded, m.describe([]sample.Run{{Observed: in.Recording.Observed}})),
			Simulated: m.describe(runs),
			Holds:     sample.Count(runs, m.close),
			Runs:      len(runs),
			Verdict:   Matches,
			Decisive:  m.decisive || m.showsHarm != nil,

			OfHeadline: m.showsHarm != nil,
		}
		if m.differs(runs) {
			o.Verdict = Differs
		} else if 2*sample.Count(faultless, m.close) > len(faultless) {
			o.Verdict = NoEvidence
		}
		all[i] = o
	}
	return all
}
