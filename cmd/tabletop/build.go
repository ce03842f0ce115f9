package main

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"tabletop/wasm/tune"
)

// keptBuilds is how many builds stay in the cache: the current one and those of the branches just left.
const keptBuilds = 3

// buildFlags make the wasm small. Inlining is off in packages that are linked because others mention them, or that the page
// calls now and then and not in every frame: it makes the packed file 8 % smaller.
func buildFlags() []string {
	flags := []string{"-trimpath", "-buildvcs=false"} // equal sources make equal bytes, whatever the commit
	for _, pattern := range []string{"google.golang.org/protobuf/...", "golang.org/x/tools/...", "golang.org/x/image/...",
		"golang.org/x/sync/...", "github.com/hajimehoshi/ebiten/v2/...", "github.com/golang/freetype/...",
		"github.com/anishathalye/...", "archive/zip", "bufio", "container/...", "context", "crypto/...", "embed",
		"encoding/base...", "encoding/csv", "encoding/gob", "encoding/hex", "encoding/json", // not binary, by which logs are read
		"fmt", "go/...", "hash/...", "html", "image/...", "io/...", "iter", "log/...", "math/big", "math/rand/...", "net", "net/netip", "net/url",
		"os/...", "path/...", "reflect", "regexp/...", "syscall", "syscall/js", "text/...", "unique", "weak"} {
		flags = append(flags, "-gcflags="+pattern+"=-l")
	}
	return flags
}

// builder makes the wasm of a checkout, or finds it already made.
type builder struct {
	root     string    // the checkout
	cache    string    // directory of all builds
	progress io.Writer // one line a second while something takes time
}

// built is a directory with the two programs, packed copies of them and wasm_exec.js that belong together.
type built struct {
	dir  string
	hash string
}

// hold opens the build's files for as long as the process runs. What is open stays readable when another start sweeps the
// build away, and a process that dies leaves no lock.
func (b built) hold() (map[string]*io.SectionReader, error) {
	entries, err := os.ReadDir(b.dir)
	if err != nil {
		return nil, fmt.Errorf("open the build: %w", err)
	}
	held := map[string]*io.SectionReader{}
	for _, e := range entries {
		path := filepath.Join(b.dir, e.Name())
		f, err := os.Open(path)
		if err != nil {
			return nil, fmt.Errorf("open the build: %w", err)
		}
		info, err := f.Stat()
		if err != nil {
			return nil, fmt.Errorf("open the build: %w", err)
		}
		held[path] = io.NewSectionReader(f, 0, info.Size())
	}
	return held, nil
}

func newBuilder(progress io.Writer) (*builder, error) {
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	root, err := findCheckout(dir)
	if err != nil {
		return nil, err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir() // no home directory: the build is still reused until the next boot
	}
	return &builder{root: root, cache: filepath.Join(cache, "tabletop"), progress: progress}, nil
}

// build returns the wasm of the current sources.
func (b *builder) build(ctx context.Context) (built, error) {
	tools, err := b.toolchain(ctx)
	if err != nil {
		return built{}, err
	}
	hash, err := sourceHash(b.root, tools.GOVERSION+" "+strings.Join(buildFlags(), " "))
	if err != nil {
		return built{}, err
	}
	done := built{dir: filepath.Join(b.cache, hash), hash: hash}
	if _, err := os.Stat(filepath.Join(done.dir, "worker.wasm.gz")); err == nil {
		now := time.Now()
		_ = os.Chtimes(done.dir, now, now) // marks it as used; if that fails it is only rebuilt sooner
		b.sweep()
		return done, nil
	}
	if err := os.MkdirAll(b.cache, 0o755); err != nil {
		return built{}, fmt.Errorf("make the build cache: %w", err)
	}
	tmp, err := os.MkdirTemp(b.cache, "building-")
	if err != nil {
		return built{}, fmt.Errorf("make the build cache: %w", err)
	}
	defer os.RemoveAll(tmp)
	if err := b.fill(ctx, tmp, tools); err != nil {
		return built{}, err
	}
	if err := os.Rename(tmp, done.dir); err != nil && !isDir(done.dir) { // another start may have been faster
		return built{}, fmt.Errorf("keep the build: %w", err)
	}
	b.sweep()
	return done, nil
}

// toolchain is what `go env` tells about the Go installation that builds the checkout.
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE string }

func (b *builder) toolchain(ctx context.Context) (toolchain, error) {
	cmd := exec.CommandContext(ctx, "go", "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE")
	cmd.Dir = b.root
	out, err := cmd.Output()
	if err != nil {
		return toolchain{}, fmt.Errorf("ask the Go installation for its version: %w", err)
	}
	var env toolchain
	if err := json.Unmarshal(out, &env); err != nil {
		return toolchain{}, fmt.Errorf("ask the Go installation for its version: %w", err)
	}
	return env, nil
}

