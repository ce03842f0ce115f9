package election

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// VoteRead is a call for a vote as it was read: what lies between sent and read, either its way took or its reader slept.
type VoteRead struct {
	Sent, Read corrected.Time
	Since      corrected.Time     // when its sender stood for that term first: what it read may be that call
	Heard      bool               // others got the same call at once: its sender was not cut off
	Led        bool               // another one ignored it at once, as it had a leader
	Refused    bool               // the machine of another one refused it at once
	Unsent     bool               // its sender could not connect in time
	Called     []roster.NodeIndex // all who were called
	Group      string
}

// distinct is how far clocks may be off where a line still tells which call it is about: half of the time after which a member of
// etcd stands again at the earliest, by default.
const distinct = 500_000

// Late is how long a call lay before it was read.
func (r VoteRead) Late() int64 { return r.Read.Sub(r.Sent) }

// Never is when a call was read of which no line says that it was.
const Never corrected.Time = 1 << 62

// voteReads returns for each node the calls for its vote, in the order in which it read them. Facts are in the order
// of time; off tells how far apart the clocks of two of them may be, false where nothing does.
func voteReads(facts []timeline.Fact, campaigns []Campaign, c *roster.Roster, off func(a, b *timeline.Fact) (int64, bool)) [][]VoteRead {
	calls := make([][]VoteRead, len(c.Nodes))
	since := map[CampaignKey]corrected.Time{}
	ignored := ignored(facts, campaigns, off)
	for i, k := range campaigns {
		sent, name := facts[k.Start].At.Add(facts[k.Start].Blur()), CampaignKey{k.Node, k.Group, k.Term, k.Pre}
		if at, ok := since[name]; !ok || sent.Sub(at) > threshold.StormWindow {
			since[name] = sent
		}
		ignores := func(v *timeline.VoteExchange) int {
			at, ok := ignored[call{i, v.To}]
			return numeric.Bit(ok && at < sent+threshold.PromptRead || withheld(v, facts, sent+threshold.PromptRead))
		}
		prompt := func(v *timeline.VoteExchange) int {
			return max(ignores(v), numeric.Bit(wasRead(v, facts, sent+threshold.PromptRead)))
		}
		all, led, refused, called := 0, 0, false, make([]roster.NodeIndex, len(k.Voters))
		for n := range k.Voters {
			called[n] = k.Voters[n].To
			all += prompt(&k.Voters[n])
			led += ignores(&k.Voters[n])
			refused = refused || k.Voters[n].Refused
		}
		for n := range k.Voters {
			v := &k.Voters[n]
			others := all - prompt(v)
			r := VoteRead{Sent: sent, Read: Never, Since: since[name], Heard: others > 0, Led: led > ignores(v), Refused: refused && !v.Refused,
				Unsent: v.Unsent && v.Received < 0, Called: called, Group: k.Group}
			if v.Received >= 0 {
				r.Read = facts[v.Received].At
				r.Heard = r.Heard || slices.ContainsFunc(k.Voters, func(o timeline.VoteExchange) bool { return o.To != v.To && wasRead(&o, facts, sent.Add(r.Late()/4)) })
			} else if at, ok := ignored[call{i, v.To}]; ok {
				r.Read = at
			}
			calls[v.To] = append(calls[v.To], r)
		}
	}
	for _, of := range unlogged(facts, c) {
		f, sent := &facts[of.later], facts[of.first].At
		if by, known := off(&facts[of.first], f); !known || by >= distinct {
			continue
		}
		calls[f.Node] = append(calls[f.Node], VoteRead{Sent: sent, Read: f.At, Since: sent, Heard: true, Led: of.led, Group: f.Statement.Group})
	}
	for n := range calls {
		slices.SortStableFunc(calls[n], func(a, b VoteRead) int { return cmp.Compare(a.Read, b.Read) })
	}
	return calls
}

// sharedRead is a call for votes that two read: the facts that show it.
type sharedRead struct {
	first, later int
	led          bool // the first one may still have had a leader: no line shows another reason
}

