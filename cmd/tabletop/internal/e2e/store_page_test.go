//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// A learner opens etcd, writes, stalls the leader's disk, and sees another member elected.
// The link opens it without a workload, which would write to the same key.
func TestAStalledDiskCostsTheLeaderItsPlace(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=sandbox-etcd", 1280, 720)
	p.until(`tabletop.state().scene === "sandbox-etcd" && tabletop.state().playing`)
	old := p.leader()
	node := fmt.Sprintf(`tabletop.state().nodes.find((n) => n.id === %q)`, old)
	p.press("#more-moves")
	p.sees("#menu", "Break it for me")
	p.sees("#menu", "Add a node")
	p.run(chromedp.KeyEvent(kb.Escape))

	p.press(`#hands [data-key="Write"]`)
	p.hurryUntil(`tabletop.state().nodes.filter((n) => n.cells.some((c) => c.key === "key/x" && c.value === "1")).length === 3`)
	p.press(`#hands [data-key="Read"]`)
	p.hurryUntil(`tabletop.state().operations[1]?.result === "1"`)

	p.stroke(p.place(old))
	for _, item := range []string{`[data-key="More"]`, `[data-key="Disk and clock"]`, `[data-verb="stall-disk"]`} {
		p.press("#menu " + item)
	}
	p.press("#prompt .main")
	p.until(node + `.disk?.next_us === 3e6`)
	p.sees("#caption", "will take 3 s")
	p.shot("stalled-disk")
	p.accessible()
	p.verb(old, "put")
	p.hurryUntil(fmt.Sprintf(`tabletop.state().nodes.some((n) => n.role === "leader" && n.id !== %q) && `+
		`%s.role === "follower"`, old, node))
	p.press(`#hands [data-key="Read"]`)
	p.hurryUntil(`tabletop.state().operations[3]?.result === "2"`)
	p.quiet()
}
