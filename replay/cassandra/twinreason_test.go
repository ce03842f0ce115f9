package cassandra

import (
	"strings"

	"tabletop/replay/text"
)

// reasons tell statements apart by their texts. One that ends with * stands for all that begin so; the last that fits counts.
var reasons = map[text.Kind][]struct {
	says   string
	reason text.Reason
}{
	text.PeerDown:    {{"shutdown", text.ReasonShutdown}, {"convicting", text.ReasonConvicted}},
	text.PeerSilent:  {{"removed from gossip", text.ReasonForgotten}},
	text.Paused:      {{"local pause", text.ReasonFailureDetector}, {"gc", text.ReasonGarbage}},
	text.Unreachable: {{"channel closed", text.ReasonConnectionEnded}},
	text.Note: {
		{"Assassinating *", text.ReasonForcedRemoval},
		{"Starting listening for CQL clients*", text.ReasonServes},
		{"Gossip stage has *", text.ReasonGossipBacklog},
	},
	text.Phase: {
		{"JOINING*", text.ReasonJoining},
		{"JOINING: Finish joining ring*", text.ReasonFinishesJoining},
		{"JOINING: Replacing a node*", text.ReasonReplacing},
		{"LEAVING*", text.ReasonLeaving},
		{"MOVING*", text.ReasonMoving},
		{"NORMAL*", text.ReasonSettled},
		{"DECOMMISSIONED*", text.ReasonSettled},
		{"DRAINING*", text.ReasonDraining},
		{"startup complete", text.ReasonStartupComplete},
		{"state jump to NORMAL", text.ReasonNormal},
		{"state jump to shutdown", text.ReasonShutdown},
		{"state left*", text.ReasonLeft},
		{"is now part of the cluster", text.ReasonNewPeer},
		{"removing tokens", text.ReasonTokensRemoved},
		{"replaced", text.ReasonReplaced},
		{"removed from gossip", text.ReasonForgotten},
		{"gossip stopped", text.ReasonGossipStopped},
		{"gossip started", text.ReasonGossipStarted},
	},
}

// classify gives a statement of the twin its reason.
func classify(st *text.Statement) {
	for _, r := range reasons[st.Kind] {
		if prefix, open := strings.CutSuffix(r.says, "*"); st.Text == r.says || open && strings.HasPrefix(st.Text, prefix) {
			st.Reason = r.reason
		}
	}
	if st.Kind == text.Note && strings.Contains(st.Text, "Streaming error occurred") {
		st.Reason = text.ReasonStreamingFailed
	}
}
