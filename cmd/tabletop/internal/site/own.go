package site

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/scenes"
)

// OwnScenes returns the scenes and the course in a directory, or none if dir is "". If any file has a mistake, the
// first mistake is the error.
func OwnScenes(dir string) ([]*scenes.Scene, *scenes.Course, error) {
	own, err := extraScenes(dir)
	if err == nil && len(own.problems) > 0 {
		err = errors.New(own.problems[0])
	}
	return own.scenes, own.chosen(), err
}

// Talk is a course file with the user's own scenes that it shows.
type Talk struct {
	Course *scenes.PackedCourse
	Scenes []*scenes.Scene
}

// ReadTalk reads a course file, and the scene files in its folder that it names. It returns their mistakes in problems.
func ReadTalk(file string) (talk Talk, problems []string, err error) {
	text, err := readSmall(file)
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err
	}
	if err != nil {
		return talk, nil, fmt.Errorf("%s: %w", file, err)
	}
	// Dropping the zero bytes lets the pattern below find a lesson's id even if the course file is in UTF-16.
	withoutZeros := bytes.ReplaceAll(text, []byte{0}, nil)
	beside, err := readFolder(filepath.Dir(file))
	files := slices.DeleteFunc(beside, func(f ownFile) bool {
		sc, err := f.scene()
		id := scenes.IDOf(err)
		if err == nil {
			id = sc.ID
		}
		return id == "" || !regexp.MustCompile(`(?mi)^\s*lesson:?\s+`+regexp.QuoteMeta(id)+`(\s|$)`).Match(withoutZeros)
	})
	own := (&lastGood{}).offer(append(files, ownFile{dir: filepath.Dir(file), name: filepath.Base(file), text: string(text)}))
	return Talk{Course: own.course, Scenes: own.scenes}, own.problems, err
}

// WithTalk returns a copy of the page that includes a talk and its scenes.
func (p *Page) WithTalk(talk Talk) (*Page, error) {
	var files []ownFile
	for _, sc := range talk.Scenes {
		files = append(files, ownFile{name: sc.ID + ".scene", text: sc.Text})
	}
	own := (&lastGood{}).offer(files)
	own.course = talk.Course
	if err := material.CountCures(own.course, own.scenes, countOnce); err != nil {
		return nil, err
	}
	return p.with(own)
}

// Own returns the user's scenes that the page offers, and their course if they have one.
func (p *Page) Own() Talk { return Talk{Course: p.own.course, Scenes: p.own.scenes} }
