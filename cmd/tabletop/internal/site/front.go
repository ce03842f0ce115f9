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
	// firstScene is the scene that index.html introduces, and that the page opens if its address names none.
	firstScene   = "kudu-3266"
	exampleScene = "soft-state"
)

// exampleStops are the stops that the front page plays in turn. The masters crash, restart with empty memory and refuse
// to create a table. Then the servers' reports rebuild the lost state.
var exampleStops = []int{2, 3, 4, 6}

// withLessonList returns the page's files with the placeholders in index.html filled in: the list of lessons, the
// example's caption, and the first lesson's headline and introduction. These texts are taken from the scenes, so that
// they match what the page shows once the simulator has loaded.
func (p *Page) withLessonList() (map[string][]byte, error) {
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

// withOwnHeading replaces the front page's heading with the title and the introduction of a course.
func withOwnHeading(page string, c *scenes.Course) string {
	if c == nil || c.Title+c.Intro == "" {
		return page
	}
	title, intro := html.EscapeString(cmp.Or(c.Title, "The course")), html.EscapeString(c.Intro)
	return stockHeading.ReplaceAllLiteralString(page, `<hgroup id="front-heading"><h1>`+title+`</h1><p>`+intro+`</p></hgroup>`)
}

// exampleCaption returns the HTML caption of the front page's example. It shows the first stop's text, and its
// attributes list the stops to play and what to watch in each.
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
		steps = append(steps, step{Stop: stop, Watch: cmp.Or(run.Stops[stop-1].Watch, run.Stops[stop-1].Caption)})
	}
	listed, err := json.Marshal(steps)
	return fmt.Sprintf(`<p id="hero-caption" data-scene="%s" data-steps="%s">%s</p>`,
		exampleScene, html.EscapeString(string(listed)), html.EscapeString(run.Stops[exampleStops[0]-1].Caption)), err
}
