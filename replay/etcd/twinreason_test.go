package etcd_test

import (
	"strconv"
	"strings"
	"time"

	"tabletop/replay/text"
)

// classify sets a statement's Reason from its text. It is part of the twin, the independent parser that the tests
// compare the real parser with.
func classify(st *text.Statement) {
	switch says := st.Text; st.Kind {
	case text.Unreachable:
		st.Stream = strings.HasPrefix(says, "failed to ") && strings.Contains(says, " on stream ")
		if says == "raft: message not sent" {
			st.Reason = text.ReasonNotConnected
		}
		if strings.HasPrefix(says, "failed to read ") && strings.Contains(says, "i/o timeout") {
			st.Reason = text.ReasonReadTimeout
		}
	case text.Connects, text.Accepts:
		st.Stream = strings.HasPrefix(says, "stream ")
	case text.Votes:
		if strings.HasPrefix(says, "lease ") {
			_, left, _ := strings.Cut(says, "remaining ticks: ")
			ticks, _ := strconv.ParseInt(strings.TrimSuffix(left, ")"), 10, 32) // A line without ticks gives 0.
			st.Reason, st.Ticks = text.ReasonLease, int32(ticks)
		}
	case text.StepsDown:
		if strings.Contains(says, "quorum is not active") {
			st.Reason = text.ReasonNoQuorum
		}
	case text.HearsTerm:
		if strings.HasSuffix(says, "Resp") {
			st.Reason = text.ReasonAnswer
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
		if by, ok := clockDifference(says); ok {
			st.Reason, st.Length = text.ReasonClockDifference, by
		}
	case text.Stop:
		if says == "removed from the cluster" {
			st.Reason = text.ReasonExpelled
		}
	}
}

// clockDifference returns the clock difference, in microseconds, from either of these texts:
//
//	clock drift of the peer: 45.2s
//	the clock difference against peer c3 is too high [45.2s > 1s]
func clockDifference(says string) (us int64, ok bool) {
	by, ok := strings.CutPrefix(says, "clock drift of the peer: ")
	if !ok && strings.HasPrefix(says, "the clock difference ") {
		_, by, ok = strings.Cut(says, "[")
		by, _, _ = strings.Cut(by, " ")
	}
	d, _ := time.ParseDuration(strings.TrimPrefix(by, "-"))
	return d.Microseconds(), ok
}
