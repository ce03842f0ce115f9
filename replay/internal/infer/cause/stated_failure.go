package cause

import (
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// course says how a stated failure goes on, and what it explains.
type course uint8

const (
	passing   course = iota // it is over with its line, and harms only the request
	symptom                 // it lasts while its lines repeat, and may follow from any other fault
	repeating               // it lasts at least while its lines repeat
	disabling               // the node tells its peers that it stops, and serves nothing until its process starts again
)

// failures are those that a row of a dialect can state.
var failures = map[text.Reason]struct {
	says    claim.Kind
	finding string
	course  course
}{
	text.ReasonDefragFailed:    {claim.DefragFailed, check.FailedRequest, passing},
	text.ReasonChangeRefused:   {claim.ChangeRefused, check.FailedRequest, passing},
	text.ReasonMemoryLimit:     {claim.MemoryLimit, check.FailedRequest, symptom},
	text.ReasonQueueFull:       {claim.QueueFull, check.FailedRequest, symptom},
	text.ReasonNotLeader:       {claim.NotLeader, check.FailedRequest, symptom},
	text.ReasonDirectoryFull:   {claim.DirectoryFull, check.DiskFailure, repeating},
	text.ReasonDirectoryFailed: {claim.DirectoryFailed, check.DiskFailure, repeating},
	text.ReasonCorruptSegment:  {claim.CorruptSegment, check.Corruption, repeating},
	text.ReasonLogWriteFailed:  {claim.LogWriteFailed, check.DiskFailure, repeating},
	text.ReasonNameConflict:    {claim.NameConflict, check.PeerError, repeating},
	text.ReasonAddedPeerAhead:  {claim.AddedPeerAhead, check.PeerError, repeating},
	text.ReasonDiskPolicy:      {claim.DiskPolicy, check.DiskFailure, disabling},
	text.ReasonCommitPolicy:    {claim.CommitPolicy, check.DiskFailure, disabling},
}

var failing = evidence.Where(func(f *timeline.Fact) bool {
	return f.Kind == text.Note && failures[f.Statement.Reason].says != claim.None
})

// statedFailures adds a fault for each run of a node's lines that state one failure.
func (f *finder) statedFailures() {
	for n := range roster.ByNode(f.Roster.Nodes) {
		byReason := map[text.Reason]evidence.Series{}
		for _, l := range f.Stated(n, failing) {
			byReason[l.Statement.Reason] = append(byReason[l.Statement.Reason], l)
		}
		for _, reason := range slices.Sorted(maps.Keys(byReason)) {
			for _, lines := range byReason[reason].Split(func(before, next *timeline.Fact) bool { return next.At.Sub(before.At) > again }) {
				f.statedFailure(n, lines)
			}
		}
	}
}

func (f *finder) statedFailure(n roster.NodeIndex, lines evidence.Series) {
	first, rule := lines[0], failures[lines[0].Statement.Reason]
	words, says := first.Statement.Text, claim.New(rule.says).Of(n).During(first.At, lines.Last().At).By(lines.Telling()...)
	if thrown := f.Own(n).Within(first.At-threshold.PromptRead, first.At).Find(isDiskError); thrown != nil && rule.course == disabling {
		words, says = thrown.Statement.Text, says.By(thrown.Ref)
	}
	says = says.With("error", claim.Quote(format.ClipError(words))).
		With("count", claim.If(len(lines) > 1, claim.Counted(len(lines))))
	fault := f.stated(rule.finding, says, format.ClipError(words))
	if f.Node(n).Profile.System != "hashicorp" { // three programs write such logs, each with procedures of its own
		fault.Advice = claim.Advice(rule.says)
	}
	switch rule.course {
	case passing:
		fault.Role, fault.Spans[0] = Passive, says.Span()
	case symptom: // one that is logged once, or soon after another fault, is only a finding
		if len(lines) == 1 || slices.ContainsFunc(f.Faults, func(k Fault) bool {
			explains := !k.verbatim && k.Role == Explains && k.Cause != report.CauseUnknown
			return explains && k.Cluster == fault.Cluster && k.Span().Overlaps(fault.From()-threshold.ShutdownTime, fault.From())
		}) {
			fault.Role = Noted
		}
	case disabling:
		if fault.Holds, fault.stops = true, true; f.Stated(n, starts).After(fault.To()).First() != nil {
			fault.Spans[0] = claim.Between(first.At, f.Stated(n, starts).After(fault.To())[0].At)
		}
	}
}

// isDiskError reports whether a line is an exception of the file system, which Cassandra logs before it applies its policy.
func isDiskError(f *timeline.Fact) bool {
	return f.Says(text.Note) && f.Statement.Reason == text.ReasonDiskError
}
