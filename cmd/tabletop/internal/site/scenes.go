package site

import (
	"encoding/json"
	"fmt"
	"maps"
	neturl "net/url"
	"os"
	"path/filepath"
	"slices"

	"tabletop/scenes"
)

// extraScene is a scene file of the user's that the page offers beside its own.
type extraScene struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}

// sceneList is the page's list of extra scenes.
const sceneList = "extra/scenes.json"

// offered are the scene files of a directory, and what is wrong with some of them, one line each. A broken file stays in
// the list, so that the page names it too, each time it is loaded.
type offered struct {
	files    map[string]string // path on the disk by name in the site
	list     []extraScene
	scenes   []*scenes.Scene // those that can be read
	problems []string
}

// WithScenes returns the page with the scene files of a directory, if one is named, and their problems, one line each.
func (p *Page) WithScenes(dir string) (with *Page, problems []string, err error) {
	with = &Page{Files: maps.Clone(p.Files), Inline: p.Inline}
	if with.own, err = extraScenes(dir); err != nil {
		return nil, nil, err
	}
	with.Files[sceneList], err = json.Marshal(with.own.list)
	return with, with.own.problems, err
}

// read returns the files by their names in the site.
func (o offered) read() (files map[string][]byte, err error) {
	files = map[string][]byte{}
	for name, file := range o.files {
		if files[name], err = os.ReadFile(file); err != nil {
			return nil, err
		}
	}
	return files, nil
}

func extraScenes(dir string) (offered, error) {
	all := offered{files: map[string]string{}, list: []extraScene{}}
	if dir == "" {
		return all, nil
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return all, err
	}
	taken := map[string]string{}
	for _, sc := range scenes.Catalogue() {
		taken[sc.ID] = "a scene of Tabletop"
	}
	for _, e := range entries {
		if !slices.Contains([]string{".txtar", ".scene", ".txt"}, filepath.Ext(e.Name())) || e.IsDir() {
			continue
		}
		file := filepath.Join(dir, e.Name())
		sc, err := readScene(e.Name(), file)
		if err != nil {
			all.problems = append(all.problems, err.Error())
		} else if other, known := taken[sc.ID]; known {
			all.problems = append(all.problems, fmt.Sprintf("%s: left out: %s has the id %s already", e.Name(), other, sc.ID))
			continue
		}
		if err == nil {
			taken[sc.ID], all.scenes = e.Name(), append(all.scenes, sc)
		}
		url := "extra/" + e.Name()
		all.files[url] = file
		all.list = append(all.list, extraScene{e.Name(), (&neturl.URL{Path: url}).String()})
	}
	return all, nil
}

func readScene(name, file string) (*scenes.Scene, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return scenes.Parse(name, text)
}
