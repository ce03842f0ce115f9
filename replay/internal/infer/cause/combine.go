package cause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/lifecycle"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// known is what the rules so far have found. Only its own methods change it.
type known struct {
	*evidence.Record
	Result
	rules  []Rule
	pauses *pause.Result
	absent [][]corrected.Span // by node: when it did not run
	slow   [][]corrected.Span // by node: when its disk was slow
}

// found is what one rule returns.
type found struct {
	faults    []Fault
	revised   map[int]Fault // faults of earlier rules of which it knows more, by their places
	stops     []Stop
	absences  []Absence
	outsiders []roster.Node
	absent    []nodeSpan
	slow      []nodeSpan
}

type nodeSpan struct {
	node roster.NodeIndex
	corrected.Span
}

// finder is one rule at work. It reads what is known, and writes only to out.
type finder struct {
	*known
	rule *Rule
	out  found
}

// Find finds the faults of all clusters.
func Find(r *evidence.Record, pauses *pause.Result, rules []Rule) *Result {
	nodes := len(r.Roster.Nodes)
	k := &known{
		Record: r, rules: rules, pauses: pauses,
		absent: make([][]corrected.Span, nodes), slow: make([][]corrected.Span, nodes),
		Result: Result{Teardown: map[int]corrected.Time{}, Founded: map[int]corrected.Time{}},
	}
	for _, members := range lifecycle.ByCluster(r.Roster) {
		k.findCalm(members[0])
	}
	for i := range rules {
		if rules[i].find != nil {
			f := finder{known: k, rule: &rules[i]}
			rules[i].find(&f)
			k.take(&f.out)
		}
	}
	k.combine()
	return &k.Result
}

// OfTrace is Find for the evidence of a trace, which tells of pauses and of the ends of processes only.
func OfTrace(r *evidence.Record, pauses *pause.Result) *Result {
	return Find(r, pauses, slices.DeleteFunc(Rules(), func(rule Rule) bool { return rule.find != nil && !rule.ofTraces }))
}

func (k *known) take(f *found) {
	for i, fault := range f.revised {
		k.Faults[i] = fault
	}
	k.Faults = append(k.Faults, f.faults...)
	k.Result.Stops = append(k.Result.Stops, f.stops...)
	k.Absences = append(k.Absences, f.absences...)
	k.Outsiders = append(k.Outsiders, f.outsiders...)
	for _, s := range f.absent {
		k.absent[s.node] = append(k.absent[s.node], s.Span)
	}
	for _, s := range f.slow {
		k.slow[s.node] = append(k.slow[s.node], s.Span)
	}
}

// combine joins the faults that are one, and drops those that a stated one outranks.
func (k *known) combine() {
	var worked, told []Fault
	for _, f := range k.Faults {
		if f.Injected || f.verbatim {
			told = append(told, f)
		} else {
			worked = append(worked, f)
		}
	}
	outranked := func(f Fault) bool {
		return slices.ContainsFunc(told, func(s Fault) bool { return s.outranks(&f) })
	}
	k.Faults = append(slices.DeleteFunc(k.merge(worked), outranked), told...)
	k.cutOffServers()
	slices.SortStableFunc(k.Faults, byBeginning)
}

// outranks reports whether a fault that is stated replaces one that was worked out. What a nemesis did replaces all
// that was inferred of its time. An error replaces a guess about its nodes, and the shutdown that it causes.
func (f *Fault) outranks(other *Fault) bool {
	if f.Injected {
		return !other.Stated() && f.Cluster == other.Cluster && f.From()-together <= other.From() && other.From() <= f.To()
	}
	guessed := len(other.Others)+len(other.Links)+len(other.Candidates) > 0 || other.Kind == claim.NeverAnswered
	replaced := guessed || f.stops && other.Cause == report.CauseShutdown
	return replaced && f.Role == Explains && other.Shares(f.Findings[0].Nodes) && other.Span().Overlaps(f.From(), f.To()+together)
}

// add returns a fault of some nodes. In a teardown it is only noted.
func (f *finder) add(fault Fault, nodes ...roster.NodeIndex) {
	if len(nodes) > 0 {
		fault.Nodes = slices.Sorted(slices.Values(nodes))
	}
	fault.Cluster = f.Node(fault.Nodes[0]).Cluster
	if at, ok := f.Teardown[fault.Cluster]; ok && fault.From() >= at {
		fault.Role = Noted
	}
	f.out.faults = append(f.out.faults, described(fault))
}

// addAbsent returns a time in which a node did not run.
func (f *finder) addAbsent(n roster.NodeIndex, from, to corrected.Time) {
	f.out.absent = append(f.out.absent, nodeSpan{n, corrected.Span{From: from, To: to}})
}

// covered reports whether a node's logs have the lines of a time that the rule needs.
func (f *finder) covered(n roster.NodeIndex, during corrected.Span) bool {
	return f.Coverage(n).Has(f.rule.Needs, during)
}
