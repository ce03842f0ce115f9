package evidence

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Link is one direction between two nodes.
type Link struct{ From, To roster.NodeIndex }

// Reverse returns the other direction.
func (l Link) Reverse() Link { return Link{l.To, l.From} }

// Contact is a line which shows that a message got through.
type Contact struct {
	At  corrected.Time
	Ref logfile.Ref
}

// Sign says how a loss is known.
type Sign uint8

// The signs of a loss.
const (
	UnreadCall   Sign = iota // the sender asked for a vote, and the receiver's log has no line about it
	MissedLeader             // the receiver gave up on the sender, which went on leading
	MissedQuorum             // the receiver stepped down as leader, as neither of its two followers answered
	BrokenStream             // the receiver lost its stream from the sender; it logs when that is back
	MarkedDown               // the receiver's failure detector says so; it logs when the sender is up again
	FailedCall               // the receiver got no answer from the sender. Such lines are repeated, and may come late
	Signs                    // how many there are
)

// Loss is a line which shows that messages did not get through. Whether the network or one of its ends is to blame it does not say.
type Loss struct {
	Link
	Sign      Sign
	Closed    bool // the sender's machine ended or refused the connection
	Announced bool // the sender had said that it stops
	// At is the time of the line. The loss had begun at Begun, and its reason may lie as far back as Since.
	At, Begun, Since corrected.Time
	Ref              logfile.Ref
	Voters           []roster.NodeIndex // all who were asked, where that is known
	View             *PeerView          // which the line began or kept up; nil if no line would say when the loss ended
}

// following is whom a member follows from a moment on, None for nobody.
type following struct {
	at     corrected.Time
	leader roster.NodeIndex
}

// Heard returns the first contact over a link at or after a moment.
func (r *Record) Heard(l Link, since corrected.Time) (Contact, bool) {
	all := r.contacts[l]
	i, _ := slices.BinarySearchFunc(all, since, func(c Contact, at corrected.Time) int { return cmp.Compare(c.At, at) })
	if i == len(all) {
		return Contact{}, false
	}
	return all[i], true
}

// Talked reports whether a message got through between two nodes within a time, in either direction.
func (r *Record) Talked(l Link, during corrected.Span) bool {
	return r.heardWithin(l, during) || r.heardWithin(l.Reverse(), during)
}

func (r *Record) heardWithin(l Link, during corrected.Span) bool {
	c, ok := r.Heard(l, during.From)
	return ok && c.At <= during.To
}

// Follows returns the leader that a member followed at a moment and did not give up for as long as it would wait for one, or None. If the member
// ran, that leader ran too and reached it.
func (r *Record) Follows(n roster.NodeIndex, at corrected.Time) roster.NodeIndex {
	all, until := r.nodes[n].follows, at.Add(r.Patience(n))
	i, _ := slices.BinarySearchFunc(all, at+1, func(f following, at corrected.Time) int { return cmp.Compare(f.at, at) })
	if i == 0 || i < len(all) && all[i].at <= until || !r.Covers(n, until) {
		return roster.None
	}
	return all[i-1].leader
}

// Resent reports whether a contact came just as its sender asked for votes again. TCP sends lost data along with new data; a receiver
// that had been paused would have read it at a moment of its own.
func (r *Record) Resent(l Link, c Contact) bool {
	return len(r.Stated(l.From, Campaigning).After(c.At-threshold.ReorderWindow).Until(c.At+threshold.ReorderWindow/10)) > 0
}

// Campaigning selects the lines in which a node starts an election.
var Campaigning = OfKind(text.Stands)

// Transfers selects the lines in which a leader says how a handover ended.
var Transfers = Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonTransferEnded })

// FailurePolicies selects the lines in which a node of Cassandra says that it stops by itself. What it logs next blames an operator.
var FailurePolicies = Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonDiskPolicy || f.Statement.Reason == text.ReasonCommitPolicy
})

// Overloaded reports whether a call failed because its peer refused it for a full queue or for lack of memory.
func Overloaded(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonRefusesCalls }

// AnsweredWithError reports whether a call failed because its peer said so.
func AnsweredWithError(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonRemoteError }

// StatedReason returns why a call to a peer failed, if its line says more than that the peer did not answer.
func (r *Record) StatedReason(f *timeline.Fact) string {
	if !f.Says(text.Unreachable) || f.Statement.Reason != text.NoReason && !Overloaded(f) && !AnsweredWithError(f) {
		return ""
	}
	said, g := f.Statement.Text, r.Warnings.Of(f)
	if Overloaded(f) {
		return "it was overloaded"
	}
	if g == nil || g.Reason != text.NoReason || wording.Symptom(said) { // a cause that is known by its words has its own rule
		return ""
	}
	// A line without an error of its own is quoted whole, and then says only what failed.
	if end := wording.ChainEnd(said); end != said {
		return format.ClipError(r.Roster.WithNames(end))
	}
	return ""
}
