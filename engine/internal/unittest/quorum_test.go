package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/quorum"
)

// ledByA returns a group of running voters, named from A on, after some commands.
func ledByA(voters int, commands string) quorum.Group {
	var links fault.State
	var nodes []trace.Node
	g := quorum.Group{Voters: voters, Leader: 1, Blocked: links.Blocked, LeaderPersists: true}
	for i := range voters {
		nodes = append(nodes, trace.Node{ID: string(rune('A' + i)), Kind: trace.Member})
		g.Running = append(g.Running, trace.NodeID(i+1))
	}
	for command := range strings.SplitSeq(commands, ", ") {
		links.Read(command, 0, nodes)
	}
	return g
}

func TestStatus(t *testing.T) {
	for commands, want := range map[string]quorum.Status{
		"delay A B 1s":                 {Verdict: quorum.Works, Working: []trace.NodeID{1, 2, 3}},
		"partition B C":                {Verdict: quorum.Works, Working: []trace.NodeID{1, 2, 3}},
		"cut B A":                      {Verdict: quorum.Works, Working: []trace.NodeID{1, 3}},
		"split A":                      {Verdict: quorum.NeedsElection, Working: []trace.NodeID{2, 3}},
		"cut A B, cut A C":             {Verdict: quorum.NeedsElection, Working: []trace.NodeID{2, 3}},
		"cut B A, cut C A":             {Verdict: quorum.HeldByLeader, Working: []trace.NodeID{2, 3}},
		"cut A B, cut B C, cut C A":    {Verdict: quorum.NoMajority, Working: []trace.NodeID{1}},
		"clog A B, clog B C, clog A C": {Verdict: quorum.NoMajority, Working: []trace.NodeID{1}},
	} {
		assert.Equal(t, want, ledByA(3, commands).Status(), commands)
	}
}

func TestAStarWorksButIsNoMutualMajority(t *testing.T) {
	g := ledByA(5, "split D E, partition B C")
	assert.Equal(t, quorum.Works, g.Status().Verdict)
	g.Mutual = true
	assert.Equal(t, quorum.NoMajority, g.Status().Verdict)
}