func (b *builder) fill(ctx context.Context, dir string, tools toolchain) error {
	script, err := os.ReadFile(filepath.Join(tools.GOROOT, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return fmt.Errorf("take wasm_exec.js from the Go installation: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, "wasm_exec.js"), script, 0o644); err != nil {
		return err
	}
	tmp, err := os.MkdirTemp("", "tabletop-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	overlay, err := noMethodsByName(tmp, tools)
	if err != nil {
		return err
	}
	for _, p := range programs() {
		wasm := filepath.Join(dir, p.file)
		if err := b.compile(ctx, tools, wasm, p.path, "-overlay="+overlay); err != nil {
			return err
		}
		if err := b.compress(wasm); err != nil {
			return err
		}
	}
	return nil
}

// program is one of the two that run in the browser.
type program struct{ file, path string }

// programs are the page's own, and the worker that reads logs, which a page fetches when it needs it.
func programs() []program {
	return []program{{"main.wasm", "./wasm"}, {"worker.wasm", "./wasm/worker"}}
}

// noMethodsByName writes, into dir, an overlay for `go build` without the one place that asks for a method by a name known only
// at run time. A program with such a place keeps every exported method of all types it mentions: 8 % of the packed page. It is
// in text/template, from which Ebitengine makes its shaders, and these call no methods. Where another version of Go words the
// place differently, or was itself downloaded as a module, of which no file may be replaced, the page is larger and works as well.
func noMethodsByName(dir string, tools toolchain) (overlay string, err error) {
	replace := map[string]string{}
	if !strings.HasPrefix(tools.GOROOT, tools.GOMODCACHE) {
		path := filepath.Join(tools.GOROOT, "src", "text", "template", "exec.go")
		source, err := os.ReadFile(path)
		if err != nil {
			return "", fmt.Errorf("read the Go installation: %w", err)
		}
		source = bytes.Replace(source, []byte("ptr.MethodByName(fieldName)"), []byte("(reflect.Value{})"), 1)
		replace[path] = filepath.Join(dir, "exec.go")
		if err := os.WriteFile(replace[path], source, 0o644); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay = filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, text, 0o644)
}

// compile writes a package as a program in WebAssembly. With a version of Go that package tune does not know it is half as fast.
func (b *builder) compile(ctx context.Context, tools toolchain, out, path string, flags ...string) error {
	args := slices.Concat([]string{"build", "-v"}, flags, buildFlags())
	tunes := tune.Knows(tools.GOVERSION)
	if !tunes {
		args = append(args, "-ldflags=-s -w") // else tuning needs the names, and omits them
	}
	cmd := exec.CommandContext(ctx, "go", append(args, "-o", out, path)...)
	cmd.Dir = b.root
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	pipe, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	var at atomic.Value
	at.Store("finding what is to be compiled")
	stop := b.report(&at)
	defer stop()
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("build the wasm: %w", err)
	}
	complaint := watchBuild(pipe, &at)
	if err := cmd.Wait(); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if complaint != "" {
			return fmt.Errorf("build the wasm: %s", complaint)
		}
		return fmt.Errorf("build the wasm: %w", err)
	}
	if !tunes {
		return nil
	}
	at.Store("tuning the wasm")
	return tuneFile(out)
}

func tuneFile(path string) error {
	program, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if program, err = tune.Program(program); err != nil {
		return fmt.Errorf("tune %s: %w", filepath.Base(path), err)
	}
	return os.WriteFile(path, program, 0o644)
}

// watchBuild follows `go build -v`: it prints the packages it compiles, and what it complains of below a # line.
func watchBuild(r io.Reader, at *atomic.Value) (complaint string) {
	lines := bufio.NewScanner(r)
	packages := 0
	for lines.Scan() {
		line := lines.Text()
		switch {
		case complaint != "", line == "", strings.HasPrefix(line, "#"), strings.HasPrefix(line, "go: downloading"):
		case strings.ContainsAny(line, ": "):
			complaint = line
		default:
			packages++
			at.Store(fmt.Sprintf("compiling, %d packages so far, now %s", packages, line))
		}
	}
	return complaint
}

// report prints one line a second that says how long the build has run and what it is doing, until stopped.
func (b *builder) report(at *atomic.Value) (stop func()) {
	done, ended := make(chan struct{}), make(chan struct{})
	began := time.Now()
	go func() {
		defer close(ended)
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		for {
			select {
			case <-done:
				return
			case <-tick.C:
				fmt.Fprintf(b.progress, "building the page (1 to 3 minutes the first time): %d s, %s\n",
					int(time.Since(began).Seconds()), at.Load())
			}
		}
	}()
	return func() { close(done); <-ended }
}

func (b *builder) compress(path string) error {
	var at atomic.Value
	at.Store("compressing the wasm")
	defer b.report(&at)()
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	z, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := z.Write(data); err != nil {
		return err
	}
	if err := z.Close(); err != nil {
		return err
	}
	return os.WriteFile(path+".gz", packed.Bytes(), 0o644)
}

// sweep removes all but the builds used last, and what broken-off builds left behind.
func (b *builder) sweep() {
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

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// cancelled reports whether an error is only the user's Ctrl-C.
func cancelled(err error) bool { return errors.Is(err, context.Canceled) }
