package site

import (
	"bytes"
	"maps"

	"tabletop/cmd/tabletop/internal/course"
	"tabletop/scenes"
)

// listMarker is where index.html gets the list of lessons.
const listMarker = "<!-- lessons -->"

// listed returns the page's files with the lessons listed in index.html.
func (p *Page) listed() (map[string][]byte, error) {
	list, err := course.List(p.own.scenes, scenes.Catalogue())
	if err != nil {
		return nil, err
	}
	files := maps.Clone(p.Files)
	files["index.html"] = bytes.Replace(files["index.html"], []byte(listMarker), list, 1)
	return files, nil
}
