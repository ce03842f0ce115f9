package verify

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// The rules that compare a claim with its own lines.

// complete requires the values without which a claim's sentence would have a hole.
func (k *Checker) complete(c *claim.Claim) verdict {
	required := k.required(c.Kind)
	if len(required) == 0 {
		return notCompared
	}
	return verdictOf(!slices.ContainsFunc(required, func(name string) bool { return c.Value(name) == nil }))
}

// timeOfLines requires that a claim cites a line of its time. One that counts lines or quotes an error must cite a line
// of its beginning. A line may tell of some time before it, and a process writes on for a while after it says that it ends.
func (k *Checker) timeOfLines(c *claim.Claim) verdict {
	if len(c.Spans) == 0 || c.Kind == claim.Withheld {
		return notCompared
	}
	span := c.Span()
	window := corrected.Span{From: span.From.At - threshold.LateReport, To: span.To.At + threshold.LateReport}
	_, counts := counted[c.Kind]
	if restates := counts || c.Value("error") != nil; restates && c.Basis == claim.Stated && span.From.Bound == claim.Exact {
		window.To = span.From.At.Add(span.From.Off + threshold.TooLate)
	}
	if c.Kind == claim.ShutDown { // a node that is drained runs on until somebody stops it
		window.From = evidence.Dawn
	}
	found := notCompared
	for _, line := range c.Lines {
		told, ok := k.timeOf(line)
		if !ok {
			return notCompared // that may be the one
		}
		if told.From <= window.To && window.From <= told.To {
			return holds
		}
		found = fails
	}
	return found
}

// timeOf returns the time of which a line tells, up to when it was written.
func (k *Checker) timeOf(line logfile.Ref) (corrected.Span, bool) {
	n := k.r.Writer(line)
	if n == roster.None {
		return k.r.Warnings.When(line)
	}
	st := k.r.Roster.Logs[line.Log].StatementAt(int(line.Line))
	at := k.r.Corrected(n, st.At)
	return corrected.Span{From: at.Add(-max(0, st.Length)), To: at.Add(st.Blur)}, !st.Undated
}

// counted has the kinds of claims whose "count" and "longest" are of lines like those that they cite, with the shortest time
// that such a line must state to count for certain.
var counted = map[claim.Kind]int64{
	claim.SlowSync:       1,
	claim.SlowDisk:       1,
	claim.Collected:      threshold.ShortestPause,
	claim.CollectedOften: threshold.ShortestPause,
	claim.SlowRequests:   0,
	claim.DefragFailed:   0,
	claim.ChangeRefused:  0,
	claim.MemoryLimit:    0,
	claim.QueueFull:      0,
	claim.NotLeader:      0,
	claim.LogWriteFailed: 0,
}

var countable = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.SlowDisk) || f.Says(text.Paused) || f.Says(text.Slow) || f.Says(text.Note)
})

// countOfLines requires that no line of a claim's time is missing from its count or longer than its maximum, and that
// it counts no more than there are. A claim may count some lines apart, as "beside".
func (k *Checker) countOfLines(c *claim.Claim) verdict {
	shortest, counts := counted[c.Kind]
	if !counts || !k.known(c) {
		return notCompared
	}
	near := func(n roster.NodeIndex) evidence.Series {
		return k.r.Stated(n, countable).Within(c.From()-threshold.LateReport, c.To()+threshold.LateReport)
	}
	like := &text.Statement{Kind: text.SlowDisk} // the first line of a slow disk may be a heartbeat that waited for it
	if c.Kind != claim.SlowSync && c.Kind != claim.SlowDisk {
		cited := near(c.Nodes[0]).Find(func(f *timeline.Fact) bool { return slices.Contains(c.Lines, f.Ref) })
		if cited == nil {
			return notCompared
		}
		like = cited.Statement
	}
	var certain, possible int
	var longest int64
	unlisted := false // a log with very many such lines only counts them
	for _, n := range c.Nodes {
		for _, f := range near(n) {
			if f.Kind != like.Kind || f.Kind != text.SlowDisk && f.Statement.Reason != like.Reason {
				continue
			}
			possible += max(1, int(f.Statement.Count))
			if max(0, f.Statement.Length) >= shortest && c.From() <= f.At && f.At <= c.To() {
				certain++
				longest = max(longest, f.Statement.Length)
			}
		}
		for log := range k.r.Node(n).FirstInLog {
			unlisted = unlisted || len(k.r.Roster.Logs[log].Sink.Counted) > 0
		}
	}

	count, stated := c.Value("count").(claim.Count)
	if !stated {
		count.N = 1
	}
	beside, _ := c.Value("beside").(claim.Count)
	most, hasMaximum := c.Value("longest").(claim.Length)
	tooFew := count.N+beside.N < certain && count.Bound != claim.Lower
	tooMany := count.N > possible && !unlisted
	tooShort := hasMaximum && most.US < longest && most.Bound != claim.Lower && beside.N == 0
	return verdictOf(!tooFew && !tooMany && !tooShort)
}

// down has the kinds of claims that say that their nodes did not run.
var down = []claim.Kind{
	claim.Crashed, claim.ShutDown, claim.Stopped, claim.WasDown, claim.StoppedAsPrepared,
	claim.EndedAfterError, claim.Exited, claim.FailedToStart,
	claim.Paused, claim.Silent,
}

// silentWhileDown requires that a node wrote nothing while it is said to have been down or paused.
func (k *Checker) silentWhileDown(c *claim.Claim) verdict {
	if !slices.Contains(down, c.Kind) || !k.known(c) || len(c.Spans) == 0 {
		return notCompared
	}
	const slack = text.MinGap // shorter silences are not kept
	for _, s := range c.Spans {
		during := corrected.Span{From: s.From.At.Add(s.From.Off + slack), To: s.To.At.Add(-s.To.Off - slack)}
		if s.From.Bound == claim.About || s.To.Bound == claim.About {
			during = corrected.Span{From: during.From + threshold.TooLate, To: during.To - threshold.TooLate}
		}
		if slices.ContainsFunc(c.Nodes, func(n roster.NodeIndex) bool { return k.r.Wrote(n, during) }) {
			return fails
		}
	}
	return holds
}
