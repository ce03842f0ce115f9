//go:build e2e

package e2e

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// clickable is a script that lists what a click can reach: the nodes, the entries of an open menu, and other controls.
const clickable = `(() => {
	const stage = document.querySelector("#stage").getBoundingClientRect();
	const uncovered = (selector) => [...document.querySelectorAll(selector)].flatMap((e) => {
		const box = e.getBoundingClientRect(), at = [box.x + box.width / 2, box.y + box.height / 2];
		const isReached = box.width > 0 && !e.disabled && e.contains(document.elementFromPoint(...at));
		return isReached ? [{name: e.id || e.textContent.slice(0, 30), at}] : [];
	});
	return {
		nodes: tabletop.state().nodes.filter((n) => n.x > 0).map((n) => ({name: n.id, at: [stage.x + n.x, stage.y + n.y]})),
		menu: uncovered("#menu button"),
		controls: uncovered("button, summary, label, [role=slider]"),
	};
})()`

// staysInTab keeps a click from opening a window or a dialog of the browser, saving a file or leaving the page.
const staysInTab = `
	window.open = () => null;
	window.print = window.alert = () => {};
	window.confirm = () => true;
	HTMLAnchorElement.prototype.click = HTMLInputElement.prototype.click = () => {};
	addEventListener("click", (event) => event.target.closest?.("a:not([href^='#']), [type=file]") && event.preventDefault(), true);`

var randomKeys = []string{
	kb.ArrowRight, kb.ArrowRight, kb.ArrowLeft, kb.ArrowUp, kb.ArrowDown, kb.PageDown, kb.Home, kb.End, kb.Escape, kb.Escape,
	kb.Enter, kb.Tab, " ", "?", "1", "2", "3",
}

type clickTarget struct {
	Name string
	At   [2]float64
}

// actAtRandom makes one click or key press, and returns what it did. It prefers nodes and their menus, because those
// change the run.
func (p person) actAtRandom(random *rand.Rand) string {
	var on struct{ Nodes, Menu, Controls []clickTarget }
	p.run(evaluate(clickable, &on))
	var targets []clickTarget
	switch percent := random.IntN(100); {
	case len(on.Menu) > 0 && percent < 85:
		targets = on.Menu
	case percent < 45:
		targets = on.Nodes
	case percent < 70:
		targets = on.Controls
	case percent < 75:
		targets = []clickTarget{{Name: "anywhere", At: [2]float64{1280 * random.Float64(), 720 * random.Float64()}}}
	}
	if len(targets) > 0 {
		target := targets[random.IntN(len(targets))]
		p.stroke(target.At)
		return fmt.Sprintf("click %s at %.0f", target.Name, target.At)
	}
	key := randomKeys[random.IntN(len(randomKeys))]
	if random.IntN(3) == 0 {
		key = string('a' + random.Int32N(26))
	}
	p.run(chromedp.KeyEvent(key))
	return fmt.Sprintf("press %q", key)
}

// A sandbox plays in real time, so a seed fixes the choices but not always the run. A failure prints all inputs so far.
func TestRandomInputThrowsNoException(t *testing.T) {
	t.Parallel()
	const inputs = 30
	starts := []string{
		"kudu-3266&at=3", "raft-partition&at=1", "soft-state&at=why-soft", // These are tasks.
		"kudu-3266&screen=race", "paxos-promises&at=4", "challenge-stale-answer", "kudu-live", "sandbox-etcd",
	}
	for i, start := range starts {
		for seed := range testsize.Seeds[uint64](1) {
			t.Run(fmt.Sprint(start, " seed ", seed), func(t *testing.T) {
				oneWalk(t, i%4 == 0)
				t.Parallel()
				p := learner(t, "#scene="+start, 1280, 720)
				require.Empty(t, p.state().Error)
				p.run(execute(staysInTab))
				random := rand.New(rand.NewPCG(seed, uint64(i)))
				for range inputs {
					t.Log(p.actAtRandom(random))
					p.run(execute(`new Promise(requestAnimationFrame)`, awaited))
					p.quiet()
					// The page shows an exception as a message if it is thrown while an intent is carried out.
					require.NotRegexp(t, `Cannot (read|set) prop|is not (a function|defined|iterable)`, p.text("#alert")+p.text("#toast"))
				}
				assert.Empty(t, p.do(`{type: "open", scene: "keeping-copies"}`), "the simulator still runs")
			})
		}
	}
}
