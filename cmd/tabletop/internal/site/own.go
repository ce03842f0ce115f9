package site

import (
	"errors"

	"tabletop/scenes"
)

// OwnScenes returns the scenes of a directory and its course, none if no directory is named, or the first of its problems.
func OwnScenes(dir string) ([]*scenes.Scene, *scenes.Course, error) {
	own, err := extraScenes(dir)
	if err == nil && len(own.problems) > 0 {
		err = errors.New(own.problems[0])
	}
	return own.scenes, own.course, err
}
