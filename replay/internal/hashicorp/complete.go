package hashicorp

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// history is what the lines of one writer have told so far.
type history struct {
	self     string
	term     uint64 // of its last campaign
	leads    bool
	campaign int   // 1 + the place of its last Stands, while that is undecided
	timeout  *says // the line that leads to its next campaign
	vault    bool  // its start was logged before its raft began, and it was not sealed since
	starting bool  // no member has joined its gossip since its start: the first is itself
}

// completion is the logs of an import while they are completed, one after the other.
type completion struct {
	directory
	preVotes bool
	winners  map[uint64]string // by term
	out      []says
}

// complete gives statements the identities of their servers and their terms, and the logs the timeouts that their lines show.
func complete(logs []*text.Sink) {
	all, lease := newDirectory(logs), int64(2_500_000)
	c := &completion{winners: map[uint64]string{}}
	for _, l := range logs {
		for _, st := range l.Statements {
			if c.preVotes = c.preVotes || st.Pre; st.Kind == text.Unreachable && st.Length >= threshold.WakeWindow {
				lease = min(lease, st.Length)
			}
		}
	}
	for _, l := range logs {
		c.directory, c.out = directory{maps.Clone(all.address), maps.Clone(all.name)}, nil // addresses change, as those of pods do
		writers, named := map[uint64]*history{}, map[string]bool{"": true}
		for _, st := range l.Statements {
			if w := l.Writer(&st); c.rename(&st) {
				writers[w] = cmp.Or(writers[w], &history{})
				c.take(writers[w], st)
				c.introduce(st, writers[w].self, named)
			}
		}
		// A leader's lease is half the election timeout, and a follower looks at the time only every one to two timeouts.
		l.Statements, l.Profile.Timeouts = c.out, text.Timeouts{Election: 2 * lease, LeaderFailure: 2 * lease, Campaign: 6 * lease, Heartbeat: lease / 5,
			Call: rpcTimeout, Dial: rpcTimeout, FailureRepeat: rpcTimeout}.Or(l.Profile.Timeouts)
	}
	for _, l := range logs {
		for i := range l.Statements {
			if st := &l.Statements[i]; st.Kind == text.Urged {
				st.Peer = c.winners[st.Term]
			}
		}
	}
}

// rpcTimeout is that of the transport in all three programs, in microseconds.
const rpcTimeout = 10_000_000

// add states something of the line of another statement.
func (c *completion) add(line, st says) {
	st.At, st.Blur, st.Offset, st.Line, st.Writer, st.Key, st.Warning, st.Length = line.At, line.Blur, line.Offset, line.Line, line.Writer, line.Key, line.Warning, -1
	c.out = append(c.out, st)
}

// introduce states once in a log how its servers are called. One without a node name is called after its host.
func (c *completion) introduce(st says, self string, named map[string]bool) {
	for _, id := range slices.Concat([]string{self, st.Peer}, st.Yes, st.No) {
		key, address := id+map[bool]string{true: " itself"}[id == self && id != ""], c.address[id]
		if named[key] || address == "" || len(named) > threshold.MaxVoters {
			continue
		}
		name := cmp.Or(c.name[address], hostOf(c.at(hostOf(address))))
		c.add(st, says{Kind: text.Named, Node: id, Told: true, Text: address})
		if named[key] = true; id == self {
			c.add(st, says{Kind: text.Named, Node: id, Text: name})
		} else {
			c.add(st, says{Kind: text.Called, PeerAddress: address, Text: name})
		}
	}
}

// take completes a statement by those before it.
func (c *completion) take(h *history, st says) {
	switch {
	case st.Kind == text.PeerUp && h.starting, st.Kind == text.LeaderIs && h.leads && h.self == "" && st.At-c.out[len(c.out)-1].At < threshold.PromptRead:
		h.self, h.starting = cmp.Or(h.self, st.Peer), false
	case st.Node != "":
		h.self = st.Node
	}
	switch st.Kind {
	case text.Start:
		if h.vault && st.Text == "" {
			return
		}
		*h = history{vault: h.vault || st.Text != "", starting: st.Text == ""}
	case text.Stop:
		h.vault = false
	case text.Note:
		if st.Reason == text.ReasonTimedOut {
			h.timeout = &st
			return
		}
	case text.Stands:
		c.stands(h, st)
		return
	case text.Decided:
		c.decided(h, st)
		return
	case text.StepsDown:
		st.Term, h.leads = h.term, false
	case text.RoleIs:
		c.becomes(h, st)
		return
	case text.Called, text.Members:
		if st.Text = ""; len(st.Yes) == 0 {
			return
		}
	}
	if st.Peer == "" || st.Peer != h.self || st.Kind == text.LeaderIs { // gossip speaks of a server as of others
		c.out = append(c.out, st)
	}
}

// stands tells a pre-vote from an election, which the line does not. A campaign that no timeout led to was ordered by the leader.
func (c *completion) stands(h *history, st says) {
	if h.timeout != nil {
		st.Peer, st.PeerAddress, st.Pre = h.timeout.Peer, h.timeout.PeerAddress, c.preVotes || st.Term > 0 && st.Term == h.term
	} else if st.Term > 1 && len(c.out) > 0 && h.campaign == 0 {
		c.add(st, says{Kind: text.Urged, Term: st.Term - 1, Text: "was told to campaign"})
	}
	role := says{Kind: text.RoleIs, Node: st.Node, Role: trace.Candidate, Term: st.Term, Now: true}
	if st.Pre {
		role.Role, role.Term = trace.PreCandidate, max(1, st.Term)-1
	}
	c.add(st, role)
	c.out = append(c.out, st)
	h.term, h.campaign, h.timeout = st.Term, len(c.out), nil
}

func (c *completion) decided(h *history, st says) {
	if h.term = cmp.Or(st.Term, h.term); !st.Pre && h.campaign > 0 && c.out[h.campaign-1].Pre { // this server knows no pre-votes
		c.out[h.campaign-2].Role, c.out[h.campaign-2].Term, c.out[h.campaign-1].Pre = trace.Candidate, h.term, false
	}
	st.Term = h.term
	if c.out = append(c.out, st); st.Pre && st.Won {
		c.add(st, says{Kind: text.RoleIs, Role: trace.Candidate, Term: h.term, Now: true})
		c.add(st, says{Kind: text.Stands, Term: h.term})
		h.campaign = len(c.out)
	}
}

// becomes gives a leader the term of its campaign. A follower's term is in no line.
func (c *completion) becomes(h *history, st says) {
	leader := says{Kind: text.LeaderIs, Peer: st.Peer, PeerAddress: st.PeerAddress}
	if st.Peer, st.PeerAddress = "", ""; st.Role == trace.Leader {
		st.Term, c.winners[h.term] = h.term, h.self
	} else if h.leads {
		c.add(st, says{Kind: text.StepsDown, Term: h.term})
	}
	if c.out, h.leads, h.campaign = append(c.out, st), st.Role == trace.Leader, 0; leader.Peer != "" {
		c.add(st, leader)
	}
}
