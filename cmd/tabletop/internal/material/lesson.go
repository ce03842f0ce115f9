// Package material makes teaching material from scenes: handouts, articles, and the slides and cards of a talk.
package material

import (
	"tabletop/internal/export/storyboard"
	"tabletop/scenes"
)

// Lesson is a played scene from which a handout can be written.
type Lesson storyboard.Lesson

// Play simulates a scene. For a recorded scene, it imports the scene's logs instead.
func Play(sc *scenes.Scene, o scenes.Options) (*Lesson, error) {
	l, err := storyboard.Play(sc, o)
	return (*Lesson)(l), err
}
