package main

import (
	"context"
	"errors"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes/explore"
)

func TestTheLowestSeedCountsEvenIfItEndsLast(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	overtaken := make(chan struct{})
	outcome, err := findFailingSeed(t.Context(), func(seed uint64) (explore.Result, error) {
		switch seed {
		case 12, 26:
			return explore.Aborted, nil
		case 20:
			<-overtaken
			return explore.Failed, nil
		case 30:
			close(overtaken)
			return explore.Failed, errors.New("behind the first failure, and so of no account")
		}
		return explore.Passed, nil
	}, 11, 1000, func(uint64) {})
	require.NoError(t, err)
	assert.Equal(t, searchOutcome{Runs: 10, Found: true, Aborted: 1}, outcome)
}

func TestASearchEndsWithItsSeedsAnErrorOrItsContext(t *testing.T) {
	pass := func(uint64) (explore.Result, error) { return explore.Passed, nil }
	outcome, err := findFailingSeed(t.Context(), pass, 5, 100, func(uint64) {})
	require.NoError(t, err)
	assert.Equal(t, searchOutcome{Runs: 100}, outcome)

	_, err = findFailingSeed(t.Context(), func(uint64) (explore.Result, error) { return explore.Passed, errors.New("too long") }, 1,
		100, func(uint64) {})
	assert.EqualError(t, err, "too long")

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	outcome, err = findFailingSeed(ctx, pass, 1, 1<<40, func(runs uint64) {
		if runs >= 50 {
			cancel()
		}
	})
	require.NoError(t, err)
	assert.False(t, outcome.Found)
	assert.GreaterOrEqual(t, outcome.Runs, uint64(50))
}
