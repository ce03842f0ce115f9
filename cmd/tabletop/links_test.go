package main

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/manualtest"
	"tabletop/internal/testkit/testsize"
)

// Package advice checks the link of every next step. These tests check that the outputs add no other, and bring back
// none from a stored file. Their negative control is in package manualtest.

// linksInOutputs returns the links in every form of the report on an input, by the name of the form.
func linksInOutputs(t *testing.T, input string) map[string][]string {
	links := map[string][]string{}
	for form, args := range map[string][]string{
		"brief":       {"replay", input, "--brief"},
		"full":        {"replay", input, "--full"},
		"json":        {"replay", input, "--json"},
		"ticket":      {"export", input, "--to", "ticket", "--out", "-"},
		"post-mortem": {"export", input, "--to", "handout", "--out", "-"},
	} {
		_, stdout, _ := call(args...)
		links[form] = manualtest.Links(stdout)
		assert.Empty(t, manualtest.Unlisted(stdout), "the %s of %s", form, input)
	}
	return links
}

func TestEveryOutputLinksOnlyToHarmlessSections(t *testing.T) {
	testsize.NeedsFull(t)
	for _, input := range []string{
		capturetest.CaseLogs(t, "advice/corrupt-leader-is-no-source"),
		capturetest.CaseLogs(t, "advice/cassandra-dead-disk"),
		capturetest.Path(t, "recovery/kudu/one-of-three"),
		capturetest.CaseLogs(t, "vault-seal/server-restarts-sealed"),
	} {
		for form, links := range linksInOutputs(t, input) {
			assert.NotEmpty(t, links, "the %s of %s", form, input)
		}
	}
}

func TestFilesOfReleasesLoseTheirLinksIntoRepairs(t *testing.T) {
	testsize.NeedsFull(t)
	files, err := filepath.Glob("internal/e2e/testdata/*/*/*")
	require.NoError(t, err)
	tried := 0
	for _, file := range files {
		stored, err := os.ReadFile(file)
		isReport := slices.Contains([]string{".trace", ".html"}, filepath.Ext(file))
		if err != nil || !isReport || len(manualtest.Unlisted(string(stored))) == 0 {
			continue
		}
		assert.NotEmpty(t, linksInOutputs(t, file)["post-mortem"], file)
		tried++
	}
	assert.GreaterOrEqual(t, tried, 4)
}

// The page shows the link of a next step and the table of cures, and must have no link of its own. The same holds for
// every other writer of a report, also in situations that no test's logs reach.
func TestOnlyPackageManualHasAddressesOfManuals(t *testing.T) {
	repository := os.DirFS("../..")
	for _, folder := range []string{"replay", "internal/rehearsal", "internal/export", "render", "wasm", "cmd/tabletop/internal/brief"} {
		require.NoError(t, fs.WalkDir(repository, folder, func(name string, entry fs.DirEntry, err error) error {
			isSource := slices.Contains([]string{".go", ".js"}, path.Ext(name)) && !strings.HasSuffix(name, "_test.go")
			if err != nil || !isSource || path.Dir(name) == "replay/manual" {
				return err
			}
			source, err := fs.ReadFile(repository, name)
			for _, link := range manualtest.Unlisted(string(source)) {
				assert.NotRegexp(t, `etcd\.io|(kudu|cassandra)\.apache\.org|hashicorp\.com`, link, name)
			}
			return err
		}))
	}
}
