package analyze

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/assets/sorting"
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

// Analyzer is a named rule that examines the evidence and reports findings.
type Analyzer struct {
	Name  string
	Doc   string
	Kinds []string // Kinds lists the kinds of findings that the analyzer can report.
	run   func(*pass)
}

// Input holds the results of earlier stages that the analyzers use. Refs[i] is the log line of the trace's event i.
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

// Finding is a claim together with the trace events that it refers to. Package words turns it into text later.
type Finding struct {
	check.Finding
	Claim claim.Claim
	Fault *cause.Fault // Fault is the fault that the finding describes, or nil.
	// Began and Grave are set only for slow requests. Began is when the slowness started, which may be before the first
	// line. Grave means that the requests were too many or too slow for a healthy cluster.
	Began corrected.Time
	// Serious spans the slow requests of a finding that took a second or more. It is zero if there are none.
	Serious   corrected.Span
	Grave     bool
	truncated bool // truncated means that the finding had more supporting lines than it can cite.
}

// Result holds the findings of all analyzers, and says what had to be left out.
type Result struct {
	Findings    []Finding    // Findings are sorted by time.
	Checked     check.Report // Checked is what package check found in the trace, without using the logs.
	Failures    []Failure
	Limits      claim.Claims     // Limits describes the findings and lines that size limits left out.
	Incomplete  map[string]bool  // Incomplete holds the kinds of findings that exceeded their limit.
	Unexplained []*warning.Group // Unexplained holds the warnings that no finding or pause explains.
}

// pass holds the state that all analyzers share during one run.
type pass struct {
	Input
	origin        corrected.Time
	events        map[logfile.Ref]trace.EventID // events maps each log line to its first trace event.
	checked       []check.Finding
	clockOutliers map[logfile.Ref]bool                // These lines contradict the aligned clocks.
	found         map[string][]Finding                // found holds the findings so far, by kind.
	cutOffs       map[roster.NodeIndex]timeline.Spans // cutOffs is a cache that isCutOff fills on first use.
	dropped       map[string]int                      // dropped counts the findings over the limit, by kind.
}

// Run runs the given analyzers and collects their findings. If an analyzer panics, so does Run.
func Run(in Input, analyzers []*Analyzer) Result { return run(in, analyzers, false) }

// RunRecovering is like Run, but records an analyzer's panic in Result.Failures and continues with the next analyzer.
func RunRecovering(in Input, analyzers []*Analyzer) Result { return run(in, analyzers, true) }

func run(in Input, analyzers []*Analyzer, recovers bool) Result {
	j := &pass{
		Input:         in,
		origin:        corrected.Time(in.Trace.Header.Origin.At),
		events:        map[logfile.Ref]trace.EventID{},
		clockOutliers: map[logfile.Ref]bool{},
		found:         map[string][]Finding{},
		dropped:       map[string]int{},
	}
	in.Causes.Verify(in.Checker)
	for i, r := range slices.Backward(in.Refs) {
		j.events[r] = trace.EventID(i)
	}
	for _, d := range in.Outliers {
		j.clockOutliers[d.Before], j.clockOutliers[d.After] = true, true
	}
	result := Result{Checked: check.CheckBy(in.Trace, j.clockErrorBetween, j.knownRunning)}
	j.checked = result.Checked.Findings
	result.Incomplete = map[string]bool{}
	for _, a := range analyzers {
		if !recovers {
			a.run(j)
		} else if failure := j.try(a); failure != nil {
			result.Failures = append(result.Failures, *failure)
		}
	}
	for _, kind := range sorting.Sorted(maps.Keys(j.found)) {
		j.sortAndLimit(kind)
		j.found[kind] = slices.DeleteFunc(j.found[kind], func(f Finding) bool { return !in.Checker.Passes(f.Claim) })
		result.Findings = append(result.Findings, j.found[kind]...)
		if j.dropped[kind] > 0 {
			result.Incomplete[kind] = true
			result.Limits = append(result.Limits, claim.New(claim.TooManyFindings).
				With("limit", claim.Counted(threshold.MaxFindings)).
				With("kind", claim.Quote(kind)).
				With("more", claim.Counted(j.dropped[kind])))
		}
	}
	cut := 0
	for i := range result.Findings {
		cut += numeric.Bit(result.Findings[i].truncated)
	}
	if cut > 0 {
		result.Limits = append(result.Limits, claim.New(claim.TooManyLines).
			With("limit", claim.Counted(threshold.MaxRefs)).
			With("count", claim.Counted(cut)))
	}
	sorting.SortStableFunc(result.Findings, byTime)
	result.Unexplained = j.unexplained(result.Findings)
	return result
}

