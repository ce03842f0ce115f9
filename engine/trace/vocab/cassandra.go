package vocab

import (
	"strconv"
	"strings"
)

// PeerState is what a Cassandra node believes about a peer.
type PeerState string

// The states of a peer.
const (
	PeerUp      PeerState = "UP"
	PeerDown    PeerState = "DOWN"
	PeerRemoved PeerState = "REMOVED" // The peer was removed from gossip, so the node no longer knows it.
)

// Promise is the ballot that a replica has promised: "ballot 3 for key=0". Ballots are numbered in their order.
type Promise struct {
	Ballot    uint32
	Partition string
}

func (p Promise) String() string {
	text := "ballot " + strconv.FormatUint(uint64(p.Ballot), 10)
	if p.Partition != "" {
		text += " for " + p.Partition
	}
	return text
}

// ParsePromise reads a Promise.
func ParsePromise(text string) (Promise, bool) {
	number, rest, _ := strings.Cut(strings.TrimPrefix(text, "ballot "), " ")
	ballot, err := strconv.ParseUint(number, 10, 32)
	return Promise{uint32(ballot), strings.TrimPrefix(rest, "for ")}, err == nil
}

// NoChange is the text in Proposal.Values for a Paxos proposal that writes nothing. A read makes such a proposal, and
// so does a write whose condition fails.
const NoChange = "no change"

// Proposal is a Paxos proposal that a replica has accepted or committed. Its text looks like "v=1 (key=0, ballot 3)".
// The logs of Cassandra's Paxos v1 give only the values, without the row and the ballot.
type Proposal struct {
	Values, Row string
	Ballot      uint32
}

const ballotSeparator = ", ballot "

func (p Proposal) String() string {
	switch {
	case p.Row == "":
		return p.Values
	case p.Ballot == 0:
		return p.Values + " (" + p.Row + ")"
	}
	return p.Values + " (" + p.Row + ballotSeparator + strconv.FormatUint(uint64(p.Ballot), 10) + ")"
}

// ParseProposal reads a Proposal. It accepts any text.
func ParseProposal(text string) Proposal {
	i := strings.LastIndex(text, " (")
	if i < 0 {
		return Proposal{Values: text}
	}
	row, number, _ := strings.Cut(strings.TrimSuffix(text[i+2:], ")"), ballotSeparator)
	ballot, _ := strconv.ParseUint(number, 10, 32)
	return Proposal{text[:i], row, uint32(ballot)}
}

// Phase is the stage of a Cassandra node's membership in its ring.
type Phase uint8

// The phases of a node.
const (
	Normal Phase = iota
	Joining
	Leaving
	Left
	Drained
	GossipStopped
)

// ParsePhase returns the phase for the text of a KeyPhase cell, which is what the node last logged about its phase.
func ParsePhase(text string) Phase {
	for _, p := range [...]struct {
		words string
		phase Phase
	}{
		{"Finish joining", Normal}, {"JOINING", Joining}, {"DECOMMISSIONED", Left},
		{"LEAVING", Leaving}, {"decommission", Leaving}, {"left the ring", Leaving},
		{"DRAIN", Drained}, {"gossip stopped", GossipStopped},
	} {
		if strings.Contains(text, p.words) {
			return p.phase
		}
	}
	return Normal
}
