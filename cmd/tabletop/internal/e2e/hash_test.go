//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// simulations returns all scenes except the recorded ones.
func simulations() []*scenes.Scene {
	return slices.DeleteFunc(scenes.Catalogue(), func(sc *scenes.Scene) bool { return sc.Kind == scenes.Recorded })
}

func ran(t *testing.T, sc *scenes.Scene, o scenes.Options) *scenes.Run {
	t.Helper()
	run, err := sc.Run(o)
	require.NoError(t, err)
	return run
}

// sameEngine compares runs in the browser with those of this process, bit for bit.
func sameEngine(t *testing.T, browser context.Context, base string) {
	p := openTab(t, browser, base, "", 1280, 720)
	p.ready()
	for _, sc := range simulations() {
		for _, v := range sc.Variants {
			for _, seed := range []uint64{sc.Seed, 1, 17} {
				if !testsize.Takes(fmt.Sprint(sc.ID, v.ID, seed), 10) {
					continue
				}
				run := ran(t, sc, scenes.Options{Variant: v.ID, Seed: seed})
				require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q, variant: %q, seed: %d}`, sc.ID, v.ID, seed)))
				assert.Equal(t, run.Hash, p.state().TraceHash, "%s %s seed %d", sc.ID, v.ID, seed)
			}
		}
	}
	p.quiet()
}

// everyVariant steps through each variant of each scene with real clicks. Every caption must equal that of a native
// run, and none may be struck through.
func everyVariant(t *testing.T, browser context.Context, base string) {
	p := openTab(t, browser, base, "", 1280, 720)
	p.ready()
	seenSystems := map[string]bool{}
	for _, sc := range slices.DeleteFunc(simulations(), func(sc *scenes.Scene) bool { return sc.Sandbox }) {
		for _, v := range sc.Variants {
			if seenSystems[sc.System] && !testsize.Takes(sc.ID+" "+v.ID, 32) {
				continue
			}
			seenSystems[sc.System] = true
			run := ran(t, sc, scenes.Options{Variant: v.ID})
			require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q, variant: %q, settings: {}}`, sc.ID, v.ID)))
			p.until(fmt.Sprintf(`tabletop.state().variant === %q && tabletop.state().step === 0`, v.ID))
			for i, stop := range run.Stops {
				p.click(`button[aria-label="Step"]`)
				p.until(fmt.Sprintf(`tabletop.state().step === %d`, run.Reached(i+1)))
				p.until(fmt.Sprintf(`document.querySelector("#caption").textContent.includes(%q)`, stop.Caption))
				p.holds(`!document.querySelector("#caption").classList.contains("missed")`)
			}
		}
	}
	p.quiet()
}
