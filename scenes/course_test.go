package scenes

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"

	"tabletop/engine/trace"
)

func TestEveryLessonSaysWhatItIsAboutAndWhatToRemember(t *testing.T) {
	for _, s := range Catalogue() {
		assert.NotEmpty(t, s.Story, s.ID)
		assert.Equal(t, s.InCourse(), len(s.Remember) > 0, s.ID)
		assert.Equal(t, strings.HasPrefix(s.ID, "challenge-"), s.Challenge != nil, s.ID)
	}
}

func TestPreVoteKeepsANodeThatWasCutOffFromDeposingTheLeader(t *testing.T) {
	for variant, deposes := range map[string]bool{"cut-off": true, "pre-vote": false} {
		r := run(t, find(t, "raft-leader-election"), Options{Variant: variant})
		stepsDown := slices.ContainsFunc(r.Trace.Events, func(e trace.Event) bool { return e.Kind == trace.StepDown })
		assert.Equal(t, deposes, stepsDown, variant)
	}
}

func TestClaimsOfTheFoundations(t *testing.T) {
	for _, c := range []struct {
		scene, variant, claim string
		stop                  int
		kind                  trace.Kind
		text                  string
		count                 int // how many there are between that stop and the previous stop
	}{
		{"raft-leader-election", "default", "a split vote", 13, trace.VoteDenied, "already voted", 2},
		{"raft-replication", "default", "an old log is refused", 9, trace.VoteDenied, "its log is newer", 1},
		{"raft-partition", "default", "the minority's entry is overwritten", 8, trace.Truncate, "", 1},
	} {
		r := run(t, find(t, c.scene), Options{Variant: c.variant})
		between := slices.Clone(r.Trace.Events[r.Stops[c.stop-2].Event+1 : r.Stops[c.stop-1].Event+1])
		assert.Len(t, slices.DeleteFunc(between, func(e trace.Event) bool {
			return e.Kind != c.kind || !strings.HasPrefix(r.Trace.Text(e.Text), c.text)
		}), c.count, c.claim)
	}
}

// A term in a question must already have appeared in a note or caption, where the page offers its meaning.
func TestQuestionsUseOnlyTermsThatWereTaught(t *testing.T) {
	testsize.NeedsFull(t)
	var taught []Term
	for _, s := range simulations() {
		taught = append(taught, s.TermsIn(s.Story)...)
		for _, stop := range run(t, s, Options{}).Stops {
			taught = append(taught, s.TermsIn(stop.Note)...)
			if q := stop.Question; q != nil {
				assert.Subset(t, taught, s.TermsIn(q.Text+" "+strings.Join(q.Options, " ")), "%s: %s", s.ID, q.Text)
			}
		}
	}
}

func TestGlossary(t *testing.T) {
	seen, systems := map[[2]string]bool{}, []string{"kudu", "etcd", "cassandra"}
	for _, term := range Glossary() {
		assert.Regexp(t, `^[A-Z][^.]+\.$`, term.Meaning, "one sentence")
		assert.Subset(t, systems, term.Systems)
		if term.Systems == nil {
			term.Systems = systems
		}
		for _, form := range term.Forms {
			assert.Regexp(t, `^[\w -]+$`, form, "the page makes a regular expression of it")
			for _, system := range term.Systems {
				key := [2]string{system, strings.ToLower(form)}
				assert.False(t, seen[key], key)
				seen[key] = true
			}
		}
	}
	require.Len(t, find(t, "soft-state").TermsIn("Two Tablets, a terminal and a non-voter."), 1)
}

func TestAWordIsExplainedOnlyInTheSenseThatItHas(t *testing.T) {
	for _, c := range []struct{ system, text, want string }{
		{"cassandra", "No late proposal can alter what bob was told.", "proposal"},
		{"cassandra", "The log has a report of the long term.", ""},
		{"kudu", "With this proposal a master keeps its promise.", "master"},
		{"kudu", "Nothing can alter what the test reports, as it does not log that.", ""},
		{"kudu", "The alter is in a node's log, and known from reports.", "alter, log, report"},
		{"kudu", "Who leads, and in which term, is what it wrote in. Report that.", "term"},
		{"kudu", "They carry reports of changes.", "report"},
		{"kudu", "A background task asks for a Full Report.", "background task, full report"},
		{"kudu", "Two 'Tablets', one tablet, a terminal and a non-voter.", "tablet"},
		{"etcd", "The leader of the catalog.", "leader"},
		{"another", "A majority elects a leader.", "majority"},
	} {
		var headings []string
		for _, term := range (&Scene{System: c.system}).TermsIn(c.text) {
			headings = append(headings, term.Forms[0])
		}
		assert.Equal(t, c.want, strings.Join(headings, ", "), c.text)
	}
	assert.Contains(t, find(t, "raft-replication").TermsIn("committed")[0].Meaning, "of its own term")
	assert.Contains(t, find(t, "paxos-promises").TermsIn("committed")[0].Meaning, "need not reach a majority")
}

