package etcd

import (
	"regexp"
	"strings"

	"tabletop/replay/text"
)

// The functions in this file decode details that a statement has no field for. Inference needs them for only a few
// lines, so it asks for them after parsing.

// FatalError describes the error with which a member exited.
type FatalError struct {
	// FileDamaged is true if the member could not use its WAL, its snapshot or its database.
	FileDamaged bool
	// RaftLogLost is true if the leader told the member to commit an entry beyond the end of the member's log.
	RaftLogLost bool
}

var damagedFile = regexp.MustCompile(
	`crc mismatch|wal: (file not found|max entry size)|snap: snapshot file doesn't exist|invalid database`)

// ParseFatalError decodes the last error of a member.
func ParseFatalError(message string) FatalError {
	return FatalError{
		FileDamaged: damagedFile.MatchString(message),
		RaftLogLost: strings.Contains(message, "tocommit("),
	}
}

// StartsServer reports whether a [text.Start] comes from etcd itself, and not from another user of its raft library.
func StartsServer(start *text.Statement) bool { return strings.HasPrefix(start.Text, "etcd ") }

var since36 = regexp.MustCompile(`^etcd (3\.([6-9]|\d\d)|[4-9]\.)`)

// DisarmsSilently reports whether a [text.Start] names etcd 3.6 or later, which does not log the end of an alarm.
func DisarmsSilently(start *text.Statement) bool { return since36.MatchString(start.Text) }

// StreamBroke reports whether a statement says that an open stream from a peer failed.
// Unlike a failed dial, this shows that the peer had been running.
func StreamBroke(st *text.Statement) bool {
	return st.Stream && strings.HasPrefix(st.Text, "failed to read ")
}
