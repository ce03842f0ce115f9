package main

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
)

func readFromRoot(t *testing.T, path string) string {
	text, err := os.ReadFile(filepath.Join("../../..", path))
	require.NoError(t, err)
	return string(text)
}

// Only CI runs the workflows, so this test checks their assumptions about the repository.
func TestTheWorkflowsFitTheRepository(t *testing.T) {
	version := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(readFromRoot(t, "go.mod"))[1]
	for name, wanted := range map[string][]string{
		"check.yml":   {"golang:" + version + "-", "fetch-depth: 0"},
		"pages.yml":   {`go-version: "` + version + `"`, "needs: check"},
		"release.yml": {`go-version: "` + version + `"`, "needs: [check, release-check]", "site/" + site.SingleName},

		"release-check.yml": {"schedule:", ".ci/release --list"},
	} {
		text := readFromRoot(t, ".github/workflows/"+name)
		for _, want := range wanted {
			assert.Contains(t, text, want, name)
		}
		for _, command := range regexp.MustCompile(`go run (\S+)`).FindAllStringSubmatch(text, -1) {
			assert.Contains(t, readFromRoot(t, command[1]+"/main.go"), "package main", name)
		}
	}
}
