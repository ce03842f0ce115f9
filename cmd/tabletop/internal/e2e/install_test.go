//go:build e2e

package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// inFolder returns a command that runs a program in a folder, with extra environment variables.
func inFolder(dir string, env []string, program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	return cmd
}

func output(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%v: %s", cmd.Args, out)
	return strings.TrimSpace(string(out))
}

// isBuilding reports whether a build of the page is running in the cache folder that env names.
func isBuilding(env []string) bool {
	return slices.ContainsFunc(env, func(variable string) bool {
		cache, isCache := strings.CutPrefix(variable, "XDG_CACHE_HOME=")
		unfinished, _ := filepath.Glob(filepath.Join(cache, "tabletop", "building-*"))
		return isCache && len(unfinished) > 0
	})
}

// doesEverything runs a binary's main commands from an empty folder.
func doesEverything(t *testing.T, browser context.Context, binary string, env []string) {
	empty := t.TempDir()
	p := person{openTab(t, browser, serving(t, inFolder(empty, env, binary, "serve")), "#scene=kudu-3266", 1280, 720), "mouse"}
	p.ready()
	p.press("#step")
	p.seesStop(1)
	p.quiet()
	eventually(t, "the end of the server's build", func() bool { return !isBuilding(env) })
	assert.NotContains(t, output(t, inFolder(empty, env, binary, "bundle", "--out", "site")), "building", "the page is built once")
	assert.FileExists(t, filepath.Join(empty, "site", "main.wasm"))
	output(t, inFolder(empty, env, binary, "export", "kudu-3266", "--to", "html", "--at", "2", "--out", "page.html"))
	assert.Equal(t, 2, openFile(t, browser, filepath.Join(empty, "page.html")).state().Step)
}

// This test installs from a clone, so it sees only committed changes.
func TestInstalledFromAClone(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	browser, dir := startBrowser(t), t.TempDir()
	checkout, err := filepath.Abs(root)
	require.NoError(t, err)
	clone := filepath.Join(dir, "clone")
	env := []string{"GOBIN=" + dir, "XDG_CACHE_HOME=" + t.TempDir(), "GOCACHE=" + output(t, exec.Command("go", "env", "GOCACHE"))}
	output(t, exec.Command("git", "clone", "--depth=1", "file://"+filepath.ToSlash(checkout), clone))
	output(t, inFolder(clone, env, "go", "install", "./cmd/tabletop"))
	require.NoError(t, os.RemoveAll(clone))
	doesEverything(t, browser, filepath.Join(dir, "tabletop"), env)
}

// This test renames the module in a clone, and publishes that on a proxy in a folder. It sees only committed changes.
func TestInstalledFromAProxyAfterRenaming(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	const module, version = "example.org/team/teaching", "v1.0.0"
	browser, dir := startBrowser(t), t.TempDir()
	checkout, err := filepath.Abs(root)
	require.NoError(t, err)
	clone, published := filepath.Join(dir, "clone"), filepath.Join(dir, "proxy", module, "@v")
	output(t, exec.Command("git", "clone", "--depth=1", "file://"+filepath.ToSlash(checkout), clone))
	output(t, inFolder(clone, nil, ".ci/rename-module", module))
	assert.Contains(t, readText(t, filepath.Join(clone, "CONTRIBUTING.md")), "go get "+module)
	output(t, inFolder(filepath.Join(clone, "docs", "twophase"), nil, "go", "build", "-o", os.DevNull, "."))
	output(t, inFolder(clone, nil, "go", "test", "./cmd/tabletop", "-run", "ImportsPointDownwards|ArePublic"))

	require.NoError(t, os.MkdirAll(published, 0o755))
	output(t, inFolder(clone, nil, "git", "add", "--all"))
	output(t, inFolder(clone, nil, "git", "archive", "--prefix="+module+"@"+version+"/", "-o", filepath.Join(published, version+".zip"),
		output(t, inFolder(clone, nil, "git", "write-tree")), ".", ":!docs/twophase"))
	saveInto(t, published, version+".mod", readText(t, filepath.Join(clone, "go.mod")))
	saveInto(t, published, version+".info", `{"Version":"`+version+`"}`)
	saveInto(t, published, "list", version+"\n")
	require.NoError(t, os.RemoveAll(clone))

	goEnv := func(name string) string { return output(t, exec.Command("go", "env", name)) }
	env := []string{
		"GOPROXY=file://" + filepath.Join(dir, "proxy") + ",file://" + filepath.Join(goEnv("GOMODCACHE"), "cache", "download"),
		"GOMODCACHE=" + filepath.Join(dir, "modules"), "GOFLAGS=" + goEnv("GOFLAGS") + " -modcacherw", "GOSUMDB=off",
		"GOBIN=" + dir, "XDG_CACHE_HOME=" + t.TempDir(), "GOCACHE=" + goEnv("GOCACHE"),
	}
	output(t, inFolder(dir, env, "go", "install", module+"/cmd/tabletop@latest"))
	binary := filepath.Join(dir, "tabletop")
	assert.Contains(t, output(t, exec.Command(binary, "version")), version)
	doesEverything(t, browser, binary, env)
}

func TestPackageWithoutGo(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("it runs the package for Linux")
	}
	browser, dist := startBrowser(t), t.TempDir()
	output(t, inFolder(root, nil, "go", "run", "./cmd/tabletop/release", "--out", dist, "--version", "v9", "--platforms",
		"linux/"+runtime.GOARCH))
	output(t, inFolder(dist, nil, "sha256sum", "--check", "SHA256SUMS"))
	output(t, inFolder(dist, nil, "tar", "xzf", "tabletop-v9-linux-"+runtime.GOARCH+".tar.gz"))
	binary, env := filepath.Join(dist, "tabletop"), []string{"PATH=", "XDG_CACHE_HOME=" + t.TempDir()}
	assert.Contains(t, output(t, inFolder(dist, env, binary, "version")), "tabletop v9 ")
	doesEverything(t, browser, binary, env)
	logs := t.TempDir()
	require.NoError(t, os.CopyFS(logs, os.DirFS(root+"/scenes/recorded/kudu-3266-recorded")))
	p := openTab(t, browser, serving(t, inFolder(logs, env, binary, "view", ".")), "", 1280, 720)
	p.ready()
	assert.Equal(t, importRecorded(t, "kudu-3266-recorded").Report.TraceHash, p.state().TraceHash)
	p.quiet()
}

// The page that "tabletop view" opens must agree with the command line, and a reload must keep the position.
func TestView(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{{"replay", root + "/scenes/recorded/kudu-3266-recorded"}, {"run", "testdata/scenes/d374058/small.scene"},
		{"run", "testdata/traces/d374058/small.ndjson"}, {"run", "failover"}} {
		t.Run(filepath.Base(c[1]), func(t *testing.T) {
			oneWalk(t, c[0] == "replay")
			browser := sharedBrowser(t)
			_, printed, _ := call(t, c[0], c[1], "--json")
			p := openTab(t, browser, serving(t, command(t, "view", c[1])), "", 1280, 720)
			p.ready()
			require.Empty(t, p.do(`{type: "seek", event: 20}`))
			p.shot("view-" + filepath.Base(c[1]))
			p.run(chromedp.Reload())
			p.ready()
			assert.Contains(t, printed, strconv.Quote(p.state().TraceHash), c)
			assert.Equal(t, 20, p.state().Event, c)
			assert.Empty(t, p.text("#alert"), c)
			p.quiet()
		})
	}
}
