package library

import (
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
// the texts for which there is no such stop.
func (e *Edits) Carry(hashes []string, to *runs.Capture) (unplaced []protocol.Edit) {
	for _, old := range slices.Clone(e.all) {
		if !slices.Contains(hashes, old.key.Hash) || old.carried || old.key.Hash == to.Hash {
			continue
		}
		old.carried = true
		stories := to.StoriesLike(old.key, old.times[0], old.times[len(old.times)-1])
		for i, original := range old.original {
			k := slices.IndexFunc(old.lesson.Stops, func(stop trace.Stop) bool { return stop.Event == original.Event })
			if k < 0 {
				e.carryStop(original, old.times[i], nil, stories)
				continue
			}
			stop := old.lesson.Stops[k]
			if hasText := stop.Reworded || stop.Remark != ""; hasText && !e.carryStop(original, old.times[i], &stop, stories) {
				edit := protocol.Edit{Clock: trace.TimeOfDay(old.times[i])[:len("15:04:05.000")], Remark: stop.Remark}
				if stop.Reworded {
					edit.Caption = stop.Caption
				}
				unplaced = append(unplaced, edit)
			}
		}
	}
	return unplaced
}

// carryStop gives the user's texts to the stop of some stories that is the same as an original one, and reports whether
// there is such a stop. With nil it drops that stop.
func (e *Edits) carryStop(original trace.Stop, at int64, texts *trace.Stop, stories []*runs.Imported) bool {
	for _, r := range stories {
		lesson := *e.Apply(r).Trace.Header.Lesson
		i := slices.IndexFunc(lesson.Stops, func(stop trace.Stop) bool {
			return !stop.Reworded && stop.Remark == "" && isSameStop(original, stop, r.WallTimeOf(stop)-at)
		})
		if i < 0 || texts == nil && len(lesson.Stops) == 1 {
			continue
		}
		lesson.Stops = slices.Clone(lesson.Stops)
		if texts == nil {
			lesson.Stops = slices.Delete(lesson.Stops, i, i+1)
		} else {
			stop := &lesson.Stops[i]
			stop.Remark, stop.Reworded = texts.Remark, texts.Reworded
			if texts.Reworded {
				stop.Caption = texts.Caption
			}
		}
		e.Keep(r, &lesson)
		return true
	}
	return false
}

// isSameStop reports whether two stops, which are so many microseconds apart, tell of the same thing. Another log may
// change a stop's sentence, and the correction of clocks its time, but not the lines that it quotes.
func isSameStop(a, b trace.Stop, apart int64) bool {
	const clockTolerance = 500_000
	if a.Turn == nil || b.Turn == nil || a.Turn.Phase != b.Turn.Phase {
		return false
	}
	quotesSame := len(a.Turn.Lines) > 0 &&
		slices.ContainsFunc(b.Turn.Lines, func(line trace.LogLine) bool { return line.Text == a.Turn.Lines[0].Text })
	isFirstOrLast := a.Turn.Phase == trace.PhaseBefore || a.Turn.Phase == trace.PhaseEnd // These tell of no event.
	return quotesSame || (isFirstOrLast || a.Caption == b.Caption) && max(apart, -apart) <= clockTolerance
}
