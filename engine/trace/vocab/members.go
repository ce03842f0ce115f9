package vocab

import (
	"slices"
	"sort"
	"strings"

	"tabletop/engine/trace"
)

// These are etcd's errors about members, without its prefix "etcdserver: ". A refused operation has had no effect.
const (
	ResultUnhealthy        = "unhealthy cluster"
	ResultNotEnoughStarted = "re-configuration failed due to not enough started members"
	ResultAddressInUse     = "Peer URLs already exists"
	ResultNoSuchMember     = "member not found"
	ResultNotLearner       = "can only promote a learner member"
	ResultLearnerBehind    = "can only promote a learner member which is in sync with leader"
	ResultTooManyLearners  = "too many learner members in cluster"
	ResultNotForLearner    = "rpc not supported for learner" // A learner answers only serializable reads.
)

// MemberRefusals lists the errors above.
var MemberRefusals = []string{ResultUnhealthy, ResultNotEnoughStarted, ResultAddressInUse, ResultNoSuchMember,
	ResultNotLearner, ResultLearnerBehind, ResultTooManyLearners, ResultNotForLearner}

// IsMemberRefusal reports whether a result is one of etcd's errors about members.
func IsMemberRefusal(result string) bool { return slices.Contains(MemberRefusals, result) }

// These are the texts of the notes with which a process of etcd ends itself. Such a note is the cause of its Crash.
const (
	ExitRemoved  = "exits: it has been removed from the cluster"
	ExitUnlisted = "exits: no member that it can reach lists it"
)

// SnapshotFailed is the text of a leader's note that a snapshot has not reached the note's Peer.
const SnapshotFailed = "gives up on a snapshot"

// ReplaceMember is the verb of the command with which an operator removes a member, adds another and promotes that.
const ReplaceMember = "member-replace"

const configNote = "has the members of entry "

// ConfigNote returns the text of the note with which a member of etcd records a changed configuration. An outline of a run
// has no cells, so this is its only record of who votes.
func ConfigNote(c Config) string { return configNote + c.String() }

// ReadConfigNote replaces latest by the configuration of a ConfigNote, if that is newer. It ignores other texts,
// and reports whether it has changed latest.
func ReadConfigNote(text string, latest *Config) bool {
	text, isNote := strings.CutPrefix(text, configNote)
	if !isNote {
		return false
	}
	c, ok := ParseConfig(text)
	if !ok || c.Index <= latest.Index {
		return false
	}
	*latest = c
	return true
}

// SnapshotContent annotates the message that carries a snapshot. Each value has the form "x = 1".
type SnapshotContent struct{ Values []string }

// AnnotationOf returns an event's annotation of one type, and false if it has none.
func AnnotationOf[T any](t *trace.Trace, id trace.EventID) (value T, ok bool) {
	all := t.Annotations()
	first := sort.Search(len(all), func(i int) bool { return all[i].Event >= id })
	for i := first; i < len(all) && all[i].Event == id && !ok; i++ {
		value, ok = all[i].Value.(T)
	}
	return value, ok
}
