package scenes

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/chapter"
)

func TestTheCorePathHasAllFourTickets(t *testing.T) {
	var sources []string
	for _, id := range chapter.CorePath() {
		s := find(t, id)
		assert.False(t, s.Unlisted, id)
		sources = append(sources, s.Source)
	}
	assert.Subset(t, sources, []string{"KUDU-3266", "KUDU-1353", "KUDU-422", "CASSANDRA-17461"})
}

func TestAQuestionComesOneStepBeforeItsAnswer(t *testing.T) {
	testsize.NeedsFull(t)
	// At these released questions, the steps of the mechanism that leads to the answer have stops of their own.
	stopsBetween := map[string]int{
		"A new master is added, with an empty disk. How does it learn of table-0?": 1,
		"When is the client told OK?":                                               1,
		"The network is about to heal. What becomes of drafts?":                     1,
		"A will crash, and E will campaign. Can x = 1 still be lost?":               1,
		"B, C and D reach each other, and are a majority. Do they elect a leader?":  2,
		"The shop wants to store order 8. Which server should it send that row to?": 2,
	}
	for _, s := range simulations() {
		if s.Unlisted || s.IsDrill() {
			continue
		}
		r := run(t, s, Options{})
		require.True(t, r.AsDocumented, s.ID)
		path, events := r.Path(), r.StopEvents()
		for i, n := range path {
			if stop := r.Stops[n-1]; stop.Question != nil && stop.Decision == nil {
				next := i + 1 + stopsBetween[stop.Question.Text]
				answered := next < len(path) && stop.Question.Decided <= events[path[next]-1]
				assert.True(t, answered, "%s, stop %d", s.ID, n)
			}
		}
	}
}

func TestEachRecordingIsOfferedByAListedLesson(t *testing.T) {
	all := Outlines()
	for _, recording := range all {
		offers := func(s *Scene) bool {
			hasSameTicket := s.Recording == "" && s.Source == recording.Source
			return !s.Unlisted && !s.Sandbox && (s.Recording == recording.ID || hasSameTicket)
		}
		assert.True(t, recording.Kind != Recorded || slices.ContainsFunc(all, offers), recording.ID)
	}
}

func TestMistakesInADecision(t *testing.T) {
	source := strings.Replace(string(read("soft-state.scene")), "order : What", "When", 1)
	for _, c := range [][3]string{
		{"way      ask-later", "way nobody", `there is no variant "nobody"`},
		{"way      ask-later", "way default", "default stands twice"},
		{"way      default", "way ask-later", "want the default variant first"},
		{"way      ask-later :", "note", "want 2 to 4 lines way"},
		{"decide   When", "note When", "there is no line decide"},
		{"decide   When", "skip\ndecide When", "its stop is skipped"},
		{"decide   When", "decide Why?\ndecide When", "want at most one"},
		{"\ncrash M2", "\n[default] crash M2", "want the same script up to here"},
		{"decide   When", "skip it\ndecide When", "skip: want nothing after it"},
	} {
		require.Contains(t, source, c[0])
		_, err := Parse("x.scene", []byte(strings.Replace(source, c[0], c[1], 1)))
		assert.ErrorContains(t, err, c[2])
	}
}

func TestALessonNamesOnlyVariantsAndLessonsThatExist(t *testing.T) {
	for _, sc := range Catalogue() {
		for _, lead := range sc.LeadsTo {
			assert.Equal(t, lead.Scene, find(t, lead.Scene).ID)
		}
	}

	source := string(read("create-through-failover.scene"))
	for _, c := range [][3]string{
		{"opens     today", "opens     default", `opens "default": want a variant other than the first`},
		{"opens     today", "opens     tomorrow", `opens "tomorrow": want a variant other than the first`},
		{"cure      result-cache", "cure      today",
			`cure "today": want a variant other than the one that the lesson opens with`},
		{"cure      result-cache", "leads-to  soft-state", "leads-to: want the id of a lesson, a colon and a sentence"},
	} {
		_, err := Parse("x.scene", []byte(strings.Replace(source, c[0], c[1], 1)))
		assert.ErrorContains(t, err, c[2])
	}
}

// The claims of kudu-422-masters hold for every seed. Both variants begin with the crash of the only master, and three
// masters are the control, with which bob's write succeeds.
func TestWhatStopsWithTheOnlyMaster(t *testing.T) {
	sc := find(t, "kudu-422-masters")
	for seed := range testsize.Choose[uint64](t, 3, 40) {
		for variant, bad := range map[string]bool{"two-masters": true, "default": false} {
			r := run(t, sc, Options{Variant: variant, Seed: seed + 1})
			assert.True(t, stopSaying(t, r, "bob cannot find the tablets").Occurred, "%s %d", variant, seed+1)
			assert.True(t, r.AsDocumented, "%s %d", variant, seed+1)
			assert.Equal(t, bad, r.Bad, "%s %d", variant, seed+1)
		}
	}
}

func TestTheCatalogueHasEachLessonFileOnce(t *testing.T) {
	var want []string
	for _, id := range chapter.IDs() {
		want = append(want, "lessons/"+id+".scene")
	}
	got, err := fs.Glob(files, "lessons/*.scene")
	require.NoError(t, err)
	assert.ElementsMatch(t, want, got)
}
