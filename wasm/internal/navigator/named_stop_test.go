package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/wasm/internal/protocol"
)

// kudu-3266 has a named stop after its stop 6, and another after its stop 8. Step skips both.

func TestStepReachesANamedStopAndItsLinkReopensIt(t *testing.T) {
	n := learning(t, "soft-state&at=1")
	do(t, n, protocol.Intent{Type: "next"})
	assert.Contains(t, n.Address().String(), "at=why-soft")

	n = learning(t, "kudu-3266&at=6")
	assert.NotNil(t, n.Place().Turn, "a stop that is skipped takes no task away")
	do(t, n, protocol.Intent{Type: "next"})
	assert.Contains(t, n.Address().String(), "at=7")

	n = learning(t, "kudu-3266&at=inbox")
	assert.Contains(t, n.State().Caption, "inbox")
	assert.Equal(t, []int{6, 10}, []int{n.State().Step, n.State().Steps}, "scripts count only numbered stops")
	require.Contains(t, n.Address().String(), "at=inbox")
	assert.Equal(t, n.State().Caption, visit(t, desktop, n.Address().String()).State().Caption)

	assert.Len(t, learning(t, "kudu-3266&at=refused-vote").State().Lines, 2, "the other one quotes the ticket")
	do(t, n, protocol.Intent{Type: "previous"})
	assert.Contains(t, n.Address().String(), "at=6")

	assert.Contains(t, n.Do(protocol.Intent{Type: "address", Text: "#at=outbox"}).Error, "want a number or one of inbox")
}

func TestScriptsAndLinksKeepTheNumbersOfStops(t *testing.T) {
	n := learning(t, "kudu-3266&guess=7:0&at=7")
	assert.Contains(t, n.State().Caption, "A wakes")
	assert.Contains(t, n.Address().String(), "guess=7:0&at=7")
	assert.Equal(t, 7, n.State().Questions[1].Stop)

	do(t, n, protocol.Intent{Type: "back"})
	assert.Contains(t, n.Address().String(), "at=6")
	do(t, n, protocol.Intent{Type: "step"})
	assert.Contains(t, n.Address().String(), "at=7")

	do(t, n, protocol.Intent{Type: "seek", Step: new(8)})
	assert.Contains(t, n.State().Caption, "no table-1")
	do(t, n, protocol.Intent{Type: "seek", Step: new(10), ByPosition: true})
	assert.Contains(t, n.Address().String(), "at=refused-vote")
	assert.Contains(t, n.Do(protocol.Intent{Type: "seek", Step: new(11)}).Error, "valid: 0 to 10")
}

func TestChosenStopsLeaveOutTheNamedOnes(t *testing.T) {
	n := learning(t, "kudu-3266&stops=6-7")
	assert.NotNil(t, n.Place().Turn, "the task of a named stop that is left out stays with stop 6")
	do(t, n, protocol.Intent{Type: "next"})
	assert.Contains(t, n.Address().String(), "at=7")
}

func TestTheHeaderKnowsALessonsPlaceInTheCourse(t *testing.T) {
	first, stale := learning(t, "keeping-copies").View().Onward, learning(t, "kudu-3266").View().Onward
	assert.Equal(t, 1, first.Number)
	assert.Equal(t, stale.Number+1, learning(t, "soft-state").View().Onward.Number, "the challenge between them does not count")
	assert.Equal(t, first.Lessons, learning(t, "cassandra-echo-race").View().Onward.Number)
	assert.Zero(t, learning(t, "etcd-slow-disk").View().Onward.Number)
}
