package site

import (
	"cmp"
	"fmt"
	"html"
	"maps"
	"strings"

	"tabletop/cmd/tabletop/internal/course"
	"tabletop/scenes"
)

const (
	// firstScene is what the page opens where its address names no other, and what index.html introduces.
	firstScene = "kudu-3266"
	// The front page plays the step that leads to this stop: reports fill a master's memory.
	exampleScene, exampleStop = "soft-state", 6
)

// listed returns the page's files, with what index.html says of the lessons in the place of its markers. The words are the scenes'
// own, so they stay the same when the simulator has come.
func (p *Page) listed() (map[string][]byte, error) {
	list, err := course.List(p.own.scenes, scenes.Catalogue(), p.own.course)
	if err != nil {
		return nil, err
	}
	first, err := scenes.Find(firstScene)
	if err != nil {
		return nil, err
	}
	example, err := exampleCaption()
	if err != nil {
		return nil, err
	}
	files := maps.Clone(p.Files)
	files["index.html"] = []byte(strings.NewReplacer(
		"<!-- lessons -->", string(list),
		"<!-- example -->", example,
		"<!-- headline -->", html.EscapeString(cmp.Or(first.Question, first.Variants[0].Text)),
		"<!-- story -->", html.EscapeString(first.Story),
	).Replace(string(files["index.html"])))
	return files, nil
}

// exampleCaption returns the caption of the front page's example: which step to play, and what to watch meanwhile.
func exampleCaption() (string, error) {
	sc, err := scenes.Find(exampleScene)
	if err != nil {
		return "", err
	}
	run, err := sc.Run(scenes.Options{})
	if err != nil {
		return "", err
	}
	return fmt.Sprintf(`<p id="hero-caption" data-scene="%s" data-stop="%d">%s</p>`, exampleScene, exampleStop, html.EscapeString(run.Stops[exampleStop-1].Watch)), nil
}
