package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace/chronicle"
)

// labels returns the labels of each lane's bars, in the order in which they are drawn.
func labels(nodes ...chronicle.Node) map[string][]string {
	c, all := &chronicle.Chronicle{End: 1000, System: chronicle.Raft, Nodes: nodes}, map[string][]string{}
	for _, lane := range fit(Fold(c), 4, c.End) {
		for _, b := range lane.Bars {
			all[lane.Name] = append(all[lane.Name], b.Label)
		}
	}
	return all
}

func TestALeaderWithoutALogCoversTheOneThatItReplaced(t *testing.T) {
	stale := chronicle.Node{Name: "m2", HasLog: true, Periods: []chronicle.Period{{Condition: chronicle.Runs, Leads: true, Term: 8}}}
	successor := chronicle.Node{Name: "m3", Periods: []chronicle.Period{
		{Condition: chronicle.Unknown}, {From: 600, Condition: chronicle.Runs, Leads: true, Term: 9},
	}}
	assert.Equal(t, map[string][]string{"Cluster": {"m2 leads", "m3 leads"}}, labels(stale, successor))
}

func TestTheLaneOfANodeWithoutANameIsNotThatOfTablets(t *testing.T) {
	node := chronicle.Node{Name: "this node", HasLog: true, Periods: []chronicle.Period{{Condition: chronicle.SlowDisk}}}
	assert.Equal(t, map[string][]string{"this node": {"slow disk"}}, labels(node))
}

func TestTheTimeBeforeAnUnseenRestartIsNotDrawnAsDown(t *testing.T) {
	node := chronicle.Node{Name: "m1", HasLog: true, Periods: []chronicle.Period{
		{Condition: chronicle.Runs}, {From: 100, Condition: chronicle.Unknown, BeforeRestart: true}, {From: 900, Condition: chronicle.Runs},
	}}
	assert.Equal(t, map[string][]string{"m1": {"no line until a start"}}, labels(node))
}
