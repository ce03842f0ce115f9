package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

var licenceFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)|^ftl\.txt$|-OFL\.txt$`)

// licensed is a third-party work, with the folder that holds its licence files.
type licensed struct {
	name, dir string
}

// thirdPartyLicences returns the licences of everything in a binary: Go, the modules of the command and of the page,
// and the fonts.
func thirdPartyLicences(checkout, goos, goarch string) ([]byte, error) {
	native, err := modules(checkout, goos, goarch, "./cmd/tabletop")
	if err != nil {
		return nil, err
	}
	page, err := modules(checkout, "js", "wasm", "./wasm", "./wasm/worker")
	if err != nil {
		return nil, err
	}
	goroot, err := goOutput(checkout, goos, goarch, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	works := append(native, page...)
	works = append(works,
		licensed{name: "Go", dir: goLicenceDir(strings.TrimSpace(goroot))},
		licensed{name: "Fonts", dir: filepath.Join(checkout, "assets", "fonts")})
	sorting.SortFunc(works, func(a, b licensed) int { return strings.Compare(a.name, b.name) })

	var out bytes.Buffer
	for _, work := range slices.Compact(works) {
		if err := writeLicences(&out, work); err != nil {
			return nil, err
		}
	}
	return out.Bytes(), nil
}

// goLicenceDir returns the folder with Go's licence. That is GOROOT, except with Homebrew, which uses the parent
// folder.
func goLicenceDir(goroot string) string {
	if _, err := os.Stat(filepath.Join(goroot, "LICENSE")); err != nil {
		return filepath.Dir(goroot)
	}
	return goroot
}

// modules returns the third-party modules that the packages depend on. A module appears once for each of its packages
// in use.
func modules(checkout, goos, goarch string, packages ...string) ([]licensed, error) {
	const format = "{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}}\t{{.Dir}}{{end}}{{end}}"
	listed, err := goOutput(checkout, goos, goarch, append([]string{"list", "-deps", "-f", format}, packages...)...)
	if err != nil {
		return nil, err
	}
	var all []licensed
	for line := range strings.Lines(listed) {
		if name, dir, ok := strings.Cut(strings.TrimSpace(line), "\t"); ok {
			all = append(all, licensed{name: name, dir: dir})
		}
	}
	return all, nil
}

func goOutput(checkout, goos, goarch string, args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Dir = checkout
	cmd.Stderr = os.Stderr
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+goos, "GOARCH="+goarch)
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w", args[0], err)
	}
	return string(out), nil
}

// writeLicences appends the licence files of a work to out. It fails if there are none, because such a work may not be
// distributed.
func writeLicences(out *bytes.Buffer, work licensed) error {
	before := out.Len()
	for _, pattern := range []string{"*", "licenses/*"} {
		files, err := fs.Glob(os.DirFS(work.dir), pattern)
		if err != nil {
			return err
		}
		for _, file := range files {
			path := filepath.Join(work.dir, file)
			if info, err := os.Stat(path); err != nil || info.IsDir() || !licenceFile.MatchString(info.Name()) {
				continue
			}
			text, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "==== %s: %s ====\n\n%s\n", work.name, file, text)
		}
	}
	if out.Len() == before {
		return fmt.Errorf("%s has no licence file in %s", work.name, work.dir)
	}
	return nil
}
