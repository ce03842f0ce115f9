// Package wasmbuild compiles the page's two WebAssembly programs and keeps them in the user's cache.
package wasmbuild

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"tabletop/assets/sorting"
)

// Builder compiles the checkout that the command runs in, or else the sources that it is given.
type Builder struct {
	Checkout string // The root of the checkout, or "" if the command runs outside one.
	cache    string
	env      []string // Extra environment variables for the go command.
	progress io.Writer
}

// New returns a builder for the working directory. Job.Wait prints the build's progress to progress.
func New(progress io.Writer) *Builder {
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir() // Without a home directory, a build is still reused until the temporary files are cleared.
	}
	return &Builder{Checkout: findCheckout(), cache: filepath.Join(cache, "tabletop"), progress: progress}
}

// Programs is a finished build. It is held in memory, so it stays valid if another process removes it from the cache.
type Programs struct {
	Main, Worker []byte // Both are gzipped.
	Runtime      []byte // The text of wasm_exec.js.
}

const runtimeFile = "wasm_exec.js"

// Start begins to build the programs from sources, unless the cache has them. In a checkout, sources must be the
// checkout's files. The caller must wait for the job or stop it.
func (b *Builder) Start(ctx context.Context, sources fs.FS) (*Job, error) {
	hash, err := sourceHash(sources)
	if err != nil {
		return nil, err
	}
	if _, err := exec.LookPath("go"); err != nil {
		return b.anyCached(hash)
	}
	if b.Checkout != "" {
		return b.start(ctx, hash, func() {})
	}
	dir, err := os.MkdirTemp("", "tabletop-sources-")
	if err != nil {
		return nil, fmt.Errorf("unpack the sources: %w", err)
	}
	removeSources := func() { _ = os.RemoveAll(dir) }
	if err := unpack(sources, dir); err != nil {
		removeSources()
		return nil, fmt.Errorf("unpack the sources: %w", err)
	}
	unpacked := *b
	unpacked.Checkout, unpacked.env = dir, []string{"GOWORK=off"} // The user's go.work does not list this directory.
	return unpacked.start(ctx, hash, removeSources)
}

// anyCached returns a cached build of the sources with this hash, made by any toolchain.
func (b *Builder) anyCached(hash string) (*Job, error) {
	dirs, _ := fs.Glob(os.DirFS(b.cache), hash+"-*") // The pattern is well-formed.
	for _, dir := range dirs {
		if p, err := readBuild(filepath.Join(b.cache, dir)); err == nil {
			return finishedJob(p), nil
		}
	}
	return nil, errNoGo
}

// start returns the cached build of b.Checkout, or starts a new one. It calls release once the checkout is no longer
// needed.
func (b *Builder) start(ctx context.Context, hash string, release func()) (*Job, error) {
	tools, err := b.Toolchain(ctx)
	if err != nil {
		release()
		return nil, err
	}
	tools.warn(b.progress)
	dir := filepath.Join(b.cache, hash+"-"+tools.hash())
	if p, err := readBuild(dir); err == nil {
		release()
		b.sweep()
		return finishedJob(p), nil
	}
	runtime, err := os.ReadFile(filepath.Join(tools.GOROOT, "lib", "wasm", runtimeFile))
	if err != nil {
		release()
		return nil, fmt.Errorf("take wasm_exec.js from the Go installation: %w", err)
	}
	j := newJob(runtime)
	j.printTo = b.progress
	ctx, j.cancel = context.WithCancel(ctx)
	go func() {
		defer j.cancel()
		err := b.buildIntoCache(ctx, j, dir, tools)
		release()
		j.end(err)
	}()
	return j, nil
}

func (b *Builder) buildIntoCache(ctx context.Context, j *Job, dir string, tools Toolchain) error {
	defer b.sweep()
	// A cache cleaner may have left part of a build.
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(b.cache, 0o755)); err != nil {
		return fmt.Errorf("make the build cache: %w", err)
	}
	tmp, err := os.MkdirTemp(b.cache, "building-")
	if err != nil {
		return fmt.Errorf("make the build cache: %w", err)
	}
	defer os.RemoveAll(tmp)
	if err := b.compilePrograms(ctx, j, tmp, tools); err != nil {
		return err
	}
	_ = os.Rename(tmp, dir) // This fails harmlessly if another process has stored the same build.
	return nil
}

// readBuild reads a build from the cache, and updates its modification time so that sweep keeps it.
func readBuild(dir string) (Programs, error) {
	var errs []error
	read := func(name string) []byte {
		data, err := os.ReadFile(filepath.Join(dir, name))
		errs = append(errs, err)
		return data
	}
	p := Programs{Main: read(MainFile + ".gz"), Worker: read(WorkerFile + ".gz"), Runtime: read(runtimeFile)}
	now := time.Now()
	_ = os.Chtimes(dir, now, now) // If this fails, the build is only evicted sooner.
	return p, errors.Join(errs...)
}

// keptBuilds is how many builds stay in the cache, so that switching back to a recent branch needs no rebuild.
const keptBuilds = 3

// sweep removes all but the most recently used builds from the cache. It also removes what cancelled builds left over
// an hour ago.
func (b *Builder) sweep() {
	entries, err := os.ReadDir(b.cache)
	if err != nil {
		return
	}
	type entry struct {
		path string
		used time.Time
	}
	var builds []entry
	for _, e := range entries {
		info, err := e.Info()
		if err != nil || !e.IsDir() {
			continue
		}
		path := filepath.Join(b.cache, e.Name())
		if strings.HasPrefix(e.Name(), "building-") {
			if time.Since(info.ModTime()) > time.Hour {
				_ = os.RemoveAll(path)
			}
			continue
		}
		builds = append(builds, entry{path, info.ModTime()})
	}
	sorting.SortFunc(builds, func(x, y entry) int { return y.used.Compare(x.used) })
	for i := keptBuilds; i < len(builds); i++ {
		_ = os.RemoveAll(builds[i].path)
	}
}
