//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// deployNextVersion changes a bundle as a release would that renames a button in the HTML and in the first script. The old
// script then throws in the new page. Package site tests that such a change renames the scripts' folder.
func deployNextVersion(t *testing.T, dir string) {
	const next = "wasm/page-0000000000000000"
	old := pageFolder(t, dir)
	require.NoError(t, os.Rename(filepath.Join(dir, old), filepath.Join(dir, next)))
	newer := strings.NewReplacer(old, next, `"front-theme"`, `"next-front-theme"`, `"version":"`, `"version":"next`)
	for _, name := range []string{"index.html", next + "/boot.js", "offline.js"} {
		file := filepath.Join(dir, name)
		text := readText(t, file)
		require.NotEqual(t, text, newer.Replace(text), name)
		require.NoError(t, os.WriteFile(file, []byte(newer.Replace(text)), 0o600))
	}
}

func TestASlowScriptAfterADeploymentIsNotReplacedByTheOldOne(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	browser := sharedBrowser(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(work, "site"))))
	server := plainServer(t, dir)
	p := openTab(t, browser, server.URL+"/course/", "#scene=keeping-copies", 1280, 720)
	p.ready()
	p.until(`navigator.serviceWorker.controller !== null`)

	deployNextVersion(t, dir)
	// The page that is still open must not use the next version's recordings.
	assert.Contains(t, p.do(`{type: "open", scene: "kudu-3266-log"}`), "reload the page")

	server.slowBoot.Store(true)
	p.run(chromedp.Navigate("about:blank"), chromedp.Navigate(p.base+"#scene=keeping-copies"))
	require.NotEmpty(t, p.attribute("#next-front-theme", "id"), "the new page is used at once")
	p.ready()
	require.Empty(t, p.do(`{type: "step"}`))
	assert.Equal(t, 1, p.state().Step)
}
