package hashicorp

import (
	"cmp"

	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// serverState is what the lines of one process have told so far.
type serverState struct {
	self        string
	term        uint64 // of its last campaign
	timeout     *says  // the line that leads to its next campaign
	elected     int64  // when it last became leader
	added       *says  // the line of the last peer that came after that
	learner     string // the last server that it added without a vote
	campaigning bool
	leads       bool
	stopping    bool
	sealed      bool
	isVault     bool // so its raft may begin several times, with each unsealing
	awaitsJoin  bool // no member has joined its gossip since its start: the first is itself
}

// take completes a statement by those before it.
func (c *completion) take(s *serverState, st says) {
	c.identify(s, st)
	wasSealed := s.sealed
	if s.sealed && endsSeal(&st) {
		s.sealed = false
		c.derive(st, says{Reason: text.ReasonUnsealed, Text: unsealed})
	}
	switch {
	case isVaultStart(&st):
		c.vaultStarts(s, st)
	case isRaftStart(&st):
		if s.stopping || st.Now && !s.isVault && !wasSealed {
			*s = serverState{awaitsJoin: true}
			c.keep(st)
		}
	case st.Reason == text.ReasonSealed:
		c.seals(s, st)
	case st.Reason == text.ReasonTimedOut:
		s.timeout = &st
		if c.warningsOnly { // the line of the campaign is missing
			c.derive(st, says{Kind: text.Stands, Peer: st.Peer, PeerAddress: st.PeerAddress})
		}
	case st.Kind == text.Note && st.Text == replicationStarts:
		if st.At-s.elected >= threshold.TooLate {
			s.added = &st
		}
	case st.Kind == text.Admits:
		c.admits(s, st)
	case st.Kind == text.HearsTerm:
		c.hearsTerm(s, st)
	case st.Kind == text.Stands:
		c.campaigns(s, st)
	case st.Kind == text.Decided:
		c.decided(s, st)
	case st.Kind == text.RoleIs:
		c.changesRole(s, st)
	case st.Kind == text.StepsDown:
		st.Term, s.leads = s.term, false
		c.keep(st)
	case st.Kind == text.Members && len(st.Yes) > 0:
		st.Text = ""
		c.keep(st)
	case st.Kind == text.Called, st.Kind == text.Members, st.Reason == text.ReasonUnsealed:
		// They have told all that they can.
	case st.Kind == text.Boot && s.isVault:
		// Its raft begins, but its process has run before.
	case st.Peer != "" && st.Peer == s.self && st.Kind != text.LeaderIs:
		// Gossip speaks of its own server as of any other.
	default:
		s.stopping = s.stopping || st.Kind == text.Stop
		c.keep(st)
	}
}

// identify finds out which server writes. In JSON the lines of raft do not say that, but those of gossip do.
func (c *completion) identify(s *serverState, st says) {
	s.self = cmp.Or(st.Node, s.self)
	joinsItself := s.awaitsJoin && st.Kind == text.PeerUp && st.Reason != text.ReasonReplicates
	announcesItself := st.Kind == text.LeaderIs && s.leads && s.self == "" &&
		st.At-c.out[len(c.out)-1].At < threshold.PromptRead
	if joinsItself || announcesItself {
		s.self, s.awaitsJoin = cmp.Or(s.self, st.Peer), false
	}
}

func (c *completion) vaultStarts(s *serverState, st says) {
	*s = serverState{isVault: true, sealed: st.Reason == text.ReasonSealed}
	st.Reason = text.NoReason
	c.keep(st)
	if s.sealed {
		c.derive(st, says{Reason: text.ReasonStartsSealed, Text: "starts sealed"})
	}
}

// seals ends a leadership with the seal: the server answers no request from then on.
func (c *completion) seals(s *serverState, st says) {
	c.keep(st)
	if s.leads {
		c.changesRole(s, says{
			Kind: text.RoleIs, Role: trace.Follower, Now: true, Length: -1,
			At: st.At, Blur: st.Blur, Offset: st.Offset, Line: st.Line, Writer: st.Writer, Key: st.Key,
		})
	}
	s.sealed, s.isVault = true, true
}

// admits tells a promotion from an admission, which the line does not. A promotion names no peer, as in etcd.
func (c *completion) admits(s *serverState, st says) {
	switch {
	case st.Role == trace.Learner:
		s.learner = st.Peer
	case st.Peer == s.learner:
		st.Peer, st.PeerAddress, s.learner = "", "", ""
	}
	c.keep(st)
}

// hearsTerm states the cause of a step down where the peer with the newer term has only just been added.
func (c *completion) hearsTerm(s *serverState, st says) {
	c.keep(st)
	if s.added != nil && c.names.identity(s.added.Peer) == st.Peer && st.At-s.added.At < transportTimeout {
		c.derive(st, says{Reason: text.ReasonAddedPeerAhead, Text: c.names.displayName(cmp.Or(st.PeerAddress, st.Peer))})
	}
}

// campaigns tells a pre-vote from an election, which the line does not. A campaign that no timeout led to was ordered
// by the leader.
func (c *completion) campaigns(s *serverState, st says) {
	if s.timeout != nil {
		st.Peer, st.PeerAddress = s.timeout.Peer, s.timeout.PeerAddress
		st.Pre = c.usesPreVotes
	} else if st.Term > 1 && len(c.out) > 0 && !s.campaigning {
		c.derive(st, says{Kind: text.Urged, Term: st.Term - 1, Text: "was told to campaign"})
	}
	role := says{Kind: text.RoleIs, Node: st.Node, Role: trace.Candidate, Term: st.Term, Now: true}
	if st.Pre {
		role.Role, role.Term = trace.PreCandidate, max(1, st.Term)-1
	}
	c.derive(st, role)
	c.keep(st)
	s.term, s.campaigning, s.timeout = st.Term, true, nil
}

// decided adds the election that follows a pre-vote without a line of its own.
func (c *completion) decided(s *serverState, st says) {
	st.Term = cmp.Or(st.Term, s.term)
	s.term = st.Term
	c.keep(st)
	if st.Pre && st.Won {
		c.derive(st, says{Kind: text.RoleIs, Role: trace.Candidate, Term: s.term, Now: true})
		c.derive(st, says{Kind: text.Stands, Term: s.term})
	}
}

// changesRole gives a leader the term of its campaign. A follower's term is in no line.
func (c *completion) changesRole(s *serverState, st says) {
	leader := says{Kind: text.LeaderIs, Peer: st.Peer, PeerAddress: st.PeerAddress}
	st.Peer, st.PeerAddress = "", ""
	if st.Role == trace.Leader {
		st.Term, s.elected = s.term, st.At
		c.winners[s.term] = s.self
	} else if s.leads {
		c.derive(st, says{Kind: text.StepsDown, Term: s.term})
	}
	c.keep(st)
	if leader.Peer != "" {
		c.derive(st, leader)
	}
	s.leads, s.campaigning = st.Role == trace.Leader, false
}
