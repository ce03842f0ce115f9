package raftnode

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Details returns a request's fields for the inspector. The function name describes the data of a log entry.
func (r Request) Details(name func(data []byte) string) trace.Message {
	m := r.Message
	switch m.GetType() {
	case pb.MsgVote, pb.MsgPreVote:
		return details(m, "last log index", utoa(m.GetIndex()), "last log term", utoa(m.GetLogTerm()))
	case pb.MsgHeartbeat:
		return details(m, "commit index", utoa(m.GetCommit()), "confirms a read", strconv.FormatBool(len(m.GetContext()) > 0))
	case pb.MsgApp:
		var entries []string
		for _, e := range m.Entries {
			what := "no-op"
			if isChange(e) {
				what = "configuration change"
			} else if len(e.GetData()) > 0 {
				what = name(e.GetData())
			}
			entries = append(entries, entryID(e.GetIndex(), e.GetTerm())+" "+what)
		}
		return details(m, "previous index", utoa(m.GetIndex()), "previous term", utoa(m.GetLogTerm()),
			"entries", cmp.Or(strings.Join(entries, ", "), "none"), "commit index", utoa(m.GetCommit()))
	}
	return details(m)
}

// Details returns an answer's fields for the inspector.
func (a Answer) Details() trace.Message {
	switch m := a.Message; {
	case m == nil:
		return trace.Message{Type: "refusal"}
	case m.GetType() == pb.MsgVoteResp || m.GetType() == pb.MsgPreVoteResp:
		return details(m, "granted", strconv.FormatBool(!m.GetReject()))
	case m.GetReject():
		return details(m, "rejected index", utoa(m.GetIndex()), "retry after index", utoa(m.GetRejectHint()))
	case m.GetIndex() > 0:
		return details(m, "match index", utoa(m.GetIndex()))
	}
	return details(a.Message)
}

func details(m *pb.Message, pairs ...string) trace.Message {
	d := trace.Message{Type: m.GetType().String()}
	for pair := range slices.Chunk(pairs, 2) {
		d.Attributes = append(d.Attributes, trace.Attribute{Name: pair[0], Value: pair[1]})
	}
	return d
}

func entryID(index, term uint64) string { return vocab.EntryID{Term: term, Index: index}.String() }
