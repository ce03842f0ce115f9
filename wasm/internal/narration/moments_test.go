package narration

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

func (s sandbox) captions() string {
	var all []string
	for _, m := range s.Moments(nil) {
		all = append(all, m.Caption)
	}
	return strings.Join(all, "\n")
}

// headlines returns the sentences that have been in the first line, in order.
func (s sandbox) headlines() string {
	var all []string
	for _, b := range s.bulletins {
		if news := s.NewsAt(b.since, nil); news != nil {
			all = append(all, news.Main.Text)
		}
	}
	return strings.Join(slices.Compact(all), "\n")
}

// misplacedMoments returns the stops whose captions are false at their events.
func misplacedMoments(s sandbox) (all []string) {
	j := newJudge(s)
	claims := j.claims()
	for _, m := range s.Moments(nil) {
		j.moveToEvent(s.endOfCommand(m.Event))
		for _, problem := range j.contradictions(m.Caption, claims) {
			all = append(all, fmt.Sprintf("at %s, %s, in %q", trace.Duration(j.now().At), problem, m.Caption))
		}
	}
	return all
}

// endOfCommand returns the last event of the command that an event belongs to, or else the event.
func (s sandbox) endOfCommand(id trace.EventID) trace.EventID {
	for _, a := range s.run.Journal {
		if a.Before <= int(id) && int(id) < a.After {
			return trace.EventID(a.After - 1)
		}
	}
	return id
}

func TestEveryKindHasOneRowInTheRanking(t *testing.T) {
	require.Len(t, ranking, int(kinds))
	for k := range kinds {
		assert.Equal(t, k, k.rank().kind)
	}
}

func TestAResumeIsToldFromCauseToEffect(t *testing.T) {
	const story = `(?s)wakes.*hears of term \d+ from \w, and steps down.*drops.*(catches|has caught) up.*\nAll is well again[^\n]*$`
	for _, before := range [][]string{nil, {"crash A", "6s", "restart A", "6s"}} {
		s := openSandbox(t, "sandbox-etcd")
		s.play("lead A", "3s", "workload x steady within=5s", "3s")
		s.play(before...)
		old := s.trace.Node(s.cluster.main.leader).ID
		s.play("pause "+old, "8s", "resume "+old, "25s")
		assert.Regexp(t, story, s.headlines())
		assert.Regexp(t, story, s.captions())

		for _, b := range s.bulletins {
			for _, subject := range s.SubjectsAt(b.since, false) {
				if subject.Kind == query.MessageSubject && subject.Phrase == catchesUp && s.trace.Node(subject.Peer).ID == old {
					assert.Equal(t, s.cluster.main.leader, subject.Node, "the missed entries come from the leader")
				}
			}
		}
	}
}

func TestAQuestionHasTheHeadlineAndThenTheRecoveryHasIt(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.play("pause M1", "3s", "create-table t", "3s", "open-table t first=M1", "10ms", "resume M1 first=client", "25s")
	_, sinceQuestion, _ := strings.Cut(s.headlines(), "Client asks M1 whether t exists")
	const story = `^[^\n]*\nClient asked M1 [^\n]* no t.\nM1 hears of term 2[^\n]*\nM1 has caught up[^\n]*\nAll is well again[^\n]*$`
	assert.Regexp(t, story, sinceQuestion)
}

func TestASentenceThatWaitsForItsTurnHasItsStop(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.play("lead A", "3s", "workload x steady within=5s", "3s", "pause A", "8s", "resume A", "300ms")
	require.NotContains(t, s.headlines(), "catches up")
	assert.Contains(t, s.captions(), "A catches up")
}

func TestAllIsWellHasOneStopWithSuccessesBeforeIt(t *testing.T) {
	s := openSandbox(t, "cassandra-live")
	s.play("pause node3", "5s", "resume node3", "6500ms", "put 0 blue", "read 0", "20s")
	assert.Equal(t, 1, strings.Count(s.captions(), "All is well again"))
	all := s.Moments(nil)
	last := all[len(all)-1]
	assert.Contains(t, last.Caption, "All is well again")
	assert.Greater(t, s.trace.TimeOf(last.Event), s.trace.TimeOf(all[len(all)-2].Event)+2*second)
}

func TestAWriteThatTimesOutAndWinsIsToldAsSuch(t *testing.T) {
	s := openSandbox(t, "cassandra-live")
	s.play("put 0 blue", "12331ms", "cas 0 blue yellow at=node1", "cas 0 blue pink at=node2", "1s")
	assert.Contains(t, s.headline().Text, "was told of a timeout. Yet pink has won: node1 has finished that write.")
	assert.Contains(t, s.captions(), "Yet pink has won")
}
