package hashicorp

import (
	"cmp"

	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// serverState is the state of one server process, as reconstructed from its lines so far.
type serverState struct {
	self        string
	term        uint64 // This is the term of the server's latest campaign.
	timeout     *says  // This is the logged timeout that will trigger the server's next campaign, or nil.
	elected     int64  // This is when the server last became leader.
	added       *says  // This is the latest "added peer" line, except those that every new leader logs.
	learner     string // This is the peer that the server most recently added as a non-voter.
	campaigning bool
	leads       bool
	leadKnown   bool // A line of raft has shown that the server led.
	stopping    bool
	stoppedAt   int64 // This is when the server last logged that it shuts down. Leaving the cluster does not count.
	sealed      bool
	isVault     bool // In Vault, raft restarts with each unsealing, without a new process.
	awaitsJoin  bool // The server has just started, so the next gossip join that it logs will be its own.
}

// apply fills in a statement from the server's state, updates that state, and appends the resulting statements to the
// output.
func (c *logCompleter) apply(s *serverState, st says) {
	c.identify(s, st)
	wasSealed := s.sealed
	if s.sealed && endsSeal(&st) {
		s.sealed = false
		c.derive(st, says{Reason: text.ReasonUnsealed, Text: unsealed})
	}
	switch {
	case isVaultStart(&st):
		c.onVaultStart(s, st)
	case isRaftStart(&st):
		impliesNewProcess := st.Now && !s.isVault && !wasSealed
		if s.stopping || impliesNewProcess {
			*s = serverState{awaitsJoin: true}
			c.keep(st)
		}
	case st.Reason == text.ReasonSealed:
		c.onSeal(s, st)
	case st.Reason == text.ReasonTimedOut:
		s.timeout = &st
		// A log of warnings lacks the line "entering candidate state", so infer the campaign from the timeout.
		if c.warningsOnly {
			c.derive(st, says{Kind: text.Stands, Peer: st.Peer, PeerAddress: st.PeerAddress})
		}
	case st.Kind == text.Note && st.Text == replicationStarts:
		if st.At-s.elected >= threshold.TooLate {
			s.added = &st
		}
	case st.Kind == text.Admits:
		c.onAdmission(s, st)
	case st.Kind == text.HearsTerm:
		c.onNewerTerm(s, st)
	case st.Kind == text.Stands:
		c.onCampaign(s, st)
	case st.Kind == text.Decided:
		c.onElectionResult(s, st)
	case st.Kind == text.RoleIs:
		// The oldest versions of raft log no start, but a server that has shut down takes no role any more.
		if s.stoppedAt != 0 && st.At-s.stoppedAt > threshold.ShutdownTime {
			*s = serverState{self: s.self}
			c.derive(st, says{Kind: text.Start})
		}
		c.onRoleChange(s, st)
	case st.Kind == text.StepsDown && st.Text == leadershipLost:
		if !s.leadKnown {
			st.Text = ""
			c.keep(st)
		}
	case st.Kind == text.StepsDown:
		st.Term, s.leads, s.leadKnown = s.term, false, true
		c.keep(st)
	case st.Kind == text.Members && len(st.Yes) > 0:
		st.Text = ""
		c.keep(st)
	case st.Kind == text.Called, st.Kind == text.Members, st.Reason == text.ReasonUnsealed:
		// Drop these statements, because their content has already been recorded elsewhere.
	case st.Kind == text.Boot && s.isVault:
		// Drop this statement: raft is starting, but the Vault process was already running.
	case st.Peer != "" && st.Peer == s.self && st.Kind != text.LeaderIs:
		// Drop gossip events about the server itself, which it logs as if it were a peer.
	default:
		s.stopping = s.stopping || st.Kind == text.Stop
		if st.Kind == text.Stop && st.Reason != text.ReasonLeaving {
			s.stoppedAt = st.At
		}
		c.keep(st)
	}
}

// identify works out which server wrote the log, and sets s.self. In JSON logs, the raft library does not name its own
// server, so we rely on two other lines. The first gossip join after a start is always the server's own. And a "New
// leader elected" right after the server won an election names that server.
func (c *logCompleter) identify(s *serverState, st says) {
	s.self = cmp.Or(st.Node, s.self)
	joinsItself := s.awaitsJoin && st.Kind == text.PeerUp && st.Reason != text.ReasonReplicates
	announcesItself := st.Kind == text.LeaderIs && s.leads && s.self == "" &&
		st.At-c.out[len(c.out)-1].At < threshold.PromptRead
	if joinsItself || announcesItself {
		s.self, s.awaitsJoin = cmp.Or(s.self, st.Peer), false
	}
}

func (c *logCompleter) onVaultStart(s *serverState, st says) {
	*s = serverState{isVault: true, sealed: st.Reason == text.ReasonSealed}
	st.Reason = text.NoReason
	c.keep(st)
	if s.sealed {
		c.derive(st, says{Reason: text.ReasonStartsSealed, Text: "starts sealed"})
	}
}

// onSeal records that Vault was sealed. A leader also steps down at that moment, because a sealed server answers no
// requests.
func (c *logCompleter) onSeal(s *serverState, st says) {
	c.keep(st)
	if s.leads {
		c.onRoleChange(s, says{
			Kind: text.RoleIs, Role: trace.Follower, Now: true, Length: -1,
			At: st.At, Blur: st.Blur, Offset: st.Offset, Line: st.Line, Writer: st.Writer, Key: st.Key,
		})
	}
	s.sealed, s.isVault = true, true
}

// onAdmission distinguishes the promotion of a non-voter from the addition of a new voter, since raft logs both as
// AddVoter. A promotion is recorded without a Peer, as it is for etcd.
func (c *logCompleter) onAdmission(s *serverState, st says) {
	switch {
	case st.Role == trace.Learner:
		s.learner = st.Peer
	case st.Peer == s.learner:
		st.Peer, st.PeerAddress, s.learner = "", "", ""
	}
	c.keep(st)
}

// onNewerTerm handles the line "peer has newer term, stopping replication". If that peer was only just added to the
// cluster, we also output a note that the new peer's higher term made the leader step down.
func (c *logCompleter) onNewerTerm(s *serverState, st says) {
	c.keep(st)
	if s.added != nil && c.names.identity(s.added.Peer) == st.Peer && st.At-s.added.At < transportTimeout {
		name := c.names.displayName(cmp.Or(st.PeerAddress, st.Peer))
		c.derive(st, says{Reason: text.ReasonAddedPeerAhead, Text: name})
	}
}

// onCampaign works out what kind of campaign has started, since raft logs the same line for all kinds:
//
//	entering candidate state: node="Node at 192.0.2.1:8201 [Candidate]" term=8
//
// After a timeout it is a pre-vote, if the cluster uses those. Without a timeout, the leader must have requested it to
// transfer its leadership.
func (c *logCompleter) onCampaign(s *serverState, st says) {
	if s.timeout != nil {
		st.Peer, st.PeerAddress = s.timeout.Peer, s.timeout.PeerAddress
		st.Pre = c.usesPreVotes
	} else if len(c.out) == 0 { // The line about the timeout is just before the log's beginning.
		st.Pre = c.usesPreVotes
	} else if st.Term > 1 && !s.campaigning {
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

// onElectionResult records the result of an election or a pre-vote. After a successful pre-vote it also records the
// start of the real election, because raft logs only:
//
//	pre-vote successful, starting election: term=8
func (c *logCompleter) onElectionResult(s *serverState, st says) {
	st.Term = cmp.Or(st.Term, s.term)
	s.term = st.Term
	c.keep(st)
	if st.Pre && st.Won {
		c.derive(st, says{Kind: text.RoleIs, Role: trace.Candidate, Term: s.term, Now: true})
		c.derive(st, says{Kind: text.Stands, Term: s.term})
	}
}

// onRoleChange records that the server became leader or follower. Raft logs no term with either, so a leader gets the
// term of its campaign, and a follower's term stays unknown.
func (c *logCompleter) onRoleChange(s *serverState, st says) {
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
	s.leadKnown = s.leadKnown || s.leads
}
