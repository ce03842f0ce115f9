// Command release writes Tabletop's release archives, one for each platform, and SHA256SUMS. Each archive holds one
// binary with the built page embedded.
//
//	go run ./cmd/tabletop/release --out dist
package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/gob"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"tabletop/cmd/internal/wasmbuild"
	"tabletop/cmd/tabletop/internal/site"
)

const allPlatforms = "linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64"

func main() {
	out := flag.String("out", "dist", "directory to write")
	version := flag.String("version", "", "version in the names and the binaries (default: git describe)")
	platforms := flag.String("platforms", allPlatforms, "platforms to build for")
	flag.Parse()
	if flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := release(*out, *version, strings.Split(*platforms, ",")); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func release(out, version string, platforms []string) error {
	for _, platform := range platforms {
		if !slices.Contains(strings.Split(allPlatforms, ","), platform) {
			return fmt.Errorf("unknown platform %q; valid: %s", platform, allPlatforms)
		}
	}
	b := builder{checkout: wasmbuild.New(io.Discard).Checkout, version: version}
	if b.checkout == "" {
		return errors.New("run this inside a checkout of Tabletop")
	}
	if version == "" {
		described, err := exec.Command("git", "describe", "--tags", "--always", "--dirty").Output()
		if err != nil {
			return fmt.Errorf("git describe: %w; pass --version", err)
		}
		b.version = strings.TrimSpace(string(described))
	}
	if !regexp.MustCompile(`^[\w.+-]+$`).MatchString(b.version) {
		return fmt.Errorf("version %q: expected letters, digits and . + - _", b.version)
	}
	var err error
	if b.work, err = os.MkdirTemp("", "tabletop-release-"); err != nil {
		return err
	}
	defer os.RemoveAll(b.work)
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	if err := b.writeOverlay(); err != nil {
		return err
	}
	var sums []byte
	for _, platform := range platforms {
		name, archive, err := b.archive(platform)
		if err != nil {
			return fmt.Errorf("%s: %w", platform, err)
		}
		if err := os.WriteFile(filepath.Join(out, name), archive, 0o644); err != nil {
			return err
		}
		fmt.Println(filepath.Join(out, name))
		sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(archive), name)
	}
	return os.WriteFile(filepath.Join(out, "SHA256SUMS"), sums, 0o644)
}

type builder struct{ checkout, work, version string }

// writeOverlay builds the page, and writes a "go build" overlay that puts it at the path that package site embeds.
func (b builder) writeOverlay() error {
	page, err := site.Load(context.Background(), os.Stderr)
	if err != nil {
		return err
	}
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).Encode(page); err != nil {
		return err
	}
	file := filepath.Join(b.work, "page.gob")
	embedded := filepath.FromSlash("cmd/tabletop/internal/site/page.gob")
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{embedded: file}})
	return errors.Join(err, os.WriteFile(file, encoded.Bytes(), 0o644),
		os.WriteFile(filepath.Join(b.work, "overlay.json"), overlay, 0o644))
}

// archive compiles the command for a platform and packs it with the licences.
func (b builder) archive(platform string) (name string, data []byte, err error) {
	goos, goarch, _ := strings.Cut(platform, "/")
	binary, suffix, write := "tabletop", ".tar.gz", writeTar
	if goos == "windows" {
		binary, suffix, write = "tabletop.exe", ".zip", writeZip
	}
	cmd := exec.Command("go", "build", "-trimpath", "-tags=packaged", "-overlay="+filepath.Join(b.work, "overlay.json"),
		"-ldflags=-s -w -X main.release="+b.version, "-o", filepath.Join(b.work, binary), "./cmd/tabletop")
	cmd.Dir, cmd.Stderr = b.checkout, os.Stderr
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+goos, "GOARCH="+goarch)
	if err := cmd.Run(); err != nil {
		return "", nil, fmt.Errorf("go build: %w", err)
	}
	program, err := os.ReadFile(filepath.Join(b.work, binary))
	if err != nil {
		return "", nil, err
	}
	licence, err := os.ReadFile(filepath.Join(b.checkout, "LICENSE"))
	if err != nil {
		return "", nil, err
	}
	others, err := thirdPartyLicences(b.checkout, goos, goarch)
	if err != nil {
		return "", nil, err
	}
	var archive bytes.Buffer
	err = write(&archive, []member{
		{binary, 0o755, program},
		{"LICENSE", 0o644, licence},
		{"THIRD-PARTY-LICENSES", 0o644, others},
	})
	return fmt.Sprintf("tabletop-%s-%s-%s%s", b.version, goos, goarch, suffix), archive.Bytes(), err
}
