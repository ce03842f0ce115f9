package class

import (
	"encoding/base64"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/drill"
)

var rightGuess, wrongGuess = Guess{"kudu-3266", 7, 0}, Guess{"kudu-3266", 7, 1}

// orders returns all permutations of the lines.
func orders(lines ...string) (all [][]string) {
	if len(lines) < 2 {
		return [][]string{lines}
	}
	for i, first := range lines {
		for _, rest := range orders(append(lines[:i:i], lines[i+1:]...)...) {
			all = append(all, append([]string{first}, rest...))
		}
	}
	return all
}

func TestAChatWithASecondLinkAndAWrappedOneHasTwoLearners(t *testing.T) {
	chat, err := os.ReadFile("testdata/chat.txt")
	require.NoError(t, err)
	r := read(t, string(chat))
	assert.Empty(t, r.Refused)
	require.Len(t, r.Learners, 2)
	assert.Equal(t, []string{"Ana", "2"}, r.Rows()[1][:2])
	assert.Equal(t, []string{"Ben", "1"}, r.Rows()[2][:2])
	require.Len(t, r.Questions, 2)
	assert.Equal(t, []int{2, 2}, []int{r.Questions[0].Guesses, r.Questions[1].Guesses})
	assert.Contains(t, r.Summary(), "2 learners. Replaced by a later link of the same learner: 1 link. ")
}

func TestALinkReplacesThoseThatItContinuesInAnyOrder(t *testing.T) {
	monday := Result{Name: "Ana", Guesses: []Guess{wrongGuess}}
	tuesday := Result{Name: "Ana", Guesses: []Guess{wrongGuess}, Done: []string{"kudu-3266"}}
	friday := Result{Name: "Ana", Guesses: []Guess{wrongGuess, {"kudu-3266", 4, 0}}, Done: []string{"why-replicate", "kudu-3266"}}
	want := read(t, link(friday))
	for _, lines := range orders(link(monday), link(tuesday), link(friday)) {
		r := read(t, lines...)
		assert.Equal(t, want.Rows(), r.Rows())
		assert.Equal(t, want.QuestionRows(), r.QuestionRows())
		assert.Equal(t, 2, r.Replaced)
	}
}

func TestALearnerKeepsThePlaceOfTheFirstLink(t *testing.T) {
	r := read(t, link(Result{Name: "Ana", Done: []string{"why-replicate"}}), link(Result{Name: "Ben"}),
		link(Result{Name: "Ana", Done: []string{"kudu-3266"}}), link(Result{Name: "Ana", Done: []string{"kudu-3266", "why-replicate"}}))
	require.Len(t, r.Learners, 2)
	assert.Equal(t, []string{"Ana", "2", "The stale leader", "", "0", "", ""}, r.Rows()[1])
	assert.Equal(t, 2, r.Replaced)
}

func TestOtherLinksOfOneNameStayApartWithANote(t *testing.T) {
	for difference, pair := range map[string][2]Result{
		"a guess":         {{Guesses: []Guess{wrongGuess}}, {Guesses: []Guess{rightGuess}, Done: []string{"kudu-3266"}}},
		"the first guess": {{Guesses: []Guess{wrongGuess}}, {Guesses: []Guess{rightGuess, wrongGuess}}},
		"a lesson":        {{Done: []string{"why-replicate"}}, {Done: []string{"kudu-3266", "lease-clock"}}},
		"a drill":         {{Drills: []drill.Answer{drill.Answer{Seed: 1}.Corrected()}}, {Drills: []drill.Answer{{Seed: 1, Cause: "luck"}}}},
	} {
		pair[0].Name, pair[1].Name = "Ana", "Ana"
		for _, lines := range orders(link(pair[0]), link(pair[1])) {
			r := read(t, lines...)
			assert.Zero(t, r.Replaced, difference)
			var out strings.Builder
			require.NoError(t, r.WriteCSV(&out))
			rows, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
			require.NoError(t, err)
			require.Len(t, rows, 3, difference)
			for i, row := range rows[1:] {
				assert.Equal(t, "Ana", row[0])
				assert.Regexp(t, fmt.Sprintf(`^2 rows have the same name, .* line %d of chat.txt$`, i+1), row[6], difference)
			}
		}
	}
}

func TestLinksWithoutTheSameNameAreNeverMerged(t *testing.T) {
	later := []string{"why-replicate"}
	r := read(t, link(Result{}), link(Result{Done: later}), link(Result{Name: "Ana"}), link(Result{Name: "Anna", Done: later}))
	require.Len(t, r.Learners, 4)
	for _, l := range r.Learners {
		assert.Empty(t, l.Notes)
	}
}

func TestALearnerWithoutANameHasOneRow(t *testing.T) {
	from := func(browser, name string, done ...string) string {
		text, err := json.Marshal(identifiedResult{Result: Result{Name: name, Done: done}, Browser: browser})
		require.NoError(t, err)
		return "#result=1." + base64.RawURLEncoding.EncodeToString(text)
	}
	for what, c := range map[string]struct {
		links []string
		rows  int
	}{
		"the same link twice":           {[]string{from("a", ""), from("a", "")}, 1},
		"an earlier release's twice":    {[]string{link(Result{}), link(Result{})}, 1},
		"a later link":                  {[]string{from("a", ""), from("a", "", "kudu-3266")}, 1},
		"again with the name":           {[]string{from("a", ""), from("a", "Ana")}, 1},
		"two with the same results":     {[]string{from("a", ""), from("b", "")}, 2},
		"two names at one computer":     {[]string{from("a", "Ana"), from("a", "Ben")}, 2},
		"more results without a name":   {[]string{from("a", "Ana"), from("a", "", "kudu-3266")}, 2},
		"one name in two browsers":      {[]string{from("a", "Ana"), from("b", "Ana", "kudu-3266")}, 1},
		"a name, and another's browser": {[]string{from("a", "Ana"), from("b", "")}, 2},
	} {
		for _, lines := range orders(c.links...) {
			r := read(t, lines...)
			assert.Len(t, r.Learners, c.rows, what)
			assert.Equal(t, len(lines)-c.rows, r.Repeated+r.Replaced, what)
		}
	}
}

func TestAChallengeThatIsSolvedAgainKeepsItsRow(t *testing.T) {
	testsize.NeedsFull(t)
	again, failing := staleAnswer(), staleAnswer()
	again.Do[0], failing.Do = "1.3s split A", nil
	with := func(s Solution, done ...string) string {
		return link(Result{Name: "Ana", Solutions: []Solution{s}, Done: done})
	}
	for _, lines := range orders(with(staleAnswer()), with(again, "why-replicate")) {
		assert.Equal(t, [][]string{{"Ana", "1", "Why keep copies?", "", "1", "", ""}}, read(t, lines...).Rows()[1:])
	}
	assert.Len(t, read(t, with(staleAnswer()), with(failing, "why-replicate")).Learners, 2, "the valid solution must stay")
}

func TestAQuestionNamesThoseWhoMissedIt(t *testing.T) {
	guessing := func(name string, g Guess) string { return link(Result{Name: name, Guesses: []Guess{g}}) }
	r := read(t, guessing("Ana", rightGuess), guessing("Ana", wrongGuess), guessing("Ben", wrongGuess), guessing("Cy", rightGuess),
		link(Result{Name: "Di"}))
	require.Len(t, r.Questions, 1)
	assert.Equal(t, []string{"Ana (line 2 of chat.txt)", "Ben"}, r.Questions[0].MissedBy)
}
