package main_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const module = "tabletop"

// listed is what go list tells of a package.
type listed struct {
	ImportPath, Name, Dir, Doc string
	Standard                   bool
	Module                     *struct{ Path string }
	Imports, GoFiles           []string
	Error                      *struct{ Err string }
}

// own returns the package's path within the module.
func (p listed) own() string {
	return strings.TrimPrefix(strings.TrimPrefix(p.ImportPath, module), "/")
}

// list returns the module's packages as they are built for a platform. Packages that do not build are listed too.
func list(t *testing.T, env ...string) []listed {
	t.Helper()
	listings.Lock()
	defer listings.Unlock()
	key := strings.Join(env, " ")
	if listings.byEnv[key] == nil {
		listings.byEnv[key] = goList(t, env)
	}
	return listings.byEnv[key]
}

// listings keeps the results of go list, which takes half a second, for all tests.
var listings = struct {
	sync.Mutex
	byEnv map[string][]listed
}{byEnv: map[string][]listed{}}

func goList(t *testing.T, env []string) []listed {
	t.Helper()
	cmd := exec.Command("go", "list", "-e", "-deps", "-json=ImportPath,Name,Dir,Doc,Standard,Module,Imports,GoFiles,Error", "./...")
	cmd.Dir, cmd.Env = root(t), append(os.Environ(), env...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoError(t, err, "go list: %s", stderr.String())
	var all []listed
	for dec := json.NewDecoder(bytes.NewReader(out)); ; {
		var p listed
		if err := dec.Decode(&p); err == io.EOF {
			break
		} else {
			require.NoError(t, err)
		}
		if p.Module != nil && p.Module.Path == module {
			all = append(all, p)
		}
	}
	require.NotEmpty(t, all)
	return all
}

// root is the directory of go.mod.
func root(t *testing.T) string {
	t.Helper()
	dir, err := filepath.Abs(filepath.Join("..", ".."))
	require.NoError(t, err)
	require.FileExists(t, filepath.Join(dir, "go.mod"))
	return dir
}

// everyPlatform runs a test on the packages as built natively and for the browser, and fails with all that it found.
func everyPlatform(t *testing.T, find func(listed) []string) {
	for name, env := range map[string][]string{"native": nil, "browser": {"GOOS=js", "GOARCH=wasm"}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var found []string
			for _, p := range list(t, env...) {
				found = append(found, find(p)...)
			}
			report(t, found)
		})
	}
}

func report(t *testing.T, found []string) {
	t.Helper()
	slices.Sort(found)
	for _, f := range slices.Compact(found) {
		t.Error(f)
	}
}

// allowed reports whether an import path is one of, or below one of, those given.
func allowed(p string, by []string) bool {
	return slices.ContainsFunc(by, func(a string) bool { return p == a || strings.HasPrefix(p, a+"/") })
}

// pure reports whether a package must give the same result for the same input on every machine.
func pure(own string) bool {
	return allowed(own, []string{
		"engine", "replay", "render/draw", "render/internal", "render/view", "render/player", "wasm/internal/live",
		"scenes/explore", "scenes/internal/search", "scenes/internal/condition",
		"internal/teaching/compare", "internal/export/playback", "assets/prose", "assets/sorting", "assets/spelling", "scenes/proofread",
	})
}

func TestPurePackagesKnowNoMachine(t *testing.T) {
	banned := []string{"os", "net/http", "syscall", "math/rand", "crypto/rand", "github.com/hajimehoshi/ebiten"}
	everyPlatform(t, func(p listed) (found []string) {
		own := p.own()
		if !pure(own) {
			return nil
		}
		for _, i := range p.Imports {
			if i == "net" || allowed(i, banned) {
				found = append(found, fmt.Sprintf("%s imports %s: it must not depend on the machine it runs on", own, i))
			}
		}
		return found
	})
}

