//go:build e2e

package e2e

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// ask chooses a verb in a node's menu, and types fields into its form in order. An empty text leaves a field unchanged.
func (p person) ask(node, verb string, fields ...string) {
	p.t.Helper()
	x, y := p.nodeOnStage(node)
	p.stroke([2]float64{x, y})
	for _, submenu := range []string{"Disk and clock", "Clock", "Links", "More"} {
		if item := fmt.Sprintf("#menu [data-key=%q]",
			submenu); p.is(fmt.Sprintf(`!document.querySelector("#menu [data-verb=%s]") && !!document.querySelector(%q)`, verb, item)) {
			p.press(item)
		}
	}
	p.press(fmt.Sprintf("#menu [data-verb=%q]", verb))
	for i, text := range fields {
		if text != "" {
			p.pick("#argument-"+strconv.Itoa(i), text)
		}
	}
	if p.is(`document.querySelector("#prompt").open`) {
		p.press("#prompt .main")
	}
	p.until(`!document.querySelector("#prompt").open && document.querySelector("#menu").hidden && ` +
		`document.querySelector("#alert").hidden`)
}

// waits advances the run by some seconds, with Ctrl+→.
func (p person) waits(seconds int) {
	for range seconds {
		p.run(chromedp.KeyEvent(kb.ArrowRight, chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	}
}

func TestChallengesByClicks(t *testing.T) {
	t.Parallel()
	type solution struct {
		scene string
		play  func(person)
	}
	for _, c := range []solution{
		{"challenge-stale-answer", func(p person) {
			p.ask("A", "split")
			p.request("create-table", p.stepTo("term 2 and serves")[:1])
			p.request("open-table", "A")
		}},
		{"challenge-lost-entry", func(p person) {
			p.ask("A", "split")
			p.ask("client", "create-table")
			p.waits(5)
			p.press("#actions")
			p.press(`#menu [data-verb="heal"]`)
			p.waits(5)
		}},
		{"challenge-stuck-alter", func(p person) {
			p.ask("M2", "transfer-leadership")
			p.waits(5)
			p.ask("client", "create-table")
			p.waits(5)
			p.ask("M1", "transfer-leadership")
			p.waits(5)
			p.ask("client", "alter-table")
			p.waits(11)
		}},
		{"challenge-lost-disk", func(p person) {
			for _, action := range [][2]string{{"B", "restart"}, {"C", "remove-master"}, {"C", "restart"}, {"C", "add-master"}} {
				p.ask(action[0], action[1])
				p.waits(4)
			}
		}},
		{"challenge-both-writes", func(p person) {
			p.ask("node1", "forget", "node4")
			p.ask("node4", "partition", "node2")
			p.ask("node1", "partition", "node3")
			for _, node := range []string{"node4", "node1"} {
				p.ask("client", "insert", "", "", node)
				p.waits(3)
			}
		}},
		{"challenge-lose-leader", func(p person) {
			p.ask("A", "stall-disk")
			p.ask("client", "put")
			p.waits(3)
		}},
		{"challenge-stale-lease", func(p person) {
			p.ask("A", "clock-rate", "1%")
			p.ask("A", "split")
			p.request("create-table", p.stepTo("term 2 and serves")[:1])
			p.request("open-table", "A")
		}},
	} {
		t.Run(c.scene, func(t *testing.T) {
			oneWalk(t, c.scene == "challenge-both-writes")
			t.Parallel()
			p := person{openTab(t, sharedBrowser(t), sharedServer(t), "#scene="+c.scene, 1280, 720), "mouse"}
			p.ready()
			p.waits(3)
			p.holds(`!tabletop.state().challenge.solved && !document.querySelector("a.next")`)
			p.press(`[data-key="Start again"]`)
			c.play(p)
			p.until(`document.querySelector(".challenge").textContent.includes("✓ Solved")`)
			p.shot(c.scene)
			solved := p.state().TraceHash
			p.run(chromedp.Reload()) // Open the link as a trainer would.
			p.ready()
			assert.Equal(t, solved, p.state().TraceHash)
			p.holds(`tabletop.state().challenge.solved && !!document.querySelector("a.next")`)
			p.quiet()
		})
	}
}
