package class

import (
	"encoding/base64"
	"encoding/csv"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/drill"
)

var catalogue = sync.OnceValue(scenes.Catalogue)

func read(t testing.TB, lines ...string) Report {
	c := New(catalogue())
	require.NoError(t, c.Read("chat.txt", strings.NewReader(strings.Join(lines, "\n"))))
	return c.Report()
}

func link(r Result) string { return "https://example.org/site/" + r.Fragment() }

func staleAnswer() Solution {
	return Solution{Scene: "challenge-stale-answer", Seed: 1, Until: "9s",
		Do: []string{"1.2s split A", "7s create-table t masters=B,C", "8s open-table t masters=A"}}
}

func TestTheTableTellsWhoGotHowFarAndWhatTheRoomGotWrong(t *testing.T) {
	r := read(t,
		"10:02 Ada: here is mine "+link(Result{Name: "Ada",
			Done:      []string{"kudu-3266", "why-replicate", "lease-clock", "challenge-stale-answer"},
			Guesses:   []Guess{{"kudu-3266", 4, 0}, {"kudu-3266", 7, 1}, {"kudu-3266", 7, 0}},
			Solutions: []Solution{staleAnswer()}})+".",
		"a line without a link",
		"<"+link(Result{Guesses: []Guess{{"kudu-3266", 7, 1}, {"kudu-3266", 2, 0}, {"kudu-3266", 4, 9}, {"gone", 1, 0}}})+">")
	assert.Empty(t, r.Refused)
	assert.Equal(t, [][]string{{"Ada", "3", "The stale leader", "1 of 2", "1", "", ""},
		{"(no name)", "0", "", "0 of 1", "0", "", "in lessons that this course does not have: 1 question not graded"}},
		r.Rows()[1:])
	assert.Equal(t, [][]string{{"2 of 2", "The stale leader, stop 7",
		"The client now opens table-1. Can it be told that there is no such table?",
		"No, it is told that table-1 exists.",
		"Yes, if A reads the question first.", "Ada, no name (line 3 of chat.txt)"}}, r.QuestionRows()[1:])
}

func TestTheCSVHasANumberForEachQuestion(t *testing.T) {
	r := read(t,
		link(Result{Name: "Ada", Guesses: []Guess{{"kudu-3266", 7, 1}, {"kudu-3266", 4, 0}, {"kudu-3266", 7, 0}}}),
		link(Result{Name: "Bo", Guesses: []Guess{{"kudu-3266", 7, 0}}}),
		link(Result{Name: "Cy", Drills: []drill.Answer{drill.Answer{Seed: 1}.Corrected()}}))
	var out strings.Builder
	require.NoError(t, r.WriteCSV(&out))
	rows, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
	require.NoError(t, err)
	const released = 7
	var added []string
	for i, row := range rows {
		assert.Equal(t, r.Rows()[i], row[:released])
		added = append(added, strings.Join(row[released:], "|"))
	}
	assert.Regexp(t, `^questions answered\|.*\|kudu-3266, stop 4: .*\|kudu-3266, stop 7: The client now opens`, added[0])
	assert.Equal(t, []string{"2|1|0|0|1|0", "1|1|0|0||1", "0|0|1|1||"}, added[1:])
}

func TestASolutionIsRunAgainAndNotTrusted(t *testing.T) {
	testsize.NeedsFull(t)
	changed := func(change func(*Solution)) Solution {
		s := staleAnswer()
		change(&s)
		return s
	}
	for want, s := range map[string]Solution{
		"its actions do not solve the challenge": changed(func(s *Solution) { s.Do = s.Do[1:] }),
		"action 1 is not part of the challenge":  changed(func(s *Solution) { s.Do[0] = "1.2s crash A" }),
		"the time of action 1 is not valid":      changed(func(s *Solution) { s.Do[0] = "0s split A" }),
		"the time of action 4 is not valid":      changed(func(s *Solution) { s.Until = "soon" }),
		"the run is too long":                    changed(func(s *Solution) { s.Do, s.Until = nil, "100000h" }),
	} {
		l := read(t, link(Result{Done: []string{s.Scene}, Solutions: []Solution{s}})).Learners[0]
		assert.Empty(t, l.Solved)
		assert.Equal(t, []string{"the solution of “Get a stale answer” does not count: " + want}, l.Notes)
	}
	l := read(t, link(Result{Done: []string{"challenge-stale-answer"}})).Learners[0]
	assert.Empty(t, l.Solved)
	assert.Contains(t, l.Notes[0], "without a solution")
}

// Releases counted this challenge as solved at the task's tenth try, long before the client's timeout.
func TestAReleasedSolutionOfTheStuckAlterStillCounts(t *testing.T) {
	s := Solution{Scene: "challenge-stuck-alter", Seed: 1, Until: "27s", Do: []string{
		"5s transfer-leadership M2", "9s create-table t", "14s transfer-leadership M1", "18s alter-table t rename-to u",
	}}
	l := read(t, link(Result{Done: []string{s.Scene}, Solutions: []Solution{s}})).Learners[0]
	assert.Empty(t, l.Notes)
	assert.Len(t, l.Solved, 1)
}

