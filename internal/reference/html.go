package reference

import (
	"fmt"
	"html"
	"strings"

	"tabletop/internal/colors"
	"tabletop/render/draw"
)

// HTML returns a sentence as HTML, with all its text escaped. A reference carries its whole style, so the result needs
// no style sheet. Its colours follow the page's theme, and are the light ones in a document that has no theme.
func HTML(sentence string, references []Reference) string {
	const disc = "display:inline-block;min-width:1.3em;margin-right:.25em;border-radius:1em;font-size:.8em;" +
		"line-height:1.3;text-align:center;vertical-align:.1em;print-color-adjust:exact"
	var out strings.Builder
	for _, span := range Split(sentence, references) {
		r := span.Reference
		if r == nil {
			out.WriteString(html.EscapeString(span.Text))
			continue
		}
		fmt.Fprintf(&out, `<b style="color:%s">`, cssColor(r.Ink))
		if r.Number > 0 {
			fmt.Fprintf(&out, `<span aria-hidden="true" style="%s;background:%s;color:%s">%d</span>`,
				disc, cssColor(r.Solid), cssColor(r.OnSolid), r.Number)
		}
		out.WriteString(html.EscapeString(span.Text) + "</b>")
	}
	return out.String()
}

func cssColor(token draw.Token) string {
	color := colors.Table[token]
	return fmt.Sprintf("var(--%s,%s)", color.Name, color.Hex(false))
}
