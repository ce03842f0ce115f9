package wasmbuild

import (
	"encoding/json"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The place that would keep every exported method in the page is found in this version of Go, and left out unless Go itself was
// downloaded as a module, of which `go build` replaces no file.
func TestNoMethodsByName(t *testing.T) {
	tools, err := New(io.Discard).Toolchain(t.Context())
	require.NoError(t, err)
	replaced := func(tools Toolchain) (files []string) {
		path, err := noMethodsByName(t.TempDir(), tools)
		require.NoError(t, err)
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		var overlay struct{ Replace map[string]string }
		require.NoError(t, json.Unmarshal(text, &overlay))
		for from, to := range overlay.Replace {
			source, err := os.ReadFile(to)
			require.NoError(t, err)
			assert.NotContains(t, string(source), ".MethodByName(", from)
			files = append(files, from)
		}
		return files
	}
	if !strings.HasPrefix(tools.GOROOT, tools.GOMODCACHE) {
		assert.Len(t, replaced(tools), 1)
	}
	tools.GOMODCACHE = tools.GOROOT
	assert.Empty(t, replaced(tools))
}
