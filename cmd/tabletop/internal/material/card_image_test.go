package material

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

// photoWith returns a black JPEG of 32 by 16 pixels that has a white top left corner and the given Exif metadata.
func photoWith(t *testing.T, exif string) []byte {
	picture := image.NewGray(image.Rect(0, 0, 32, 16))
	for i := range 64 {
		picture.Set(i%8, i/8, color.White)
	}
	var file bytes.Buffer
	require.NoError(t, jpeg.Encode(&file, picture, nil))
	exif = "Exif\x00\x00" + exif
	return slices.Concat(file.Bytes()[:2], []byte{0xff, 0xe1, 0, byte(len(exif) + 2)}, []byte(exif), file.Bytes()[2:])
}

func brightness(picture image.Image, at image.Point) int {
	return int(color.GrayModel.Convert(picture.At(at.X, at.Y)).(color.Gray).Y)
}

func TestAPhotoIsTurnedUprightAndLosesItsMetadata(t *testing.T) {
	for orientation, corner := range map[rune]image.Point{
		1: {0, 0}, 2: {31, 0}, 3: {31, 15}, 4: {0, 15}, 5: {0, 0}, 6: {15, 0}, 7: {15, 31}, 8: {0, 31}, 99: {0, 0},
	} {
		const header, tag = "MM\x00*\x00\x00\x00\x08\x00\x01", "\x01\x12\x00\x03\x00\x00\x00\x01\x00"
		cleaned, err := cleanImage(photoWith(t, header+tag+string(orientation)+"\x00\x00\x00\x00\x00\x00a location"))
		require.NoError(t, err)
		assert.NotContains(t, string(cleaned), "a location")
		picture, err := jpeg.Decode(bytes.NewReader(cleaned))
		require.NoError(t, err)
		assert.Equal(t, 5 <= orientation && orientation <= 8, picture.Bounds().Dx() == 16, orientation)
		assert.Greater(t, brightness(picture, corner), 200, orientation)
		assert.Less(t, brightness(picture, image.Pt(12, 12)), 50, orientation)
	}
	_, err := cleanImage(photoWith(t, "MM\x00*\x7f\xff\xff\xff"))
	assert.NoError(t, err, "damaged metadata")
}

func TestTheCardsOfATalk(t *testing.T) {
	text, err := os.ReadFile("testdata/cards/cards.course")
	require.NoError(t, err)
	c, err := Pack("testdata/cards", "cards.course", string(text), scenes.Outlines())
	require.NoError(t, err)

	stored, err := os.ReadFile("testdata/cards/photo.jpg")
	require.NoError(t, err)
	onItsSide, err := jpeg.DecodeConfig(bytes.NewReader(stored))
	require.NoError(t, err)
	photo, err := bodyOf(c.Cards[3])
	require.NoError(t, err)
	assert.Equal(t, image.Pt(onItsSide.Height, onItsSide.Width), photo.Image.Bounds().Size())

	graph, err := bodyOf(c.Cards[5])
	require.NoError(t, err)
	assert.Equal(t, 255, brightness(graph.Image, image.Point{}))

	assert.Equal(t, "https://example.org/?a=1&b=2", c.Cards[7].Blocks[0].Spans[0].Link)
	require.Len(t, CardWarnings(c), 1)
	assert.Regexp(t, "line 7 .*`image FILE : DESCRIPTION`", CardWarnings(c)[0])
}

func TestASlideHasTheWholeAddressOfALink(t *testing.T) {
	for typed, want := range map[string]string{
		"[example](https://example.org/a#b)": "example (https://example.org/a#b)",
		"[a *b*](https://example.org/c)":     "a b (https://example.org/c)",
		"https://example.org/a":              "https://example.org/a",
		"www.example.org":                    "www.example.org",
	} {
		shown := ""
		for _, span := range linesOf(parseMarkdown(typed), 0, "")[0].Spans {
			shown += span.Text
		}
		assert.Equal(t, want, shown)
	}
}
