package replay

import (
	"cmp"
	"slices"

	"tabletop/replay/text"
)

// sight is that a voter still had a leader when somebody stood: it heard of it at some time from since to at.
type sight struct {
	since, at int64
	voter     int
	by        ref
}

// sights finds when voters had a leader, in candidacies by their start. That tells of leaders without a log.
func (j *judging) sights(c *council) {
	missed := int64(0) // when one stood for whom another voted: neither had a leader
	for _, k := range c.contests {
		if k.decided < 0 {
			continue
		}
		at, agreed := j.facts[k.start].at, false
		for i := range k.voters {
			v := &k.voters[i]
			if j.withheld(c, k, v) {
				c.sights = append(c.sights, sight{max(missed, at-detects), at, v.to, j.facts[v.received].ref})
			}
			agreed = agreed || v.to != k.node && j.cast.lists(j.facts[k.decided].st.Yes, v.to)
		}
		if agreed {
			missed = at
		}
	}
}

// withheld reports whether a voter refused a candidate because it had a leader. Kudu's voters do so for an election timeout after
// a leader's last update (withhold_votes_until_), and unless they are verbose that leaves no line, as every other refusal does but
// one: that they are at work on another call.
func (j *judging) withheld(c *council, k *contest, v *message) bool {
	stand := &j.facts[k.start]
	if v.received < 0 || j.facts[v.received].at > stand.at+atOnce || j.profile(stand.ref).VotersIgnoreCalls || !j.cast.lists(j.facts[k.decided].st.No, v.to) {
		return false
	}
	if v.answered >= 0 {
		return j.facts[v.answered].st.Text == text.Led
	}
	return j.unreachable(k, v.to, stand.at, j.facts[k.decided].at) == nil && j.idle(c, v)
}

// idle reports whether a voter had no other call at hand when it read one.
func (j *judging) idle(c *council, v *message) bool {
	read := &j.facts[v.received]
	i, _ := slices.BinarySearch(c.facts, v.received)
	for _, before := range slices.Backward(c.facts[max(0, i-maxVoters):i]) {
		switch f := &j.facts[before]; {
		case f.at < read.at-tooLate:
			return true
		case f.node == v.to:
			return f.what != text.WasAsked
		}
	}
	return i < maxVoters
}

// sighted returns the first time between two moments at which a voter, or any if it is none, is known to have heard of a leader.
func (c *council) sighted(from, to int64, voter int) (sight, bool) {
	first, _ := slices.BinarySearchFunc(c.sights, from, func(s sight, at int64) int { return cmp.Compare(s.at, at) })
	for _, s := range c.sights[first:] {
		if s.at > to {
			break
		}
		if s.since > from && (voter == none || s.voter == voter) {
			return s, true
		}
	}
	return sight{}, false
}
