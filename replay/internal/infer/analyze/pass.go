package analyze

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/lifecycle"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Analyzer is one rule for findings.
type Analyzer struct {
	Name  string
	Doc   string
	Kinds []string // of the findings that it reports
	run   func(*pass)
}

// Input is what the stages before have made. Refs are the lines of the trace's events.
type Input struct {
	*evidence.Record
	Pauses      *pause.Result
	Causes      *cause.Result
	Leadership  *leadership.Timeline
	Tables      *tables.Result
	Checker     *verify.Checker
	Generations []lifecycle.Generation
	Trace       *trace.Trace
	Refs        []logfile.Ref
}

// Finding is a claim with its place in the trace. Its text is left to package words.
type Finding struct {
	check.Finding
	Claim claim.Claim
	Fault *cause.Fault // that it tells of, or nil
	// Began is when the slowest of some slow requests did, and Grave says that they were more or slower than a healthy cluster has them.
	Began corrected.Time
	Grave bool
	cut   bool // it rests on more lines than it names
}

// Result is what was found.
type Result struct {
	Findings    []Finding    // in the order of time
	Checked     check.Report // what package check says of the trace alone
	Failures    []Failure
	Limits      claim.Claims     // what was left out
	Incomplete  map[string]bool  // the kinds of findings of which some were left out
	Unexplained []*warning.Group // the warnings that no finding and no pause accounts for
}

// pass is a run of the analyzers.
type pass struct {
	Input
	origin  corrected.Time
	events  map[logfile.Ref]trace.EventID // the first event of a line
	checked []check.Finding
	doubted map[logfile.Ref]bool                // the lines that the clocks could not explain
	found   map[string][]Finding                // by kind
	cutOffs map[roster.NodeIndex]timeline.Spans // see isCutOff
	beyond  map[string]int                      // how many there was no room for
}

// Run runs some analyzers. If one of them panics, so does Run.
func Run(in Input, analyzers []*Analyzer) Result { return run(in, analyzers, false) }

// RunRecovering is Run, but lists the analyzers that panic as failures and goes on.
func RunRecovering(in Input, analyzers []*Analyzer) Result { return run(in, analyzers, true) }

func run(in Input, analyzers []*Analyzer, recovers bool) Result {
	j := &pass{Input: in, origin: corrected.Time(in.Trace.Header.Origin.At), events: map[logfile.Ref]trace.EventID{}, doubted: map[logfile.Ref]bool{},
		found: map[string][]Finding{}, beyond: map[string]int{}}
	in.Causes.Verify(in.Checker)
	for i, r := range slices.Backward(in.Refs) {
		j.events[r] = trace.EventID(i)
	}
	for _, d := range in.Outliers {
		j.doubted[d.Before], j.doubted[d.After] = true, true
	}
	result := Result{Checked: check.CheckBy(in.Trace, j.betweenEvents, j.atWork)}
	j.checked = result.Checked.Findings
	result.Incomplete = map[string]bool{}
	for _, a := range analyzers {
		if !recovers {
			a.run(j)
		} else if failure := j.try(a); failure != nil {
			result.Failures = append(result.Failures, *failure)
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(j.found)) {
		j.tidy(kind)
		j.found[kind] = slices.DeleteFunc(j.found[kind], func(f Finding) bool { return !in.Checker.Passes(f.Claim) })
		if result.Findings = append(result.Findings, j.found[kind]...); j.beyond[kind] > 0 {
			result.Incomplete[kind] = true
			result.Limits = append(result.Limits, claim.New(claim.TooManyFindings).
				With("limit", claim.Counted(threshold.MaxFindings)).
				With("kind", claim.Quote(kind)).
				With("more", claim.Counted(j.beyond[kind])))
		}
	}
	cut := 0
	for i := range result.Findings {
		cut += numeric.Bit(result.Findings[i].cut)
	}
	if cut > 0 {
		result.Limits = append(result.Limits, claim.New(claim.TooManyLines).
			With("limit", claim.Counted(threshold.MaxRefs)).
			With("count", claim.Counted(cut)))
	}
	slices.SortStableFunc(result.Findings, byTime)
	result.Unexplained = j.unexplained(result.Findings)
	return result
}

func byTime(a, b Finding) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Kind, b.Kind))
}

