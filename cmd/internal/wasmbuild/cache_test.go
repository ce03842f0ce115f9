package wasmbuild

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop"
)

func TestSweepKeepsTheLatestBuilds(t *testing.T) {
	b := &Builder{cache: t.TempDir()}
	for i := range 6 {
		dir := filepath.Join(b.cache, fmt.Sprintf("build-%d", i))
		require.NoError(t, os.Mkdir(dir, 0o755))
		used := time.Now().Add(time.Duration(i-10) * time.Hour)
		require.NoError(t, os.Chtimes(dir, used, used))
	}
	b.sweep()
	left, err := os.ReadDir(b.cache)
	require.NoError(t, err)
	require.Len(t, left, keptBuilds)
	assert.Equal(t, "build-5", left[2].Name())
}

func TestTheBinaryCarriesEverySourceAndNoFixture(t *testing.T) {
	require.NoError(t, eachSource(os.DirFS(findCheckout()), func(name string, _ []byte) error {
		_, err := fs.Stat(tabletop.Sources(), name)
		assert.NoError(t, err, "add a pattern for %s to sources.go", name)
		return nil
	}))
	require.NoError(t, fs.WalkDir(tabletop.Sources(), ".", func(name string, _ fs.DirEntry, err error) error {
		assert.NotRegexp(t, `/testdata$|/_`, name, "a pattern in sources.go matches this")
		return err
	}))
}

func TestTheBinaryCarriesTheSourcesAndAnEditChangesTheirHash(t *testing.T) {
	hash := func(dir string) string {
		h, err := sourceHash(os.DirFS(dir))
		require.NoError(t, err)
		return h
	}
	dir := t.TempDir()
	require.NoError(t, unpack(tabletop.Sources(), dir))
	before := hash(dir)
	require.Equal(t, hash(findCheckout()), before)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "scenes", "failover.scene"), nil, 0o600))
	require.NotEqual(t, before, hash(dir))
}

func TestAWholeCachedBuildNeedsNoGo(t *testing.T) {
	t.Setenv("PATH", "")
	b := &Builder{cache: t.TempDir()}
	hash, err := sourceHash(tabletop.Sources())
	require.NoError(t, err)
	dir := filepath.Join(b.cache, hash+"-any")
	require.NoError(t, os.Mkdir(dir, 0o755))
	for _, name := range []string{"main.wasm.gz", "worker.wasm.gz", "wasm_exec.js"} {
		_, err := b.Start(t.Context(), tabletop.Sources())
		require.ErrorIs(t, err, errNoGo)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(name), 0o600))
	}
	job, err := b.Start(t.Context(), tabletop.Sources())
	require.NoError(t, err)
	p, err := job.Wait()
	require.NoError(t, err)
	require.NoError(t, os.RemoveAll(dir))
	assert.Equal(t, "worker.wasm.gz", string(p.Worker), "a served build survives a sweep")
}

func TestTuningSwitch(t *testing.T) {
	hashes := map[string]bool{}
	for _, c := range []struct {
		version, value string
		tunes, warns   bool
	}{{"go1.27.5", "", true, false}, {"go1.27.8", "off", false, false}, {"go1.99.0", "", false, true},
		{"go1.99.0", "off", false, false}} {
		t.Setenv(tuneSwitch, c.value)
		tools := Toolchain{GOVERSION: c.version}
		var said strings.Builder
		tools.warn(&said)
		assert.Equal(t, c.tunes, tools.tunes(), c)
		assert.Equal(t, c.warns, strings.Contains(said.String(), c.version), c)
		hashes[tools.hash()] = true
	}
	assert.Len(t, hashes, 3, "tuned and untuned builds are cached apart")
}
