//go:build e2e

package e2e

import "github.com/stretchr/testify/assert"

// twoInserts gets two inserts of one row applied under Paxos v1, and asks why.
func twoInserts(p person) {
	choose := func(node, verb string, choices ...string) {
		p.verb(node, verb)
		for i := 0; i < len(choices); i += 2 {
			p.holds(`(() => { const field = document.querySelectorAll("#prompt select, #prompt input")[` + choices[i] +
				`]; field.value = "` + choices[i+1] +
				`"; field.dispatchEvent(new Event("input", {bubbles: true})); return field.value !== ""; })()`)
		}
		p.press("#prompt .main")
	}
	assert.Empty(p.t, p.do(`{type: "command", text: "stop-workload"}`)) // Otherwise its answers would come between the two.
	choose("node1", "forget", "0", "node4")
	assert.Contains(p.t, p.text("#diagram-text"), "key 1 belongs to node2, node3, node1") // The workload's key is still shown.
	for _, link := range []string{"node4 node2", "node1 node3"} {
		assert.Empty(p.t, p.do(`{type: "act", text: "filter `+link+` prepare,propose,commit"}`))
	}
	choose("client", "insert", "2", "node4")
	assert.Contains(p.t, p.stepTo("returns"), "“applied” from node4")
	choose("client", "insert", "2", "node1", "3", "one")
	assert.Contains(p.t, p.stepTo("returns"), "“applied” from node1")
	assert.Contains(p.t, p.text("#diagram-text"), "The two quorums share no node.")
	p.press("#verdict button")
	assert.Contains(p.t, p.text("#pane-inspect"), "node1 forgets node4")
	p.accessible()
}
