package pause

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// The rules that test a pause which others have shown. One that the node's own log states is not judged by others, and
// one that its own lateness shows only by its clients.

// answeredClient counts only answers that contradict the estimate, as the clients' clock is not aligned.
func (s *silence) answeredClient(v verdict) sign {
	if v.proof == byStatement {
		return sign{}
	}
	during := corrected.Span{From: v.start.likeliest() + threshold.PromptRead, To: s.hi - threshold.PromptRead}
	return sign{ranUntil: s.LastAnswer(s.node, during)}
}

func (s *silence) logGrew(v verdict) sign {
	if v.proof != bySilence || !s.Grew(s.node, s.hi) {
		return sign{}
	}
	return sign{ranUntil: s.hi}
}

func (s *silence) wasFollowed(v verdict) sign {
	if v.proof != bySilence {
		return sign{}
	}
	return sign{ranUntil: s.followed()}
}

// followed returns until when others show that the silent member of etcd led: one learnt that it does, or ran and did
// not give it up.
func (s *silence) followed() corrected.Time {
	at := s.lo
	if !s.Node(s.node).Profile.FollowersLogLeader {
		return at
	}
	for _, f := range s.meanwhile() {
		if f.Kind == text.LeaderIs && showsPeerRan(s.Record, f) {
			at = f.At
		}
	}
	for _, m := range s.Logged(s.node)[:min(len(s.Logged(s.node)), threshold.MaxVoters)] {
		if last := s.Stated(m, ignoring).After(s.lo).Before(s.hi).Last(); last != nil {
			// A single line may be that of a member that woke.
			before := s.Stated(m, ignoring).After(s.lo).Until(last.At.Add(-s.Patience(m))).Last()
			if before != nil && s.Follows(m, before.At) == s.node {
				at = max(at, before.At)
			}
		}
	}
	return at
}

var ignoring = evidence.Where(election.IgnoresVoteRequest)

func (s *silence) mayBeFiltered(v verdict) sign {
	during := corrected.Span{From: v.start.likeliest(), To: s.hi + threshold.WakeWindow}
	whole := s.Coverage(s.node).Level > coverage.SomeLines && !s.AnyOmits(s.node, during)
	if v.proof != bySilence || whole {
		return sign{}
	}
	return sign{doubt: CutOff}
}

// mayBeStartup is for logs that were cut or filtered, in which the lines of a start are missing and leave a silence.
func (s *silence) mayBeStartup(v verdict) sign {
	const loaded = 10_000_000 // the detector counts from when its class is loaded: 1.4 s after the first line was recorded
	since, started := s.Start(s.node, s.hi)
	if !started {
		since = s.First(s.node)
	}
	began := v.start.likeliest()
	fitsStart := began.Sub(since) < loaded && s.hi.Sub(began) < threshold.StartupTime
	if v.proof != byStatement || v.garbage || len(s.witnesses) > 0 || !fitsStart {
		return sign{}
	}
	byDetector := false
	for _, f := range s.Own(s.node).Within(since, s.hi+threshold.ShortestPause) {
		if f.Raw <= s.gap.From && takesPartInRing(f) {
			return sign{}
		}
		if f.Kind == text.Paused {
			byDetector = f.Statement.Reason == text.ReasonFailureDetector
		}
	}
	if !byDetector {
		return sign{}
	}
	return sign{doubt: Starting}
}

func takesPartInRing(f *timeline.Fact) bool {
	return f.Kind == text.PeerUp || f.Kind == text.PeerDown || f.Statement.Reason == text.ReasonStartupComplete
}

func (s *silence) unreadCall(verdict) (found sign) {
	for _, r := range s.Reads(s.node, s.hi-threshold.ReorderWindow, s.hi+threshold.WakeWindow) {
		if s.lo < r.Sent && r.Sent < s.hi-threshold.WakeWindow {
			found.start = found.start.within(window{hi: r.Sent})
		}
	}
	return found
}

var defragmentations = evidence.Where(func(f *timeline.Fact) bool {
	reason := f.Statement.Reason
	return reason == text.ReasonDefragments || reason == text.ReasonDefragmented || reason == text.ReasonDefragEnded
})

// defragmented counts a silence in which a member says that it did so. Its raft loop waits for the database meanwhile.
func (s *silence) defragmented(verdict) sign {
	lines := s.Stated(s.node, defragmentations)
	began, ended := lines.Until(s.lo).Last(), lines.After(s.lo).First()
	if began == nil || began.Statement.Reason != text.ReasonDefragments || ended == nil || ended.At > s.hi+threshold.TooLate {
		return sign{}
	}
	return sign{ranUntil: s.hi}
}
