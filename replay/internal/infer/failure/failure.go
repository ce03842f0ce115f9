// Package failure lists the failures that a single line states, such as a full data directory. One row gives a failure
// everything that a report needs: its fault, its sentence, its observation and its gravity.
//
// read/message/doc.go says how to add one.
package failure

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/text"
)

// Course says how long a failure lasts, what it can explain, and so how grave its line is.
type Course uint8

// The courses are in order of gravity.
const (
	Transient Course = iota // The failure affects a single request.
	Symptom                 // The failure lasts while it is logged, and may be just an effect of another fault.
	Repeating               // The failure lasts at least as long as it is logged.
	Disabling               // The node announces a shutdown, and serves nothing until it is restarted.
)

// Failure says how to report one kind of failure. Sentence and Logged are patterns of package words.
type Failure struct {
	Kind    claim.Kind
	Finding string
	Course  Course
	// Sentence describes the fault of one node. It may have {count} and {error}.
	Sentence string
	// Logged completes an observation that begins "m1 and m2 logged that". It says no more than any one line does.
	Logged string
}

const (
	often     = "[ {count:times} within {extent}]"
	withError = "[: {error}]"
)

// ByReason has the failures that the dialects recognise.
var ByReason = map[text.Reason]Failure{
	text.ReasonDefragFailed: {
		Kind: claim.DefragFailed, Finding: check.FailedRequest, Course: Transient,
		Sentence: "a defragmentation of {node} failed" + often + withError,
		Logged:   "a defragmentation had failed",
	},
	text.ReasonChangeRefused: {
		Kind: claim.ChangeRefused, Finding: check.FailedRequest, Course: Transient,
		Sentence: "{node} refused to change the cluster's members" + often + withError,
		Logged:   "a change of members was refused",
	},
	text.ReasonMemoryLimit: {
		Kind: claim.MemoryLimit, Finding: check.FailedRequest, Course: Symptom,
		Sentence: "{node} was over its memory limit, and logged" + often + " that it refused writes" + withError,
		Logged:   "the memory limit was exceeded",
	},
	text.ReasonQueueFull: {
		Kind: claim.QueueFull, Finding: check.FailedRequest, Course: Symptom,
		Sentence: "a service queue of {node} was full, and it logged" + often + " that it dropped calls" + withError,
		Logged:   "a service queue was full",
	},
	text.ReasonNotLeader: {
		Kind: claim.NotLeader, Finding: check.FailedRequest, Course: Symptom,
		Sentence: "{node} sent heartbeats to a master that does not lead" + often + withError,
		Logged:   "a master which does not lead had refused a heartbeat",
	},
	text.ReasonDirectoryFull: {
		Kind: claim.DirectoryFull, Finding: check.DiskFailure, Course: Repeating,
		Sentence: "a data directory of {node} was full" + withError,
		Logged:   "a data directory was full",
	},
	text.ReasonDirectoryFailed: {
		Kind: claim.DirectoryFailed, Finding: check.DiskFailure, Course: Repeating,
		Sentence: "a data directory of {node} failed" + withError,
		Logged:   "a data directory had failed",
	},
	text.ReasonCorruptSegment: {
		Kind: claim.CorruptSegment, Finding: check.Corruption, Course: Repeating,
		Sentence: "a log segment of {node} is corrupt" + withError,
		Logged:   "a log segment was corrupt",
	},
	text.ReasonLogWriteFailed: {
		Kind: claim.LogWriteFailed, Finding: check.DiskFailure, Course: Repeating,
		Sentence: "{node} could not write its raft log" + often + withError,
		Logged:   "the raft log could not be written",
	},
	text.ReasonNameConflict: {
		Kind: claim.NameConflict, Finding: check.PeerError, Course: Repeating,
		Sentence: "another server had the same name as {node}" + withError,
		Logged:   "two servers had the same name",
	},
	text.ReasonAddedPeerAhead: {
		Kind: claim.AddedPeerAhead, Finding: check.PeerError, Course: Repeating,
		Sentence: "{node} stepped down, as the peer that it had just added, {error}, had a newer term",
		Logged:   "a peer had a newer term",
	},
	text.ReasonDiskPolicy: {
		Kind: claim.DiskPolicy, Finding: check.DiskFailure, Course: Disabling,
		Sentence: "{node} stopped serving after a disk error, as its disk_failure_policy says, " +
			"and left its process running" + withError,
		Logged: "the disk_failure_policy was being applied",
	},
	text.ReasonCommitPolicy: {
		Kind: claim.CommitPolicy, Finding: check.DiskFailure, Course: Disabling,
		Sentence: "{node} stopped taking writes after an error of its commit log, as its commit_failure_policy says" + withError,
		Logged:   "the commit_failure_policy was being applied",
	},
}

// Of returns the failure that a statement reports, or false if it reports none.
func Of(st *text.Statement) (Failure, bool) {
	if st.Kind != text.Note || st.Reason == text.NoReason {
		return Failure{}, false
	}
	f, isKnown := ByReason[st.Reason]
	return f, isKnown
}
