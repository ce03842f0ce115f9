package navigator

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

func order(lane int) protocol.Intent { return protocol.Intent{Type: "order", Option: &lane} }

func TestTheHandleSetsTheOrderAndTheOutcomeIsToldOnlyOnceItHasHappened(t *testing.T) {
	for _, address := range []string{"kudu-3266&at=7", "cassandra-17461&at=6", "soft-state&at=3"} {
		for lane, goesWrong := range []bool{true, false} {
			n := learning(t, address)
			do(t, n, order(1-lane), order(lane))
			race := n.View().Race
			assert.NotEmpty(t, race.Question)
			assert.True(t, race.Lanes[lane].First, address)
			assert.Less(t, race.Lanes[lane].Place, race.Lanes[1-lane].Place)
			assert.False(t, race.Lanes[0].Happened || race.Lanes[1].Happened)

			for len(race.Outcomes) == 0 {
				do(t, n, next)
				race = n.View().Race
				require.NotNil(t, race, "%s: the strip stays until the race is decided", address)
			}
			played, _ := n.session.Run().Race()
			assert.LessOrEqual(t, played.Outcomes[0].Event, n.session.Event())
			assert.Equal(t, goesWrong, race.Outcomes[0].Bad, address)
			assert.Contains(t, race.Sentence, race.Outcomes[0].Text)
			assert.Equal(t, race, visit(t, phone, n.Address().String()).View().Race)
		}
	}
}

func TestAChoiceThatIsNotAboutTimeHasNoStrip(t *testing.T) {
	n := learning(t, "kudu-server-dies&at=6")
	assert.True(t, n.View().Decision.Open)
	assert.Nil(t, n.View().Race)
	assert.Contains(t, n.Do(order(0)).Error, "no race")
	assert.Contains(t, learning(t, "kudu-3266&at=7").Do(order(2)).Error, "0 or 1")
}

func TestAnOrderWithoutRacersHasItsWaysAsLanes(t *testing.T) {
	sc, err := scenes.Find("kudu-3266")
	require.NoError(t, err)
	var text strings.Builder
	for line := range strings.Lines(sc.Text) {
		if !strings.Contains(line, "racer ") && !strings.HasPrefix(line, "race ") && !strings.HasPrefix(line, "outcome ") {
			text.WriteString(strings.Replace(line, "id        kudu-3266", "id        own", 1))
		}
	}
	n := newPage(t, desktop)
	do(t, n, protocol.Intent{Type: "open", Files: []protocol.File{{Name: "own.scene", Text: text.String()}}})
	do(t, n, protocol.Intent{Type: "seek", Step: new(7)}, order(1))
	assert.Equal(t, "news-first", n.Place().Variant)
	assert.Equal(t, "First: C: “The term is 2 now.” Then: Client: “Is there a table-1?”", n.View().Race.Sentence)
}

func TestARetryShowsBothAnswersAndKeepsItsVerdict(t *testing.T) {
	for address, staysBad := range map[string]bool{"kudu-3266&cure=retry": true, "cassandra-17461&cure=v2-retry": false} {
		n := learning(t, address)
		cure := n.Place().Cure
		require.Len(t, cure.Original.Race.Outcomes, 1)
		require.Len(t, cure.Changed.Race.Outcomes, 2)
		assert.Equal(t, cure.Original.Race.Outcomes[0], cure.Changed.Race.Outcomes[0])
		assert.False(t, cure.Changed.Race.Outcomes[1].Bad)
		assert.Equal(t, staysBad, n.session.Run().Bad)
	}
}

func TestAnArrangedCountStandsBesideTheLessonsOwn(t *testing.T) {
	n := learning(t, "kudu-3266&cure=read-index")
	countAll(t, n)
	cure := n.Place().Cure
	assert.Equal(t, "160 of 200 runs", cure.Original.Share)
	assert.Equal(t, &protocol.Share{Runs: 200, Bad: 10}, cure.Original.Otherwise)
	assert.Contains(t, cure.Arranged, "still connected")
	assert.Nil(t, learning(t, "cassandra-17461&cure=v2-wait").Place().Cure.Original.Otherwise)
}

func TestASeedWhoseWaysEndAlikeOffersNoChoice(t *testing.T) {
	n := learning(t, "cassandra-17461&seed=4&at=6")
	assert.True(t, n.View().Race.Lanes[1].First)
	assert.Nil(t, n.View().Race.Handle)
	do(t, n, next)
	assert.Contains(t, n.Place().Caption, "it asks node4 too")
}