func byTime(a, b Finding) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Kind, b.Kind))
}

// sortAndLimit sorts the findings of one kind by time, and keeps only the first threshold.MaxFindings.
func (j *pass) sortAndLimit(kind string) {
	all := j.found[kind]
	sorting.SortStableFunc(all, byTime)
	j.found[kind] = all[:min(len(all), threshold.MaxFindings)]
	j.dropped[kind] += max(0, len(all)-threshold.MaxFindings)
}

// keep stores a finding. It lets the list grow to twice the limit before it trims it, so that sorting is rare.
func (j *pass) keep(f Finding) *Finding {
	during := corrected.Span{From: f.Claim.From(), To: f.Claim.To()}
	if slices.Contains(restOnOrder, f.Kind) && j.OutOfOrder(f.Cluster, during) {
		return &f
	}
	if len(j.found[f.Kind]) >= 2*threshold.MaxFindings {
		j.sortAndLimit(f.Kind)
	}
	j.found[f.Kind] = append(j.found[f.Kind], f)
	return &j.found[f.Kind][len(j.found[f.Kind])-1]
}

// add records a claim as a finding of the given kind, unless the claim cites no log line. The caller may set further
// fields through the returned pointer, which is valid only until the next call.
func (j *pass) add(kind string, c claim.Claim) *Finding {
	f := Finding{Claim: c, Finding: check.Finding{Kind: kind, Group: timeline.GroupOf(c.Group), Exact: true,
		From: trace.Time(c.From().Sub(j.origin)), To: trace.Time(c.To().Sub(j.origin))}}
	f.Claim.Lines = nil
	for _, r := range c.Lines {
		if r.Log < 0 || slices.Contains(f.Claim.Lines, r) {
			continue
		}
		f.truncated = len(f.Claim.Lines) == threshold.MaxRefs
		if f.truncated {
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
	sorting.Sort(f.Events)
	return j.keep(f)
}

// end returns the time of the last fact or warning in a node's cluster.
func (j *pass) end(n roster.NodeIndex) corrected.Time { return j.Leadership.End(j.Node(n).Cluster) }

// unexplained returns the warnings that are not explained by a finding, a pause or a peer's known absence.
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

// expected reports whether a warning adds nothing to what is known: an operation was slow because its node was paused,
// a peer was unreachable because it was down, or an RPC failed but the peer was heard a moment later.
func (j *pass) expected(f *timeline.Fact) bool {
	if f.Statement.Length > 0 && j.Pauses.Fills(f.Node, f.Began(), f.At) {
		return true
	}
	if f.Kind != text.Unreachable || f.Peer == roster.None {
		return false
	}
	next, heard := j.Heard(evidence.Link{From: f.Peer, To: f.Node}, f.At)
	heardSoon := heard && next.At.Sub(f.At) < threshold.TooLate
	return j.Down(f.Peer, f.At) || heardSoon
}

// restOnOrder lists the kinds of findings that could be made up by lines in the wrong order.
var restOnOrder = []string{
	check.TermRegression, check.DualLeader, check.StaleLeader, check.LostQuorum, check.LeaderChurn, check.PeerView,
	check.BurntTerm, check.ElectionStorm, check.LeaderDeposed, check.LeaderLost, check.ClusterRecreated,
}
