package site

import (
	"fmt"
	"html"
	"strings"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/export/frontexample"
	"tabletop/internal/export/inlinepicture"
)

// exampleHTML runs the front page's example, and returns the HTML of its pictures, its caption and its button.
// wasm/page/course/example.js goes from one picture to the next.
func exampleHTML() (string, error) {
	example, err := frontexample.Play()
	if err != nil {
		return "", err
	}
	stops := example.Run.Stops
	var pictures strings.Builder
	for i, stop := range stops {
		still := inlinepicture.StillAt(&example.Story, i+1)
		picture := frontexample.Sizes.Draw(fmt.Sprint("example-", i), stop.Caption, still.Bare)
		fmt.Fprintf(&pictures, `<div aria-hidden="%t" data-action="%s" data-caption="%s">%s</div>`,
			i > 0, html.EscapeString(stop.Watch), html.EscapeString(stop.Caption), picture)
	}
	const figure = `<div id="hero">%s</div><figcaption><p id="hero-caption" aria-live="polite">%s</p>` +
		`<button id="hero-act" type="button" hidden>%s</button></figcaption>`
	return fmt.Sprintf(figure, &pictures, html.EscapeString(stops[0].Caption), html.EscapeString(stops[1].Watch)), nil
}

// frontPreview returns the picture that other sites show with a link to the front page.
func frontPreview() ([]byte, error) {
	sc, err := frontexample.Scene()
	if err != nil {
		return nil, err
	}
	return material.NewArticle(sc).Preview()
}
