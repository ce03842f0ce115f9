package reference

import (
	"fmt"
	"html"
	"strings"

	"tabletop/assets/colors"
	"tabletop/render/draw"
)

// Inks returns the colour of the reference's words, and that of the digits on its number's disc.
func (r Reference) Inks() (words, digits draw.Token) {
	for _, l := range colors.ReferenceLooks() {
		if draw.Token(l.Solid) == r.Color {
			return draw.Token(l.Ink), draw.Token(l.Digits)
		}
	}
	return draw.Text, draw.Panel
}

// ColorName returns the name by which [colors.ReferenceStyleSheet] knows the reference's colour.
func (r Reference) ColorName() string { return colors.Table[r.Color].Name }

// HTML returns a sentence as HTML for [colors.ReferenceStyleSheet], with all its text escaped.
func HTML(sentence string, references []Reference) string {
	var out strings.Builder
	for _, span := range Split(sentence, references) {
		text, number := html.EscapeString(span.Text), ""
		if span.Reference == nil {
			out.WriteString(text)
			continue
		}
		if span.Reference.Number > 0 {
			number = fmt.Sprintf(` data-number="%d"`, span.Reference.Number)
		}
		fmt.Fprintf(&out, `<b class="reference" data-color="%s"%s>%s</b>`, span.Reference.ColorName(), number, text)
	}
	return out.String()
}
