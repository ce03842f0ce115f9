package vocab

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// MessageKind is what a request, or the answer that grants one, is for.
type MessageKind uint8

// The kinds. A tablet server's heartbeat without news is an EmptyReport; Register carries a full report too.
const (
	OtherMessage MessageKind = iota
	Vote
	PreVote
	Append
	EmptyReport
	Report
	FullReport
	Register
)

func (k MessageKind) word() string {
	return [...]string{"", "vote", "pre-vote", "append", "heartbeat", "report", "full report", "register"}[k]
}

// String returns the label of a message of this kind that needs no more: that of an Append or a Report has With.
func (k MessageKind) String() string { return k.word() }

// With returns a label with its subject: "append 2.7" has an EntryID, "report 44d2" a TabletList.
func (k MessageKind) With(subject string) string { return k.word() + " " + subject }

// IsReport reports whether the message tells a master of a server's tablets.
func (k MessageKind) IsReport() bool { return k >= EmptyReport }

// KindOf classifies the message that an event sends.
func KindOf(t *trace.Trace, send *trace.Event) MessageKind {
	label := t.Text(send.Text)
	nodes := t.Nodes()
	if send.Node != 0 && send.Peer != 0 && nodes[send.Node-1].Kind == trace.TabletServer && nodes[send.Peer-1].Kind == trace.Master {
		switch {
		case send.Kind == trace.Heartbeat:
			return EmptyReport
		case send.Kind != trace.Request:
		case label == FullReport.word():
			return FullReport
		case label == Register.word():
			return Register
		case Report.labels(label):
			return Report
		}
	}
	switch traits := t.Header.Traits; {
	case send.Kind != trace.Request && send.Kind != trace.Answer, traits != nil && !traits.Raft:
		return OtherMessage
	case Append.labels(label):
		return Append
	case traits == nil:
		return storedVote(label)
	case label == Vote.word():
		return Vote
	case label == PreVote.word():
		return PreVote
	}
	return OtherMessage
}

// storedVote classifies a label of a trace without traits, whose producer may have written RequestVote or MsgPreVote.
func storedVote(label string) MessageKind {
	switch lower := strings.ToLower(label); {
	case !strings.Contains(lower, "vote"):
		return OtherMessage
	case strings.Contains(lower, "pre"):
		return PreVote
	}
	return Vote
}

func (k MessageKind) labels(label string) bool {
	rest, ok := strings.CutPrefix(label, k.word())
	return ok && strings.HasPrefix(rest, " ")
}

// ReportedTablets returns how many tablets the label of a Report counts.
func ReportedTablets(label string) int {
	return CountTablets(strings.TrimPrefix(label, Report.With("")))
}

// NamesTablet reports whether the label of a Report may be about a tablet. One of many tablets only counts them.
func NamesTablet(label, tablet string) bool {
	return TaskTablet(label) == "" || slices.Contains(strings.Fields(label), tablet)
}

// The results of a client's operation that readers tell apart.
const (
	ResultOK                 = "OK"
	ResultNotFound           = "NotFound"
	ResultAlreadyPresent     = "AlreadyPresent"
	ResultUnrecoverable      = "FAILED_UNRECOVERABLE" // a new master cannot catch up from the leader's log
	ResultConfigurationError = "ConfigurationError"   // no master that the client was given leads
	ResultTimedOut           = "TimedOut"
	ResultUnavailable        = "Unavailable"        // the connection was refused or reset, or the server could not serve
	ResultIndefinite         = "no definite answer" // a client of a real cluster got an error that leaves the effect open
	ResultNotApplied         = "not applied"
	ResultDropped            = "ProposalDropped" // a leader of etcd that hands over has refused the write
)