// tidy sorts the findings of a kind and drops those beyond the first ones.
func (j *pass) tidy(kind string) {
	all := j.found[kind]
	slices.SortStableFunc(all, byTime)
	j.found[kind], j.beyond[kind] = all[:min(len(all), threshold.MaxFindings)], j.beyond[kind]+max(0, len(all)-threshold.MaxFindings)
}

// keep takes up a finding. Twice as many as will be told are held, so that each is sorted but a few times.
func (j *pass) keep(f Finding) *Finding {
	if len(j.found[f.Kind]) >= 2*threshold.MaxFindings {
		j.tidy(f.Kind)
	}
	j.found[f.Kind] = append(j.found[f.Kind], f)
	return &j.found[f.Kind][len(j.found[f.Kind])-1]
}

// add takes up a claim as a finding of a kind, and returns that to be marked at once. One that no line shows is none.
func (j *pass) add(kind string, c claim.Claim) *Finding {
	f := Finding{Claim: c, Finding: check.Finding{Kind: kind, Group: timeline.GroupOf(c.Group), Exact: true,
		From: trace.Time(c.From().Sub(j.origin)), To: trace.Time(c.To().Sub(j.origin))}}
	f.Claim.Lines = nil
	for _, r := range c.Lines {
		if r.Log < 0 || slices.Contains(f.Claim.Lines, r) {
			continue
		}
		if f.cut = len(f.Claim.Lines) == threshold.MaxRefs; f.cut {
			break
		}
		f.Claim.Lines = append(f.Claim.Lines, r)
		if e, ok := j.events[r]; ok {
			f.Events = append(f.Events, e)
		}
	}
	if len(f.Claim.Lines) == 0 {
		return &f
	}
	for _, n := range c.Nodes {
		if id := trace.NodeID(n + 1); len(f.Nodes) < threshold.MaxRefs && !slices.Contains(f.Nodes, id) {
			f.Cluster, f.Nodes = j.Node(c.Nodes[0]).Cluster, append(f.Nodes, id)
		}
	}
	slices.Sort(f.Events)
	return j.keep(f)
}

// end returns the last moment that the trace tells of a node's cluster.
func (j *pass) end(n roster.NodeIndex) corrected.Time { return j.Leadership.End(j.Node(n).Cluster) }

// unexplained returns the warnings that neither some findings nor a pause account for.
func (j *pass) unexplained(findings []Finding) []*warning.Group {
	for _, f := range findings {
		for _, r := range f.Claim.Lines {
			j.Warnings.Explain(r, corrected.Span{From: f.Claim.From(), To: f.Claim.To()})
		}
	}
	for _, p := range j.Pauses.All {
		for _, r := range p.Refs {
			j.Warnings.Explain(r, corrected.Span{From: p.From, To: p.To})
		}
	}
	for i := range j.Facts {
		if f := &j.Facts[i]; j.Warnings.Of(f) != nil && j.expected(f) {
			j.Warnings.Explain(f.Ref, corrected.Span{From: f.At, To: f.At})
		}
	}
	return j.Warnings.Unexplained()
}

// expected reports whether a warning only repeats what is known: something took long while its node was paused, a peer
// that was down could not be reached, or a call failed that worked a moment later.
func (j *pass) expected(f *timeline.Fact) bool {
	if f.Statement.Length > 0 && j.Pauses.Fills(f.Node, f.Began(), f.At) {
		return true
	}
	if f.Kind != text.Unreachable || f.Peer == roster.None {
		return false
	}
	next, heard := j.Heard(evidence.Link{From: f.Peer, To: f.Node}, f.At)
	return j.Down(f.Peer, f.At) || heard && next.At.Sub(f.At) < threshold.TooLate
}
