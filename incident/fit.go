package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
)

// Fit says how well the scene's default variant does what was logged.
type Fit struct {
	Finding   string // in words
	Shown     int    // seeds in which it is
	Seeds     int
	Elections int // that were logged
	AsMany    int // seeds with exactly as many
	// Judged has room for one observation of each measure; Observations returns those in use. It is no slice, since programs compare fits.
	Judged [mostObservations]Observation
}

const mostObservations = 8

// Observations returns what the fit is judged by.
func (f Fit) Observations() []Observation {
	return slices.DeleteFunc(f.Judged[:], func(o Observation) bool { return o.What == "" })
}

// Observation is something that no script commands, as recorded and as simulated.
type Observation struct {
	What      string  `json:"what"`
	Recorded  string  `json:"recorded"`
	Simulated string  `json:"simulated"` // typically
	Holds     int     `json:"holds"`     // runs that come close to the recording
	Runs      int     `json:"runs"`
	Verdict   Verdict `json:"verdict"`
	Decisive  bool    `json:"decisive"` // no fit is good that misses it
}

// Verdict is what an observation says of a scene.
type Verdict string

// The verdicts.
const (
	Matches    Verdict = "matches"
	Differs    Verdict = "differs"
	NoEvidence Verdict = "no evidence" // it holds without the faults too
)

func (f Fit) count(v Verdict) (n int) {
	for _, o := range f.Observations() {
		if o.Verdict == v {
			n++
		}
	}
	return n
}

// Good reports whether cures may be judged by the scene: at least one observation matches, and at least three match for each
// one that differs.
// It never is if the simulation misses what clients suffered, or whether candidates were heard.
func (f Fit) Good() bool {
	return f.count(Matches) >= max(1, 3*f.count(Differs)) &&
		!slices.ContainsFunc(f.Observations(), func(o Observation) bool { return o.Decisive && o.Verdict == Differs })
}

// Summary says in a sentence how many observations match.
func (f Fit) Summary() string {
	matches, differs := f.count(Matches), f.count(Differs)
	if matches+differs == 0 {
		return "All that was observed holds without the faults too, so nothing confirms the simulation."
	}
	return fmt.Sprintf("The simulation matches the recording in %d of %s.", matches, trace.Counted(matches+differs, "observation"))
}

func (f Fit) String() string {
	text := fmt.Sprintf("in the recording %s. The simulation shows that in %d of %d seeds.", f.Finding, f.Shown, f.Seeds)
	if len(f.Observations()) == 0 {
		return text + fmt.Sprintf(" In %d seeds it has as many new leaders as the recording (%d).", f.AsMany, f.Elections)
	}
	return text + " " + f.Summary()
}

// Advice says what may be concluded from the variants.
func (f Fit) Advice() string {
	switch {
	case len(f.Observations()) > 0 && !f.Good():
		return "none can be judged. The simulation is not shown to fit the recording, so draw no conclusion from its variants."
	case f.Shown == 0 && len(f.Observations()) == 0:
		return "none can be judged. The simulation never shows the finding, so draw no conclusion from its variants."
	case f.Shown*50 < f.Seeds:
		return "the finding is so rare in the simulation that a variant may lack it by chance. A sweep needs many thousands of seeds to tell."
	}
	return "a variant's outcome here is that of one seed. Compare them over many seeds, with a sweep."
}

// measure is one way to compare a run with the recording.
type measure struct {
	what     string
	recorded string // in the account's words; empty to word it as the runs are
	close    func(o Observed) bool
	words    func(runs []Observed) string // of what is typical of them
	decisive bool
	oneIn    int // so many runs must be close: the recording is a single run too, and may be a rare one
}

// usuallyOneIn is the oneIn of a measure that sets none: an observation differs if fewer than one run in ten is close to the recording.
const usuallyOneIn = 10

// near reports whether a number is within a share of the recorded one, in percent, or within an absolute slack.
func near[T ~int | ~int64](got, recorded, percent, slack T) bool {
	return max(got-recorded, recorded-got) <= max(slack, recorded*percent/100)
}

func typical[T ~int | ~int64](runs []Observed, of func(Observed) T) T {
	all := make([]T, len(runs))
	for i, o := range runs {
		all[i] = of(o)
	}
	return median(all)
}

func countRuns(runs []Observed, is func(Observed) bool) (n int) {
	for _, o := range runs {
		if is(o) {
			n++
		}
	}
	return n
}

func counted(what string, of func(Observed) int, recorded Observed, percent, slack int) measure {
	return measure{what: what, close: func(o Observed) bool { return near(of(o), of(recorded), percent, slack) },
		words: func(runs []Observed) string { return strconv.Itoa(typical(runs, of)) }}
}

func happened(what string, is func(Observed) bool, recorded Observed) measure {
	return measure{what: what, close: func(o Observed) bool { return is(o) == is(recorded) },
		words: func(runs []Observed) string {
			switch n := countRuns(runs, is); n {
			case 0:
				return "no"
			case len(runs):
				return "yes"
			default:
				return "in " + percent(n, len(runs)) + " of runs"
			}
		}}
}

func elections(o Observed) int         { return o.Elections }
func leaderless(o Observed) trace.Time { return o.Leaderless }
func leaderChanged(o Observed) bool    { return o.LeaderChanged }
func wrongAnswers(o Observed) bool     { return o.WrongAnswers }

