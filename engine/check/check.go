// Package check judges a trace: what its clients were told, who believed to be leader, and whether the nodes' logs and
// state machines agree.
//
// It reads a finished trace and returns findings. It never runs or changes anything, never reads a clock, and gives the
// same answer for the same trace on every machine: its one limit is in steps, not in time.
//
//	report := check.Check(t)
//	for _, f := range report.Findings {
//		fmt.Println(f.Kind, f.Text) // dual-leader A (term 2) and B (term 3) believed …
//	}
//	check.OutcomeOf(t, report.Findings) // anomaly, clean or timeout
//
// Linearizability is checked for each key separately, with porcupine. Counters, versions and sequential histories have
// checkers of our own, which are tested against porcupine. Names that are linked by renames are checked together, up
// to 32 of them.
package check

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// Finding is one thing worth a look.
type Finding struct {
	Kind    string
	Cluster int
	Group   string
	// From and To bound it in time; To is the end of the trace when it lasts to there.
	From, To trace.Time
	// Exact is false when From and To are those of the neighbours of evidence that has no time.
	Exact bool
	Nodes []trace.NodeID
	Text  string
	// Beside says that a wrong answer was given while two believed themselves leader, by one of them or by nobody knows whom.
	Beside bool
	// Routine says that it is what somebody meant to do, and no accident. This package finds none of these.
	Routine bool
	// Doubtful says that the clocks may be off by more than it lasted, so that it may not have happened.
	Doubtful bool
	// Events are the evidence, in the order of the trace.
	Events []trace.EventID
}

// Report is what Check found.
type Report struct {
	Findings []Finding // by From, then by Kind
	// Linearizable is nil when there is nothing to check, an unchecked operation could change it, or the checker gave up.
	Linearizable *bool
	// Caveats say what Linearizable assumes, or why it is nil. Show them wherever it is shown.
	Caveats []Caveat
}

// Check looks for everything this package knows of in a trace whose times are by one clock.
func Check(t *trace.Trace) Report { return CheckBy(t, oneClock, Shown(t)) }

// Clocks tells how far two events may have been from as long apart as their times say, each by the clock of its node;
// false if nothing binds the two clocks.
type Clocks func(a, b trace.EventID) (off trace.Time, known bool)

func oneClock(trace.EventID, trace.EventID) (off trace.Time, known bool) { return 0, true }

// CheckBy is Check for a trace of several clocks, which may not know of every pause.
func CheckBy(t *trace.Trace, clocks Clocks, atWork AtWork) Report {
	all := histories(t)
	verdict, checked := checkHistories(all)
	return Report{Findings: findings(t, all, clocks, atWork), Linearizable: verdict, Caveats: caveats(verdict, checked)}
}

// Findings looks for everything but whether one order explains all answers, which can take long.
func Findings(t *trace.Trace) []Finding { return findings(t, histories(t), oneClock, Shown(t)) }

// histories returns the operations of a trace in groups that share no register: those of different clusters, and those of
// different histories of a cluster.
func histories(t *trace.Trace) (all [][]trace.Operation) {
	type whose struct{ cluster, history int }
	places := map[whose]int{}
	for _, o := range slices.Concat(starts(t), trace.Operations(t), unreadLines(t)) {
		var k whose
		if o.Client != 0 {
			client := t.Node(o.Client)
			k = whose{client.Cluster, client.History}
		}
		at, ok := places[k]
		if !ok {
			at = len(all)
			places[k], all = at, append(all, nil)
		}
		all[at] = append(all[at], o)
	}
	return all
}

func findings(t *trace.Trace, histories [][]trace.Operation, clocks Clocks, atWork AtWork) []Finding {
	return newFinder(clocks, atWork).findings(t, histories)
}

// finder has the checks that read a trace event by event. It can be given a longer trace later.
type finder struct {
	beliefs   *believing
	elections *contests
	logs      *logbook
}

func newFinder(clocks Clocks, atWork AtWork) finder {
	return finder{beliefs: newBelieving(clocks, atWork), elections: newContests(), logs: newLogbook()}
}

func (f finder) findings(t *trace.Trace, histories [][]trace.Operation) (findings []Finding) {
	believed := f.beliefs.findings(t)
	clocks, anew := f.beliefs.clocks, f.beliefs.anew
	for _, h := range histories {
		findings = append(findings, contradictionFindings(t, h, clocks, believed)...)
	}
	findings = append(findings, believed...)
	findings = append(findings, f.elections.findings(t, anew)...)
	findings = append(findings, f.logs.findings(t, anew)...)
	sorting.SortStableFunc(findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Kind, b.Kind))
	})
	return findings
}

// Invariants returns only the findings that no correct implementation of raft can produce: those of the votes, terms,
// elections, logs and state machines.
func Invariants(t *trace.Trace) []Finding {
	believed, anew := beliefs(t, oneClock, throughout)
	all := append(append(elections(t, anew), logs(t, anew)...), believed...)
	return slices.DeleteFunc(all, func(f Finding) bool { return !f.ViolatesSafety() })
}

// ViolatesSafety reports whether the finding is one that no correct implementation of raft can produce.
func (f Finding) ViolatesSafety() bool {
	switch f.Kind {
	case ElectionSafety, DoubleVote, TermRegression, LogMatching, LeaderCompleteness, StateMachineSafety:
		return true
	}
	return false
}

// place is where things may be compared: a raft group within a cluster.
type place struct {
	cluster int
	group   trace.GroupID
}

func placeOf(t *trace.Trace, n trace.NodeID, g trace.GroupID) place {
	if n == 0 {
		return place{group: g}
	}
	return place{cluster: t.Node(n).Cluster, group: g}
}

// finding starts a finding of a raft group whose evidence is a few events.
func (p place) finding(t *trace.Trace, kind, text string, events ...trace.EventID) Finding {
	sorting.Sort(events)
	f := Finding{Kind: kind, Cluster: p.cluster, Group: t.Group(p.group), Exact: true, Text: text, Events: events}
	for _, e := range events {
		if n := t.Events[e].Node; n != 0 && !slices.Contains(f.Nodes, n) {
			f.Nodes = append(f.Nodes, n)
		}
	}
	f.From, f.To = t.Events[events[0]].At, t.Events[events[len(events)-1]].At
	return f
}
