package site

import (
	"encoding/json"
	"fmt"
	"maps"
	neturl "net/url"

	"tabletop/cmd/internal/webpage"
	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

// extraScene is one of the user's scene files, which the page offers in addition to the built-in scenes.
type extraScene struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}

// packedCourse is the path of the user's course, on a site that has one.
const packedCourse = "extra/course.json"

// offered holds what the page offers from the user's directory: its scene files and its course. The field problems has
// one line for each mistake in those files.
type offered struct {
	files    map[string][]byte // The text of each scene file, by its path in the site.
	list     []extraScene      // The entries of webpage.SceneList, including files with mistakes.
	scenes   []*scenes.Scene   // The last valid version of each scene.
	course   *course.Packed    // Nil if there is no course.
	drafts   []draft
	problems []string
}

func (p *Page) with(own offered) (with *Page, err error) {
	with = &Page{Page: webpage.Page{Files: maps.Clone(p.Files), Inline: p.Inline}, own: own, job: p.job}
	maps.Copy(with.Files, own.files)
	if own.course != nil {
		with.Files[packedCourse], err = json.Marshal(own.course)
		if err != nil {
			return nil, err
		}
	}
	with.Files[webpage.SceneList], err = json.Marshal(own.list)
	return with, err
}

// lastGood keeps the last valid version of each file. The page shows that version while the file has a mistake, so that
// its author does not lose their place. Deleted files are remembered too, because editors save by replacing a file.
type lastGood struct {
	scenes map[string]*scenes.Scene
	course *course.Packed
}

func (good *lastGood) offer(files []ownFile) offered {
	courses, sceneFiles := splitCourses(files)
	all, known := good.offerScenes(sceneFiles)
	good.offerCourse(&all, courses, known)
	return all
}

// offerScenes also returns the scenes that a course can name, which include the built-in ones.
func (good *lastGood) offerScenes(files []ownFile) (offered, []*scenes.Scene) {
	all := offered{files: map[string][]byte{}, list: []extraScene{}, drafts: []draft{}}
	if good.scenes == nil {
		good.scenes = map[string]*scenes.Scene{}
	}
	known, taken := scenes.Outlines(), map[string]string{}
	for _, sc := range known {
		taken[sc.ID] = "a scene of Tabletop"
	}
	for _, f := range files {
		sc, err := f.scene()
		if err == nil && taken[sc.ID] != "" {
			err = fmt.Errorf("%s: left out: %s has the id %s already", f.name, taken[sc.ID], sc.ID)
		} else {
			url := "extra/" + f.name
			all.files[url], all.list = []byte(f.text), append(all.list, extraScene{f.name, (&neturl.URL{Path: url}).String()})
		}
		if err == nil {
			good.scenes[f.name] = sc
		}
		d := all.addDraft(f, err)
		sc = good.scenes[f.name]
		if sc != nil && taken[sc.ID] == "" {
			d.ID, d.Text, d.Seed = sc.ID, sc.Text, fmt.Sprint(sc.Seed)
			taken[sc.ID], all.scenes, known = f.name, append(all.scenes, sc), append(known, sc)
		} else if d.ID = scenes.IDOf(err); d.ID != "" {
			// Keep the broken scene's id known, so that a course that names it gets no second error.
			known = append(known, &scenes.Scene{ID: d.ID})
		}
	}
	return all, known
}

func (good *lastGood) offerCourse(all *offered, files []ownFile, known []*scenes.Scene) {
	if len(files) == 0 {
		return
	}
	packed, err := files[0].course(known)
	if err == nil {
		good.course = packed
	}
	all.addDraft(files[0], err)
	all.course = good.course
	for _, f := range files[1:] {
		all.addDraft(f, fmt.Errorf("%s: left out: %s is the course already: want one in a directory", f.name, files[0].name))
	}
}

// addDraft adds a file to the list that the page polls while the user edits (o.drafts), and returns the new entry. If
// err is not nil, it also records the file's mistakes.
func (o *offered) addDraft(f ownFile, err error) *draft {
	if err != nil {
		o.problems = append(o.problems, scenes.ErrorLines(err)...)
	}
	o.drafts = append(o.drafts, draft{Name: f.name, Mistakes: mistakesOf(f, err)})
	return &o.drafts[len(o.drafts)-1]
}

// chosen returns the course, or nil if there is none.
func (o *offered) chosen() *course.Course {
	if o.course == nil {
		return nil
	}
	return &o.course.Course
}
