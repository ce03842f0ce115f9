package site

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"maps"
	"regexp"
	"strings"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/scenes"
)

const (
	// firstScene is what the page opens where its address names no other, and what index.html introduces.
	firstScene   = "kudu-3266"
	exampleScene = "soft-state"
)

// exampleStops are the steps that the front page plays in turn: the masters crash, come back with empty memories and
// refuse a table, and the servers' reports rebuild what was lost.
var exampleStops = []int{2, 3, 4, 6}

// listed returns the page's files, with what index.html says of the lessons in the place of its markers. The words are the scenes'
// own, so they stay the same when the simulator has come.
func (p *Page) listed() (map[string][]byte, error) {
	list, err := material.List(p.own.scenes, scenes.Catalogue(), p.own.chosen())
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
	).Replace(withOwnHeading(string(files["index.html"]), p.own.chosen())))
	return files, nil
}

var stockHeading = regexp.MustCompile(`(?s)<hgroup id="front-heading">.*?</hgroup>`)

// withOwnHeading opens the front page with the title and the introduction of a course.
func withOwnHeading(page string, c *scenes.Course) string {
	if c == nil || c.Title+c.Intro == "" {
		return page
	}
	title, intro := html.EscapeString(cmp.Or(c.Title, "The course")), html.EscapeString(c.Intro)
	return stockHeading.ReplaceAllLiteralString(page, `<hgroup id="front-heading"><h1>`+title+`</h1><p>`+intro+`</p></hgroup>`)
}

// exampleCaption returns the caption of the front page's example: which steps to play, what to watch in each, and the words of the first.
func exampleCaption() (string, error) {
	sc, err := scenes.Find(exampleScene)
	if err != nil {
		return "", err
	}
	run, err := sc.Run(scenes.Options{})
	if err != nil {
		return "", err
	}
	type step struct {
		Stop  int    `json:"stop"`
		Watch string `json:"watch"`
	}
	var steps []step
	for _, stop := range exampleStops {
		steps = append(steps, step{Stop: stop, Watch: run.Stops[stop-1].Watch})
	}
	listed, err := json.Marshal(steps)
	return fmt.Sprintf(`<p id="hero-caption" data-scene="%s" data-steps="%s">%s</p>`,
		exampleScene, html.EscapeString(string(listed)), html.EscapeString(run.Stops[exampleStops[0]-1].Caption)), err
}
