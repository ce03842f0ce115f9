package election

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// VoteRead records when a vote request was sent and when one voter read it. A long delay means that either the network
// held the request up or the voter was paused.
type VoteRead struct {
	Sent, Read corrected.Time
	Since      corrected.Time     // Since is when the candidate first asked for this term, if it asked repeatedly.
	Heard      bool               // Heard means that another voter read the request promptly, so it was really sent.
	Led        bool               // Led means that another voter promptly declined because it still had a leader.
	Refused    bool               // Refused means that another voter's machine refused the connection at once.
	Unsent     bool               // Unsent means that the candidate could not connect to this voter in time.
	Called     []roster.NodeIndex // Called lists all voters that were asked in the campaign.
	Group      string
}

// maxClockError is the largest clock error at which a voter's line can still be matched to one of several repeated
// requests. It is half of etcd's default election timeout, which is the shortest time between two campaigns.
const maxClockError = 500_000

// Late returns the time between sending the request and reading it.
func (r VoteRead) Late() int64 { return r.Read.Sub(r.Sent) }

// Never is the value of VoteRead.Read when no line shows that the request was read.
const Never corrected.Time = 1 << 62

// clockErrorFunc returns by how much the measured time between two facts may be wrong, or false if that is unknown.
type clockErrorFunc func(a, b *timeline.Fact) (int64, bool)

// voteReads returns the vote requests to each node, in the order in which the node read them. The facts must be sorted
// by time.
func voteReads(facts []timeline.Fact, campaigns []Campaign, c *roster.Roster, clockError clockErrorFunc) [][]VoteRead {
	reads := make([][]VoteRead, len(c.Nodes))
	since := map[CampaignKey]corrected.Time{}
	ignored := ignoredRequests(facts, campaigns, clockError)
	for i, k := range campaigns {
		sent, key := facts[k.Start].At.Add(facts[k.Start].Blur()), CampaignKey{k.Node, k.Group, k.Term, k.Pre}
		if at, ok := since[key]; !ok || sent.Sub(at) > threshold.StormWindow {
			since[key] = sent
		}
		ignores := func(v *timeline.VoteExchange) int {
			at, ok := ignored[voteRequest{i, v.To}]
			ignoredPromptly := ok && at < sent+threshold.PromptRead
			return numeric.Bit(ignoredPromptly || withheld(v, facts, sent+threshold.PromptRead))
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
			r := VoteRead{
				Sent: sent, Read: Never, Since: since[key], Called: called, Group: k.Group,
				Heard:   others > 0,
				Led:     led > ignores(v),
				Refused: refused && !v.Refused,
				Unsent:  v.Unsent && v.Received < 0,
			}
			if v.Received >= 0 {
				r.Read = facts[v.Received].At
				readMuchSooner := func(o timeline.VoteExchange) bool {
					return o.To != v.To && wasRead(&o, facts, sent.Add(r.Late()/4))
				}
				r.Heard = r.Heard || slices.ContainsFunc(k.Voters, readMuchSooner)
			} else if at, ok := ignored[voteRequest{i, v.To}]; ok {
				r.Read = at
			}
			reads[v.To] = append(reads[v.To], r)
		}
	}
	for _, of := range readsOfUnloggedCandidates(facts, c) {
		f, sent := &facts[of.later], facts[of.first].At
		if by, known := clockError(&facts[of.first], f); !known || by >= maxClockError {
			continue
		}
		read := VoteRead{Sent: sent, Read: f.At, Since: sent, Heard: true, Led: of.led, Group: f.Statement.Group}
		reads[f.Node] = append(reads[f.Node], read)
	}
	for n := range reads {
		sorting.SortStableFunc(reads[n], func(a, b VoteRead) int { return cmp.Compare(a.Read, b.Read) })
	}
	return reads
}

// sharedRead holds the indexes of the facts in which two voters received the same campaign's vote request.
type sharedRead struct {
	first, later int
	led          bool // led is true if the group may still have had a leader: no voter had yet answered as if it had none.
}

