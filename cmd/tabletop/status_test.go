package main

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

// statusDuring returns what a status line prints during work of some length that reports nothing, and in the minute
// after it. The clock is simulated.
func statusDuring(t *testing.T, line *statusLine, work time.Duration) string {
	t.Helper()
	var out strings.Builder
	line.out = &out
	synctest.Test(t, func(*testing.T) {
		line.show("step %d", 1)
		time.Sleep(work)
		line.clear()
		time.Sleep(time.Minute)
	})
	return out.String()
}

func TestALongWaitShowsOnATerminalAndIsErased(t *testing.T) {
	printed := statusDuring(t, &statusLine{terminal: true}, 2100*time.Millisecond)
	assert.Regexp(t, `^\rstep 1 \(1 s\).*\rstep 1 \(2 s\)\x1b\[K\r\x1b\[K$`, printed)
}

func TestAShortWaitShowsNothing(t *testing.T) {
	assert.Empty(t, statusDuring(t, &statusLine{terminal: true}, 900*time.Millisecond))
}

func TestAFileGetsProgressOnlyFromCommandsThatAskForIt(t *testing.T) {
	assert.Empty(t, statusDuring(t, &statusLine{}, 11*time.Second))
	assert.Equal(t, "step 1 (5 s)\nstep 1 (10 s)\n", statusDuring(t, &statusLine{alsoInFiles: true}, 11*time.Second))
}
