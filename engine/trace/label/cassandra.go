package label

import (
	"slices"
	"strings"
)

// The labels with which a Cassandra node checks that another is up.
const (
	Echo      = "echo"
	EchoReply = "echo reply"
)

// Row returns the label with which a replica answers a read.
func Row(value string) string { return "row " + value }

// Proposal stands in for a Paxos value when the logs show who proposed it, but not the value itself. Its text is, for
// example, "node4's proposal".
type Proposal struct{ Proposer string }

const proposalSuffix = "'s proposal"

func (p Proposal) String() string { return p.Proposer + proposalSuffix }

// ParseProposal reads a Proposal. It returns false for any other text, which is then the actual value.
func ParseProposal(value string) (Proposal, bool) {
	proposer, ok := strings.CutSuffix(value, proposalSuffix)
	return Proposal{Proposer: proposer}, ok
}

// Filter lists the types of message that a filter command discards: "prepare,commit".
type Filter []string

// ParseFilter reads a Filter. The result always has at least one element.
func ParseFilter(value string) Filter { return strings.Split(value, ",") }

// Discards reports whether the filter applies to a message with this label.
func (f Filter) Discards(message string) bool {
	step, _, _ := strings.Cut(message, " ")
	return slices.Contains(f, step)
}
