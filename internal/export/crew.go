package export

import (
	"iter"
	"slices"

	"tabletop/render/draw"
)

// A job is a piece of an export that can be drawn beside others. It returns a function that writes what it has drawn.
type job = func() (finish func() error)

// Crew says how an export of many pictures is worked on. The file does not depend on it. The zero value works on one
// core, and tells no progress.
type Crew struct {
	// Run may run jobs at the same time. It finishes them one by one in their order, until one returns an error.
	Run func(jobs iter.Seq[job]) error
	// Progress is told how many stops have been written, or how many frames if the story has no stops.
	Progress func(done, all int)
}

func (c Crew) run(jobs iter.Seq[job]) error {
	if c.Run != nil {
		return c.Run(jobs)
	}
	for job := range jobs {
		if err := job()(); err != nil {
			return err
		}
	}
	return nil
}

func (c Crew) report(done, all int) {
	if c.Progress != nil {
		c.Progress(done, all)
	}
}

// kept returns a copy of a camera's frame, which a job can paint while the camera moves on.
func kept(frame *draw.List) *draw.List {
	return &draw.List{Ops: slices.Clone(frame.Ops), Points: slices.Clone(frame.Points)}
}
