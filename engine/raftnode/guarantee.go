package raftnode

import (
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// LeaderGuarantee is what a group with check-quorum and pre-vote tells a search for a long time without a leader.
func LeaderGuarantee() *sim.Guarantee {
	return &sim.Guarantee{Because: "A leader that hears from no majority steps down, and a node that cannot win deposes nobody.",
		Weaker: []sim.Weakening{{Setting: trace.Setting{Key: "check-quorum", Value: "false"}, Faults: []string{"cut"},
			Text: "A leader stays although it hears from no majority."}}}
}