func TestMistakesInAChallenge(t *testing.T) {
	source := string(read("challenge-stale-answer.scene"))
	for _, c := range [][3]string{
		{"mode      sandbox\n", "", `a challenge needs "mode sandbox"`},
		{"allow   create-table", "allow   explode", `allow: unknown command "explode"`},
		{"goal ", "aim ", `unknown key "aim": want goal, allow, hint, solved, failed, do or await`},
		{"solved  wrong-answer :", "solved  wrong-answer A :", "wrong-answer: want wrong-answer"},
		{"solved  wrong-answer :", "solved  truncated A since then :", `there is no mark "then"`},
		{"do      pause A", "do      crash A", `do: "crash": want a verb that a line allow above has`},
		{"do      pause A :", "do      pause A B C :", "do: want VERB [NODE [WORD]] : TEXT"},
		{"await   ready leader since start", "await   ready leader since then", `there is no mark "then"`},
		{"failed  answered open * OK : The", "failed  answered open * OK : {nobody}", "unknown placeholder"},
		{"solved  wrong", "hint  wrong", "a challenge needs the lines goal, allow and solved"},
	} {
		_, err := Parse("x.scene", []byte(strings.Replace(source, c[0], c[1], 1)))
		assert.ErrorContains(t, err, c[2])
	}
}

func TestANodeMayHaveTheNameOfANewerRole(t *testing.T) {
	s, err := Parse("x.scene", []byte("-- scene --\nid x\ntitle x\nsystem kudu\n-- cluster --\n"+
		"masters first-follower B C\n-- variants --\n"+
		"default clean linearizable x\n-- script --\nlead first-follower\nstop ready first-follower\n"+
		"caption {first-follower} leads.\n"))
	require.NoError(t, err)
	assert.Equal(t, "first-follower leads.", run(t, s, Options{}).Stops[0].Caption)
}

func TestTheExamplesOfTheManual(t *testing.T) {
	manual, err := os.ReadFile("../docs/scenes.md")
	require.NoError(t, err)
	lesson := strings.Split(string(manual), "```\n")[1]
	assert.Equal(t, 36, strings.Count(lesson, "\n"))
	s, err := Parse("lesson", []byte(lesson))
	require.NoError(t, err)
	r := run(t, s, Options{})
	assert.True(t, r.AsDocumented)
	require.Len(t, r.Stops, 3)
	assert.Equal(t, "C answers with the old price.", r.Stops[2].Caption)
	assert.Equal(t, "split C", r.Stops[0].Turn.Command.String())
	assert.Equal(t, query.ValuesDiagram, r.Stops[1].Focus().Diagram)
	assert.Equal(t, "x = 1", r.Stops[1].Question.Options[r.Stops[1].Question.Answer])

	s, err = Parse("knob", []byte(strings.Split(string(manual), "```\n")[3]))
	require.NoError(t, err)
	r = run(t, s, Options{})
	assert.True(t, r.AsDocumented)
	assert.Empty(t, r.Warnings)
	assert.True(t, run(t, s, s.Knob.Options("0s")).Bad)
	assert.False(t, run(t, s, s.Knob.Options("400ms")).Bad)

	manual, err = os.ReadFile("../docs/reference/scenes.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(manual), "    -- script --")
	section, _, _ = strings.Cut(section, "\n\n")
	setUp, _, _ := strings.Cut(strings.Replace(lesson, "-- cluster --", "mode sandbox\n-- cluster --", 1), "-- script --")
	s, err = Parse("challenge", []byte(setUp+"-- script --"+strings.ReplaceAll(section, "\n    ", "\n")))
	require.NoError(t, err)
	assert.Len(t, s.Challenge.Verbs, 4)
}
