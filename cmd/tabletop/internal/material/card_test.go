package material

import (
	"bytes"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func talkHandout(t *testing.T, dir, text string) string {
	t.Helper()
	c, err := Pack(dir, "own.course", text, scenes.Outlines())
	require.NoError(t, err)
	slides, err := SlidesOf(c, nil)
	require.NoError(t, err)
	var page strings.Builder
	require.NoError(t, WriteTalkHandout(&page, c, slides))
	return strings.ReplaceAll(page.String(), ` style="white-space:pre-line"`, "")
}

func TestMarkdownOnACard(t *testing.T) {
	for typed, want := range map[string]string{
		"- a **b** *c* `<d>`":         "<ul><li><p>a <strong>b</strong> <em>c</em> <code>&lt;d&gt;</code></p></li></ul>",
		"3. a":                        `<ol start="3"><li>`,
		"[a](https://example.com/b)":  `<a href="https://example.com/b">a</a>`,
		"see https://example.com":     `<a href="https://example.com">`,
		"[a](javascript:alert(1))":    "<p>a</p>",
		"[a](//example.com)":          "<p>a</p>",
		"![a](https://example.com/b)": "<p>a</p>",
		"a <img src=x> b":             "<p>a &lt;img src=x&gt; b</p>",
		"<script>a</script>":          "<p>&lt;script&gt;a&lt;/script&gt;</p>",
		`2 \* 3 &amp; 4`:              "<p>2 * 3 &amp; 4</p>",
	} {
		assert.Contains(t, talkHandout(t, t.TempDir(), "card A\n text : "+typed), want)
	}
	assert.Contains(t, talkHandout(t, t.TempDir(), "version 2\ncard **A**\n caption : `b`"), "<h2>**A**</h2>")
}

func TestTheImageOfACard(t *testing.T) {
	outside := t.TempDir()
	dir := filepath.Join(outside, "talk")
	require.NoError(t, os.Mkdir(dir, 0o755))
	var picture bytes.Buffer
	require.NoError(t, png.Encode(&picture, image.NewGray(image.Rect(0, 0, 40, 30))))
	for name, content := range map[string][]byte{
		"talk/a.png": picture.Bytes(), "talk/cut.png": picture.Bytes()[:50], "talk/a.svg": []byte("<svg/>"),
		"talk/large.png": make([]byte, mostImageBytes+1), "other.png": picture.Bytes(),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(outside, name), content, 0o644))
	}
	assert.Regexp(t, `<img src="data:image/png;base64,[^"]+" alt="Grey">`, talkHandout(t, dir, "card A\n image a.png : Grey"))

	mistakes := map[string]string{"none.png": "no such file", "cut.png": "damaged", "a.svg": "want a PNG or a JPEG", "large.png": "want at most"}
	if os.Symlink(filepath.Join(outside, "other.png"), filepath.Join(dir, "link.png")) == nil {
		mistakes["link.png"] = "want a file below"
	}
	for name, want := range mistakes {
		_, err := Pack(dir, "own.course", "card A\n image "+name, scenes.Outlines())
		assert.ErrorContains(t, err, "own.course:2: "+name)
		assert.ErrorContains(t, err, want)
	}
}
