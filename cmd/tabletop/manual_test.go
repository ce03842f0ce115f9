package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// manual returns the README and the docs by their paths.
func manual(t *testing.T) map[string]string {
	paths, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	pages := map[string]string{}
	for _, path := range append(paths, filepath.FromSlash("../../README.md"), filepath.FromSlash("../../CONTRIBUTING.md")) {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		pages[path] = strings.ReplaceAll(string(text), "\r", "")
	}
	return pages
}

func TestTheManualsLinksLeadSomewhere(t *testing.T) {
	link, heading := regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]+))?\)`), regexp.MustCompile(`(?m)^#+ (.*)$`)
	pages, unwritten := manual(t), regexp.MustCompile(`[^a-z0-9 -]`)
	for path, text := range pages {
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			target := path
			if m[1] != "" {
				target = filepath.Join(filepath.Dir(path), m[1])
			}
			_, err := os.Stat(target)
			assert.NoError(t, err, path)
			anchors := []string{""}
			for _, h := range heading.FindAllStringSubmatch(pages[target], -1) {
				anchors = append(anchors, strings.ReplaceAll(unwritten.ReplaceAllString(strings.ToLower(h[1]), ""), " ", "-"))
			}
			assert.Contains(t, anchors, m[2], "%s links to %s", path, m[0])
		}
	}
}

// argumentsAtTheRoot expands the paths of a command line as a shell in the repository's root would.
func argumentsAtTheRoot(line string) (args []string) {
	for word := range strings.FieldsSeq(line) {
		paths, _ := filepath.Glob("../../" + word)
		if len(paths) == 0 || !strings.Contains(word, "/") {
			paths = []string{word}
		}
		args = append(args, paths...)
	}
	return args
}

func TestTheManualsExamplesAreWhatIsPrinted(t *testing.T) {
	t.Parallel()
	example, shown := regexp.MustCompile(`\n    \$ tabletop ((?:run|explore|replay) .*?)(?: --out \S+)?\n((?:    .*\n)+)`), 0
	for _, text := range manual(t) {
		for _, m := range example.FindAllStringSubmatch(text, -1) {
			_, stdout, _ := call(argumentsAtTheRoot(m[1])...)
			for line := range strings.Lines(m[2]) {
				assert.Contains(t, stdout, strings.TrimPrefix(line, "    "), m[1])
			}
			shown++
		}
	}
	assert.Equal(t, 3, shown)
}
