package incidents

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

func TestATabletServerDoesNotChangeTheLeadingMaster(t *testing.T) {
	const second, master, server = 1_000_000, 0, 1
	crash := func(n roster.NodeIndex, from, to corrected.Time) *cause.Fault {
		crashed := claim.New(claim.Crashed).Of(n).During(from*second, to*second)
		return &cause.Fault{Claim: crashed, Cause: report.CauseCrash}
	}
	c := &cluster{
		Input:  &Input{Nodes: []roster.Node{{Kind: trace.Master}, {Kind: trace.TabletServer}}},
		faults: []*cause.Fault{crash(master, 100, 101), crash(server, 102, 110)},
	}
	c.groupFaults()
	e := effect{Span: corrected.Span{From: 103 * second, To: 103 * second}, nodes: claim.Nodes{master}, tail: tail}
	assert.Same(t, c.incidents[1], c.owner(e), "other effects go to the fault that held")
	e.ofLeader = true
	assert.Same(t, c.incidents[0], c.owner(e))
}
