//go:build e2e

package e2e

import (
	"os"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// accessible fails the test if axe-core has a serious or critical finding on the page as it is now.
func (p *tab) accessible() {
	p.t.Helper()
	source, err := os.ReadFile(root + "/.ci/node_modules/axe-core/axe.min.js")
	if err != nil {
		require.NotContains(p.t, os.Getenv("TABLETOP_REQUIRE"), "axe", err)
		p.t.Skip("axe-core is not installed: npm ci --prefix .ci")
	}
	var found []string
	if !(person{tab: p}).is(`"axe" in globalThis`) {
		p.run(chromedp.Evaluate(string(source), nil))
	}
	p.run(chromedp.Evaluate(`axe.run({preload: false, resultTypes: ["violations"]}).then(({violations}) => violations
		.filter((v) => ["serious", "critical"].includes(v.impact)).map((v) => v.id + ": " + v.nodes.map((n) => n.target).join()))`, &found, awaited))
	assert.Empty(p.t, found)
}

func TestTheFirstLessonIsAccessible(t *testing.T) {
	t.Parallel()
	p := openTab(t, sharedBrowser(t), sharedServer(t), "#scene=kudu-3266&at=3", 1280, 720)
	p.ready()
	p.accessible()
}
