//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const steadyEtcd = "#scene=sandbox-etcd&do=0s%20lead%20A&do=2s%20workload%20x%20steady%20within%3D5s&until=5s&at=5s"

// fitsBesideTheStage is true if the operator's view covers no part of the stage, and needs no scrolling.
const fitsBesideTheStage = `(([stage, panel]) => stage.getBoundingClientRect().right <= panel.getBoundingClientRect().left + 1 &&
	panel.scrollHeight <= panel.clientHeight + 1 && panel.scrollWidth <= panel.clientWidth + 1)
	(["stage", "operator"].map((id) => document.getElementById(id)))`

// after gives a command, and lets some seconds of the cluster's clock pass.
func (p person) after(command string, seconds int64) {
	p.t.Helper()
	require.Empty(p.t, p.do(fmt.Sprintf(`{type: "act", text: %q}`, command)))
	require.Empty(p.t, p.do(fmt.Sprintf(`{type: "seek", at_us: %d}`, int64(p.state().AtUs)+seconds*1e6)))
}

func TestAPauseOfEtcdIsSeenByTheClientAndByTheOperator(t *testing.T) {
	t.Parallel()
	p := learner(t, steadyEtcd, 1280, 720)
	p.press("#operator-switch")
	p.sees("#operator .command", "etcdctl endpoint status --endpoints=A:2379,B:2379,C:2379 -w table")
	p.after("pause A", 15)
	p.sees("#operator .bad", "Failed to get the status of endpoint A:2379")
	p.holds(fitsBesideTheStage)
	p.holds(`(([pace, button]) => pace.width > 0 && pace.right <= button.left)
		(["tempo-now", "operator-switch"].map((id) => document.getElementById(id).getBoundingClientRect()))`)
	p.accessible()
	p.shot("operator etcd paused")
	p.after("resume A", 12)
	p.sees("#caption", "All is well again. In the whole run, reads and writes stopped for up to")
	p.sees("#timeline-text", "waited up to 5 s")
	p.holds(`!document.querySelector("#operator .bad")`)
	p.after("partition B C", 3)
	p.sees("#operator .unseen", "does not show that the link between B and C is cut")
	p.run(chromedp.KeyEvent("j"))
	p.until(`document.querySelector("#operator").hidden`)
	p.shot("operator etcd closed")
	p.quiet()
}

// comparesEachFrame holds etcdctl's table against the members of the picture in every frame, and notes what it has seen.
const comparesEachFrame = `{
	globalThis.compared = {differences: [], inSlowMotion: [], atFullSpeed: 0};
	const compare = () => {
		const state = tabletop.state();
		const [head, ...rows] = [...document.querySelectorAll("#operator tr")].map((row) => [...row.cells].map((c) => c.textContent));
		for (const node of state.nodes.filter((n) => n.kind === "member")) {
			const row = rows.find(([endpoint]) => endpoint === node.name + ":2379");
			const printed = row ? ["IS LEADER", "RAFT INDEX", "ERRORS"].map((name) => row[head.indexOf(name)]).join() : "no row";
			const drawn = node.process !== "running" ? "no row" :
				[node.role === "leader", node.log.findLast((entry) => entry.committed).index, node.leader ? "" : "etcdserver: no leader"].join();
			if (printed !== drawn) compared.differences.push([state.at_us, node.name, printed, drawn].join(" | "));
			if (state.speed_words === "slow motion" && row) compared.inSlowMotion.push(node.name + " " + node.role);
		}
		if (state.playing && state.speed_words !== "slow motion") compared.atFullSpeed++;
		requestAnimationFrame(compare);
	};
	compare();
}`

func TestTheOperatorsViewAgreesWithThePictureWhileASandboxPlays(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, steadyEtcd, 1280, 720)
	p.withMotion()
	p.press("#operator-switch")
	p.sees("#operator", "RAFT TERM")
	p.run(execute(comparesEachFrame))
	require.Empty(t, p.do(`{type: "play"}`))
	p.watchFor(1500)
	p.chooseOn("A", "Pause")
	p.until(`compared.inSlowMotion.some((seen) => /[BC] leader/.test(seen))`)
	p.watchFor(1500)

	var compared struct {
		Differences, InSlowMotion []string
		AtFullSpeed               int
	}
	p.run(evaluate(`compared`, &compared))
	assert.Empty(t, compared.Differences)
	assert.Regexp(t, `[BC] candidate`, compared.InSlowMotion)
	assert.Positive(t, compared.AtFullSpeed)
	p.quiet()
}

func TestPresentGivesTheClusterThreeFifthsAndKsckRoom(t *testing.T) {
	t.Parallel()
	p := learner(t, "?present#scene=kudu-live&at=9s", 1280, 720)
	p.after("pause M1", 4)
	const hasItsShare = `document.querySelector("#stage").clientHeight >= innerHeight * 0.6`
	p.holds(hasItsShare)
	p.holds(`(text => text.scrollHeight <= text.clientHeight + 1)(document.querySelector("#text"))`)
	p.shot("present kudu")
	p.press("#more")
	p.holds(`(({top, bottom}) => 0 <= top && top < bottom && bottom <= innerHeight)
		(document.querySelector("#menu").getBoundingClientRect())`)
	p.run(chromedp.KeyEvent(kb.Escape))
	p.run(chromedp.KeyEvent("j"))
	p.after("crash ts-2", 3)
	p.sees("#operator", "master consensus conflicts")
	p.sees("#operator", "UNDER_REPLICATED")
	p.shot("present kudu operator")
	p.holds(hasItsShare)
	p.holds(fitsBesideTheStage)

	p.run(chromedp.KeyEvent("s"))
	notes, _ := presenterOf(p, "")
	var theme string
	p.run(chromedp.KeyEvent("t"), evaluate(`document.documentElement.dataset.theme`, &theme))
	notes.until(fmt.Sprintf(`document.documentElement.dataset.theme === %q`, theme))
	p.quiet()
}

func TestALessonHasTheOperatorsViewButItsLogsDoNot(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=4", 1280, 720)
	p.run(chromedp.KeyEvent("j"))
	p.sees("#operator .command", "kudu cluster ksck")
	p.shot("operator lesson")
	require.Empty(t, p.do(`{type: "open", scene: "etcd-rejoin-recorded"}`))
	p.until(`document.querySelector("#operator").hidden`)
	p.quiet()
}

func TestTheDrillCallsEachMemberOfEtcdWithEtcdctl(t *testing.T) {
	p := sharedPage(t, "#scene=drill&seed=1")
	require.Empty(t, p.do(`{type: "check", step: 3}`))
	p.sees("#operator .command", "etcdctl endpoint status")
	p.shot("operator drill")
	p.holds(fitsBesideTheStage)
	p.press(`#drill-checks [data-key="check-2"]`)
	p.until(`document.querySelector("#operator").hidden`)
	p.quiet()
}
