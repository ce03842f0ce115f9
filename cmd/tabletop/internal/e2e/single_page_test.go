//go:build e2e

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"tabletop/cmd/tabletop/internal/site"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// openFile opens a page from a file, as a double click does.
func openFile(t *testing.T, browser context.Context, file string) *tab {
	t.Helper()
	p := openTab(t, browser, "file://"+filepath.ToSlash(file), "", 1280, 720)
	p.ready()
	return p
}

// alone fails the test if the page complained or asked for anything but itself.
func (p *tab) alone() {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	require.Empty(p.t, p.problems)
	for _, asked := range p.urls {
		page, _, _ := strings.Cut(asked, "#")
		own := page == p.base || strings.HasPrefix(asked, "data:") || strings.HasPrefix(asked, "blob:null/") || strings.HasPrefix(asked, "blob:file://")
		require.True(p.t, own, "the page asked for %.100s", asked)
	}
}

// TestSinglePage: the page in one file runs lessons, and those on recorded logs, without a server.
func TestSinglePage(t *testing.T) {
	t.Parallel()
	command(t)
	p := openFile(t, sharedBrowser(t), filepath.Join(work, "site", site.SingleName))
	require.Empty(t, p.do(`{type: "step"}`))
	assert.Equal(t, "A is elected in term 1, and loads the catalog into its memory.", p.state().Caption)
	p.shot("single")
	require.Empty(t, p.do(`{type: "open", scene: "kudu-3266-log"}`))
	require.Empty(t, p.do(`{type: "seek", step: 2}`))
	assert.Equal(t, "log", p.state().Source)
	p.alone()
}

// TestExportedPages open where they were exported: a run, one of a scene file with a setting, a trace and logs.
func TestExportedPages(t *testing.T) {
	t.Parallel()
	browser := sharedBrowser(t)
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	scene, err := os.ReadFile(root + "/scenes/lessons/failover.scene")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(in("mine.scene"), []byte(strings.Replace(string(scene), "failover", "mine", 1)), 0o600))
	status, _, stderr := call(t, "run", "failover", "--seed", "1", "--trace", in("run & <b>.ndjson"))
	require.Equal(t, exitOK, status, stderr)
	type page struct {
		args []string
		want pageState
	}
	for _, c := range []page{
		{[]string{"kudu-3266", "--variant", "read-index", "--seed", "7", "--set", "machine=idle", "--at", "5"},
			pageState{Scene: "kudu-3266", Variant: "read-index", Seed: 7, Step: 5}},
		{[]string{in("mine.scene"), "--seed", "3", "--at", "2"}, pageState{Scene: "mine", File: "mine.scene", Variant: "default", Seed: 3, Step: 2}},
		{[]string{in("run & <b>.ndjson"), "--at", "e21"}, pageState{Scene: "failover", File: "run & <b>.ndjson", Variant: "default", Seed: 1, Step: 21}},
	} {
		status, _, stderr := call(t, append([]string{"export", "--to", "html", "--out", in("page.html")}, c.args...)...)
		require.Equal(t, exitOK, status, stderr)
		page, err := os.ReadFile(in("page.html"))
		require.NoError(t, err)
		require.Equal(t, c.want.Scene == "kudu-3266", strings.Contains(string(page), "<h2>The stale leader · KUDU-3266"))
		require.NotContains(t, string(page), "Three Kudu masters keep one catalog")
		p := openFile(t, browser, in("page.html"))
		p.until("tabletop.state().step === " + strconv.Itoa(c.want.Step))
		got := p.state()
		assert.Equal(t, c.want, pageState{Scene: got.Scene, File: got.File, Variant: got.Variant, Seed: got.Seed, Step: got.Step})
		p.shot("exported-" + c.want.Scene)
		p.alone()
	}
}
