package scenes

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

func withScript(script string) (*Scene, error) {
	return Parse("x.scene", []byte("-- scene --\nid x\ntitle X\nsystem kudu\n-- cluster --\nmasters A B C\n"+
		"clients client\n-- variants --\n"+
		"one clean linearizable The first.\n-- script --\nlead A\nstop ready A\ncaption Ready.\nmark m\n"+
		"create-table t\n"+script+"\n"))
}

func TestAStopsSubjectIsWhatItsConditionsMatchedOrItsAuthorNames(t *testing.T) {
	const a, b, client = 1, 2, 4
	for lines, want := range map[string][]query.Subject{
		"stop appended B since m": {{Kind: query.EntrySubject, Node: b, Index: 2}},
		"stop process A running and cell B disk table/t *": {{Kind: query.CellSubject, Node: b, Shelf: trace.Disk,
			Name: "table/t", Index: 2}},
		"stop process A running":          {{Kind: query.NodeSubject, Node: a}},
		"stop not role B leader":          {{Kind: query.NodeSubject, Node: b}},
		"stop sent A append to B since m": {{Kind: query.MessageSubject, Node: a, Peer: b}},
		"stop received B append since m":  {{Kind: query.MessageSubject, Node: a, Peer: b}},
		"stop answered create t OK":       {{Kind: query.AnswerSubject, Node: client}},
		"stop answered create t OK\npoint memory leader: of {A}": {{Kind: query.ShelfSubject, Node: a,
			Shelf: trace.Memory, Words: "of A"}},
		"stop answered create t OK\npoint message any B append": {{Kind: query.MessageSubject, Node: a, Peer: b}},
		"stop answered create t OK\npoint message B A no such":  {{Kind: query.NodeSubject, Node: a}},
		"stop role B leader within 1s":                          nil,
	} {
		s, err := withScript(lines + "\nshow log A\ncaption It happens.")
		require.NoError(t, err, lines)
		r := run(t, s, Options{Details: true})
		var got []query.Subject
		for _, subject := range r.Stops[1].Focus().Subjects {
			if subject.Sends(subject.Event) {
				assert.True(t, r.Trace.Events[subject.Event].Kind.IsSend(), lines)
				subject.Event = 0
			}
			got = append(got, subject)
		}
		assert.Equal(t, want, got, lines)
	}
}

func TestAStopPointsAtNoMoreThanFit(t *testing.T) {
	_, err := withScript("stop ready A\ncaption Many." + strings.Repeat("\npoint A", mostSubjects+1))
	assert.EqualError(t, err, "x.scene:27: point: want at most 9 below a stop")
}

func TestAPointQuotesTheWordsThatReferToIt(t *testing.T) {
	sc, err := withScript(`lead A
create-table orders
stop answered create orders OK
watch The client asks {A}.
caption {A}'s memory has it: the client is told.
point "{A}'s memory" memory A : here
point "asks" message client A create
point "is told" message B C nonesuch`)
	require.NoError(t, err)
	run, err := sc.Run(Options{})
	require.NoError(t, err)
	focus := run.Stops[1].Focus()
	require.Len(t, focus.Subjects, 1)
	assert.Equal(t, []string{"A's memory", "here"}, []string{focus.Subjects[0].Phrase, focus.Subjects[0].Words})
	require.Len(t, focus.Played, 2)
	assert.Equal(t, query.MessageSubject, focus.Played[0].Kind, "only the sentence of the step names it")
	assert.Equal(t, query.Subject{Phrase: "is told"}, focus.Played[1], "the run has no such message")

	for _, line := range []string{`point "open A`, `point "" A`} {
		_, err := withScript("stop ready A\ncaption Ready.\n" + line)
		assert.ErrorContains(t, err, "between two quotes", line)
	}
}
