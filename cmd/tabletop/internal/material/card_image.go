package material

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"

	"github.com/bep/imagemeta"
	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"
)

// cleanImage re-encodes a PNG or a JPEG, so that it looks the same in the page, the slides and the handout. It rotates
// the image upright and puts it on a white background. It drops all metadata, which could reveal where a photo was
// taken.
func cleanImage(content []byte) ([]byte, error) {
	picture, format, err := image.Decode(bytes.NewReader(content))
	if err != nil {
		return nil, fmt.Errorf("the image is damaged: %w", err)
	}
	var out bytes.Buffer
	if format == "jpeg" {
		err = jpeg.Encode(&out, uprightOnWhite(picture, orientationOf(content, imagemeta.JPEG)), &jpeg.Options{Quality: 90})
	} else {
		err = png.Encode(&out, uprightOnWhite(picture, orientationOf(content, imagemeta.PNG)))
	}
	return out.Bytes(), err
}

// orientationOf returns the value of an image's Exif Orientation tag, or 0 if the image has none.
func orientationOf(content []byte, format imagemeta.ImageFormat) (orientation uint16) {
	// Ignore the error: browsers also show an image whose metadata is damaged.
	_, _ = imagemeta.Decode(imagemeta.Options{
		R:           bytes.NewReader(content),
		ImageFormat: format,
		Sources:     imagemeta.EXIF,
		HandleTag: func(tag imagemeta.TagInfo) error {
			if tag.Tag == "Orientation" {
				orientation, _ = tag.Value.(uint16)
			}
			return nil
		},
	})
	return orientation
}

func uprightOnWhite(picture image.Image, orientation uint16) image.Image {
	bounds := picture.Bounds()
	w, h := float64(bounds.Dx()), float64(bounds.Dy())
	transform, mustTurn := map[uint16]f64.Aff3{
		2: {-1, 0, w, 0, 1, 0},  // Mirror left and right.
		3: {-1, 0, w, 0, -1, h}, // Rotate by 180 degrees.
		4: {1, 0, 0, 0, -1, h},  // Mirror top and bottom.
		5: {0, 1, 0, 1, 0, 0},   // Mirror at the main diagonal.
		6: {0, -1, h, 1, 0, 0},  // Rotate clockwise.
		7: {0, -1, h, -1, 0, w}, // Mirror at the other diagonal.
		8: {0, 1, 0, -1, 0, w},  // Rotate anticlockwise.
	}[orientation]
	if known, ok := picture.(interface{ Opaque() bool }); ok && known.Opaque() && !mustTurn {
		return picture
	}
	if liesOnItsSide := transform[1] != 0; liesOnItsSide {
		bounds = image.Rect(0, 0, bounds.Dy(), bounds.Dx())
	}
	out := image.NewRGBA(bounds)
	draw.Draw(out, bounds, image.White, image.Point{}, draw.Src)
	if mustTurn {
		draw.NearestNeighbor.Transform(out, transform, picture, picture.Bounds(), draw.Over, nil)
	} else {
		draw.Draw(out, bounds, picture, image.Point{}, draw.Over)
	}
	return out
}