func TestClocksAndGoroutines(t *testing.T) {
	goroutines := []string{"replay/internal/read/logfile", "wasm", "cmd/tabletop", "cmd/tabletop/internal/hunt",
		"cmd/tabletop/internal/outfile", "cmd/tabletop/internal/parallel", "cmd/internal/wasmbuild", "cmd/internal/localserver", "cmd/start"}
	clocks := []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker"}
	everyPlatform(t, func(p listed) (found []string) {
		own := p.own()
		say := func(at token.Position, what string) {
			found = append(found, fmt.Sprintf("%s: line %d: %s in %s", path.Join(own, filepath.Base(at.Filename)), at.Line, what, own))
		}
		eachFile(p, &found, func(set *token.FileSet, f *ast.File) {
			ast.Inspect(f, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.GoStmt:
					if !slices.Contains(goroutines, own) {
						say(set.Position(n.Pos()), "a go statement")
					}
				case *ast.SelectorExpr:
					if x, ok := n.X.(*ast.Ident); ok && pure(own) && x.Name == "time" && slices.Contains(clocks, n.Sel.Name) {
						say(set.Position(n.Pos()), "time."+n.Sel.Name)
					}
					if n.Sel.Name == "Go" && !slices.Contains(goroutines, own) { // sync.WaitGroup's
						say(set.Position(n.Pos()), "a goroutine")
					}
				}
				return true
			})
		})
		return found
	})
}

func TestKudusProcessesReachTheTraceOnlyThroughTheirRecorders(t *testing.T) {
	var found []string
	for _, p := range list(t) {
		if kuduLevels()[p.own()] != kuduProcessLevel {
			continue
		}
		p.GoFiles = slices.DeleteFunc(slices.Clone(p.GoFiles), func(name string) bool { return strings.HasPrefix(name, "recorder") })
		eachFile(p, &found, func(set *token.FileSet, f *ast.File) {
			for n := range ast.Preorder(f) {
				selector, isSelector := n.(*ast.SelectorExpr)
				if isSelector && slices.Contains([]string{"Trace", "Record", "ExplainReply"}, selector.Sel.Name) {
					found = append(found, fmt.Sprintf("%s: move this into a method of the recorder", set.Position(n.Pos())))
				}
			}
		})
	}
	report(t, found)
}

// eachFile parses a package's files, tests excepted.
func eachFile(p listed, found *[]string, look func(*token.FileSet, *ast.File)) {
	for _, name := range p.GoFiles {
		set := token.NewFileSet()
		f, err := parser.ParseFile(set, filepath.Join(p.Dir, name), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			*found = append(*found, fmt.Sprintf("%s/%s does not parse: %v", p.own(), name, err))
			continue
		}
		look(set, f)
	}
}

func TestPackagesAreExplained(t *testing.T) {
	everyPlatform(t, func(p listed) []string {
		if p.Doc == "" {
			return []string{fmt.Sprintf("%s has no package comment", p.ImportPath)}
		}
		return nil
	})
}

func TestFunctionsAndFilesAreShort(t *testing.T) {
	const mostLines, mostInFunction = 600, 80
	everyPlatform(t, func(p listed) (found []string) {
		eachFile(p, &found, func(set *token.FileSet, f *ast.File) {
			for _, d := range f.Decls {
				fn, ok := d.(*ast.FuncDecl)
				if !ok {
					continue
				}
				from, to := set.Position(fn.Pos()), set.Position(fn.End())
				if n := to.Line - from.Line + 1; n > mostInFunction {
					found = append(found, fmt.Sprintf("%s/%s: line %d: %s has %d lines, at most %d", p.own(),
						filepath.Base(from.Filename), from.Line, fn.Name.Name, n, mostInFunction))
				}
			}
		})
		files, err := filepath.Glob(filepath.Join(p.Dir, "*.go"))
		if err != nil {
			return append(found, err.Error())
		}
		for _, name := range files {
			text, err := os.ReadFile(name)
			if n := bytes.Count(text, []byte("\n")); err != nil || n > mostLines {
				found = append(found, fmt.Sprintf("%s/%s has %d lines, at most %d", p.own(), filepath.Base(name), n, mostLines))
			}
		}
		return found
	})
}

// TestVersionsArePinned guards two versions that an innocent "go get -u" would change: the newest ebiten that proxies
// call latest is an older one, and the deterministic election timeouts depend on how this raft draws them.
func TestVersionsArePinned(t *testing.T) {
	mod, err := os.ReadFile(filepath.Join(root(t), "go.mod"))
	require.NoError(t, err)
	for _, want := range []string{"github.com/hajimehoshi/ebiten/v2 v2.10.6", "go.etcd.io/raft/v3 v3.7.0"} {
		require.Regexp(t, `(?m)^(require )?\s*`+want+`\s*$`, string(mod))
	}
	require.NotRegexp(t, `(?m)^replace `, string(mod))
}
