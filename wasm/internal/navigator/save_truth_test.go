package navigator

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
)

// afterMoves opens a sandbox, and plays some moves, which are separated by semicolons.
func afterMoves(t *testing.T, scene, moves string) viewer {
	v := viewer{inLearn(t, scene), t}
	v.script(strings.Split(moves, "; ")...)
	return v
}

// eachStop calls check with the caption of each stop of a lesson, and with the words in its picture.
func (v viewer) eachStop(check func(caption, picture string)) {
	v.do(script{Type: "learn", On: true})
	v.Arrange(draw.Point{X: 1280, Y: 468}, draw.Rect{}, 0)
	for i, position := range v.Session().Data().Path() {
		v.stop(i + 1)
		frameOf(v.Navigator)
		var words []string
		for _, op := range v.pictureOnStage().List.Ops {
			words = append(words, op.String)
		}
		check(v.Session().Data().Stops[position-1].Caption, strings.Join(strings.Fields(strings.Join(words, " ")), " "))
	}
}

const etcdCutOff = "3s; workload x steady by=client within=5s; 4s; split A; 600ms; get x at=A serializable; "

func TestASavedCardKeepsToTheUsersWriteUntilItsOwnAnswer(t *testing.T) {
	for wait := range testsize.Choose(t, 2, 8) {
		moves := fmt.Sprintf("400ms; crash B; 3s; put x 470; %dms; restart B; heal; 9s", 3000-310*wait)
		saved := afterMoves(t, "sandbox-etcd", etcdCutOff+moves).savedLesson()
		isOpen, answers := false, 0
		saved.eachStop(func(caption, picture string) {
			switch {
			case strings.Contains(caption, "470, and it is stored"):
				isOpen, answers = false, answers+1
				assert.Contains(t, picture, "x = 470 is stored", moves)
				assert.NotEqual(t, strings.Contains(picture, "holds x = 470"), strings.Contains(caption, "Another write has since"), moves)
			case isOpen && strings.Contains(picture, "Client"), strings.Contains(caption, "470, and waits"):
				isOpen = true
				assert.Contains(t, picture, "waits: put x = 470", caption)
			}
			assert.NotContains(t, caption, "B catches up: the leader C", "C has had no entry that B lacked before its election")
		})
		assert.Equal(t, 1, answers, moves)
	}
}

func TestALostMajorityComesBeforeTheAnswerToAnEarlierRequest(t *testing.T) {
	news := afterMoves(t, "sandbox-etcd", etcdCutOff+"crash B; 400ms").ShortState().News
	assert.Contains(t, news.Main.Text, "no majority")
	assert.Contains(t, news.Aside.Text, "was told that x is")
}

func TestReadsAreNotSummedUpWhileWritesHang(t *testing.T) {
	v := afterMoves(t, "sandbox-etcd", etcdCutOff+"400ms; crash B; 3s; put x 47; 3s; restart B; heal; 9s; pause C; 1600ms; resume C")
	for range 12 {
		v.script("250ms")
		news := v.ShortState().News
		assert.NotContains(t, fmt.Sprint(news.Main, news.Aside), "none failed")
	}
	v.script("3s")
	news := v.ShortState().News
	assert.Regexp(t, `\d failed`, fmt.Sprint(news.Main, news.Aside))
}

func TestASavedRepairIsToldOnceAndExplainsWhatAMasterStillPresumes(t *testing.T) {
	testsize.NeedsFull(t)
	v := afterMoves(t, "kudu-live", "4s; crash ts-1; 11s; create-table table-1 replicas=3; 14s; split M1; 8s")
	timer := v.ShortState().Live.Timer
	require.Equal(t, "Kudu replaces the first of ts-1's replicas", timer.Text)
	v.wait(timer.AtUs - v.Session().Player.At() + 20*trace.Time(1e6))
	v.script("heal", "200ms", "restart ts-1", "25s")
	story := strings.Join(v.narration(), "\n")
	for _, words := range []string{"Kudu gives up", " copies tablet", "healthy again", "deletes its data"} {
		assert.Equal(t, 1, strings.Count(story, words), "%s in %s", words, story)
	}
	assert.Regexp(t, `M1 catches up.* It presumes ts-\d.* dead until their next heartbeats arrive`, story)
}

func TestASavedRingTellsOfNoSilenceThatIsOverAndOfNoRequestTwice(t *testing.T) {
	saved := afterMoves(t, "cassandra-live", "4s; crash node2; 6s; split node3; 5s; insert 0 blue commit=quorum; 13500ms; "+
		"restart node2; heal; 8s; write-twice client; 2s").savedLesson()
	_, story, _ := strings.Cut(strings.Join(saved.narration(), "\n"), "Every link works again")
	assert.NotContains(t, story, "has stopped hearing")
	assert.Contains(t, story, "had kept them as hints")
	assert.Equal(t, 2, strings.Count(story, "and waits"), story)
	assert.Empty(t, saved.missingSubjects())
}
