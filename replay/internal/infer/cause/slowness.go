package cause

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// paused makes faults of a node's pauses. One that has another explanation is of the unknown kind.
func (f *finder) paused(n roster.NodeIndex) {
	for _, p := range f.pauses.Of(n) {
		fault := Fault{Claim: p.Claim(), Cause: report.CausePause}
		f.addAbsent(n, p.From.Add(-min(p.FromBound, together)), p.To)
		switch {
		case p.Garbage && !p.Doubtful(), p.Doubtful() && p.Evidence == report.ByStatement: // see collections; or it may have been starting, or idle
			continue
		case p.Doubtful() && p.Evidence == report.ByLateness:
			fault.Cause, fault.Kind, fault.Candidates = report.CauseUnknown, claim.Silent, claim.Causes{report.CausePause, report.CauseSlowDisk}
		case p.Doubtful():
			fault.Cause, fault.Kind, fault.Candidates = report.CauseUnknown, claim.Silent, claim.Causes{report.CausePause, report.CausePartition}
		case p.Evidence != report.ByStatement:
			fault.Basis = claim.Inferred
		}
		f.add(fault, n)
	}
}

var anyCollection = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Paused) && f.Statement.Reason == text.ReasonGarbage
})

var collecting = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Paused) && f.Statement.Reason == text.ReasonGarbage && f.Statement.Length >= threshold.ShortestDelay
})

// collections finds a node's long garbage collections. They are a cause if it was silent in one: a collector may also run beside it.
func (f *finder) collections(n roster.NodeIndex) {
	pauses := map[logfile.Ref]*pause.Pause{}
	for i, p := range f.pauses.Of(n) {
		for _, line := range p.Refs[:len(p.Refs)*numeric.Bit(p.Garbage && !p.Doubtful())] {
			pauses[line] = &f.pauses.Of(n)[i]
		}
	}
	long := slices.DeleteFunc(slices.Clone(f.Stated(n, collecting)), func(l *timeline.Fact) bool {
		return l.Statement.Length < threshold.ShortestPause && pauses[l.Ref] == nil
	})
	for _, lines := range long.Split(func(before, next *timeline.Fact) bool { return next.At.Sub(before.At) > again }) {
		var spans []claim.Span
		for _, l := range lines {
			if p := pauses[l.Ref]; p != nil && (len(spans) == 0 || spans[len(spans)-1] != p.Span()) {
				spans = append(spans, p.Span())
			}
		}
		took := lines.Lengths()
		says := claim.New(claim.Collected).
			With("paused", claim.Flag(len(spans) > 0)).
			With("longest", claim.Exactly(took[0]))
		if len(lines) > 1 {
			all := f.Stated(n, anyCollection).Within(lines[0].At, lines.Last().At) // the short ones too
			took = all.Lengths()
			says = claim.New(claim.CollectedOften).
				With("paused", claim.Flag(len(spans) > 0)).
				With("count", claim.Counted(len(all))).
				With("within", claim.Exactly(lines.Extent().US)).
				With("longest", claim.Exactly(slices.Max(took))).
				With("median", claim.Exactly(numeric.Median(took)))
		}
		says = says.Of(n).During(lines.Began(), lines.Last().At).By(lines.Telling()...)
		fault := Fault{Claim: says, Cause: report.CausePause, Reason: report.GarbageCollection, Findings: []claim.Finding{{Claim: says, Name: check.GCPause}}}
		if len(spans) == 0 {
			fault.Role = Noted
		} else {
			fault.Spans = spans
		}
		f.add(fault)
	}
}

// notedWithin is how far apart short delays may be that are told as one run.
const notedWithin = 30_000_000

var waiting = evidence.Where(func(f *timeline.Fact) bool {
	const little = 100_000 // the time between two heartbeats, by default
	return f.Says(text.SlowDisk) && f.Statement.Length > 0 || f.Says(text.Late) && f.Statement.Reason == text.ReasonHeartbeat && f.Statement.Length >= little
})

// disks finds the runs of slow syncs that a node states, and those of late heartbeats: a leader that waits for its disk sends none, and
// etcd warns of a sync only when it takes a second. Shorter syncs and fewer heartbeats are only noted, as a busy machine has them too.
func (f *finder) disks(n roster.NodeIndex) {
	const apart, often = 5_000_000, 5
	absent := timeline.NewSpans(f.absent[n])
	lines := slices.DeleteFunc(slices.Clone(f.Stated(n, waiting)), func(l *timeline.Fact) bool {
		_, paused := absent.Open(l.At, l.Began())
		return paused
	})
	for _, run := range lines.Split(func(before, next *timeline.Fact) bool { return next.Began().Sub(before.At) > apart }) {
		syncs, beats := split(run)
		fault := Fault{Claim: claim.New(claim.SlowDisk).During(run.Began(), run.Last().At), Cause: report.CauseSlowDisk, samples: run, recurs: again}
		switch {
		case len(syncs) > 0 && slices.Max(syncs.Lengths()) >= threshold.ShortestDelay:
			fault.Sync = numeric.Median(syncs.Lengths())
		case len(beats) >= often:
			fault.Kind, fault.Basis, fault.Sync = claim.SlowMachine, claim.Inferred, interval(beats)
		default:
			fault.Role, fault.recurs = Noted, notedWithin
		}
		if f.add(fault, n); fault.Role != Noted {
			f.out.slow = append(f.out.slow, nodeSpan{n, corrected.Span{From: fault.From(), To: fault.To()}})
		}
	}
}

