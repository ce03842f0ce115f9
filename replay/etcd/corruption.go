package etcd

import (
	"bytes"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// followerHash records that the hash of a follower's data differs from the leader's:
//
//	"msg":"same compact revision then hashes must match", … "follower-hash":4041155675
//
// It keeps the hash in st.Index, so that later stages can see whether several followers agree with each other.
func (p *parser) followerHash(st says) {
	st.Index = message.Number(p.Field("follower-hash"))
	p.State(st)
}

// compactionMismatch records which members' data differs from the majority's. That may include the leader itself.
//
//	"msg":"Detected compaction hash mismatch", … "peer-ids":"c3c3c3c3c3c3c3c3","quorum-exist":true
//
// If no majority agrees, etcd logs this line for every group of members, so we blame none of them.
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
