package wasmbuild

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"tabletop/cmd/internal/progress"
	"tabletop/cmd/internal/tune"
)

// buildFlags returns the flags that make the WebAssembly small. They turn off inlining in packages that the page calls
// rarely or never, which makes the compressed file 8 % smaller.
func buildFlags() []string {
	flags := []string{"-trimpath", "-buildvcs=false"} // Equal sources must give equal bytes at any commit.
	for _, pattern := range []string{"google.golang.org/protobuf/...", "golang.org/x/tools/...", "golang.org/x/image/...",
		"golang.org/x/sync/...", "github.com/hajimehoshi/ebiten/v2/...", "github.com/golang/freetype/...",
		"github.com/anishathalye/...", "archive/zip", "bufio", "container/...", "context", "crypto/...", "embed",
		// encoding/binary stays inlined, because reading logs uses it.
		"encoding/base...", "encoding/csv", "encoding/gob", "encoding/hex", "encoding/json/...",
		"fmt", "go/...", "hash/...", "html", "image/...", "io/...", "iter", "log/...", "math/big", "math/rand/...",
		"net", "net/netip", "net/url",
		"os/...", "path/...", "reflect", "regexp/...", "syscall", "syscall/js", "text/...", "unique", "weak",
		// These run once for each press of a key, or less often.
		"tabletop/wasm/internal/navigator", "tabletop/wasm/internal/screen", "tabletop/wasm/internal/syllabus",
		"tabletop/wasm/internal/activity", "tabletop/wasm/internal/lesson", "tabletop/wasm/internal/cure", "tabletop/wasm/internal/drill",
		"tabletop/wasm/internal/talk", "tabletop/wasm/internal/output",
		"tabletop/wasm/internal/menu", "tabletop/wasm/internal/place", "tabletop/wasm/internal/library",
		"tabletop/wasm/internal/intent", "tabletop/internal/teaching/class", "tabletop/scenes/drill", "tabletop/internal/teaching/course",
		"tabletop/scenes/proofread", "tabletop/scenes/internal/scriptwriter", "tabletop/internal/export/postmortem",
		"tabletop/render/view/internal/text/statetext", "tabletop/internal/export/lessonpage", "tabletop/internal/teaching/curestory",
		"tabletop/wasm/internal/inspect", "tabletop/wasm/internal/whatif", "tabletop/scenes/internal/stopsubject",
		// A search spends its time in the engine.
		"tabletop/scenes/explore", "tabletop/scenes/internal/search"} {
		flags = append(flags, "-gcflags="+pattern+"=-l")
	}
	return flags
}

// compilePrograms publishes each program as soon as it is compiled, and then writes the whole build into dir.
func (b *Builder) compilePrograms(ctx context.Context, j *Job, dir string, tools Toolchain) error {
	tmp, err := os.MkdirTemp("", "tabletop-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	overlay, err := noMethodsByName(tmp, tools)
	if err != nil {
		return err
	}
	programs := []compilation{
		{out: filepath.Join(tmp, MainFile), path: "./wasm", flags: []string{"-overlay=" + overlay}, advance: j.advance},
		{out: filepath.Join(tmp, WorkerFile), path: "./wasm/worker", flags: []string{"-overlay=" + overlay}, advance: j.advance},
	}
	for _, c := range programs {
		err := b.compile(ctx, tools, c)
		if err != nil {
			return err
		}
		packed, err := compress(c.out, gzip.BestSpeed) // The best compression would keep the browser waiting for seconds.
		if err != nil {
			return err
		}
		j.publish(filepath.Base(c.out), packed)
	}
	for _, c := range programs {
		packed, err := compress(c.out, gzip.BestCompression)
		if err != nil {
			return err
		}
		j.publish(filepath.Base(c.out), packed)
		err = os.WriteFile(filepath.Join(dir, filepath.Base(c.out)+".gz"), packed, 0o644)
		if err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(dir, runtimeFile), j.Runtime, 0o644)
}

// noMethodsByName writes into dir an overlay for `go build` that removes the call of MethodByName from text/template.
// With that call, the linker keeps every exported method of every type in use, which is 8 % of the compressed page.
// Ebitengine uses templates for its shaders, but those call no methods.
//
// The overlay has no effect if another version of Go writes the call differently, or if the toolchain was downloaded as
// a module, whose files cannot be replaced. The page is then larger, but still works.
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

// compilation describes one package to compile to a WebAssembly program.
type compilation struct {
	out, path string
	flags     []string
	advance   func(percent int)
}

// Compile compiles a package to a WebAssembly program. With a version of Go that package tune does not support, the
// program runs half as fast.
func (b *Builder) Compile(ctx context.Context, tools Toolchain, out, path string) error {
	return b.compile(ctx, tools, compilation{out: out, path: path, advance: func(int) {}})
}

func (b *Builder) compile(ctx context.Context, tools Toolchain, c compilation) error {
	flags := slices.Concat(c.flags, buildFlags())
	if !tools.tunes() {
		flags = append(flags, "-ldflags=-s -w") // Tuning needs the symbol names, and strips them itself.
	}
	build := progress.Build{Flags: flags, Package: c.path, Command: func(args ...string) *exec.Cmd { return b.goForWasm(ctx, args) }}
	cmd := build.Command(slices.Concat([]string{"build", "-v"}, flags, []string{"-o", c.out, c.path})...)
	pipe, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("build the wasm: %w", err)
	}
	complaint := build.Follow(pipe, c.advance)
	if err := cmd.Wait(); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if complaint != "" {
			return fmt.Errorf("build the wasm: %s", complaint)
		}
		return fmt.Errorf("build the wasm: %w", err)
	}
	if !tools.tunes() {
		return nil
	}
	return tuneFile(c.out)
}

func (b *Builder) goForWasm(ctx context.Context, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = b.Checkout
	cmd.Env = slices.Concat(os.Environ(), []string{"GOOS=js", "GOARCH=wasm"}, b.env)
	return cmd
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

// compress returns a file gzipped.
func compress(path string, level int) ([]byte, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var packed bytes.Buffer
	z, err := gzip.NewWriterLevel(&packed, level)
	if err != nil {
		return nil, err
	}
	if _, err := z.Write(data); err != nil {
		return nil, err
	}
	err = z.Close()
	return packed.Bytes(), err
}