// split returns the slow syncs among some lines, and one line for each late heartbeat: each follower has its own.
func split(lines evidence.Series) (syncs, beats evidence.Series) {
	for _, l := range lines {
		last := beats.Last()
		switch {
		case l.Kind == text.SlowDisk:
			syncs = append(syncs, l)
		case last == nil || l.Node != last.Node || l.At.Sub(last.At) > threshold.ReorderWindow:
			beats = append(beats, l)
		}
	}
	return syncs, beats
}

// interval returns the median time between late heartbeats and those before them.
func interval(beats evidence.Series) int64 {
	return numeric.Median(beats.Lengths()) + int64(min(beats[0].Statement.Index, threshold.MaxHeartbeatInterval))
}

// extendBeats makes a run of late heartbeats go on through the slow syncs that interrupt it, so that its figures are
// those of the whole run. It reports false if the run began earlier, and so is told already.
func (f *known) extendBeats(fault *Fault) bool {
	if len(fault.Nodes) != 1 {
		return true
	}
	n := fault.Nodes[0]
	absent := timeline.NewSpans(f.absent[n])
	counts := func(l *timeline.Fact) bool {
		_, paused := absent.Open(l.At, l.Began())
		return l.Kind == text.Late && !paused
	}
	if f.Stated(n, waiting).From(fault.From()-notedWithin).Before(fault.From()).Find(counts) != nil {
		return false
	}
	last := fault.To()
	for _, l := range f.Stated(n, waiting).After(last) {
		if l.Began().Sub(last) > notedWithin {
			break
		}
		if counts(l) {
			fault.samples, last = append(fault.samples, l), l.At
		}
	}
	fault.Claim = fault.During(fault.From(), last)
	return true
}

// describeDisk gives a slow disk the figures of all its lines, and its finding.
func (f *known) describeDisk(fault *Fault) {
	const often, worth = 3, 500_000 // less than half an election timeout troubles no follower
	fault.samples = nil
	for _, n := range fault.Nodes { // with the shorter ones in between, which alone would only be noted
		fault.samples = append(fault.samples, f.Stated(n, waiting).Within(fault.From(), fault.To())...)
	}
	lines, beats := split(fault.samples)
	toldBefore := false
	if fault.Kind == claim.SlowMachine || len(lines) == 0 {
		if lines, fault.Sync = beats, interval(beats); fault.Kind != claim.SlowMachine {
			fault.Kind = claim.LateHeartbeats
			toldBefore = !f.extendBeats(fault)
			_, lines = split(fault.samples)
		}
	} else if fault.Sync = numeric.Median(lines.Lengths()); len(lines) == 1 {
		fault.Kind = claim.SlowSync
	}
	worst := lines.Longest()
	silent := func(l *timeline.Fact) bool {
		return f.LongestSilence(l.Node, l.Began(), l.At) >= l.Statement.Length*8/10
	}
	mayBePause := f.Filtered(worst.Node) && worst.Kind == text.Late || worst.Kind == text.SlowDisk && worst.Statement.Length >= threshold.ShortestPause &&
		lines.Find(func(l *timeline.Fact) bool { return l.Statement.Length >= threshold.ShortestPause && !silent(l) }) == nil
	fault.Claim = fault.With("count", claim.Counted(len(lines))).
		With("longest", claim.Exactly(worst.Statement.Length)).
		With("median", claim.Exactly(numeric.Median(lines.Lengths()))).
		With("call", claim.Quote(format.Clip(worst.Statement.Text))).
		With("mayBePause", claim.Flag(mayBePause))
	fault.Lines = fault.samples.Telling()
	if fault.Kind == claim.LateHeartbeats && f.hasShorterDelays(fault) {
		fault.Claim = fault.With("count", claim.Count{N: len(lines), Bound: claim.Lower})
	}
	notable := len(lines) >= often && worst.Statement.Length >= worth && !toldBefore
	if fault.Kind != claim.LateHeartbeats || notable {
		fault.Findings = []claim.Finding{{Claim: fault.Claim, Name: check.SlowDisk}}
	}
	fault.samples, fault.Parts = nil, nil
}

var lateBeats = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Late) && f.Statement.Reason == text.ReasonHeartbeat
})

// hasShorterDelays reports whether a fault's nodes logged late heartbeats in its time that are too short to be counted.
func (f *known) hasShorterDelays(fault *Fault) bool {
	all := 0
	for _, n := range fault.Nodes {
		all += len(f.Stated(n, lateBeats).Within(fault.From(), fault.To()))
	}
	return all > len(fault.samples)
}

// onlyLateHeartbeats sums up a log that tells of little else, however short the delays are. Somebody picked those
// lines, or they are all that is wrong.
func (f *finder) onlyLateHeartbeats(n roster.NodeIndex) {
	const often, linesEach = 3, 2 // etcd's text form adds "server is likely overloaded" to each
	lines := f.Stated(n, lateBeats)
	_, beats := split(lines)
	_, long := split(f.Stated(n, waiting)) // the rule for slow disks tells those
	told := func(k Fault) bool { return k.Shares(claim.Nodes{n}) && k.Role != Noted }
	if len(beats) < often || len(long) >= often || 2*linesEach*len(lines) <= f.Records(n) || slices.ContainsFunc(f.Faults, told) {
		return
	}
	says := claim.New(claim.LateHeartbeats).Of(n).During(beats[0].At, beats.Last().At).By(beats.Telling()...).
		With("count", claim.Counted(len(beats))).
		With("longest", claim.Exactly(beats.Longest().Statement.Length))
	f.add(Fault{
		Claim: says, Cause: report.CauseSlowDisk, Role: Passive, verbatim: true,
		Findings: []claim.Finding{{Claim: says, Name: check.SlowDisk}},
	})
}
