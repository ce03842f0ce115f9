package site

import (
	"fmt"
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
	problems []string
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
		id, err := sceneID(e.Name(), file)
		if err != nil {
			all.problems = append(all.problems, err.Error())
		} else if other, known := taken[id]; known {
			all.problems = append(all.problems, fmt.Sprintf("%s: left out: %s has the id %s already", e.Name(), other, id))
			continue
		}
		if err == nil {
			taken[id] = e.Name()
		}
		url := "extra/" + e.Name()
		all.files[url] = file
		all.list = append(all.list, extraScene{e.Name(), (&neturl.URL{Path: url}).String()})
	}
	return all, nil
}

func sceneID(name, file string) (string, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	sc, err := scenes.Parse(name, text)
	if err != nil {
		return "", err
	}
	return sc.ID, nil
}
