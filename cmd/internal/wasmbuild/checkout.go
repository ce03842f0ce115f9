package wasmbuild

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

const module = "tabletop"

// findCheckout returns the nearest directory, from the working directory upwards, that holds this module, or "".
func findCheckout() string {
	dir, err := os.Getwd()
	if err != nil {
		return ""
	}
	for ; ; dir = filepath.Dir(dir) {
		text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		_, noPage := os.Stat(filepath.Join(dir, "wasm", "page")) // Another project may have the same module path.
		if err == nil && noPage == nil && moduleName(text) == module {
			return dir
		}
		if filepath.Dir(dir) == dir {
			return ""
		}
	}
}

func moduleName(gomod []byte) string {
	for line := range strings.Lines(string(gomod)) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), "module "); ok {
			return strings.Trim(strings.TrimSpace(name), `"`)
		}
	}
	return ""
}

// eachSource visits the files that the programs are compiled from, in a fixed order.
func eachSource(sources fs.FS, visit func(name string, data []byte) error) error {
	for _, root := range []string{"go.mod", "go.sum", "assets", "engine", "internal", "render", "replay", "scenes", "wasm"} {
		err := fs.WalkDir(sources, root, func(name string, d fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			ignoredByGo := d.Name() == "testdata" || strings.HasPrefix(d.Name(), "_")
			notCompiled := name == "wasm/page" || name == "internal/testkit"
			isForDevelopers := path.Ext(name) == ".md" || path.Ext(name) == ".py"
			switch {
			case d.IsDir() && (ignoredByGo || notCompiled):
				return fs.SkipDir
			case isForDevelopers:
				return nil
			// go:embed skips the same hidden files.
			case !d.Type().IsRegular() || strings.HasSuffix(name, "_test.go") || strings.ContainsAny(d.Name()[:1], "._"):
				return nil
			}
			data, err := fs.ReadFile(sources, name)
			if err != nil {
				return err
			}
			return visit(name, data)
		})
		if err != nil {
			return fmt.Errorf("read the sources: %w", err)
		}
	}
	return nil
}

func sourceHash(sources fs.FS) (string, error) {
	sum := sha256.New()
	err := eachSource(sources, func(name string, data []byte) error {
		_, err := fmt.Fprintf(sum, "%s %d\n%s", name, len(data), data)
		return err
	})
	return hex.EncodeToString(sum.Sum(nil)[:12]), err
}

func unpack(sources fs.FS, dir string) error {
	return eachSource(sources, func(name string, data []byte) error {
		file := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			return err
		}
		return os.WriteFile(file, data, 0o644)
	})
}
