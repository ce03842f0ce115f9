//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALocalReadTakesOneClick(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=sandbox-etcd&do=0s%20lead%20A&do=2s%20put%20x%201&do=3s%20split%20C&do=3s%20put%20x%202&until=3.2s&at=3.2s", 390, 844)
	answered := func() {
		require.Empty(t, p.do(fmt.Sprintf(`{type: "seek", at_us: %d}`, p.state().AtUs+100_000)))
	}
	p.press(`#hands [data-key="Local read"]`)
	answered()
	p.sees("#caption", "Client asked A for its own copy of x, and was told that x is 2.")
	p.stroke(p.place("C"))
	p.press(`#menu [data-key="Local read here"]`)
	answered()
	p.sees("#caption.bad", "x is 1, which is wrong: A had already said that x is 2.")
	p.accessible()
	p.quiet()
}

func TestAChallengeKeepsItsGoalAndItsHintsInView(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for _, size := range [][2]int64{{1280, 720}, {390, 844}} {
		p := learner(t, "#scene=challenge-stuck-alter&at=4s", size[0], size[1])
		p.press(`#hands [data-key="Create table"]`)
		p.sees("#note", "to create table-1")
		p.sees("#caption", "Goal: Make the leading master")
		for range 3 {
			p.press(`#hands [data-key="hint"]`)
		}
		p.until(`(({hints, guide}) => [...document.querySelectorAll("#hints li")].map((li) => li.textContent).join() ===
			[...hints.slice(0, -1), "Now: " + guide.text + " Do it"].join())(tabletop.state().challenge)`)
		p.holds(`document.querySelector("#hints").getBoundingClientRect().bottom <= innerHeight && ` +
			`document.querySelector("#stage").clientHeight >= 380`)
		p.accessible()
		p.press(`#hands [data-key="hint"]`)
		p.until(`document.querySelector("#hints").hidden`)
		p.quiet()
	}
}
