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
	self          string
	term          uint64 // of its last campaign
	leads, sealed bool   // it is leader; it said that it stops
	stood         bool   // its last campaign is undecided
	timeout       *says  // the line that leads to its next campaign
	vault         bool   // its start was logged before its raft began
	starting      bool   // no member has joined its gossip since its start: the first is itself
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
	all, lease := directory{map[string]string{}, map[string]string{}}, int64(2_500_000)
	c := &completion{winners: map[uint64]string{}}
	for _, l := range logs {
		stood := map[uint64]says{} // by writer: only a pre-vote leaves the term as it was
		for _, st := range l.Statements {
			if all.learn(&st); st.Kind == text.Stands && st.Term > 0 {
				last := stood[l.Writer(&st)]
				st.Pre, stood[l.Writer(&st)] = last.Term == st.Term && last.Node == st.Node && st.At-last.At > threshold.TooLate, st
			}
			if c.preVotes = c.preVotes || st.Pre; st.Kind == text.Unreachable && st.Length >= threshold.WakeWindow {
				lease = min(lease, st.Length)
			}
		}
	}
	for _, l := range logs {
		c.directory, c.out = directory{maps.Clone(all.address), maps.Clone(all.name)}, nil // addresses change, as those of pods do
		l.Profile.OmitsStops = !slices.ContainsFunc(l.Statements, func(st says) bool {
			return st.Group == gossip && st.Kind == text.PeerUp || st.Kind == text.Stop || st.Text == "Vault"
		})
		writers, named := map[uint64]*history{}, map[[2]string]bool{}
		for _, st := range l.Statements {
			if w := l.Writer(&st); c.rename(&st) && (st.Text != rejoins || l.Profile.OmitsStops) {
				writers[w] = cmp.Or(writers[w], &history{})
				c.take(writers[w], st)
				c.introduce(st, writers[w].self, named)
			}
		}
		// A leader's lease is half the election timeout, and a follower looks at the time only every one to two timeouts.
		l.Statements, l.Profile.Timeouts = c.out, text.Timeouts{Election: 2 * lease, LeaderFailure: 2 * lease, Campaign: 6 * lease, Heartbeat: lease / 5}.Or(l.Profile.Timeouts)
	}
	for _, l := range logs {
		for i := range l.Statements {
			if st := &l.Statements[i]; st.Kind == text.Urged {
				st.Peer = c.winners[st.Term]
			}
		}
	}
}

// add states something of the line of another statement.
func (c *completion) add(line, st says) {
	st.At, st.Blur, st.Offset, st.Line, st.Writer, st.Key, st.Warning, st.Length = line.At, line.Blur, line.Offset, line.Line, line.Writer, line.Key, line.Warning, -1
	c.out = append(c.out, st)
}

// introduce states once in a log how its servers are called. One without a node name is called after its address.
func (c *completion) introduce(st says, self string, named map[[2]string]bool) {
	for _, id := range slices.Concat([]string{self, st.Peer}, st.Yes, st.No) {
		if address, key := c.address[id], [2]string{id, self}; address != "" && !named[key] && len(named) < 2*threshold.MaxVoters {
			name := says{Kind: text.Called, PeerAddress: address, Text: cmp.Or(c.name[address], port.ReplaceAllString(address, ""))}
			if named[key] = true; id == self {
				name = says{Kind: text.Named, Node: id, Text: name.Text}
			}
			c.add(st, says{Kind: text.Named, Node: id, Told: true, Text: address})
			c.add(st, name)
		}
	}
}

// take completes a statement by those before it.
func (c *completion) take(h *history, st says) {
	h.self = cmp.Or(st.Node, h.self)
	if st.Kind == text.PeerUp && st.Reason != text.ReasonReplicates && h.starting || st.Kind == text.LeaderIs && h.leads && h.self == "" && st.At-c.out[len(c.out)-1].At < threshold.PromptRead {
		h.self, h.starting = cmp.Or(h.self, st.Peer), false
	}
	switch {
	case st.Kind == text.Start && (st.Text != "" || h.sealed || st.Now && !h.vault):
		*h, c.out = history{vault: st.Text != "", starting: st.Text == ""}, append(c.out, st)
	case st.Reason == text.ReasonTimedOut:
		h.timeout = &st
	case st.Kind == text.Stands:
		c.stands(h, st)
	case st.Kind == text.Decided:
		c.decided(h, st)
	case st.Kind == text.RoleIs:
		c.becomes(h, st)
	case st.Kind == text.StepsDown:
		st.Term, h.leads = h.term, false
		c.out = append(c.out, st)
	case st.Kind == text.Members && len(st.Yes) > 0:
		st.Text = ""
		c.out = append(c.out, st)
	case st.Kind == text.Start, st.Kind == text.Called, st.Kind == text.Members: // they have told all that they can
	case st.Peer == "" || st.Peer != h.self || st.Kind == text.LeaderIs: // gossip speaks of a server as of others
		h.sealed, c.out = h.sealed || st.Kind == text.Stop, append(c.out, st)
	}
}

// stands tells a pre-vote from an election, which the line does not. A campaign that no timeout led to was ordered by the leader.
func (c *completion) stands(h *history, st says) {
	if h.timeout != nil {
		st.Peer, st.PeerAddress, st.Pre = h.timeout.Peer, h.timeout.PeerAddress, c.preVotes
	} else if st.Term > 1 && len(c.out) > 0 && !h.stood {
		c.add(st, says{Kind: text.Urged, Term: st.Term - 1, Text: "was told to campaign"})
	}
	role := says{Kind: text.RoleIs, Node: st.Node, Role: trace.Candidate, Term: st.Term, Now: true}
	if st.Pre {
		role.Role, role.Term = trace.PreCandidate, max(1, st.Term)-1
	}
	c.add(st, role)
	c.out = append(c.out, st)
	h.term, h.stood, h.timeout = st.Term, true, nil
}

func (c *completion) decided(h *history, st says) {
	st.Term = cmp.Or(st.Term, h.term)
	if h.term, c.out = st.Term, append(c.out, st); st.Pre && st.Won {
		c.add(st, says{Kind: text.RoleIs, Role: trace.Candidate, Term: h.term, Now: true})
		c.add(st, says{Kind: text.Stands, Term: h.term})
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
	if c.out, h.leads, h.stood = append(c.out, st), st.Role == trace.Leader, false; leader.Peer != "" {
		c.add(st, leader)
	}
}
