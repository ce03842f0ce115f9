package site

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"tabletop/cmd/tabletop/internal/course"
	"tabletop/scenes"
)

// listMarker is where index.html gets the list of lessons.
const listMarker = "<!-- lessons -->"

// entries returns what the front page lists. The user's scenes come first, as they are why the site was made. Their pictures go by
// number, because an id may have any characters.
func (p *Page) entries() (all []course.Entry) {
	for i, sc := range p.own.scenes {
		all = append(all, course.Entry{Scene: sc, Picture: "pictures/own-" + strconv.Itoa(i+1) + ".jpg"})
	}
	for _, sc := range scenes.Catalogue() {
		all = append(all, course.Entry{Scene: sc, Picture: "pictures/" + sc.ID + ".jpg"})
	}
	return all
}

// listed returns the page's files with the lessons listed in index.html, and the scenes by the names of their pictures.
func (p *Page) listed() (files map[string][]byte, pictured map[string]*scenes.Scene, err error) {
	entries := p.entries()
	list, err := course.List(entries)
	if err != nil {
		return nil, nil, err
	}
	files, pictured = maps.Clone(p.Files), map[string]*scenes.Scene{}
	files["index.html"] = bytes.Replace(files["index.html"], []byte(listMarker), list, 1)
	for _, e := range entries {
		pictured[e.Picture] = e.Scene
	}
	return files, pictured, nil
}

// pictures draws the front page's pictures, once.
func (p *Page) pictures(pictured map[string]*scenes.Scene) (map[string][]byte, error) {
	if p.drawn != nil {
		return p.drawn, nil
	}
	drawn := map[string][]byte{}
	for _, name := range slices.Sorted(maps.Keys(pictured)) {
		picture, err := course.Thumbnail(pictured[name])
		if err != nil {
			return nil, fmt.Errorf("draw %s: %w", pictured[name].ID, err)
		}
		drawn[name] = picture
	}
	p.drawn = drawn
	return drawn, nil
}
