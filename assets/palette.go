package assets

import (
	"fmt"
	"image/color"

	"tabletop/assets/colors"
)

// Colors is how many colours a palette has.
const Colors = 25

// Palette gives every colour token its value; it is indexed by draw.Token. The first one is transparent.
type Palette [Colors]color.RGBA

// Dark returns the palette of the dark theme.
func Dark() Palette { return palette(true) }

// Light returns the palette of the light theme, made for projectors.
func Light() Palette { return palette(false) }

func palette(dark bool) (p Palette) {
	for i := range p {
		p[i] = colors.Table[i].In(dark)
	}
	return p
}

// Of returns the colour of a token. The first one behind the palette's own is red. The further ones are those of the dark
// theme if the palette's background is dark, and otherwise those of the light theme.
func (p *Palette) Of(token uint8) color.RGBA {
	const background, midGrey, red = 1, 128, Colors
	switch {
	case token < Colors:
		return p[token]
	case token >= colors.Count:
		token = red
	}
	return colors.Table[token].In(p[background].G < midGrey)
}

// Theme returns the palette of a theme by its name, false for an unknown one.
func Theme(name string) (Palette, bool) {
	switch name {
	case "dark":
		return Dark(), true
	case "light":
		return Light(), true
	}
	return Palette{}, false
}

// Names returns the names of the colours as CSS custom properties without the dashes, in the order of a palette.
func Names() (names [Colors]string) {
	for i := range names {
		names[i] = colors.Table[i].Name
	}
	return names
}

// Hex returns a colour as style sheets write it.
func Hex(c color.RGBA) string {
	if c.A == 0 {
		return "transparent"
	}
	return fmt.Sprintf("#%02X%02X%02X", c.R, c.G, c.B)
}
