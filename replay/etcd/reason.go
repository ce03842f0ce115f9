package etcd

import (
	"strconv"
	"strings"

	"tabletop/replay/text"
)

// classify gives a statement of either form of etcd's logs its reason.
func classify(st *text.Statement) {
	switch says := st.Text; st.Kind {
	case text.Unreachable:
		st.Stream = strings.HasPrefix(says, "failed to ") && strings.Contains(says, " on stream ")
		if strings.HasPrefix(says, "failed to read ") && strings.Contains(says, "i/o timeout") {
			st.Reason = text.ReasonReadTimeout
		}
	case text.Connects, text.Accepts:
		st.Stream = strings.HasPrefix(says, "stream ")
	case text.Votes:
		if strings.HasPrefix(says, "lease ") {
			_, left, _ := strings.Cut(says, "remaining ticks: ")
			ticks, _ := strconv.ParseInt(strings.TrimSuffix(left, ")"), 10, 32) // 0 where the line has none
			st.Reason, st.Ticks = text.ReasonLease, int32(ticks)
		}
	case text.StepsDown:
		if strings.Contains(says, "quorum is not active") {
			st.Reason = text.ReasonNoQuorum
		}
	case text.TermIs:
		if says == "newRaft" {
			st.Reason = text.ReasonFromDisk
		}
	case text.Late:
		if says == "heartbeat" {
			st.Reason = text.ReasonHeartbeat
		}
	case text.Note:
		if says == "leadership transfer finished" || says == "leadership transfer failed" {
			st.Reason = text.ReasonTransferEnded
		}
	}
}
