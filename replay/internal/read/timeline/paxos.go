package timeline

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// PaxosCall is one request from a Paxos coordinator to a replica. Only the coordinator logs it, so the time at which
// the replica received it has to be inferred.
type PaxosCall struct {
	Phase    PaxosPhase
	From, To roster.NodeIndex
	Refused  bool
	// Change is the update that the request prepares, proposes or commits.
	Change PaxosUpdate
	// Brings is an earlier committed update that is sent along with the request, in case the replica missed it.
	Brings PaxosUpdate
	// Had is the replica's latest committed update, which it reports with its promise.
	Had PaxosUpdate
	// These are the statements which log that the request was sent, was answered, timed out, or was dropped by a test.
	// Each is nil if there is no such line. Cassandra does not log the sending of a commit, or of any request in Paxos
	// v1.
	Sent, Heard, Expired, Discarded *text.Statement
	// Line is the log line that shows the request being sent.
	Line logfile.Ref
	// Left is when the request was sent. Back is when its answer arrived or it was dropped, if that is known.
	Left, Back corrected.Time
	// Read is the inferred time at which the replica handled the request. It is set only if the replica answered.
	Read corrected.Time
	// Lost is the fact which says that a test dropped the request. Its statement is the one in the field Discarded.
	Lost         *Fact
	Call, Answer trace.EventID
}

// PaxosUpdate is the value of one Paxos ballot: a new row, and the key of its partition. Each partition has its own
// ballots.
type PaxosUpdate struct{ Ballot, Key, Row string }

// PaxosPhase is a phase of a Paxos round: prepare, propose or commit. Cassandra adds a fourth, called refresh, in which
// the coordinator sends a replica the latest commit.
type PaxosPhase uint8

const (
	PhasePrepare PaxosPhase = iota
	PhasePropose
	phaseRefresh
	PhaseCommit
	PaxosPhases
)

// PaxosWords holds the wording for one Paxos phase. Ask, Yes and No are the words that begin a text.Ballot statement
// for a request, an agreement and a refusal. Does is the verb for a replica that agrees, such as "promises".
type PaxosWords struct{ Ask, Yes, No, Does string }

func (p PaxosPhase) Words() PaxosWords {
	return [...]PaxosWords{
		PhasePrepare: {"prepare", "promise", "refuse to promise", "promises"},
		PhasePropose: {"propose", "accept", "refuse to accept", "accepts"},
		phaseRefresh: {"refresh", "refreshed", "refuse to refresh", "catches up for"},
		PhaseCommit:  {"commit", "committed", "refuse to commit", "commits"},
	}[p]
}
