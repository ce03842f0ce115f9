package vocab

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// EntryID names a log entry: "2.7" is index 7 of term 2.
type EntryID struct{ Term, Index uint64 }

func (e EntryID) String() string {
	return strconv.FormatUint(e.Term, 10) + "." + strconv.FormatUint(e.Index, 10)
}

// ParseEntryID reads an EntryID.
func ParseEntryID(text string) (EntryID, bool) {
	before, after, _ := strings.Cut(text, ".")
	term, errTerm := strconv.ParseUint(before, 10, 64)
	index, errIndex := strconv.ParseUint(after, 10, 64)
	return EntryID{term, index}, errTerm == nil && errIndex == nil
}

// Member is an identity in a raft group. A node that comes back on an empty disk is another member:
// "M3#2" is M3 on its second disk.
type Member struct {
	Node       string // Node is the node's id.
	Generation int    // Generation is how many disks the node had before this one.
}

func (m Member) String() string {
	if m.Generation == 0 {
		return m.Node
	}
	return m.Node + "#" + strconv.Itoa(m.Generation+1)
}

func parseMember(text string) Member {
	node, disk, _ := strings.Cut(text, "#")
	if n, err := strconv.ParseUint(disk, 10, 16); err == nil && n > 1 {
		return Member{node, int(n) - 1}
	}
	return Member{Node: text}
}

// Config is a committed configuration of a raft group: "7: M1 M2 (M3#2)". Non-voters are in parentheses. Index is the
// index of the configuration's log entry, or 0 for the initial configuration.
type Config struct {
	Index             uint64
	Voters, NonVoters []Member
}

func (c Config) String() string {
	text := strconv.FormatUint(c.Index, 10) + ":"
	for _, m := range c.Voters {
		text += " " + m.String()
	}
	for _, m := range c.NonVoters {
		text += " (" + m.String() + ")"
	}
	return text
}

// Members returns the voters, then the non-voters.
func (c Config) Members() []Member { return slices.Concat(c.Voters, c.NonVoters) }

// Votes reports whether a voter lives on the node with an id.
func (c Config) Votes(node string) bool {
	return slices.ContainsFunc(c.Voters, func(m Member) bool { return m.Node == node })
}

// Majority returns how many voters make a majority.
func (c Config) Majority() int { return len(c.Voters)/2 + 1 }

// ParseConfig reads a Config.
func ParseConfig(text string) (Config, bool) {
	number, members, found := strings.Cut(text, ":")
	index, err := strconv.ParseUint(number, 10, 64)
	c := Config{Index: index}
	for word := range strings.FieldsSeq(members) {
		if name, ok := strings.CutPrefix(word, "("); ok {
			c.NonVoters = append(c.NonVoters, parseMember(strings.TrimSuffix(name, ")")))
		} else {
			c.Voters = append(c.Voters, parseMember(word))
		}
	}
	return c, found && err == nil
}

// VoterList is the voters that a log line names, by the nodes' names: "m1, m2, m3".
type VoterList []string

func (l VoterList) String() string { return strings.Join(l, ", ") }

// ParseVoterList reads a VoterList.
func ParseVoterList(text string) VoterList {
	if text == "" {
		return nil
	}
	return strings.Split(text, ", ")
}

const (
	compactionNote = "the log up to entry %d is dropped"
	restoredNote   = "restores a snapshot up to entry %d"
)

// CompactionNote returns the text of the note that a member has dropped its log entries up to an index.
func CompactionNote(index uint64) string { return fmt.Sprintf(compactionNote, index) }

// ParseCompactionNote reads a CompactionNote.
func ParseCompactionNote(text string) (index uint64, ok bool) {
	return parseIndex(compactionNote, text)
}

// RestoredNote returns the text of the note that a member has replaced its log and its state with a leader's snapshot.
func RestoredNote(index uint64) string { return fmt.Sprintf(restoredNote, index) }

// ParseRestoredNote reads a RestoredNote.
func ParseRestoredNote(text string) (index uint64, ok bool) { return parseIndex(restoredNote, text) }

// Restores reports whether a text is a RestoredNote.
func Restores(text string) bool {
	_, ok := ParseRestoredNote(text)
	return ok
}

func parseIndex(format, text string) (index uint64, ok bool) {
	before, after, _ := strings.Cut(format, "%d")
	text, begins := strings.CutPrefix(text, before)
	text, ends := strings.CutSuffix(text, after)
	if !begins || !ends {
		return 0, false
	}
	index, err := strconv.ParseUint(text, 10, 64)
	return index, err == nil
}

// The labels of a write that a follower hands to its leader, and of the messages of a read by ReadIndex.
const (
	ForwardLabel     = "forward " // The EntryName follows this prefix.
	ReadIndexLabel   = "read index?"
	ReadIndexAnswer  = "read index " // The index follows this prefix.
	StillLeaderLabel = "still leader?"
)

// ChecksRead reports whether a label belongs to one of the ReadIndex messages, by which a read makes sure that it
// misses no write.
func ChecksRead(label string) bool {
	return label == ReadIndexLabel || label == StillLeaderLabel || strings.HasPrefix(label, ReadIndexAnswer)
}

// HandOverLabel is the label of the request with which a leader makes its successor campaign at once.
const HandOverLabel = "lead now"

// The texts of a simulated VoteDenied, which say why the voter has refused.
const (
	DeniedLeaderAlive   = "leader is alive"
	DeniedJustRestarted = "just restarted"
	DeniedStaleTerm     = "its term is newer"
	DeniedAlreadyVoted  = "already voted"
	DeniedFollowsLeader = "follows a leader"
	DeniedStaleLog      = "its log is newer"
)