// measures returns those that the logs allow. A run is close to the recording if it agrees on whether the leader changed and whether
// an answer was wrong, and if these are within so much of what was recorded:
//
//	elections that were won          a third
//	time without a leader            half, or 1.5 election timeouts
//	campaigns heard during a cut     half, or 4
//	failed requests at each member   half, or 3
//	tablets that suffered            a quarter of them
//	for how long they did            30 %, or 4 s
func (in *Incident) measures(c choice) (all []measure) {
	was := in.Recording
	if in.hasTablets() {
		if all = in.tabletMeasures(); !in.touchesMembers() {
			return all
		}
	}
	all = append(all, counted("elections", elections, was.Observed, 34, 0))
	if was.Leader && !in.hasTablets() {
		all = append(all, happened("the leader changed", leaderChanged, was.Observed))
	}
	if m, ok := in.timeWithoutLeader(); ok {
		all = append(all, m)
	}
	if in.KeyValue && was.Votes && was.Uncut && in.hasVerb("partition", "split") {
		heard := counted("campaigns heard during the cut", func(o Observed) int { return o.Heard }, was.Observed, 50, 4)
		heard.decisive = true
		all = append(all, heard)
	}
	if in.KeyValue && was.History && was.Uncut {
		all = append(all, in.sufferers(c))
	}
	if was.History {
		wrong := happened("wrong answers", wrongAnswers, was.Observed)
		wrong.decisive, wrong.oneIn = true, 100 // a race
		all = append(all, wrong)
	}
	return all
}

// timeWithoutLeader compares that with the account's figure, or else with what the recording shows.
func (in *Incident) timeWithoutLeader() (measure, bool) {
	const what, percent = "time without a leader", 50
	// Logs tell the start of a fault to about an election timeout, and etcd 3.4 stamps elections in whole seconds.
	was, slack := in.Recording, 3*in.electionTimeout()/2
	if loss, told := was.lossOfLeader(); told && !in.hasVerb("partition", "split") {
		const closerPercent = 30 // the account has bounds of its own
		m := lastedAs("time without a working leader", loss, withoutLeader, closerPercent, slack)
		m.decisive = true
		return m, in.canCompare(loss)
	}
	return measure{what: what,
		close: func(o Observed) bool { return near(o.Leaderless, was.Leaderless, percent, slack) },
		words: func(runs []Observed) string { return in.typicalWithoutLeader(runs).String() },
	}, was.Leader && was.Uncut
}

func withoutLeader(o Observed) Stretch { return Stretch{Length: o.Leaderless, Open: o.EndsLeaderless} }

// typicalWithoutLeader is never open for etcd, whose leader may come and go until the end.
func (in *Incident) typicalWithoutLeader(runs []Observed) Stretch {
	s := typicalStretch(runs, withoutLeader)
	s.Open = s.Open && !in.KeyValue
	return s
}

// sufferers compares the failed requests at each member. Those that no fault names stand for one another, since any may be elected,
// and so do all if faults follow the leader.
func (in *Incident) sufferers(c choice) measure {
	var alike []int
	for i, l := range in.Workloads {
		if c.byRole || l.At != in.Leader && !slices.ContainsFunc(in.Causes, func(c Cause) bool { return slices.Contains(c.Nodes, l.At) }) {
			alike = append(alike, i)
		}
	}
	was := in.Recording.Failed
	ranks := slices.SortedStableFunc(slices.Values(alike), func(a, b int) int { return cmp.Compare(was[a], was[b]) })
	aligned := func(o Observed) []int {
		failed := slices.Clone(o.Failed)
		for k, i := range slices.SortedStableFunc(slices.Values(alike), func(a, b int) int { return cmp.Compare(o.Failed[a], o.Failed[b]) }) {
			failed[ranks[k]] = o.Failed[i]
		}
		return failed
	}
	return measure{what: "failed requests, by member", decisive: true,
		close: func(o Observed) bool {
			if o.failures() == 0 && in.Recording.failures() > 2 {
				return false
			}
			return slices.EqualFunc(aligned(o), was, func(got, recorded int) bool { return near(got, recorded, 50, 3) })
		},
		words: func(runs []Observed) string {
			var each []string
			for i, l := range in.Workloads {
				each = append(each, fmt.Sprintf("%d at %s", typical(runs, func(o Observed) int { return aligned(o)[i] }), in.was(l.At)))
			}
			return strings.Join(each, ", ")
		}}
}

// judge compares the runs of a scene, and those of the same scene without its faults, with the recording. An observation is no
// evidence if most runs without the faults are close to the recording too.
func (in *Incident) judge(measures []measure, runs, faultless []Observed) (all [mostObservations]Observation) {
	for i, m := range measures {
		o := Observation{What: m.what, Recorded: cmp.Or(m.recorded, m.words([]Observed{in.Recording.Observed})), Simulated: m.words(runs),
			Holds: countRuns(runs, m.close), Runs: len(runs), Verdict: Matches, Decisive: m.decisive}
		if o.Holds*cmp.Or(m.oneIn, usuallyOneIn) < o.Runs {
			o.Verdict = Differs
		} else if 2*countRuns(faultless, m.close) > len(faultless) {
			o.Verdict = NoEvidence
		}
		all[i] = o
	}
	return all
}

// percent never rounds some to none or to all.
func percent(n, of int) string {
	p := (200*n + of) / (2 * of)
	if n > 0 && n < of {
		p = min(max(p, 1), 99)
	}
	return strconv.Itoa(p) + " %"
}

func seconds(d trace.Time) string {
	return strings.TrimSuffix(strconv.FormatFloat(float64(d)/1e6, 'f', 1, 64), ".0") + " s"
}
