package raftnode

import (
	"fmt"
	"slices"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// evidence holds what a node remembers only in order to explain its decisions in the trace.
type evidence struct {
	update          trace.EventID   // the event in which the node read the last update that it accepted
	updated         trace.Time      // the true time of that event
	stepping        *pb.Message     // the message that raft is handling
	forced          bool            // The campaign was started by a command, and not by a timer.
	grants, denials []string        // the voters that have granted and denied their votes in this campaign
	answers         []trace.EventID // the campaign's first event, and the events of reading each answer
}

// explainAnswer records why a request got its answer. The explanation is attached to the event in which the request was
// read.
func (n *Node) explainAnswer(request *pb.Message, a Answer) {
	m, me, from := a.Message, n.name(n.me), n.name(Member(request.GetFrom()))
	say := func(cause trace.EventID, format string, args ...any) {
		n.Record.Explain(n.cause, []trace.EventID{cause}, "%s "+format, append([]any{me}, args...)...)
	}
	const none = trace.NoEvent
	switch {
	case a.Stranger:
		say(none, "refuses: the call is for the identity that it had before its disk was wiped.")
	case a.restarted:
		say(none, "refuses: it restarted less than %s ago, and may have promised a leader's lease before that.",
			trace.Duration(n.timeout()))
	case m == nil && n.role == trace.Leader:
		say(none, "refuses: it leads term %d itself.", n.term)
	case m == nil:
		say(n.evidence.update, "refuses: it heard from a leader %s ago%s, and withholds its vote for %s after that.",
			trace.Duration(n.Clock.Local()-n.heard), n.byItsClock(), trace.Duration(n.timeout()))
	case request.GetTerm() < n.term:
		say(n.recorded().Term.Source, "refuses: its term %d is newer than %s's %d.", n.term, from, request.GetTerm())
	case isUpdate(request):
		if m.GetReject() {
			say(none, "refuses: its log ends at %s and lacks %s, on which the update builds.", entryID(n.disk.lastEntry()),
				entryID(request.GetIndex(), request.GetLogTerm()))
		}
	case !m.GetReject():
		verb := "votes"
		if request.GetType() == pb.MsgPreVote {
			verb = "would vote"
		}
		say(none,
			"%s for %s: it has voted for nobody else in term %d, "+
				"and %s's last entry %s is at least as new as its own %s.", verb, from,
			request.GetTerm(), from, entryID(request.GetIndex(), request.GetLogTerm()), entryID(n.disk.lastEntry()))
	case n.rejection(request) == alreadyVoted:
		say(n.recorded().Vote.Source, "refuses: it has already voted for %s in term %d.", n.name(Member(n.vote)), n.term)
	case n.rejection(request) == followsLeader:
		say(n.evidence.update, "refuses: it follows %s in term %d.", n.name(Member(n.leader)), n.term)
	default:
		say(none, "refuses: its last entry %s is newer than %s's %s.", entryID(n.disk.lastEntry()), from,
			entryID(request.GetIndex(), request.GetLogTerm()))
	}
}

func (n *Node) recorded() *trace.GroupState { return n.Record.Node(n.ID).In(n.Group) }

// countVote notes an answer to the current campaign for later explanations. It is called before raft counts the answer.
func (n *Node) countVote(m *pb.Message) {
	isVote := m.GetType() == pb.MsgVoteResp && n.role == trace.Candidate
	isPreVote := m.GetType() == pb.MsgPreVoteResp && n.role == trace.PreCandidate
	if !isVote && !isPreVote {
		return
	}
	e, voter := &n.evidence, n.name(Member(m.GetFrom()))
	if slices.Contains(e.grants, voter) || slices.Contains(e.denials, voter) {
		return
	}
	e.answers = append(e.answers, n.cause)
	if m.GetReject() {
		e.denials = append(e.denials, voter)
	} else {
		e.grants = append(e.grants, voter)
	}
}

func (e *evidence) newCampaign() { e.grants, e.denials, e.answers = nil, nil, nil }

// explainEvent records the rule behind a change of role or a timeout.
func (n *Node) explainEvent(id trace.EventID, event trace.Event) {
	e, me, voters := &n.evidence, n.name(n.me), len(n.disk.members.Voters)
	tally := func() string {
		granted := strings.Join(append([]string{me}, e.grants...), ", ")
		return fmt.Sprintf("%s: %d of %d voters, a majority", granted, len(e.grants)+1, voters)
	}
	switch event.Kind {
	case trace.Timer:
		n.Record.Explain(id, []trace.EventID{e.update}, "%s.", n.silence())
	case trace.PreCampaign, trace.Campaign:
		switch {
		case e.stepping.GetType() == pb.MsgPreVoteResp:
			n.Record.Explain(id, e.answers,
				"%s has the pre-votes of %s. It raises its term to %d and votes for itself.", me, tally(), event.Term)
		case e.stepping.GetType() == pb.MsgTimeoutNow:
			n.Record.Explain(id, nil, "The leader is handing over, and told %s to campaign at once.", me)
		case e.forced:
			n.Record.Explain(id, nil, "A command ended the election timeout of %s.", me)
		default:
			rule, causes := n.timing.campaignRule()
			n.Record.Explain(id, causes, "%s.", rule)
		}
		e.newCampaign()
		e.answers = append(e.answers, id)
	case trace.Elected:
		n.Record.Explain(id, e.answers, "%s has the votes of %s.", me, tally())
	case trace.ElectionLost:
		n.Record.Explain(id, e.answers, "%s needs %d of %d voters. Refused or not reached: %s.",
			me, voters/2+1, voters, strings.Join(e.denials, ", "))
	case trace.StepDown:
		switch m := e.stepping; {
		case m.GetFrom() == uint64(n.me):
			n.Record.Explain(id, nil, "A command told %s to step down.", me)
		case m.GetTerm() > uint64(event.Term):
			n.Record.Explain(id, nil, "%s led term %d and hears of term %d from %s. A higher term ends a leadership.",
				me, event.Term, m.GetTerm(), n.name(Member(m.GetFrom())))
		case !n.votes:
			n.Record.Explain(id, nil, "%s is no longer a voter.", me)
		default:
			n.Record.Explain(id, nil, "With check-quorum, %s steps down: no majority has answered it for %s.",
				me, trace.Duration(n.timeout()))
		}
	}
}

func (n *Node) silence() string {
	if n.isSoleVoter() && !n.Etcd {
		return n.name(n.me) + " is the only voter, so no other member can be leading"
	}
	if n.evidence.update == trace.NoEvent {
		return n.name(n.me) + " has heard from no leader since it started"
	}
	return fmt.Sprintf("%s has heard from no leader for %s%s; the election timeout is at least %s", n.name(n.me),
		trace.Duration(n.Clock.Local()-n.heard), n.byItsClock(), trace.Duration(n.timeout()))
}

// byItsClock returns the words " by its own clock", for a sentence that says how long ago the node heard from its
// leader. It returns "" if the node's clock and the true time agree on that duration.
func (n *Node) byItsClock() string {
	if n.evidence.update == trace.NoEvent || n.Clock.Local()-n.heard == n.host.Now()-n.evidence.updated {
		return ""
	}
	return " by its own clock"
}
