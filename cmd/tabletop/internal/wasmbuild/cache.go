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
	"slices"
	"strings"
	"time"
)

// Builder compiles the checkout it runs in, or else the sources that it is given.
type Builder struct {
	Checkout string // empty outside one
	cache    string
	env      []string // added for the go command
	progress io.Writer
}

// New returns a builder for the working directory. While a job is waited for, progress is told how far it is.
func New(progress io.Writer) *Builder {
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir() // no home directory: the build is still reused until the next boot
	}
	return &Builder{Checkout: findCheckout(), cache: filepath.Join(cache, "tabletop"), progress: progress}
}

// Programs is a finished build. It is in memory, so another process may remove it from the cache.
type Programs struct {
	Main, Worker []byte // gzip
	Runtime      []byte // wasm_exec.js
}

const runtimeFile = "wasm_exec.js"

// Start begins to build the programs of the sources, unless the cache has them. In a checkout, sources are its files.
// The caller must wait for the job or stop it.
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
	unpacked.Checkout, unpacked.env = dir, []string{"GOWORK=off"} // the user's workspace does not list this directory
	return unpacked.start(ctx, hash, removeSources)
}

// anyCached returns a build of these sources by whichever toolchain.
func (b *Builder) anyCached(hash string) (*Job, error) {
	dirs, _ := fs.Glob(os.DirFS(b.cache), hash+"-*") // the pattern is well-formed
	for _, dir := range dirs {
		if p, err := readBuild(filepath.Join(b.cache, dir)); err == nil {
			return finishedJob(p), nil
		}
	}
	return nil, errNoGo
}

// start calls release when it no longer needs the checkout.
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
	j.progress, j.began = b.progress, time.Now()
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
	_ = os.Rename(tmp, dir) // fails if another process was faster
	return nil
}

// readBuild reads a build and marks it as used.
func readBuild(dir string) (Programs, error) {
	var errs []error
	read := func(name string) []byte {
		data, err := os.ReadFile(filepath.Join(dir, name))
		errs = append(errs, err)
		return data
	}
	p := Programs{Main: read(MainFile + ".gz"), Worker: read(WorkerFile + ".gz"), Runtime: read(runtimeFile)}
	now := time.Now()
	_ = os.Chtimes(dir, now, now) // if that fails it is only rebuilt sooner
	return p, errors.Join(errs...)
}

// keptBuilds is how many builds stay in the cache: the current one and those of the branches just left.
const keptBuilds = 3

// sweep removes all but the builds used last, and what broken-off builds left behind.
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
	slices.SortFunc(builds, func(x, y entry) int { return y.used.Compare(x.used) })
	for i := keptBuilds; i < len(builds); i++ {
		_ = os.RemoveAll(builds[i].path)
	}
}
