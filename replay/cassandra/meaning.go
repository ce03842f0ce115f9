package cassandra

import (
	"regexp"
	"strings"

	"tabletop/replay/text"
)

// The functions in this file decode details that a statement has no field for. Inference needs them for only a few
// lines, so it asks for them after parsing.

// FatalError describes the error with which a node exited.
type FatalError struct {
	// FileDamaged is true if the node could not use an SSTable or its commit log.
	FileDamaged bool
}

var damagedFile = regexp.MustCompile(
	`file system exception|CorruptSSTable|FS(Read|Write)Error|processing commit log|CommitLog(Read|Replay)Exception`)

// ParseFatalError decodes the last error of a node.
func ParseFatalError(message string) FatalError {
	return FatalError{FileDamaged: damagedFile.MatchString(message)}
}

// MessageType is Cassandra's name for a kind of message between nodes, such as READ_REQ.
type MessageType string

// DroppedType returns the type of the messages that a statement with [text.ReasonDropped] counts.
func DroppedType(st *text.Statement) MessageType {
	name, _, _ := strings.Cut(st.Text, " ")
	return MessageType(name)
}

// IsWrite reports whether messages of this type carry a write to a replica.
func (t MessageType) IsWrite() bool { return t == "MUTATION" || t == "MUTATION_REQ" }
