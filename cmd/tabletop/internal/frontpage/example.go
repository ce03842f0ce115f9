// Package frontpage writes the parts of the front page that come from scenes: its example, and the list of lessons.
package frontpage

import (
	_ "embed"
	"fmt"
	"html"
	"strings"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/inlinepicture"
	"tabletop/render/draw"
	"tabletop/scenes"
)

//go:embed example.scene
var exampleText []byte

var exampleSizes = inlinepicture.Sizes{Wide: draw.Point{X: 820, Y: 340}, Narrow: draw.Point{X: 390, Y: 330}}

func exampleScene() (*scenes.Scene, error) { return scenes.Parse("example.scene", exampleText) }

// Example runs the front page's example, and returns the HTML of its pictures, its caption and its button.
// wasm/page/course/example.js goes from one picture to the next.
func Example() (string, error) {
	sc, err := exampleScene()
	if err != nil {
		return "", err
	}
	lesson, err := material.Play(sc, scenes.Options{})
	if err != nil {
		return "", err
	}
	stops := lesson.Run.Stops
	var pictures strings.Builder
	for i, stop := range stops {
		picture := exampleSizes.Draw(fmt.Sprint("example-", i), stop.Caption, inlinepicture.StillAt(&lesson.Story, i+1).Bare)
		fmt.Fprintf(&pictures, `<div aria-hidden="%t" data-action="%s" data-caption="%s">%s</div>`,
			i > 0, html.EscapeString(stop.Watch), html.EscapeString(stop.Caption), picture)
	}
	const figure = `<div id="hero">%s</div><figcaption><p id="hero-caption" aria-live="polite">%s</p>` +
		`<button id="hero-act" type="button" hidden>%s</button></figcaption>`
	return fmt.Sprintf(figure, &pictures, html.EscapeString(stops[0].Caption), html.EscapeString(stops[1].Watch)), nil
}

// Preview returns the picture that other sites show with a link to the front page.
func Preview() ([]byte, error) {
	sc, err := exampleScene()
	if err != nil {
		return nil, err
	}
	return material.NewArticle(sc).Preview()
}
