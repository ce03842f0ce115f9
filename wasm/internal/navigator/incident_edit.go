package navigator

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/session"
)

// This file lets an engineer edit the stops of an incident.

// shownStop returns the position of the stop whose sentence is shown. It is 0 while the cursor rests between stops.
func (in Incident) shownStop() int {
	position, _ := session.StopOfLink(in.Data().Run, in.Transport.Position())
	return position
}

// edited returns a copy of the stops for the caller to edit, and the position of the one that an intent names. Each
// error begins with the word in action.
func (in Incident) edited(action string, x intent.OfStop) (lesson trace.Lesson, position int, err error) {
	if !in.run().Editable() {
		return lesson, 0, fmt.Errorf("%s: an incident must be watched", action)
	}
	lesson = *in.Trace().Header.Lesson
	lesson.Stops = slices.Clone(lesson.Stops)
	if x.Stop == nil {
		if position = in.shownStop(); position == 0 {
			err = fmt.Errorf("%s: the cursor is between two stops: step to the one that you mean", action)
		}
	} else if position, _ = in.Data().Position(*x.Stop); position == 0 {
		err = fmt.Errorf("%s: a step from 1 to %d is expected", action, len(in.Data().Path()))
	}
	return lesson, position, err
}

// editStop gives a stop a caption and a remark. An empty caption brings back the original one.
func (in Incident) editStop(x intent.EditStop) error {
	lesson, position, err := in.edited("edit-stop", x.OfStop)
	if err != nil {
		return err
	}
	r, caption, remark := in.run(), strings.Join(strings.Fields(x.Caption), " "), strings.TrimSpace(string(x.Remark))
	if utf8.RuneCountInString(caption) > runs.LongestCaption || utf8.RuneCountInString(remark) > runs.LongestRemark {
		return fmt.Errorf("edit-stop: a sentence has at most %d characters, and a note %d", runs.LongestCaption,
			runs.LongestRemark)
	}
	stop := &lesson.Stops[position-1]
	own := slices.IndexFunc(r.Original.Stops, func(o trace.Stop) bool { return o.Event == stop.Event })
	*stop = r.Original.Stops[own]
	if caption != "" && caption != stop.Caption {
		stop.Caption, stop.Reworded = caption, true
	}
	stop.Remark = remark
	in.showEdited(&lesson, position)
	return nil
}

// dropStop leaves a stop out, and goes to the next one.
func (in Incident) dropStop(x intent.DropStop) error {
	lesson, position, err := in.edited("drop-stop", x.OfStop)
	if err != nil {
		return err
	}
	if len(lesson.Stops) == 1 {
		return errors.New("the only stop cannot be dropped")
	}
	lesson.Stops = slices.Delete(lesson.Stops, position-1, position)
	in.showEdited(&lesson, min(position, len(lesson.Stops)))
	return nil
}

// restoreStops brings back the stops that were dropped, and stays at the same stop. Edits to the other stops are kept.
func (in Incident) restoreStops(x intent.RestoreStops) error {
	x.Stop = cmp.Or(x.Stop, new(max(1, in.Player.StopReached())))
	lesson, position, err := in.edited("restore-stops", x.OfStop)
	if err != nil {
		return err
	}
	kept, shown := lesson.Stops, 0
	lesson.Stops = slices.Clone(in.run().Original.Stops)
	for n, stop := range kept {
		i := slices.IndexFunc(lesson.Stops, func(o trace.Stop) bool { return o.Event == stop.Event })
		lesson.Stops[i] = stop
		if n+1 == position {
			shown = i + 1
		}
	}
	in.showEdited(&lesson, shown)
	return nil
}

func (in Incident) showEdited(lesson *trace.Lesson, stop int) {
	in.Library.Edits.Keep(in.run(), lesson)
	in.ShowImported(in.run())
	in.Player.SeekEvent(lesson.Stops[stop-1].Event)
}
