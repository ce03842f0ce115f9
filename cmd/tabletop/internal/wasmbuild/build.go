package wasmbuild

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

func (b *Builder) fill(ctx context.Context, dir string, tools Toolchain) error {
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
		if err := b.Compile(ctx, tools, wasm, p.path, "-overlay="+overlay); err != nil {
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
func noMethodsByName(dir string, tools Toolchain) (overlay string, err error) {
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

// Compile writes a package as a program in WebAssembly. With a version of Go that package tune does not know it is half as fast.
func (b *Builder) Compile(ctx context.Context, tools Toolchain, out, path string, flags ...string) error {
	args := slices.Concat([]string{"build", "-v"}, flags, buildFlags())
	tunes := tools.tunes()
	if !tunes {
		args = append(args, "-ldflags=-s -w") // else tuning needs the names, and omits them
	}
	cmd := exec.CommandContext(ctx, "go", append(args, "-o", out, path)...)
	cmd.Dir = b.Checkout
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	cmd.Env = append(cmd.Env, b.env...)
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
func (b *Builder) report(at *atomic.Value) (stop func()) {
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

func (b *Builder) compress(path string) error {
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
	return errors.Join(os.WriteFile(path+".gz", packed.Bytes(), 0o644), os.Remove(path))
}
