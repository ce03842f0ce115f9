package main

import (
	"io"

	"tabletop/assets"
	"tabletop/cmd/tabletop/internal/letters"
	"tabletop/engine/trace"
)

var spareLetters letters.Fallback

func init() { assets.SetFallback(&spareLetters) }

// warnOfLackingLetters names the letters that the pictures just written show as boxes. It advises another form
// of the same export, in which a browser draws them.
func warnOfLackingLetters(w io.Writer, otherForm string) {
	const most = 12
	lacking := spareLetters.TakeLacking()
	if len(lacking) == 0 {
		return
	}
	say(w, "tabletop: the fonts lack %s, such as %q, which the picture shows as boxes; use --to %s, or save the picture from the page\n",
		trace.Counted(len(lacking), "letter"), string(lacking[:min(len(lacking), most)]), otherForm)
}
