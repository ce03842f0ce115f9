package vocab

import (
	"strconv"
	"strings"
)

// NewUUIDNote is the note, in a trace from logs, that a server has come back with another UUID.
const NewUUIDNote = "has a new UUID, so its disk was empty"

const preVoteNote = "would vote for "

// PreVoteNote returns the note, in a trace from logs, that a voter grants a pre-vote.
func PreVoteNote(candidate string, term uint64) string {
	return preVoteNote + candidate + " in term " + strconv.FormatUint(term, 10)
}

// IsPreVoteNote reports whether a note is a PreVoteNote.
func IsPreVoteNote(text string) bool { return strings.HasPrefix(text, preVoteNote) }
