package scenes

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Tally is what a hunt has found so far. Its parts can be made apart and merged; the result does not depend on how.
type Tally struct {
	Runs, Anomalies, Timeouts, Clean int
	NotLinearizable                  int
	AsDocumented, Deviates           int
	ExpectationsFailed               int
	AnomalySeeds                     []uint64
	TimedOut                         int      // runs with a timeout, those with an anomaly too
	TimeoutSeed                      uint64   // the lowest of them, 0 for none
	Disagreements                    int      // runs in which the outcome and the checker say different things
	Violations                       []string // invariants broken, with their seeds
	TimedOutOperations               int
	Refusing                         int // runs in which a command was refused
	Counts                           []Count
	Measures                         Measures
	Deviations                       []DeviatingRuns // in the order of their lines
}

// DeviatingRuns are the runs of a hunt that first deviated in the same way.
type DeviatingRuns struct {
	Deviation `json:"first"`
	Runs      int      `json:"runs"`
	Seeds     []uint64 `json:"seeds"` // the lowest 100
}

// mostSeeds is how many seeds a report lists.
const mostSeeds = 100

func lowestSeeds(lists ...[]uint64) []uint64 {
	seeds := slices.Concat(lists...)
	sorting.Sort(seeds)
	return append([]uint64{}, seeds[:min(mostSeeds, len(seeds))]...)
}

func (t *Tally) addDeviating(more DeviatingRuns) {
	i, found := slices.BinarySearchFunc(t.Deviations, more, func(a, b DeviatingRuns) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Stop, b.Stop))
	})
	if !found {
		t.Deviations = slices.Insert(t.Deviations, i, DeviatingRuns{Deviation: more.Deviation})
	}
	same := &t.Deviations[i]
	same.Runs += more.Runs
	same.Seeds = lowestSeeds(same.Seeds, more.Seeds)
}

// Add counts a run.
func (t *Tally) Add(s Sample) {
	t.Runs++
	switch s.Outcome {
	case check.Anomaly:
		t.Anomalies++
		t.AnomalySeeds = append(t.AnomalySeeds, s.Seed)
	case check.Timeout:
		t.Timeouts++
	default:
		t.Clean++
	}
	if t.TimedOutOperations += s.Timeouts; s.Timeouts > 0 {
		t.TimedOut, t.TimeoutSeed = t.TimedOut+1, lowerSeed(t.TimeoutSeed, s.Seed)
	}
	if s.Linearizable != nil && !*s.Linearizable {
		t.NotLinearizable++
	}
	if s.Linearizable == nil || *s.Linearizable == (s.Outcome == check.Anomaly) {
		t.Disagreements++
	}
	if s.AsDocumented {
		t.AsDocumented++
	} else {
		t.Deviates++
		t.addDeviating(DeviatingRuns{Deviation: s.Deviation, Runs: 1, Seeds: []uint64{s.Seed}})
	}
	t.ExpectationsFailed += s.Failed
	t.Refusing += min(1, s.Refused)
	t.addCounts(s.Counts)
	t.Measures.Add(s.Measures)
}

// addCounts adds by place: all runs of a variant have the same lines.
func (t *Tally) addCounts(more []Count) {
	for i, c := range more {
		if i == len(t.Counts) {
			t.Counts = append(t.Counts, Count{Text: c.Text})
		}
		t.Counts[i].Runs += c.Runs
	}
}

func lowerSeed(a, b uint64) uint64 {
	if a == 0 || b == 0 {
		return a + b
	}
	return min(a, b)
}

// Merge adds another part of the same hunt.
func (t *Tally) Merge(o Tally) {
	t.Runs += o.Runs
	t.Anomalies += o.Anomalies
	t.Timeouts += o.Timeouts
	t.Clean += o.Clean
	t.NotLinearizable += o.NotLinearizable
	t.AsDocumented += o.AsDocumented
	t.Deviates += o.Deviates
	for _, runs := range o.Deviations {
		t.addDeviating(runs)
	}
	t.ExpectationsFailed += o.ExpectationsFailed
	t.Disagreements += o.Disagreements
	t.AnomalySeeds = append(t.AnomalySeeds, o.AnomalySeeds...)
	t.TimedOut += o.TimedOut
	t.TimedOutOperations += o.TimedOutOperations
	t.TimeoutSeed = lowerSeed(t.TimeoutSeed, o.TimeoutSeed)
	t.Violations = append(t.Violations, o.Violations...)
	t.Refusing += o.Refusing
	t.addCounts(o.Counts)
	t.Measures.Add(o.Measures)
}

