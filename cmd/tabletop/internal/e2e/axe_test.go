//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// accessible fails the test if axe-core has a serious or critical finding on the page as it is now. That takes a
// second, so in .ci/run it checks only the first picture of a test.
func (p *tab) accessible() {
	p.t.Helper()
	if !p.wasAudited || testsize.IsRelease() {
		assert.Empty(p.t, p.axeFindings("serious", "critical"))
	}
	p.wasAudited = true
}

// axeFindings returns the violations that have one of the given impacts.
func (p *tab) axeFindings(impacts ...string) (found []string) {
	p.t.Helper()
	source, err := os.ReadFile(root + "/.ci/node_modules/axe-core/axe.min.js")
	if err != nil {
		require.NotContains(p.t, os.Getenv("TABLETOP_REQUIRE"), "axe", err)
		p.t.Skip("axe-core is not installed: npm ci --prefix .ci")
	}
	if !(person{tab: p}).is(`"axe" in globalThis`) {
		p.run(execute(string(source)))
	}
	const script = `axe.run({preload: false, resultTypes: ["violations"]}).then(({violations}) => violations
		.filter((v) => %q.includes(v.impact)).map((v) => v.id + ": " + v.nodes.map((n) => n.target).join()))`
	p.run(evaluate(fmt.Sprintf(script, strings.Join(impacts, " ")), &found, awaited))
	return found
}

func TestTheFirstLessonIsAccessible(t *testing.T) {
	t.Parallel()
	p := openTab(t, sharedBrowser(t), sharedServer(t), "#scene=kudu-3266&at=3", 1280, 720)
	p.ready()
	p.accessible()
}

func TestAxeFindsNothingOnTheWayThroughALesson(t *testing.T) {
	t.Parallel()
	onLaptopAndPhone(t, func(t *testing.T, size window) {
		oneWalk(t, size == phoneWindow)
		p := learner(t, "#scene=raft-partition", size.width, size.height)
		findsNothing := func() {
			t.Helper()
			assert.Empty(t, p.axeFindings("minor", "moderate", "serious", "critical"), p.text("#caption"))
		}
		for p.is(`tabletop.state().screen === "stop"`) {
			findsNothing()
			require.Empty(t, p.do(`{type: "next"}`))
		}
		findsNothing()
	})
}
