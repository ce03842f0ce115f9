//go:build e2e

package e2e

import (
	"bytes"
	"flag"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"os"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/render/export"
)

var sandboxGIF = flag.String("sandbox-gif", "", "record the README's animation of the sandbox into this file")

// The run is moved by seeking, so that the animation does not depend on the machine's speed.
func TestRecordTheSandboxForTheREADME(t *testing.T) {
	if *sandboxGIF == "" {
		t.Skip("this only records the README's animation, and needs -sandbox-gif; go generate ./cmd/tabletop passes that flag")
	}
	t.Setenv("TABLETOP_SHOTS", t.TempDir()) // Without it the tests' browser does not paint the stage.
	p := learner(t, "#scene=kudu-live&theme=light&at=9s", 1280, 720)
	p.run(chromedp.Evaluate(`document.querySelector("#tempo-now").hidden = true`, nil)) // It would call each still "stopped".
	var stills []export.Still
	shoot := func(shown time.Duration) {
		var file []byte
		p.run(chromedp.Evaluate(`tabletopHost.frames.shown().then(() => true)`, nil, awaited), chromedp.CaptureScreenshot(&file))
		decoded, err := png.Decode(bytes.NewReader(file))
		require.NoError(t, err)
		picture := image.NewRGBA(decoded.Bounds())
		draw.Draw(picture, picture.Rect, decoded, image.Point{}, draw.Src)
		stills = append(stills, export.Still{Picture: picture, Shown: shown})
	}
	play := func(seconds int) {
		for range 4 * seconds {
			require.Empty(t, p.do(fmt.Sprintf(`{type: "seek", at_us: %d}`, p.state().AtUs+250_000)))
			shoot(250 * time.Millisecond)
		}
	}
	choose := func(node, verb string) {
		p.stroke(p.place(node))
		shoot(time.Second)
		p.press(fmt.Sprintf("#menu [data-verb=%q]", verb))
		require.Empty(t, p.do(`{type: "stop"}`))
		require.Empty(t, p.do(`{type: "select", node: ""}`))
		shoot(time.Second)
	}

	play(2)
	choose("M1", "crash")
	play(5)
	choose("M1", "restart")
	play(4)
	choose("ts-2", "crash")
	play(6)
	require.Empty(t, p.do(`{type: "seek", at_us: tabletop.state().live.timer.at_us - 1e6}`))
	play(6)
	p.sees("#text", "healthy")
	shoot(3 * time.Second)

	var file bytes.Buffer
	require.NoError(t, export.Animation(&file, stills, assets.Light()))
	require.NoError(t, os.WriteFile(*sandboxGIF, file.Bytes(), 0o644))
}
