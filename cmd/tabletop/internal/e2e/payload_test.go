//go:build e2e

package e2e

import (
	"bytes"
	"compress/gzip"
	"flag"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
)

const wholePageBudget = 8_250_000

// budgets are in bytes, for files that are compressed one by one, as a web server sends them.
var budgets = []struct {
	part string
	gzip int
}{
	{part: "first step", gzip: 98_000},
	{part: "first picture", gzip: 200_000},
	{part: "whole page", gzip: wholePageBudget},
	{part: "reader of logs", gzip: 7_600_000},
}

var measuredSite = flag.String("site", "", "measure this bundle")

// neededAtOnce finds the styles and scripts that a document or a script cannot start without. It does not match import().
var neededAtOnce = regexp.MustCompile(`(?:<link [^>]*href=|<script [^>]*src=|\bfrom\s*|\bimport\s*)"([^"]+\.(?:js|css))"`)

// payload sorts the files of a site into the parts that have a budget.
func payload(t *testing.T, files fs.FS) map[string][]string {
	first := []string{"index.html"}
	for i := 0; i < len(first); i++ {
		text, err := fs.ReadFile(files, first[i])
		require.NoError(t, err)
		for _, match := range neededAtOnce.FindAllSubmatch(text, -1) {
			if name := path.Join(path.Dir(first[i]), string(match[1])); !slices.Contains(first, name) {
				first = append(first, name)
			}
		}
	}
	parts := map[string][]string{"first step": first}
	require.NoError(t, fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil, d.IsDir():
		// The page does not load these copies and licences, or the list of the site's files.
		case name == site.SingleName, strings.HasPrefix(name, ".tabletop-"), path.Ext(name) == ".gz", path.Ext(name) == ".txt":
		case strings.HasPrefix(name, "lessons/"), name == "preview.png": // Articles are pages of their own.
		case name == "worker.wasm", name == "recordings.zip":
			parts["reader of logs"] = append(parts["reader of logs"], name)
		default:
			parts["whole page"] = append(parts["whole page"], name)
		}
		return err
	}))
	return parts
}

// gzipSize is the size in which `tabletop serve` sends a file.
func gzipSize(t *testing.T, file string) int {
	if built, err := os.Stat(file + ".gz"); err == nil {
		return int(built.Size())
	}
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, err = z.Write(data)
	require.NoError(t, err)
	require.NoError(t, z.Close())
	return packed.Len()
}

// largestStills returns the file of the lesson whose pictures take the most bytes.
func largestStills(t *testing.T, dir string) string {
	all, err := fs.Glob(os.DirFS(dir), "lessons/*/stills.json.gz")
	require.NoError(t, err)
	require.NotEmpty(t, all)
	return slices.MaxFunc(all, func(a, b string) int { return gzipSize(t, filepath.Join(dir, a)) - gzipSize(t, filepath.Join(dir, b)) })
}

func TestBudget(t *testing.T) {
	t.Parallel()
	dir := *measuredSite
	if dir == "" {
		command(t)
		dir = filepath.Join(work, "site")
	}
	parts := payload(t, os.DirFS(dir))
	fonts, err := fs.Glob(os.DirFS(dir), "assets/fonts/*.ttf")
	require.NoError(t, err)
	require.NotEmpty(t, fonts)
	parts["first picture"] = slices.Concat(parts["first step"], fonts, []string{largestStills(t, dir)})
	require.Len(t, parts, len(budgets), slices.Collect(maps.Keys(parts)))
	for _, budget := range budgets {
		t.Run(budget.part, func(t *testing.T) {
			size := 0
			for _, name := range parts[budget.part] {
				size += gzipSize(t, filepath.Join(dir, name))
			}
			t.Logf("gzip: %d of %d bytes", size, budget.gzip)
			assert.LessOrEqual(t, size, budget.gzip, parts[budget.part])
		})
	}
}

func TestScriptsThatLoadLaterAreNotInTheFirstStep(t *testing.T) {
	files := fstest.MapFS{
		"index.html":   {Data: []byte(`<link rel="stylesheet" href="p/a.css"><script type="module" src="p/boot.js"></script>`)},
		"p/boot.js":    {Data: []byte(`import{a}from"./shared.js";import"./bare.js";import("./later.js")`)},
		"p/a.css":      {},
		"p/shared.js":  {},
		"p/bare.js":    {},
		"p/later.js":   {},
		"worker.wasm":  {},
		"main.wasm":    {},
		"main.wasm.gz": {},
	}
	assert.Equal(t, map[string][]string{
		"first step":     {"index.html", "p/a.css", "p/boot.js", "p/shared.js", "p/bare.js"},
		"whole page":     {"index.html", "main.wasm", "p/a.css", "p/bare.js", "p/boot.js", "p/later.js", "p/shared.js"},
		"reader of logs": {"worker.wasm"},
	}, payload(t, files))
}
