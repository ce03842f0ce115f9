package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/player"
)

// request is the id of the only message in the test's lesson that slows a paced player down.
const request = 1

func paced() *player.Player {
	p := player.New(lesson())
	p.SetPace(func(send trace.EventID) bool { return send == request })
	return p
}

func TestAMessageThatMattersIsSeenToTravel(t *testing.T) {
	for name, start := range map[string]func(*player.Player){"step": (*player.Player).Step, "play": (*player.Player).Play} {
		p, onWire := paced(), int64(0)
		start(p)
		for now := int64(0); p.Tick(now); now += 10_000 {
			if p.Cursor().Event() == request {
				onWire += 10_000
			}
		}
		assert.Greater(t, onWire, int64(333_333), name)
		assert.Equal(t, 1, p.StopReached(), name)
	}
}

func TestAPacedPlayerArrivesWhereAnotherDoes(t *testing.T) {
	p, plain, now := paced(), player.New(lesson()), int64(0)
	for range 3 {
		p.Step()
		plain.Step()
		began := now
		now = max(settle(p, now), settle(plain, now))
		assert.Equal(t, plain.Cursor().Event(), p.Cursor().Event())
		assert.Equal(t, plain.At(), p.At())
		assert.Less(t, now-began, int64(3_000_000), "six idle seconds pass quickly")
	}
}

func TestReducedMotionJumpsAtAnyPace(t *testing.T) {
	p := paced()
	p.SetReducedMotion(true)
	p.Step()
	assert.Equal(t, 1, p.StopReached())
	assert.False(t, p.Moving())
}

func TestStepToGoesOnlyAhead(t *testing.T) {
	p := paced()
	p.StepTo(4)
	now := settle(p, 0)
	require.EqualValues(t, 4, p.Cursor().Event())
	for _, to := range []trace.EventID{2, 4, 100} {
		p.StepTo(to)
		now = settle(p, now)
		assert.EqualValues(t, 4, p.Cursor().Event())
	}
}
