package assets_test

import (
	"image/color"
	"math"
	"os"
	"testing"

	"github.com/golang/freetype/truetype"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/assets/colors"
)

const (
	background = 1 + iota
	panel
	raise
	rule
	hair
	text
	muted
	ink
	alarm
	alarmGlyph
	nodeLine
	white
	term0
	paused0 = term0 + 6
)

// luminance returns the relative luminance of WCAG 2.
func luminance(c color.RGBA) float64 {
	linear := func(v uint8) float64 {
		s := float64(v) / 255
		if s <= 0.03928 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B)
}

// contrast returns the contrast ratio of WCAG 2.
func contrast(a, b color.RGBA) float64 {
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

func TestWordsAreReadableInBothPalettes(t *testing.T) {
	for name, p := range map[string]assets.Palette{"dark": assets.Dark(), "light": assets.Light()} {
		for _, on := range []int{background, panel, raise} {
			require.GreaterOrEqual(t, contrast(p[text], p[on]), 4.5, name)
			require.GreaterOrEqual(t, contrast(p[muted], p[on]), 4.5, name)
			require.GreaterOrEqual(t, contrast(p[alarmGlyph], p[on]), 4.5, name)
		}
		for k := range 5 {
			require.GreaterOrEqual(t, contrast(p[ink], p[term0+k]), 4.5, "%s: ink on k%d", name, k)
		}
		require.GreaterOrEqual(t, contrast(p[hair], p[background]), 3.0, name)
	}
	require.Equal(t, color.RGBA{}, assets.Dark()[nodeLine])
	require.Equal(t, assets.Light()[ink], assets.Light()[nodeLine])
}

func TestEachInkIsReadableOnItsTintAndOnACard(t *testing.T) {
	tints := map[int]int{colors.AccentInk: colors.AccentTint, colors.SoftInk: colors.SoftTint, alarmGlyph: colors.AlarmTint}
	for k := range colors.DataColors {
		tints[colors.DataInk+k] = paused0 + k
	}
	for _, dark := range []bool{false, true} {
		readable := func(words, on int) {
			a, b := colors.Table[words], colors.Table[on]
			assert.GreaterOrEqual(t, contrast(a.In(dark), b.In(dark)), 4.5, "%s on %s, dark: %t", a.Name, b.Name, dark)
		}
		for words, tint := range tints {
			readable(words, tint)
			readable(words, panel)
			readable(words, background)
		}
		for _, solid := range []int{colors.Accent, colors.Soft, alarm, text} {
			readable(panel, solid)
		}
		readable(white, term0+5)
	}
}

func TestHex(t *testing.T) {
	require.Equal(t, "#0D121C", assets.Hex(assets.Dark()[background]))
	require.Equal(t, "#EEF1F7", assets.Hex(assets.Light()[background]))
	require.Equal(t, "transparent", assets.Hex(assets.Dark()[nodeLine]))
}

// The widths come from a generated table; the fonts themselves are the judge.
func TestWidthsAgreeWithTheFonts(t *testing.T) {
	for face := range assets.Faces {
		font, err := truetype.Parse(assets.Font(face))
		require.NoError(t, err)
		em := font.FUnitsPerEm()
		for r := rune(0x20); r < 0x2800; r++ {
			index := font.Index(r)
			if index == 0 {
				continue
			}
			own, ok := assets.FaceFor(face, r)
			require.True(t, ok && own == face, "%U in face %d", r, face)
			want := float64(font.HMetric(64*64, index).AdvanceWidth) / (64 * 64)
			require.InDelta(t, want, assets.Advance(face, r), 0.0005, "%U in face %d (em %d)", r, face, em)
		}
	}
	require.InDelta(t, 3*600.0/1000*12, assets.Width(4, 12, "a1‖"), 0.001)
	require.Zero(t, assets.Width(0, 12, ""))
}

func TestDigitsAreTabular(t *testing.T) {
	for face := range assets.Faces {
		for digit := '1'; digit <= '9'; digit++ {
			require.Equal(t, assets.Advance(face, '0'), assets.Advance(face, digit), "%c in face %d", digit, face)
		}
	}
}

func TestEveryFaceHasTheRunesOfTheInterface(t *testing.T) {
	for _, r := range "AZaz09 “”‘’…–—‖×·→←↑↓⇒✓✗●○◆■▲▶◀≤≥≠≈αβΔ∅äß−‘’" {
		for face := range assets.Faces {
			_, ok := assets.FaceFor(face, r)
			require.True(t, ok, "%c (%U) in face %d", r, r, face)
		}
	}
	_, ok := assets.FaceFor(0, '龍')
	require.False(t, ok)
}

func TestFontsAreSmallAndLicensed(t *testing.T) {
	total := 0
	for face := range assets.Faces {
		total += len(assets.Font(face))
	}
	require.Less(t, total, 150_000, "the fonts are part of what a visitor loads")
	for _, family := range []string{"inter", "jetbrains-mono"} {
		licence, err := os.ReadFile("fonts/" + family + "-OFL.txt")
		require.NoError(t, err)
		require.Contains(t, string(licence), "SIL Open Font License, Version 1.1")
	}
}

// TestHeavyMonoIsSpared: terms, times and values that matter are plain; what else is in them is drawn in the medium weight.
func TestHeavyMonoIsSpared(t *testing.T) {
	const medium, bold = 4, 6
	face, ok := assets.FaceFor(bold, 'ö')
	require.True(t, ok)
	require.Equal(t, medium, face)
	require.Equal(t, assets.Advance(bold, 'o'), assets.Advance(bold, 'ö'))
}
