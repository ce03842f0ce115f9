package etcd

import (
	"bytes"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// followerHash states that a follower's hash is not the leader's. The hash shows whether several followers agree.
func (p *parser) followerHash(st says) {
	st.Index = message.Number(p.Field("follower-hash"))
	p.State(st)
}

// compactionMismatch states who differs from the majority, which may be the leader itself.
// Without a majority etcd writes the same line for every group of members, and then it accuses nobody.
func (p *parser) compactionMismatch(st says) {
	p.State(st)
	if string(p.Field("quorum-exist")) != "true" {
		return
	}
	for _, id := range bytes.SplitN(p.Field("peer-ids"), []byte{','}, maxMembers) {
		if len(id) > 0 && idSpan(id) == len(id) {
			p.State(says{Reason: text.ReasonDiffersFromMajority, Peer: p.Keep(id), Text: st.Text})
		}
	}
}
