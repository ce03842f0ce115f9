package site

import (
	"cmp"
	"html"
	"maps"
	"regexp"

	"tabletop/cmd/internal/webpage"
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

const (
	siteTitle       = "Tabletop: see how replicated systems fail"
	siteDescription = "Step through documented failures of replicated systems: real raft, real traces, in your browser."
)

func (p *Page) lessonList() List {
	return newList(p.own.scenes, scenes.Catalogue(), p.own.chosen())
}

// front returns the parts of the front page that come from scenes. The function articleOf returns the address of a
// scene's article, or "" for none.
func (p *Page) front(list List, site Address, articleOf func(id string) string) (front webpage.Front, err error) {
	own := cmp.Or(p.own.chosen(), &course.Course{})
	front.Preview = material.PreviewTags(cmp.Or(own.Title, siteTitle), cmp.Or(own.Intro, siteDescription), string(site))
	if front.Lessons, err = list.HTML(articleOf); err != nil {
		return front, err
	}
	front.Example, err = exampleHTML()
	return front, err
}

// withFrontPage returns the page's files with the placeholders in index.html filled in.
func (p *Page) withFrontPage(list List, site Address, articleOf func(id string) string) (map[string][]byte, error) {
	front, err := p.front(list, site, articleOf)
	files := maps.Clone(p.Files)
	files["index.html"] = front.Into(withOwnHeading(string(files["index.html"]), p.own.chosen()))
	return files, err
}

var stockHeading = regexp.MustCompile(`(?s)<hgroup id="front-heading">.*?</hgroup>`)

// withOwnHeading replaces the front page's heading with the title and the introduction of a course.
func withOwnHeading(page string, c *course.Course) string {
	if c == nil || c.Title+c.Intro == "" {
		return page
	}
	title, intro := html.EscapeString(cmp.Or(c.Title, "The course")), html.EscapeString(c.Intro)
	return stockHeading.ReplaceAllLiteralString(page, `<hgroup id="front-heading"><h1>`+title+`</h1><p>`+intro+`</p></hgroup>`)
}