func TestOneSeedCountsOnceInEachDrill(t *testing.T) {
	first, second := drill.Answer{Seed: 1}.Corrected(), drill.Answer{Seed: 1, Set: drill.Lessons}.Corrected()
	l := read(t, link(Result{Drills: []drill.Answer{first, second, second}})).Learners[0]
	assert.Equal(t, []int{2, 2}, []int{l.Named, l.Drills})
}

func TestADrillIsGradedAgain(t *testing.T) {
	var answers []drill.Answer
	for seed := uint64(1); seed <= 3; seed++ {
		in := drill.Of(seed)
		answers = append(answers, drill.Answer{Seed: seed, Cause: string(in.Cause), Node: in.Node, Change: "none"})
	}
	wrong := answers[2]
	for seed := uint64(4); drill.Of(seed).Cause == drill.Cause(wrong.Cause) ||
		drill.Of(seed).System != drill.Of(3).System; seed++ {
		wrong.Seed = seed + 1
	}
	wrong.Seed = max(4, wrong.Seed)
	l := read(t, link(Result{Drills: append(answers, answers[0], wrong, drill.Answer{Seed: 99, Cause: "luck"})})).Learners[0]
	assert.Equal(t, []int{3, 4}, []int{l.Named, l.Drills})
}

func TestABadLinkIsRefusedInOneLineAndTheOthersCount(t *testing.T) {
	good := link(Result{Name: "Ada", Done: []string{"why-replicate"}})
	raw := func(text string) string { return "#result=1." + base64.RawURLEncoding.EncodeToString([]byte(text)) }
	for want, bad := range map[string][]string{
		"cut off or damaged": {good[:len(good)-9], "#result=", "#result=1.", "#result=x.e30", raw("null"), raw("[]"),
			raw(`{"done":7}`), raw(`{"guesses":[{"stop":1e99}]}`),
			raw(`{"name":` + strings.Repeat("[", 50_000))},
		"has version 2: this release reads version 1": {strings.Replace(good, "=1.", "=2.", 1)},
		"the link is longer than 128 kB":              {"#result=1." + strings.Repeat("A", 150_000)},
		"the line is longer than 256 kB":              {"#result=1." + strings.Repeat("A", 5_000_000)},
		"the name has more than 80":                   {link(Result{Name: strings.Repeat("x", 81)})},
		"lists more than 500":                         {link(Result{Guesses: make([]Guess, 501)})},
	} {
		for _, text := range bad {
			r := read(t, good, text, link(Result{Name: "Bo"}))
			assert.Len(t, r.Learners, 2, want)
			require.Len(t, r.Refused, 1, want)
			assert.Regexp(t, `^chat.txt:2: [^\n]*`+want+`[^\n]*$`, r.Refused[0].String())
		}
	}
}

func TestNamesStayText(t *testing.T) {
	var lines []string
	for _, name := range []string{"=HYPERLINK(\"x\")", " \t+1", "-2", "@a", "a,\"b\"\r\nc", "\x1b[2J\u202eevil", "<b>Zoë</b>",
		"Ann;=1+1;", "Bo; @a;b"} {
		lines = append(lines, link(Result{Name: name}))
	}
	var out strings.Builder
	require.NoError(t, read(t, lines...).WriteCSV(&out))
	rows, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
	require.NoError(t, err)
	var names []string
	for _, row := range rows[1:] {
		names = append(names, row[0])
	}
	assert.Equal(t, []string{"'=HYPERLINK(\"x\")", "'+1", "'-2", "'@a", "a,\"b\"  c", "[2J evil", "<b>Zoë</b>",
		"Ann;'=1+1;", "Bo;' @a;b"}, names)
}

func TestFiveHundredLinks(t *testing.T) {
	testsize.NeedsFull(t)
	var lines []string
	for i := range 500 {
		s := staleAnswer()
		s.Do[0] = fmt.Sprintf("%dms split A", 1200+i)
		lines = append(lines, link(Result{Name: fmt.Sprint("learner ", i), Solutions: []Solution{s},
			Guesses: []Guess{{"kudu-3266", 7, i % 2}}}))
	}
	r := read(t, append(lines, lines[0], link(Result{}), link(Result{}))...)
	assert.Equal(t, []int{501, 2, 500, 250}, []int{len(r.Learners), r.Repeated, r.Questions[0].Guesses, r.Questions[0].Wrong})
	assert.Equal(t, []string{"challenge-stale-answer"}, r.Learners[0].Solved)
}

func FuzzRead(f *testing.F) {
	for _, text := range []string{`{"name":"=a","done":["kudu-3266"],"guesses":[{"scene":"kudu-3266","stop":7,"option":1}]}`,
		`{"solutions":[{"scene":"challenge-lost-entry","seed":1,"do":["2s split A"],"until":"3s+1"}],` +
			`"drills":[{"seed":1,"cause":"pause","node":"A"}]}`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		r := read(t, "#result=1."+base64.RawURLEncoding.EncodeToString([]byte(text)))
		require.Equal(t, 1, len(r.Learners)+len(r.Refused))
		require.NoError(t, r.WriteCSV(&strings.Builder{}))
		read(t, text)
		read(t, "#result=1."+text)
	})
}
