package cassandra

import (
	"strings"

	"tabletop/replay/text"
)

// reasons maps the texts of statements to their expected Reason. A text that ends with * matches as a prefix. If
// several texts match, the last one counts.
var reasons = map[text.Kind][]struct {
	says   string
	reason text.Reason
}{
	text.PeerDown:    {{"shutdown", text.ReasonShutdown}, {"convicting", text.ReasonConvicted}},
	text.PeerSilent:  {{"removed from gossip", text.ReasonForgotten}},
	text.Paused:      {{"local pause", text.ReasonFailureDetector}, {"gc", text.ReasonGarbage}},
	text.Unreachable: {{"channel closed", text.ReasonConnectionEnded}},
	text.Dies:        {{"Exception encountered during startup*", text.ReasonStartFailed}},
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

// classify sets a statement's Reason from its text. It is part of the twin, the independent parser that the tests
// compare the real parser with.
func classify(st *text.Statement) {
	if st.Reason != text.NoReason {
		return
	}
	for _, r := range reasons[st.Kind] {
		prefix, isPrefix := strings.CutSuffix(r.says, "*")
		matchesPrefix := isPrefix && strings.HasPrefix(st.Text, prefix)
		if st.Text == r.says || matchesPrefix {
			st.Reason = r.reason
		}
	}
	if st.Kind == text.Note && strings.Contains(st.Text, "Streaming error occurred") {
		st.Reason = text.ReasonStreamingFailed
	}
	if strings.HasPrefix(st.Text, "Finished hinted handoff") && !strings.HasSuffix(st.Text, ", partially") {
		st.Reason = text.ReasonHintsDelivered
	}
}