// readsOfUnloggedCandidates finds the vote requests that several voters received from a candidate whose log is missing.
// The time at which the first voter read a request then serves as the time at which it was sent.
func readsOfUnloggedCandidates(facts []timeline.Fact, c *roster.Roster) (all []sharedRead) {
	first, leaderless := map[CampaignKey]int{}, map[CampaignKey]bool{}
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Peer == roster.None || c.Nodes[f.Peer].HasLines {
			continue
		}
		key := CampaignKey{f.Peer, f.Statement.Group, f.Statement.Term, f.Statement.Pre}
		if f.Kind == text.Votes && f.Statement.Reason != text.ReasonHasLeader {
			if f.Statement.Won && f.Statement.Pre { // A granted pre-vote logs the voter's term, not the campaign's.
				key.Term = f.Statement.Index + 1
			}
			leaderless[key] = true
		}
		if f.Kind != text.WasAsked {
			continue
		}
		// If the same voter is asked again, the candidate has started another round of its pre-election.
		if at, ok := first[key]; !ok || facts[at].Node == f.Node {
			first[key] = i
		} else {
			all = append(all, sharedRead{at, i, !leaderless[key]})
		}
	}
	return all
}

// wasRead reports whether a vote request is known to have been read before the given time.
func wasRead(v *timeline.VoteExchange, facts []timeline.Fact, before corrected.Time) bool {
	for _, i := range [...]int{v.Received, v.Answered} {
		if i >= 0 && facts[i].At < before {
			return true
		}
	}
	return v.Heard >= 0 && v.Granted && facts[v.Heard].At < before
}

// readBetween returns the requests that were read in [from, to]. The list must be sorted by Read.
func readBetween(all []VoteRead, from, to corrected.Time) []VoteRead {
	lo, _ := slices.BinarySearchFunc(all, from, func(r VoteRead, at corrected.Time) int { return cmp.Compare(r.Read, at) })
	hi, _ := slices.BinarySearchFunc(all, to+1, func(r VoteRead, at corrected.Time) int { return cmp.Compare(r.Read, at) })
	return all[lo:max(lo, hi)]
}

// voteRequest identifies the request that one campaign sent to one voter.
type voteRequest struct {
	campaignIndex int
	voter         roster.NodeIndex
}

// ignoredRequests returns when etcd's voters read the requests that they ignored because they still had a leader:
//
//	<voter> … ignored MsgPreVote from <candidate> […] at term <term>: lease is not expired …
//
// The line does not say which of several repeated requests it means. A burst of such lines comes from requests that
// were queued in a socket, so the last line is matched with the last request sent, and so on backwards. This needs a
// known and small error between the two clocks.
func ignoredRequests(facts []timeline.Fact, campaigns []Campaign, clockError clockErrorFunc) map[voteRequest]corrected.Time {
	started := map[CampaignKey][]int{}
	for i := range campaigns {
		k := &campaigns[i]
		key := CampaignKey{k.Node, k.Group, k.Term, k.Pre}
		started[key] = append(started[key], i)
	}
	type reader struct {
		voter roster.NodeIndex
		of    CampaignKey
	}
	runs, read := map[reader][]int{}, map[voteRequest]corrected.Time{}
	matchRun := func(r reader) {
		all, lines := started[r.of], runs[r]
		last := &facts[lines[len(lines)-1]]
		sent, _ := slices.BinarySearchFunc(all, last.At+1, func(i int, at corrected.Time) int {
			return cmp.Compare(facts[campaigns[i].Start].At, at)
		})
		for i := range min(sent, len(lines)) {
			if by, known := clockError(&facts[campaigns[all[sent-1-i]].Start], last); known && by < maxClockError {
				read[voteRequest{all[sent-1-i], r.voter}] = facts[lines[len(lines)-1-i]].At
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
			matchRun(r)
			runs[r] = lines[:0]
		}
		runs[r] = append(runs[r], i)
	}
	for r := range runs {
		matchRun(r)
	}
	return read
}

// withheld reports whether a Kudu voter read a request before the given time and denied it because it still had a
// leader. Kudu logs that denial only in verbose mode, so a request without a logged answer counts too.
func withheld(v *timeline.VoteExchange, facts []timeline.Fact, before corrected.Time) bool {
	if v.Received < 0 || facts[v.Received].Kind != text.WasAsked || facts[v.Received].At >= before {
		return false
	}
	if v.Answered < 0 {
		return !v.Granted
	}
	return facts[v.Answered].Statement.Reason == text.ReasonHasLeader
}

// IgnoresVoteRequest reports whether a fact says that a node ignored a vote request because it had recently heard from its
// leader.
func IgnoresVoteRequest(f *timeline.Fact) bool {
	if f.Statement == nil || f.Kind != text.Votes || f.Peer == roster.None {
		return false
	}
	return !f.Statement.Won && f.Statement.Term == 0 && f.Statement.Reason == text.ReasonLease
}
