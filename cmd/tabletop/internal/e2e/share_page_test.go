//go:build e2e

package e2e

import (
	"bytes"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

// choose presses a button of the menu under Share.
func (p *tab) choose(words string) {
	p.t.Helper()
	p.click("#share")
	p.until(`!document.querySelector("#menu").hidden`)
	p.shot("desktop-share")
	p.run(chromedp.Click(`//*[@id="menu"]//button[contains(., "` + words + `")]`))
}

// takeAlong saves what is shown through the page's menu: its picture, as wide as a slide for each run, and its trace.
func takeAlong(t *testing.T, p *tab, runs int) {
	t.Helper()
	dir := t.TempDir()
	p.run(downloadTo(dir))
	save := func(kind string) []byte {
		p.choose(kind)
		p.until(`document.querySelector("#toast").textContent.startsWith("Saved as ")`)
		name, _, _ := strings.Cut(strings.TrimPrefix(p.text("#toast"), "Saved as ")+" ", ". ")
		path := filepath.Join(dir, name)
		var saved []byte
		eventually(t, path, func() bool {
			saved, _ = os.ReadFile(path)
			return len(saved) > 0
		})
		require.NoError(t, os.Remove(path))
		p.run(execute(`Object.assign(document.querySelector("#toast"), {textContent: "", hidden: true})`))
		return saved
	}
	slide, err := png.Decode(bytes.NewReader(save("PNG")))
	require.NoError(t, err)
	assert.Equal(t, [2]int{runs * 1920, 1080}, [2]int{slide.Bounds().Dx(), slide.Bounds().Dy()})
	saved, err := trace.Read(bytes.NewReader(save("NDJSON")))
	require.NoError(t, err)
	assert.Equal(t, p.state().TraceHash, trace.Hash(saved))
}
