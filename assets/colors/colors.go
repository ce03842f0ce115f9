// Package colors is the one table of the product's colours. The pictures and the page's style sheet both come from it.
package colors

import "image/color"

// Color is one named colour, with its value in each theme.
type Color struct {
	Name        string // Name is that of the CSS custom property, without the dashes.
	light, dark uint32
}

// transparent stands in the table for a colour that paints nothing.
const transparent = 1 << 24

// In returns the colour's value in the dark or the light theme.
func (c Color) In(dark bool) color.RGBA {
	rgb := c.light
	if dark {
		rgb = c.dark
	}
	if rgb == transparent {
		return color.RGBA{}
	}
	return color.RGBA{R: uint8(rgb >> 16), G: uint8(rgb >> 8), B: uint8(rgb), A: 0xFF}
}

// DataColors is the number of colours that tell tablets, terms and values apart.
const DataColors = 6

// These are the places in Table of the colours that package draw has no names for. They come behind the 25
// colours of a palette, and behind draw.Red.
const (
	Accent = 26 + iota
	AccentTint
	AccentInk
	Soft
	SoftTint
	SoftInk
	AlarmTint
	Gold
	Shadow
	DataInk // DataInk is the first of DataColors inks.
	Count   = DataInk + DataColors
)

// Table is indexed by draw.Token. A role such as the accent has a solid colour, a tint, and an ink for words on that tint.
var Table = [Count]Color{
	{"", transparent, transparent},
	{"bg", 0xEEF1F7, 0x0D121C},    // the stage
	{"panel", 0xFFFFFF, 0x1C2536}, // a card
	{"raise", 0xEBEEF4, 0x111826}, // a disk or a plain tag, inside a card
	{"rule", 0xB9C2D3, 0x3A465E},  // hairlines and idle links
	{"hair", 0x77839A, 0x8491A9},  // outlines that carry meaning
	{"text", 0x151C2C, 0xF1F4F9},
	{"muted", 0x4D586C, 0xAEB8CA},
	{"ink", 0x151C2C, 0x151C2C}, // words on a solid data colour, and the crown
	{"alarm", 0xD32B20, 0xFF8577},
	{"alarmtext", 0xAD1F12, 0xFFB4AA},
	{"nodeline", 0x151C2C, transparent},
	{"white", 0xFFFFFF, 0xFFFFFF},

	// The solid data colours.
	{"k0", 0x56B4E9, 0x56B4E9},
	{"k1", 0xF0A81E, 0xF0A81E},
	{"k2", 0x2FBE92, 0x2FBE92},
	{"k3", 0xDE8DBB, 0xDE8DBB},
	{"k4", 0xE0D42E, 0xE3DA45},
	{"k5", 0x0072B2, 0x1478BC},

	// Their tints.
	{"p0", 0xD6EDFB, 0x14364C},
	{"p1", 0xFDEBC4, 0x42320F},
	{"p2", 0xD2F3E7, 0x113A2F},
	{"p3", 0xF9E0EE, 0x43233A},
	{"p4", 0xF7F5C2, 0x3A3912},
	{"p5", 0xBBD6EC, 0x0C2A4A},

	{"red", 0xD01432, 0xD01432}, // draw.Red

	Accent:     {"accent", 0x2452E0, 0x86A4FF},
	AccentTint: {"accent-tint", 0xE2EAFF, 0x1F2F5C},
	AccentInk:  {"accent-ink", 0x1C42B8, 0xB9CAFF},
	Soft:       {"soft", 0x7344E0, 0xB59CFA},
	SoftTint:   {"soft-tint", 0xEDE6FE, 0x2A2250},
	SoftInk:    {"soft-ink", 0x5529BC, 0xD0BFFF},
	AlarmTint:  {"alarm-tint", 0xFDE7E4, 0x481F1E},
	Gold:       {"gold", 0xFFC42E, 0xFFC42E},
	Shadow:     {"shadow", 0x151C2C, 0x000000},

	DataInk: {"i0", 0x0A5A87, 0xA5DAF7},
	{"i1", 0x7A4E00, 0xFBD484},
	{"i2", 0x06603F, 0x8FE5C8},
	{"i3", 0x8F2563, 0xF5C1DF},
	{"i4", 0x5C5800, 0xF0EA94},
	{"i5", 0x04426B, 0x9CCBF0},
}
