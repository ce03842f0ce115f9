package site

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/internal/webpage"
)

var pageReference = regexp.MustCompile(`(?:href|src)="(wasm/[^"]+)"`)

// bootAddress returns the address at which a static site's page asks for its first script.
func bootAddress(t *testing.T, change func(files map[string][]byte)) string {
	page := *testPage(t)
	page.Files = maps.Clone(page.Files)
	change(page.Files)
	files, err := page.static("")
	require.NoError(t, err)
	var boot string
	for _, match := range pageReference.FindAllSubmatch(files["index.html"], -1) {
		name := string(match[1])
		require.Contains(t, slices.Collect(maps.Keys(files)), name)
		require.Regexp(t, `^page-[0-9a-f]{16}$`, filepath.Base(filepath.Dir(name)))
		if filepath.Base(name) == "boot.js" {
			boot = name
		}
	}
	require.NotEmpty(t, boot)
	return boot
}

func TestTheAddressesOfScriptsChangeWithTheCodeButNotWithTheLessons(t *testing.T) {
	unchanged := bootAddress(t, func(map[string][]byte) {})
	for name, changes := range map[string]bool{webpage.BootScript: true, webpage.FontStyle: true, "worker.wasm": true, webpage.SceneList: false} {
		changed := bootAddress(t, func(files map[string][]byte) { files[name] = webpage.Pack([]byte("other")) })
		assert.Equal(t, changes, changed != unchanged, name)
	}
}
