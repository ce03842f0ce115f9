package paint

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

// Clip shortens text to a number of runes, the last of them an ellipsis.
func Clip(text string, most int) string {
	if len(text) <= most {
		return text
	}
	cut, runes := 0, 0
	for i := range text {
		switch runes {
		case most - 1:
			cut = i
		case most:
			return text[:cut] + "…"
		}
		runes++
	}
	return text
}

// TermWords returns the label of a raft term, such as "term 1". The label is not abbreviated, because "t1" may be a
// server's name.
func TermWords(term uint64) string { return "term " + strconv.FormatUint(term, 10) }

func Quoted(text string) string { return "“" + text + "”" }

// Elapsed formats a duration that changes during playback. It rounds to tenths of a second, or to milliseconds below
// one second, because digits that flicker cannot be read.
func Elapsed(t trace.Time) string {
	unit := trace.Time(1)
	switch {
	case t >= 1_000_000:
		unit = 100_000
	case t >= 1_000:
		unit = 1_000
	}
	return trace.Duration((t + unit/2) / unit * unit)
}

// OrderWord returns "term" for the messages of a raft group, and "ballot" for Paxos messages, which belong to no group.
func OrderWord(g trace.GroupID) string {
	if g == 0 {
		return "ballot"
	}
	return "term"
}

// IsUnnamedClient reports whether a node's name is just "client", as it is for the only client of a scene.
func IsUnnamedClient(name string) bool { return strings.EqualFold(name, trace.Client.String()) }

// ClientName capitalizes the name "client", and returns any other name unchanged.
func ClientName(name string) string {
	if IsUnnamedClient(name) {
		return "Client"
	}
	return name
}

// Asked returns the label of a client's operation. For example, it shows a rename as "old → new".
func Asked(o label.Operation) string {
	switch newName, renames := o.NewName(); {
	case renames:
		return o.Object + " → " + newName
	case o.Serializable():
		return "get " + o.Object + " from one copy"
	case o.AddsLearner():
		return "add " + o.Object + " as learner"
	case o.Verb == label.MemberAdd:
		return "add " + o.Object
	case o.Verb == label.MemberPromote:
		return "promote " + o.Object
	case o.Verb == label.MemberRemove:
		return "remove " + o.Object
	case o.AddsColumn():
		return "add a column to " + o.Object
	}
	return o.String()
}

// MemberRefusals has short words for etcd's errors about members.
var MemberRefusals = map[string]string{
	vocab.ResultUnhealthy:        "unhealthy cluster",
	vocab.ResultNotEnoughStarted: "too few have started",
	vocab.ResultAddressInUse:     "a member already",
	vocab.ResultNoSuchMember:     "not a member",
	vocab.ResultNotLearner:       "not a learner",
	vocab.ResultLearnerBehind:    "not caught up",
	vocab.ResultTooManyLearners:  "too many learners",
	vocab.ResultNotForLearner:    "not for a learner",
}

const Unstarted = "not started"
