package main

import (
	"io"

	"tabletop/assets"
	"tabletop/engine/trace"
)

var spareLetters fallbackFont

func init() { assets.SetFallback(&spareLetters) }

// warnOfLackingLetters lists the letters that the exported pictures show as boxes, because no font has them. It
// recommends otherForm, an export format in which a browser draws the text.
func warnOfLackingLetters(w io.Writer, otherForm string) {
	const most = 12
	lacking := spareLetters.TakeLacking()
	if len(lacking) == 0 {
		return
	}
	say(w, "tabletop: the fonts lack %s, such as %q, which the picture shows as boxes; "+
		"use --to %s, or save the picture from the page\n",
		trace.Counted(len(lacking), "letter"), string(lacking[:min(len(lacking), most)]), otherForm)
}
