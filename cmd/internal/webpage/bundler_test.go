package webpage

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBundler(t *testing.T) {
	b := bundler{inline: true, sources: fstest.MapFS{
		"a.js":     {Data: []byte("// a comment\nimport { text } from './lib/b.js';\nalert(text, '</script>');")},
		"lib/b.js": {Data: []byte("export const text = `one\n  // two`;")},
		"bad.js":   {Data: []byte("\nimport './missing.js';")},
	}}
	script, err := b.bundle("a.js")
	require.NoError(t, err)
	assert.Contains(t, string(script), "one\n  // two")
	assert.NotRegexp(t, "comment|import|</script", string(script))
	_, err = b.bundle("bad.js")
	assert.ErrorContains(t, err, "bad.js:2: ")
}

func TestWhatIsImportedLaterIsAFileOfItsOwn(t *testing.T) {
	files, err := bundler{sources: fstest.MapFS{
		"p/first.js":     {Data: []byte("import('./lib/later.js').then((m) => m.run());")},
		"p/lib/later.js": {Data: []byte("export const run = () => alert('at last');")},
	}}.split("p/first.js")
	require.NoError(t, err)
	require.Len(t, files, 2)
	for name, script := range files {
		assert.Regexp(t, `^p/(first|later-\w+)\.js$`, name)
		assert.Equal(t, name != "p/first.js", strings.Contains(string(script), "at last"), name)
	}
}
