package part

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/colors"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
)

// Tone is what a colour means.
type Tone uint8

// These are the tones besides those of data.
const (
	Plain  Tone = iota
	Quiet       // Quiet is for structure, and for what is not the point.
	Accent      // Accent says to look here, or to press.
	Soft        // Soft is for a node's memory, and for the reports that fill it.
	Alarm       // Alarm is for what is wrong or lost.
	firstData
)

// Data returns the tone of a tablet, a term or a value. The tones repeat after six.
func Data[N int | uint32 | uint64](n N) Tone { return firstData + Tone(n%colors.DataColors) }

// IsData reports whether the tone is that of a tablet, a term or a value.
func (t Tone) IsData() bool { return t >= firstData }

// OfValue returns the tone of a value that a client has written. A value that names a colour gets the nearest one, and
// others get one from their last digit or letter.
func OfValue(value string) Tone {
	if value == "" || value == vocab.NoChange {
		return Plain
	}
	// By their last letters, the two buyers in the lessons would be hard to tell apart without red and green.
	nearest := map[string]string{"alice": "orange", "bob": "blue", "red": "pink", "purple": "pink"}
	named := []string{"blue", "orange", "green", "pink", "yellow"}
	if i := slices.Index(named, cmp.Or(nearest[value], value)); i >= 0 {
		return Data(i)
	}
	// The last digit distinguishes values such as v1=1 and v1=2, or the proposals of node1 and node4.
	if digit := strings.LastIndexAny(value, "0123456789"); digit >= 0 {
		return Data(int(value[digit]-'0') + colors.DataColors - 1)
	}
	return Data(int(value[len(value)-1]))
}

// The colours of surfaces and lines, by the names that the parts use for them.
const (
	stageColor = draw.Background
	cardColor  = draw.Panel
	wellColor  = draw.Raise
	lineColor  = draw.Rule
	wireColor  = draw.Hair
	goldColor  = colors.Gold
)

// palette has the colours of one tone.
type palette struct {
	solid, onSolid draw.Token
	tint, ink      draw.Token
	outline        draw.Token
}

func (t Tone) palette() palette {
	switch t {
	case Plain:
		return palette{solid: draw.Text, onSolid: cardColor, tint: cardColor, ink: draw.Text, outline: lineColor}
	case Quiet:
		return palette{solid: draw.Muted, onSolid: cardColor, tint: wellColor, ink: draw.Muted, outline: lineColor}
	case Accent:
		return role(colors.Accent, cardColor, colors.AccentTint, colors.AccentInk)
	case Soft:
		return role(colors.Soft, cardColor, colors.SoftTint, colors.SoftInk)
	case Alarm:
		return role(draw.Alarm, cardColor, colors.AlarmTint, draw.AlarmGlyph)
	}
	n := uint32(t - firstData)
	return role(draw.Term(n), draw.TermInk(n), draw.PausedTerm(n), colors.DataInk+draw.Token(n))
}

func role(solid, onSolid, tint, ink draw.Token) palette {
	return palette{solid: solid, onSolid: onSolid, tint: tint, ink: ink, outline: solid}
}

// State says how a value, a tag or a bar stands.
type State uint8

// These are the states.
const (
	Bare     State = iota // Bare has words only.
	Held                  // Held is there, and has a tint.
	Loud                  // Loud is the subject, or has just changed. It has a solid colour.
	Pending               // Pending is there, but not yet in effect. It has dashes and no tint.
	Absent                // Absent is lacked, lost or not yet there. It has only dashes.
	Frozen                // Frozen belongs to a paused node, and is hatched.
	Inferred              // Inferred is stated by no log line, and is filled with dots.
)

// surface returns how a box of a tone is filled and outlined in a state, and the colour of the words on it.
func (p *Pen) surface(tone Tone, state State) (draw.Style, draw.Token) {
	c := tone.palette()
	held := p.stroke(c.outline, hairline)
	held.Fill = draw.Solid(c.tint)
	absent := p.dashed(c.outline)
	switch state {
	case Held:
		return held, c.ink
	case Loud:
		return filled(c.solid), c.onSolid
	case Pending:
		absent.Fill = draw.Solid(cardColor)
		return absent, c.ink
	case Absent:
		if tone == Alarm {
			absent.Fill = held.Fill
		} else if tone == Plain {
			return absent, draw.Muted
		}
		return absent, c.ink
	case Frozen:
		held.Hatch = draw.Fade(wireColor, 0.4)
		return held, c.ink
	case Inferred:
		held.Fill, held.Dots = draw.Color{}, draw.Solid(c.solid)
		return held, c.ink
	}
	return draw.Style{}, c.ink
}
