// Package picturetest has only tests. They check what the view draws for the built-in lessons, for live runs and for
// imported logs, so they import the scenes and the engines, which the view itself does not.
//
// Each subject of a stop must be drawn and highlighted at five stage sizes, and an audience must be able to read every
// stop. A listed lesson must ask a question, keep its nodes in place and let the learner act. The core lessons must not
// use a term of the glossary before they explain it.
//
// The tests share their runs and the frames of the stops, which lessons_test.go and frame_test.go cache. A test must
// therefore not modify a lesson or the result of its method frame. To try changes, take a new model from the lesson.
package picturetest
