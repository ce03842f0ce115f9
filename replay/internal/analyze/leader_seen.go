package analyze

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// leaderSeen is that a voter still had a leader when somebody stood: it heard of it at some time from since to at.
type leaderSeen struct {
	since, at corrected.Time
	voter     roster.NodeIndex
	by        logfile.Ref
}

// leadersSeen finds when voters had a leader, in campaigns by their start. That tells of leaders without a log.
func (j *pass) leadersSeen(c *raftGroup) {
	missed := corrected.Time(0) // when one stood for whom another voted: neither had a leader
	for _, k := range c.campaigns {
		if k.Decided < 0 {
			continue
		}
		at, agreed := j.facts[k.Start].At, false
		for i := range k.Voters {
			v := &k.Voters[i]
			if j.withheld(c, k, v) {
				c.seen = append(c.seen, leaderSeen{max(missed, at.Add(-j.roster.Timeouts(v.To).LeaderFailure)), at, v.To, j.facts[v.Received].Ref})
			}
			agreed = agreed || v.To != k.Node && election.ListsNode(j.roster, j.facts[k.Decided].Statement.Yes, v.To)
		}
		if agreed {
			missed = at
		}
	}
}

// withheld reports whether a voter refused a candidate because it had a leader. Kudu's voters do so for an election timeout after
// a leader's last update (withhold_votes_until_), and unless they are verbose that leaves no line, as every other refusal does but
// one: that they are at work on another call.
func (j *pass) withheld(c *raftGroup, k *election.Campaign, v *timeline.VoteExchange) bool {
	stand := &j.facts[k.Start]
	if v.Received < 0 || j.facts[v.Received].At > stand.At+threshold.PromptRead || j.profile(stand.Ref).VotersIgnoreCalls || !election.ListsNode(j.roster, j.facts[k.Decided].Statement.No, v.To) {
		return false
	}
	if v.Answered >= 0 {
		return j.facts[v.Answered].Statement.Reason == text.ReasonHasLeader
	}
	return j.unreachable(k, v.To, stand.At, j.facts[k.Decided].At) == nil && j.idle(c, v)
}

// idle reports whether a voter had no other call at hand when it read one.
func (j *pass) idle(c *raftGroup, v *timeline.VoteExchange) bool {
	read := &j.facts[v.Received]
	i, _ := slices.BinarySearch(c.facts, v.Received)
	for _, before := range slices.Backward(c.facts[max(0, i-threshold.MaxVoters):i]) {
		switch f := &j.facts[before]; {
		case f.At < read.At-threshold.TooLate:
			return true
		case f.Node == v.To:
			return f.Kind != text.WasAsked
		}
	}
	return i < threshold.MaxVoters
}

// seenBetween returns the first time between two moments at which a voter, or any if it is none, is known to have heard of a leader.
func (c *raftGroup) seenBetween(from, to corrected.Time, voter roster.NodeIndex) (leaderSeen, bool) {
	first, _ := slices.BinarySearchFunc(c.seen, from, func(s leaderSeen, at corrected.Time) int { return cmp.Compare(s.at, at) })
	for _, s := range c.seen[first:] {
		if s.at > to {
			break
		}
		if s.since > from && (voter == roster.None || s.voter == voter) {
			return s, true
		}
	}
	return leaderSeen{}, false
}