// unlogged returns what was read of the calls of those who have no log, after another one had read the same.
func unlogged(facts []timeline.Fact, c *roster.Roster) (all []sharedRead) {
	first, free := map[CampaignKey]int{}, map[CampaignKey]bool{}
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Peer == roster.None || c.Nodes[f.Peer].HasLines {
			continue
		}
		name := CampaignKey{f.Peer, f.Statement.Group, f.Statement.Term, f.Statement.Pre}
		if f.Kind == text.Votes && f.Statement.Reason != text.ReasonHasLeader {
			if f.Statement.Won && f.Statement.Pre { // the line has the voter's own term
				name.Term = f.Statement.Index + 1
			}
			free[name] = true
		}
		if f.Kind != text.WasAsked {
			continue
		}
		if at, ok := first[name]; !ok || facts[at].Node == f.Node { // a pre-election is repeated
			first[name] = i
		} else {
			all = append(all, sharedRead{at, i, !free[name]})
		}
	}
	return all
}

// wasRead reports whether a call is known to have been read before a moment.
func wasRead(v *timeline.VoteExchange, facts []timeline.Fact, before corrected.Time) bool {
	for _, i := range [...]int{v.Received, v.Answered} {
		if i >= 0 && facts[i].At < before {
			return true
		}
	}
	return v.Heard >= 0 && v.Granted && facts[v.Heard].At < before
}

// readBetween returns the readings of a list, by the time of reading, from one moment to another.
func readBetween(all []VoteRead, from, to corrected.Time) []VoteRead {
	lo, _ := slices.BinarySearchFunc(all, from, func(r VoteRead, at corrected.Time) int { return cmp.Compare(r.Read, at) })
	hi, _ := slices.BinarySearchFunc(all, to+1, func(r VoteRead, at corrected.Time) int { return cmp.Compare(r.Read, at) })
	return all[lo:max(lo, hi)]
}

// call is that of a campaign, by its place, for the vote of a node.
type call struct {
	campaignIndex int
	voter         roster.NodeIndex
}

// ignored returns when calls were read that their readers ignored because they had a leader. etcd does not write for which term they
// were, nor which of several: what is read at once has lain in the sockets, and the last of it is the last that was sent. That only
// clocks can tell which are known.
func ignored(facts []timeline.Fact, campaigns []Campaign, off func(a, b *timeline.Fact) (int64, bool)) map[call]corrected.Time {
	started := map[CampaignKey][]int{}
	for i := range campaigns {
		k := &campaigns[i]
		name := CampaignKey{k.Node, k.Group, k.Term, k.Pre}
		started[name] = append(started[name], i)
	}
	type reader struct {
		voter roster.NodeIndex
		of    CampaignKey
	}
	runs, read := map[reader][]int{}, map[call]corrected.Time{}
	settle := func(r reader) {
		all, lines := started[r.of], runs[r]
		last := &facts[lines[len(lines)-1]]
		sent, _ := slices.BinarySearchFunc(all, last.At+1, func(i int, at corrected.Time) int { return cmp.Compare(facts[campaigns[i].Start].At, at) })
		for i := range min(sent, len(lines)) {
			if by, known := off(&facts[campaigns[all[sent-1-i]].Start], last); known && by < distinct {
				read[call{all[sent-1-i], r.voter}] = facts[lines[len(lines)-1-i]].At
			}
		}
	}
	for i := range facts {
		f := &facts[i]
		if !IgnoresVoteRequest(f) {
			continue
		}
		r := reader{f.Node, CampaignKey{f.Peer, f.Statement.Group, f.Statement.Index + 1, f.Statement.Pre}}
		if lines := runs[r]; len(lines) > 0 && f.At.Sub(facts[lines[len(lines)-1]].At) > threshold.WakeWindow {
			settle(r)
			runs[r] = lines[:0]
		}
		runs[r] = append(runs[r], i)
	}
	for r := range runs {
		settle(r)
	}
	return read
}

// withheld reports whether a voter of Kudu read a call before a moment and denied its vote, as it does that still has a leader. Unless it is
// verbose it writes nothing then.
func withheld(v *timeline.VoteExchange, facts []timeline.Fact, before corrected.Time) bool {
	if v.Received < 0 || facts[v.Received].Kind != text.WasAsked || facts[v.Received].At >= before {
		return false
	}
	return v.Answered < 0 && !v.Granted || v.Answered >= 0 && facts[v.Answered].Statement.Reason == text.ReasonHasLeader
}

// IgnoresVoteRequest reports whether a node ignores a call for its vote because it has heard of a leader lately.
func IgnoresVoteRequest(f *timeline.Fact) bool {
	return f.Statement != nil && f.Kind == text.Votes && f.Peer != roster.None && !f.Statement.Won && f.Statement.Term == 0 && f.Statement.Reason == text.ReasonLease
}
