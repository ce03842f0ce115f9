package cause

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/lifecycle"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// accumulator holds what the rules have found so far. Rules read it, but only its own methods change it.
type accumulator struct {
	*evidence.Record
	Result
	rules  []Rule
	pauses *pause.Result
	absent [][]corrected.Span // These are the times in which each node was down, paused or sealed.
	slow   [][]corrected.Span // These are the times in which each node's disk was slow.
}

// ruleOutput is what a single rule has found.
type ruleOutput struct {
	faults    []Fault
	revised   map[int]Fault // These faults replace the faults of earlier rules at the same indexes.
	stops     []Stop
	absences  []Absence
	unreached []Unreached
	outsiders []roster.Node
	absent    []nodeSpan
	slow      []nodeSpan
}

type nodeSpan struct {
	node roster.NodeIndex
	corrected.Span
}

// finder runs one rule. It reads the accumulated results, and writes only to out.
type finder struct {
	*accumulator
	rule *Rule
	out  ruleOutput
	// missed caches the results of missedPeers.
	missed map[callerAt]map[roster.NodeIndex]bool
}

// Find finds the faults of all clusters.
func Find(r *evidence.Record, pauses *pause.Result, rules []Rule) *Result {
	nodes := len(r.Roster.Nodes)
	k := &accumulator{
		Record: r, rules: rules, pauses: pauses,
		absent: make([][]corrected.Span, nodes), slow: make([][]corrected.Span, nodes),
		Result: Result{
			Teardown:  map[int]corrected.Time{},
			Founded:   map[int]corrected.Time{},
			Refounded: map[int][]corrected.Span{},
		},
	}
	for _, members := range lifecycle.ByCluster(r.Roster) {
		k.findFounding(members[0])
		k.findRefoundings(members[0])
		k.findTeardown(members[0])
	}
	for i := range rules {
		if rules[i].find != nil {
			f := finder{accumulator: k, rule: &rules[i]}
			rules[i].find(&f)
			k.take(&f.out)
		}
	}
	k.combine()
	k.confirm()
	return &k.Result
}

// OfTrace finds the faults in a trace without logs. A trace shows only pauses and the ends of processes.
func OfTrace(r *evidence.Record, pauses *pause.Result) *Result {
	return Find(r, pauses, slices.DeleteFunc(Rules(), func(rule Rule) bool { return rule.find != nil && !rule.ofTraces }))
}

func (k *accumulator) take(f *ruleOutput) {
	for i, fault := range f.revised {
		k.Faults[i] = fault
	}
	k.Faults = append(k.Faults, f.faults...)
	k.Result.Stops = append(k.Result.Stops, f.stops...)
	k.Absences = append(k.Absences, f.absences...)
	k.Unreached = append(k.Unreached, f.unreached...)
	k.Outsiders = append(k.Outsiders, f.outsiders...)
	for _, s := range f.absent {
		k.absent[s.node] = append(k.absent[s.node], s.Span)
	}
	for _, s := range f.slow {
		k.slow[s.node] = append(k.slow[s.node], s.Span)
	}
}

// combine merges faults that are really the same, and drops inferred faults that a directly stated fault replaces.
func (k *accumulator) combine() {
	var inferred, stated []Fault
	for _, f := range k.Faults {
		if f.Injected || f.verbatim {
			stated = append(stated, f)
		} else {
			inferred = append(inferred, f)
		}
	}
	outranked := func(f Fault) bool {
		return slices.ContainsFunc(stated, func(s Fault) bool { return s.outranks(&f) })
	}
	k.Faults = append(slices.DeleteFunc(k.merge(inferred), outranked), stated...)
	k.cutOffServers()
	sorting.SortStableFunc(k.Faults, byBeginning)
}

// confirm marks the faults whose inferred cause the logs do not confirm.
func (k *accumulator) confirm() {
	judge := support.Judge{Record: k.Record}
	for i := range k.Faults {
		f := &k.Faults[i]
		namesCause := f.Cause != report.CauseUnknown || f.Kind == claim.Silent
		// Lines in a false order can make up any fault that no single line states.
		outOfOrder := !f.verbatim && k.OutOfOrder(f.Cluster, corrected.Span{From: f.From(), To: f.To()})
		isInferred := namesCause && !f.Stated()
		if !f.Injected && (outOfOrder || isInferred && !judge.Confirms(f.Claim)) {
			f.Unconfirmed = true
		}
		for j := range f.Parts {
			f.Parts[j].Unconfirmed = f.Unconfirmed
		}
	}
}

// outranks reports whether a directly stated fault replaces another fault. An action of Jepsen's nemesis replaces every
// inferred fault that began during it. A logged error replaces guesses about its nodes, and any shutdown that it
// causes.
func (f *Fault) outranks(other *Fault) bool {
	if f.Injected {
		beganDuring := f.From()-sameMoment <= other.From() && other.From() <= f.To()
		return !other.Stated() && f.Cluster == other.Cluster && beganDuring
	}
	guessed := len(other.Others)+len(other.Links)+len(other.Candidates) > 0 || other.Kind == claim.NeverAnswered
	causedShutdown := f.stopsNode && other.Cause == report.CauseShutdown
	replaceable := guessed || causedShutdown
	if !replaceable || f.Role != Explains {
		return false
	}
	return other.Shares(f.Findings[0].Nodes) && other.Span().Overlaps(f.From(), f.To()+sameMoment)
}

// add records a fault, and sets its nodes if any are given. A fault during the cluster's final shutdown does not become
// an incident.
func (f *finder) add(fault Fault, nodes ...roster.NodeIndex) {
	if len(nodes) > 0 {
		fault.Nodes = sorting.Sorted(slices.Values(nodes))
	}
	fault.Cluster = f.Node(fault.Nodes[0]).Cluster
	if at, ok := f.Teardown[fault.Cluster]; ok && fault.From() >= at {
		fault.Role = Noted
	}
	f.out.faults = append(f.out.faults, described(fault))
}

// addAbsent records a time in which a node did not run, so that later rules do not blame the network for it.
func (f *finder) addAbsent(n roster.NodeIndex, from, to corrected.Time) {
	f.out.absent = append(f.out.absent, nodeSpan{n, corrected.Span{From: from, To: to}})
}

// covered reports whether a node's logs are complete enough for the current rule during the given time.
func (f *finder) covered(n roster.NodeIndex, during corrected.Span) bool {
	return f.Coverage(n).Has(f.rule.Needs, during)
}
