// Package runstory puts the run of a scene into the form that package slide draws. It does not depend on the reader of logs,
// so the page can use it.
package runstory

import (
	"cmp"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/slide"
	"tabletop/scenes"
)

// Of returns the stops and captions of a run. Illegal has the Return events of the answers that a checker found illegal.
func Of(run *scenes.Run, illegal map[trace.EventID]bool) slide.Story {
	story := slide.Story{Trace: run.Trace, Title: run.Heading(), Illegal: illegal,
		Opening: cmp.Or(run.Scene.Question, strings.TrimSuffix(run.Variant.Text, ".")+".")}
	for i, event := range run.StopEvents() {
		stop := run.Stops[i]
		story.Stops = append(story.Stops, slide.Stop{
			Event: event, Caption: stop.Caption, Instead: stop.Instead, Watch: stop.Watch, Name: stop.Name, Skipped: stop.Skipped,
		})
		story.Shown = append(story.Shown, stop.Focus())
	}
	return story
}

// Still returns a run at the stop with a position, counted from 1. With 0 it returns the run's most telling moment.
func Still(run *scenes.Run, position int) slide.Still {
	story := Of(run, check.Illegal(run.Trace, run.Findings))
	if position == 0 {
		return slide.Still{Story: &story, At: story.Telling()}
	}
	return slide.Still{Story: &story, At: story.Behind(story.Stops[position-1].Event)}
}
