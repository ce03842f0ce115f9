package timeline

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// PaxosCall is what a coordinator of Paxos asks of a replica. Coordinators alone log it, so when a replica read it is inferred.
type PaxosCall struct {
	Phase    PaxosPhase
	From, To roster.NodeIndex // nodes
	Refused  bool
	Change   PaxosUpdate // what is prepared, proposed or committed
	Brings   PaxosUpdate // what a replica is told on the way that was committed, as it may have missed it
	Had      PaxosUpdate // what a replica that promised had committed last
	// The lines in which it was sent, in which its answer was heard or its time ran out, and in which a test threw it away; nil for
	// those that do not exist. Cassandra does not log when it sends a commit, nor when its first version of Paxos sends anything.
	Sent, Heard, Expired, Discarded *text.Statement
	Line                            logfile.Ref    // that in which it was sent
	Left, Back                      corrected.Time // when it was sent, and when it was answered or thrown away, as far as is known
	Read                            corrected.Time // when the replica read it, if it answered
	Lost                            *Fact          // the line of discarded
	Call, Answer                    trace.EventID
}

// PaxosUpdate is what was agreed upon with a ballot: the new row, and the partition it is in. Each partition has ballots of its own.
type PaxosUpdate struct{ Ballot, Key, Row string }

// PaxosPhase is one of the three of Paxos, or the refresh with which Cassandra tells a replica of the last commit.
type PaxosPhase uint8

const (
	PhasePrepare PaxosPhase = iota
	PhasePropose
	phaseRefresh
	PhaseCommit
	PaxosPhases
)

// PaxosWords are how the text of a text.Ballot begins in a phase, and what a replica does that agrees.
type PaxosWords struct{ Ask, Yes, No, Does string }

func (p PaxosPhase) Words() PaxosWords {
	return [...]PaxosWords{
		PhasePrepare: {"prepare", "promise", "refuse to promise", "promises"},
		PhasePropose: {"propose", "accept", "refuse to accept", "accepts"},
		phaseRefresh: {"refresh", "refreshed", "refuse to refresh", "catches up for"},
		PhaseCommit:  {"commit", "committed", "refuse to commit", "commits"},
	}[p]
}
