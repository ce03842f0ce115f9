package site

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/source"
)

func TestViewHandsOutTheNamedFilesToItsOwnPageOnly(t *testing.T) {
	h, prefix, err := testPage(t).View("<b>logs", []source.File{{Name: "a.log", Size: 6, ReaderAt: strings.NewReader("secret")}})
	require.NoError(t, err)
	own := "http://127.0.0.1:8080/" + prefix
	assert.Equal(t, "secret", get(h, own+"view/0").Body.String())
	assert.Equal(t, "no-store", get(h, own+"view/0").Header().Get("Cache-Control"))
	assert.Contains(t, get(h, own).Body.String(), "<h2>&lt;b&gt;logs</h2>")
	for address, status := range map[string]int{
		"http://localhost:9/" + prefix: 200, "http://[::1]:8080/" + prefix: 200, strings.TrimSuffix(own, "/"): 302,
		"http://127.0.0.1:8080/": 403, "http://127.0.0.1:8080/view/0": 403, "http://127.0.0.1:8080/x" + prefix + "view/0": 403,
		"http://localhost.example/" + prefix + "view/0": 403, own + "view/1": 404, own + "a.log": 404, own + "view/../../go.mod": 404,
	} {
		assert.Equal(t, status, get(h, address).Code, address)
	}
	_, other, err := testPage(t).View("", nil)
	require.NoError(t, err)
	assert.NotEqual(t, prefix, other)
}
