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

// cleanImage writes a PNG or a JPEG anew, so that it looks the same in the page, the slides and the handout. It is
// turned upright and put on white. Only its pixels are kept, because metadata can tell where a photo was taken.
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

// orientationOf returns the value of Exif's tag, 0 if there is none.
func orientationOf(content []byte, format imagemeta.ImageFormat) (orientation uint16) {
	// Browsers show an image whose metadata is damaged, so that is no error here either.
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
		2: {-1, 0, w, 0, 1, 0},  // mirror left and right
		3: {-1, 0, w, 0, -1, h}, // turn by half
		4: {1, 0, 0, 0, -1, h},  // mirror top and bottom
		5: {0, 1, 0, 1, 0, 0},   // mirror at the main diagonal
		6: {0, -1, h, 1, 0, 0},  // turn clockwise
		7: {0, -1, h, -1, 0, w}, // mirror at the other diagonal
		8: {0, 1, 0, -1, 0, w},  // turn anticlockwise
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
