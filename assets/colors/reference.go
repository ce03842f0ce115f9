package colors

import (
	"fmt"
	"slices"
	"strings"
	"sync"
)

// ReferenceLook has the colours of words that refer to a thing in a picture, as places in Table.
type ReferenceLook struct {
	Solid  int // the thing, and the disc of its number
	Ink    int // the words
	Digits int // the digits on the disc
}

// ReferenceLooks returns a look for each colour that a thing can have.
var ReferenceLooks = sync.OnceValue(func() []ReferenceLook {
	place := func(name string) int { return slices.IndexFunc(Table[:], func(c Color) bool { return c.Name == name }) }
	all := []ReferenceLook{
		{Solid: Accent, Ink: AccentInk, Digits: place("panel")},
		{Solid: Soft, Ink: SoftInk, Digits: place("panel")},
		{Solid: place("alarm"), Ink: place("alarmtext"), Digits: place("panel")},
	}
	for n, digits := range [DataColors]string{"ink", "ink", "ink", "ink", "ink", "white"} {
		all = append(all, ReferenceLook{Solid: place("k0") + n, Ink: DataInk + n, Digits: place(digits)})
	}
	return all
})

// ReferenceStyleSheet has the rules for references in any document. The number is drawn by these rules too, so that the
// text of a sentence stays the same for a screen reader and for the clipboard.
func ReferenceStyleSheet() string {
	var out strings.Builder
	out.WriteString(`.reference{font-weight:700}
.reference[data-number]::before{content:attr(data-number);content:attr(data-number) / "";display:inline-block;
min-width:1.35em;margin-right:.3em;border-radius:1em;font-size:.72em;line-height:1.35;text-align:center;
vertical-align:.13em;print-color-adjust:exact}
`)
	for _, l := range ReferenceLooks() {
		solid, ink, digits := Table[l.Solid].Name, Table[l.Ink].Name, Table[l.Digits].Name
		fmt.Fprintf(&out, ".reference[data-color=%s]{color:var(--%s)}\n", solid, ink)
		fmt.Fprintf(&out, ".reference[data-color=%s]::before{background:var(--%[1]s);color:var(--%s)}\n", solid, digits)
	}
	return out.String()
}
