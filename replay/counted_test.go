package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/text"
)

// Requests that make no statement count like those that do, however the log is cut into files.
func TestSlowRequestsAreCountedAndNotKept(t *testing.T) {
	const requests, slowest = 5 * text.KeptRequests, 4 * text.KeptRequests
	var lines []string
	for i := range requests {
		took := 100 + i%801
		if i == slowest {
			took = 9000
		}
		lines = append(lines, zapAt("warn", int64(i+1)*100_000, "apply request took too long", fmt.Sprintf(`,"took":"%dms"`, took)))
	}
	piece := func(name string, from, to int) captured {
		return captured{name, []byte(zap(int64(from)*100_000+1, member(0)+" became follower at term 2") + strings.Join(lines[from:to], ""))}
	}
	for name, logs := range map[string][]captured{
		"one file":           {piece("m.log", 0, requests)},
		"pieces":             {piece("m.log.1", 0, requests/2), piece("m.log", requests/2, requests)},
		"overlapping copies": {piece("a.log", 0, 3*requests/4), piece("b.log", requests/4, requests)},
	} {
		r := read(t, logs, options()).Report
		require.Equal(t, []string{"A had 5000 slow requests within 8 min 20 s: 100 ms to 9 s, median 484 ms"}, texts(r, "slow-requests"), name)
		assert.Less(t, r.Events, requests/2, name)
		assert.Empty(t, r.Warnings, name)
		assert.Contains(t, strings.Join(r.Limits, "\n"), "are counted, but are no events of the trace", name)
		if len(logs) == 1 {
			assert.Equal(t, slowest+2, r.Findings[0].Refs[0].Line)
		}
	}
}

func TestReportsAreSummedInTheirOwnVerb(t *testing.T) {
	var log string
	for i, message := range []string{
		"MessagingService.java:1 - READ messages were dropped in last 5000 ms: 2 for internal timeout and 3 for cross node timeout",
		"MessagingService.java:1 - MUTATION messages were dropped in last 5000 ms: 0 for internal timeout and 70 for cross node timeout",
		"MonitoringTask.java:1 - 12 operations timed out in the last 5000 msecs:\n<SELECT * FROM t>, total time 5003 msec, timeout 5000 msec",
		"MonitoringTask.java:1 - 2 operations were slow in the last 5000 msecs:",
	} {
		log += fmt.Sprintf("INFO  [ScheduledTasks:1] 2024-03-05 09:01:%d0,000 %s\n", i, message)
	}
	assert.Equal(t, []string{
		"system reported that 70 MUTATION and 5 READ messages were dropped in 15 s, in 2 reports",
		"system reported that 12 operations timed out in 5 s, in 1 report: the slowest took 5 s",
	}, texts(read(t, []captured{{"system.log", []byte(log)}}, options()).Report, "slow-requests"))
}
