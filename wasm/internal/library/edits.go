package library

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Edits holds the stops of incidents as the user has changed them, in the order of their first change.
type Edits struct{ all []*edited }

// edited is one incident's story. It does not keep the logs in memory.
type edited struct {
	key      runs.LessonKey
	original []trace.Stop
	times    []int64 // the time of each original stop, in microseconds since 1970
	lesson   *trace.Lesson
	unsaved  bool
	carried  bool // whether the edits have moved on to logs that replace these
}

func (e *Edits) of(r *runs.Imported) *edited {
	if i := slices.IndexFunc(e.all, func(story *edited) bool { return story.key == r.Key }); i >= 0 && r.Original != nil {
		return e.all[i]
	}
	return nil
}

// Keep remembers the changed stops of an incident.
func (e *Edits) Keep(r *runs.Imported, lesson *trace.Lesson) {
	story := e.of(r)
	if story == nil {
		story = &edited{key: r.Key, original: r.Original.Stops}
		for _, stop := range story.original {
			story.times = append(story.times, r.WallTimeOf(stop))
		}
		e.all = append(e.all, story)
	}
	story.lesson, story.unsaved, story.carried = lesson, true, false
}

// Apply returns a run with the changes that the user has made to its stops.
func (e *Edits) Apply(r *runs.Imported) *runs.Imported {
	if story := e.of(r); story != nil {
		return r.WithLesson(story.lesson)
	}
	return r
}

// MarkSaved notes that an incident's stops are now in a file that can be opened again.
func (e *Edits) MarkSaved(r *runs.Imported) {
	if story := e.of(r); story != nil {
		story.unsaved = false
	}
}

// Unsaved reports whether closing the page would lose an edit.
func (e *Edits) Unsaved() bool {
	return slices.ContainsFunc(e.all, func(story *edited) bool { return story.unsaved && !story.carried })
}

// Carry moves the edits of the logs with some trace hashes to the same stops of the logs that replace them. It returns
// the edits for which there is no such stop.
func (e *Edits) Carry(hashes []string, to *runs.Capture) (unplaced []protocol.Edit) {
	for _, old := range slices.Clone(e.all) {
		if !slices.Contains(hashes, old.key.Hash) || old.carried || old.key.Hash == to.Hash {
			continue
		}
		old.carried = true
		unplaced = append(unplaced, e.carry(old, old.successorIn(to))...)
	}
	return unplaced
}

// successorIn returns the story of other logs that has the most events of this one, or nil if none has any. All edits go
// to that one, because they are saved together.
func (old *edited) successorIn(logs *runs.Capture) (best *runs.Imported) {
	most := 0
	for _, r := range logs.StoriesLike(old.key, old.times[0], old.times[len(old.times)-1]) {
		shared := 0
		for i, original := range old.original {
			isSame := func(stop trace.Stop) bool { return old.tellsSameEvent(i, r, stop) }
			if !isFirstOrLast(original) && slices.ContainsFunc(r.Original.Stops, isSame) {
				shared++
			}
		}
		if shared > most {
			best, most = r, shared
		}
	}
	return best
}

// carry gives the edits of a story to its successor r, which may be nil, and returns those that find no stop there.
func (e *Edits) carry(old *edited, r *runs.Imported) (unplaced []protocol.Edit) {
	var lesson trace.Lesson
	if r != nil {
		lesson = *r.Original
		if own := e.of(r); own != nil && !own.carried { // Edits that have moved on come back in their latest form.
			lesson = *own.lesson
		}
		lesson.Stops = slices.Clone(lesson.Stops)
	}
	for i, original := range old.original {
		var own trace.Stop
		kept := slices.IndexFunc(old.lesson.Stops, func(stop trace.Stop) bool { return stop.Event == original.Event })
		if kept >= 0 {
			own = old.lesson.Stops[kept]
		}
		same := slices.IndexFunc(lesson.Stops, func(stop trace.Stop) bool { return !hasText(stop) && old.tellsSameEvent(i, r, stop) })
		switch {
		case kept < 0 && same >= 0 && len(lesson.Stops) > 1:
			lesson.Stops = slices.Delete(lesson.Stops, same, same+1)
			e.Keep(r, &lesson)
		case hasText(own) && same >= 0:
			stop := &lesson.Stops[same]
			stop.Caption, stop.Reworded, stop.Remark = cmp.Or(ownCaption(own), stop.Caption), own.Reworded, own.Remark
			e.Keep(r, &lesson)
		case hasText(own) || kept < 0:
			clock := trace.TimeOfDay(old.times[i])[:len("15:04:05.000")]
			unplaced = append(unplaced, protocol.Edit{Clock: clock, Caption: ownCaption(own), Remark: own.Remark, Dropped: kept < 0})
		}
	}
	return unplaced
}

// tellsSameEvent reports whether a stop of the story r is the same as the original stop with the index i. Another log may
// change a stop's sentence, and the correction of clocks its time, but not the lines that it quotes.
func (old *edited) tellsSameEvent(i int, r *runs.Imported, stop trace.Stop) bool {
	const clockTolerance = 500_000
	original, apart := old.original[i], r.WallTimeOf(stop)-old.times[i]
	if original.Turn == nil || stop.Turn == nil || original.Turn.Phase != stop.Turn.Phase {
		return false
	}
	quotesSame := len(original.Turn.Lines) > 0 &&
		slices.ContainsFunc(stop.Turn.Lines, func(line trace.LogLine) bool { return line.Text == original.Turn.Lines[0].Text })
	// If the incident now begins or ends at another time, a sentence about the state at that stop may no longer be true.
	return quotesSame || (isFirstOrLast(original) || original.Caption == stop.Caption) && max(apart, -apart) <= clockTolerance
}

// isFirstOrLast reports whether a stop shows the state before or after its incident. Every story has such stops.
func isFirstOrLast(stop trace.Stop) bool {
	return stop.Turn != nil && (stop.Turn.Phase == trace.PhaseBefore || stop.Turn.Phase == trace.PhaseEnd)
}

func hasText(stop trace.Stop) bool { return stop.Reworded || stop.Remark != "" }

func ownCaption(stop trace.Stop) string {
	if stop.Reworded {
		return stop.Caption
	}
	return ""
}