// HuntReport is a hunt as `tabletop hunt --json` prints it. Its numbers count runs, unless a field says otherwise.
//
//   - Anomalies are the runs in which two answers contradict each other.
//   - TimedOut are the runs in which an operation got no definite answer.
//   - DeviatingSeeds are the first 100 seeds whose runs deviated from the scene. Deviations groups those runs by the
//     first line or stop that went differently.
//   - Counts has, for each line "count" of the script, the runs in which it holds.
type HuntReport struct {
	Scene              string            `json:"scene"`
	Variant            string            `json:"variant"`
	Settings           map[string]string `json:"settings"`
	Runs               int               `json:"runs"`
	Anomalies          int               `json:"anomalies"`
	Timeouts           int               `json:"timeouts"`
	Clean              int               `json:"clean"`
	NotLinearizable    int               `json:"not_linearizable"`
	AsDocumented       int               `json:"as_documented"`
	Deviates           int               `json:"deviates"`
	ExpectationsFailed int               `json:"expectations_failed"`
	AnomalySeeds       []uint64          `json:"anomaly_seeds"`
	DeviatingSeeds     []uint64          `json:"deviating_seeds"`
	Deviations         []DeviatingRuns   `json:"deviations,omitempty"`
	TimedOut           int               `json:"timed_out"`              // runs with a timeout; Timeouts leaves out those with an anomaly
	TimeoutSeed        uint64            `json:"timeout_seed,omitempty"` // the lowest
	Disagreements      int               `json:"disagreements"`          // of outcome and linearizable
	Violations         []string          `json:"violations,omitempty"`
	Refusing           int               `json:"runs_with_refusals"` // a command of the script could not be carried out
	Counts             []Count           `json:"counts,omitempty"`
	TimedOutOperations int               `json:"timed_out_operations"` // of all runs
	WallUS             int64             `json:"wall_us"`
	Measures           MeasuresReport    `json:"measures"`
	// Durations are the system's own measures, by their keys. Cassandra has learn_to_alive_us and prepare_to_prepare_us.
	Durations map[string]*Distribution `json:"durations,omitempty"`
}

// MeasuresReport are the measures of a hunt. The fields that begin with Burnt are about failovers in which an election
// failed, so that a term had no leader.
type MeasuresReport struct {
	Failovers       int           `json:"failovers"`
	FailoverUS      *Distribution `json:"failover_us,omitempty"`
	BurntFailovers  int           `json:"burnt_failovers"`
	BurntFailoverUS *Distribution `json:"burnt_failover_us,omitempty"`
	BurntTerms      int           `json:"burnt_terms"`
	StepDownUS      *Distribution `json:"step_down_us,omitempty"`
	Reads           int           `json:"reads"`
	StaleReads      int           `json:"stale_reads"`
	StaleWindowUS   *Distribution `json:"stale_window_us,omitempty"`
	TwoDetected     int           `json:"two_detected"`
	LastToNoticeWon int           `json:"last_to_notice_won"`
	// LeaderlessUS is by run the time without a working leader after the first election; NewLeaders counts the elections after the first fault, of all runs.
	LeaderlessUS *Distribution `json:"leaderless_us,omitempty"`
	NewLeaders   int           `json:"new_leaders"`
}

// Distribution is a set of durations in microseconds.
type Distribution struct {
	N   int        `json:"n"`
	Min trace.Time `json:"min"`
	P50 trace.Time `json:"p50"`
	P90 trace.Time `json:"p90"`
	Max trace.Time `json:"max"`
}

// distribute returns the distribution of durations, nil for none.
func distribute(all []trace.Time) *Distribution {
	if len(all) == 0 {
		return nil
	}
	s := sorting.Sorted(slices.Values(all))
	at := func(percent int) trace.Time { return s[(len(s)-1)*percent/100] }
	return &Distribution{N: len(s), Min: s[0], P50: at(50), P90: at(90), Max: s[len(s)-1]}
}

// Report returns the tally of a hunt for printing.
func (t *Tally) Report(s *Scene, o Options) (HuntReport, error) {
	variant, err := s.Variant(o.Variant)
	if err != nil {
		return HuntReport{}, err
	}
	settings, err := s.settings(variant, o.Settings)
	if err != nil {
		return HuntReport{}, err
	}
	m := &t.Measures
	r := HuntReport{Scene: s.ID, Variant: variant.ID, Settings: map[string]string{}, Runs: t.Runs, Anomalies: t.Anomalies,
		Timeouts: t.Timeouts, Clean: t.Clean, NotLinearizable: t.NotLinearizable, AsDocumented: t.AsDocumented,
		Deviates: t.Deviates, Disagreements: t.Disagreements, ExpectationsFailed: t.ExpectationsFailed,
		AnomalySeeds: lowestSeeds(t.AnomalySeeds), Violations: t.Violations, Refusing: t.Refusing, Counts: t.Counts,
		TimedOut: t.TimedOut, TimedOutOperations: t.TimedOutOperations,
		TimeoutSeed: t.TimeoutSeed,
		Measures: MeasuresReport{Failovers: len(m.Failovers), FailoverUS: distribute(m.Failovers),
			BurntFailovers: len(m.BurntFailovers), BurntFailoverUS: distribute(m.BurntFailovers), BurntTerms: m.BurntTerms,
			StepDownUS: distribute(m.StepDowns), Reads: m.Reads, StaleReads: m.StaleReads,
			StaleWindowUS: distribute(m.StaleWindows), TwoDetected: m.Detected, LastToNoticeWon: m.LastWon,
			LeaderlessUS: distribute(m.Leaderless), NewLeaders: m.NewLeaders}}
	r.Deviations, r.DeviatingSeeds = t.Deviations, []uint64{}
	for _, runs := range t.Deviations {
		r.DeviatingSeeds = lowestSeeds(r.DeviatingSeeds, runs.Seeds)
	}
	for _, measure := range s.system().Measures {
		if d := distribute(m.Durations[measure.Key]); d != nil {
			if r.Durations == nil {
				r.Durations = map[string]*Distribution{}
			}
			r.Durations[measure.Key] = d
		}
	}
	for _, k := range settings {
		r.Settings[k.Key] = k.Value
	}
	return r, nil
}
