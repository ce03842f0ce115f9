package session

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
	"tabletop/wasm/internal/protocol"
)

const staleLeaderIncident = 2

func watching(t *testing.T) *Session {
	t.Helper()
	s := New()
	require.NoError(t, s.Do(protocol.Intent{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	require.NoError(t, watch(s, staleLeaderIncident))
	return s
}

// wordsOf returns the numbered stops without their positions, events and times, which a saved file counts anew.
func wordsOf(s *Session) []protocol.Stop {
	stops := slices.DeleteFunc(s.Lesson().Stops, func(stop protocol.Stop) bool { return stop.Name != "" })
	for i := range stops {
		stops[i].Number, stops[i].Event, stops[i].AtUs = i+1, 0, 0
	}
	return stops
}

func TestAPostMortemKeepsTheResultOfItsOwnIncident(t *testing.T) {
	results := map[int]*report.Rehearsal{
		staleLeaderIncident:     {Head: []string{"change", "effect"}, Rows: [][]string{{"a <b>lease</b>", "helps"}}},
		staleLeaderIncident + 1: {Remarks: []string{"of another incident"}},
	}
	var saved, savedAgain strings.Builder
	require.NoError(t, watching(t).WritePostMortem(&saved, results))
	colleague := New()
	require.NoError(t, colleague.Do(protocol.Intent{
		Type: "open", Files: []protocol.File{{Name: "a.html", Text: saved.String()}},
	}))
	require.NoError(t, colleague.WritePostMortem(&savedAgain, nil))
	for _, page := range []string{saved.String(), savedAgain.String()} {
		assert.True(t, strings.Contains(page, "<td>a &lt;b&gt;lease&lt;/b&gt;</td>"), "the cure is there, as text")
		assert.False(t, strings.Contains(page, "of another incident"))
	}
}

func TestEditsSurviveLeavingSavingAndOpening(t *testing.T) {
	s := watching(t)
	before := wordsOf(s)
	require.NoError(t, s.Do(protocol.Intent{
		Type: "edit-stop", Step: new(2), Text: "The VM <b>froze</b>.", Value: "See\nthe ticket.",
	}))
	require.NoError(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(4), Text: before[3].Caption, Value: "Only a note."}))
	require.NoError(t, s.Do(protocol.Intent{Type: "drop-stop", Step: new(3)}))
	edited := wordsOf(s)
	require.Len(t, edited, len(before)-1)
	assert.Equal(t, []any{"The VM <b>froze</b>.", "See\nthe ticket.", true}, []any{
		edited[1].Caption, edited[1].Remark, edited[1].Reworded,
	})
	assert.Equal(t, []any{before[3].Caption, "Only a note.", false}, []any{
		edited[2].Caption, edited[2].Remark, edited[2].Reworded,
	})
	assert.Equal(t, 3, s.State().Step, "the next stop takes the place of one that is dropped")

	require.NoError(t, s.Do(protocol.Intent{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	require.NoError(t, watch(s, 1))
	assert.False(t, s.Lesson().Stops[1].Reworded, "another incident has its own stops")
	require.NoError(t, watch(s, staleLeaderIncident))
	assert.Equal(t, edited, wordsOf(s), "the logs were read again")

	var file strings.Builder
	require.NoError(t, s.WritePostMortem(&file, nil))
	assert.NotContains(t, file.String(), before[2].Caption)
	colleague := New()
	require.NoError(t, colleague.Do(protocol.Intent{Type: "open", Files: []protocol.File{{Name: "a.html", Text: file.String()}}}))
	assert.Equal(t, edited, wordsOf(colleague))
	assert.Len(t, colleague.run.Data().Illegal, 12, "the answers are still wrong, although the create may lie before the file")
	require.NoError(t, colleague.Do(protocol.Intent{Type: "edit-stop", Step: new(1), Value: "Mine."}))
	assert.Equal(t, "Mine.", colleague.Lesson().Stops[0].Remark)
}

func TestEditsCanBeTakenBack(t *testing.T) {
	s := watching(t)
	before := wordsOf(s)
	require.NoError(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(3), Text: "Mine."}))
	require.NoError(t, s.Do(protocol.Intent{Type: "drop-stop", Step: new(1)}))
	assert.Equal(t, 1, s.Lesson().Editing.Dropped)
	require.NoError(t, s.Do(protocol.Intent{Type: "restore-stops", Step: new(2)}))
	assert.Equal(t, []any{3, "Mine."}, []any{s.State().Step, s.State().Caption})
	require.NoError(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(3)}))
	assert.Equal(t, before, wordsOf(s))
}

func TestAnEditThatCannotBeMadeChangesNothing(t *testing.T) {
	s := watching(t)
	before := wordsOf(s)
	require.ErrorContains(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(99)}), "a step from 1 to")
	require.ErrorContains(t, s.Do(protocol.Intent{Type: "drop-stop"}), "a step from 1 to")
	require.ErrorContains(t, s.Do(protocol.Intent{
		Type: "edit-stop", Step: new(1), Text: strings.Repeat("x", 241),
	}), "at most 240")
	assert.Equal(t, before, wordsOf(s))
	for range len(before) - 1 {
		require.NoError(t, s.Do(protocol.Intent{Type: "drop-stop", Step: new(1)}))
	}
	require.ErrorContains(t, s.Do(protocol.Intent{Type: "drop-stop", Step: new(1)}), "the only stop")
	require.NoError(t, s.Apply(false, s.StopWatching))
	require.ErrorContains(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(1)}), "must be watched")
	require.ErrorContains(t, s.WritePostMortem(&strings.Builder{}, nil), "must be watched")
}

func TestAnObservationIsAStopWithoutANumberUntilItIsEditedAndSaved(t *testing.T) {
	s := watching(t)
	numbered, all := wordsOf(s), s.Lesson().Stops
	observed := slices.IndexFunc(all, func(stop protocol.Stop) bool { return stop.Name != "" })
	require.Positive(t, observed)
	assert.NotEmpty(t, all[observed].Lines)

	require.NoError(t, s.Do(protocol.Intent{Type: "seek", Step: new(observed + 1)}))
	assert.Equal(t, numbered[observed].Caption, s.State().Caption, "a number passes over the observation")
	require.NoError(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(observed + 1), Text: "By number."}))
	require.NoError(t, s.Do(protocol.Intent{Type: "edit-stop", Step: new(observed + 1), ByPosition: true, Text: "By position."}))

	var file strings.Builder
	require.NoError(t, s.WritePostMortem(&file, nil))
	colleague := New()
	require.NoError(t, colleague.Do(protocol.Intent{Type: "open", Files: []protocol.File{{Name: "a.html", Text: file.String()}}}))
	saved := wordsOf(colleague)
	require.Len(t, saved, len(numbered)+1)
	assert.Equal(t, "By position.", saved[observed].Caption)
	assert.Equal(t, "By number.", saved[observed+1].Caption)
}
