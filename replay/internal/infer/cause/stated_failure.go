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

// course says how long a logged failure lasts, and what it can explain.
type course uint8

const (
	transient course = iota // The failure affects a single request.
	symptom                 // The failure lasts while it is logged, and may be just an effect of another fault.
	repeating               // The failure lasts at least as long as it is logged.
	disabling               // The node announces a shutdown, and serves nothing until it is restarted.
)

// failures says how to report each kind of failure that the dialects recognise.
var failures = map[text.Reason]struct {
	says    claim.Kind
	finding string
	course  course
}{
	text.ReasonDefragFailed:    {claim.DefragFailed, check.FailedRequest, transient},
	text.ReasonChangeRefused:   {claim.ChangeRefused, check.FailedRequest, transient},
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

// separateFaults reports whether two consecutive lines are too far apart to belong to the same fault.
func separateFaults(before, next *timeline.Fact) bool {
	return next.At.Sub(before.At) > sameFaultWindow
}

// statedFailures adds a fault for each series of lines in which a node reports the same failure, such as:
//
//	… dropped due to backpressure
//	Stopping transports as disk_failure_policy is …
func (f *finder) statedFailures() {
	for n := range roster.ByNode(f.Roster.Nodes) {
		byReason := map[text.Reason]evidence.Series{}
		for _, l := range f.Stated(n, failing) {
			byReason[l.Statement.Reason] = append(byReason[l.Statement.Reason], l)
		}
		for _, reason := range slices.Sorted(maps.Keys(byReason)) {
			for _, lines := range byReason[reason].Split(separateFaults) {
				f.statedFailure(n, lines)
			}
		}
	}
}

func (f *finder) statedFailure(n roster.NodeIndex, lines evidence.Series) {
	first, rule := lines[0], failures[lines[0].Statement.Reason]
	words := first.Statement.Text
	says := claim.New(rule.says).Of(n).During(first.At, lines.Last().At).By(lines.Telling()...)
	thrown := f.Own(n).Within(first.At-threshold.PromptRead, first.At).Find(isDiskError)
	if thrown != nil && rule.course == disabling {
		words, says = thrown.Statement.Text, says.By(thrown.Ref)
	}
	says = says.With("error", claim.Quote(format.ClipError(words))).
		With("count", claim.If(len(lines) > 1, claim.Counted(len(lines))))
	fault := f.stated(rule.finding, says, format.ClipError(words))
	// Consul, Nomad and Vault share a log format but have different procedures, so no single advice fits.
	if f.Node(n).Profile.System != "hashicorp" {
		fault.Advice = claim.Advice(rule.says)
	}
	switch rule.course {
	case transient:
		fault.Role, fault.Spans[0] = Passive, says.Span()
	case symptom:
		// A symptom is only a finding if it is logged once, or soon after another fault.
		if len(lines) == 1 || slices.ContainsFunc(f.Faults, func(k Fault) bool {
			explains := !k.verbatim && k.Role == Explains && k.Cause != report.CauseUnknown
			justBefore := k.Span().Overlaps(fault.From()-threshold.ShutdownTime, fault.From())
			return explains && k.Cluster == fault.Cluster && justBefore
		}) {
			fault.Role = Noted
		}
	case disabling:
		fault.Holds, fault.stopsNode = true, true
		if restart := f.Stated(n, starts).After(fault.To()).First(); restart != nil {
			fault.Spans[0] = claim.Between(first.At, restart.At)
		}
	}
}

// isDiskError reports whether a line states an error of the file system. Such a line often gives the reason for a
// shutdown that follows.
func isDiskError(f *timeline.Fact) bool {
	return f.Says(text.Note) && f.Statement.Reason == text.ReasonDiskError
}
